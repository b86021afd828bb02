#include "tempo_admission/helm/tenant_files.hpp"

#include <utility>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <variant>
#include <vector>
#include "helm/carried_values.hpp"
#include "helm/duplicate_keys.hpp"
#include "helm/installation.hpp"
#include "helm/object_metadata.hpp"
#include "helm/own_config.hpp"
#include "helm/passage.hpp"
#include "helm/template_reads.hpp"
#include "helm/tenants_chart.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

// A tool puts a value of any shape in its place.
bool is_one_reference(std::string_view text) {
  return text.starts_with("${") && text.find('}') == text.size() - 1;
}

// As toYaml, indented by two.
std::string below(const std::string& key, std::string_view written) {
  if (written.ends_with('\n')) written.remove_suffix(1);
  std::string text = key + ":\n  ";
  for (const char c : written) {
    text += c;
    if (c == '\n') text += "  ";
  }
  return text + '\n';
}

bool is_empty(const Value& value) {
  return value.members.empty() && value.items.empty() && !is_text(&value);
}

// Renders the files of one installation.
class Renderer {
 public:
  Renderer(const Installation& installation, Texts& texts, const Settings& settings,
           TenantFiles& result)
      : installation_(installation), texts_(texts), settings_(settings), result_(result) {}

  void render() {
    auto tempo = running_tempo(installation_, releases_.back(), texts_);
    tempo.bundled_store = bundled_store_of(values_to_read(releases_.back(), settings_));
    for (const Found& found : installation_.keys) render_key(found, tempo);
    const std::size_t of_others = result_.configs.size();
    add_config(installation_, releases_, texts_, settings_, result_);
    for (PossibleConfigs& forms : std::span(result_.configs).subspan(of_others))
      for (TenantFile& config : forms) config.object = object_in_tempo_chart(installation_, config);
    if (result_.configs.size() > of_others) add_unwritten_overrides(result_.newest_config());
    add_extra_objects(installation_, releases_.back(), texts_, result_);
    if (auto gateway = check_gateway_values(installation_, texts_))
      result_.gateways.push_back(*std::move(gateway));
  }

 private:
  void add_unwritten_overrides(const TenantFile& config) {
    if (!config.is_whole ||
        std::ranges::count(result_.files, TenantFile::Kind::overrides, &TenantFile::kind) > 0)
      return;
    TenantFile& file = result_.unwritten_overrides.emplace();
    file.text = "overrides: {}\n";
    file.is_empty = true;
    file.path = config.path;
    file.chart = config.chart;
    file.position = config.position;
    file.object = object_in_tempo_chart(installation_, file);
  }

  void render_key(const Found& found, const RunningTempo& tempo) {
    const Value& value = found.member->value;
    const ChartKey* const row = found.row;
    TenantFile file;
    file.text = "overrides: {}\n";  // where the tenants do not get into the file
    file.is_empty = row == nullptr || is_empty(value);
    file.path = found.path;
    file.tempo = tempo;
    file.chart = installation_.label.value_or("");
    file.position = texts_.place(*found.member);
    if (row == nullptr) {
      if (is_empty(value) ||
          is_read_by_template(*installation_.values, found.path.substr(installation_.root.size())))
        return;
      report_ignored(found, file);
    } else if (row->meaning == Meaning::config && is_text(&value)) {
      auto finding = diagnose_defaults_as_string(found, file.position);
      if (!finding) return;
      file.changes.push_back(*std::move(finding));
    } else if (row->meaning == Meaning::file && string_of(&value).find("{{") != std::string::npos) {
      return result_.unread.push_back(
          {file.path, file.position, "is a template; check what helm template prints"});
    } else {
      assume(*row);
      if (!holds_tenants(row->meaning)) return;
      row->meaning == Meaning::file ? render_template(found, file) : render_value(found, file);
    }
    file.object = object_in_tempo_chart(installation_, file);
    result_.files.push_back(std::move(file));
  }

  // The chart's template of tempo.yaml prints the string with toYaml, which keeps it a string. The
  // user's own template may ignore it, or print it as the YAML that it contains.
  [[nodiscard]] std::optional<Diagnostic> diagnose_defaults_as_string(const Found& found,
                                                                      Position position) const {
    const ChartValues& values = releases_.back();
    const std::string path = found.path.substr(installation_.root.size());
    const std::string hint = "write the tenants as a mapping in 'per_tenant_overrides'";
    if (!replaces_chart_config(values) || own_config_prints_as_yaml(values, path))
      return diagnostic(code::values_not_rendered, position,
                        "this chart writes '" + found.member->key +
                            "' into tempo.yaml as one string, which Tempo refuses",
                        hint);
    if (may_reach_config(values, path)) return std::nullopt;
    auto finding = diagnostic(
        code::values_ignored_key, position,
        "nothing reads " + in_quotes(found.path) + ": the values replace the chart's tempo.yaml",
        "remove it, or " + hint);
    finding.offending_value = canonical_text(found.member->value);
    return finding;
  }

  void render_template(const Found& found, TenantFile& file) {
    const Value& value = found.member->value;
    if (!is_text(&value)) {
      file.changes.push_back(
          diagnostic(code::values_not_rendered, file.position,
                     "Helm fails: the chart needs a string as '" + found.member->key + "'",
                     "write '" + found.member->key + ": |' and 'overrides:' below it"));
      return;
    }
    file.text = std::get<std::string>(value.scalar);
    file.origin = texts_.origin_of(value);
    if (!installation_.label)
      file.changes.push_back(diagnostic(
          code::values_one_string, file.position,
          "charts since tempo-distributed 1.15.2 render this as one string, which Tempo refuses",
          "remove the '|' and the 'overrides:' below it, or name the chart with --chart"));
  }

