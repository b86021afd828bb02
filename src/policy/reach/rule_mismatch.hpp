// Explains why a rule or limit does not apply to an object (a "miss"), and suggests the name that
// the user may have intended.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {

// The conditions under which a rule or limit applies to an object. They are tested in this order,
// so an object that fails a later condition is a closer match.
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
  readable_file  // The tenant may be in a file that could not be read.
};

// The names that one object has. They are shared, because an object with thousands of tenants can
// miss hundreds of limits.
using SharedNames = std::shared_ptr<const std::set<std::string>>;

[[nodiscard]] SharedNames share_names(std::set<std::string> names);

struct RuleMismatch {
  TestedCondition condition = TestedCondition::chart;
  // A phrase to follow the rule's name, such as "is only for the namespace tracing".
  std::string explanation;
  Globs expected_names = {};
  std::vector<SharedNames> actual_names = {};  // The names that the objects have instead.
  // How many of the selector's requirements matched before the one that failed.
  std::size_t matched_label_count = 0;

  // Returns an actual name that resembles an expected one, and so may have been intended.
  [[nodiscard]] std::optional<std::string_view> find_similar_name() const;
  // Returns the explanation, followed by "did you mean ...?" if there is a similar name.
  [[nodiscard]] std::string format_message() const;
};

// Explains that a rule or limit does not apply because the object has none of the expected names.
// `noun` is the kind of name in the singular, such as "namespace".
[[nodiscard]] RuleMismatch describe_name_mismatch(TestedCondition condition,
                                                  const std::string& noun,
                                                  const Globs& expected_names,
                                                  SharedNames actual_names);

// Both overloads explain why the rule does not select the request's object, or return nullopt if it
// does.
[[nodiscard]] std::optional<RuleMismatch> explain_rule_mismatch(
    const ServiceRule& rule, const kube::AdmissionRequest& request);
[[nodiscard]] std::optional<RuleMismatch> explain_rule_mismatch(
    const TextRule& rule, const kube::AdmissionRequest& request);

// Keeps in `closest` the explanation for the object that came closest to matching a rule. Replaces
// it with `miss` if that object came closer. If both failed the same condition, merges their actual
// names.
void keep_closest_mismatch(const RuleMismatch& miss, std::optional<RuleMismatch>& closest);

}  // namespace tempo_admission::policy
