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
#include "helm/own_config.hpp"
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

// Besides `new_retention_key`, these keys also set the retention in charts 3.0 and later.
constexpr auto alternative_retention_keys = std::to_array<std::string_view>(
    {"backendWorker.config.compaction.block_retention",
     "tempo.structuredConfig.backend_worker.compaction.block_retention"});

// Pairs of a name that users commonly write, and the tempo.yaml field that they intend.
constexpr auto field_aliases = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"retention", "compactor.compaction.block_retention"},
    {"retention", "backend_worker.compaction.block_retention"},
    {"compactor.compaction.block_retention", "backend_worker.compaction.block_retention"},
    {"metrics_generator.processors", "overrides.defaults.metrics_generator.processors"},
});

// Path components that only group keys, and so can be ignored when comparing paths. Any other
// component changes the meaning: `ingress` is not `networkPolicy.ingress`.
constexpr auto grouping_levels = std::to_array<std::string_view>(
    {"tempo", "defaults", "global", "config", "compaction", "storage", "trace", "traces", "server",
     "image", "monitoring", "metamonitoring", "singlebinary"});

bool has_anchor(const Value& value) {
  if (value.source && value.source.is_alias()) return false;
  return (value.source && !value.source.anchor().empty()) ||
         std::ranges::any_of(value.items, has_anchor) ||
         std::ranges::any_of(value.members, has_anchor, &Member::value);
}

// A top-level `enabled` is harmless, because an umbrella chart reads it to decide whether to
// install the chart.
bool is_harmless_to_ignore(const IgnoredKey& key) {
  const Value& value = key.member->value;
  const bool is_empty = value.kind == NodeKind::scalar ? is_null(value) : !is_true(&value);
  return is_empty || key.member->is_merged || key.path() == "enabled" || has_anchor(value);
}

void collect_ignored_keys(const Value& mapping, const std::string& parent,
                          const ChartRelease& release, std::vector<IgnoredKey>& keys) {
  if (!release.keys.contains(parent) || (mapping.source && mapping.source.is_alias())) return;
  for (const Member& member : mapping.members) {
    IgnoredKey key{parent, &member};
    if (!release.ignores(parent, member.key))
      collect_ignored_keys(member.value, key.path(), release, keys);
    else if (!is_harmless_to_ignore(key))
      keys.push_back(std::move(key));
  }
}

// Removes the `grouping_levels` from a path. For example, "querier.config" becomes "querier".
std::string strip_generic_path_components(std::string_view path) {
  const std::string folded_path = folded(path);
  auto levels = names_in_path(folded_path);
  std::erase_if(levels, [](std::string_view name) { return is_one_of(name, grouping_levels); });
  return joined(levels, ".");
}

