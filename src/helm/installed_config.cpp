// Renders the tempo.yaml of one installation from its values, and reports problems in the values.
#include <cstddef>
#include <functional>
#include <limits>
#include <optional>
#include <string_view>
#include <utility>

#include <algorithm>
#include <array>
#include <span>
#include <vector>
#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/ignored_keys.hpp"
#include "helm/installation.hpp"
#include "helm/moved_keys.hpp"
#include "helm/other_chart.hpp"
#include "helm/own_config.hpp"
#include "helm/passage.hpp"
#include "helm/unusable_values.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

// If one of these keys is enabled, the chart's tempo.yaml cannot be predicted. Each key comes with
// the reason to show to the user.
constexpr std::array<std::pair<std::string_view, std::string_view>, 2> unsupported_config_keys = {{
    {"useExternalConfig", "tempo.yaml is not in these values; check the object that holds it"},
    {"enterprise.enabled", "installs Grafana Enterprise Traces, whose tempo.yaml is not known"},
}};

// A combination of values that a chart refuses to render. Source: validate.yaml of
// tempo-distributed.
struct Refusal {
  std::string_view charts;
  std::array<std::string_view, 2> conditions;
  std::string_view message;
  std::string_view hint;
};

constexpr std::string_view needs_kafka =
    "needs Kafka: Tempo 3 writes spans to it, not to ingesters";
constexpr std::string_view set_kafka = "run a Kafka broker, and set 'ingest.kafka.address'";
constexpr std::array<Refusal, 3> refusals = {{
    {"tempo-distributed >=3",
     {"liveStore.enabled", "!ingest.kafka.address"},
     needs_kafka,
     set_kafka},
    {"tempo-distributed >=3",
     {"blockBuilder.enabled", "!ingest.kafka.address"},
     needs_kafka,
     set_kafka},
    {"tempo-distributed >=3",
     {"minio.enabled", "minio"},
     "refuses 'minio': it does not install MinIO",
     "install the object store separately, and set 'storage.trace.s3'"},
}};

// A block that older charts write into tempo.yaml, but that later Tempo releases have removed.
struct RemovedConfigBlock {
  std::string_view name;
  std::string_view field;  // Tempo has the block if and only if it has this field
};
constexpr auto dropped_blocks = std::to_array<RemovedConfigBlock>({
    {"compactor", "compactor.compaction.block_retention"},
    {"ingester", "ingester.max_block_duration"},
});

std::size_t count_nested_keys(const Value& value) {
  std::size_t size = 1;
  for (const Member& member : value.members) size += count_nested_keys(member.value);
  return size;
}

std::size_t count_ignored_keys(const ChartValues& values) {
  std::size_t count = 0;
  for (const IgnoredKey& key : ignored_keys(values)) count += count_nested_keys(key.member->value);
  return count;
}

bool has_chart_record(const Installation& installation) {
  return installation.label && has_nearest_record(*installation.label);
}

// Builds the tempo.yaml files of one installation.
class ConfigWriter {
 public:
  ConfigWriter(const Installation& installation, const Texts& texts)
      : installation_(installation), user_values_(*installation.values), texts_(texts) {}

  // Returns a file with its metadata filled in, but no content.
  [[nodiscard]] TenantFile make_empty_file(const ChartValues& values) const {
    TenantFile file;
    file.kind = TenantFile::Kind::config_part;
    file.path = installation_.root + "tempo.yaml";
    file.position = user_values_.members.empty() ? installation_.start
                                                 : texts_.place(user_values_.members.front());
    file.chart = installation_.label.value_or("");
    file.tempo = running_tempo(installation_, values, texts_);
    file.text = "{}\n";
    file.is_exact = has_chart_record(installation_);
    file.is_whole = installation_.is_complete && (installation_.is_named || file.is_exact);
    file.is_config_map = string_of(find_path(user_values_, "configStorageType")) != "Secret";
    return file;
  }

