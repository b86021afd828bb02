#include "helm/ignored_keys.hpp"

#include <cstddef>
#include <string>
#include <utility>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <tuple>
#include <vector>
#include "helm/carried_values.hpp"
#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/move_outcome.hpp"
#include "helm/moved_keys.hpp"
#include "helm/opt_outs.hpp"
#include "helm/template_reads.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {
namespace {

// Keys with which the workers of charts since 3.0 get a retention all the same.
constexpr auto other_retentions = std::to_array<std::string_view>(
    {"backendWorker.config.compaction.block_retention",
     "tempo.structuredConfig.backend_worker.compaction.block_retention"});

// What people write for a field of tempo.yaml.
constexpr auto other_names = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"retention", "compactor.compaction.block_retention"},
    {"retention", "backend_worker.compaction.block_retention"},
    {"compactor.compaction.block_retention", "backend_worker.compaction.block_retention"},
    {"metrics_generator.processors", "overrides.defaults.metrics_generator.processors"},
});

// Levels that only group keys. Any other level names another thing:
// `ingress` is not `networkPolicy.ingress`.
constexpr auto grouping_levels = std::to_array<std::string_view>(
    {"tempo", "defaults", "global", "config", "compaction", "storage", "trace", "traces", "server",
     "image", "monitoring", "metamonitoring", "singlebinary"});

bool has_anchor(const Value& value) {
  if (value.source && value.source.is_alias()) return false;
  return (value.source && !value.source.anchor().empty()) ||
         std::ranges::any_of(value.items, has_anchor) ||
         std::ranges::any_of(value.members, has_anchor, &Member::value);
}

// An umbrella chart reads `enabled` to decide whether it installs the chart.
bool is_harmless(const IgnoredKey& key) {
  const Value& value = key.member->value;
  const bool is_empty = value.kind == NodeKind::scalar ? is_null(value) : !is_true(&value);
  return is_empty || key.member->is_merged || key.path() == "enabled" || has_anchor(value);
}

void add_ignored(const Value& mapping, const std::string& parent, const ChartRelease& release,
                 std::vector<IgnoredKey>& keys) {
  if (!release.keys.contains(parent) || (mapping.source && mapping.source.is_alias())) return;
  for (const Member& member : mapping.members) {
    IgnoredKey key{parent, &member};
    if (!release.ignores(parent, member.key))
      add_ignored(member.value, key.path(), release, keys);
    else if (!is_harmless(key))
      keys.push_back(std::move(key));
  }
}

// "querier" of "querier.config".
std::string without_grouping(std::string_view path) {
  const std::string all = folded(path);
  auto levels = names_in_path(all);
  std::erase_if(levels, [](std::string_view name) { return is_one_of(name, grouping_levels); });
  return joined(levels, ".");
}

// The key of the same name whose path differs only in levels that group keys. Of several, the one
// that has the most keys of the block, then the shortest. Settings of pods are likeliest meant for
// the component that holds the traces.
std::optional<std::string> same_key_elsewhere(const IgnoredKey& key, const ChartRelease& release) {
  const std::string name = folded(key.member->key);
  const std::string owner = without_grouping(key.parent);
  const bool is_of_pods = owner.empty() && is_one_of(name, {"resources", "persistence"});
  std::optional<std::tuple<std::ptrdiff_t, std::size_t, std::string>> best;
  for (const auto& [parent, keys] : release.keys) {
    const auto same = std::ranges::find(keys, name, folded);
    if (same == keys.end() || (without_grouping(parent) != owner &&
                               !(is_of_pods && is_one_of(parent, {"ingester", "liveStore"}))))
      continue;
    const std::string path = path_below(parent, *same);
    const auto unread = std::ranges::count_if(key.member->value.members, [&](const Member& member) {
      return release.ignores(path, member.key);
    });
    if (const std::tuple rank(unread, path.size(), path); !best || rank < *best) best = rank;
  }
  const auto size = std::ssize(key.member->value.members);
  if (!best || (size > 0 && std::get<0>(*best) == size)) return std::nullopt;
  return std::get<2>(*best);
}

// The key that sets a field of tempo.yaml; empty if this Tempo or this chart has none.
std::string key_of_field(std::string_view field, const ChartContext& reader) {
  if (!reader.has_field(field, reader.values.release->tempo)) return {};
  ValuesKey key = find_values_key(field, reader.values, reader.values.release->fields);
  return key.is_switch ? "" : std::move(key.path);
}

