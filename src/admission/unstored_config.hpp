// A workload does not roll for a tempo.yaml that was not stored. Its pods would start on the old
// file, and the write that stores the new one would change no workload.
#pragma once

#include "admission/rollout.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// In both functions, `rollout` is the review of the workload, and `config_map` has the tempo.yaml
// that the new pods read.

// Refuses an update, or warns of it, if it is proven that its ConfigMap was not written.
void check_config_is_stored(Rollout& rollout, const kube::Object& config_map);

// A new workload that is refused may have been made for a file that was refused too. Its first
// error then says so, and offers no confirmation, which would start it on the wrong file.
void hint_at_unstored_config(Rollout& rollout, const kube::Object& config_map);

}  // namespace tempo_admission::admission
