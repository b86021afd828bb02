// Builds the kubectl command that removes annotations from one or more Services.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/base/shell.hpp"

namespace tempo_admission::check {

// Returns `kubectl annotate service NAME... KEY-...`. `kubectl` must already select the namespace.
[[nodiscard]] inline ShellCommand annotation_removal_command(
    ShellCommand kubectl, const std::vector<std::string>& services,
    const std::vector<std::string>& keys) {
  kubectl.add({"annotate", "service"});
  for (const std::string& name : services) kubectl.add({name});
  for (const std::string& key : keys) kubectl.add({key + '-'});
  return kubectl;
}

}  // namespace tempo_admission::check
