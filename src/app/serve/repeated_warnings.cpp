#include "app/serve/repeated_warnings.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::app {

bool RepeatedWarnings::drop_from(std::vector<std::string>& warnings,
                                 const kube::AdmissionRequest& request,
                                 std::chrono::sys_seconds now) {
  if (warnings.empty() || request.kind.group != policy::workload_group) return false;
  const std::string upgrade = std::string(request.namespace_name) + '/' +
                              std::string(policy::release_name_of(request)) + '/' +
                              std::string(request.username) + (request.dry_run ? "/dry/" : "//");
  const std::size_t workload = std::hash<std::string_view>()(request.name);
  const std::scoped_lock lock(mutex_);
  const auto is_repeated = [&](std::string text) {
    if (const auto at = text.find(request.name); at != text.npos)
      text.erase(at, request.name.size());
    const std::size_t key = std::hash<std::string>()(upgrade + text);
    Sent& slot = sent_.at(key % sent_.size());
    if (slot.key == key && slot.workload != workload && now < slot.time + upgrade_duration)
      return true;
    slot = {.key = key, .workload = workload, .time = now};
    return false;
  };
  return std::erase_if(warnings, is_repeated) > 0;
}

}  // namespace tempo_admission::app
