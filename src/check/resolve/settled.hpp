// The version of a whole installation.
#pragma once

#include "tempo_admission/check/installed.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {

// Its setup, with the version that the first rule for tempo.yaml chooses.
[[nodiscard]] inline policy::Setup settled_setup(const policy::Policy& policy,
                                                 const policy::Terms& terms, const Installed& one) {
  policy::Setup setup = one.setup;
  kube::PlannedObject object;
  if (const policy::Text* config = one.setup.text(policy::TextFormat::config))
    object = one.sources[one.setup.number_of(*config)].holder.planned;
  setup.version =
      policy::config_versions(policy, setup, terms, object, one.namespace_name()).front();
  return setup;
}

}  // namespace tempo_admission::check
