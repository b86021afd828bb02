// A workload does not roll for a tempo.yaml that was not stored. Its pods would start on the old
// file, and the write that stores the new one would change no workload.
#pragma once

#include "admission/rollout.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// `config_map` has the tempo.yaml that the new pods read.
void check_config_is_stored(Rollout& rollout, const kube::Object& config_map);

}  // namespace tempo_admission::admission
