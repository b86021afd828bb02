// Replaces the variables whose values a workload has in its own `env`.
#pragma once

#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::admission {

// Replaces $(NAME) in the arguments as the kubelet does, and ${NAME} and ${NAME:-DEFAULT} in the
// texts if Tempo expands them. A value that is long, empty or may be YAML's syntax stays unknown.
void fill_in_literal_variables(const kube::Object& workload, policy::Setup& setup);

}  // namespace tempo_admission::admission
