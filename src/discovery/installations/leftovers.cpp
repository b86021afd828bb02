#include "discovery/installations/leftovers.hpp"

#include <re2/re2.h>
#include <re2/stringpiece.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/local_charts.hpp"
#include "discovery/tools/templated_releases.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/mentions.hpp"

namespace tempo_admission::discovery {
namespace {

// The endings, or the whole names, of files in which people say what runs.
constexpr std::string_view deploying_files =
    "yaml yml json toml tf tfvars tofu hcl nomad bicep jsonnet libsonnet cue nix pkl k dhall bzl "
    "star sh bash zsh ps1 mk py ts js mjs go cs java kt groovy rb container service j2 tpl tmpl "
    "gotmpl tftpl makefile justfile jenkinsfile tiltfile earthfile dockerfile containerfile";

bool matches(std::string_view text, const RE2& expression) {
  return RE2::PartialMatch(re2::StringPiece(text.data(), text.size()), expression);
}

// Other people's code, documentation, tests and the files of update bots deploy nothing.
bool may_deploy(std::string_view file) {
  static const RE2 of_others(
      R"((^|/)(node_modules|vendor|venv|site-packages|docs?|testdata)/|_test\.go$|[.-]lock\.|)"
      R"(renovate|dependabot|updatecli|jsonnetfile|mkdocs|\.md\.|(^|/)(package\.json$|test_\w+\.py$))",
      RE2::Latin1);
  const auto name = lower_case(name_of(file));
  const bool is_known = is_listed(name.substr(name.rfind('.') + 1), deploying_files) ||
                        name.starts_with("dockerfile.");
  return is_known && !matches(file, of_others);
}

// Recognizes a dashboard of Grafana, and a release that Helmfile leaves out.
bool deploys_nothing(std::string_view text) {
  return has_any_word(text, {"\"panels\"", "installed: false"});
}

// The number of the first line that names Tempo's chart or image outside of comments and links.
// Where a variable is the chart, the bare name is enough, because a loop may put it there.
std::optional<std::uint32_t> line_with_tempo(std::string_view text) {
  static const std::string name = R"((tempo|tempo-distributed|lgtm-distributed))";
  static const RE2 qualified(
      R"(((^|[\s"'`=(\[,]|:-)([\w-]+(\.[\w-]+)+(:\d+)?/([\w-]+/)*|[$\{]\S*/)?grafana(-community)?/|)"
      R"(oci://\S*/|helm\s.*(install|upgrade)\s.*\s[\w-]+/|)"
      R"((?i:chart(_?name|_?ref)?)["']?\s*[:?]?[:=]\s*["'`]?([\w-]+/)?))" +
          name + R"(([^\w./-]|$)|tempo/operations/jsonnet|/tempo\.libsonnet)",
      RE2::Latin1);
  static const RE2 bare(R"((^|[\s"'\[{(,]))" + name + R"(($|[\s"'\]}),]|:(\s|$)))", RE2::Latin1);
  static const RE2 open_chart(
      R"(\bchart(_ref)?["']?\s*[:=] *["']?([\w-]+/)?(\{\{|\$\{?(var|each|local)\.|\$\{?\w+\}?(["'\s]|$)|each\.)|)"
      R"(helm\s.*(install|upgrade)\s.*\s["']?[\w-]+/\$)",
      RE2::Latin1);
  static const RE2 says_nothing(
      R"(^\s*(#|//|/?\*|@?echo\s|(-\s+)?(description|namespace|datasource))|github\.com/grafana/tempo([^/]|$))",
      RE2::Latin1);
  const bool has_open_chart = matches(text, open_chart);
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    auto line = take_line(text);
    line = line.substr(0, line.find(" # "));
    if (!has_any_word(line, {"tempo", "lgtm-"}) || matches(line, says_nothing)) continue;
    if (matches(line, qualified) || (has_open_chart && matches(line, bare))) return number;
  }
  return std::nullopt;
}

// Other charts have some of these keys too, so such a file is listed instead of judged.
bool has_values_of_tempo(const Value& top) {
  return !is_object(top) &&
         (has_tempo_values(top) ||
          has_any_path(top, {"tempo.retention", "tempo.tempo", "tempo.storage.trace",
                             "tempo.compactor", "tempo.ingester", "tempo-distributed.compactor",
                             "tempo-distributed.ingester"}));
}

// What it declares was understood, even if that has led to no installation of its own.
bool declares_tempo(const Declarations& declared) {
  const auto is_tempos = [](const auto& one) { return installs_tempo(one.chart.name); };
  return std::ranges::any_of(declared.releases, is_tempos) ||
         std::ranges::any_of(declared.sources, is_tempos) ||
         std::ranges::any_of(declared.containers, &Container::is_clearly_tempo);
}

std::optional<Gap> leftover_in(const std::string& file, const Repository& repository) {
  const FileFacts& facts = repository.facts_of(file);
  if (declares_tempo(facts.declared)) return std::nullopt;
  Documents once = repository.documents.with_empty_cache();
  const auto text = once.text(file).value_or("");
  if (!has_any_word(text, {"tempo", "lgtm-"}) && facts.content != Content::values)
    return std::nullopt;
  if (deploys_nothing(text)) return std::nullopt;
  if (const auto line = line_with_tempo(text))
    return Gap{{file, *line},
               "names Tempo's chart or image in a way that is not followed; check what it deploys",
               GapKind::file};
  if (facts.file.empty() || facts.has_commands || !has_values_of_tempo(once.root_value_of(file)))
    return std::nullopt;
  return Gap{{file},
             "looks like Helm values for Tempo, but no release that uses them was found",
             GapKind::file};
}

// The search has read every YAML file that is not hidden, and has facts of those that say "tempo".
bool is_ruled_out(const std::string& file, const Repository& repository) {
  return (file.ends_with(".yaml") || file.ends_with(".yml")) && !has_any_word('/' + file, {"/."}) &&
         repository.facts_of(file).file.empty();
}

void add_files_of(const Installation& one, std::set<std::string>& files) {
  files.insert(one.place.file);
  for (const TempoFile& file : one.files) files.insert(file.file);
  for (const WorkloadContainer& reader : one.readers) files.insert(reader.place.file);
  if (one.build) files.insert(one.build->files.begin(), one.build->files.end());
}

}  // namespace

std::optional<Place> mention_of_tempo(const std::string& file, const ReadFile& read) {
  const auto text = may_deploy(file) ? read(file) : std::nullopt;
  const auto line = text && !deploys_nothing(*text) ? line_with_tempo(*text) : std::nullopt;
  return line ? std::optional(Place{file, *line}) : std::nullopt;
}

void add_gaps_for_leftover_files(std::span<const Installation> installations,
                                 std::set<std::string> taken, const Repository& repository,
                                 std::vector<Gap>& unread) {
  std::set<std::string> listed_charts;
  for (const Installation& one : installations) add_files_of(one, taken);
  for (const Gap& gap : unread) {
    taken.insert(gap.place.file);
    listed_charts.insert(gap.place.file.substr(0, gap.place.file.rfind("templates/")));
  }
  for (const std::string_view name : repository.names.below("")) {
    const std::string file(name);
    if (taken.contains(file) || is_ruled_out(file, repository) || !may_deploy(file)) continue;
    auto gap = leftover_in(file, repository);
    if (!gap || is_in_vendored_chart(file, repository)) continue;
    const auto chart = find_chart_for_values(file, repository);
    if (!chart || !listed_charts.contains(std::string(*chart))) unread.push_back(*std::move(gap));
  }
}

}  // namespace tempo_admission::discovery
