// Checks each group of input files, and then runs the checks that span several installations.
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

// The result of checking the addresses by which clients and ring members reach Tempo.
struct CheckedLinks {
  check::CheckReport report;
  // The number of files that are not Tempo's own, but contain the address of a Tempo installation.
  // The directory search has counted these files as skipped.
  std::size_t client_files = 0;
};

using RunConsumer = std::function<void(check::CheckRun, const check::Group&)>;

// Checks each group of files and passes its result to `consume`, in order and on the calling
// thread. If `state` is not null, each result is also added to it, so the files are read only once.
[[nodiscard]] CheckedLinks check_inputs(const CheckCommand& command, const policy::Policy& policy,
                                        const Inputs& inputs, const RunConsumer& consume,
                                        StateReader* state = nullptr);

// Maps findings in the output of --render back to the user's source files.
[[nodiscard]] check::CheckReport in_users_files(check::CheckReport report, const Inputs& inputs);

[[nodiscard]] std::size_t threads_of(const CheckCommand& command);

}  // namespace tempo_admission::app
