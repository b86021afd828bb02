// This file words the findings about a change that loses stored traces: the message says who loses
// what, and the hint says how to keep the traces.
//
// A cause is one way to lose traces, with the values of a setting `before` and `after` the change.
// Its `edited_tenant` names the tenant whose overrides are edited, and is empty for other edits.
// One finding covers a group of similar causes, such as the same cut for ten tenants. So the first
// cause usually speaks for the group.
#include "policy/change/loss_messages.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/loss_causes.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/duration_text.hpp"
#include "tempo_admission/base/fnv.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {
namespace {

// A hint should name the key that the user edits, but tempo.yaml is often generated. Throughout
// this file, `chart_or_kind` names the generator: a Helm chart, or a kind of tempo-operator's
// resources. A row says from which `key` the generator fills a retention `field` of tempo.yaml.
// Sources: the values.yaml of Tempo's charts, and api/tempo/v1alpha1 of tempo-operator.
struct RetentionKey {
  std::string_view chart_or_kind;
  std::string_view field;
  std::string_view key;
  std::string_view location = "the chart's values";
  // If `key` is not set, the chart fills the field from this key.
  std::string_view fallback_key = {};
};
constexpr auto retention_keys = std::to_array<RetentionKey>({
    {.chart_or_kind = "tempo",
     .field = "compactor.compaction.block_retention",
     .key = "tempo.retention"},
    {.chart_or_kind = "tempo",
     .field = "backend_worker.compaction.block_retention",
     .key = "tempo.backendWorker.compaction.block_retention"},
    {.chart_or_kind = "tempo-distributed",
     .field = "compactor.compaction.block_retention",
     .key = "compactor.config.compaction.block_retention"},
    {.chart_or_kind = "tempo-distributed",
     .field = "backend_worker.compaction.block_retention",
     .key = "backendWorker.config.compaction.block_retention",
     .location = "the chart's values",
     .fallback_key = "backendScheduler.config.provider.compaction.compaction.block_retention"},
    {.chart_or_kind = "TempoStack",
     .field = "compactor.compaction.block_retention",
     .key = "spec.retention.global.traces",
     .location = "the resource"},
    {.chart_or_kind = "TempoMonolithic",
     .field = "compactor.compaction.block_retention",
     .key = "spec.extraConfig.tempo.compactor.compaction.block_retention",
     .location = "the resource"},
});

// Returns up to six digits that identify the text in a message, and are too few to reveal it.
std::string short_digest(std::string_view text) {
  return std::to_string(fnv1a<std::uint32_t>(text) % 1'000'000U);
}

// Returns a text such as "tenants 'a', 'b', 'c' and 2 more". The causes that name a tenant must
// come first.
std::string affected_tenants_text(std::span<const LossCause> causes) {
  if (causes.front().affects == LossCause::Affects::overrides_without_retention)
    return "tenants whose overrides set no retention";
  if (causes.front().affects == LossCause::Affects::all_without_retention)
    return "tenants without a retention of their own";
  const auto named_count = static_cast<std::size_t>(
      std::ranges::count(causes, LossCause::Affects::tenant, &LossCause::affects));
  std::vector<std::string> names;
  for (const LossCause& cause : causes.first(std::min(named_count, max_tenants_in_loss)))
    names.push_back(in_quotes(cause.tenant));
  if (names.empty()) return "tenants without overrides";
  std::string text = (named_count == 1 ? "tenant " : "tenants ") + joined(names);
  if (named_count > max_tenants_in_loss)
    text += " and " + std::to_string(named_count - max_tenants_in_loss) + " more";
  return named_count == causes.size() ? text : text + " and of tenants without overrides";
}

// A value or a tenant's name is "hidden" if it comes from a ConfigMap that the webhook fetched. The
// sender of the request may have no right to read that ConfigMap, so no finding may quote it.
//
// Lists the affected tenants without the hidden names.
std::string visible_tenants_text(std::span<const LossCause> causes) {
  std::vector<LossCause> visible_causes;
  std::ranges::copy_if(causes, std::back_inserter(visible_causes),
                       [](const LossCause& cause) { return !cause.hidden.tenant; });
  if (visible_causes.empty()) return "some tenants";
  return affected_tenants_text(visible_causes) +
         (visible_causes.size() < causes.size() ? " and of others" : "");
}

// Returns the retention that all causes have on one side of the change, or "" if they differ in it,
// or it is hidden or unknown.
std::string common_retention(std::span<const LossCause> causes, const Setting* LossCause::* side,
                             bool LossCause::Hidden::* is_hidden) {
  const Setting& first = *(causes.front().*side);
  const bool is_common = std::ranges::all_of(causes, [&](const LossCause& cause) {
    return !(cause.hidden.*is_hidden) && (cause.*side)->is_same(first);
  });
  return is_common && first.is_known() ? format_retention(first) : "";
}

// Returns " to 14d", or "" if there is neither a retention nor a name for it.
std::string retention_after(const char* preposition, const std::string& retention,
                            const std::string& name = {}) {
  const std::string& text = retention.empty() ? name : retention;
  return text.empty() ? "" : preposition + text;
}

std::string deleted_traces_text(const LossCause& cause, const std::string& new_retention) {
  if (new_retention.empty()) return "older traces would be deleted";
  return cause.after->number == 0 ? "all traces would be deleted"
                                  : "traces older than " + new_retention + " would be deleted";
}

std::string retention_loss_message(std::span<const LossCause> causes) {
  const LossCause& cause = causes.front();
  // Which old value a hidden tenant had tells something of its entry.
  const bool hides_tenant =
      std::ranges::any_of(causes, &LossCause::Hidden::tenant, &LossCause::hidden);
  const std::string before =
      hides_tenant ? "" : common_retention(causes, &LossCause::before, &LossCause::Hidden::before);
  const std::string after = common_retention(causes, &LossCause::after, &LossCause::Hidden::after);
  const std::string from = retention_after(" from ", before);
  const std::string to = retention_after(" to ", after);
  const std::string tenants = visible_tenants_text(causes);
  if (!cause.is_certain())
    return "the retention of " + tenants + " would change" + (hides_tenant ? "" : from + to);
  const std::string deleted = "; " + deleted_traces_text(cause, after);
  const bool is_one = causes.size() == 1;
  const std::string cut = is_one ? " would cut its retention" : " would cut their retention";
  if (std::ranges::all_of(causes, &LossCause::shows_removed_entry))
    return "removing " + tenants + cut + from + retention_after(" to ", after, "the default") +
           deleted;
  if (std::ranges::all_of(causes, &LossCause::shows_added_entry))
    return (is_one ? "the new entry for " : "the new entries for ") + tenants + cut +
           retention_after(" from ", before, "the default") + to + deleted;
  return "the retention of " + tenants + " would fall" + from + to + deleted;
}

std::string multitenancy_loss_message(const LossCause& cause) {
  if (!cause.is_certain()) return "multitenancy may be switched";
  return cause.after->is_on() ? "multitenancy would be switched on; stored traces belong to the "
                                "tenant 'single-tenant'"
                              : "multitenancy would be switched off; the traces of all tenants "
                                "would become unreadable";
}

// Some kinds of causes always get the same message and hint. A row has them for one kind.
struct FixedWords {
  LossCause::Kind kind;
  const char* message;
  const char* hint;
  // A user confirms an intended loss with a suppression whose `newValue` names the result of the
  // change. This is that value, or null if it depends on the setting.
  const char* new_value = nullptr;
};

// In the hints, "blocks" are the files in which Tempo stores traces.
constexpr auto fixed_words = std::to_array<FixedWords>({
    {.kind = LossCause::Kind::unseen_overrides,
     .message = "the tenants' overrides may change",
     .hint = "check that no tenant gets a shorter retention"},
    {.kind = LossCause::Kind::overrides_path,
     .message = "the path of the tenants' overrides would change",
     .hint = "keep the path, or compare both files with tempo-admission tenants --base"},
    {.kind = LossCause::Kind::bundled_store,
     .message =
         "the bundled MinIO would be dropped; its volume would be deleted with all stored traces",
     .hint = "move the blocks to an object store outside the release first, or annotate MinIO's "
             "claim with helm.sh/resource-policy: keep",
     .new_value = "no-minio"},
    {.kind = LossCause::Kind::claims,
     .message = "with fewer replicas, Kubernetes would delete a claim that holds traces",
     .hint = "set persistentVolumeClaimRetentionPolicy.whenScaled to Retain (in the tempo chart, "
             "set 'persistence.enableStatefulSetAutoDeletePVC' to false)"},
    {.kind = LossCause::Kind::config_file,
     .message = "tempo.yaml would be removed",
     .hint = "keep the key",
     .new_value = "no-tempo-yaml"},
});

const FixedWords* fixed_words_for(const LossCause& cause) {
  const auto* const row = std::ranges::find(fixed_words, cause.kind, &FixedWords::kind);
  return row == fixed_words.end() ? nullptr : row;
}

// Returns the message for any cause other than a changed retention.
std::string other_loss_message(const LossCause& cause) {
  const bool is_certain = cause.is_certain();
  const std::string field(cause.after->field);
  if (const FixedWords* words = fixed_words_for(cause)) return words->message;
  switch (cause.kind) {
    case LossCause::Kind::volume:
      return is_certain ? "the volume that holds the traces would be dropped; they would be "
                          "deleted with the pod"
                        : "the volume that holds the traces would change";
    case LossCause::Kind::tenant_id:
      return "the tenantId of " + in_quotes(cause.tenant) +
             " would change; its stored traces would become unreadable";
    case LossCause::Kind::multitenancy:
      return multitenancy_loss_message(cause);
    default:
      if (is_certain)
        return "the storage would move, because " + field +
               " changes; stored traces would become unreadable";
      if (field.empty() || cause.before->text == cause.after->text) return "the storage may move";
      return "the storage may move, because " + field + " changes";
  }
}

// Returns whether the user wrote the setting, and not a chart. tempo.yaml may be merged from
// several texts, and `layer` is the text with this setting.
bool has_place_in_users_file(const Setting& setting) {
  return setting.layer != nullptr &&
         setting.layer->position_in_users_file(setting.position).known();
}

// Returns whether this program rendered the setting from Helm values, and so has seen the values.
// Only such a text records in `chart_tempo_version` which version of Tempo its chart installs.
bool is_rendered_from_helm_values(const Setting& setting) {
  return setting.layer != nullptr && setting.layer->chart_tempo_version.has_value();
}

// Returns the key to recommend for a retention that was not found in the user's files.
std::string_view key_to_recommend(const RetentionKey& row, const Setting& retention) {
  if (row.fallback_key.empty()) return row.key;
  // The fallback is the more usual place for a retention, but works only while `key` is unset. Only
  // the Helm values can show that `key` is unset.
  return is_rendered_from_helm_values(retention) ? row.fallback_key : row.key;
}

// Returns the hint for a retention that is set outside the tenants' overrides.
std::string how_to_set_for_all(const LossCause& cause, std::string_view chart_or_kind,
                               const std::string& value) {
  if (!cause.after->flag.empty())
    return "to keep them, set the flag -" + std::string(cause.after->flag) + " to " + value;
  // If the user wrote the retention, the hint points to that place. It may be under a key such as
  // tempo.structuredConfig, which overrides the key in retention_keys.
  if (!chart_or_kind.empty() && has_place_in_users_file(*cause.after))
    return "to keep them, change this retention to " + value +
           (chart_or_kind == "TempoStack"
                ? " (spec.retention.global.traces, unless extraConfig has one)"
                : "");
  const auto key_row = std::ranges::find_if(retention_keys, [&](const RetentionKey& row) {
    return row.chart_or_kind == chart_or_kind && row.field == cause.after->field;
  });
  if (key_row != retention_keys.end())
    return "to keep them, set " + in_quotes(key_to_recommend(*key_row, *cause.after)) + " to " +
           value + " in " + std::string(key_row->location);
  const std::string field(cause.after->field.empty() ? "the retention" : cause.after->field);
  return "to keep them, set " + field + " to " + value;
}

std::string how_to_keep_retention(const LossCause& cause, std::string_view chart_or_kind) {
  // The field that keeps the traces in Tempo 2 would stop Tempo 3.
  if (cause.is_only_in_tempo_2) return "Tempo 3 keeps them, so set app.kubernetes.io/version";
  if (!cause.before->is_known()) return "check that the retention does not get shorter";
  if (cause.before->number == infinite_retention)
    return "to keep them, leave compaction disabled, or set a retention that covers them all";
  const auto value =
      format_in_largest_unit(static_cast<std::uint64_t>(cause.before->number), go_duration_units);
  if (chart_or_kind == "TempoStack" && !cause.edited_tenant.empty())
    return "to keep them, set 'spec.retention.perTenant." + std::string(cause.edited_tenant) +
           ".traces' to " + value + ", beside the tenant's limits";
  // The change removes the tenant's overrides. The hint asks for its limits too: with only a
  // retention, the tenant would have no rate limit, and Tempo would refuse all its spans.
  if (cause.removes_overrides)
    return "to keep them, keep the tenant's overrides, with its limits, and set "
           "'compaction.block_retention' to " +
           value;
  if (!cause.edited_tenant.empty())
    return "to keep them, set 'compaction.block_retention' to " + value +
           (cause.edited_tenant == "*" ? " in the overrides of '*'" : " in the tenant's overrides");
  return how_to_set_for_all(cause, chart_or_kind, value);
}

std::string how_to_keep(const LossCause& cause, std::string_view chart_or_kind) {
  if (const FixedWords* words = fixed_words_for(cause)) return words->hint;
  switch (cause.kind) {
    case LossCause::Kind::retention:
      return how_to_keep_retention(cause, chart_or_kind);
    case LossCause::Kind::volume:
      return "keep the volume, or copy its blocks to the new place first";
    case LossCause::Kind::multitenancy:
      return cause.after->is_on()
                 ? "query older traces with the header X-Scope-OrgID: single-tenant"
                 : "keep multitenancy on until the stored traces have expired";
    case LossCause::Kind::tenant_id:
      return "keep the tenantId, or give the old one to another tenantName until its traces have "
             "expired";
    default:
      // A TempoStack has its bucket and credentials in one Secret. Pods read the credentials from
      // that Secret, but the bucket from a ConfigMap that the operator writes.
      if (chart_or_kind == "TempoStack")
        return "keep the old bucket, or copy the blocks first; if the operator's ConfigMap is then "
               "refused, a new pod may get the new credentials and the old bucket";
      return "keep the old place, or copy the blocks to the new one first";
  }
}

// Returns a hint that shows neither a hidden retention nor the field that sets it.
std::string how_to_keep_hidden(const LossCause& cause, std::string_view chart_or_kind,
                               std::string_view namespace_name) {
  if (cause.shows_removed_entry()) return "to keep them, keep the tenant's overrides";
  const ShellCommand tenants_command{"tempo-admission", "tenants", "--cluster", "-n",
                                     namespace_name};
  const std::string where_to_look = " (" + tenants_command.text() + " shows it)";
  if (!cause.edited_tenant.empty())
    return "to keep them, set compaction.block_retention in the tenant's overrides to " +
           std::string(cause.shows_added_entry() ? "the default" : "its current retention") +
           where_to_look;
  return (cause.hidden.after ? "keep the current retention"
                             : how_to_set_for_all(cause, chart_or_kind, "the current retention")) +
         where_to_look;
}

}  // namespace

