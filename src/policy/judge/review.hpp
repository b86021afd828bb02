// One request under one policy, and the judges of objects: one for each kind.
#pragma once

#include <chrono>
#include <optional>

#include <span>
#include <string_view>
#include "policy/model/model.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

class ChangeHistory;
struct Neighbour;

// Borrows the model, the rules and all that the question refers to.
struct Review : Question {
  const Model& model;
  std::span<const TextRule> rules = model.texts;  // as they apply to the question's holder
  Neighbour* neighbour = nullptr;    // null if none is known, or the server may not read it
  ChangeHistory* history = nullptr;  // null unless changes of the object are recorded
  // The request is the one that a copy stands for, so its stored object is a fetched one.
  bool is_of_copy = false;

  [[nodiscard]] FindingCollector collector() const {
    return {model, now, request.namespace_name, write()};
  }

  // nullopt if the namespace of the request is only a guess.
  [[nodiscard]] std::optional<std::string_view> known_namespace() const {
    return holder.has_namespace ? std::optional(request.namespace_name) : std::nullopt;
  }

  // Whether the rule is for the operation of the request.
  [[nodiscard]] bool is_covered_by(const ObjectFilter& filter) const {
    return covers(filter, request.operation) ||
           (terms.is_stored && covers(filter, kube::Operation::update));
  }
};

// Whether Tempo runs with -config.expand-env; nullopt if nobody says it.
[[nodiscard]] inline std::optional<bool> expands_env(const Model& model, const Setup& setup,
                                                     const Terms& terms) {
  for (const auto said : {terms.expand_env, setup.expand_env, model.tempo.expand_env})
    if (said.has_value()) return said;
  return setup.likely_expand_env;
}

// A ConfigMap or a Secret: returns hits, findings, tenant changes and Tempo's verdict. The same in
// both phases.
[[nodiscard]] ReviewResult judge_config_map(const Review& review);

// A Service: returns hits, findings, the patch and the patch that was not sent. The result is empty
// for operations other than CREATE and UPDATE.
[[nodiscard]] ReviewResult judge_service(const Review& review);

}  // namespace tempo_admission::policy
