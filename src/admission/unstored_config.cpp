// Helm writes a new tempo.yaml to its ConfigMap, and then puts the file's checksum on the
// workload's pods to restart them. If the ConfigMap is refused, the new file stays "unstored", and
// the pods would restart on the old file. This code notices that the checksum does not fit the
// stored file.
//
// Throughout, `rollout` is the review of the workload, and `config_map` is the ConfigMap with
// tempo.yaml as the cluster has it now.
#include "admission/unstored_config.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

#include "admission/config_checksum.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/managed_fields.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"

namespace tempo_admission::admission {
namespace {

// With this annotation on the workload or its pods, a user turns the check off for one checksum.
constexpr std::string_view allowing_annotation = "tempo-admission.io/allow-checksum";

// Returns the value of `allowing_annotation` that lets this checksum pass. The prefix makes it a
// string to YAML, whatever the digits are.
std::string allowing_value_for(std::string_view checksum) {
  constexpr std::size_t digits = 12;
  return "sha-" + std::string(checksum.substr(0, digits));
}

bool is_allowed_by(const kube::Object& workload, std::string_view checksum) {
  const std::string allowing_value = allowing_value_for(checksum);
  return workload.annotations().find(allowing_annotation) == allowing_value ||
         kube::Object(pod_of(workload)).annotations().find(allowing_annotation) == allowing_value;
}

// Returns whether the pods have a checksum that should fit the stored file. Three writes are
// exempt: a mere restart, which expects no new file; a dry run, which never stores its ConfigMap;
// and a write whose checksum the user has allowed by annotation.
bool needs_check(const kube::AdmissionRequest& request, const ChecksumChange& change) {
  const bool only_restarts = change.after == change.before && !changes_pod_spec(request);
  return !change.after.empty() && !only_restarts && !request.dry_run &&
         !is_allowed_by(request.object, change.after);
}

// Returns whether a client such as Helm usually writes both objects, but has not written the
// ConfigMap since it set the old checksum. managedFields tell who wrote a field, and when. A client
// that writes only the workload, such as `kubectl rollout undo`, does not count.
bool has_skipped_config_map(const kube::AdmissionRequest& request, std::string_view annotation,
                            const kube::Object& config_map) {
  const auto checksum_managers_of = [&](const kube::Object& workload) {
    return kube::managers_of(workload, {"spec", "template", "metadata", "annotations", annotation});
  };
  const auto new_managers = checksum_managers_of(request.object);
  const auto old_managers = checksum_managers_of(request.old_object);
  return std::ranges::any_of(
      kube::managers_of(config_map, {"data"}), [&](const auto& data_manager) {
        const auto is_data_manager = [&](const kube::FieldManager& manager) {
          return manager.is(data_manager);
        };
        const auto old_manager = std::ranges::find_if(old_managers, is_data_manager);
        // Times are whole seconds, so the two writes of the previous upgrade may have equal times.
        return std::ranges::any_of(new_managers, is_data_manager) &&
               old_manager != old_managers.end() && data_manager.time <= old_manager->time;
      });
}

}  // namespace

// Reports the update of a workload if its new tempo.yaml is provably unstored: the stored file fits
// the old checksum, but not the new checksum.
void check_update_for_unstored_config(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = checksum_change_in(request);
  if (!needs_check(request, change) ||
      !has_skipped_config_map(request, change.annotation, config_map))
    return;
  const auto stored_checksums = checksums_of(config_map, change.annotation);
  if (is_one_of(change.after, stored_checksums)) return;
  // If the old checksum does not fit either, it may be computed in a way that we do not know.
  if (!is_one_of(change.before, stored_checksums)) return;
  // The evidence decides how strictly a finding is treated. It is `incomplete` because the webhook
  // has not seen the new file. Such a finding refuses the update if the policy sets
  // `strictUpdates`, and otherwise only warns.
  const policy::EvidenceSet evidence{policy::Evidence::incomplete,
                                     policy::Evidence::awaits_config_map};
  const std::string name = "ConfigMap " + in_quotes(config_map.name());
  rollout.add(pod_field,
              diagnostic(code::manifest_config_not_stored, Position(),
                         rollout.only_warns(evidence)
                             ? name + " was not updated, so the pods restart on the old file"
                             : "waits for the update of " + name),
              evidence);
}

// If other checks have refused the creation of a workload, an unstored tempo.yaml may be the real
// cause. A creation has no old checksum to prove that, so this only changes the first error's hint.
void hint_at_unstored_config_if_creation_refused(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = checksum_change_in(request);
  const auto error = std::ranges::find_if(rollout.decision.findings, policy::denies);
  const bool is_refused_creation =
      !request.old_object.present() && error != rollout.decision.findings.end();
  if (!is_refused_creation || !needs_check(request, change)) return;
  const bool fits_stored_file =
      is_one_of(change.after, checksums_of(config_map, change.annotation));
  if (fits_stored_file) return;
  error->what.hint =
      "the update of ConfigMap " + in_quotes(config_map.name()) + " may not be stored yet";
  // An error may come with snippets that the user can paste to let the write pass: one for the
  // policy, and one for the namespace's owners. Both are removed, because letting this write pass
  // would start the pods on the wrong file.
  error->confirmation = error->owners_entry = {};
  error->evidence.add(policy::Evidence::awaits_config_map);
}

}  // namespace tempo_admission::admission
