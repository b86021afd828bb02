// The command that removes annotations, for one Service or for all of a release.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/base/shell.hpp"

namespace tempo_admission::check {

// `kubectl` names the namespace already.
[[nodiscard]] inline ShellCommand annotation_removal_command(
    ShellCommand kubectl, const std::vector<std::string>& services,
    const std::vector<std::string>& keys) {
  kubectl.add({"annotate", "service"});
  for (const std::string& name : services) kubectl.add({name});
  for (const std::string& key : keys) kubectl.add({key + '-'});
  return kubectl;
}

}  // namespace tempo_admission::check
