// Builds complete installations from the input files.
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
  std::vector<std::string> failures;  // one message for each unreadable file
  std::vector<std::string> warnings;  // about unchecked input that belongs to no installation
};

// Collects the installation parts from each group of a plan, and joins them. Borrows the plan.
class StateReader {
 public:
  explicit StateReader(const check::Plan& plan);

  // Moves the installation parts out of `run`, and records its failures.
  void add(check::CheckRun& run, const check::Group& group);
  [[nodiscard]] ReadState finish(const policy::Policy& policy,
                                 const check::CheckOptions& options) &&;

 private:
  const check::Plan& plan_;
  std::vector<check::ResolvedInstallation> parts_;
  ReadState result_;
};

// Resolves the files without checking them. Up to `threads` groups of files are read at a time.
[[nodiscard]] ReadState read_state(const policy::Policy& policy, const check::CheckOptions& options,
                                   const Inputs& inputs, std::size_t threads);

}  // namespace tempo_admission::app
