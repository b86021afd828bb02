// A change record is an annotation that describes a ConfigMap's last change. It has three digests:
// of the files before the change, of the files after it, and of the "neighbour", the ConfigMap with
// Tempo's other file. The last digest cannot be verified, because the neighbour may change between
// the mutating and the validating phase. It is therefore trusted only if the neighbour's own record
// agrees with it.
//
// The record is not signed. Instead, the validating phase refuses a record that matches the new
// files but misstates the earlier files, the time or the user. A user whose writes that phase does
// not check can forge the whole record, but could also cause the loss of traces directly.
#include "policy/judge/files/change_record.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/unlabelled.hpp"
#include "policy/judge/merged_results.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

constexpr const char* record_annotation = "tempo-admission.io/last-change";
constexpr std::string_view unread_neighbour = "unread";
constexpr std::chrono::hours undo_window{1};
// The tolerance for timestamps. It covers the delay between the mutating and the validating phase,
// and the clock skew between two webhook pods.
constexpr std::chrono::minutes max_clock_difference{2};

std::string_view change_record_annotation_value(const kube::Object& object) {
  return object.annotations().find(record_annotation).value_or("");
}

// Returns a string of the form "SECONDS-WRITER.BEFORE.AFTER.NEIGHBOUR.change.keeps". The last part
// says whether the change may shorten a retention. The record is stored on users' objects, so its
// format must stay readable.
std::string serialize_change_record(const ChangeRecord& record) {
  return std::to_string(record.time.time_since_epoch().count()) + '-' + record.writer + '.' +
         record.before + '.' + record.after + '.' + record.neighbour_digest +
         (record.is_undo ? ".undo" : ".change") +
         (record.shortens_nothing ? ".keeps" : ".may-shorten");
}

// Parses the annotation that records the object's last change. `digest` is the digest of the
// object's current files. Returns nullopt if the annotation is missing, or if it is stale because
// it describes other files.
std::optional<ChangeRecord> parse_change_record(const kube::Object& object,
                                                const std::string& digest) {
  constexpr std::size_t max_bytes = 200;
  constexpr std::size_t part_count = 6;
  const std::string_view text = change_record_annotation_value(object).substr(0, max_bytes);
  const auto parts = names_in_path(text);  // This splits the text at its dots.
  if (parts.size() != part_count || parts[2] != digest) return std::nullopt;
  std::uint32_t seconds = 0;
  std::from_chars(parts[0].data(), parts[0].data() + parts[0].size(), seconds);
  const auto hyphen = parts[0].find('-');
  return ChangeRecord{
      .time = std::chrono::sys_seconds(std::chrono::seconds(seconds)),
      .writer = std::string(hyphen == std::string_view::npos ? "" : parts[0].substr(hyphen + 1)),
      .before = std::string(parts[1]),
      .after = digest,
      .neighbour_digest = std::string(parts[3]),
      .is_undo = parts[4] == "undo",
      .shortens_nothing = parts[5] == "keeps"};
}

std::string digest_of_username(std::string_view username) {
  constexpr std::size_t digits = 32;
  return username.empty() ? "" : crypto::sha256_hex(username).substr(0, digits);
}

std::string digest_of_neighbour(const Neighbour* neighbour) {
  const bool is_read = neighbour != nullptr &&
                       (neighbour->stored.object().present() || neighbour->stored.is_absent());
  return is_read ? digest_of_files(neighbour->stored.object()) : std::string(unread_neighbour);
}

}  // namespace

// Returns a digest of the object's files and of its label with Tempo's version. Blanks at the end
// of a file are ignored, because Helm trims the end of a manifest, and so may render the same file
// with or without its last line breaks.
std::string digest_of_files(const kube::Object& object) {
  constexpr std::size_t digits = 32;
  std::map<std::string_view, std::string_view> files;
  for (const kube::StringMap& data : {object.data(), object.binary_data()})
    for (const auto& [key, value] : data.entries()) files.emplace(key, value.string_or_empty());
  std::string hashed_text;
  const auto add = [&hashed_text](std::string_view part) {
    hashed_text.append(std::to_string(part.size())).append(":").append(part);
  };
  add(object.labels().find(kube::version_label).value_or(""));
  for (const auto& [key, text] : files) {
    add(key);
    add(text.substr(0, text.find_last_not_of(" \n") + 1));
  }
  return crypto::sha256_hex(hashed_text).substr(0, digits);
}

