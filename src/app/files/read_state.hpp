// Reads whole installations from files.
#pragma once

#include <cstddef>
#include <string>
#include <vector>
#include "app/files/input_groups.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

struct ReadState {
  check::State state;
  std::vector<std::string> failures;  // why a file cannot be read
  std::vector<std::string> warnings;  // why something outside of the installations is not judged
};

// Joins what the runs of a plan's groups have resolved. Borrows the plan.
class StateReader {
 public:
  explicit StateReader(const check::Plan& plan);

  // Takes the parts of installations out of the run.
  void add(check::CheckRun& run, const check::Group& group);
  [[nodiscard]] ReadState finish(const policy::Policy& policy,
                                 const check::CheckOptions& options) &&;

 private:
  const check::Plan& plan_;
  std::vector<check::ResolvedInstallation> parts_;
  ReadState read_;
};

// Resolves the files without checking them. Up to `threads` groups of files are read at a time.
[[nodiscard]] ReadState read_state(const policy::Policy& policy, const check::CheckOptions& options,
                                   const Inputs& inputs, std::size_t threads);

}  // namespace tempo_admission::app
