#include "app/manual/help.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

// A command, or the program itself.
struct Place {
  std::string command;  // "policy webhooks"; empty: the program
  std::vector<const CLI::App*> commands;
  std::vector<const CLI::Option*> flags;
};

// The values of a flag, with blanks between them. "text|json" lists all; "FILE|preset:NAME" does
// not.
std::string choices_of(const CLI::Option& flag) {
  std::string type = flag.get_type_name();
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (type.find('|') == std::string::npos || std::ranges::any_of(type, is_capital)) return {};
  std::ranges::replace(type, '|', ' ');
  return type;
}

// `help` is followed by the names of the other commands, without their flags.
std::vector<Place> places_of(const CLI::App& program) {
  std::vector<Place> places;
  std::vector<std::pair<std::string, const CLI::App*>> todo{{"", &program}};
  for (std::size_t i = 0; i < todo.size(); ++i) {
    const auto [command, app] = todo[i];
    auto below = (command == "help" ? &program : app)->get_subcommands(nullptr);
    std::erase(below, app);
    const auto is_flag = [is_help = command.starts_with("help")](const CLI::Option* option) {
      return !is_help && !option->get_lnames().empty();
    };
    places.push_back({command, below, app->get_options(is_flag)});
    for (const CLI::App* sub : below)
      todo.emplace_back(command + (command.empty() ? "" : " ") + sub->get_name(), sub);
  }
  return places;
}

std::string shell_word(std::string_view text) {
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

std::string bash_case(const std::string& pattern, const std::string& words) {
  return "        " + shell_word(pattern) + ") words=" + shell_word(words) + " ;;\n";
}

std::vector<std::string> names_of(const Place& place) {
  std::vector<std::string> names;
  for (const CLI::App* command : place.commands) names.push_back(command->get_name());
  return names;
}

std::string fish_condition(const Place& place) {
  if (place.command.empty()) return "__fish_use_subcommand";
  std::string text = "__fish_seen_subcommand_from ";
  for (const char c : place.command)
    text += c == ' ' ? std::string("; and __fish_seen_subcommand_from ") : std::string(1, c);
  const auto names = names_of(place);
  return names.empty() ? text
                       : text + "; and not __fish_seen_subcommand_from " + joined(names, " ");
}

// After a comma in a list, only the last word is completed.
constexpr const char* end_of_bash_function = R"(        esac
    fi
    local listed=
    if [[ $previous == --fail-on && $current == *,* ]]; then listed=${current%,*},; current=${current##*,}; fi
    COMPREPLY=($(compgen -P "$listed" -W "$words" -- "$current"))
}
complete -o default -F _tempo_admission tempo-admission
)";

// A file in zsh's search path is read at the first use, which it has to answer, too.
constexpr const char* first_use_in_zsh =
    "[[ ${funcstack[1]} != _tempo-admission ]] || _bash_complete -o default -F _tempo_admission\n";

}  // namespace

std::string bash_completion(const CLI::App& program, bool for_zsh) {
  std::string values;
  std::string words;
  std::string commands;
  for (const Place& place : places_of(program)) {
    auto names = names_of(place);
    if (!place.command.empty())
      commands += (commands.empty() ? "" : "|") + shell_word(place.command);
    for (const CLI::Option* flag : place.flags) {
      names.push_back("--" + flag->get_lnames().front());
      const auto choices = choices_of(*flag);
      if (choices.empty()) continue;
      values += bash_case(place.command + ' ' + names.back(), choices);
      for (const std::string& letter : flag->get_snames())
        values += bash_case(place.command + " -" + letter, choices);
    }
    words += bash_case(place.command, joined(names, " "));
  }
  const std::string start = for_zsh ? "#compdef tempo-admission\n"
                                      "autoload -U +X bashcompinit && bashcompinit\n"
                                    : "# Completes tempo-admission in bash.\n";
  return start + R"(_tempo_admission() {
    local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD-1]} command= words= next i
    for ((i = 1; i < COMP_CWORD; i++)); do
        next="$command${command:+ }${COMP_WORDS[i]}"
        case "$next" in
        )" +
         commands + R"() command=$next ;;
        esac
    done
    if [[ $current == = ]]; then current=; elif [[ $previous == = ]]; then previous=${COMP_WORDS[COMP_CWORD-2]}; fi
    case "$command $previous" in
)" + values +
         R"(    esac
    if [[ -z $words && ($current == -* || -z $command || $command == policy || $command == schema || $command == completion || $command == help*) ]]; then
        case "$command" in
)" + words +
         end_of_bash_function + (for_zsh ? first_use_in_zsh : "");
}

std::string fish_completion(const CLI::App& program) {
  std::string text = "# Completes tempo-admission in fish.\n";
  for (const Place& place : places_of(program)) {
    const std::string start = "complete -c tempo-admission -n " + shell_word(fish_condition(place));
    for (const CLI::App* command : place.commands)
      text += start + " -f -a " + command->get_name() + " -d " +
              shell_word(command->get_description()) + '\n';
    for (const CLI::Option* flag : place.flags) {
      const std::string& help = flag->get_description();
      text += start + " -l " + flag->get_lnames()[0] + (flag->get_type_size() != 0 ? " -r" : "");
      for (const std::string& letter : flag->get_snames()) text += " -s " + letter;
      if (!choices_of(*flag).empty()) text += " -f -a " + shell_word(choices_of(*flag));
      text += " -d " + shell_word(help.substr(0, help.find_first_of(";\n"))) + '\n';
    }
  }
  return text;
}

}  // namespace tempo_admission::app
