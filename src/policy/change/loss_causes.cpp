// This file compares Tempo's retention and storage before and after a change. It lists each way in
// which traces may be lost, such as a shorter retention or another bucket, as a LossCause.
//
// Each compared value is a Setting, with a `text` or a `number`. A value can be unknown, as for
// ${BUCKET}, and the loss is then uncertain. In both a Setting and a LossCause, the member
// `missing` holds the reason for the uncertainty.
//
// A loss is uncertain, and is reported as change/not-known, mainly in these cases:
// - A setting becomes a variable, its variable changes to an unknown value, or it comes from Helm
//   values that were not read.
// - Only one of Tempo's two files is known, or the path of the overrides file changes.
// - The storage gets a new endpoint, volume or storage class, which may hold the old traces.
// - A Tempo 2 backend worker gets a shorter retention, and it is not known whether one runs.
// `check` also reports that code for an unknown chart version, an installation that disappears, and
// a relevant line that changes in a template or an encrypted file.
//
// A shorter retention counts even in a file that Tempo cannot load. It takes effect when a later
// update repairs the file, and that update would show no change of the retention. For the same
// reason, removing tempo.yaml is a possible loss: the next file would be compared with nothing.
//
// A "block" is one tenant's part of the overrides file. A tenant without a block uses the block
// "*", or else the tenants' defaults in tempo.yaml.
#include "policy/change/loss_causes.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/endpoints.hpp"
#include "policy/change/env_sources.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/base/container_directory.hpp"
#include "tempo_admission/policy/evidence.hpp"

namespace tempo_admission::policy {
namespace {

using Kind = LossCause::Kind;

// Returns why one of the two values is unknown, or "" if both are known.
std::string_view reason_value_is_unknown(const Setting& before, const Setting& after) {
  return after.is_known() ? before.missing : after.missing;
}

// Returns the possible or certain loss from a changed setting. Some changes can never be proved
// harmless, because the webhook cannot see a variable's value, or the data at an endpoint or on a
// volume. Those changes are refused like certain losses.
LossCause cause_for_changed_setting(Kind kind, const Setting& before, const Setting& after) {
  LossCause cause{.kind = kind,
                  .before = &before,
                  .after = &after,
                  .missing = reason_value_is_unknown(before, after)};
  const auto is_opaque = [](const Setting& value) {
    return value.has_variable || value.is_lifted();
  };
  if (is_opaque(before) || is_opaque(after) || kind == Kind::endpoint || kind == Kind::volume)
    cause.evidence.add(Evidence::unverifiable);
  return cause;
}

// Turns the cause into a possible loss, and records why it is not certain.
void mark_uncertain(LossCause& cause, std::string_view reason) {
  cause.missing = reason;
}

bool is_known_to_be_unset(const Setting& setting) {
  return setting.is_known() && setting.text.empty();
}

// Returns whether both settings are the path of the backend "local", and name one directory. The
// settings themselves keep the user's spelling, because confirmations contain a digest of it.
bool is_same_local_directory(const Setting& before, const Setting& after) {
  return before.field == "storage.trace.local.path" && before.is_known() && after.is_known() &&
         is_same_directory(before.text, after.text);
}

// Returns the setting's value, or "$" if the value is unknown or comes from a variable. Even a
// resolved variable gives "$", so that the review of a workload gets the same text as the review of
// its ConfigMap, which cannot resolve variables.
std::string_view text_without_variables(const Setting& setting) {
  const bool is_resolved_variable = setting.is_from_literal;
  if (!setting.is_known() || is_resolved_variable) return "$";
  return setting.text;
}

// A storage location is only hashed, so its format is arbitrary. Changing it would invalidate
// existing confirmations.
constexpr const char* same_backend_marker = "in";

std::string location_line(const Setting& setting) {
  return std::string(setting.field).append("=").append(text_without_variables(setting)) + '\n';
}

// Compares two retentions, whose `number` is their length in nanoseconds.
bool may_retention_get_shorter(const Setting& before, const Setting& after) {
  if (before.is_known() && after.is_known()) return after.number < before.number;
  const bool is_now_unlimited = after.is_known() && after.number == infinite_retention;
  const bool was_zero = before.is_known() && before.number == 0;
  return !before.is_same(after) && !is_now_unlimited && !was_zero;
}

bool have_same_block_retention(const TenantBlock* before, const TenantBlock* after) {
  if (before == nullptr || after == nullptr) return before == nullptr && after == nullptr;
  if (!before->retention || !after->retention) return !before->retention && !after->retention;
  return before->retention->is_same(*after->retention);
}

// Returns the tenant name that sorts first in either list. Both lists are sorted, and at least one
// is not empty.
std::string_view first_tenant_name_in_sort_order(std::span<const TenantBlock> old_blocks,
                                                 std::span<const TenantBlock> new_blocks) {
  if (old_blocks.empty()) return new_blocks.front().tenant;
  if (new_blocks.empty()) return old_blocks.front().tenant;
  return std::min(old_blocks.front().tenant, new_blocks.front().tenant);
}

// Removes and returns the first element of `blocks` if it holds this tenant's overrides. Returns
// null otherwise.
const TenantBlock* pop_tenant_block(std::string_view tenant, std::span<const TenantBlock>& blocks) {
  if (blocks.empty() || blocks.front().tenant != tenant) return nullptr;
  const TenantBlock* first = &blocks.front();
  blocks = blocks.subspan(1);
  return first;
}

// Compares Tempo's settings before and after a change, and collects the ways in which traces are
// lost. It borrows both sets of settings.
class LossCauseFinder {
 public:
  LossCauseFinder(const RetentionAndStorage& before, const RetentionAndStorage& after,
                  std::string_view namespace_name)
      : before_(before), after_(after), namespace_name_(namespace_name) {}

