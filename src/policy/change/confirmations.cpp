// A change that loses stored traces is refused until the user confirms it with an entry in the
// policy's suppressions, such as
//   {code: change/loses-traces, tenants: ["shop"], oldValue: "30d", newValue: "14d"}
// This file first matches such entries with causes, and then writes the entry that a refusal
// offers. A cause is one setting whose change loses traces, with its values `before` and `after`.
//
// A name or a value is "hidden" if the webhook knows it only from a ConfigMap that it fetched. Any
// pod can call the webhook, so an offered entry must not show anything hidden.
#include "policy/change/confirmations.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/change/loss_causes.hpp"
#include "policy/change/loss_messages.hpp"
#include "policy/change/losses.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

// Limits the total length of the tenant names in one suggested confirmation, because each string of
// a finding is truncated at 4 KiB.
constexpr std::size_t max_tenant_list_bytes = 3000;
// A suggested confirmation expires after this time.
constexpr std::chrono::days confirmation_lifetime{7};

// Returns whether the old and the new retention are both within the range that the suppression
// confirms. A suppression for "30d to 7d" also covers 30d to 14d, and 14d to 7d. One intended cut
// can take two such steps, because the overrides and tempo.yaml are written one after the other.
bool is_within_confirmed_range(const Suppression& entry, const LossCause& cause) {
  const auto lowest_confirmed = retention_in(entry.new_value);
  return cause.before->is_known() && lowest_confirmed && cause.after->number >= *lowest_confirmed &&
         retention_in(entry.old_value) >= cause.before->number;
}

bool has_known_new_retention(const LossCause& cause) {
  return cause.kind == LossCause::Kind::retention && cause.after->is_known();
}

// Returns whether `text` is one of the three accepted ways to write the value after the change.
bool matches_new_value(const std::string& text, const LossCause& cause) {
  // A retention may be a Go duration, such as "48h".
  if (has_known_new_retention(cause) && parse_go_duration(text) == cause.after->number) return true;
  // Any value may be spelled as in the suppression that the webhook suggests, such as "2d".
  if (text == new_value_for_confirmation(cause)) return true;
  // The suggested value can be a digest of several settings, such as a bucket and its prefix. A
  // value for only the setting that causes this loss is accepted too.
  return text == format_new_value_of_setting(cause);
}

// Returns whether the entry's `oldValue` and `newValue` match the change.
bool matches_old_and_new_value(const Suppression& entry, const LossCause& cause) {
  const bool confirms_range = !entry.old_value.empty();
  if (confirms_range)
    return has_known_new_retention(cause) && is_within_confirmed_range(entry, cause);
  const bool confirms_any_value = entry.new_value.empty();
  return confirms_any_value || matches_new_value(entry.new_value, cause);
}

// Returns whether the suppression's list of tenants covers the cause. `cause.tenant` is the tenant
// that loses traces, and `cause.edited_tenant` is the tenant whose overrides were edited. They can
// differ: "shop" can lose traces by an edit of the wildcard tenant "*". An edit of tempo.yaml has
// no edited tenant.
bool matches_affected_tenant(const Suppression& entry, const LossCause& cause) {
  const bool confirms_one_edit = !entry.new_value.empty();
  if (confirms_one_edit)
    return entry.tenants.empty() ? cause.edited_tenant.empty()
                                 : is_one_of(cause.edited_tenant, entry.tenants);
  // Without a `newValue`, the suppression permits any loss for the tenants that match its globs.
  // The name is truncated to bound the cost of matching.
  return entry.tenants.empty() ||
         matches_any(entry.tenants, cause.tenant.substr(0, max_tenant_bytes));
}

// Returns whether the suppression confirms that the setting becomes a variable, such as
// ${RETENTION}. When the ConfigMap is reviewed, the variable's value is not visible, so the user is
// told to confirm `newValue: unknown`. The workload then declares the variable, and the same
// suppression must still work, or the release would be left half applied.
bool confirms_change_to_variable(const Suppression& entry, const LossCause& cause) {
  return cause.declares_variable() && entry.code == code::change_not_known.code &&
         (entry.new_value == "unknown" || entry.new_value.starts_with("variable-"));
}

