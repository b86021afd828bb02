// The tempo.yaml that the chart makes of the values of one installation.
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
#include "helm/passage.hpp"
#include "helm/unusable_values.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

// Keys with which a chart does not write a tempo.yaml that can be judged, and the reasons.
constexpr std::array<std::pair<std::string_view, std::string_view>, 2> other_configs = {{
    {"useExternalConfig", "tempo.yaml is not in these values; check the object that holds it"},
    {"enterprise.enabled", "installs Grafana Enterprise Traces, whose tempo.yaml is not known"},
}};

// What a chart refuses to render. Source: validate.yaml of tempo-distributed.
struct Refusal {
  std::string_view charts;
  std::array<std::string_view, 2> conditions;
  std::string_view message;
  std::string_view hint;
};

constexpr std::string_view needs_kafka =
    "needs Kafka: Tempo 3.0 writes spans to it, not to ingesters";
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

// Blocks of the charts' own `config` that a Tempo has dropped.
struct DroppedBlock {
  std::string_view name;
  std::string_view field;  // that Tempo has as long as it has the block
};
constexpr auto dropped_blocks = std::to_array<DroppedBlock>({
    {"compactor", "compactor.compaction.block_retention"},
    {"ingester", "ingester.max_block_duration"},
});

std::size_t size_of(const Value& value) {
  std::size_t size = 1;
  for (const Member& member : value.members) size += size_of(member.value);
  return size;
}

std::size_t count_ignored(const ChartValues& values) {
  std::size_t count = 0;
  for (const IgnoredKey& key : ignored_keys(values)) count += size_of(key.member->value);
  return count;
}

// Makes the files of one installation.
class ConfigWriter {
 public:
  ConfigWriter(const Installation& installation, const Texts& texts, HasField has_field)
      : installation_(installation),
        users_(*installation.values),
        texts_(texts),
        has_field_(has_field) {}

  // Its name and place, without content.
  [[nodiscard]] TenantFile empty_file(const ChartValues& values) const {
    TenantFile file;
    file.kind = TenantFile::Kind::config_part;
    file.path = installation_.root + "tempo.yaml";
    file.position =
        users_.members.empty() ? installation_.start : texts_.place(users_.members.front());
    file.chart = installation_.label.value_or("");
    file.tempo = running_tempo(installation_, values, texts_);
    file.text = "{}\n";
    file.is_exact = installation_.label && known_of(*installation_.label) >= Known::config;
    file.is_whole = installation_.is_complete && (installation_.is_named || file.is_exact);
    file.is_config_map = string_of(find_path(users_, "configStorageType")) != "Secret";
    return file;
  }

  // Of the chart's own template. If the user's is given, only the fields that it has a value for.
  [[nodiscard]] TenantFile from_fields(const ChartValues& values, const ChartRelease& of_template,
                                       std::string_view users_template = {}) const {
    TenantFile file = empty_file(values);
    std::vector<ChartField> fields;
    for (const ChartField& field : of_template.fields) {
      const std::string source(source_of(*field.value));
      // A string in place of that block is reported with the tenants.
      if (field.path == "overrides" && !string_of(find_path(users_, source)).empty()) {
        file.is_exact = file.is_whole = false;
        continue;
      }
      if (users_template.empty() ||
          users_template.find(".Values." + source + ' ') != std::string::npos)
        fields.push_back(field);
    }
    Passage passage(texts_);
    Value config = chart_config(values, fields, passage);
    if (is_after_records(file.chart)) add_new_fields(values, fields, config);
    if (Value part = values.at(structured_config_key);
        values.release->reads(structured_config_key) && !is_null(part) && passage.pass(part, ""))
      overlay(config, std::move(part), Nulls::replace);
    file.changes = passage.take_changes();
    file.key_of = keys_of(values, std::move(fields));
    if (users_template.empty()) file.kind = TenantFile::Kind::config;
    write_text(config, file);
    return file;
  }

  [[nodiscard]] TenantFile from_string(const ChartValues& values, const Member& config) const {
    TenantFile file = empty_file(values);
    file.path = installation_.root + config.key;
    file.position = texts_.place(config);
    file.text = string_of(&config.value);
    file.origin = texts_.origin_of(config.value);
    file.is_written = true;
    if (!is_true(find_path(users_, structured_config_key))) file.kind = TenantFile::Kind::config;
    return file;
  }

  [[nodiscard]] UnreadValue unread(std::string_view path, std::string_view reason) const {
    return {.path = installation_.root + std::string(path),
            .position = texts_.place(*member_at(users_, path)),
            .reason = std::string(reason)};
  }

 private:
  void write_text(const Value& config, TenantFile& file) const {
    const auto written = yaml::write_as_go(config);
    file.text = written.text;
    if (!written.starts.empty()) file.origin = origin_of(written, texts_);
  }

