// Builds the text for -h: a command's most common flags, and two examples.
#include <CLI/App.hpp>
#include <CLI/Option.hpp>
#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "app/manual/help.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

struct ShortHelpContent {
  std::string_view command = {};
  std::vector<std::string_view> flags = {};  // if empty, all flags are shown
  std::vector<std::string_view> examples = {};
};

ShortHelpContent short_help_content_for(std::string_view command) {
  static const std::vector<ShortHelpContent> usages{
      {"", {}, {"check .", "scan"}},
      {"serve",
       {"--tls-cert", "--tls-key", "--policy", "--mode", "--listen", "--read-configmaps",
        "--log-level"},
       {"serve --tls-cert tls.crt --tls-key tls.key --mode audit",
        "serve --tls-cert tls.crt --tls-key tls.key --policy policy.yaml"}},
      {"check",
       {"--policy", "--tempo-version", "--base", "--upgrade", "--fix", "--render", "--format",
        "--fail-on", "--explain"},
       {"check .", "check . --base ../main"}},
      {"scan",
       {"--policy", "--context", "--namespace", "--all-namespaces", "--annotate", "--format",
        "--fail-on"},
       {"scan", "scan --context staging -n tracing -o json"}},
      {"tenants",
       {"--tenant", "--base", "--cluster", "--namespace", "--all-namespaces", "--format"},
       {"tenants . --tenant shop", "tenants --cluster -n tracing"}},
      {"review",
       {"--phase", "--policy", "--mode"},
       {"review --phase mutate review.json",
        "review --phase validate --policy policy.yaml review.json"}},
      {"provision",
       {"--backend", "--namespace", "--config-map", "--declaration", "--context", "--apply",
        "--format"},
       {"provision --backend gateway -n tracing --config-map tenants",
        "provision --backend gateway -n tracing --config-map tenants --context prod --apply"}},
      {"policy", {}, {"policy validate installed", "policy test --policy values.yaml tests.yaml"}},
      {"policy validate", {}, {"policy validate values.yaml", "policy validate installed"}},
      {"policy test",
       {},
       {"policy test --policy values.yaml tests.yaml",
        "policy test --policy values.yaml --require-coverage tests/*.yaml"}},
      {"policy webhooks",
       {},
       {"policy webhooks --policy policy.yaml --fail-closed",
        "policy webhooks --policy policy.yaml -o helm"}},
      {"schema", {}, {"schema overrides --tempo-version 3.1", "schema tests"}},
      {"health", {}, {"health", "health --health-listen 127.0.0.1:9090"}},
  };
  const auto found = std::ranges::find(usages, command, &ShortHelpContent::command);
  return found == usages.end() ? ShortHelpContent() : *found;
}

std::string format_subcommand_list(const CLI::App& command) {
  constexpr std::size_t name_columns = 14;
  std::string text;
  for (const CLI::App* sub : command.get_subcommands(nullptr)) {
    std::string name = "  " + sub->get_name() + ' ';
    name.resize(std::max(name.size(), name_columns), ' ');
    text += name + sub->get_description() + '\n';
  }
  return text;
}

std::string format_flag_list(const CLI::App& command, const ShortHelpContent& usage) {
  std::string text;
  for (const CLI::Option* option : command.get_options()) {
    const bool is_common = option->get_positional() || usage.flags.empty() ||
                           is_one_of(option->get_name(), usage.flags);
    if (!is_common || option == command.get_help_ptr()) continue;
    text += "  " + option->get_name(option->get_positional(), true);
    if (option->get_type_size() != 0 && !option->get_type_name().empty())
      text += ' ' + option->get_type_name();
    text += '\n' + wrap_and_indent(option->get_description());
  }
  return text;
}

}  // namespace

std::string short_help(const CLI::App& program) {
  const CLI::App* command = &program;
  std::vector<std::string> words;
  while (!command->get_subcommands().empty()) {
    command = command->get_subcommands().front();
    words.push_back(command->get_name());
  }
  const ShortHelpContent usage = short_help_content_for(joined(words, " "));
  words.insert(words.begin(), program.get_name());
  const std::string commands = format_subcommand_list(*command);
  std::string text = command->get_description() + "\nUsage: " + joined(words, " ") +
                     (commands.empty() ? " [OPTIONS]" : " COMMAND");
  for (const CLI::Option* option : command->get_options())
    if (option->get_positional()) text += ' ' + option->get_name();
  text += "\n\n" + commands + format_flag_list(*command, usage);
  if (!usage.examples.empty()) text += "\nExamples:\n";
  for (const std::string_view example : usage.examples)
    text += "  " + program.get_name() + ' ' + std::string(example) + '\n';
  return text + "\nAll flags, their variables and the exit codes: " + joined(words, " ") +
         " --help\n";
}

}  // namespace tempo_admission::app
