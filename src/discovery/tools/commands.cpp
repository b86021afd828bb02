// Sources: pkg/cli/values/options.go and pkg/strvals of Helm, and `helm upgrade --help`.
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

// A variable that a script sets twice may have either value.
void define(const std::string& name, const std::string& text, Variables& variables) {
  const Expanded value = expand(text, variables);
  const auto [defined, is_new] = variables.defined.try_emplace(name, value.text);
  if (!value.unknown.empty() || defined->second != value.text) defined->second.reset();
}

// Without the keywords of the shell, and the targets of make, that may precede an assignment.
std::span<const std::string> without_keywords(std::span<const std::string> words) {
  const auto is_keyword = [](const std::string& word) {
    return is_listed(word, "export readonly local declare then else do {") || word.ends_with(':');
  };
  while (words.size() > 1 && is_keyword(words[0])) words = words.subspan(1);
  return words;
}

// "NAME=VALUE", also after `export`; in a makefile "NAME ?= WORDS".
void note_assignment(std::span<const std::string> command, Variables& variables) {
  const auto words = without_keywords(command);
  const bool has_more_words = words.size() > 1;
  if (has_more_words && is_listed(words[1], "= := ?= +="))
    return define(words[0], joined(words.subspan(2), " "), variables);
  if (has_more_words && is_listed(words[0], "for read")) variables.defined[words[1]].reset();
  const auto equals = words[0].find('=');
  if (equals == std::string::npos || equals == 0) return;
  const auto name = words[0].substr(0, words[0].find_first_of(":?+="));
  define(name, words[0].substr(equals + 1), variables);
  // "NAME=VALUE COMMAND" sets the variable for that command only.
  if (has_more_words) variables.defined[name].reset();
}

// "a=1" and "b={2,3}" of "a=1,b={2,3}". A comma after a backslash is part of the value.
std::vector<std::string> assignments_in(std::string_view text) {
  std::vector<std::string> parts(1);
  bool is_list = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '{' || text[at] == '}') is_list = text[at] == '{';
    if (text[at] == ',' && !is_list)
      parts.emplace_back();
    else
      parts.back() += text.substr(at, 2) == "\\," ? text[++at] : text[at];
  }
  return parts;
}