// "query_frontend.search" of "queryFrontend.config.search".
std::string as_field_of_config(const IgnoredKey& key) {
  const std::string path = key.path();
  auto levels = names_in_path(path);
  std::erase_if(levels, [](std::string_view name) { return name == "tempo" || name == "config"; });
  std::string field;
  for (const char c : joined(levels, "."))
    field += is_upper(c) ? '_' + lower_case({&c, 1}) : std::string(1, c);
  return field;
}

// For a key that is written as a field of tempo.yaml; else empty.
std::string key_for_field_like(const IgnoredKey& key, const ChartContext& reader) {
  const std::string field = as_field_of_config(key);
  std::string meant = key_of_field(field, reader);
  for (const auto& [written, other] : other_names)
    if (meant.empty() && written == field && key.member->value.members.empty())
      meant = key_of_field(other, reader);
  return meant;
}

MoveOutcome if_moved(const Value& value, const std::string& new_key, const ChartContext& reader) {
  return predict_move_outcome(value, new_key, *reader.values.release, reader.has_field,
                              reader.field_takes);
}

// For the first key at or below `key` that is written as a field of tempo.yaml.
std::string advice_for_field(const IgnoredKey& key, const ChartContext& reader) {
  const std::string path = key.path();
  // Only these values also give the distributor's Service a port for spans.
  if (as_field_of_config(key) == "distributor.receivers" && reader.values.release->name != "tempo")
    return "turn each receiver on below '" + reader.root + "traces', as with '" + reader.root +
           "traces.otlp.grpc.enabled'";
  const std::string meant = key_for_field_like(key, reader);
  if (!meant.empty() && !if_moved(key.member->value, meant, reader).is_refused)
    return "move '" + reader.root + path + "' to '" + reader.root + meant + "'";
  for (const Member& below : key.member->value.members)
    if (auto advice = advice_for_field({path, &below}, reader); !advice.empty()) return advice;
  return {};
}

std::optional<std::string> key_of_tenants_like(const IgnoredKey& key, const ChartRelease& release) {
  const std::string label = release.label();
  for (const ChartKey& row : chart_keys) {
    const std::string name = folded(row.key);
    if (holds_tenants(row.meaning) && find_key(label, row.holder, row.key) == &row &&
        nearest_name(folded(key.member->key), std::array{std::string_view(name)}))
      return path_below(row.holder, row.key);
  }
  return std::nullopt;
}

// Without a pinned version, Helm may install a chart that passes a new field on.
std::string advice_on_removing(const IgnoredKey& key, const ChartContext& reader) {
  const ChartRelease& release = *reader.values.release;
  const std::string field = as_field_of_config(key);
  const bool is_newer = !reader.has_field(field, release.tempo) &&
                        reader.has_field(field, known_releases(release.name).back().tempo);
  return is_newer ? "keep it if you install a later chart, whose Tempo has this field"
                  : "remove it";
}

// Such a key does no harm while it is ignored. In its right place it would cut Tempo off.
bool would_move_a_port(const IgnoredKey& key, const ChartRelease& release) {
  const auto& port = key.member->value.source;
  if (!port) return false;
  const std::string field = as_field_of_config(key);
  const auto http = release.default_http_port();
  return (field == "server.http_listen_port" && http && port.text() != std::to_string(*http)) ||
         (field == "server.grpc_listen_port" && port.text() != "9095");
}

// A memory limit is harmless while it is ignored. In its right place, the default ballast may fill
// it.
std::string advice_on_ballast(const Value& value, std::string_view meant,
                              const ChartContext& reader) {
  const auto limit = memory_limit_in_bytes(text_at(value, "limits.memory"));
  const bool has_default = reader.values.release->reads(ballast_key) &&
                           find_path(*reader.values.users, ballast_key) == nullptr;
  if (meant != "tempo.resources" || !has_default || !limit ||
      *limit > default_ballast_mebibytes * 0x1p20)
    return {};
  return " with this memory limit, also set " + in_quotes(reader.root + std::string(ballast_key)) +
         " to 0";
}

// Returns the hint for writing the value at the key `meant`, or nullopt if that would not work.
std::optional<std::string> advice_on_move(const Value& value,
                                          const std::optional<std::string>& meant,
                                          const ChartContext& reader) {
  if (!meant) return std::nullopt;
  MoveOutcome outcome = if_moved(value, *meant, reader);
  if (outcome.is_refused) return std::nullopt;
  const std::string key = in_quotes(reader.root + *meant);
  if (outcome.unknown_fields.empty())
    return "did you mean " + key + '?' + advice_on_ballast(value, *meant, reader);
  for (std::string& field : outcome.unknown_fields) field = in_quotes(field);
  return "remove " + first_few(outcome.unknown_fields, 6) +
         ", which Tempo would refuse, and move the rest to " + key;
}