// Returns whether the entry matches the cause by its tenant, field and values.
bool confirms_loss_by_values(const Suppression& entry, const LossCause& cause) {
  if (!matches_affected_tenant(entry, cause) ||
      !(entry.paths.empty() || is_one_of(cause.after->field, entry.paths)))
    return false;
  // A move may be certain for the webhook and uncertain for `check`, so either code confirms it.
  const bool confirms_location = entry.new_value.starts_with("place-") &&
                                 entry.new_value == format_new_storage_location(cause);
  const bool has_code = entry.code == finding_code_of(cause) || cause.is_doubted;
  return (has_code && matches_old_and_new_value(entry, cause)) || confirms_location ||
         confirms_change_to_variable(entry, cause);
}

// Returns a `newValue` that identifies a change by a digest of the written contents, for use when
// the changed values cannot be quoted. Examples are "write-0123456789ab" and, for a workload,
// "rollout-0123456789ab".
std::string format_write_digest(const char* prefix, const std::string& digest) {
  constexpr std::size_t digits = 12;
  return prefix + digest.substr(0, digits);
}

// Returns whether the suppression identifies exactly this write by its digest.
bool confirms_loss_by_write_digest(const Suppression& entry, const LossCause& cause,
                                   const ChangeContext& context) {
  if (context.digest_of_write.empty() || entry.code != finding_code_of(cause)) return false;
  // Fast path: both digest formats contain a hyphen, so a value without one cannot match.
  if (entry.new_value.find('-') == std::string::npos) return false;
  // A "rollout-" digest cannot confirm a change of volumes, because it does not cover them. They
  // are left out so that all of Tempo's workloads have the same digest, and need only one
  // confirmation.
  const auto is_digest = [&](const char* prefix, const std::string& digest) {
    return !digest.empty() && entry.new_value == format_write_digest(prefix, digest);
  };
  const bool has_matching_digest =
      is_digest("write-", context.digest_of_write) ||
      is_digest("write-", context.digest_of_update) ||
      (is_digest("rollout-", context.digest_of_write) && !cause.is_about_volume());
  return has_matching_digest &&
         (entry.tenants.empty() || is_one_of(cause.edited_tenant, entry.tenants));
}

bool is_caused_by_entry_removal(const LossCause& cause, const ChangeContext& context) {
  return context.removals != nullptr && cause.removes_overrides &&
         (cause.tenant.empty() || cause.tenant == cause.edited_tenant);
}

// Returns whether the suppression has the digest that identifies this removal of a tenant's
// overrides.
bool confirms_loss_by_removal_digest(const Suppression& entry, const LossCause& cause,
                                     const ChangeContext& context) {
  return is_caused_by_entry_removal(cause, context) && entry.new_value.starts_with("removal-") &&
         entry.code == finding_code_of(cause) && is_one_of(cause.edited_tenant, entry.tenants) &&
         entry.new_value == context.removals->digest_for_removed_tenants(entry.tenants);
}

// Returns whether the suppression applies to this namespace, ConfigMap and Helm release. Each is
// compared only if both the suppression and the context specify it.
bool matches_namespace_object_and_release(const Suppression& entry, const ChangeContext& context) {
  const bool is_for_namespace = entry.namespaces.empty() || context.namespace_name.empty() ||
                                matches_any(entry.namespaces, context.namespace_name);
  const bool is_for_object = entry.config_map.empty() || context.config_map.empty() ||
                             entry.config_map == context.config_map;
  const bool is_for_release =
      entry.release.empty() || context.release.empty() || entry.release == context.release;
  return is_for_namespace && is_for_object && is_for_release;
}

