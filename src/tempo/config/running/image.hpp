// Describes the contents of Grafana's Tempo image for each release: its programs, its user, and
// that user's directories.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// All directories in this file are absolute, and end with one slash.
inline constexpr std::string_view tempo_home_directory = "/var/tempo/";

// Returns whether `program` is certainly missing from Grafana's image. If `version` stands for
// several patch releases, it must be missing from all of them. `program` is a path, or a name to
// look up in PATH.
[[nodiscard]] bool tempo_image_lacks_program(std::string_view program, Version version);

// Returns the container's numeric user ID, or an empty string if the user is root or unknown.
[[nodiscard]] std::string unprivileged_user_of(const TempoContainer& container, Version version);

// Returns the directory in the image that `user` may write and that contains (or is) `directory`,
// such as "/tmp/". Returns an empty string if there is none.
[[nodiscard]] std::string_view find_writable_ancestor(std::string_view directory,
                                                      std::string_view user, Version version);

// Returns whether the user can reach volumes that are mounted below `tempo_home_directory`.
[[nodiscard]] bool can_user_enter_tempo_home(std::string_view user, Version version);

}  // namespace tempo_admission::tempo
