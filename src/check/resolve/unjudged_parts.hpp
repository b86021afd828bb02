// Finds the parts of an object that look like they belong to Tempo, but that no rule will check.
#pragma once

#include <optional>
#include <vector>
#include "check/input/request_reader.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

[[nodiscard]] bool is_labelled_tempo(const kube::Object& object);

struct UncheckedContents {
  std::vector<NotJudgedObject> parts;  // the caller fills in `file`
  bool is_encrypted = false;  // SOPS has encrypted values that rules would read, so no rule runs
  std::optional<UnselectedService> unselected = {};  // the caller fills in `file`
};

// Finds the data keys, or the whole object, that seem to belong to Tempo but that no rule will
// check. `input.subject` must be a Kubernetes object or an AdmissionReview.
[[nodiscard]] UncheckedContents find_unchecked_contents(const policy::Policy& policy,
                                                        const CheckInput& input,
                                                        const policy::Terms& terms,
                                                        RequestReader& reader);

}  // namespace tempo_admission::check
