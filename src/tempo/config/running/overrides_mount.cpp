// Reports an overrides file that neither Tempo's image nor any volume provides.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo_admission/base/container_directory.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/modules.hpp"

namespace tempo_admission::tempo {
namespace {

bool is_file_possibly_mounted(std::string_view file, const TempoContainer& container) {
  if (!container.has_released_image || !container.mount_paths) return true;
  const std::string normalized_path = normalize_directory(file, container.directory);
  return std::ranges::any_of(*container.mount_paths, [&](const std::string& mount) {
    return mount.find_first_of("${") != mount.npos ||
           normalized_path.starts_with(normalize_directory(mount));
  });
}

}  // namespace

void check_overrides_mount(const StartReport& report) {
  constexpr std::string_view field = "overrides.per_tenant_override_config";
  const auto& reading = report.reading();
  const std::string_view file = reading.text(reading.in_form(field));
  if (file.empty() || file.find_first_of("${") != file.npos || file == "/dev/null") return;
  std::vector<std::string_view> names;
  for (const TempoContainer& container : reading.settings().containers) {
    const bool reads_file =
        (modules_of(target_of(container, reading), reading.version()) & module::overrides) != 0 &&
        !container.may_set("config.per-user-override-config");
    if (reads_file && !is_file_possibly_mounted(file, container))
      names.emplace_back(container.name);
  }
  if (names.empty()) return;
  report_at_field(code::manifest_unmounted_overrides, field,
                  {"no volume of " + summarize_names(names) +
                       " provides the file of overrides: Tempo would not start",
                   "mount its ConfigMap or its directory in every component, or correct the path"},
                  report);
}

}  // namespace tempo_admission::tempo