  std::vector<LossCause> find_causes() && {
    compare_storage();
    const bool storage_certainly_moves =
        !causes_.empty() && causes_[0].kind == Kind::storage && causes_[0].is_certain();
    if (storage_certainly_moves) causes_[0].new_storage_location = new_storage_location();
    if (storage_certainly_moves && keeps_directory_on_volume()) {
      // The files are the same, but the webhook sees the path and the mount in separate writes.
      mark_uncertain(causes_[0], "the mount moves too, and both must take effect together");
      causes_[0].evidence.add(Evidence::unverifiable);
    }
    if (new_secret_) causes_.push_back(*new_secret_);
    if (!before_.multitenancy.is_same(after_.multitenancy))
      causes_.push_back(
          cause_for_changed_setting(Kind::multitenancy, before_.multitenancy, after_.multitenancy));
    compare_tenant_ids();
    compare_retentions();
    for (LossCause& cause : causes_)
      if (cause.is_certain() && rests_on_unknown_default(cause)) {
        mark_uncertain(cause, unknown_default);
        cause.evidence.add(Evidence::unverifiable);
      }
    return std::move(causes_);
  }

 private:
  [[nodiscard]] bool rests_on_unknown_default(const LossCause& cause) const {
    return (before_.is_of_unknown_major && cause.before->origin == Setting::Origin::builtin) ||
           (after_.is_of_unknown_major && cause.after->origin == Setting::Origin::builtin);
  }

  // Adds a cause if the setting changes, and returns whether it did so.
  bool add_cause_if_setting_changed(Kind kind, const Setting& before, const Setting& after) {
    if (before.is_same(after)) return false;
    causes_.push_back(cause_for_changed_setting(kind, before, after));
    return true;
  }