// Finds where a misplaced key belongs, such as `tempo.retention` for `retention`. Returns nullopt
// if nothing fits. A candidate has the same name, and a path that differs only in
// `grouping_levels`. A top-level `resources` or `persistence` also matches that of the component
// that stores the traces. The best candidate accepts the most of the user's nested keys; ties go to
// the shortest path.
std::optional<std::string> find_same_key_elsewhere(const IgnoredKey& key,
                                                   const ChartRelease& release) {
  const std::string name = folded(key.member->key);
  const std::string owner = strip_generic_path_components(key.parent);
  const bool is_pod_setting = owner.empty() && is_one_of(name, {"resources", "persistence"});
  std::optional<std::tuple<std::ptrdiff_t, std::size_t, std::string>> best;
  for (const auto& [parent, keys] : release.keys) {
    const auto same = std::ranges::find(keys, name, folded);
    if (same == keys.end() || (strip_generic_path_components(parent) != owner &&
                               !(is_pod_setting && is_one_of(parent, {"ingester", "liveStore"}))))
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

// Returns the values key that sets a field of tempo.yaml, or "" if this Tempo version lacks the
// field or the chart has no key for it.
std::string values_key_for_field(std::string_view field, const ChartContext& context) {
  if (!context.has_field(field, context.values.release->tempo)) return {};
  ValuesKey key = find_values_key(field, context.values, context.values.release->fields);
  return key.is_switch ? "" : std::move(key.path);
}

// Converts the key's path to tempo.yaml's style: "queryFrontend.config.search" becomes
// "query_frontend.search".
std::string to_config_field_path(const IgnoredKey& key) {
  const std::string path = key.path();
  auto levels = names_in_path(path);
  std::erase_if(levels, [](std::string_view name) { return name == "tempo" || name == "config"; });
  std::string field;
  for (const char c : joined(levels, "."))
    field += is_upper(c) ? '_' + lower_case({&c, 1}) : std::string(1, c);
  return field;
}

// If the ignored key looks like a field of tempo.yaml, returns the values key that sets that field.
// Otherwise returns "".
std::string suggest_key_for_config_field(const IgnoredKey& key, const ChartContext& context) {
  const std::string field = to_config_field_path(key);
  std::string intended_key = values_key_for_field(field, context);
  for (const auto& [alias, aliased_field] : field_aliases)
    if (intended_key.empty() && alias == field && key.member->value.members.empty())
      intended_key = values_key_for_field(aliased_field, context);
  return intended_key;
}

MoveOutcome predict_outcome_of_moving_value(const Value& value, const std::string& new_key,
                                            const ChartContext& context) {
  return predict_move_outcome(value, new_key, *context.values.release, context.has_field,
                              context.field_takes);
}

// Returns a hint for the first key at or below `key` that looks like a field of tempo.yaml, or ""
// if there is none.
std::string hint_to_move_tempo_yaml_field(const IgnoredKey& key, const ChartContext& context) {
  const std::string path = key.path();
  // Suggest `traces`, because only those values also add the receiver's port to the distributor's
  // Service.
  if (to_config_field_path(key) == "distributor.receivers" &&
      context.values.release->name != "tempo")
    return "turn each receiver on below '" + context.root + "traces', as with '" + context.root +
           "traces.otlp.grpc.enabled'";
  const std::string intended_key = suggest_key_for_config_field(key, context);
  if (!intended_key.empty() &&
      !predict_outcome_of_moving_value(key.member->value, intended_key, context).is_refused)
    return "move '" + context.root + path + "' to '" + context.root + intended_key + "'";
  for (const Member& child : key.member->value.members)
    if (auto advice = hint_to_move_tempo_yaml_field({path, &child}, context); !advice.empty())
      return advice;
  return {};
}

std::optional<std::string> suggest_key_for_tenant_overrides(const IgnoredKey& key,
                                                            const ChartRelease& release) {
  const std::string label = release.label();
  for (const ChartKey& row : chart_keys) {
    const std::string name = folded(row.key);
    if (holds_tenants(row.meaning) && find_key(label, row.holder, row.key) == &row &&
        nearest_name(folded(key.member->key), std::array{std::string_view(name)}))
      return path_below(row.holder, row.key);
  }
  return std::nullopt;
}

// Returns whether the key sets a non-default listen port. Moving such a key to where the chart
// reads it would make Tempo unreachable, because the chart's Services keep the default ports.
bool would_change_listen_port(const IgnoredKey& key, const ChartRelease& release) {
  const auto& port = key.member->value.source;
  if (!port) return false;
  const std::string field = to_config_field_path(key);
  const auto http = release.default_http_port();
  return (field == "server.http_listen_port" && http && port.text() != std::to_string(*http)) ||
         (field == "server.grpc_listen_port" && port.text() != "9095");
}

// Returns advice to turn off Tempo's memory ballast, a large allocation at startup, or "" if none
// is needed. It is needed if `value` moves to `tempo.resources` and has a memory limit that the
// chart's default ballast would use up.
std::string hint_to_disable_memory_ballast(const Value& value, std::string_view intended_key,
                                           const ChartContext& context) {
  const auto limit = memory_limit_in_bytes(text_at(value, "limits.memory"));
  const bool has_default = context.values.release->reads(ballast_key) &&
                           find_path(*context.values.users, ballast_key) == nullptr;
  if (intended_key != "tempo.resources" || !has_default || !limit ||
      *limit > default_ballast_mebibytes * 0x1p20)
    return {};
  return " with this memory limit, also set " + in_quotes(context.root + std::string(ballast_key)) +
         " to 0";
}

// Returns a hint to move the value to `intended_key`. Returns nullopt if there is no such key, or
// if Tempo would not start with the value there.
std::optional<std::string> hint_to_move_value(const Value& value,
                                              const std::optional<std::string>& intended_key,
                                              const ChartContext& context) {
  if (!intended_key) return std::nullopt;
  MoveOutcome outcome = predict_outcome_of_moving_value(value, *intended_key, context);
  if (outcome.is_refused) return std::nullopt;
  const std::string key = in_quotes(context.root + *intended_key);
  if (outcome.unknown_fields.empty())
    return "did you mean " + key + '?' +
           hint_to_disable_memory_ballast(value, *intended_key, context);
  for (std::string& field : outcome.unknown_fields) field = in_quotes(field);
  return "remove " + first_few(outcome.unknown_fields, 6) +
         ", which Tempo would refuse, and move the rest to " + key;
}

// Returns a key in the same mapping whose name is similar, or is the same apart from the prefix
// "extra" or "additional".
std::optional<std::string> find_similar_sibling_key(const IgnoredKey& key,
                                                    const ChartRelease& release) {
  if (const auto sibling = nearest_name(key.member->key, release.keys.at(key.parent)))
    return path_below(key.parent, *sibling);
  for (const std::string_view sibling : release.keys.at(key.parent))
    if (is_one_of(folded(sibling),
                  {"additional" + folded(key.member->key), "extra" + folded(key.member->key)}))
      return path_below(key.parent, sibling);
  return std::nullopt;
}

std::string hint_for_intended_key(const IgnoredKey& key, const ChartContext& context) {
  const ChartRelease& release = *context.values.release;
  const Value& value = key.member->value;
  if (auto advice = hint_to_move_value(value, find_same_key_elsewhere(key, release), context))
    return *advice;
  if (const auto versions = describe_versions_reading_key(release, key.parent, key.member->key))
    return "only chart versions " + *versions + " read it";
  if (auto advice = hint_to_move_tempo_yaml_field(key, context); !advice.empty()) return advice;
  if (auto advice = hint_to_move_value(value, find_similar_sibling_key(key, release), context))
    return *advice;
  for (const Member& child : value.members) {
    const IgnoredKey part{key.path(), &child};
    if (const auto advice =
            hint_to_move_value(child.value, find_same_key_elsewhere(part, release), context))
      return "for " + in_quotes(context.root + part.path()) + ", " + *advice;
  }
  return "remove it";
}

// Returns the hint for an ignored key. Non-default listen ports would break the chart's Services,
// so the hint is to remove them. The rest of the block gets the hint from hint_for_intended_key().
std::string hint_for_ignored_key(const IgnoredKey& key, const ChartContext& context) {
  const ChartRelease& release = *context.values.release;
  const std::string reason = ", because the chart's Services keep their own ports";
  if (would_change_listen_port(key, release)) return "remove it" + reason;
  const auto is_harmful = [&](const Member& member) {
    return would_change_listen_port({key.path(), &member}, release);
  };
  std::vector<std::string> ports;
  for (const Member& member : key.member->value.members)
    if (is_harmful(member)) ports.push_back(in_quotes(member.key));
  if (ports.empty()) return hint_for_intended_key(key, context);
  Member rest = *key.member;
  std::erase_if(rest.value.members, is_harmful);
  if (rest.value.members.empty()) return "remove it" + reason;
  return "remove " + joined(ports, " and ") + reason + "; for the rest, " +
         hint_for_intended_key({key.parent, &rest}, context);
}

// An ignored retention or storage setting, and the value that applies instead.
struct MisplacedValue {
  std::string user_value;
  std::string effective_value;
  std::string key;  // the key that the chart reads instead
  std::string user_key;

  // Omits the key's name if it is `mentioned_key`, which the message already contains.
  [[nodiscard]] std::string describe_written_and_effective_value(
      std::string_view mentioned_key) const {
    return (user_key == mentioned_key ? "" : "in " + in_quotes(user_key) + ", ") + user_value +
           " is written, and " + effective_value + " applies";
  }
};

// Collects the retention and storage settings at or below `key`. `intended_key` is the key that the
// chart reads instead, or "" if that is not known yet.
void collect_misplaced_values(const IgnoredKey& key, std::string intended_key,
                              const ChartContext& context, std::vector<MisplacedValue>& misplaced) {
  const ChartRelease& release = *context.values.release;
  const Value& value = key.member->value;
  if (intended_key.empty() || !release.reads(intended_key))
    intended_key = find_same_key_elsewhere(key, release).value_or("");
  for (const Member& child : value.members)
    collect_misplaced_values({key.path(), &child},
                             intended_key.empty() ? "" : path_below(intended_key, child.key),
                             context, misplaced);
  if (value.kind != NodeKind::scalar) return;
  if (auto field_key = suggest_key_for_config_field(key, context); !field_key.empty())
    intended_key = std::move(field_key);
  const bool is_switch = intended_key.ends_with("persistence.enabled");
  const bool is_retention_or_storage =
      is_switch ||
      std::ranges::any_of(
          std::array{".retention", ".block_retention", "trace.backend", ".bucket", "local.path"},
          [&](const char* suffix) { return intended_key.ends_with(suffix); });
  const std::string effective_value = text_at(context.values.at(intended_key), "");
  if (is_retention_or_storage && (is_switch || !effective_value.empty()))
    misplaced.push_back({text_at(value, ""), effective_value.empty() ? "false" : effective_value,
                         intended_key, key.path()});
}

std::vector<MisplacedValue> find_misplaced_values(const IgnoredKey& key,
                                                  const ChartContext& context) {
  const auto sibling = nearest_name(key.member->key, context.values.release->keys.at(key.parent));
  std::vector<MisplacedValue> misplaced;
  collect_misplaced_values(key, sibling ? path_below(key.parent, *sibling) : "", context,
                           misplaced);
  return misplaced;
}

// Returns whether the value is a retention in days or weeks where Tempo needs hours. Tempo accepts
// the units `d` and `w` only under `overrides`.
bool must_be_written_in_hours(const MisplacedValue& value) {
  return value.key.ends_with("retention") && value.key.find("overrides") == std::string::npos &&
         (value.user_value.ends_with('d') || value.user_value.ends_with('w'));
}

// Extends the finding's message with the value that applies in place of the ignored one. If the
// hint suggests a key that the user has already set, changes the hint to "remove it". Moving the
// value there would either change nothing or replace the value that is in use.
void add_effective_value_details(const IgnoredKey& key, const ChartContext& context,
                                 Diagnostic& finding) {
  const std::vector<MisplacedValue> misplaced = find_misplaced_values(key, context);
  const auto differing = std::ranges::find_if(misplaced, [](const MisplacedValue& value) {
    return value.user_value != value.effective_value;
  });
  if (differing != misplaced.end())
    finding.message += ": " + differing->describe_written_and_effective_value(key.path());
  if (const auto in_days = std::ranges::find_if(misplaced, must_be_written_in_hours);
      in_days != misplaced.end())
    finding.hint.insert(0, "write " + in_days->user_value + " in hours, as Tempo needs it; ");
  for (const MisplacedValue& value : misplaced)
    if (const auto quoted = in_quotes(context.root + value.key);
        finding.hint.find(quoted) != std::string::npos &&
        find_path(*context.values.users, value.key) != nullptr)
      finding.hint = "remove it: " + quoted + " is set already, and decides";
}

bool may_hold_credential(const Member& member) {
  const std::string name = folded(member.key);
  const auto has_credential_member = [](const Value& value) {
    return std::ranges::any_of(value.members, may_hold_credential);
  };
  return std::ranges::any_of(std::array{"password", "secret", "token", "key", "authorization"},
                             [&](const char* suffix) { return name.ends_with(suffix); }) ||
         has_credential_member(member.value) ||
         std::ranges::any_of(member.value.items, has_credential_member);
}

// Returns the key that the chart reads instead of this one, or "" if there is none.
std::string find_intended_key(const IgnoredKey& key, const ChartContext& context) {
  const ChartRelease& release = *context.values.release;
  if (key.member->key == "replicaCount") return path_below(key.parent, "replicas");
  if (auto same = find_same_key_elsewhere(key, release)) return *same;
  if (auto field_key = suggest_key_for_config_field(key, context); !field_key.empty())
    return field_key;
  return release.keys.contains(key.parent) ? find_similar_sibling_key(key, release).value_or("")
                                           : "";
}

// Returns whether the key is a tempo-distributed receiver block, such as `traces.otlp.grpc`, for a
// protocol that the chart `tempo` has enabled anyway.
bool is_enabled_receiver_block(const IgnoredKey& key, const ChartContext& context) {
  const auto levels = names_in_path(key.parent);
  if (levels.size() != 2 || levels.front() != "traces") return false;
  const Value protocols =
      context.values.at("tempo.receivers." + std::string(levels.back()) + ".protocols");
  return std::ranges::any_of(protocols.members, [&](const Member& protocol) {
    return folded(protocol.key) == folded(key.member->key);
  });
}

// Returns whether the chart uses the value `expected` for `path`. If the user has not set `path`,
// this is true only if the chart version and its default for `path` are both known.
bool has_effective_value(const std::string& path, const Value& expected,
                         const ChartContext& context) {
  const bool is_known =
      context.is_installed_release || find_path(*context.values.users, path) != nullptr;
  const Value effective_value = context.values.at(path);
  return is_known && !is_null(effective_value) &&
         canonical_text(effective_value) == canonical_text(expected);
}

// Returns whether every setting under the ignored key is known to be in effect anyway, for example
// because it equals the chart's default. `intended_key` is the key that the user meant; pass "" to
// have it looked up.
bool has_same_value_in_effect(const IgnoredKey& key, std::string intended_key,
                              const ChartContext& context) {
  const Value& value = key.member->value;
  if (key.path() == "tempo.enabled") return is_true(&value);
  if (intended_key.empty()) intended_key = find_intended_key(key, context);
  if (value.members.empty())
    return !intended_key.empty() && has_effective_value(intended_key, value, context);
  const Value* enabled = find_member(value, "enabled");
  if (is_enabled_receiver_block(key, context)) return is_true(enabled) && value.members.size() == 1;
  if (enabled != nullptr && canonical_text(*enabled) == "false")
    return intended_key.empty() ||
           has_effective_value(intended_key + ".enabled", *enabled, context);
  return std::ranges::all_of(value.members, [&](const Member& child) {
    return has_same_value_in_effect({key.path(), &child},
                                    intended_key.empty() ? "" : path_below(intended_key, child.key),
                                    context);
  });
}

// `message_suffix` is appended to the standard message.
Diagnostic make_ignored_key_finding(const Member& member, std::string_view path,
                                    const std::string& message_suffix, std::string hint,
                                    const ChartContext& context) {
  const std::string full_path = context.root + std::string(path);
  auto finding = diagnostic(
      code::values_ignored_key, context.texts.place(member),
      "the chart " + context.chart + " does not read '" + full_path + "'" + message_suffix,
      std::move(hint), full_path);
  finding.offending_value = canonical_text(member.value);
  if (context.is_installed_release) add_carrying_edit(path, context.values, context.texts, finding);
  return finding;
}

}  // namespace

std::vector<IgnoredKey> ignored_keys(const ChartValues& values) {
  std::vector<IgnoredKey> keys;
  collect_ignored_keys(*values.users, "", *values.release, keys);
  if (keys.empty()) return keys;
  const KeysReadByTemplates reads(*values.users);
  std::erase_if(keys, [&reads](const IgnoredKey& key) { return reads.may_read(key.path()); });
  return keys;
}

bool is_ignored_by_all_chart_versions(const IgnoredKey& key, const ChartRelease& release) {
  return !describe_versions_reading_key(release, key.parent, key.member->key) &&
         std::ranges::none_of(newest_releases(), [&](const SharedRelease& other) {
           return other->name == release.name && other->reads(key.path());
         });
}

bool is_likely_ignored_by_future_charts(const IgnoredKey& key, const ChartRelease& release) {
  if (const auto versions = describe_versions_reading_key(release, key.parent, key.member->key))
    return versions->starts_with("before");
  // A later chart may give one component a key that only another has now, so a nested key proves
  // nothing. But a top-level scalar whose name the chart reads elsewhere is misplaced.
  if (key.parent.empty() && key.member->value.kind == NodeKind::scalar &&
      find_same_key_elsewhere(key, release))
    return true;
  return std::ranges::any_of(release.keys.at(key.parent), [&](std::string_view sibling) {
    return is_one_slip(folded(key.member->key), folded(sibling));
  });
}

Diagnostic diagnose_ignored_key(const IgnoredKey& key, const ChartContext& context) {
  const auto tenants = suggest_key_for_tenant_overrides(key, *context.values.release);
  if (!tenants) {
    Diagnostic finding = make_ignored_key_finding(*key.member, key.path(), "",
                                                  hint_for_ignored_key(key, context), context);
    // For a key that other chart versions read, check_retention_under_obsolete_key() reports the
    // value that applies.
    if (!describe_versions_reading_key(*context.values.release, key.parent, key.member->key))
      add_effective_value_details(key, context, finding);
    if (auto advice =
            hint_for_ignored_opt_out(key.parent, *key.member, context.values, context.root)) {
      finding.detail = Detail::ignored_opt_out;
      if (finding.edits.empty()) finding.hint = *std::move(advice);
    } else if (!may_hold_credential(*key.member) && has_same_value_in_effect(key, "", context)) {
      finding.impact = Impact::minor;
    }
    return finding;
  }
  auto error = make_ignored_key_finding(*key.member, key.path(), ": these tenants are not rendered",
                                        "did you mean '" + context.root + *tenants + "'?", context);
  error.severity = Severity::error;
  return error;
}

std::vector<std::string> describe_effective_defaults(const IgnoredKey& key,
                                                     const ChartContext& context) {
  std::vector<std::string> defaults;
  for (const MisplacedValue& value : find_misplaced_values(key, context))
    if (value.user_value != value.effective_value)
      defaults.push_back(value.describe_written_and_effective_value(""));
  return defaults;
}

std::optional<Diagnostic> check_retention_under_obsolete_key(const ChartContext& context) {
  const ChartValues& values = context.values;
  const Value effective_retention = values.at(new_retention_key);
  const auto is_set_by_user = [&](std::string_view path) {
    return find_path(*values.users, path) != nullptr;
  };
  if (values.release->reads(old_retention_key) || effective_retention.source ||
      !is_text(&effective_retention) || !may_reach_config(values, new_retention_key) ||
      std::ranges::any_of(alternative_retention_keys, is_set_by_user))
    return std::nullopt;
  const auto row = std::ranges::find_if(moved_keys, [&](const MovedKey& candidate) {
    const Value* old_value =
        candidate.to == new_retention_key ? find_path(*values.users, candidate.from) : nullptr;
    return old_value != nullptr && (candidate.kind != MoveKind::flag ||
                                    !find_flag_value(*old_value, candidate.flag_or_advice).empty());
  });
  if (row == moved_keys.end() || is_read_by_template(*values.users, row->from)) return std::nullopt;
  const std::string moved_part =
      row->kind == MoveKind::flag ? "the value of -" + std::string(row->flag_or_advice) : "it";
  return make_ignored_key_finding(
      *member_at(*values.users, row->from), row->from,
      ": the retention is lost, and traces are deleted after " +
          std::string(string_of(&effective_retention)),
      "move " + moved_part + " to " + in_quotes(context.root + std::string(new_retention_key)),
      context);
}

std::optional<Diagnostic> check_tenants_under_obsolete_key(const ChartContext& context) {
  const ChartValues& values = context.values;
  for (const MovedKey& row : moved_keys) {
    const Value* old_value =
        row.kind == MoveKind::tenants ? find_path(*values.users, row.from) : nullptr;
    if (old_value == nullptr || !is_in_range(values.release->label(), row.charts) ||
        tenant_names_in(*old_value).empty() || is_read_by_template(*values.users, row.from))
      continue;
    auto finding = make_ignored_key_finding(
        *member_at(*values.users, row.from), row.from, "",
        "move them to " + in_quotes(context.root + std::string(row.to)), context);
    finding.message =
        "the chart " + context.chart + " does not read tenants in " + in_quotes(finding.path);
    return finding;
  }
  return std::nullopt;
}

}  // namespace tempo_admission::helm