// Returns the key of the same mapping whose name is similar, or has a usual prefix.
std::optional<std::string> similar_key_beside(const IgnoredKey& key, const ChartRelease& release) {
  if (const auto beside = nearest_name(key.member->key, release.keys.at(key.parent)))
    return path_below(key.parent, *beside);
  for (const std::string_view beside : release.keys.at(key.parent))
    if (is_one_of(folded(beside),
                  {"additional" + folded(key.member->key), "extra" + folded(key.member->key)}))
      return path_below(key.parent, beside);
  return std::nullopt;
}

std::string advice_on_meant_key(const IgnoredKey& key, const ChartContext& reader) {
  const ChartRelease& release = *reader.values.release;
  const Value& value = key.member->value;
  if (auto advice = advice_on_move(value, same_key_elsewhere(key, release), reader)) return *advice;
  if (const auto versions = describe_versions_reading_key(release, key.parent, key.member->key))
    return "only chart versions " + *versions + " read it";
  if (auto advice = advice_for_field(key, reader); !advice.empty()) return advice;
  if (auto advice = advice_on_move(value, similar_key_beside(key, release), reader)) return *advice;
  for (const Member& below : value.members) {
    const IgnoredKey part{key.path(), &below};
    if (const auto advice = advice_on_move(below.value, same_key_elsewhere(part, release), reader))
      return "for " + in_quotes(reader.root + part.path()) + ", " + *advice;
  }
  return advice_on_removing(key, reader);
}

// Of a block, only what remains without the harmful ports is worth moving.
std::string advice_for(const IgnoredKey& key, const ChartContext& reader) {
  const ChartRelease& release = *reader.values.release;
  const std::string reason = ", because the chart's Services keep their own ports";
  if (would_move_a_port(key, release)) return "remove it" + reason;
  const auto is_harmful = [&](const Member& member) {
    return would_move_a_port({key.path(), &member}, release);
  };
  std::vector<std::string> ports;
  for (const Member& member : key.member->value.members)
    if (is_harmful(member)) ports.push_back(in_quotes(member.key));
  if (ports.empty()) return advice_on_meant_key(key, reader);
  Member rest = *key.member;
  std::erase_if(rest.value.members, is_harmful);
  if (rest.value.members.empty()) return "remove it" + reason;
  return "remove " + joined(ports, " and ") + reason + "; for the rest, " +
         advice_on_meant_key({key.parent, &rest}, reader);
}

// A value that decides how long traces stay, or where.
struct MisplacedValue {
  std::string written;
  std::string applied;
  std::string key;  // that the chart reads for it
  std::string written_key;

  // A message about the key itself need not name it again.
  [[nodiscard]] std::string contrast(std::string_view named_key) const {
    return (written_key == named_key ? "" : "in " + in_quotes(written_key) + ", ") + written +
           " is written, and " + applied + " applies";
  }
};

// `meant` is the key that the chart reads in place of this one, if that is known.
void add_misplaced(const IgnoredKey& key, std::string meant, const ChartContext& reader,
                   std::vector<MisplacedValue>& all) {
  const ChartRelease& release = *reader.values.release;
  const Value& value = key.member->value;
  if (meant.empty() || !release.reads(meant)) meant = same_key_elsewhere(key, release).value_or("");
  for (const Member& below : value.members)
    add_misplaced({key.path(), &below}, meant.empty() ? "" : path_below(meant, below.key), reader,
                  all);
  if (value.kind != NodeKind::scalar) return;
  if (auto of_field = key_for_field_like(key, reader); !of_field.empty())
    meant = std::move(of_field);
  const bool is_switch = meant.ends_with("persistence.enabled");
  const bool matters =
      is_switch || std::ranges::any_of(std::array{".retention", ".block_retention", "trace.backend",
                                                  ".bucket", "local.path"},
                                       [&](const char* end) { return meant.ends_with(end); });
  const std::string applied = text_at(reader.values.at(meant), "");
  if (matters && (is_switch || !applied.empty()))
    all.push_back({text_at(value, ""), applied.empty() ? "false" : applied, meant, key.path()});
}

std::vector<MisplacedValue> misplaced_values(const IgnoredKey& key, const ChartContext& reader) {
  const auto beside = nearest_name(key.member->key, reader.values.release->keys.at(key.parent));
  std::vector<MisplacedValue> all;
  add_misplaced(key, beside ? path_below(key.parent, *beside) : "", reader, all);
  return all;
}

