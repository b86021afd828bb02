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

struct LoadedInstallations {
  check::State state;
  std::vector<std::string> failures;  // one message for each unreadable file
  // One message for each file that could not be checked and belongs to no installation.
  std::vector<std::string> warnings;
};

// Assembles complete installations, whose files may be spread over several groups of a plan. The
// plan must outlive this object.
class StateReader {
 public:
  explicit StateReader(const check::Plan& plan);

  // Takes the partial installations out of `run`, the result for `group`, and records its failures.
  void add(check::CheckRun& run, const check::Group& group);
  [[nodiscard]] LoadedInstallations finish(const policy::Policy& policy,
                                           const check::CheckOptions& options) &&;

 private:
  const check::Plan& plan_;
  std::vector<check::ResolvedInstallation> parts_;
  LoadedInstallations result_;
};

// Builds the installations from the input files, without applying any rule. Up to `threads` groups
// of files are read at a time.
[[nodiscard]] LoadedInstallations read_state(const policy::Policy& policy,
                                             const check::CheckOptions& options,
                                             const Inputs& inputs, std::size_t threads);

}  // namespace tempo_admission::app
