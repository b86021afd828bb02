// Finds `helm install` and `helm upgrade` commands in scripts. Sources: pkg/cli/values/options.go
// and pkg/strvals of Helm, and `helm upgrade --help`.
#include "discovery/tools/commands.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/shell.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/helm/charts.hpp"

namespace tempo_admission::discovery {
namespace {

// Flags that cannot change the values.
constexpr std::string_view harmless_switches =
    "-i --install --create-namespace --wait --wait-for-jobs --atomic --rollback-on-failure --debug "
    "--cleanup-on-fail --dry-run --force --force-replace --force-conflicts --reset-values --devel "
    "--dependency-update --no-hooks --skip-crds --replace --verify -g --generate-name --plain-http "
    "--insecure-skip-tls-verify --pass-credentials --disable-openapi-validation --hide-notes "
    "--skip-schema-validation --take-ownership --render-subchart-notes --server-side";
constexpr std::string_view harmless_options =
    "-n --namespace --timeout --kube-context --kubeconfig --description --history-max -o --output "
    "--username --password --ca-file --cert-file --key-file -l --labels --name-template";
constexpr std::string_view other_options =
    "-f --values --version --repo --set --set-string --set-json --set-file --set-literal "
    "--post-renderer --post-renderer-args";

// Defines a variable. If a script assigns two different values to it, the value becomes unknown.
void define_script_variable(const std::string& name, const std::string& text,
                            Variables& variables) {
  const ExpandedText value = expand(text, variables);
  const auto [defined, is_new] = variables.defined.try_emplace(name, value.text);
  if (!value.unknown.empty() || defined->second != value.text) defined->second.reset();
}

// Skips the shell keywords and make targets that may precede an assignment.
std::span<const std::string> skip_leading_keywords(std::span<const std::string> words) {
  const auto is_keyword = [](const std::string& word) {
    return is_listed(word, "export readonly local declare then else do {") || word.ends_with(':');
  };
  while (words.size() > 1 && is_keyword(words[0])) words = words.subspan(1);
  return words;
}

// Records a variable assignment: "NAME=VALUE", optionally after `export`, or "NAME ?= WORDS" in a
// makefile.
void record_assignment(std::span<const std::string> command, Variables& variables) {
  const auto words = skip_leading_keywords(command);
  const bool has_more_words = words.size() > 1;
  if (has_more_words && is_listed(words[1], "= := ?= +="))
    return define_script_variable(words[0], joined(words.subspan(2), " "), variables);
  if (has_more_words && is_listed(words[0], "for read")) variables.defined[words[1]].reset();
  const auto equals = words[0].find('=');
  if (equals == std::string::npos || equals == 0) return;
  const auto name = words[0].substr(0, words[0].find_first_of(":?+="));
  define_script_variable(name, words[0].substr(equals + 1), variables);
  // "NAME=VALUE COMMAND" sets the variable for that command only.
  if (has_more_words) variables.defined[name].reset();
}

// Splits a Helm flag's value at commas: "a=1,b={2,3}" gives "a=1" and "b={2,3}". A comma after a
// backslash is part of the value.
std::vector<std::string> split_flag_value(std::string_view text) {
  std::vector<std::string> parts(1);
  bool is_list = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '{' || text[i] == '}') is_list = text[i] == '{';
    if (text[i] == ',' && !is_list)
      parts.emplace_back();
    else
      parts.back() += text.substr(i, 2) == "\\," ? text[++i] : text[i];
  }
  return parts;
}

// Expands the variables in a path. An unknown leading variable is dropped if its name suggests the
// script's directory or the repository root: "$SCRIPT_DIR/values.yaml" gives "values.yaml".
std::string expand_script_path(const std::string& word, const Variables& variables) {
  const auto [path, unknown] = expand(word, variables);
  const bool starts_unknown = !unknown.empty() && path.starts_with(unknown.front() + '/') &&
                              has_any_word(lower_case(unknown.front()),
                                           {"dir", "root", "pwd", "path", "base", "here", "git "});
  return starts_unknown ? path.substr(unknown.front().size() + 1) : path;
}

