// The record of a ConfigMap's last change, by which the webhook knows an undo. The mutating phase
// writes it as an annotation, and the validating phase refuses one that could excuse a loss.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Of the files of a ConfigMap or Secret, and of the label that says which Tempo reads them.
[[nodiscard]] std::string digest_of_files(const kube::Object& object);

struct ChangeRecord {
  std::chrono::sys_seconds time = {};
  std::string before = {};
  std::string after = {};
  // The digest of the neighbour at that time. An undo keeps that of the change which it undoes.
  std::string neighbour = {};
  bool is_undo = false;
  bool shortens_nothing = false;  // whatever the neighbour holds
};

// What the records say about the update of one review. Borrows the review, which must have a time.
class ChangeHistory {
 public:
  explicit ChangeHistory(const Review& review);

  // The update restores the files from before the last change, which is at most an hour old and was
  // no undo itself.
  [[nodiscard]] bool is_undo() const { return record_.is_undo; }
  // For an undo: the neighbour gives no tenant less than it did before the undone change.
  [[nodiscard]] bool is_neighbour_as_before() const;
  void note_that_nothing_is_shortened() { record_.shortens_nothing = true; }

  // Gives the object the right record; nullopt if it has that.
  [[nodiscard]] std::optional<kube::PatchOp> patch() const;
  // configmap/bad-record if this write makes a record fit the files, and that record misstates the
  // write. A record of other files only costs the undo.
  [[nodiscard]] std::optional<Diagnostic> check() const;

 private:
  [[nodiscard]] bool changes_files() const {
    return !record_.before.empty() && record_.before != record_.after;
  }
  [[nodiscard]] bool is_true(const ChangeRecord& written) const;

  const Review& review_;
  std::string neighbour_;                 // its digest now
  ChangeRecord record_;                   // of this update
  std::optional<ChangeRecord> reverted_;  // of the change that it takes back, however old
};

}  // namespace tempo_admission::policy