// Computes the record that this write should carry in its annotation. The write is an undo if it
// restores the files from before the last change. That change must be recent, and not an undo
// itself.
ChangeHistory::ChangeHistory(const Review& review) : review_(review) {
  const kube::AdmissionRequest& request = review.request;
  current_neighbour_digest_ = digest_of_neighbour(review.neighbour);
  this_write_ = {.time = review.now.value(),
                 .writer = digest_of_username(request.username),
                 .before = request.old_object.present() ? digest_of_files(request.old_object) : "",
                 .after = digest_of_files(request.object),
                 .neighbour_digest = current_neighbour_digest_};
  const auto last_change = parse_change_record(request.old_object, this_write_.before);
  if (!last_change || last_change->is_undo || last_change->before != this_write_.after) return;
  reverted_change_ = last_change;
  const auto age = this_write_.time - last_change->time;
  this_write_.is_undo = age >= -max_clock_difference && age <= undo_window;
  // An undo records the state that the rollback returns to, for both of Tempo's ConfigMaps. So it
  // keeps the other ConfigMap's digest from the time of the undone change.
  if (this_write_.is_undo) this_write_.neighbour_digest = last_change->neighbour_digest;
}

// Call this only for an undo. Returns whether the ConfigMap with Tempo's other file has provably
// shortened no retention since the undone change. Only then does the undo restore the old
// retentions.
bool ChangeHistory::is_retention_kept_by_neighbour() const {
  if (current_neighbour_digest_ == unread_neighbour || !reverted_change_) return false;
  const ChangeRecord& our_change = *reverted_change_;
  const std::string& old_neighbour_digest = our_change.neighbour_digest;
  const bool seems_unchanged = old_neighbour_digest == current_neighbour_digest_;

  // If the other ConfigMap has no record of a change since ours, the comparison of the digests
  // decides alone.
  const auto neighbour_change =
      parse_change_record(review_.neighbour->stored.object(), current_neighbour_digest_);
  if (!neighbour_change || neighbour_change->time < our_change.time - max_clock_difference)
    return seems_unchanged;
  const std::string& our_digest_in_neighbour_record = neighbour_change->neighbour_digest;

  if (seems_unchanged) {
    const bool neighbour_changed_later = our_digest_in_neighbour_record == our_change.after;
    if (!neighbour_changed_later) return true;
    if (neighbour_change->is_undo) return true;  // The neighbour changed, and then changed back.
    // Our record says that the neighbour is unchanged, but the neighbour's record shows a later
    // change. The digest in our record may be forged, so the neighbour's record decides.
    return neighbour_change->shortens_nothing;
  }

  // The other ConfigMap has changed. Its record describes only its last change, so the record
  // proves nothing if there were several.
  const bool neighbour_changed_once = neighbour_change->before == old_neighbour_digest;
  if (!neighbour_changed_once) return false;
  // `helm rollback` reverts both ConfigMaps, one after the other. If the other ConfigMap was
  // reverted first, its record has the digest that this ConfigMap had in the old state. Restoring
  // those files completes the rollback, which is harmless.
  const bool completes_rollback =
      neighbour_change->is_undo && our_digest_in_neighbour_record == this_write_.after;
  return neighbour_change->shortens_nothing || completes_rollback;
}

