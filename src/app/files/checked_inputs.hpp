// Checks the groups of files of a run, and then how their installations fit together.
#pragma once

#include <cstddef>
#include <functional>
#include "app/command.hpp"
#include "app/files/input_groups.hpp"
#include "app/files/read_state.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

// What the addresses of clients and rings show.
struct CheckedLinks {
  check::CheckReport report;
  std::size_t client_files = 0;  // that the search took for skipped, and that lead to a Tempo
};

using RunConsumer = std::function<void(check::CheckRun, const check::Group&)>;

// Calls `take` for each group, in their order and on this thread. If there is a `state`, it gets
// the installations from the same pass.
[[nodiscard]] CheckedLinks check_inputs(const CheckCommand& command, const policy::Policy& policy,
                                        const Inputs& inputs, const RunConsumer& take,
                                        StateReader* state = nullptr);

// Moves findings in what --render has made to the files that it was made of.
[[nodiscard]] check::CheckReport in_users_files(check::CheckReport report, const Inputs& inputs);

[[nodiscard]] std::size_t threads_of(const CheckCommand& command);

}  // namespace tempo_admission::app
