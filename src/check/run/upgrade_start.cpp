#include "check/run/upgrade_start.hpp"

namespace tempo_admission::check {

UpgradeStart upgrade_start(const CheckOptions& options,
                           std::initializer_list<std::string_view> stated) {
  const auto& given = options.tempo.upgraded_from;
  if (!given || !options.tempo.version) return {given, {}};
  for (const std::string_view name : stated) {
    const auto release = tempo::parse_version(name);
    if (!release || release->version >= options.tempo.version->version) continue;
    if (options.names_running_version)
      return {minor_of(release->version) == given ? release->version : given, {}};
    const bool is_older = release->fit == tempo::ParsedVersion::Fit::older;
    return {release->version, is_older ? std::string(tempo::release_of(name)) : std::string()};
  }
  return {given, {}};
}

}  // namespace tempo_admission::check