// Returns whether the entry confirms the cause, whether or not it has expired.
bool confirms_loss_cause(const Suppression& entry, const LossCause& cause,
                         const ChangeContext& context) {
  return entry.code.starts_with("change/") &&
         matches_namespace_object_and_release(entry, context) &&
         (confirms_loss_by_values(entry, cause) ||
          confirms_loss_by_write_digest(entry, cause, context) ||
          confirms_loss_by_removal_digest(entry, cause, context));
}

// Lists the tenants whose overrides were edited in `entry.tenants`, except names that must not be
// printed. Returns how many further names did not fit into the list.
std::size_t add_edited_tenants_to_confirmation(std::span<const LossCause> causes,
                                               Suppression& entry) {
  std::size_t bytes = 0;
  std::size_t omitted_count = 0;
  for (const LossCause& cause : causes) {
    if (cause.edited_tenant.empty() || is_edited_tenant_name_hidden(cause)) continue;
    bytes += cause.edited_tenant.size() + std::string_view(R"("", )").size();
    if (bytes <= max_tenant_list_bytes)
      entry.tenants.emplace_back(cause.edited_tenant);
    else
      ++omitted_count;
  }
  return omitted_count;
}

// Sets the suppression's `newValue`. For a certain cut of a retention, also sets `oldValue`,
// provided that the old retention may be printed.
void add_values_to_confirmation(std::span<const LossCause> causes, Suppression& entry) {
  const LossCause& first_cause = causes.front();
  const auto hides_old_value = [](const LossCause& cause) { return cause.hidden.before; };
  entry.new_value = new_value_for_confirmation(first_cause);
  if (first_cause.kind == LossCause::Kind::retention && first_cause.is_certain() &&
      std::ranges::none_of(causes, hides_old_value))
    entry.old_value = format_retention(*first_cause.before);
}

// Restricts the confirmation to the one field of tempo.yaml that changes. Otherwise a new value
// such as "14d" or "unknown" would also confirm changes of other fields.
void restrict_confirmation_to_field(std::span<const LossCause> causes, Suppression& entry) {
  const LossCause& first_cause = causes.front();
  const auto has_same_field = [&](const LossCause& cause) {
    return cause.after->field == first_cause.after->field;
  };
  const bool is_in_one_field = entry.tenants.empty() && !first_cause.after->field.empty() &&
                               std::ranges::all_of(causes, has_same_field);
  const bool value_fits_other_fields =
      first_cause.kind == LossCause::Kind::retention || !first_cause.after->is_known();
  if (is_in_one_field && value_fits_other_fields)
    entry.paths = {std::string(first_cause.after->field)};
}

// Returns the names as a JSON list, which is valid YAML whatever characters they contain.
std::string format_json_string_list(const std::vector<std::string>& names) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_list();
  for (const std::string& name : names) json.item(name);
  json.end_list();
  return out.take();
}

std::string format_confirmation_as_policy_yaml(const Suppression& entry) {
  std::string text = "- {code: " + entry.code;
  if (!entry.namespaces.empty())
    text += ", namespaces: " + format_json_string_list(entry.namespaces);
  if (!entry.release.empty()) text += ", release: \"" + entry.release + '"';
  if (!entry.config_map.empty()) text += ", configMap: \"" + entry.config_map + '"';
  if (!entry.tenants.empty()) text += ", tenants: " + format_json_string_list(entry.tenants);
  if (!entry.paths.empty()) text += ", path: " + entry.paths.front();
  if (!entry.old_value.empty()) text += ", oldValue: \"" + entry.old_value + '"';
  text += ", newValue: \"" + entry.new_value + '"';
  if (entry.until) text += ", until: \"" + text_of_day(*entry.until) + '"';
  return text + ", reason: intended}";
}

