#include "admission/unstored_config.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "admission/config_checksum.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/managed_fields.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/rollouts.hpp"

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

struct ChecksumChange {
  std::string_view annotation;
  std::string_view old;  // empty for a new workload
  std::string_view now;
};

ChecksumChange checksum_change_in(const kube::AdmissionRequest& request) {
  const std::string_view annotation = checksum_annotation_of(kube::Object(pod_of(request.object)));
  const auto value_in = [&](const kube::Object& workload) {
    return kube::Object(pod_of(workload)).annotations().find(annotation).value_or("");
  };
  return {annotation, value_in(request.old_object), value_in(request.object)};
}

// A restart is meant for the stored file. A dry run stores no ConfigMap, so it would be warned of
// each harmless upgrade.
bool needs_check(const kube::AdmissionRequest& request, const ChecksumChange& change) {
  const bool only_restarts = change.now == change.old && !changes_pod_spec(request);
  return !change.now.empty() && !only_restarts && !request.dry_run &&
         !is_allowed_by(request.object, change.now);
}

// The API server has entered this write in managedFields before it asks. Another manager, such as
// `kubectl rollout undo`, does not mean to write the ConfigMap.
bool has_one_manager(const kube::Object& workload, std::string_view annotation,
                     const kube::Object& config_map) {
  const auto of_checksum =
      kube::managers_of(workload, {"spec", "template", "metadata", "annotations", annotation});
  const auto of_files = kube::managers_of(config_map, {"data"});
  return std::ranges::find_first_of(of_checksum, of_files, &kube::FieldManager::is) !=
         of_checksum.end();
}

// Times are whole seconds, and the annotation may cover something else, so this is only a
// suspicion.
bool is_older_than_checksum(const kube::Object& config_map, const kube::Object& stored_workload,
                            const ChecksumChange& change) {
  const auto written = kube::last_write_of(config_map, {"data"});
  return change.now != change.old && written &&
         written <= kube::last_write_of(stored_workload, {"spec", "template", "metadata",
                                                          "annotations", change.annotation});
}

Diagnostic refusal_for(const kube::Object& config_map, std::string_view checksum) {
  return diagnostic(
      code::manifest_config_not_stored, {},
      "ConfigMap " + in_quotes(config_map.name()) +
          " was not updated; the pods would restart on the old tempo.yaml",
      "store the ConfigMap first, and apply the workload again; if the ConfigMap was refused, that "
      "refusal has the cause; to roll now, and restart again once it is stored, give the workload "
      "or its pods the annotation " +
          std::string(allowing_annotation) + ": " + word_for(checksum));
}

// The command gets a warning of its own, so that it is never cut.
void warn_with_restart(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  policy::Finding found = rollout.finding(
      pod_field,
      diagnostic(code::manifest_config_not_stored, {},
                 "the pods' checksum may not be that of ConfigMap " + in_quotes(config_map.name()) +
                     "; if its update was refused, they start on the old tempo.yaml",
                 "once that ConfigMap is updated, run: " +
                     policy::restart_command(
                         "kubectl", request.namespace_name,
                         lower_case(request.kind.kind) + '/' + std::string(request.name))));
  found.step.emplace();
  rollout.add(std::move(found), {.only_warns = true});
}

}  // namespace

void check_config_is_stored(Rollout& rollout, const kube::Object& config_map) {
  const kube::AdmissionRequest& request = rollout.request;
  const ChecksumChange change = checksum_change_in(request);
  if (!needs_check(request, change)) return;
  const StoredChecksum stored = checksum_of(config_map, change.annotation);
  if (is_one_of(change.now, stored.candidates)) return;
  const bool is_proven = is_one_of(change.old, stored.candidates);
  if (is_proven && has_one_manager(request.object, change.annotation, config_map) &&
      !rollout.only_warns({policy::Evidence::incomplete}))
    rollout.add(pod_field, refusal_for(config_map, change.now));
  else if (is_proven || stored.is_of_known_release ||
           is_older_than_checksum(config_map, request.old_object, change))
    warn_with_restart(rollout, config_map);
}

}  // namespace tempo_admission::admission
