// Finds the condition that keeps a rule or a limit from its objects, and the name that was meant.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {

// The conditions are tested in this order, so an object that misses a later one has come nearer.
enum class TestedCondition : std::uint8_t {
  chart,
  label,
  namespace_name,
  name,
  skipped_label,
  content,
  exemption,
  namespace_of_limit,
  tenant,
  readable_file  // The wanted tenant may be in a file that could not be read.
};

struct MissedTarget {
  TestedCondition condition = TestedCondition::chart;
  std::string words;  // They follow the rule's name: "is only for the namespace tracing".
  Globs wanted = {};
  std::set<std::string> found = {};  // what the objects have instead
  std::size_t matched_label_count =
      0;  // the requirements of the selector before the one that is missed

  // Returns a found name that resembles a wanted one, and so may have been meant.
  [[nodiscard]] std::optional<std::string_view> similar_name() const;
  // Returns the words, and a similar name if one was found.
  [[nodiscard]] std::string text() const;
};

// `noun` is the singular, such as "namespace".
[[nodiscard]] MissedTarget make_name_miss(TestedCondition condition, const std::string& noun,
                                          const Globs& wanted, std::set<std::string> found);

// These return nullopt if the rule selects the request's object.
[[nodiscard]] std::optional<MissedTarget> explain_miss(const ServiceRule& rule,
                                                       const kube::AdmissionRequest& request);
[[nodiscard]] std::optional<MissedTarget> explain_miss(const TextRule& rule,
                                                       const kube::AdmissionRequest& request);

// Keeps the nearer miss. Of two that are equally near, it joins what they have found.
void keep_closest_miss(const MissedTarget& miss, std::optional<MissedTarget>& nearest);

}  // namespace tempo_admission::policy
