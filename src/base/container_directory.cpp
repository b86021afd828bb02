#include "tempo_admission/base/container_directory.hpp"

#include <cstddef>
#include <filesystem>
#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission {
namespace {

std::string normalize(const std::filesystem::path& directory) {
  return (directory / "").lexically_normal().string();
}

}  // namespace

std::string normalize_directory(std::string_view path, std::string_view base_directory) {
  return normalize(std::filesystem::path("/") / base_directory / path);
}

bool is_same_directory(std::string_view a, std::string_view b) {
  return a == b || normalize(a) == normalize(b);
}

const FileSystem* find_mount_containing(std::string_view path, const TempoContainer& container) {
  const std::string directory = normalize_directory(path, container.directory);
  const FileSystem* innermost = nullptr;
  std::size_t depth = 0;
  for (const FileSystem& mount : container.file_systems) {
    const std::string mount_path = normalize_directory(mount.path);
    // Of two mounts at one directory, the later one hides the earlier one.
    if (!directory.starts_with(mount_path) || mount_path.size() < depth) continue;
    innermost = &mount;
    depth = mount_path.size();
  }
  return innermost;
}

}  // namespace tempo_admission
