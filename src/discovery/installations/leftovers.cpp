#include "discovery/installations/leftovers.hpp"

#include <re2/re2.h>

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

// The extensions, or whole names, of files that can deploy software.
constexpr std::string_view deployment_file_types =
    "yaml yml json toml tf tfvars tofu hcl nomad bicep jsonnet libsonnet cue nix pkl k dhall bzl "
    "star sh bash zsh ps1 mk py ts js mjs go cs java kt groovy rb container service j2 tpl tmpl "
    "gotmpl tftpl makefile justfile jenkinsfile tiltfile earthfile dockerfile containerfile";

// Returns whether a file with this name may deploy something. Excludes vendored code,
// documentation, tests and the configuration of update bots.
bool may_be_deployment_file(std::string_view file) {
  static const RE2 excluded_paths(
      R"((^|/)(node_modules|vendor|venv|site-packages|docs?|testdata)/|_test\.go$|[.-]lock\.|)"
      R"(renovate|dependabot|updatecli|jsonnetfile|mkdocs|\.md\.|(^|/)(package\.json$|test_\w+\.py$))",
      RE2::Latin1);
  const auto name = lower_case(name_of(file));
  const bool has_deployment_type =
      is_listed(name.substr(name.rfind('.') + 1), deployment_file_types) ||
      name.starts_with("dockerfile.");
  return has_deployment_type && !has_match(file, excluded_paths);
}

// Recognizes a Grafana dashboard, and a release that Helmfile does not install.
bool is_dashboard_or_disabled_release(std::string_view text) {
  return has_any_word(text, {"\"panels\"", "installed: false"});
}

