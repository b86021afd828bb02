#include "tempo_admission/helm/tenant_files.hpp"
#include "helm/installed_config.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include "helm/ignored_keys.hpp"
#include "helm/installation.hpp"
#include "helm/passage.hpp"
#include "helm/running_tempo.hpp"
#include "helm/search.hpp"
#include "helm/tenants_chart.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

using yaml::Member;
using yaml::NodeKind;
using yaml::Value;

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

// Tenants are lost for certain only where the chart's release is known.
Severity severity_of_ignored(const Found& found) {
  const bool is_certain = !found.is_assumed && is_recorded(found.label);
  return is_certain && found.member->key != "structuredConfig" ? Severity::error
                                                               : Severity::warning;
}

class Renderer {
 public:
  Renderer(const Texts& texts, const Settings& settings) : texts_(texts), settings_(settings) {}

  // `keys` are those that the search found in its values.
  void render(Installation installation, std::span<const Found* const> keys);
  [[nodiscard]] TenantFiles take() { return std::move(result_); }

 private:
  void render_key(const Found& found, const RunningTempo& tempo);
  void render_template(const Found& found, TenantFile& file);
  void render_value(const Found& found, TenantFile& file);
  static void report_string(const Found& found, TenantFile& file);
  void leave_template(const TenantFile& file);
  void report_ignored(const Found& found, TenantFile& file);
  void report_documents(const Found& found, TenantFile& file);
  void assume(const ChartKey& row) {
    if (row.key == "global_overrides" || row.key == "config" || row.meaning == Meaning::part)
      return;
    const std::string charts(row.charts);
    if (std::ranges::find(result_.assumed, charts) == result_.assumed.end())
      result_.assumed.push_back(charts);
  }

  const Texts& texts_;
  const Settings& settings_;
  TenantFiles result_;
  std::set<Position> ignored_documents_;  // reported
};

void Renderer::render(Installation installation, std::span<const Found* const> keys) {
  for (const Found* found : keys) {
    if (found->row == nullptr)
      installation.reported.push_back(found->member);
    else
      installation.ranges.push_back(found->row->charts);
  }
  installation.image_tag = settings_.image_tag;
  const auto releases = possible_releases(installation);
  const auto tempo = running_tempo(installation, releases.back(), texts_);
  for (const Found* found : keys) render_key(*found, tempo);
  add_config(installation, releases, texts_, settings_, result_);
  if (auto open = check_gateway_values(installation, texts_))
    result_.open_gateways.push_back(*std::move(open));
}

void Renderer::render_key(const Found& found, const RunningTempo& tempo) {
  const Value& value = found.member->value;
  const ChartKey* const row = found.row;
  TenantFile file;
  file.text = "overrides: {}\n";  // where the tenants do not get into the file
  file.is_empty = row == nullptr || is_empty(value);
  file.path = found.path;
  file.tempo = tempo;
  file.is_secret = found.is_secret;
  if (!found.is_assumed) file.chart = found.label;
  file.position = texts_.place(found.member->written, value.text);
  if (row == nullptr) {
    if (is_empty(value) || is_read_by_template(*found.values, found.path.substr(found.root.size())))
      return;
    report_ignored(found, file);
  } else if (row->meaning == Meaning::config && is_text(&value)) {
    report_string(found, file);
  } else if (row->meaning == Meaning::file && string_of(&value).find("{{") != std::string::npos) {
    return leave_template(file);
  } else {
    if (found.is_assumed) assume(*row);
    if (!holds_tenants(row->meaning)) return;
    row->meaning == Meaning::file ? render_template(found, file) : render_value(found, file);
  }
  report_documents(found, file);
  result_.files.push_back(std::move(file));
}

// Tempo refuses a tempo.yaml with a string in place of the block.
void Renderer::report_string(const Found& found, TenantFile& file) {
  file.changes.push_back(diagnostic(code::values_not_rendered, file.position,
                                    "this chart writes '" + found.member->key +
                                        "' into tempo.yaml as one string, which Tempo refuses",
                                    "write the tenants as a mapping in 'per_tenant_overrides'"));
}

void Renderer::leave_template(const TenantFile& file) {
  result_.unread.push_back({.path = file.path,
                            .position = file.position,
                            .reason = "is a template; check what helm template prints",
                            .is_secret = file.is_secret});
}

