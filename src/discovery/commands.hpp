// The releases in files that are not YAML: Terraform's helm_release, and `helm` in scripts and
// makefiles. Runs nothing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "discovery/repository.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] std::vector<ReleaseReference> releases_in_script(const std::string& file,
                                                               std::string_view text);

// Variables and local values come from the other files of the module.
[[nodiscard]] std::vector<ReleaseReference> releases_in_terraform(
    std::span<const std::string> files, Repository& repository);

}  // namespace tempo_admission::discovery
