// Detects pods whose checksum annotation is for a tempo.yaml that was never stored. Throughout,
// `rollout` is the review of the workload, and `config_map` is the ConfigMap with tempo.yaml as the
// cluster has it now.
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

// A user sets this annotation on the workload or its pods to accept one checksum of tempo.yaml,
// even if that checksum does not match the stored file.
constexpr std::string_view allow_checksum_annotation = "tempo-admission.io/allow-checksum";

// Returns the value of `allow_checksum_annotation` that allows this checksum. The prefix keeps YAML
// from reading the digits as a number.
std::string format_allow_checksum_annotation(std::string_view checksum) {
  constexpr std::size_t digits = 12;
  return "sha-" + std::string(checksum.substr(0, digits));
}

bool is_checksum_allowed(const kube::Object& workload, std::string_view checksum) {
  const std::string expected_value = format_allow_checksum_annotation(checksum);
  return workload.annotations().find(allow_checksum_annotation) == expected_value ||
         kube::Object(pod_template_of(workload)).annotations().find(allow_checksum_annotation) ==
             expected_value;
}

// Returns whether the pods get a new checksum that should match the stored file. A dry run is
// exempt, because it never stores its ConfigMap.
bool has_new_checksum_to_verify(const kube::AdmissionRequest& request,
                                const ChecksumChange& change) {
  const bool has_new_checksum = !change.after.empty() && change.after != change.before;
  return has_new_checksum && !request.dry_run && !is_checksum_allowed(request.object, change.after);
}

// Returns the clients that wrote this annotation of the pods, according to managedFields.
std::vector<kube::FieldManager> pod_annotation_writers(const kube::Object& workload,
                                                       std::string_view annotation) {
  return kube::find_field_managers(workload,
                                   {"spec", "template", "metadata", "annotations", annotation});
}

// Returns the entry in `writers` that belongs to the same field manager as `client`, or null.
const kube::FieldManager* find_matching_field_manager(
    const std::vector<kube::FieldManager>& writers, const kube::FieldManager& client) {
  for (const kube::FieldManager& writer : writers)
    if (writer.is_same_manager(client)) return &writer;
  return nullptr;
}

// Returns whether a client such as Helm, which writes both the ConfigMap and the workload, has now
// changed the pods' checksum without writing the ConfigMap. `kubectl rollout undo` does not count,
// because it never writes the ConfigMap.
bool changed_checksum_without_writing_config_map(const kube::AdmissionRequest& request,
                                                 std::string_view annotation,
                                                 const kube::Object& config_map) {
  const auto new_checksum_writers = pod_annotation_writers(request.object, annotation);
  const auto old_checksum_writers = pod_annotation_writers(request.old_object, annotation);
  for (const kube::FieldManager& file_writer : kube::find_field_managers(config_map, {"data"})) {
    if (find_matching_field_manager(new_checksum_writers, file_writer) == nullptr) continue;
    const auto* const old_checksum_writer =
        find_matching_field_manager(old_checksum_writers, file_writer);
    if (old_checksum_writer == nullptr) continue;
    // `<=` is needed, because times are whole seconds. The previous upgrade may have written the
    // file and the checksum in the same second.
    const bool file_predates_old_checksum = file_writer.time <= old_checksum_writer->time;
    if (file_predates_old_checksum) return true;
  }
  return false;
}

}  // namespace

// Reports the update if the stored file matches the old checksum, but not the new one.
void report_if_checksum_is_for_unstored_config(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = read_checksum_change(request);
  if (!has_new_checksum_to_verify(request, change) ||
      !changed_checksum_without_writing_config_map(request, change.annotation, config_map))
    return;
  const auto stored_checksums = compute_possible_checksums(config_map, change.annotation);
  if (is_one_of(change.after, stored_checksums)) return;
  // If the old checksum does not match either, it may be computed in a way that we do not know.
  if (!is_one_of(change.before, stored_checksums)) return;
  rollout.add(pod_template_field,
              diagnostic(code::manifest_config_not_stored, Position(),
                         "waits for ConfigMap " + in_quotes(config_map.name()) +
                             ", whose update was refused or is not applied yet"),
              {policy::Evidence::awaits_config_map});
}

// This only replaces the hint of the first error, and adds no finding. A finding needs proof that
// the file was not stored, and a new workload has no old checksum to give that proof.
void hint_at_unstored_config_if_creation_refused(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = read_checksum_change(request);
  const auto error = std::ranges::find_if(rollout.result.findings, policy::denies);
  const bool is_refused_creation =
      !request.old_object.present() && error != rollout.result.findings.end();
  if (!is_refused_creation || !has_new_checksum_to_verify(request, change)) return;
  const bool matches_stored_file =
      is_one_of(change.after, compute_possible_checksums(config_map, change.annotation));
  if (matches_stored_file) return;
  error->what.hint = "the update of ConfigMap " + in_quotes(config_map.name()) +
                     " was probably refused; an earlier warning or the Event Refused says why";
  // Remove the snippets that the user could paste, into the policy or the namespace's ConfigMap of
  // confirmations, to let the write pass. The write would start the pods on the wrong file.
  error->loss.confirmation = error->loss.owners_entry = {};
  error->evidence.add(policy::Evidence::awaits_config_map);
}

}  // namespace tempo_admission::admission
