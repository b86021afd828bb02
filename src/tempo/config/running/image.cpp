// Source: cmd/tempo/Dockerfile at each of Tempo's tags.
#include "tempo/config/running/image.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr auto on_alpine = VersionSet::before(Version::v2_8);
// The distroless debug image has BusyBox's programs in /busybox and in PATH. Later images do not.
constexpr auto on_debug_image = VersionSet::between(Version::v2_8, Version::v2_9_3);
constexpr auto with_tempo_user = VersionSet::since(Version::v2_5);  // This user owns Tempo's home.
constexpr auto with_private_home = VersionSet::since(Version::v2_7);
constexpr std::string_view tempo_user_id = "10001";

// Programs that are common in health checks, but that BusyBox lacks. Any other name is assumed to
// be a BusyBox program.
constexpr auto non_busybox_programs =
    std::to_array<std::string_view>({"bash", "curl", "grpc-health-probe", "grpc_health_probe",
                                     "grpcurl", "jq", "python", "python3", "tempo", "tempo-cli"});

// Directories that any user is assumed to be able to write. /home/ is included because the user may
// own a directory below it.
constexpr auto world_writable_directories =
    std::to_array<std::string_view>({"/tmp/", "/var/tmp/", "/home/"});

VersionSet versions_with_program(std::string_view program) {
  if (program == "/tempo" || program == "./tempo") return VersionSet::all();
  if (is_one_of(program.substr(program.rfind('/') + 1), non_busybox_programs)) return {};
  if (program.find('/') == std::string_view::npos) return on_alpine | on_debug_image;
  return program.starts_with("/busybox/") ? on_debug_image : on_alpine;
}

}  // namespace

bool tempo_image_lacks_program(std::string_view program, Version version) {
  return versions_with_program(program).holds_for(version) == VersionSet::Holds::never;
}

std::string unprivileged_user_of(const TempoContainer& container, Version version) {
  if (!container.user) return {};
  // The format is USER[:GROUP]. Docker treats a lone ":" as root.
  const auto user = container.user->substr(0, container.user->find(':'));
  if (container.user->empty() || user == "tempo")
    return std::string(
        container.has_released_image && with_tempo_user.contains(version) ? tempo_user_id : "");
  const bool is_number = user.find_first_not_of("0123456789") == std::string::npos;
  return is_number && user != "0" && user.size() <= 10 ? user : std::string();
}

std::string_view find_writable_ancestor(std::string_view directory, std::string_view user,
                                        Version version) {
  if (directory.starts_with(tempo_home_directory))
    return user == tempo_user_id && with_tempo_user.contains(version) ? tempo_home_directory : "";
  const auto* const found = std::ranges::find_if(
      world_writable_directories,
      [&](std::string_view ancestor) { return directory.starts_with(ancestor); });
  return found == world_writable_directories.end() ? "" : *found;
}

bool can_user_enter_tempo_home(std::string_view user, Version version) {
  return user == tempo_user_id || !with_private_home.contains(version);
}

}  // namespace tempo_admission::tempo