  // Renders tempo.yaml from the built-in list of fields that `template_release` writes. If the user
  // has a custom `config` template, a field is rendered only if that template writes it too.
  [[nodiscard]] TenantFile render_from_fields(const ChartValues& values,
                                              const ChartRelease& template_release,
                                              std::string_view custom_template = {}) const {
    TenantFile file = make_empty_file(values);
    std::vector<ChartField> fields;
    for (const ChartField& field : template_release.fields) {
      const std::string source(source_of(*field.value));
      // Skip `overrides` if the user wrote a string instead of a mapping. That mistake is reported
      // when the overrides file is rendered.
      if (field.path == "overrides" && !string_of(find_path(user_values_, source)).empty()) {
        file.is_exact = file.is_whole = false;
        continue;
      }
      if (custom_template.empty() ||
          (!source.empty() && template_writes_field(custom_template, source, field.path)))
        fields.push_back(field);
    }
    Passage passage(texts_);
    Value config = chart_config(values, fields, passage);
    if (Value part = values.at(structured_config_key);
        values.release->reads(structured_config_key) && !is_null(part) && passage.pass(part, ""))
      overlay(config, std::move(part), Nulls::replace);
    file.changes = passage.take_changes();
    file.key_of = make_field_to_values_key_lookup(values, std::move(fields));
    if (custom_template.empty()) file.kind = TenantFile::Kind::config;
    write_text(config, file);
    return file;
  }

  [[nodiscard]] TenantFile render_from_string(const ChartValues& values,
                                              const Member& config) const {
    TenantFile file = make_empty_file(values);
    file.path = installation_.root + config.key;
    file.position = texts_.place(config);
    file.text = string_of(&config.value);
    file.origin = texts_.origin_of(config.value);
    file.is_written = true;
    if (!is_true(find_path(user_values_, structured_config_key)))
      file.kind = TenantFile::Kind::config;
    return file;
  }

  [[nodiscard]] UnreadValue make_unread_value(std::string_view path,
                                              std::string_view reason) const {
    return {.path = installation_.root + std::string(path),
            .position = texts_.place(*member_at(user_values_, path)),
            .reason = std::string(reason)};
  }

 private:
  void write_text(const Value& config, TenantFile& file) const {
    const auto yaml_text = yaml::write_as_go(config);
    file.text = yaml_text.text;
    if (!yaml_text.starts.empty()) file.origin = origin_of(yaml_text, texts_);
  }

  [[nodiscard]] std::function<ValuesKey(std::string_view)> make_field_to_values_key_lookup(
      const ChartValues& values, std::vector<ChartField> fields) const {
    return [values, fields = std::move(fields), root = installation_.root,
            &texts = texts_](std::string_view field) {
      ValuesKey key = find_values_key(field, values, fields);
      if (const Member* user_key = nearest_member(*values.users, key.path))
        key.position = texts.place(*user_key);
      if (!key.path.empty()) key.path.insert(0, root);
      return key;
    };
  }

  const Installation& installation_;
  const Value& user_values_;
  const Texts& texts_;
};

// Renders the installation's tempo.yaml into `result.configs`. At least one file is always added,
// so that the caller can attach the findings about the values to the last one.
void add_config_files(const ConfigWriter& writer, const std::vector<ChartValues>& releases,
                      TenantFiles& result) {
  const ChartValues& newest = releases.back();
  for (const auto& [key, reason] : unsupported_config_keys) {
    if (!newest.hold({key}) || newest.release->name == "tempo") continue;
    result.unread.push_back(writer.make_unread_value(key, reason));
    result.configs.push_back({writer.make_empty_file(newest)});
    return;
  }
  const Member* config = member_at(*newest.users, "config");
  auto text = config == nullptr ? std::string_view() : string_of(&config->value);
  const auto template_release = find_release_with_template(newest.release->name, text);
  if (template_release)
    text = {};
  else if (text.find("{{") != std::string_view::npos)
    result.unread.push_back(
        writer.make_unread_value("config", "is a template; check what helm template prints"));
  else if (!text.empty())
    result.configs.push_back({writer.render_from_string(newest, *config)});
  auto& files = result.configs.emplace_back();
  for (const ChartValues& values : releases)
    files.push_back(writer.render_from_fields(
        values, template_release ? *template_release : *values.release, text));
}

std::optional<Diagnostic> predict_chart_validation_error(const ChartValues& values,
                                                         const std::string& chart,
                                                         Position position) {
  for (const auto& [charts, conditions, message, hint] : refusals) {
    if (!is_in_range(values.release->label(), charts) ||
        !values.hold({conditions[0], conditions[1]}))
      continue;
    auto refusal = diagnostic(code::values_not_rendered, position,
                              "the chart " + chart + ' ' + std::string(message), std::string(hint));
    refusal.tempo_fatal = Fatal::start;
    if (conditions[1].starts_with('!')) refusal.cause = Cause::missing;
    return refusal;
  }
  return std::nullopt;
}

