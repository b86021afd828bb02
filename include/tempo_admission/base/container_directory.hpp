// Compares directories in a container, where /var/tempo, /var/tempo/ and /var//./tempo are the
// same. These functions work on the text alone, as Kubernetes and Tempo do.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission {

// Resolves `path` against `base_directory`, and returns an absolute path with one trailing slash.
// One directory contains another if its result is a prefix of the other's.
[[nodiscard]] std::string normalize_directory(std::string_view path,
                                              std::string_view base_directory = {});

// Returns whether two paths name the same directory, whatever the working directory is.
[[nodiscard]] bool is_same_directory(std::string_view a, std::string_view b);

// Returns the innermost of the container's file systems that contains `path`, or null if none does.
// A relative path starts at the container's working directory.
[[nodiscard]] const FileSystem* find_mount_containing(std::string_view path,
                                                      const TempoContainer& container);

}  // namespace tempo_admission