std::string format_retention(const Setting& retention) {
  if (!retention.is_known()) return "unknown";
  if (retention.number == infinite_retention) return "unlimited";
  return format_in_largest_unit(static_cast<std::uint64_t>(retention.number),
                                display_duration_units);
}

// Returns the nanoseconds of a text such as "14d", "336h" or "unlimited", or else nullopt.
std::optional<std::int64_t> retention_in(std::string_view text) {
  constexpr std::int64_t hours_of_day = 24;
  if (text == "unlimited") return infinite_retention;
  if (!text.ends_with('d')) return parse_go_duration(text);
  // Go durations have no days, so "14d" is parsed as "14h" and multiplied by 24.
  const auto hours = parse_go_duration(std::string(text.substr(0, text.size() - 1)) + 'h');
  if (!hours || *hours < 0 || *hours > infinite_retention / hours_of_day) return std::nullopt;
  return *hours * hours_of_day;
}

// Returns the new value of the cause's setting as one word, such as "14d". A suppression with this
// word as its `newValue` confirms the loss. A string such as a bucket's name may come from a
// credential, so only its digest is used.
std::string new_value_of_setting(const LossCause& cause) {
  const Setting& after = *cause.after;
  if (const FixedWords* words = fixed_words_for(cause); words && words->new_value)
    return words->new_value;
  if (!after.is_known()) return "unknown";
  if (cause.kind == LossCause::Kind::retention) return format_retention(after);
  if (cause.kind == LossCause::Kind::multitenancy)
    return after.is_on() ? "multitenant" : "single-tenant";
  if (cause.kind == LossCause::Kind::claims) return "replicas-" + std::to_string(after.number);
  if (cause.kind == LossCause::Kind::volume && after.text.empty()) return "no-volume";
  return (cause.kind == LossCause::Kind::overrides_path ? "path-" : "storage-") +
         short_digest(std::string(after.field) + after.text);
}