  // A later chart is taken to pass a new key on like its neighbours, if its Tempo has that field.
  void add_new_fields(const ChartValues& values, std::span<const ChartField> fields,
                      Value& config) const {
    const auto parent_of = [](std::string_view path) { return path.substr(0, path.rfind('.')); };
    for (const IgnoredKey& key : ignored_keys(values)) {
      const auto beside = std::ranges::find(fields, key.parent, [&](const ChartField& field) {
        return parent_of(source_of(*field.value));
      });
      if (beside == fields.end() || key.parent.empty()) continue;
      const std::string field = path_below(parent_of(beside->path), key.member->key);
      if (has_field_(field, values.release->tempo)) make_member(config, field) = *key.member;
    }
  }

  [[nodiscard]] std::function<ValuesKey(std::string_view)> keys_of(
      const ChartValues& values, std::vector<ChartField> fields) const {
    return [values, fields = std::move(fields), root = installation_.root,
            &texts = texts_](std::string_view field) {
      ValuesKey key = find_values_key(field, values, fields);
      if (const Member* written = nearest_member(*values.users, key.path))
        key.position = texts.place(*written);
      if (!key.path.empty()) key.path.insert(0, root);
      return key;
    };
  }

  const Installation& installation_;
  const Value& users_;
  const Texts& texts_;
  HasField has_field_;
};

// The last file is the one for the findings about the values as a whole.
void add_files(const ConfigWriter& writer, const std::vector<ChartValues>& releases,
               TenantFiles& result) {
  const ChartValues& newest = releases.back();
  for (const auto& [key, reason] : other_configs) {
    if (!newest.hold({key}) || newest.release->name == "tempo") continue;
    result.unread.push_back(writer.unread(key, reason));
    result.configs.push_back({writer.empty_file(newest)});
    return;
  }
  const Member* config = member_at(*newest.users, "config");
  auto text = config == nullptr ? std::string_view() : string_of(&config->value);
  const auto copied = find_release_with_template(newest.release->name, text);
  if (copied)
    text = {};
  else if (text.find("{{") != std::string_view::npos)
    result.unread.push_back(
        writer.unread("config", "is a template; check what helm template prints"));
  else if (!text.empty())
    result.configs.push_back({writer.from_string(newest, *config)});
  auto& files = result.configs.emplace_back();
  for (const ChartValues& values : releases)
    files.push_back(writer.from_fields(values, copied ? *copied : *values.release, text));
}

std::optional<Diagnostic> refusal_of(const ChartValues& values, Position position) {
  for (const auto& [charts, conditions, message, hint] : refusals) {
    if (!is_in_range(values.release->label(), charts) ||
        !values.hold({conditions[0], conditions[1]}))
      continue;
    auto refusal = diagnostic(code::values_not_rendered, position,
                              "the chart " + values.release->label() + ' ' + std::string(message),
                              std::string(hint));
    refusal.tempo_fatal = Fatal::start;
    if (conditions[1].starts_with('!')) refusal.cause = Cause::missing;
    return refusal;
  }
  return std::nullopt;
}

// A `config` that was copied from an older chart replaces that of the new one. In a template that
// is not one of the charts' own, a condition may leave the block out.
std::optional<Diagnostic> outdated_template(const ChartContext& reader, const std::string& tempo) {
  const Member* config = member_at(*reader.values.users, "config");
  const std::string text = '\n' + std::string(config ? string_of(&config->value) : "");
  std::vector<std::string> blocks;
  for (const auto& [name, field] : dropped_blocks)
    if (text.find('\n' + std::string(name) + ':') != text.npos && !reader.has_field(field, tempo))
      blocks.push_back(in_quotes(name));
  if (blocks.empty() || text.find("{{") == text.npos) return std::nullopt;
  auto found = diagnostic(
      code::config_unknown_field, reader.texts.place(*config),
      "Tempo " + tempo + " has no " + joined(blocks, " and no ") + ", which this template writes",
      "remove " + in_quotes(reader.root + "config") + ", or copy it anew from the chart " +
          reader.chart);
  if (find_release_with_template(reader.values.release->name, text)) return found;
  lower_to_warning(found);
  return found;
}

// The version that reads the chart's tempo.yaml; empty if nothing says it.
std::string tempo_that_reads(const TenantFile& file, const ChartContext& reader,
                             const Settings& settings) {
  if (!settings.upgrade_to.empty()) return settings.upgrade_to;
  const std::string& tag = file.tempo.image_tag;
  if (reader.has_field("target", tag)) return tag;
  return reader.is_installed_release && tag.empty() ? std::string(reader.values.release->tempo)
                                                    : "";
}

// Only a search knows that no other file has what the chart needs.
bool is_all_known(const Installation& installation, const Settings& settings) {
  return settings.is_search && installation.is_complete && installation.label &&
         is_recorded(*installation.label);
}

// Whether any release of a named chart may be installed.
bool is_unpinned(const Installation& installation) {
  return installation.is_named && (!installation.label || installation.label->ends_with(or_later));
}

bool is_later(const Installation& installation) {
  return installation.label && is_after_records(*installation.label);
}