  void render_value(const Found& found, TenantFile& file) {
    Value value = found.member->value;
    const bool has_tenants = found.row->meaning == Meaning::tenants;
    Passage passage(texts_, has_tenants ? settings_.takes_text : nullptr);
    yaml::WrittenValue written;
    if (passage.pass_tenants(value)) written = yaml::write_as_go(value);
    file.changes = passage.take_changes();
    if (has_tenants && is_text(&value) && !is_one_reference(string_of(&value)))
      file.changes.push_back(diagnostic(code::values_one_string, file.position,
                                        "the chart renders these tenants as one string",
                                        "remove the '|' and the 'overrides:' below it"));
    file.origin.emplace().spots[{1, 1}] = file.position;
    if (!has_tenants) file.kind = TenantFile::Kind::declared_tenants;
    file.text = below(has_tenants ? "overrides" : "tenants", written.text);
    for (const auto& [position, place] : origin_of(written, texts_).spots)
      file.origin->spots[{position.line + 1, position.column + 2}] = place;
  }

  void note_retention_of_other_versions(const Found& found, const TenantFile& file) {
    if (!installation_.label &&
        yaml::write_as_go(found.member->value).text.find("block_retention") != std::string::npos)
      result_.unread.push_back({file.path, file.position,
                                "has a retention that only other versions of the chart read; name "
                                "the version, or remove the key"});
  }

  void report_ignored(const Found& found, TenantFile& file) {
    const bool has_defaults = found.member->key == "global_overrides" ||
                              find_member(found.member->value, "defaults") != nullptr;
    const auto meaning = has_defaults ? Meaning::config : Meaning::tenants;
    const auto reads = std::ranges::find_if(chart_keys, [&](const ChartKey& row) {
      return row.meaning == meaning && find_key(found.label, row.holder, row.key) == &row;
    });
    if (reads != chart_keys.end()) assume(*reads);
    std::string hint;
    if (reads != chart_keys.end() && found.member->key != "structuredConfig")
      hint = "write the " + std::string(has_defaults ? "defaults" : "tenants") + " as " +
             installation_.root + path_below(reads->holder, reads->key);
    file.changes.push_back(diagnostic(
        code::values_ignored_key, file.position,
        "this version of the chart does not read '" + found.path + "'", std::move(hint)));
    file.changes.back().offending_value = canonical_text(found.member->value);
    offer_move(found, file.changes.back());
    note_retention_of_other_versions(found, file);
    // Tenants are lost for certain only where the chart's release is known.
    if (!has_defaults && installation_.label && has_nearest_record(found.label) &&
        found.member->key != "structuredConfig")
      file.changes.back().severity = Severity::error;
  }

  // Values are edited only for the release that is installed.
  void offer_move(const Found& found, Diagnostic& finding) const {
    if (!installation_.label || !settings_.upgrade_to.empty()) return;
    add_carrying_edit(found.path.substr(installation_.root.size()), releases_.back(), texts_,
                      finding);
  }

  void assume(const ChartKey& row) {
    if (installation_.label || row.key == "global_overrides" || row.key == "config" ||
        row.meaning == Meaning::part)
      return;
    if (!is_one_of(row.charts, result_.assumed)) result_.assumed.emplace_back(row.charts);
  }

  const Installation& installation_;
  Texts& texts_;
  const Settings& settings_;
  TenantFiles& result_;
  const std::vector<ChartValues> releases_ = possible_releases(installation_);
};

// Helm gives a subchart only `global` and the values below its own key.
void add_stray_keys(const ReleaseValues& values, const Texts& texts, Diagnostics& found) {
  const std::string own = in_quotes(values.root + values.release.subchart);
  for (const Member& member : values.merged.members) {
    if (!is_one_of(member.key, values.release.stray_keys)) continue;
    const std::string path = values.root + member.key;
    found.push_back(diagnostic(
        code::values_ignored_key, texts.place(member),
        "no chart reads " + in_quotes(path) + ": Tempo's chart gets only the values below " + own,
        (is_in_table(member.key) ? "move its settings below " : "move it below ") + own, path));
    found.back().offending_value = canonical_text(member.value);
  }
}

}  // namespace

TenantFiles tenant_files(const ReleaseValues& values, Texts& texts, const Settings& settings) {
  TenantFiles result;
  std::vector<std::string> roots;
  for (Installation& one : installations_in(values, settings.chart, texts, result)) {
    roots.push_back(one.root);
    one.image_tag = settings.image_tag;
    one.is_named = one.is_named && !settings.is_chart_guessed;
    Renderer(one, texts, settings, result).render();
  }
  if (!result.configs.empty()) add_stray_keys(values, texts, result.configs.back().back().changes);
  if (values.ignored_document && !result.files.empty())
    result.files.front().changes.push_back(
        diagnostic(code::values_second_document, *values.ignored_document,
                   "Helm 3 ignores everything from this '---' on; Helm 4 merges it",
                   "put all values into one YAML document"));
  add_files_of_tenants_chart(values, settings, texts, result);
  add_duplicate_keys(values, std::move(roots), texts, result);
  return result;
}

}  // namespace tempo_admission::helm
