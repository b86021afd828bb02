#include "app/manual/help.hpp"

#include <string_view>

#include "app/program_version.hpp"

namespace tempo_admission::app {
namespace {

// Text in which nothing is a request or an escape, with hyphens that can be copied.
std::string plain(std::string_view text) {
  std::string out;
  for (const char c : text) {
    const bool begins_line = out.empty() || out.back() == '\n';
    if (begins_line && (c == '.' || c == '\'')) out += "\\&";
    if (c == '\\' || c == '-') out += '\\';
    out += c == '\\' ? 'e' : c;
  }
  return out;
}

std::string flag_line(const CLI::Option& option) {
  std::string text = "\\fB" + plain(option.get_name()) + "\\fR";
  if (option.get_type_size() != 0 && !option.get_type_name().empty())
    text += " \\fI" + plain(option.get_type_name()) + "\\fR";
  if (!option.get_default_str().empty())
    text += " (default " + plain(option.get_default_str()) + ')';
  return text;
}

// A command that has commands of its own is described by their sections.
std::string section_of(const std::string& command, const CLI::App& app) {
  std::string below;
  for (const CLI::App* sub : app.get_subcommands(nullptr))
    below += section_of(command + (command.empty() ? "" : " ") + sub->get_name(), *sub);
  if (!below.empty()) return below;
  std::string text = ".SS " + plain(command) + '\n' + plain(app.get_description()) + ".\n";
  for (const CLI::Option* option : app.get_options()) {
    if (option->get_name() == "--help") continue;
    text += ".TP\n" + flag_line(*option) + '\n' + plain(option->get_description()) + ".\n";
  }
  if (!app.get_footer().empty()) text += ".PP\n" + plain(app.get_footer()) + '\n';
  return text;
}

}  // namespace

std::string man_page(const CLI::App& program) {
  return ".TH TEMPO\\-ADMISSION 1 \"\" \"tempo\\-admission " + plain(program_version) +
         "\" \"User Commands\"\n"
         ".SH NAME\n"
         "tempo\\-admission \\- checker and admission webhook for Grafana Tempo\n"
         ".SH SYNOPSIS\n"
         "\\fBtempo\\-admission\\fR \\fICOMMAND\\fR [\\fIFLAG\\fR]...\n"
         ".br\n"
         "\\fBtempo\\-admission\\fR \\fB\\-\\-help\\fR | \\fB\\-\\-version\\fR\n"
         ".SH DESCRIPTION\n" +
         plain(program.get_description()) + "\n.SH COMMANDS\n" + section_of("", program) +
         ".SH ENVIRONMENT AND EXIT STATUS\n" + plain(program.get_footer()) + '\n';
}

}  // namespace tempo_admission::app
