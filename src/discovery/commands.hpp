// The releases of Tempo's charts in files that are not YAML: Terraform's helm_release, and `helm`
// in scripts and makefiles. Reads words and evaluates nothing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] std::vector<ReleaseReference> releases_in_commands(const std::string& file,
                                                                 std::string_view text);

}  // namespace tempo_admission::discovery
