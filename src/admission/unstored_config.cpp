// Throughout, `rollout` is the review of the workload, and `config_map` is the ConfigMap with
// tempo.yaml as the cluster has it now.
#include "admission/unstored_config.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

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
         kube::Object(pod_template_of(workload)).annotations().find(allowing_annotation) ==
             allowing_value;
}

// Returns whether the pods get a new checksum that should fit the stored file. A dry run is exempt,
// because it never stores its ConfigMap.
bool needs_check(const kube::AdmissionRequest& request, const ChecksumChange& change) {
  const bool has_new_checksum = !change.after.empty() && change.after != change.before;
  return has_new_checksum && !request.dry_run && !is_allowed_by(request.object, change.after);
}

// Returns the clients that wrote this annotation of the pods, according to managedFields.
std::vector<kube::FieldManager> pod_annotation_writers(const kube::Object& workload,
                                                       std::string_view annotation) {
  return kube::find_field_managers(workload,
                                   {"spec", "template", "metadata", "annotations", annotation});
}

// Returns the entry of the same client in `writers`, or null.
const kube::FieldManager* find_same_client(const std::vector<kube::FieldManager>& writers,
                                           const kube::FieldManager& client) {
  for (const kube::FieldManager& writer : writers)
    if (writer.is(client)) return &writer;
  return nullptr;
}

// Returns whether a client such as Helm usually writes both objects, but has skipped the ConfigMap
// this time. `kubectl rollout undo` does not count, because it never writes the ConfigMap.
bool has_skipped_config_map(const kube::AdmissionRequest& request, std::string_view annotation,
                            const kube::Object& config_map) {
  const auto new_checksum_writers = pod_annotation_writers(request.object, annotation);
  const auto old_checksum_writers = pod_annotation_writers(request.old_object, annotation);
  for (const kube::FieldManager& file_writer : kube::find_field_managers(config_map, {"data"})) {
    if (find_same_client(new_checksum_writers, file_writer) == nullptr) continue;
    const auto* const old_checksum_writer = find_same_client(old_checksum_writers, file_writer);
    if (old_checksum_writer == nullptr) continue;
    // Times are whole seconds, so the two writes of the previous upgrade may have equal times.
    const bool file_predates_old_checksum = file_writer.time <= old_checksum_writer->time;
    if (file_predates_old_checksum) return true;
  }
  return false;
}

}  // namespace

// Reports the update of a workload if the stored file fits the old checksum, but not the new one.
void check_update_for_unstored_config(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = read_checksum_change(request);
  if (!needs_check(request, change) ||
      !has_skipped_config_map(request, change.annotation, config_map))
    return;
  const auto stored_checksums = compute_possible_checksums(config_map, change.annotation);
  if (is_one_of(change.after, stored_checksums)) return;
  // If the old checksum does not fit either, it may be computed in a way that we do not know.
  if (!is_one_of(change.before, stored_checksums)) return;
  // With this evidence, the finding only warns unless the policy sets `strictUpdates`.
  const policy::EvidenceSet evidence{policy::Evidence::incomplete,
                                     policy::Evidence::awaits_config_map};
  const std::string name = "ConfigMap " + in_quotes(config_map.name());
  rollout.add(pod_template_field,
              diagnostic(code::manifest_config_not_stored, Position(),
                         rollout.only_warns(evidence)
                             ? name + " was not updated, so the pods restart on the old file"
                             : name + " was not updated, so fix its error first"),
              evidence);
}

// A creation has no old checksum that could prove the cause, so only the first error's hint
// changes.
void hint_at_unstored_config_if_creation_refused(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = read_checksum_change(request);
  const auto error = std::ranges::find_if(rollout.decision.findings, policy::denies);
  const bool is_refused_creation =
      !request.old_object.present() && error != rollout.decision.findings.end();
  if (!is_refused_creation || !needs_check(request, change)) return;
  const bool fits_stored_file =
      is_one_of(change.after, compute_possible_checksums(config_map, change.annotation));
  if (fits_stored_file) return;
  error->what.hint = "the update of ConfigMap " + in_quotes(config_map.name()) +
                     " was probably refused; an earlier warning or the Event Refused says why";
  // An error may come with snippets that the user can paste to let the write pass: one for the
  // policy, and one for the namespace's owners. Both are removed, because letting this write pass
  // would start the pods on the wrong file.
  error->confirmation = error->owners_entry = {};
  error->evidence.add(policy::Evidence::awaits_config_map);
}

}  // namespace tempo_admission::admission