// Returns the number of the first line that mentions Tempo's chart or image outside comments and
// links, or nullopt. In a file with something like `chart: ${name}`, a plain "tempo" counts too,
// because a loop may assign it to that variable.
std::optional<std::uint32_t> find_line_mentioning_tempo(std::string_view text) {
  static const std::string name = R"((tempo|tempo-distributed|lgtm-distributed))";
  static const RE2 qualified(
      R"(((^|[\s"'`=(\[,]|:-)([\w-]+(\.[\w-]+)+(:\d+)?/([\w-]+/)*|[$\{]\S*/)?grafana(-community)?/|)"
      R"(oci://\S*/|helm\s.*(install|upgrade)\s.*\s[\w-]+/|)"
      R"((?i:chart(_?name|_?ref)?)["']?\s*[:?]?[:=]\s*["'`]?([\w-]+/)?))" +
          name + R"(([^\w./-]|$)|tempo/operations/jsonnet|/tempo\.libsonnet)",
      RE2::Latin1);
  static const RE2 bare(R"((^|[\s"'\[{(,]))" + name + R"(($|[\s"'\]}),]|:(\s|$)))", RE2::Latin1);
  static const RE2 variable_chart(
      R"(\bchart(_ref)?["']?\s*[:=] *["']?([\w-]+/)?(\{\{|\$\{?(var|each|local)\.|\$\{?\w+\}?(["'\s]|$)|each\.)|)"
      R"(helm\s.*(install|upgrade)\s.*\s["']?[\w-]+/\$)",
      RE2::Latin1);
  static const RE2 irrelevant_line(
      R"(^\s*(#|//|/?\*|@?echo\s|(-\s+)?(description|namespace|datasource))|github\.com/grafana/tempo([^/]|$))",
      RE2::Latin1);
  const bool has_variable_chart = has_match(text, variable_chart);
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    auto line = take_line(text);
    line = line.substr(0, line.find(" # "));
    if (!has_any_word(line, {"tempo", "lgtm-"}) || has_match(line, irrelevant_line)) continue;
    if (has_match(line, qualified) || (has_variable_chart && has_match(line, bare))) return number;
  }
  return std::nullopt;
}

// Returns whether the document may be Helm values for Tempo. Other charts also have some of these
// keys, so a match is enough to list the file as unread, but not to check it.
bool has_possible_tempo_values(const Value& top) {
  return !is_object(top) &&
         (has_tempo_values(top) ||
          has_any_path(top, {"tempo.retention", "tempo.tempo", "tempo.storage.trace",
                             "tempo.compactor", "tempo.ingester", "tempo-distributed.compactor",
                             "tempo-distributed.ingester"}));
}

// Returns whether a release, chart source or container in the file was recognized as Tempo's. Such
// a file is understood, even if it did not become a separate installation.
bool declares_tempo(const Declarations& declared) {
  const auto has_tempo_chart = [](const auto& declaration) {
    return installs_tempo(declaration.chart.name);
  };
  return std::ranges::any_of(declared.releases, has_tempo_chart) ||
         std::ranges::any_of(declared.sources, has_tempo_chart) ||
         std::ranges::any_of(declared.containers, &Container::is_clearly_tempo);
}

std::optional<Gap> detect_unrecognized_tempo_deployment(const std::string& file,
                                                        const Repository& repository) {
  const FileFacts& facts = repository.facts_of(file);
  if (declares_tempo(facts.declared)) return std::nullopt;
  Documents scratch_documents = repository.documents.with_empty_cache();
  const auto text = scratch_documents.text(file).value_or("");
  if (!has_any_word(text, {"tempo", "lgtm-"}) && facts.content != Content::values)
    return std::nullopt;
  if (is_dashboard_or_disabled_release(text)) return std::nullopt;
  if (const auto line = find_line_mentioning_tempo(text))
    return Gap{{file, *line},
               "names Tempo's chart or image in a way that is not followed; check what it deploys",
               GapKind::file};
  if (facts.file.empty() || facts.has_commands ||
      !has_possible_tempo_values(scratch_documents.root_value_of(file)))
    return std::nullopt;
  return Gap{{file},
             "looks like Helm values for Tempo, but no release that uses them was found",
             GapKind::file};
}

// Returns whether the earlier search already found that the file does not mention Tempo. That
// search read every non-hidden YAML file, and kept facts for all that mention Tempo.
bool is_known_not_to_mention_tempo(const std::string& file, const Repository& repository) {
  return (file.ends_with(".yaml") || file.ends_with(".yml")) && !has_any_word('/' + file, {"/."}) &&
         repository.facts_of(file).file.empty();
}

void add_installation_files(const Installation& installation, std::set<std::string>& files) {
  files.insert(installation.place.file);
  for (const TempoFile& file : installation.files) files.insert(file.file);
  for (const WorkloadContainer& reader : installation.readers) files.insert(reader.place.file);
  if (installation.build)
    files.insert(installation.build->files.begin(), installation.build->files.end());
}

}  // namespace

std::optional<Place> mention_of_tempo(const std::string& file, const ReadFile& read) {
  const auto text = may_be_deployment_file(file) ? read(file) : std::nullopt;
  const auto line = text && !is_dashboard_or_disabled_release(*text)
                        ? find_line_mentioning_tempo(*text)
                        : std::nullopt;
  return line ? std::optional(Place{file, *line}) : std::nullopt;
}

void report_unrecognized_tempo_deployments(std::span<const Installation> installations,
                                           std::set<std::string> accounted_files,
                                           const Repository& repository,
                                           std::vector<Gap>& unread_files) {
  std::set<std::string> listed_charts;
  for (const Installation& installation : installations)
    add_installation_files(installation, accounted_files);
  for (const Gap& gap : unread_files) {
    accounted_files.insert(gap.place.file);
    listed_charts.insert(gap.place.file.substr(0, gap.place.file.rfind("templates/")));
  }
  for (const std::string_view name : repository.names.files_with_prefix("")) {
    const std::string file(name);
    if (accounted_files.contains(file) || is_known_not_to_mention_tempo(file, repository) ||
        !may_be_deployment_file(file))
      continue;
    auto gap = detect_unrecognized_tempo_deployment(file, repository);
    if (!gap || is_in_vendored_chart(file, repository)) continue;
    const auto chart = find_chart_for_values(file, repository);
    if (!chart || !listed_charts.contains(std::string(*chart)))
      unread_files.push_back(*std::move(gap));
  }
}

}  // namespace tempo_admission::discovery
