// What looks like Tempo's in an object, and will not be judged.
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

struct UnjudgedParts {
  std::vector<NotJudgedObject> parts;  // without their file
  bool is_encrypted = false;           // where rules would read it, so none of them is asked
  std::optional<UnselectedService> unselected = {};  // without its file
};

// The input's subject must be a creation or a review.
[[nodiscard]] UnjudgedParts find_unjudged_parts(const policy::Policy& policy,
                                                const CheckInput& input, const policy::Terms& terms,
                                                RequestReader& reader);

}  // namespace tempo_admission::check
