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
// Distroless with BusyBox, whose programs are in /busybox and in PATH. Later images have none.
constexpr auto on_debug_image = VersionSet::between(Version::v2_8, Version::v2_9_3);
constexpr auto with_own_user = VersionSet::since(Version::v2_5);  // who owns `tempo_home_directory`
constexpr auto with_private_home = VersionSet::since(Version::v2_7);
constexpr std::string_view tempos_user = "10001";

// What people run in health checks, and BusyBox does not have. Any other name may be one of its
// programs.
constexpr auto beyond_busybox =
    std::to_array<std::string_view>({"bash", "curl", "grpc-health-probe", "grpc_health_probe",
                                     "grpcurl", "jq", "python", "python3", "tempo", "tempo-cli"});

// The homes of users are left to them.
constexpr auto open_to_all = std::to_array<std::string_view>({"/tmp/", "/var/tmp/", "/home/"});

VersionSet images_with(std::string_view program) {
  if (program == "/tempo" || program == "./tempo") return VersionSet::all();
  if (is_one_of(program.substr(program.rfind('/') + 1), beyond_busybox)) return {};
  if (program.find('/') == std::string_view::npos) return on_alpine | on_debug_image;
  return program.starts_with("/busybox/") ? on_debug_image : on_alpine;
}

}  // namespace

bool image_lacks(std::string_view program, Version version) {
  return images_with(program).holds_for(version) == VersionSet::Holds::never;
}

std::string unprivileged_user_of(const TempoContainer& container, Version version) {
  if (!container.user) return {};
  // Docker takes ":" for root.
  const auto user = container.user->substr(0, container.user->find(':'));
  if (container.user->empty() || user == "tempo")
    return std::string(container.has_released_image && with_own_user.contains(version) ? tempos_user
                                                                                       : "");
  const bool is_number = user.find_first_not_of("0123456789") == std::string::npos;
  return is_number && user != "0" && user.size() <= 10 ? user : std::string();
}

std::string_view find_writable_ancestor(std::string_view directory, std::string_view user,
                                        Version version) {
  if (directory.starts_with(tempo_home_directory))
    return user == tempos_user && with_own_user.contains(version) ? tempo_home_directory : "";
  const auto* const open = std::ranges::find_if(
      open_to_all, [&](std::string_view one) { return directory.starts_with(one); });
  return open == open_to_all.end() ? "" : *open;
}

bool may_enter_home(std::string_view user, Version version) {
  return user == tempos_user || !with_private_home.contains(version);
}

}  // namespace tempo_admission::tempo