// Only the limits of tenants take days and weeks.
bool needs_hours(const MisplacedValue& value) {
  return value.key.ends_with("retention") && value.key.find("overrides") == std::string::npos &&
         (value.written.ends_with('d') || value.written.ends_with('w'));
}

// Moving a value onto a key that is set would change nothing, or replace what runs.
void say_what_applies(const IgnoredKey& key, const ChartContext& reader, Diagnostic& found) {
  const std::vector<MisplacedValue> all = misplaced_values(key, reader);
  const auto differing = std::ranges::find_if(
      all, [](const MisplacedValue& one) { return one.written != one.applied; });
  if (differing != all.end()) found.message += ": " + differing->contrast(key.path());
  if (const auto in_days = std::ranges::find_if(all, needs_hours); in_days != all.end())
    found.hint.insert(0, "write " + in_days->written + " in hours, as Tempo needs it; ");
  for (const MisplacedValue& one : all)
    if (const auto quoted = in_quotes(reader.root + one.key);
        found.hint.find(quoted) != std::string::npos &&
        find_path(*reader.values.users, one.key) != nullptr)
      found.hint = "remove it: " + quoted + " is set already, and decides";
}

bool may_hold_credential(const Member& member) {
  const std::string name = folded(member.key);
  const auto has_such_member = [](const Value& value) {
    return std::ranges::any_of(value.members, may_hold_credential);
  };
  return std::ranges::any_of(std::array{"password", "secret", "token", "key", "authorization"},
                             [&](const char* end) { return name.ends_with(end); }) ||
         has_such_member(member.value) || std::ranges::any_of(member.value.items, has_such_member);
}

// The key that the chart reads in place of this one; empty if there is none.
std::string meant_key(const IgnoredKey& key, const ChartContext& reader) {
  const ChartRelease& release = *reader.values.release;
  if (key.member->key == "replicaCount") return path_below(key.parent, "replicas");
  if (auto same = same_key_elsewhere(key, release)) return *same;
  if (auto of_field = key_for_field_like(key, reader); !of_field.empty()) return of_field;
  return release.keys.contains(key.parent) ? similar_key_beside(key, release).value_or("") : "";
}

// For a block such as `traces.otlp.grpc` of tempo-distributed, in values of the chart `tempo`.
bool names_open_receiver(const IgnoredKey& key, const ChartContext& reader) {
  const auto levels = names_in_path(key.parent);
  if (levels.size() != 2 || levels.front() != "traces") return false;
  const Value protocols =
      reader.values.at("tempo.receivers." + std::string(levels.back()) + ".protocols");
  return std::ranges::any_of(protocols.members, [&](const Member& protocol) {
    return folded(protocol.key) == folded(key.member->key);
  });
}

// A default counts only if the release is known, and the default is among its records.
bool applies_at(const std::string& path, const Value& written, const ChartContext& reader) {
  const bool is_known =
      reader.is_installed_release || find_path(*reader.values.users, path) != nullptr;
  const Value applied = reader.values.at(path);
  return is_known && !is_null(applied) && canonical_text(applied) == canonical_text(written);
}

// Returns whether all that an unread key asks for is known to hold without it. `meant` is the key
// that is read in its place, if that of its block tells.
bool holds_anyway(const IgnoredKey& key, std::string meant, const ChartContext& reader) {
  const Value& value = key.member->value;
  if (key.path() == "tempo.enabled") return is_true(&value);
  if (meant.empty()) meant = meant_key(key, reader);
  if (value.members.empty()) return !meant.empty() && applies_at(meant, value, reader);
  const Value* enabled = find_member(value, "enabled");
  if (names_open_receiver(key, reader)) return is_true(enabled) && value.members.size() == 1;
  if (enabled != nullptr && canonical_text(*enabled) == "false")
    return meant.empty() || applies_at(meant + ".enabled", *enabled, reader);
  return std::ranges::all_of(value.members, [&](const Member& below) {
    return holds_anyway({key.path(), &below}, meant.empty() ? "" : path_below(meant, below.key),
                        reader);
  });
}

// `more` continues the message.
Diagnostic about_member(const Member& member, std::string_view path, const std::string& more,
                        std::string hint, const ChartContext& reader) {
  const std::string whole = reader.root + std::string(path);
  auto found = diagnostic(code::values_ignored_key, reader.texts.place(member),
                          "the chart " + reader.chart + " does not read '" + whole + "'" + more,
                          std::move(hint), whole);
  found.offending_value = canonical_text(member.value);
  if (reader.is_installed_release) add_carrying_edit(path, reader.values, reader.texts, found);
  return found;
}

}  // namespace