class HelmCommand {
 public:
  HelmCommand(Place place, std::shared_ptr<const Variables> variables, std::string directory)
      : release_{.tool = Tool::script, .origin = {std::move(place)}},
        variables_(std::move(variables)),
        directory_(std::move(directory)) {}

  // Parses the words after the program's name. Returns nullopt unless the command installs or
  // upgrades a chart.
  std::optional<ReleaseReference> read(std::span<const std::string> words) {
    for (const std::string& word : words) add_argument_splitting_flag_variables(word);
    for (std::size_t word_index = 0; word_index < words_.size(); ++word_index)
      read_word(word_index);
    if (positional_.size() < 2 || !is_listed(positional_[0], "install upgrade")) return {};
    release_.name = expand_word(positional_[1]);
    set_chart(positional_[std::min<std::size_t>(2, positional_.size() - 1)]);
    for (std::size_t extra = 3; extra < positional_.size(); ++extra)
      add_gap("the command has arguments that are not understood");
    // Helm applies all --set before any --set-string.
    std::ranges::stable_sort(release_.layers, {},
                             [](auto& reference) { return reference.layer.typing; });
    return std::move(release_);
  }

 private:
  [[nodiscard]] std::string expand_word(const std::string& word) const {
    return expand(word, *variables_).text;
  }

  // Adds a word of the command. A variable that holds several flags is split into separate words.
  void add_argument_splitting_flag_variables(const std::string& word) {
    const auto text = expand_word(word);
    if (!word.starts_with('$') || !(text.empty() || text.starts_with('-')))
      return words_.push_back(word);
    for (const auto part : split(text, ' ')) words_.emplace_back(part);
  }

  void read_word(std::size_t& word_index) {
    const std::string& word = words_[word_index];
    if (!word.starts_with('-')) return positional_.push_back(word);
    const auto flag = word.substr(0, word.find('='));
    auto value = word.substr(std::min(flag.size() + 1, word.size()));
    const bool is_harmless = is_listed(flag, harmless_options);
    if (flag == word && (is_harmless || is_listed(flag, other_options)) &&
        ++word_index < words_.size())
      value = words_[word_index];
    if (!is_harmless && !is_listed(flag, harmless_switches)) read_option(flag, value);
  }

  void read_option(const std::string& flag, const std::string& value) {
    if (flag == "-f" || flag == "--values") {
      for (const auto& file : split_flag_value(value)) add_file(file);
    } else if (flag == "--version") {
      release_.chart.version = expand_word(value);
    } else if (flag == "--repo") {
      release_.chart.repository = expand_word(value);
    } else if (is_listed(flag, "--set --set-string")) {
      for (const auto& assignment : split_flag_value(value)) add_parameter(flag, assignment);
    } else {
      const GapKind kind = flag == "--post-renderer" ? GapKind::patch : kind_of_unlisted_key(flag);
      release_.origin.gaps.push_back(make_unsupported_key_gap(release_.origin.place, flag, kind));
      if (flag.starts_with("--set-") && split_flag_value(value).size() == 1)
        release_.origin.gaps.back().only_value =
            value_path_of_parameter(value.substr(0, value.find('=')));
    }
  }

  // Adds a values file. A path that starts with a variable is not affected by an earlier `cd`.
  void add_file(const std::string& file) {
    release_.layers.push_back({.by = ValuesLayerReference::By::any_file,
                               .name = expand_script_path(file, *variables_),
                               .working_directory = file.starts_with('$') ? "" : directory_});
  }

  void add_parameter(const std::string& flag, const std::string& assignment) {
    const auto equals = assignment.find('=');
    if (equals == assignment.npos || equals == 0)
      return add_gap("a value of " + in_quotes(flag) + " is not understood");
    const Place& place = release_.origin.place;
    release_.layers.push_back(
        {.layer = {.address = {place.file},
                   .text = assignment.substr(equals + 1),
                   .line = place.line,
                   .parameter = assignment.substr(0, equals),
                   .typing = flag == "--set" ? Layer::Typing::infer : Layer::Typing::string,
                   .variables = variables_}});
  }

