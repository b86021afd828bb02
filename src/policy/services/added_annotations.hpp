// When a rule of the policy changes, the webhook updates the annotations that it has added to a
// Service. It must leave the values of other webhooks alone, but managedFields do not show which
// webhook added a value. So the webhook lists its own values in the Service's annotation
// tempo-admission.io/added, which the code calls the "tracking annotation" or the "record".
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "policy/services/desired_annotations.hpp"

namespace tempo_admission::policy {

// Returns the fixed value that the built-in rule with the same name as `desired.rule` gives this
// annotation, such as "/metrics" for prometheus.io/path. Returns nullopt if there is none. The
// webhook recognizes such a value as its own without an entry in tempo-admission.io/added.
[[nodiscard]] std::optional<std::string_view> find_built_in_annotation_value(
    const DesiredAnnotation& desired);
// Returns whether the webhook must list this annotation in tempo-admission.io/added in order to
// recognize the value as its own later.
[[nodiscard]] bool must_be_tracked_as_webhook_added(const DesiredAnnotation& desired);

// Reads and writes the annotation tempo-admission.io/added, which lists the values that the webhook
// has added. Each line is "KEY RULE DIGEST": the key of an annotation, the name of the rule that
// added it, and a digest of the value. Malformed lines are dropped.
class AddedAnnotations {
 public:
  explicit AddedAnnotations(std::string_view text);

  [[nodiscard]] bool has(std::string_view key) const { return entries_.contains(key); }
  // Returns the name of the rule that has added exactly this value, or "" if none has.
  [[nodiscard]] std::string_view rule_of(std::string_view key, std::string_view value) const;

  // Records that the rule of `desired` has set the annotation to this value.
  void set(const DesiredAnnotation& desired, std::string_view value);
  // Drops each entry for whose key `is_present` returns false.
  void keep_if(const std::function<bool(std::string_view)>& is_present);
  [[nodiscard]] std::string text() const;

 private:
  struct Entry {
    std::string rule;
    std::string digest;
  };
  std::map<std::string, Entry, std::less<>> entries_;
};

}  // namespace tempo_admission::policy