// A variable at the start of a path is taken for the directory of the script or the repository if
// it is called so.
std::string path_in_script(const std::string& word, const Variables& variables) {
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

  // `words` follow the program's name. Returns nullopt unless they install a chart.
  std::optional<ReleaseReference> read(std::span<const std::string> words) {
    for (const std::string& word : words) add_words(word);
    for (std::size_t at = 0; at < words_.size(); ++at) read_word(at);
    if (positional_.size() < 2 || !is_listed(positional_[0], "install upgrade")) return {};
    release_.name = text_of(positional_[1]);
    name_chart(positional_[std::min<std::size_t>(2, positional_.size() - 1)]);
    for (std::size_t extra = 3; extra < positional_.size(); ++extra)
      add_gap("the command has arguments that are not understood");
    // Helm applies all --set before any --set-string.
    std::ranges::stable_sort(release_.layers, {}, [](auto& one) { return one.layer.typing; });
    return std::move(release_);
  }

 private:
  [[nodiscard]] std::string text_of(const std::string& word) const {
    return expand(word, *variables_).text;
  }

  // A variable may hold several flags.
  void add_words(const std::string& word) {
    const auto text = text_of(word);
    if (!word.starts_with('$') || !(text.empty() || text.starts_with('-')))
      return words_.push_back(word);
    for (const auto part : split(text, ' ')) words_.emplace_back(part);
  }

  void read_word(std::size_t& at) {
    const std::string& word = words_[at];
    if (!word.starts_with('-')) return positional_.push_back(word);
    const auto flag = word.substr(0, word.find('='));
    auto value = word.substr(std::min(flag.size() + 1, word.size()));
    const bool is_harmless = is_listed(flag, harmless_options);
    if (flag == word && (is_harmless || is_listed(flag, other_options)) && ++at < words_.size())
      value = words_[at];
    if (!is_harmless && !is_listed(flag, harmless_switches)) read_option(flag, value);
  }

  void read_option(const std::string& flag, const std::string& value) {
    if (flag == "-f" || flag == "--values") {
      for (const auto& file : assignments_in(value)) add_file(file);
    } else if (flag == "--version") {
      release_.chart.version = text_of(value);
    } else if (flag == "--repo") {
      release_.chart.repository = text_of(value);
    } else if (is_listed(flag, "--set --set-string")) {
      for (const auto& assignment : assignments_in(value)) add_parameter(flag, assignment);
    } else {
      const GapKind kind = flag == "--post-renderer" ? GapKind::patch : GapKind::values;
      release_.origin.gaps.push_back(unfollowed_key_gap(release_.origin.place, flag, kind));
      if (flag.starts_with("--set-") && assignments_in(value).size() == 1)
        release_.origin.gaps.back().only_value =
            value_path_of_parameter(value.substr(0, value.find('=')));
    }
  }

  // A path that starts with a variable does not depend on the directory that the script is in.
  void add_file(const std::string& file) {
    release_.layers.push_back({.by = LayerReference::By::any_file,
                               .name = path_in_script(file, *variables_),
                               .within = file.starts_with('$') ? "" : directory_});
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

  void name_chart(const std::string& word) {
    const Expanded chart = expand(word, *variables_);
    release_.directory =
        (word.starts_with('$') ? "" : directory_) + path_in_script(word, *variables_);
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
  std::string directory_;  // after `cd`
  std::vector<std::string> words_;
  std::vector<std::string> positional_;
};

// Also "$(HELM)", "@helm" and "/usr/bin/helm3".
bool is_helm(std::string_view word) {
  word.remove_prefix(std::min(word.find_first_not_of("@-"), word.size()));
  return word.starts_with('$') ? has_any_word(lower_case(word), {"helm"})
                               : is_listed(name_of(word), "helm helm3 microk8s.helm3");
}

// Reads each `helm repo add NAME URL`.
void resolve_aliases(std::span<const ShellCommand> commands, const Variables& variables,
                     std::vector<ReleaseReference>& releases) {
  std::map<std::string, std::string> addresses;
  for (const ShellCommand& command : commands) {
    std::vector<std::string> words(std::ranges::find_if(command.words, is_helm),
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

// make hands "$$" to the shell as "$".
std::string as_for_shell(std::string_view text) {
  std::string result;
  for (std::size_t at = 0; at < text.size(); ++at)
    result += text.substr(at, 2) == "$$" ? text[++at] : text[at];
  return result;
}

}  // namespace

std::vector<ReleaseReference> find_releases_in_script(const std::string& file,
                                                      std::string_view text) {
  const bool is_script = file.ends_with("sh");
  const auto commands = parse_shell_commands(is_script ? std::string(text) : as_for_shell(text));
  auto variables =
      std::make_shared<Variables>(Variables{.has_braces = true,
                                            .has_parentheses = true,
                                            .has_bare_names = true,
                                            .marks = {"{{"},
                                            .unset = Variables::Unset::default_or_unknown});
  for (const ShellCommand& command : commands) note_assignment(command.words, *variables);
  std::vector<ReleaseReference> releases;
  std::string directory;
  std::uint32_t line_of_cd = 0;
  for (const auto& [words, line] : commands) {
    if (!is_script && line != line_of_cd) directory.clear();  // make starts a shell for each line
    if (words.size() == 2 && is_listed(words[0], "cd @cd")) {
      if (words[1].starts_with('$')) directory.clear();
      directory += path_in_script(words[1] + '/', *variables);
      line_of_cd = line;
    }
    const auto helm = std::ranges::find_if(words, is_helm);
    if (helm == words.end() || is_listed(words[0], "echo @echo printf @printf")) continue;
    if (auto release =
            HelmCommand({file, line}, variables, directory).read({helm + 1, words.end()}))
      releases.push_back(*std::move(release));
  }
  resolve_aliases(commands, *variables, releases);
  return releases;
}

}  // namespace tempo_admission::discovery