// Reports a `config` template that writes blocks which this Tempo version has removed. That
// typically happens if the template was copied from an older chart. An exact copy is an error. An
// edited template gets only a warning, because a condition in it may skip the block.
std::optional<Diagnostic> check_outdated_template(const ChartContext& context,
                                                  const std::string& tempo) {
  const Member* config = member_at(*context.values.users, "config");
  const std::string text = '\n' + std::string(config ? string_of(&config->value) : "");
  std::vector<std::string> blocks;
  for (const auto& [name, field] : dropped_blocks)
    if (text.find('\n' + std::string(name) + ':') != text.npos && !context.has_field(field, tempo))
      blocks.push_back(in_quotes(name));
  if (blocks.empty() || text.find("{{") == text.npos) return std::nullopt;
  auto finding = diagnostic(
      code::config_unknown_field, context.texts.place(*config),
      "Tempo " + tempo + " has no " + joined(blocks, " and no ") + ", which this template writes",
      "remove " + in_quotes(context.root + "config") + ", or copy it anew from the chart " +
          context.chart);
  if (find_release_with_template(context.values.release->name, text)) return finding;
  lower_to_warning(finding);
  return finding;
}

// Returns the Tempo version that will read this tempo.yaml, or "" if it is unknown.
std::string effective_tempo_version(const TenantFile& file, const ChartContext& context,
                                    const Settings& settings) {
  if (!settings.upgrade_to.empty()) return settings.upgrade_to;
  const std::string& tag = file.tempo.image_tag;
  if (context.has_field("target", tag)) return tag;
  return context.is_installed_release && tag.empty() ? std::string(context.values.release->tempo)
                                                     : "";
}

// Returns whether the chart version and all of its values are known. This requires a directory
// search, because only that can show that no further values file exists.
bool is_installation_fully_known(const Installation& installation, const Settings& settings) {
  return settings.is_search && installation.is_complete && has_chart_record(installation);
}

// Returns whether Helm may install a version of the chart that is newer than its nearest record.
bool may_be_newer_than_record(const Installation& installation) {
  if (!installation.label) return installation.is_named;
  return has_chart_record(installation) && !is_recorded(*installation.label);
}

// For a key that the nearest record ignores, returns whether the installed chart ignores it too. A
// newer chart is assumed to do so only if the key looks removed, misplaced or mistyped. Without a
// version, a removed key proves nothing, because an older chart may be installed.
bool is_ignored_by_installed_chart(const IgnoredKey& key, const Installation& installation,
                                   const ChartRelease& nearest) {
  if (!may_be_newer_than_record(installation)) return has_chart_record(installation);
  return (installation.label || is_ignored_by_all_chart_versions(key, nearest)) &&
         is_likely_ignored_by_future_charts(key, nearest);
}

// Reports the keys that the chart in `context` ignores. With --upgrade, that is not the `current`
// chart, and the keys that only the current one reads are reported in any case.
void report_ignored_keys(const Installation& installation, const ChartValues& current,
                         const ChartContext& context, Diagnostics& findings) {
  const auto is_ignored_today = [&](const IgnoredKey& key) {
    return current.release->ignores(key.parent, key.member->key);
  };
  std::vector<IgnoredKey> keys = ignored_keys(context.values);
  std::erase_if(keys, [&](const IgnoredKey& key) {
    return is_ignored_today(key) &&
           (!is_ignored_by_installed_chart(key, installation, *current.release) ||
            std::ranges::count(installation.keys, key.member, &Found::member) > 0);
  });
  if (auto other_chart = detect_values_for_wrong_chart(keys, context))
    findings.push_back(*std::move(other_chart));
  for (const IgnoredKey& key : keys) {
    findings.push_back(diagnose_ignored_key(key, context));
    if (!installation.label && is_ignored_today(key)) findings.back().severity = Severity::warning;
  }
}