void Renderer::render_template(const Found& found, TenantFile& file) {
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
  if (found.is_assumed)
    file.changes.push_back(diagnostic(
        code::values_one_string, file.position,
        "charts since tempo-distributed 1.15.2 render this as one string, which Tempo refuses",
        "remove the '|' and the 'overrides:' below it, or name the chart with --chart"));
}

void Renderer::render_value(const Found& found, TenantFile& file) {
  static const std::function<bool(std::string_view)> nobody;
  Value value = found.member->value;
  const bool has_tenants = found.row->meaning == Meaning::tenants;
  Passage passage(texts_, has_tenants ? settings_.takes_text : nobody);
  yaml::WrittenValue written;
  if (passage.pass(value, "")) written = yaml::write_as_go(value);
  file.changes = passage.take_changes();
  if (has_tenants && is_text(&value))
    file.changes.push_back(diagnostic(code::values_one_string, file.position,
                                      "the chart renders these tenants as one string",
                                      "remove the '|' and the 'overrides:' below it"));
  file.origin.emplace().spots[{1, 1}] = file.position;
  if (!has_tenants) file.kind = TenantFile::Kind::declared_tenants;
  file.text = below(has_tenants ? "overrides" : "tenants", written.text);
  for (const auto& [position, source, text] : written.starts)
    file.origin->spots[{position.line + 1, position.column + 2}] = texts_.place(source, text);
}

// Once for each text, with the first tenants that are in it.
void Renderer::report_documents(const Found& found, TenantFile& file) {
  if (!found.ignored_document) return;
  if (!ignored_documents_.insert(*found.ignored_document).second) return;
  file.changes.push_back(diagnostic(
      code::values_second_document, *found.ignored_document,
      "Helm 3 ignores everything from this '---' on; Helm 4 merges it", "write one document"));
}

void Renderer::report_ignored(const Found& found, TenantFile& file) {
  const bool has_defaults = found.member->key == "global_overrides" ||
                            yaml::find_member(found.member->value, "defaults") != nullptr;
  const auto meaning = has_defaults ? Meaning::config : Meaning::tenants;
  const auto reads = std::ranges::find_if(chart_keys, [&](const ChartKey& row) {
    return row.meaning == meaning && find_key(found.label, row.holder, row.key) == &row;
  });
  if (reads != chart_keys.end() && found.is_assumed) assume(*reads);
  std::string hint;
  if (reads != chart_keys.end() && found.member->key != "structuredConfig")
    hint = "write the " + std::string(has_defaults ? "defaults" : "tenants") + " as " + found.root +
           path_below(reads->holder, reads->key);
  file.changes.push_back(diagnostic(code::values_ignored_key, file.position,
                                    "this version of the chart does not read '" + found.path + "'",
                                    std::move(hint)));
  if (!has_defaults) file.changes.back().severity = severity_of_ignored(found);
}

Diagnostic duplicate_remark(const Member& member, const Texts& texts) {
  Diagnostic remark;
  remark.severity = Severity::warning;
  remark.position = texts.place(member.written, member.value.text);
  remark.message = "duplicate key '" + member.key + "': Helm keeps one of the two";
  return remark;
}

}  // namespace

TenantFiles tenant_files(const ReleaseValues& values, Texts& texts, const Settings& settings) {
  Search search(texts, settings.chart.name == tenants_chart ? ChartVersion() : settings.chart);
  if (base_name(values.release.chart.name) != tenants_chart) search.run(values);

  Renderer renderer(texts, settings);
  std::map<const Value*, std::vector<const Found*>> keys;
  for (const Found& found : search.found()) keys[found.values].push_back(&found);
  for (const Installation& one : search.installations()) renderer.render(one, keys[one.values]);
  TenantFiles result = renderer.take();
  add_declaration(values, settings, texts, result);
  std::ranges::copy(search.unread(), std::back_inserter(result.unread));
  for (const Member* member : search.duplicates())
    result.remarks.push_back(duplicate_remark(*member, texts));
  return result;
}

bool is_known_chart(std::string_view name) {
  return is_in_table(name);
}

bool is_version_known(const ChartVersion& chart) {
  return chosen_release(chart).has_value();
}

}  // namespace tempo_admission::helm