std::vector<IgnoredKey> ignored_keys(const ChartValues& values) {
  std::vector<IgnoredKey> keys;
  add_ignored(*values.users, "", *values.release, keys);
  if (keys.empty()) return keys;
  const TemplateReads reads(*values.users);
  std::erase_if(keys, [&reads](const IgnoredKey& key) { return reads.has(key.path()); });
  return keys;
}

bool is_never_read(const IgnoredKey& key, const ChartRelease& release) {
  return !describe_versions_reading_key(release, key.parent, key.member->key) &&
         std::ranges::none_of(newest_releases(), [&](const SharedRelease& other) {
           return other->name == release.name && other->reads(key.path());
         });
}

bool is_unlikely_to_be_read_later(const IgnoredKey& key, const ChartRelease& release) {
  if (const auto versions = describe_versions_reading_key(release, key.parent, key.member->key))
    return versions->starts_with("before");
  // Components take over each other's keys, but a single setting at the top is misplaced.
  if (key.parent.empty() && key.member->value.kind == NodeKind::scalar &&
      same_key_elsewhere(key, release))
    return true;
  return std::ranges::any_of(release.keys.at(key.parent), [&](std::string_view beside) {
    return is_one_slip(folded(key.member->key), folded(beside));
  });
}

Diagnostic diagnose_ignored_key(const IgnoredKey& key, const ChartContext& reader) {
  const auto tenants = key_of_tenants_like(key, *reader.values.release);
  if (!tenants) {
    Diagnostic found = about_member(*key.member, key.path(), "", advice_for(key, reader), reader);
    // check_lost_retention() reports what only older releases read.
    if (!describe_versions_reading_key(*reader.values.release, key.parent, key.member->key))
      say_what_applies(key, reader, found);
    if (auto advice =
            hint_for_ignored_opt_out(key.parent, *key.member, reader.values, reader.root)) {
      found.detail = Detail::ignored_opt_out;
      if (found.edits.empty()) found.hint = *std::move(advice);
    } else if (!may_hold_credential(*key.member) && holds_anyway(key, "", reader)) {
      found.impact = Impact::minor;
    }
    return found;
  }
  auto error = about_member(*key.member, key.path(), ": these tenants are not rendered",
                            "did you mean '" + reader.root + *tenants + "'?", reader);
  error.severity = Severity::error;
  return error;
}

std::vector<std::string> describe_effective_defaults(const IgnoredKey& key,
                                                     const ChartContext& reader) {
  std::vector<std::string> defaults;
  for (const MisplacedValue& value : misplaced_values(key, reader))
    if (value.written != value.applied) defaults.push_back(value.contrast(""));
  return defaults;
}

std::optional<Diagnostic> check_lost_retention(const ChartContext& reader) {
  const ChartValues& values = reader.values;
  const Value instead = values.at(new_retention_key);
  const auto is_written = [&](std::string_view path) {
    return find_path(*values.users, path) != nullptr;
  };
  if (values.release->reads(old_retention_key) || instead.source || !is_text(&instead) ||
      std::ranges::any_of(other_retentions, is_written))
    return std::nullopt;
  const auto row = std::ranges::find_if(moved_keys, [&](const MovedKey& one) {
    const Value* written =
        one.to == new_retention_key ? find_path(*values.users, one.from) : nullptr;
    return written != nullptr &&
           (one.moves != MoveKind::flag || !find_flag_value(*written, one.words).empty());
  });
  if (row == moved_keys.end() || is_read_by_template(*values.users, row->from)) return std::nullopt;
  const std::string what =
      row->moves == MoveKind::flag ? "the value of -" + std::string(row->words) : "it";
  return about_member(
      *member_at(*values.users, row->from), row->from,
      ": the retention is lost, and traces are deleted after " + std::string(string_of(&instead)),
      "move " + what + " to " + in_quotes(reader.root + std::string(new_retention_key)), reader);
}

std::optional<Diagnostic> check_misplaced_tenants(const ChartContext& reader) {
  const ChartValues& values = reader.values;
  for (const MovedKey& row : moved_keys) {
    const Value* written =
        row.moves == MoveKind::tenants ? find_path(*values.users, row.from) : nullptr;
    if (written == nullptr || !is_in_range(values.release->label(), row.charts) ||
        tenant_names_in(*written).empty() || is_read_by_template(*values.users, row.from))
      continue;
    auto found =
        about_member(*member_at(*values.users, row.from), row.from, "",
                     "move them to " + in_quotes(reader.root + std::string(row.to)), reader);
    found.message =
        "the chart " + reader.chart + " does not read tenants in " + in_quotes(found.path);
    return found;
  }
  return std::nullopt;
}

}  // namespace tempo_admission::helm