ChartAssumptions assumptions_about(const Installation& installation, const ChartValues& current) {
  if (!may_be_newer_than_record(installation)) return {};
  ChartAssumptions assumptions{installation.label ? current.release->label() : ""};
  for (const IgnoredKey& key : ignored_keys(current))
    if (is_ignored_by_all_chart_versions(key, *current.release) &&
        !is_likely_ignored_by_future_charts(key, *current.release))
      assumptions.unknown_keys[installation.root + key.path()] =
          fingerprint_of(canonical_text(key.member->value));
  return assumptions;
}

// Reports a retention or tenants that are under a key which the chart has since moved.
void report_settings_under_obsolete_keys(const Installation& installation,
                                         const ChartValues& current, const ChartContext& context,
                                         Diagnostics& findings) {
  if (has_chart_record(installation) || current.release->reads(old_retention_key))
    if (auto lost = check_retention_under_obsolete_key(context))
      findings.push_back(*std::move(lost));
  if (!context.is_installed_release) return;
  if (auto tenants = check_tenants_under_obsolete_key(context))
    findings.push_back(*std::move(tenants));
}

std::string chart_display_name(const Installation& installation, const ChartRelease& release,
                               const Settings& settings) {
  if (!settings.upgrade_to.empty()) return release.label();
  if (!installation.label) return std::string(release.name);
  return installation.label->ends_with(or_later) ? release.label() : *installation.label;
}

}  // namespace

std::vector<ChartValues> possible_releases(const Installation& installation) {
  if (installation.label) return {{nearest_release(*installation.label), installation.values}};
  std::vector<ChartValues> best;
  auto best_mismatch = std::pair(std::numeric_limits<std::ptrdiff_t>::max(), std::size_t{0});
  for (const SharedRelease& release : newest_releases()) {
    if (!installation.chart.empty() && release->name != installation.chart) continue;
    const ChartValues values{release, installation.values};
    const auto keys_of_other_versions =
        std::ranges::count_if(installation.keys, [&](const Found& key) {
          return key.row != nullptr && !is_in_range(release->label(), key.row->charts);
        });
    const std::pair mismatch(keys_of_other_versions, count_ignored_keys(values));
    if (mismatch > best_mismatch) continue;
    if (mismatch < best_mismatch || best.back().release->name != release->name) best.clear();
    best_mismatch = mismatch;
    best.push_back(values);
  }
  return best;
}

ChartValues values_to_read(const ChartValues& current, const Settings& settings) {
  if (settings.upgrade_to.empty()) return current;
  return {.release = find_release_for_tempo(current.release->name, settings.upgrade_to),
          .users = current.users};
}

void add_config(const Installation& installation, const std::vector<ChartValues>& releases,
                const Texts& texts, const Settings& settings, TenantFiles& result) {
  const ConfigWriter writer(installation, texts);
  const ChartValues& current = releases.back();
  const bool is_upgrade = !settings.upgrade_to.empty();
  const ChartValues target = values_to_read(current, settings);
  const std::size_t first = result.configs.size();
  add_config_files(writer, is_upgrade ? std::vector{target} : releases, result);
  TenantFile& file = result.configs.back().back();
  const std::string chart = chart_display_name(installation, *target.release, settings);
  auto refusal = predict_chart_validation_error(target, chart, file.position);
  if (is_upgrade) {
    for (PossibleConfigs& renderings : std::span(result.configs).subspan(first))
      renderings.back().tempo.of_chart = renderings.back().tempo.label =
          tempo_of_chart(installation, current);
    file.is_exact = true;
    if (refusal) file.changes.push_back(*std::move(refusal));
  } else if (refusal) {
    file.is_exact = false;
    file.is_whole = file.is_whole && !installation.label;
    if (is_installation_fully_known(installation, settings))
      file.changes.push_back(*std::move(refusal));
  }
  const ChartContext context{.values = target,
                             .chart = chart,
                             .root = installation.root,
                             .texts = texts,
                             .has_field = settings.has_field,
                             .field_takes = settings.field_takes,
                             .is_installed_release = installation.label && !is_upgrade};
  if (const auto tempo = effective_tempo_version(file, context, settings); !tempo.empty())
    if (auto outdated = check_outdated_template(context, tempo))
      file.changes.push_back(*std::move(outdated));
  file.assumptions = assumptions_about(installation, current);
  report_ignored_keys(installation, current, context, file.changes);
  report_settings_under_obsolete_keys(installation, current, context, file.changes);
  if (!is_upgrade) report_unusable_values(installation, releases, texts, file.changes);
}

}  // namespace tempo_admission::helm
