// Records which rule has added which annotation of a Service. The API server names no owner for
// what any webhook adds, so only this record, itself an annotation, tells ours from another's. A
// claim is an annotation that a rule gives the Service.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "policy/services/wanted_annotations.hpp"

namespace tempo_admission::policy {

// Returns the fixed value that the built-in rule of the same name gives this key, such as
// "/metrics" for prometheus.io/path. Such values are recognized without a record.
[[nodiscard]] std::optional<std::string_view> value_of_built_in_rule(const Claim& claim);
// Returns whether the webhook needs an entry in the record to recognize the claim's value later.
[[nodiscard]] bool needs_record_entry(const Claim& claim);

// Reads and writes the record, whose text has a line "KEY RULE DIGEST" for each annotation. Other
// lines are dropped.
class AddedAnnotations {
 public:
  explicit AddedAnnotations(std::string_view text);

  [[nodiscard]] bool has(std::string_view key) const { return entries_.contains(key); }
  // Returns the name of the rule that has added exactly this value, or "" if none has.
  [[nodiscard]] std::string_view rule_of(std::string_view key, std::string_view value) const;

  void set(const Claim& claim, std::string_view value);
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