// Reports keys that the target chart ignores. If today's release is a guess, these are the keys
// that it reads, those that no release of an unpinned chart reads, and those that a later release
// is unlikely to read.
void add_ignored_keys(const Installation& installation, const ChartValues& today,
                      const ChartContext& reader, Diagnostics& found) {
  const bool is_known = installation.label && is_recorded(*installation.label);
  const auto is_unread = [&](const IgnoredKey& key) {
    return (is_unpinned(installation) && is_never_read(key, *today.release)) ||
           (is_later(installation) && is_unlikely_to_be_read_later(key, *reader.values.release));
  };
  std::vector<IgnoredKey> keys = ignored_keys(reader.values);
  std::erase_if(keys, [&](const IgnoredKey& key) {
    const bool is_left_out = !(is_known || is_unread(key)) ||
                             std::ranges::count(installation.keys, key.member, &Found::member) > 0;
    return is_left_out && today.release->ignores(key.parent, key.member->key);
  });
  if (auto other_chart = extract_keys_of_other_chart(keys, reader))
    found.push_back(*std::move(other_chart));
  for (const IgnoredKey& key : keys) {
    found.push_back(diagnose_ignored_key(key, reader));
    if (is_unread(key)) found.back().severity = Severity::warning;
  }
}

// Reports the settings that are where only older releases read them.
void add_moved_settings(const Installation& installation, const ChartValues& today,
                        const ChartContext& reader, Diagnostics& found) {
  const bool is_known = installation.label && is_recorded(*installation.label);
  if (is_known || is_later(installation) || today.release->reads(old_retention_key))
    if (auto lost = check_lost_retention(reader)) found.push_back(*std::move(lost));
  if (!reader.is_installed_release) return;
  if (auto tenants = check_misplaced_tenants(reader)) found.push_back(*std::move(tenants));
}

std::string name_in_messages(const Installation& installation, const ChartRelease& read,
                             const Settings& settings) {
  if (!settings.upgrade_to.empty()) return read.label();
  if (!installation.label) return std::string(read.name);
  return installation.label->ends_with(or_later) ? read.label() : *installation.label;
}

}  // namespace

std::vector<ChartValues> possible_releases(const Installation& installation) {
  if (installation.label) return {{nearest_release(*installation.label), installation.values}};
  std::vector<ChartValues> best;
  auto best_misfit = std::pair(std::numeric_limits<std::ptrdiff_t>::max(), std::size_t{0});
  for (const SharedRelease& release : newest_releases()) {
    if (!installation.chart.empty() && release->name != installation.chart) continue;
    const ChartValues values{release, installation.values};
    const auto outside = std::ranges::count_if(installation.keys, [&](const Found& key) {
      return key.row != nullptr && !is_in_range(release->label(), key.row->charts);
    });
    const std::pair misfit(outside, count_ignored(values));
    if (misfit > best_misfit) continue;
    if (misfit < best_misfit || best.back().release->name != release->name) best.clear();
    best_misfit = misfit;
    best.push_back(values);
  }
  return best;
}

ChartValues values_to_read(const ChartValues& today, const Settings& settings) {
  if (settings.upgrade_to.empty()) return today;
  return {.release = find_release_for_tempo(today.release->name, settings.upgrade_to),
          .users = today.users};
}

void add_config(const Installation& installation, const std::vector<ChartValues>& releases,
                const Texts& texts, const Settings& settings, TenantFiles& result) {
  const ConfigWriter writer(installation, texts, settings.has_field);
  const ChartValues& today = releases.back();
  const bool is_upgrade = !settings.upgrade_to.empty();
  const ChartValues read = values_to_read(today, settings);
  const std::size_t first = result.configs.size();
  add_files(writer, is_upgrade ? std::vector{read} : releases, result);
  TenantFile& file = result.configs.back().back();
  auto refusal = refusal_of(read, file.position);
  if (is_upgrade) {
    for (PossibleConfigs& forms : std::span(result.configs).subspan(first))
      forms.back().tempo.of_chart = forms.back().tempo.label = tempo_of_chart(installation, today);
    file.is_exact = true;
    if (refusal) file.changes.push_back(*std::move(refusal));
  } else if (refusal) {
    file.is_exact = false;
    file.is_whole = file.is_whole && !installation.label;
    if (is_all_known(installation, settings)) file.changes.push_back(*std::move(refusal));
  }
  const std::string chart = name_in_messages(installation, *read.release, settings);
  const ChartContext reader{.values = read,
                            .chart = chart,
                            .root = installation.root,
                            .texts = texts,
                            .has_field = settings.has_field,
                            .field_takes = settings.field_takes,
                            .is_installed_release = installation.label && !is_upgrade};
  if (const auto tempo = tempo_that_reads(file, reader, settings); !tempo.empty())
    if (auto outdated = outdated_template(reader, tempo))
      file.changes.push_back(*std::move(outdated));
  add_ignored_keys(installation, today, reader, file.changes);
  add_moved_settings(installation, today, reader, file.changes);
  if (!is_upgrade) report_unusable_values(installation, releases, texts, file.changes);
}

}  // namespace tempo_admission::helm