  // Does the same for a setting of the storage, but only notes it if its sole change is a new
  // Secret in `envFrom`. The comparison then goes on, so that this hides no other change.
  bool add_cause_if_storage_changed(Kind kind, const Setting& before, const Setting& after) {
    if (before.is_same(after) || !before.has_variable || !after.has_variable ||
        before.text_without_env_from != after.text_without_env_from ||
        !only_adds_or_renames_secrets(before_.env_from, after_.env_from))
      return add_cause_if_setting_changed(kind, before, after);
    new_secret_.emplace(cause_for_changed_setting(kind, before, after))
        .lower_to_warning(Kind::new_secret);
    return false;
  }

  // Compares the backend, such as S3, and then the address within the backend. If both are
  // unchanged, the object store or volume that serves that address may still change.
  void compare_storage() {
    if (is_known_to_be_unset(before_.backend) || has_impossible_bucket(before_)) return;
    // Traces in the container's own file system vanish with their pod anyway.
    if (before_.has_no_volume) return;
    if (add_cause_if_backend_changed() || before_.address.empty() ||
        add_cause_if_storage_address_changed())
      return;
    compare_object_store();
    compare_volumes();
  }

  bool add_cause_if_backend_changed() {
    if (!add_cause_if_storage_changed(Kind::storage, before_.backend, after_.backend)) return false;
    // Removing the backend counts as a possible loss. Otherwise a user could move the storage
    // unnoticed in two writes: remove the backend, and then set another as if it were the first.
    if (is_known_to_be_unset(after_.backend)) {
      mark_uncertain(causes_.back(), "no backend is set");
      causes_.back().evidence.add(Evidence::unverifiable);
    }
    return true;
  }

  // Adds a cause if the storage address changes, and returns whether it did so. The address is a
  // local path, or a bucket with further settings such as a prefix. Once a bucket is set, even
  // adding a prefix moves the storage. Until then, empty settings can be filled in without a loss.
  bool add_cause_if_storage_address_changed() {
    const bool had_no_bucket = is_known_to_be_unset(before_.address.front());
    for (std::size_t i = 0; i < std::min(before_.address.size(), after_.address.size()); ++i) {
      if (had_no_bucket && is_known_to_be_unset(before_.address[i])) continue;
      if (is_same_local_directory(before_.address[i], after_.address[i])) continue;
      if (add_cause_if_storage_changed(Kind::storage, before_.address[i], after_.address[i]))
        return true;
    }
    return false;
  }

  // Returns a string that identifies the new storage location, with FIELD=VALUE for each changed
  // setting. A user confirms an intended move with a digest of this string.
  [[nodiscard]] std::string new_storage_location() const {
    const bool keeps_backend = before_.backend.is_same(after_.backend);
    std::string location = keeps_backend ? same_backend_marker : after_.backend.text;
    const auto add_to_location = [&](const Setting* old_setting, const Setting& new_setting) {
      if (keeps_backend && old_setting != nullptr && old_setting->is_same(new_setting)) return;
      location += location_line(new_setting);
    };
    for (std::size_t i = 0; i < after_.address.size(); ++i)
      add_to_location(i < before_.address.size() ? &before_.address[i] : nullptr,
                      after_.address[i]);
    add_to_location(&before_.endpoint, after_.endpoint);
    return location;
  }

  // Returns whether the endpoint refers to a different host after the change. Fixing an endpoint
  // with which Tempo could not start does not count.
  [[nodiscard]] bool changes_endpoint_host() const {
    return !has_unusable_endpoint(before_) && normalized_endpoint(before_, namespace_name_) !=
                                                  normalized_endpoint(after_, namespace_name_);
  }

  // Adds a cause if the endpoint changes, or if the bundled store is removed. A bundled store is an
  // object store that is installed together with Tempo, such as MinIO.
  void compare_object_store() {
    if (!before_.bundled_store.empty() && after_.bundled_store.empty()) {
      causes_.push_back(
          {.kind = Kind::bundled_store, .before = &before_.backend, .after = &after_.backend});
    } else if (changes_endpoint_host() &&
               add_cause_if_storage_changed(Kind::endpoint, before_.endpoint, after_.endpoint)) {
      const bool knows_both_endpoints = causes_.back().is_certain();
      if (knows_both_endpoints)
        mark_uncertain(causes_.back(), "the new endpoint may or may not lead to the same store");
    }
  }

