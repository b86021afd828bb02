#include "app/manual/help.hpp"

#include <string_view>
#include <vector>

#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

struct Flag {
  std::string name;  // "--policy"
  std::string help;  // its first sentence
  bool takes_value = false;
  std::vector<std::string> choices;  // all values that it takes; empty: any
};

// A command, or the program itself.
struct Place {
  std::string command;  // "policy webhooks"; empty: the program
  std::vector<const CLI::App*> commands;
  std::vector<Flag> flags;
};

// "text|json" lists all values; "FILE|preset:NAME" does not.
std::vector<std::string> choices_in(const std::string& type) {
  if (type.find('|') == std::string::npos) return {};
  std::vector<std::string> choices(1);
  for (const char c : type) {
    if (c >= 'A' && c <= 'Z') return {};
    if (c == '|')
      choices.emplace_back();
    else
      choices.back() += c;
  }
  return choices;
}

std::vector<Flag> flags_of(const CLI::App& app) {
  std::vector<Flag> flags;
  for (const CLI::Option* option : app.get_options()) {
    if (option->get_lnames().empty()) continue;
    const std::string& help = option->get_description();
    flags.push_back({.name = "--" + option->get_lnames().front(),
                     .help = help.substr(0, help.find_first_of(";\n")),
                     .takes_value = option->get_type_size() != 0,
                     .choices = choices_in(option->get_type_name())});
  }
  return flags;
}

// `help` is followed by the names of the other commands, without their flags.
std::vector<Place> places_of(const CLI::App& program) {
  std::vector<Place> places;
  std::vector<std::pair<std::string, const CLI::App*>> todo{{"", &program}};
  for (std::size_t i = 0; i < todo.size(); ++i) {
    const auto [command, app] = todo[i];
    auto below = (command == "help" ? &program : app)->get_subcommands(nullptr);
    std::erase(below, app);
    places.push_back(
        {command, below, command.starts_with("help") ? std::vector<Flag>() : flags_of(*app)});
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
    for (const Flag& flag : place.flags) {
      names.push_back(flag.name);
      if (!flag.choices.empty())
        values += bash_case(place.command + ' ' + flag.name, joined(flag.choices, " "));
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
         R"(        esac
    fi
    COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o default -F _tempo_admission tempo-admission
)" + (for_zsh ? first_use_in_zsh : "");
}

std::string fish_completion(const CLI::App& program) {
  std::string text = "# Completes tempo-admission in fish.\n";
  for (const Place& place : places_of(program)) {
    const std::string start = "complete -c tempo-admission -n " + shell_word(fish_condition(place));
    for (const CLI::App* command : place.commands)
      text += start + " -f -a " + command->get_name() + " -d " +
              shell_word(command->get_description()) + '\n';
    for (const Flag& flag : place.flags) {
      text += start + " -l " + flag.name.substr(2) + (flag.takes_value ? " -r" : "");
      if (!flag.choices.empty()) text += " -f -a " + shell_word(joined(flag.choices, " "));
      text += " -d " + shell_word(flag.help) + '\n';
    }
  }
  return text;
}

}  // namespace tempo_admission::app
