// Writes, reads and verifies the annotation that records a ConfigMap's last change, by which the
// webhook recognizes an undo. The record has digests of the files before and after the change, and
// of the neighbour, which is the ConfigMap with the other one of tempo.yaml and the overrides file.
#include "policy/judge/files/change_record.hpp"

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
#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {
namespace {

constexpr const char* record_annotation = "tempo-admission.io/last-change";
constexpr std::string_view unread_neighbour = "unread";
constexpr std::chrono::hours time_to_undo{1};
// This allows for the time between the two phases of a request, and for the clocks of two pods.
constexpr std::chrono::minutes max_clock_difference{2};

std::string_view record_text_of(const kube::Object& object) {
  return object.annotations().find(record_annotation).value_or("");
}

// Returns a text of the form "SECONDS.BEFORE.AFTER.NEIGHBOUR.change.keeps".
std::string text_of_record(const ChangeRecord& record) {
  return std::to_string(record.time.time_since_epoch().count()) + '.' + record.before + '.' +
         record.after + '.' + record.neighbour + (record.is_undo ? ".undo" : ".change") +
         (record.shortens_nothing ? ".keeps" : ".may-shorten");
}

// Returns the object's record, if that is about the change that led to the files with this digest.
std::optional<ChangeRecord> record_of(const kube::Object& object, const std::string& digest) {
  constexpr std::size_t max_bytes = 200;
  constexpr std::size_t part_count = 6;
  const auto parts = names_in_path(record_text_of(object).substr(0, max_bytes));
  if (parts.size() != part_count || parts[2] != digest) return std::nullopt;
  std::uint32_t seconds = 0;
  std::from_chars(parts[0].data(), parts[0].data() + parts[0].size(), seconds);
  return ChangeRecord{.time = std::chrono::sys_seconds(std::chrono::seconds(seconds)),
                      .before = std::string(parts[1]),
                      .after = digest,
                      .neighbour = std::string(parts[3]),
                      .is_undo = parts[4] == "undo",
                      .shortens_nothing = parts[5] == "keeps"};
}

std::string digest_of_neighbour(const Neighbour* neighbour) {
  const bool is_read = neighbour != nullptr &&
                       (neighbour->stored.object().present() || neighbour->stored.is_absent());
  return is_read ? digest_of_files(neighbour->stored.object()) : std::string(unread_neighbour);
}

}  // namespace

// Helm trims the end of a manifest, so a file and its preflight copy may differ in their last line
// breaks.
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

ChangeHistory::ChangeHistory(const Review& review) : review_(review) {
  const kube::AdmissionRequest& request = review.request;
  neighbour_digest_ = digest_of_neighbour(review.neighbour);
  record_ = {.time = review.now.value(),
             .before = request.old_object.present() ? digest_of_files(request.old_object) : "",
             .after = digest_of_files(request.object),
             .neighbour = neighbour_digest_};
  const auto last_change = record_of(request.old_object, record_.before);
  if (!last_change || last_change->is_undo || last_change->before != record_.after) return;
  reverted_ = last_change;
  const auto age = record_.time - last_change->time;
  record_.is_undo = age >= -max_clock_difference && age <= time_to_undo;
  if (record_.is_undo) record_.neighbour = last_change->neighbour;
}

// Returns whether the neighbour still keeps traces as long as it did before the undone change.
// `record_.neighbour` is its digest from that time. A writer could have forged that digest, so it
// is checked against the neighbour's record of its own last change.
bool ChangeHistory::is_neighbour_as_before() const {
  if (neighbour_digest_ == unread_neighbour || !reverted_) return false;
  auto neighbour_change = record_of(review_.neighbour->stored.object(), neighbour_digest_);
  // A change of the neighbour that is older than the undone change does not matter.
  if (neighbour_change && neighbour_change->time < reverted_->time - max_clock_difference)
    neighbour_change.reset();
  if (!neighbour_change) return neighbour_digest_ == record_.neighbour;
  if (neighbour_digest_ == record_.neighbour) {
    // The neighbour seems unchanged. If its own record shows that it changed later after all, that
    // change must be harmless.
    const bool came_later = neighbour_change->neighbour == record_.before;
    return !came_later || neighbour_change->shortens_nothing || neighbour_change->is_undo;
  }
  // The neighbour has changed too, as in an upgrade. It may be only one harmless change ahead.
  if (neighbour_change->before != record_.neighbour) return false;
  const bool restores_the_pair =
      neighbour_change->is_undo && neighbour_change->neighbour == record_.after;
  return neighbour_change->shortens_nothing || restores_the_pair;
}

// A write that changes the files gets a new record, and any other keeps the stored one. A new
// object must have none. This webhook's patches never remove anything, so its record is set to "".
std::optional<kube::PatchOp> ChangeHistory::patch() const {
  const kube::Object& object = review_.request.object;
  std::string correct_text = changes_files()
                                 ? text_of_record(record_)
                                 : std::string(record_text_of(review_.request.old_object));
  if (record_text_of(object) == correct_text) return std::nullopt;
  std::string path = "/metadata/annotations";
  if (!object.annotations().entries().is(kube::JsonType::object))
    return kube::PatchOp{
        .path = path,
        .value = std::map<std::string, std::string>{{record_annotation, correct_text}}};
  kube::append_escaped_pointer(path += '/', record_annotation);
  return kube::PatchOp{.path = std::move(path), .value = std::move(correct_text)};
}

// Returns whether the record in the request is true. The mutating phase wrote it a moment ago.
// Since then the neighbour may have changed, and the hour for an undo may have ended, so both are
// tolerated. The record may also say "may-shorten" of a write that shortens nothing.
bool ChangeHistory::describes_this_write(const ChangeRecord& written) const {
  const bool is_true_of_undo =
      written.is_undo ? reverted_ && written.neighbour == reverted_->neighbour : !record_.is_undo;
  return changes_files() && written.before == record_.before && is_true_of_undo &&
         std::chrono::abs(written.time - record_.time) <= max_clock_difference &&
         (record_.shortens_nothing || !written.shortens_nothing);
}

// A writer could store a false record first, and the files that match it in a second write. So a
// write that changes the files has its record checked, even if the annotation stays the same.
std::optional<Diagnostic> ChangeHistory::check() const {
  const kube::AdmissionRequest& request = review_.request;
  const auto written = record_of(request.object, record_.after);
  const bool is_kept =
      !changes_files() && record_text_of(request.object) == record_text_of(request.old_object);
  if (!written || is_kept || describes_this_write(*written)) return std::nullopt;
  // A ConfigMap that is restored from a backup carries the record of an earlier change. It passes
  // if that change is too old to be undone.
  const bool has_expired = record_.time - written->time > time_to_undo + max_clock_difference;
  if (has_expired && written->before != record_.before) return std::nullopt;
  return diagnostic(
      code::configmap_bad_record, Position(),
      std::string("the annotation ") + record_annotation + " does not describe this write",
      "set it to \"\" in the manifest, and write the ConfigMap again");
}

}  // namespace tempo_admission::policy