// Formats the confirmation as KEY=VALUE pairs, for the ConfigMap in which a namespace's owners can
// confirm a loss without editing the policy. Returns "" if the confirmation has no expiry date, or
// if a tenant's name would need quotes.
std::string format_confirmation_as_key_value_pairs(const Suppression& entry) {
  const auto is_plain = [](char c) {
    return is_letter_or_digit(c) || std::string_view("!-_.*()").find(c) != std::string_view::npos;
  };
  if (!entry.until || !std::ranges::all_of(joined(entry.tenants, ""), is_plain)) return {};
  std::string text = "code=" + entry.code;
  for (const auto& [key, value] : {std::pair{"release", entry.release},
                                   {"configMap", entry.config_map},
                                   {"tenants", joined(entry.tenants, ",")},
                                   {"path", joined(entry.paths)},
                                   {"oldValue", entry.old_value},
                                   {"newValue", entry.new_value},
                                   {"until", text_of_day(*entry.until)}})
    if (!value.empty()) text.append(" ").append(key).append("=").append(value);
  return text;
}

}  // namespace

std::string suppression_to_lift(std::string_view code, std::string_view namespace_name,
                                std::string_view path) {
  std::string text = "- {code: " + std::string(code);
  if (!namespace_name.empty())
    text += ", namespaces: " + format_json_string_list({std::string(namespace_name)});
  const std::string quoted = format_json_string_list({std::string(path.empty() ? "PATH" : path)});
  return text + ", path: " + quoted.substr(1, quoted.size() - 2) +
         ", reason: this Tempo accepts it}" +
         (path.empty() ? "  # PATH is a flag, or a field such as server.log_level" : "");
}

const Suppression* find_confirmation(const LossCause& cause, const Model& model,
                                     const ChangeContext& context) {
  for (const Suppression& entry : model.suppressions)
    if (!entry.has_expired(context.now) && confirms_loss_cause(entry, cause, context))
      return &entry;
  return nullptr;
}

std::size_t count_expired_confirmations(const LossCause& cause, const Model& model,
                                        const ChangeContext& context) {
  return static_cast<std::size_t>(std::ranges::count_if(
      model.ignored_confirmations.expired,
      [&](const Suppression& entry) { return confirms_loss_cause(entry, cause, context); }));
}

void attach_suggested_confirmation(std::span<const LossCause> causes, ConfirmationStyle style,
                                   const ChangeContext& context, Finding& finding) {
  Suppression entry;
  // The webhook sees the real files, and will have no doubt.
  entry.code =
      causes.front().is_doubted ? code::change_loses_traces.code : finding_code_of(causes.front());
  if (!context.namespace_name.empty()) entry.namespaces = {std::string(context.namespace_name)};
  if (kube::is_dns_subdomain(context.config_map)) entry.config_map = context.config_map;
  entry.release = context.release;
  if (context.now)
    entry.until = std::chrono::floor<std::chrono::days>(*context.now) + confirmation_lifetime;
  const std::size_t omitted_count = add_edited_tenants_to_confirmation(causes, entry);
  // A removal is confirmed by a digest of the removed overrides, but only if the request itself
  // contains them. The digest of fetched overrides would let anybody guess their values.
  const auto is_visible_removal = [&](const LossCause& cause) {
    return is_caused_by_entry_removal(cause, context) && !is_edited_tenant_name_hidden(cause) &&
           !context.has_fetched_entries;
  };
  if (style == ConfirmationStyle::by_values) {
    add_values_to_confirmation(causes, entry);
    restrict_confirmation_to_field(causes, entry);
  } else if (std::ranges::all_of(causes, is_visible_removal)) {
    entry.new_value = context.removals->digest_for_removed_tenants(entry.tenants);
  } else if (context.has_fetched_entries) {
    // This entry may name no tenant, so it must not cover those that are stored later.
    entry.new_value = format_write_digest("write-", context.digest_of_update);
  } else {
    const bool is_workload_change = causes.front().evidence.has(Evidence::workload);
    entry.new_value =
        format_write_digest(is_workload_change ? "rollout-" : "write-", context.digest_of_write);
  }
  finding.loss.owners_entry = format_confirmation_as_key_value_pairs(entry);
  finding.loss.confirmation = format_confirmation_as_policy_yaml(entry);
  if (omitted_count > 0)
    finding.loss.confirmation +=
        "  # the next run prints an entry for " + counted(omitted_count, "other tenant");
}

}  // namespace tempo_admission::policy
