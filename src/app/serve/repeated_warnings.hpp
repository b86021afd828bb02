// One edit of Helm values changes many workloads, and Helm prints the warnings of each. A review
// cannot see the other workloads, so the server remembers which warnings it has just sent.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <mutex>
#include <string>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::app {

// Thread-safe. A warning that it forgets, or that another replica has sent, is merely repeated.
class RepeatedWarnings {
 public:
  static constexpr std::chrono::seconds upgrade_duration{30};

  // Removes the warnings that this user has got within `upgrade_duration` for another workload of
  // the same release. The first workload keeps them, so that a second attempt shows them again.
  // Returns whether any was removed.
  bool drop_from(std::vector<std::string>& warnings, const kube::AdmissionRequest& request,
                 std::chrono::sys_seconds now);

 private:
  struct Sent {
    std::size_t key = 0;       // The hash of the release, the user and the text.
    std::size_t workload = 0;  // The hash of the workload's name.
    std::chrono::sys_seconds time = {};
  };
  std::mutex mutex_;
  std::array<Sent, 4096> sent_ = {};
};

}  // namespace tempo_admission::app
