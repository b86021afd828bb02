#include "app/usage.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/command.hpp"
#include "app/output.hpp"
#include "tempo_admission/base/nearest_name.hpp"

namespace tempo_admission::app {
namespace {

CommandLineEnd usage_error(std::string message) {
  return {.exit_code = exit_cannot_run,
          .text = std::move(message),
          .next_step = "run with --help for more information"};
}

CommandLineEnd unknown_command_error(const CLI::App& parent, const std::string& word) {
  std::vector<std::string_view> commands;
  for (const CLI::App* sub : parent.get_subcommands(nullptr))
    commands.emplace_back(sub->get_name());
  const auto suggestion = nearest_name(word, commands);
  return usage_error(
      "unknown command '" + word + "'" +
      (suggestion ? "; did you mean '" + std::string(*suggestion) + "'?" : std::string()));
}

// Returns a usage error for the first unknown flag, with a suggestion, or nullopt if there is none.
std::optional<CommandLineEnd> unknown_flag_error(const CLI::App& command) {
  const auto words = command.remaining();
  const auto word =
      std::ranges::find_if(words, [](const auto& argument) { return argument.starts_with('-'); });
  if (word == words.end()) return std::nullopt;
  const std::string flag = word->substr(0, word->find('='));  // drop the value, which may be secret
  std::vector<std::string_view> names;
  for (const CLI::Option* option : command.get_options())
    names.insert(names.end(), option->get_lnames().begin(), option->get_lnames().end());
  const auto suggestion = nearest_name(flag.substr(flag.starts_with("--") ? 2 : 1), names);
  return usage_error(
      "unknown flag '" + flag + "'" +
      (suggestion ? "; did you mean '--" + std::string(*suggestion) + "'?" : std::string()));
}

}  // namespace

CommandLineEnd help_of(CLI::App& app) {
  const std::vector<std::string> words =
      app.get_subcommand("help")->get_option("COMMAND")->results();
  app.clear();  // otherwise CLI11 describes the command that it has parsed
  const CLI::App* command = &app;
  std::string parents;
  for (const std::string& word : words) {
    const auto matches =
        command->get_subcommands([&word](const CLI::App* sub) { return sub->get_name() == word; });
    if (matches.empty()) return unknown_command_error(*command, word);
    parents += (parents.empty() ? "" : " ") + command->get_name();
    command = matches.front();
  }
  return {.exit_code = exit_ok, .text = command->help(parents)};
}

CommandLineEnd missing_command(const CLI::App& app) {
  return {.exit_code = exit_cannot_run, .text = "a subcommand is required", .help = app.help()};
}

CommandLineEnd end_of(const CLI::App& app, const CLI::ParseError& error) {
  std::ostringstream out;
  std::ostringstream err;
  if (app.exit(error, out, err) == 0) return {.exit_code = exit_ok, .text = out.str()};
  const CLI::App* deepest_command = &app;
  while (!deepest_command->get_subcommands().empty())
    deepest_command = deepest_command->get_subcommands().front();
  if (deepest_command->get_subcommands(nullptr).empty())
    return unknown_flag_error(*deepest_command).value_or(usage_error(error.what()));
  const auto words = app.remaining(true);
  return words.empty() ? missing_command(app)
                       : unknown_command_error(*deepest_command, words.front());
}

}  // namespace tempo_admission::app
