#include "admission/unstored_config.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

#include "admission/config_checksum.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/managed_fields.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"

namespace tempo_admission::admission {
namespace {

constexpr std::string_view allowing_annotation = "tempo-admission.io/allow-checksum";

// The word is a string to YAML, whatever the digits are.
std::string word_for(std::string_view checksum) {
  constexpr std::size_t digits = 12;
  return "sha-" + std::string(checksum.substr(0, digits));
}

bool is_allowed_by(const kube::Object& workload, std::string_view checksum) {
  const std::string word = word_for(checksum);
  return workload.annotations().find(allowing_annotation) == word ||
         kube::Object(pod_of(workload)).annotations().find(allowing_annotation) == word;
}

// A restart is meant for the stored file. A dry run stores no ConfigMap, so it would be warned of
// each harmless upgrade.
bool needs_check(const kube::AdmissionRequest& request, const ChecksumChange& change) {
  const bool only_restarts = change.now == change.old && !changes_pod_spec(request);
  return !change.now.empty() && !only_restarts && !request.dry_run &&
         !is_allowed_by(request.object, change.now);
}

// The API server has entered this write in managedFields before it asks. Another manager, such as
// `kubectl rollout undo`, does not mean to write the ConfigMap. Times are whole seconds.
bool has_skipped_config_map(const kube::AdmissionRequest& request, std::string_view annotation,
                            const kube::Object& config_map) {
  const auto of_checksum = [&](const kube::Object& workload) {
    return kube::managers_of(workload, {"spec", "template", "metadata", "annotations", annotation});
  };
  const auto writers = of_checksum(request.object);
  const auto earlier = of_checksum(request.old_object);
  return std::ranges::any_of(kube::managers_of(config_map, {"data"}), [&](const auto& of_files) {
    const auto is_same = [&](const kube::FieldManager& one) { return one.is(of_files); };
    const auto stored = std::ranges::find_if(earlier, is_same);
    return std::ranges::any_of(writers, is_same) && stored != earlier.end() &&
           of_files.time <= stored->time;
  });
}

}  // namespace

void check_config_is_stored(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = checksum_change_in(request);
  if (!needs_check(request, change) ||
      !has_skipped_config_map(request, change.annotation, config_map))
    return;
  const auto stored = checksums_of(config_map, change.annotation);
  if (is_one_of(change.now, stored) || !is_one_of(change.old, stored)) return;
  const policy::EvidenceSet evidence{policy::Evidence::incomplete,
                                     policy::Evidence::awaits_config_map};
  const std::string name = "ConfigMap " + in_quotes(config_map.name());
  rollout.add(pod_field,
              diagnostic(code::manifest_config_not_stored, {},
                         rollout.only_warns(evidence)
                             ? name + " was not updated, so the pods restart on the old file"
                             : "waits for the update of " + name),
              evidence);
}

void hint_at_unstored_config(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = checksum_change_in(request);
  const auto error = std::ranges::find_if(rollout.decision.findings, policy::denies);
  if (request.old_object.present() || error == rollout.decision.findings.end() ||
      !needs_check(request, change) ||
      is_one_of(change.now, checksums_of(config_map, change.annotation)))
    return;
  error->what.hint =
      "the update of ConfigMap " + in_quotes(config_map.name()) + " may not be stored yet";
  error->confirmation = error->owners_entry = {};
  error->evidence.add(policy::Evidence::awaits_config_map);
}

}  // namespace tempo_admission::admission