  // A StatefulSet has one PersistentVolumeClaim for each replica. With `whenScaled: Delete`, a
  // scale-down deletes the claims of the removed pods, and the traces on them.
  [[nodiscard]] bool scale_down_deletes_claims() const {
    return after_.deletes_claims_on_scale_down && after_.claims.number < before_.claims.number;
  }

  [[nodiscard]] bool keeps_directory_on_volume() const {
    return !before_.directory_on_volume.empty() &&
           before_.directory_on_volume == after_.directory_on_volume;
  }

  // Adds a cause if the same volume is mounted higher or deeper. If the path has just moved with
  // the mount, the webhook already sees the new path on both sides. So the confirmation of that
  // path is accepted here too.
  void add_cause_if_mount_moved() {
    if (before_.directory_on_volume.empty() || after_.directory_on_volume.empty() ||
        !add_cause_if_setting_changed(Kind::mount, before_.mount, after_.mount))
      return;
    causes_.back().new_storage_location =
        same_backend_marker + location_line(after_.address.front());
  }

  // Compares the volume that holds the traces of the backend "local". Other backends have no
  // volume.
  void compare_volumes() {
    const bool had_volume = !before_.volume.text.empty();
    if (!had_volume) return;
    if (scale_down_deletes_claims())
      causes_.push_back(cause_for_changed_setting(Kind::claims, before_.claims, after_.claims));
    const bool moves = !keeps_directory_on_volume();
    if (moves && before_.volume.is_same(after_.volume)) add_cause_if_mount_moved();
    if (moves && add_cause_if_setting_changed(Kind::volume, before_.volume, after_.volume)) {
      const bool has_new_volume = !after_.volume.text.empty();
      if (has_new_volume)
        mark_uncertain(causes_.back(), "the new volume may or may not have the same files");
    } else if (before_.storage_class && after_.storage_class &&
               add_cause_if_setting_changed(Kind::volume, *before_.storage_class,
                                            *after_.storage_class)) {
      mark_uncertain(
          causes_.back(),
          "a claim cannot change its storage class, so the change is refused or the claim is "
          "replaced");
    }
  }

  // A gateway may replace each tenant's name with an ID, under which Tempo stores the traces. When
  // a name gets a new ID, its old traces stay readable only if another name has the old ID.
  void compare_tenant_ids() {
    std::set<std::string_view> reachable_ids;
    for (const auto& [name, id] : after_.tenant_ids) reachable_ids.insert(id.text);
    for (const auto& [name, id] : before_.tenant_ids) {
      if (!after_.tenant_ids.contains(name) || reachable_ids.contains(id.text)) continue;
      causes_.push_back(cause_for_changed_setting(Kind::tenant_id, id, after_.tenant_ids.at(name)));
      causes_.back().tenant = name;
    }
  }

  // Compares the retentions of all tenants. Without multitenancy, all traces belong to one tenant.
  // Source: pkg/util/auth.go of Tempo.
  void compare_retentions() {
    if (before_.multitenancy.is_known() && !before_.multitenancy.is_on()) {
      constexpr std::string_view only_tenant = "single-tenant";
      compare_tenant_retention(only_tenant, before_.find_tenant_block(only_tenant),
                               after_.find_tenant_block(only_tenant));
    } else {
      compare_retention_of_tenants_with_overrides();
      constexpr std::string_view all_other_tenants;
      compare_tenant_retention(all_other_tenants, /*old_block=*/nullptr, /*new_block=*/nullptr);
    }
    add_causes_for_unread_overrides();
    compare_retention_of_idle_compactor_or_worker();
    for (LossCause& cause : causes_)
      cause.needs_worker_key = before_.has_own_worker_retention ||
                               after_.has_own_worker_retention ||
                               cause.after->origin == Setting::Origin::builtin;
  }

