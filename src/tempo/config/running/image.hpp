// What Grafana's image of each release has beside Tempo: programs, a user and its directories.
// Knows nothing of tempo.yaml.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Directories are written from the root, with one slash at their end.
inline constexpr std::string_view tempo_home_directory = "/var/tempo/";

// True only if each image that `version` may stand for lacks it. `program` is a path, or a name
// that is looked up in PATH.
[[nodiscard]] bool image_lacks(std::string_view program, Version version);

// The number of the container's user; empty if that is root, or is not known.
[[nodiscard]] std::string unprivileged_user_of(const TempoContainer& container, Version version);

// The directory of the image that the user may write, and that is or contains this one; empty if
// there is none.
[[nodiscard]] std::string_view find_writable_ancestor(std::string_view directory,
                                                      std::string_view user, Version version);

// Whether the user can reach what is mounted below `tempo_home_directory`.
[[nodiscard]] bool may_enter_home(std::string_view user, Version version);

}  // namespace tempo_admission::tempo
