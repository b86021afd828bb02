// This file formats the findings about a change that loses stored traces. The message says which
// traces are lost, and the hint says how to keep them.
//
// A cause is one way to lose traces, with the values of a setting `before` and `after` the change.
// Its `edited_tenant` is the tenant whose overrides are edited, and is empty for other edits. One
// finding covers a group of similar causes, such as the same cut for ten tenants, so the first
// cause usually represents the group.
#include "policy/change/loss_messages.hpp"

#include <algorithm>
#include <array>
#include <chrono>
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
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {
namespace {

// Maps a retention `field` of a generated tempo.yaml to the `key` from which it is generated, so
// that a hint can mention the key that the user edits. Throughout this file, `chart_or_kind` is the
// generator: a Helm chart, or a kind of tempo-operator resource. Sources: the values.yaml of
// Tempo's charts, and api/tempo/v1alpha1 of tempo-operator.
struct RetentionKey {
  std::string_view chart_or_kind;
  std::string_view field;
  std::string_view key;
  std::string_view location = "the chart's values";
  // This key sets the field for the backend workers alone, and overrides `key`.
  std::string_view worker_key = {};
};
constexpr auto retention_keys = std::to_array<RetentionKey>({
    {.chart_or_kind = "tempo",
     .field = "compactor.compaction.block_retention",
     .key = "tempo.retention"},
    {.chart_or_kind = "tempo",
     .field = "backend_worker.compaction.block_retention",
     .key = "tempo.retention",
     .worker_key = "tempo.backendWorker.compaction.block_retention"},
    {.chart_or_kind = "tempo-distributed",
     .field = "compactor.compaction.block_retention",
     .key = "compactor.config.compaction.block_retention"},
    {.chart_or_kind = "tempo-distributed",
     .field = "backend_worker.compaction.block_retention",
     .key = "backendScheduler.config.provider.compaction.compaction.block_retention",
     .worker_key = "backendWorker.config.compaction.block_retention"},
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

// A later change of a variable gets another `newValue` than the move into that variable. The
// variables that stand for tempo-operator's settings are not the user's, so nobody moves into them.
std::string format_unknown_value(const LossCause& cause) {
  if (cause.after->is_lifted()) return "value-" + short_digest(cause.after->text);
  const bool was_variable = cause.before->has_variable || cause.before->is_from_literal;
  if (!was_variable || !cause.after->has_variable || cause.declares_variable()) return "unknown";
  const std::string written = cause.after->as_written() ? *cause.after->as_written() : "";
  for (const std::string_view name : {operator_storage_variable, operator_duration_variable})
    if (written.find(name) != written.npos) return "unknown";
  return "variable-" + short_digest(written);
}

// Returns a phrase such as "tenants 'a', 'b', 'c' and 2 more". The causes that are about a single
// tenant must come first in `causes`.
std::string format_affected_tenants(std::span<const LossCause> causes) {
  if (causes.front().affects == LossCause::AffectedTenants::overrides_without_retention)
    return "tenants whose overrides set no retention";
  if (causes.front().affects == LossCause::AffectedTenants::all_without_retention)
    return "tenants without a retention of their own";
  const auto named_count = static_cast<std::size_t>(
      std::ranges::count(causes, LossCause::AffectedTenants::tenant, &LossCause::affects));
  std::vector<std::string> names;
  for (const LossCause& cause : causes.first(std::min(named_count, max_tenants_in_loss)))
    names.push_back(in_quotes(cause.tenant));
  if (names.empty()) return "tenants without overrides";
  std::string text = (named_count == 1 ? "tenant " : "tenants ") + joined(names);
  if (named_count > max_tenants_in_loss)
    text += " and " + std::to_string(named_count - max_tenants_in_loss) + " more";
  return named_count == causes.size() ? text : text + " and of tenants without overrides";
}

// Lists the affected tenants whose names may be printed. A name is withheld if it comes from a
// ConfigMap that the webhook fetched, which the sender of the request may have no right to read.
std::string format_printable_tenant_names(std::span<const LossCause> causes) {
  std::vector<LossCause> visible_causes;
  std::ranges::copy_if(causes, std::back_inserter(visible_causes),
                       [](const LossCause& cause) { return !cause.hidden.tenant; });
  if (visible_causes.empty()) return "some tenants";
  return format_affected_tenants(visible_causes) +
         (visible_causes.size() < causes.size() ? " and of others" : "");
}

// Returns the retention that all causes share, such as "14d". `side` picks the old or the new
// value. Returns "" if the retentions differ, are unknown, or must not be printed.
std::string format_shared_retention(std::span<const LossCause> causes,
                                    const Setting* LossCause::* side,
                                    bool LossCause::HiddenDetails::* is_hidden) {
  const Setting& first = *(causes.front().*side);
  const bool is_common = std::ranges::all_of(causes, [&](const LossCause& cause) {
    return !(cause.hidden.*is_hidden) && (cause.*side)->is_same(first);
  });
  return is_common && first.is_known() ? format_retention(first) : "";
}

// Returns a phrase such as " to 14d". Uses `fallback_label`, such as "the default", if `retention`
// is empty. Returns "" if both are empty.
std::string format_retention_phrase(const char* preposition, const std::string& retention,
                                    const std::string& fallback_label = {}) {
  const std::string& text = retention.empty() ? fallback_label : retention;
  return text.empty() ? "" : preposition + text;
}

// Returns `verb` as the consequence of a change, such as " would fall".
std::string would(const LossCause& cause, const char* verb) {
  return std::string(cause.is_confirmed ? " will " : " would ") + verb;
}

std::string describe_deleted_traces(const LossCause& cause, const std::string& new_retention) {
  const std::string fate = would(cause, "be deleted");
  if (new_retention.empty()) return "older traces" + fate;
  return (cause.after->number == 0 ? "all traces" : "traces older than " + new_retention) + fate;
}

// Returns whether tempo.yaml lowers the retention that tenants get unless they set their own.
bool is_cut_of_default(const LossCause& cause) {
  const bool is_only_tenant =
      cause.tenant == "single-tenant" && cause.before->origin != Setting::Origin::tenant;
  return cause.edited_tenant.empty() &&
         cause.affects != LossCause::AffectedTenants::overrides_without_retention &&
         (cause.tenant.empty() || is_only_tenant);
}

std::string retention_loss_message(std::span<const LossCause> causes) {
  const LossCause& cause = causes.front();
  // If a tenant's name must not be printed, its old retention is omitted too, because that would
  // reveal the tenant's overrides.
  const bool hides_tenant =
      std::ranges::any_of(causes, &LossCause::HiddenDetails::tenant, &LossCause::hidden);
  const std::string before =
      hides_tenant
          ? ""
          : format_shared_retention(causes, &LossCause::before, &LossCause::HiddenDetails::before);
  const std::string after =
      format_shared_retention(causes, &LossCause::after, &LossCause::HiddenDetails::after);
  const std::string from = format_retention_phrase(" from ", before);
  const std::string to = format_retention_phrase(" to ", after);
  const std::string tenants = format_printable_tenant_names(causes);
  const std::string subject = std::ranges::all_of(causes, is_cut_of_default)
                                  ? "the default retention"
                                  : "the retention of " + tenants;
  if (!cause.is_certain())
    return subject + would(cause, "change") + (hides_tenant ? "" : from + to);
  const std::string deleted = "; " + describe_deleted_traces(cause, after);
  const char* cut = causes.size() == 1 ? "cut its retention" : "cut their retention";
  if (std::ranges::all_of(causes, &LossCause::may_mention_removed_entry))
    return "removing " + tenants + would(cause, cut) + from +
           format_retention_phrase(" to ", after, "the default") + deleted;
  if (std::ranges::all_of(causes, &LossCause::may_mention_added_entry))
    return tenants + would(cause, "keep traces for ") + (after.empty() ? "" : after + ", ") +
           "less than the default" + format_retention_phrase(" of ", before);
  return subject + (cause.is_confirmed ? " falls" : " would fall") + from + to + deleted;
}

std::string multitenancy_loss_message(const LossCause& cause) {
  if (!cause.is_certain()) return "multitenancy may be switched";
  return cause.after->is_on() ? "multitenancy would be switched on; stored traces belong to the "
                                "tenant 'single-tenant'"
                              : "multitenancy would be switched off; the traces of all tenants "
                                "would become unreadable";
}

// The message and hint for a kind of cause whose wording is always the same.
struct FixedLossMessage {
  LossCause::Kind kind;
  const char* message;
  const char* hint;
  // The `newValue` of a suppression that confirms this loss, or null if that value depends on the
  // setting.
  const char* new_value = nullptr;
};

// In the hints, "blocks" are the files in which Tempo stores traces.
constexpr auto fixed_loss_messages = std::to_array<FixedLossMessage>({
    {.kind = LossCause::Kind::unseen_overrides,
     .message = "the tenants' overrides may change",
     .hint = "check that no tenant gets a shorter retention"},
    {.kind = LossCause::Kind::overrides_path,
     .message = "the path of the tenants' overrides would change",
     .hint = "keep the path, or compare both files with tempo-admission tenants --base"},
    {.kind = LossCause::Kind::new_secret,
     .message = "the storage comes from a variable, and the Secrets that may set it have changed",
     .hint = "check that it is still the same storage"},
    {.kind = LossCause::Kind::unshared_disks,
     .message = "Tempo leaves the backend 'local', and no longer reads the blocks there",
     .hint = "if its components share a volume, copy the blocks to the new storage"},
    {.kind = LossCause::Kind::bundled_store,
     .message =
         "the bundled MinIO would be dropped; its volume would be deleted with all stored traces",
     .hint = "move the blocks to an object store outside the release first; to keep the volume, "
             "annotate MinIO's claim with helm.sh/resource-policy=keep before you confirm",
     .new_value = "no-minio"},
    {.kind = LossCause::Kind::mount,
     .message = "the volume's mount would move, so Tempo would use another directory on it; stored "
                "traces would become unreadable",
     .hint = "keep the mountPath, or set a subPath that leads to the same directory"},
    {.kind = LossCause::Kind::claims,
     .message = "with fewer replicas, Kubernetes would delete a claim that holds traces",
     .hint = "set persistentVolumeClaimRetentionPolicy.whenScaled to Retain (in the tempo chart, "
             "set 'persistence.enableStatefulSetAutoDeletePVC' to false)"},
    {.kind = LossCause::Kind::config_file,
     .message = "tempo.yaml would be removed",
     .hint = "keep the key",
     .new_value = "no-tempo-yaml"},
});

const FixedLossMessage* find_fixed_loss_message(const LossCause& cause) {
  const auto* const row =
      std::ranges::find(fixed_loss_messages, cause.kind, &FixedLossMessage::kind);
  return row == fixed_loss_messages.end() ? nullptr : row;
}

// Returns the message for any cause other than a changed retention.
std::string non_retention_loss_message(const LossCause& cause) {
  const bool is_certain = cause.is_certain();
  const std::string field(cause.after->field);
  if (const FixedLossMessage* fixed = find_fixed_loss_message(cause)) return fixed->message;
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
        return "the storage" + would(cause, "move, because ") + field + " changes; stored traces" +
               would(cause, "become unreadable");
      if (field.empty() || cause.before->text == cause.after->text) return "the storage may move";
      return "the storage may move, because " + field + " changes";
  }
}

// Returns whether the user wrote the setting, rather than a chart. tempo.yaml may be merged from
// several sources, and `layer` is the source of this setting.
bool is_set_in_users_file(const Setting& setting) {
  return setting.layer != nullptr &&
         setting.layer->position_in_users_file(setting.position).known();
}

// Returns whether this program generated the setting from Helm values, and so has seen those
// values. Only such generated sources of tempo.yaml ("layers") have a `chart_tempo_version`.
bool is_rendered_from_helm_values(const Setting& setting) {
  return setting.layer != nullptr && setting.layer->chart_tempo_version.has_value();
}

// Returns whether the values seem to have the retention only where the chart read it before 3.0.0.
// `check` sees the values, and reports an ignored key itself.
bool has_left_retention_in_compactor(const LossCause& cause, std::string_view chart) {
  constexpr std::chrono::nanoseconds chart_default = std::chrono::hours(48);
  return chart == "tempo-distributed" && cause.before->field.starts_with("compactor.") &&
         cause.after->field.starts_with("backend_worker.") &&
         cause.after->number == chart_default.count() &&
         !is_rendered_from_helm_values(*cause.after);
}

// Returns the hint for a retention that is set outside the tenants' overrides.
std::string hint_for_global_retention(const LossCause& cause, std::string_view chart_or_kind,
                                      const std::string& value) {
  if (!cause.after->flag.empty())
    return "to keep them, set the flag -" + std::string(cause.after->flag) + " to " + value;
  // If the user wrote the retention, the hint says to change it in place. Recommending the chart's
  // usual key might not help, because a key such as tempo.structuredConfig overrides it.
  if (!chart_or_kind.empty() && is_set_in_users_file(*cause.after))
    return "to keep them, change this retention to " + value +
           (chart_or_kind == "TempoStack"
                ? " (spec.retention.global.traces, unless extraConfig has one)"
                : "");
  const auto key_row = std::ranges::find_if(retention_keys, [&](const RetentionKey& row) {
    return row.chart_or_kind == chart_or_kind && row.field == cause.after->field;
  });
  if (key_row == retention_keys.end()) {
    const std::string field(cause.after->field.empty() ? "the retention" : cause.after->field);
    return "to keep them, set " + field + " to " + value;
  }
  const bool is_for_workers = cause.needs_worker_key && !key_row->worker_key.empty();
  const std::string key = in_quotes(is_for_workers ? key_row->worker_key : key_row->key);
  if (has_left_retention_in_compactor(cause, chart_or_kind))
    return "chart 3 and later ignore 'compactor', so move its block_retention to " + key;
  return "to keep them, set " + key + " to " + value + " in " + std::string(key_row->location);
}

std::string hint_to_keep_retention(const LossCause& cause, std::string_view chart_or_kind) {
  // The hint cannot recommend Tempo 2's retention field, because Tempo 3 would not start with it.
  if (cause.is_only_in_tempo_2) return "Tempo 3 keeps them, so set app.kubernetes.io/version";
  // Another major version may read the retention from another field.
  if (cause.missing == unknown_default)
    return "set the retention where this version reads it, as its upgrade notes say";
  if (!cause.before->is_known()) return "check that the retention does not get shorter";
  if (cause.before->number == infinite_retention)
    return "to keep them, leave compaction disabled, or set a retention that covers them all";
  const auto value =
      format_in_largest_unit(static_cast<std::uint64_t>(cause.before->number), go_duration_units);
  if (chart_or_kind == "TempoStack" && !cause.edited_tenant.empty())
    return "to keep them, set 'spec.retention.perTenant." + std::string(cause.edited_tenant) +
           ".traces' to " + value + ", beside the tenant's limits";
  // The change removes the tenant's overrides. The hint says to keep all of them, and not only the
  // retention. Overrides with only a retention mean a rate limit of 0, so Tempo would refuse all of
  // the tenant's spans.
  if (cause.removes_overrides)
    return "to keep them, keep the tenant's overrides, with its limits, and set "
           "'compaction.block_retention' to " +
           value;
  if (!cause.edited_tenant.empty())
    return "to keep them, set 'compaction.block_retention' to " + value +
           (cause.edited_tenant == "*" ? " in the overrides of '*'" : " in the tenant's overrides");
  return hint_for_global_retention(cause, chart_or_kind, value);
}

std::string hint_to_keep_traces(const LossCause& cause, std::string_view chart_or_kind) {
  if (const FixedLossMessage* fixed = find_fixed_loss_message(cause)) return fixed->hint;
  switch (cause.kind) {
    case LossCause::Kind::retention:
      return hint_to_keep_retention(cause, chart_or_kind);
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

std::string format_tenants_command(std::string_view namespace_name) {
  return ShellCommand{"tempo-admission", "tenants", "--cluster", "-n", namespace_name}.text();
}

// Returns a hint on how to keep the traces, for a retention that must not be printed. The hint
// shows neither its value nor the field that sets it.
std::string hint_without_revealing_retention(const LossCause& cause, std::string_view chart_or_kind,
                                             std::string_view namespace_name) {
  if (cause.may_mention_removed_entry()) return "to keep them, keep the tenant's overrides";
  const std::string where_to_look = " (" + format_tenants_command(namespace_name) + " shows it)";
  if (!cause.edited_tenant.empty())
    return "to keep them, set compaction.block_retention in the tenant's overrides to " +
           std::string(cause.may_mention_added_entry() ? "the default" : "its current retention") +
           where_to_look;
  const std::string current = "the current retention" + where_to_look;
  return cause.hidden.after ? "keep " + current
                            : hint_for_global_retention(cause, chart_or_kind, current);
}

}  // namespace

std::string format_retention(const Setting& retention) {
  if (!retention.is_known()) return "unknown";
  if (retention.number == infinite_retention) return "unlimited";
  return format_in_largest_unit(static_cast<std::uint64_t>(retention.number),
                                display_duration_units);
}

std::optional<std::int64_t> retention_in(std::string_view text) {
  constexpr std::int64_t hours_per_day = 24;
  if (text == "unlimited") return infinite_retention;
  if (!text.ends_with('d')) return parse_go_duration(text);
  // Go durations have no days, so "14d" is parsed as "14h" and multiplied by 24.
  const auto hours = parse_go_duration(std::string(text.substr(0, text.size() - 1)) + 'h');
  if (!hours || *hours < 0 || *hours > infinite_retention / hours_per_day) return std::nullopt;
  return *hours * hours_per_day;
}

// Returns the new value of the cause's setting, such as "14d". A suppression with this `newValue`
// confirms the loss. A string such as a bucket's name may come from a credential, so only its
// digest is used.
std::string format_new_value_of_setting(const LossCause& cause) {
  const Setting& after = *cause.after;
  if (const FixedLossMessage* fixed = find_fixed_loss_message(cause); fixed && fixed->new_value)
    return fixed->new_value;
  if (!after.is_known()) return format_unknown_value(cause);
  if (cause.kind == LossCause::Kind::retention) return format_retention(after);
  if (cause.kind == LossCause::Kind::multitenancy)
    return after.is_on() ? "multitenant" : "single-tenant";
  if (cause.kind == LossCause::Kind::claims) return "replicas-" + std::to_string(after.number);
  if (cause.kind == LossCause::Kind::volume && after.text.empty()) return "no-volume";
  return (cause.kind == LossCause::Kind::overrides_path ? "path-" : "storage-") +
         short_digest(std::string(after.field) + after.text);
}

std::string format_new_storage_location(const LossCause& cause) {
  return cause.new_storage_location.empty() ? ""
                                            : "place-" + short_digest(cause.new_storage_location);
}

std::string new_value_for_confirmation(const LossCause& cause) {
  const bool storage_moves =
      cause.kind == LossCause::Kind::storage && !cause.new_storage_location.empty();
  // A digest of the bucket alone would confirm the move too, but with any prefix or endpoint. A
  // digest of the whole new location is narrower.
  return storage_moves ? format_new_storage_location(cause) : format_new_value_of_setting(cause);
}

// Returns the finding for a group of causes in the usual case, where names and values may be shown.
Diagnostic describe_loss(std::span<const LossCause> causes, std::string_view chart_or_kind) {
  const LossCause& cause = causes.front();
  const bool is_certain = cause.is_certain();
  std::string message = cause.kind == LossCause::Kind::retention
                            ? retention_loss_message(causes)
                            : non_retention_loss_message(cause);
  if (!is_certain && !cause.evidence.has(Evidence::advice))
    message.append("; traces may be lost: ").append(cause.missing);
  Diagnostic description =
      diagnostic(is_certain ? code::change_loses_traces : code::change_not_known, Position(),
                 std::move(message), hint_to_keep_traces(cause, chart_or_kind));
  description.from_policy = true;
  if (cause.had_no_volume) {
    description.message =
        "an enforcing webhook will ask you to confirm the new storage, because it cannot see that "
        "the old one has no volume";
    description.hint = "no lasting trace is lost, so confirm it when the webhook asks";
    description.detail = Detail::announces_refusal;
  }
  return description;
}

// Returns the finding for causes with a name or value that must not be printed, because it comes
// from a fetched ConfigMap. The message also leaves out why a loss is uncertain, because the reason
// may name a variable of that ConfigMap.
Diagnostic describe_loss_with_redactions(std::span<const LossCause> causes,
                                         std::string_view chart_or_kind,
                                         std::string_view namespace_name) {
  const LossCause& cause = causes.front();
  const bool is_retention = cause.kind == LossCause::Kind::retention;
  std::string message =
      is_retention ? retention_loss_message(causes) : non_retention_loss_message(cause);
  if (!cause.is_certain() && !cause.evidence.has(Evidence::advice))
    message += "; traces may be lost";
  // Only a hint about a retention quotes values, so any other cause gets its general hint.
  Diagnostic description = diagnostic(
      cause.is_certain() ? code::change_loses_traces : code::change_not_known, Position(),
      std::move(message),
      is_retention ? hint_without_revealing_retention(cause, chart_or_kind, namespace_name)
                   : hint_to_keep_traces(cause, /*chart_or_kind=*/std::string_view()));
  description.from_policy = true;
  return description;
}

Diagnostic describe_removal_of_fetched_entries(const LossCause& cause,
                                               std::string_view namespace_name) {
  const bool is_certain = cause.is_certain();
  // A confirmation has to name the entry "*", so its removal is no secret.
  const bool is_wildcard = cause.edited_tenant == "*";
  const std::string removed = is_wildcard ? "the entry '*'" : "entries";
  const std::string command = format_tenants_command(namespace_name);
  Diagnostic description = diagnostic(
      is_certain ? code::change_loses_traces : code::change_not_known, Position(),
      "this change removes " + removed + " from the stored overrides; " +
          (is_certain ? "a retention would fall, and older traces would be deleted"
                      : "traces may be lost"),
      is_wildcard ? "to keep them, put that entry back (" + command + " shows it)"
                  : "to keep them, put those entries back; to see which, compare your tenants "
                    "with those that " +
                        command + " lists");
  description.from_policy = true;
  return description;
}

// Returns the finding for a retention if one of Tempo's files is in a Kubernetes Secret. The
// finding shows no tenant and no duration at all.
Diagnostic describe_retention_loss_in_secret(const LossCause& cause) {
  const bool is_certain = cause.is_certain();
  Diagnostic description = diagnostic(
      is_certain ? code::change_loses_traces : code::change_not_known, Position(),
      is_certain ? "a retention would fall; older traces would be deleted"
                 : "a retention may get shorter; traces may be lost: " + std::string(cause.missing),
      "keep the old retention, which is not shown because it may be in a Secret; or confirm the "
      "change with a suppression that has this code, and the retentions as oldValue and newValue");
  description.from_policy = true;
  return description;
}

}  // namespace tempo_admission::policy