  // Returns whether an existing cause already points to this Setting object.
  [[nodiscard]] bool is_reported(const Setting& after) const {
    return std::ranges::find(causes_, &after, &LossCause::after) != causes_.end();
  }

  // Compares the retention of the module that is presumed to be idle, in case it does run. Old
  // traces are deleted by either the compactor or the backend worker, and tempo.yaml can set a
  // retention for each. Without the pod's flags, it is only a guess which of the two runs.
  void compare_retention_of_idle_compactor_or_worker() {
    const bool was_module_guessed = before_.may_idle_module_run;
    if (!was_module_guessed) return;
    const Setting& old_retention = *before_.idle_module_retention;
    const bool is_module_still_guessed = after_.may_idle_module_run;
    const Setting& retention_of_running_module = after_.of_process;
    const Setting& new_retention =
        is_module_still_guessed ? *after_.idle_module_retention : retention_of_running_module;
    if (!may_retention_get_shorter(old_retention, new_retention) || is_reported(new_retention))
      return;
    causes_.push_back(cause_for_changed_setting(Kind::retention, old_retention, new_retention));
    mark_uncertain(causes_.back(), "it is not known whether backend workers run");
  }

  // Compares the retention of each tenant that has overrides before or after the change. Both lists
  // are sorted by name, so they are walked together as in a merge.
  void compare_retention_of_tenants_with_overrides() {
    std::span<const TenantBlock> old_blocks = before_.blocks;
    std::span<const TenantBlock> new_blocks = after_.blocks;
    while (!old_blocks.empty() || !new_blocks.empty()) {
      const std::string_view name = first_tenant_name_in_sort_order(old_blocks, new_blocks);
      const TenantBlock* old_block = pop_tenant_block(name, old_blocks);
      const TenantBlock* new_block = pop_tenant_block(name, new_blocks);
      if (name != "*") compare_tenant_retention(name, old_block, new_block);
    }
  }

  // Returns whether the change adds overrides for a tenant that had none. Returns false if the path
  // of the overrides file changes, because existing overrides would then look new too. Also returns
  // false for "single-tenant", the only tenant without multitenancy.
  [[nodiscard]] bool adds_first_overrides_for_tenant(const TenantBlock* old_block,
                                                     const TenantBlock* new_block) const {
    return old_block == nullptr && new_block != nullptr && new_block->tenant != "single-tenant" &&
           before_.overrides_path.is_same(after_.overrides_path);
  }

  // Adds a cause if the tenant's retention may get shorter. An empty name means all tenants that
  // have no overrides before or after the change.
  void compare_tenant_retention(std::string_view name, const TenantBlock* old_block,
                                const TenantBlock* new_block) {
    const Setting& before = before_.retention_for_tenant_entry(old_block);
    const Setting& after = after_.retention_for_tenant_entry(new_block);
    // If a gateway replaces this name with an ID, no traces are stored under the name.
    if (!may_retention_get_shorter(before, after) ||
        before_.tenant_names_replaced_by_gateway.contains(std::string(name)))
      return;
    LossCause& cause =
        causes_.emplace_back(cause_for_changed_setting(Kind::retention, before, after));
    cause.affects = name.empty() ? LossCause::AffectedTenants::without_overrides
                                 : LossCause::AffectedTenants::tenant;
    cause.tenant = name;
    // Find the edit that caused the loss: an edit of the tenant's own overrides, or of the wildcard
    // "*" if the tenant has no overrides.
    const TenantBlock* wildcard = after_.find_tenant_block("*");
    if (!have_same_block_retention(old_block, new_block))
      cause.edited_tenant = name;
    else if (new_block == nullptr &&
             !have_same_block_retention(before_.find_tenant_block("*"), wildcard))
      cause.edited_tenant = "*";
    cause.removes_overrides =
        !cause.edited_tenant.empty() && after_.find_tenant_block(cause.edited_tenant) == nullptr;
    cause.adds_overrides = adds_first_overrides_for_tenant(old_block, new_block);
    if (const TenantBlock* applied_block = new_block != nullptr ? new_block : wildcard)
      cause.block_position = applied_block->position;
  }