// Returns the patch that corrects the annotation with the last change, or nullopt if it is correct.
// An update of the files gets a new record, and any other update keeps the stored record. A new
// object must have no record. Its annotation is set to "", because this webhook's patches never
// remove anything.
std::optional<kube::PatchOp> ChangeHistory::patch() const {
  const kube::Object& object = review_.request.object;
  std::string correct_text =
      changes_files() ? serialize_change_record(this_write_)
                      : std::string(change_record_annotation_value(review_.request.old_object));
  if (change_record_annotation_value(object) == correct_text) return std::nullopt;
  std::string path = "/metadata/annotations";
  if (!object.annotations().entries().is(kube::JsonType::object))
    return kube::PatchOp{
        .path = path,
        .value = std::map<std::string, std::string>{{record_annotation, correct_text}}};
  kube::append_escaped_pointer(path += '/', record_annotation);
  return kube::PatchOp{.path = std::move(path), .value = std::move(correct_text)};
}

// Returns whether `claimed`, the record in the request's annotation, is truthful. The mutating
// phase wrote it a moment ago, so small differences from the recomputed `this_write_` are allowed.
bool ChangeHistory::is_claimed_record_truthful(const ChangeRecord& claimed) const {
  if (!changes_files() || claimed.before != this_write_.before) return false;
  if (std::chrono::abs(claimed.time - this_write_.time) > max_clock_difference) return false;
  // A record may omit the user, because that gains nothing: an undo may break a limit of the policy
  // only if the recorded user makes it.
  if (!claimed.writer.empty() && claimed.writer != this_write_.writer) return false;
  // Falsely claiming that no retention gets shorter could let a loss pass, whereas the opposite
  // error is harmless.
  if (claimed.shortens_nothing && !this_write_.shortens_nothing) return false;
  if (!claimed.is_undo) return !this_write_.is_undo;
  // The undone change may be older than `undo_window` by now, because the window may have closed
  // after the mutating phase. So its age is not checked.
  return reverted_change_ && claimed.neighbour_digest == reverted_change_->neighbour_digest;
}

// Returns an error if the request's annotation misdescribes the change in a way that a later review
// would believe.
std::optional<Diagnostic> ChangeHistory::check() const {
  const kube::AdmissionRequest& request = review_.request;
  const auto claimed = parse_change_record(request.object, this_write_.after);
  // The stored annotation may be kept unchecked only if the files stay the same too. Otherwise a
  // user could store a false record first, and the files that match it in a second write.
  const bool is_record_unchanged =
      !changes_files() && change_record_annotation_value(request.object) ==
                              change_record_annotation_value(request.old_object);
  if (!claimed || is_record_unchanged || is_claimed_record_truthful(*claimed)) return std::nullopt;
  // Allow restoring a ConfigMap from a backup, whose annotation describes an unrelated change. That
  // is harmless once the change is too old to undo. But refuse a backdated record of the current
  // change: an undo of Tempo's other ConfigMap would take this change for an old one, and ignore
  // it.
  const bool has_expired = this_write_.time - claimed->time > undo_window + max_clock_difference;
  const bool describes_other_change = claimed->before != this_write_.before;
  if (has_expired && describes_other_change) return std::nullopt;
  return diagnostic(
      code::configmap_bad_record, Position(),
      std::string("the annotation ") + record_annotation + " does not describe this write",
      "set it to \"\" in the manifest, and write the ConfigMap again");
}

// A manifest that `check` reads may be a copy of a stored object with its record.
bool records_changes(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  const bool is_manifest = !review.has_writer() && !request.old_object.present();
  if (review.model.loss_mode == Mode::off || !review.now || is_manifest ||
      !request.is_core("ConfigMap"))
    return false;
  return has_selected_file(review, TextFormat::overrides) ||
         has_selected_file(review, TextFormat::config) ||
         std::ranges::any_of(review.rules, [&](const TextRule& rule) {
           return may_be_unlabelled_under(review.model, rule, request);
         });
}

void keep_record(const Review& review, ReviewResult& result) {
  if (result.rules.empty()) return;
  const bool is_enforced = review.model.loss_mode == Mode::enforce;
  if (review.phase == kube::Phase::validate) {
    if (is_enforced && !review.is_of_copy)
      add_object_problem(review, review.history->check(), result);
  } else if (auto patch = review.history->patch()) {
    (is_enforced ? result.patch : result.would_patch).push_back(*std::move(patch));
  }
}

}  // namespace tempo_admission::policy