std::string suggested_new_value(const LossCause& cause) {
  const bool storage_moves = !cause.new_storage_location.empty();
  if (!storage_moves) return new_value_of_setting(cause);
  // A digest of the bucket alone would confirm the move too, but with any prefix or endpoint. A
  // digest of the whole new place is narrower.
  return "place-" + short_digest(cause.new_storage_location);
}

// Returns the finding for a group of causes in the usual case, where names and values may be shown.
Diagnostic describe_loss(std::span<const LossCause> causes, std::string_view chart_or_kind) {
  const LossCause& cause = causes.front();
  const bool is_certain = cause.is_certain();
  std::string message = cause.kind == LossCause::Kind::retention ? retention_loss_message(causes)
                                                                 : other_loss_message(cause);
  if (!is_certain) message.append("; traces may be lost: ").append(cause.missing);
  Diagnostic description =
      diagnostic(is_certain ? code::change_loses_traces : code::change_not_known, Position(),
                 std::move(message), how_to_keep(cause, chart_or_kind));
  description.from_policy = true;
  return description;
}

// Returns the finding for a group with a hidden name or value. The message also leaves out why a
// loss is uncertain, because the reason may name a variable of the fetched ConfigMap.
Diagnostic describe_hidden_loss(std::span<const LossCause> causes, std::string_view chart_or_kind,
                                std::string_view namespace_name) {
  const LossCause& cause = causes.front();
  const bool is_retention = cause.kind == LossCause::Kind::retention;
  std::string message = is_retention ? retention_loss_message(causes) : other_loss_message(cause);
  if (!cause.is_certain()) message += "; traces may be lost";
  // Only a hint about a retention quotes values, so any other cause gets its general hint.
  Diagnostic description =
      diagnostic(cause.is_certain() ? code::change_loses_traces : code::change_not_known,
                 Position(), std::move(message),
                 is_retention ? how_to_keep_hidden(cause, chart_or_kind, namespace_name)
                              : how_to_keep(cause, /*chart_or_kind=*/std::string_view()));
  description.from_policy = true;
  return description;
}

// Returns the finding for a retention if one of Tempo's files is in a Kubernetes Secret. The
// finding shows no tenant and no duration at all.
Diagnostic describe_secret_retention(const LossCause& cause) {
  const bool is_certain = cause.is_certain();
  Diagnostic description = diagnostic(
      is_certain ? code::change_loses_traces : code::change_not_known, Position(),
      is_certain ? "a retention would fall; older traces would be deleted"
                 : "a retention may get shorter; traces may be lost: " + std::string(cause.missing),
      "keep the old retention; its value is not shown, because it may be in a Secret");
  description.from_policy = true;
  return description;
}

}  // namespace tempo_admission::policy
