// Finds annotations of a Service that the programs that read them ignore, reject or regret. Knows
// nothing of the policy's rules.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

struct AnnotationFault {
  const FindingInfo* info;
  std::string_view key;  // views into the Service
  std::string message;
  std::string hint;  // ends in the address of the documentation
};

// At most this many for one Service: some families have any number of keys.
inline constexpr std::size_t max_annotation_faults = 100;

// In the order of the Service's annotations. `stored` is the Service before an update, else absent.
// Linear in the size of the annotations.
[[nodiscard]] std::vector<AnnotationFault> lint_annotations(const kube::Object& service,
                                                            const kube::Object& stored);

}  // namespace tempo_admission::policy
