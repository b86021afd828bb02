// A write that loses traces, such as a shorter retention, normally needs a confirmation. A prompt
// undo of the last change needs none, so that `helm rollback` works. To recognize an undo, the
// mutating phase records each change of a ConfigMap in an annotation. The validating phase refuses
// a forged record that could excuse a loss.
//
// If tempo.yaml and the overrides file are in two ConfigMaps, each is the other's "neighbour". A
// tenant's retention can depend on both.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Returns a digest of the files of a ConfigMap or Secret, and of its label with Tempo's version.
[[nodiscard]] std::string digest_of_files(const kube::Object& object);

// Describes one change. `before` and `after` are digests of the ConfigMap's files.
struct ChangeRecord {
  std::chrono::sys_seconds time = {};
  // A digest of the user's name. Records written by release 0.3.0 have none.
  std::string writer = {};
  std::string before = {};
  std::string after = {};
  // A digest of the neighbour (the ConfigMap with Tempo's other file) at the time of the change.
  // For an undo, this is the neighbour's digest at the time of the undone change.
  std::string neighbour_digest = {};
  bool is_undo = false;           // The change reverted the previous change.
  bool shortens_nothing = false;  // No retention gets shorter, whatever Tempo's other file says.
};

// Compares one update with the record of the ConfigMap's last change. `review` holds the admission
// request. It must outlive this object, and its clock `now` must be set.
class ChangeHistory {
 public:
  explicit ChangeHistory(const Review& review);

  // Returns whether the update restores the files from before the last change. That change must be
  // at most an hour old, and must not be an undo itself.
  [[nodiscard]] bool is_undo() const { return this_write_.is_undo; }
  // For an undo, returns whether the requesting user is known to have made the undone change.
  [[nodiscard]] bool is_by_same_writer() const {
    return reverted_change_ && !this_write_.writer.empty() &&
           reverted_change_->writer == this_write_.writer;
  }
  // Call this only for an undo. Returns whether it is certain that the neighbour, the ConfigMap
  // with Tempo's other file, has shortened no retention since the undone change.
  [[nodiscard]] bool is_retention_kept_by_neighbour() const;
  // Notes in the record of this write that it shortens no retention. The caller must have verified
  // that.
  void record_no_retention_shortened() { this_write_.shortens_nothing = true; }

  // Returns the JSON patch that writes the correct record into the object's annotation, or nullopt
  // if the annotation is already correct.
  [[nodiscard]] std::optional<kube::PatchOp> patch() const;
  // Returns the error `configmap/bad-record` if the annotation in the request misdescribes the
  // change. A stale annotation, whose `after` digest does not match the new files, passes because
  // later reviews ignore it.
  [[nodiscard]] std::optional<Diagnostic> check() const;

 private:
  [[nodiscard]] bool changes_files() const {
    return !this_write_.before.empty() && this_write_.before != this_write_.after;
  }
  [[nodiscard]] bool is_claimed_record_truthful(const ChangeRecord& claimed) const;

  const Review& review_;
  std::string current_neighbour_digest_;
  ChangeRecord this_write_;  // The record that this update should carry.
  // If the update reverts the last change, this is the record of that change. It is set even if the
  // hour for an undo is over.
  std::optional<ChangeRecord> reverted_change_;
};

// Returns whether the reviewed object may keep a record of its last change. An unlabelled ConfigMap
// gets one only if a rule then recognizes its files.
[[nodiscard]] bool records_changes(const Review& review);

// In the mutating phase, adds the patch that writes the record to `result`. In the validating
// phase, adds the error for a forged record. `review.history` must be set.
void keep_record(const Review& review, ReviewResult& result);

}  // namespace tempo_admission::policy
