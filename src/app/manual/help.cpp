#include "app/manual/help.hpp"

#include <cstddef>
#include <iomanip>
#include <ios>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {

constexpr std::size_t help_columns = 100;

std::string wrap_and_indent(const std::string& description) {
  const std::string indent(5, ' ');
  std::string text;
  std::string line = indent;
  std::istringstream words(description);
  for (std::string word; words >> word; line += ' ' + word) {
    if (line.size() + 1 + word.size() <= help_columns) continue;
    text += line + '\n';
    line = indent;
  }
  return text + line + '\n';
}

namespace {

std::string format_subcommands_section(const CLI::App& parent) {
  constexpr int name_columns = 27;
  std::ostringstream lines;
  for (const CLI::App* command : parent.get_subcommands({}))
    lines << "  " << std::left << std::setw(name_columns) << command->get_name() << ' '
          << command->get_description() << '\n';
  return lines.view().empty() ? "" : "\nSubcommands:\n" + lines.str();
}

// Defines the help layout itself, because CLI11's headings and line wrapping vary between its
// releases.
class HelpFormatter : public CLI::Formatter {
  std::string make_help(const CLI::App* command, std::string name,
                        CLI::AppFormatMode mode) const override {
    return command->get_description() + '\n' + make_usage(command, name) +
           make_positionals(command) + make_groups(command, mode) +
           format_subcommands_section(*command) + '\n' + command->get_footer() + '\n';
  }

  std::string make_usage(const CLI::App* command, std::string name) const override {
    std::string line = "Usage: " + name + " [OPTIONS]";
    for (const CLI::Option* option : command->get_options())
      if (option->get_positional()) line += ' ' + make_option_usage(option);
    if (!command->get_subcommands({}).empty())
      line += command->get_require_subcommand_min() == 0 ? " [SUBCOMMAND]" : " SUBCOMMAND";
    return line + '\n';
  }

  std::string make_group(std::string heading, bool is_positional,
                         std::vector<const CLI::Option*> options) const override {
    if (is_positional) heading = "Positionals";
    if (heading == "OPTIONS") heading = "Options";
    return CLI::Formatter::make_group(heading, is_positional, options);
  }

  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    std::string head = "  " + make_option_name(option, is_positional);
    if (option->get_type_size() != 0 && !option->get_type_name().empty())
      head += ' ' + option->get_type_name();
    std::string tail = option->get_required() ? " (required)" : "";
    if (!option->get_envname().empty()) tail += " [" + option->get_envname() + ']';
    std::string description = option->get_description();
    if (!option->get_default_str().empty()) {
      const std::string note = " (default " + option->get_default_str() + ')';
      const bool fits_in_head = head.size() + note.size() + tail.size() <= help_columns;
      (fits_in_head ? head : description) += note;
    }
    std::set<std::string> excluded;  // sorted by name; CLI11 orders them by pointer value
    for (const CLI::Option* other : option->get_excludes()) excluded.insert(other->get_name());
    if (!excluded.empty()) description += " (not with " + joined(excluded, " or ") + ')';
    return head + tail + '\n' + wrap_and_indent(description);
  }
};

}  // namespace

std::shared_ptr<CLI::FormatterBase> help_formatter() {
  return std::make_shared<HelpFormatter>();
}

}  // namespace tempo_admission::app