  void set_chart(const std::string& word) {
    const ExpandedText chart = expand(word, *variables_);
    release_.directory =
        (word.starts_with('$') ? "" : directory_) + expand_script_path(word, *variables_);
    if (chart.unknown.empty() || chart.text.find("://") != chart.text.npos)
      set_chart_name(chart.text, release_);
    else if (helm::is_in_table(name_of(chart.text)))
      release_.chart.name = name_of(chart.text);
  }

  void add_gap(std::string reason) {
    release_.origin.gaps.push_back({release_.origin.place, std::move(reason)});
  }

  ReleaseReference release_;
  std::shared_ptr<const Variables> variables_;
  std::string directory_;  // the working directory, as changed by `cd`
  std::vector<std::string> words_;
  std::vector<std::string> positional_;
};

// Returns whether the word invokes Helm, including forms such as "$(HELM)", "@helm" and
// "/usr/bin/helm3".
bool is_helm_program(std::string_view word) {
  word.remove_prefix(std::min(word.find_first_not_of("@-"), word.size()));
  return word.starts_with('$') ? has_any_word(lower_case(word), {"helm"})
                               : is_listed(name_of(word), "helm helm3 microk8s.helm3");
}

// Sets each release's repository URL from the script's `helm repo add NAME URL` commands.
void resolve_repository_aliases(std::span<const ShellCommand> commands, const Variables& variables,
                                std::vector<ReleaseReference>& releases) {
  std::map<std::string, std::string> addresses;
  for (const ShellCommand& command : commands) {
    std::vector<std::string> words(std::ranges::find_if(command.words, is_helm_program),
                                   command.words.end());
    std::erase(words, "--force-update");
    if (words.size() >= 5 && words[1] == "repo" && words[2] == "add")
      addresses[expand(words[3], variables).text + '/'] = expand(words[4], variables).text;
  }
  for (ReleaseReference& release : releases) {
    const std::string& name = release.chart.name;
    release.chart.address_of_alias = addresses[name.substr(0, name.find('/') + 1)];
  }
}

// Replaces "$$" with "$", as make does before it passes a line to the shell.
std::string unescape_make_dollars(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i)
    result += text.substr(i, 2) == "$$" ? text[++i] : text[i];
  return result;
}

}  // namespace

std::vector<ReleaseReference> find_releases_in_script(const std::string& file,
                                                      std::string_view text) {
  const bool is_script = file.ends_with("sh");
  const auto commands =
      parse_shell_commands(is_script ? std::string(text) : unescape_make_dollars(text));
  auto variables =
      std::make_shared<Variables>(Variables{.has_braces = true,
                                            .has_parentheses = true,
                                            .has_bare_names = true,
                                            .template_markers = {"{{"},
                                            .unset = Variables::Unset::default_or_unknown});
  for (const ShellCommand& command : commands) record_assignment(command.words, *variables);
  std::vector<ReleaseReference> releases;
  std::string directory;
  std::uint32_t line_of_cd = 0;
  for (const auto& [words, line] : commands) {
    if (!is_script && line != line_of_cd) directory.clear();  // make starts a shell for each line
    if (words.size() == 2 && is_listed(words[0], "cd @cd")) {
      if (words[1].starts_with('$')) directory.clear();
      directory += expand_script_path(words[1] + '/', *variables);
      line_of_cd = line;
    }
    const auto helm = std::ranges::find_if(words, is_helm_program);
    if (helm == words.end() || is_listed(words[0], "echo @echo printf @printf")) continue;
    if (auto release =
            HelmCommand({file, line}, variables, directory).read({helm + 1, words.end()}))
      releases.push_back(*std::move(release));
  }
  resolve_repository_aliases(commands, *variables, releases);
  return releases;
}

}  // namespace tempo_admission::discovery
