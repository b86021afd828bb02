// The webhook records a ConfigMap's last change in order to recognize an undo. The mutating phase
// writes the record as an annotation, and the validating phase refuses a false one that could
// excuse a loss of traces. The neighbour is the ConfigMap with Tempo's other file.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns a digest of the files of a ConfigMap or Secret, and of its label with Tempo's version.
[[nodiscard]] std::string digest_of_files(const kube::Object& object);

// Describes one change. `before` and `after` are digests of the ConfigMap's files.
struct ChangeRecord {
  std::chrono::sys_seconds time = {};
  std::string before = {};
  std::string after = {};
  // This is the neighbour's digest at that time. An undo keeps that of the change which it undoes.
  std::string neighbour = {};
  bool is_undo = false;
  bool shortens_nothing = false;  // No retention gets shorter, whatever the neighbour holds.
};

// Tells what the records say about one update. It borrows the review, which must have a time.
class ChangeHistory {
 public:
  explicit ChangeHistory(const Review& review);

  // Returns whether the update restores the files from before the last change, which must be at
  // most an hour old and no undo itself.
  [[nodiscard]] bool is_undo() const { return record_.is_undo; }
  // Returns whether the neighbour gives no tenant less than it did before the undone change.
  [[nodiscard]] bool is_neighbour_as_before() const;
  void note_that_nothing_is_shortened() { record_.shortens_nothing = true; }

  // Returns the patch that gives the object the correct record, or nullopt if it has that already.
  [[nodiscard]] std::optional<kube::PatchOp> patch() const;
  // Returns configmap/bad-record if the annotation has the digest of the new files, but describes
  // this write falsely. A record with another digest passes, because later reviews ignore it.
  [[nodiscard]] std::optional<Diagnostic> check() const;

 private:
  [[nodiscard]] bool changes_files() const {
    return !record_.before.empty() && record_.before != record_.after;
  }
  [[nodiscard]] bool describes_this_write(const ChangeRecord& written) const;

  const Review& review_;
  std::string neighbour_digest_;
  ChangeRecord record_;                   // It describes this update.
  std::optional<ChangeRecord> reverted_;  // This update takes that change back, however old it is.
};

}  // namespace tempo_admission::policy