  // Adds the possible losses of tenants whose overrides could not be read, as when the overrides
  // file is in another ConfigMap.
  void add_causes_for_unread_overrides() {
    // These settings hold the path of the unread overrides file. If the path changes, the new file
    // may have any retentions.
    const Setting& old_unseen_file = before_.unknown_tenants;
    const Setting& new_unseen_file = after_.unknown_tenants;
    if (add_cause_if_setting_changed(Kind::unseen_overrides, old_unseen_file, new_unseen_file))
      return;
    const std::string_view unread_reason = new_unseen_file.missing;
    const bool sees_all_blocks = unread_reason.empty();
    if (sees_all_blocks) return;

    // The unread file may have a tenant whose overrides set no retention. Such a tenant inherits
    // nothing from "*" or from the defaults, and gets the retention of the compactor or backend
    // worker. So that retention is compared too.
    const TenantBlock without_retention;
    const Setting& before = before_.retention_for_tenant_entry(&without_retention);
    const Setting& after = after_.retention_for_tenant_entry(&without_retention);
    if (!may_retention_get_shorter(before, after) || is_reported(after)) return;
    LossCause& cause =
        causes_.emplace_back(cause_for_changed_setting(Kind::retention, before, after));
    cause.affects = LossCause::AffectedTenants::overrides_without_retention;
    mark_uncertain(cause, unread_reason);
  }

  const RetentionAndStorage& before_;
  const RetentionAndStorage& after_;
  std::string_view namespace_name_;
  std::vector<LossCause> causes_;
  std::optional<LossCause> new_secret_;
};

// A cause's subject is its kind and the tenants that it affects, such as "the retention of shop".
std::set<LossCause::Subject> affected_settings_and_tenants(const std::vector<LossCause>& causes) {
  std::set<LossCause::Subject> subjects;
  for (const LossCause& cause : causes) subjects.insert(cause.subject());
  return subjects;
}

// Returns whether the cause is a cut of the default retention in tempo.yaml.
bool is_default_retention_cut(const LossCause& cause) {
  const bool affects_tenants_without_block =
      cause.affects == LossCause::AffectedTenants::without_overrides;
  const bool is_caused_by_block = !cause.edited_tenant.empty();
  return affects_tenants_without_block && !is_caused_by_block;
}

}  // namespace

std::vector<LossCause> find_loss_causes(const RetentionAndStorage& before,
                                        const RetentionAndStorage& after,
                                        std::string_view namespace_name) {
  return LossCauseFinder(before, after, namespace_name).find_causes();
}

// Merges the results of two comparisons: of the reviewed ConfigMap `alone`, and of that ConfigMap
// `together` with its neighbour, the ConfigMap that holds Tempo's other file.
std::vector<LossCause> merge_single_and_both_file_causes(std::vector<LossCause> alone,
                                                         const std::vector<LossCause>& together) {
  // First drop the causes that the neighbour's contents supersede.
  const auto subjects_together = affected_settings_and_tenants(together);
  std::erase_if(alone, [&](const LossCause& cause) {
    if (!cause.is_about_retention()) return false;
    // An uncertain loss of retention is decided by the comparison that saw both files.
    if (!cause.is_certain()) return true;
    // If both files together show no loss from a shorter default, no tenant uses that default.
    // A later edit of the neighbour that makes the loss real is refused in its own review.
    return is_default_retention_cut(cause) && !subjects_together.contains(cause.subject());
  });

  // Then add the causes that only the neighbour reveals.
  const auto subjects_alone = affected_settings_and_tenants(alone);
  for (const LossCause& cause : together)
    if (!subjects_alone.contains(cause.subject()))
      alone.emplace_back(cause).evidence.add(Evidence::neighbour);
  return alone;
}

}  // namespace tempo_admission::policy
