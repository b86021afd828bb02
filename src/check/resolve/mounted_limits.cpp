#include "check/resolve/mounted_limits.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;

struct TenantsChartOverrides {
  RenderedRelease* release = nullptr;
  TenantFile file;
  std::set<std::pair<std::string, std::uint32_t>> lines = {};  // see InputGroup::lines
  bool is_read = false;
};

std::vector<TenantsChartOverrides> extract_tenants_chart_overrides(
    std::span<RenderedRelease> releases, const SourceText& source) {
  std::vector<TenantsChartOverrides> all_limits;
  for (RenderedRelease& release : releases) {
    auto& files = release.generated->files;
    const auto limits_file =
        std::ranges::find_if_not(files, &std::string::empty, &TenantFile::config_map);
    if (limits_file == files.end()) continue;
    TenantsChartOverrides& limits =
        all_limits.emplace_back(TenantsChartOverrides{&release, std::move(*limits_file)});
    files.erase(limits_file);
    for (const auto& [rendered_position, values_position] : limits.file.origin.value().spots) {
      const Place place = source.place_of(values_position.line);
      limits.lines.emplace(place.file, place.line);
    }
  }
  return all_limits;
}

// Marks the overrides file of Tempo's own chart as replaced by the mounted file from tempo-tenants.
// The replaced file is kept, because the chart still renders it, and pods read it until they
// restart.
void mark_chart_overrides_replaced(const discovery::MountedTenantLimits& mounted,
                                   helm::TenantFiles& generated) {
  for (TenantFile& file : generated.files) {
    if (file.kind != TenantFile::Kind::overrides) continue;
    file.is_replaced = true;
    if (file.is_empty) continue;
    file.changes.push_back(diagnostic(code::configmap_overrides_not_read, file.position,
                                      "Tempo does not read these tenants: it reads the ConfigMap " +
                                          in_quotes(mounted.config_map),
                                      "move them to the values of tempo-tenants; remove them here "
                                      "after all pods have restarted"));
  }
}

// Adds the overrides file from tempo-tenants to `reader`, the Tempo release that mounts it. If the
// values of tempo-tenants are incomplete or secret, those of `reader` then count as such too.
void add_mounted_overrides_to_release(const TenantsChartOverrides& limits, const std::string& path,
                                      RenderedRelease& reader) {
  const TenantFile& config = reader.generated->configs.back().back();
  TenantFile file = limits.file;
  file.tempo = config.tempo;
  file.tempo.label = limits.file.tempo.label;
  file.chart = config.chart;
  file.mounted_at = path;
  reader.generated->files.push_back(std::move(file));
  if (limits.release == &reader) return;
  InputGroup& limits_group = limits.release->group;
  InputGroup& reader_group = reader.group;
  reader_group.gaps.insert(reader_group.gaps.end(), limits_group.gaps.begin(),
                           limits_group.gaps.end());
  reader_group.is_secret |= limits_group.is_secret;
  if (!reader_group.lines || !limits_group.lines) return;
  // Move the source lines of the tenants' limits to the reader's group, so that only the Tempo
  // release decides whether --fix may edit them.
  reader_group.lines->insert(limits.lines.begin(), limits.lines.end());
  for (const auto& line : limits.lines) limits_group.lines->erase(line);
}

void attach_overrides_if_config_reads_them(const discovery::MountedTenantLimits& mounted,
                                           TenantsChartOverrides& limits, RenderedRelease& reader) {
  TenantFile& config = reader.generated->configs.back().back();
  const auto path =
      overrides_file_path(config.text, config.tempo.some_expand_env, config.tempo.containers);
  if (path == mounted.path) {
    mark_chart_overrides_replaced(mounted, *reader.generated);
    add_mounted_overrides_to_release(limits, mounted.path, reader);
    limits.is_read = true;
  } else if (path && config.is_whole && !limits.file.is_empty) {
    config.changes.push_back(
        diagnostic(code::configmap_overrides_not_read, config.position,
                   "Tempo mounts the limits in the ConfigMap " + in_quotes(mounted.config_map) +
                       ", but reads another file",
                   "set overrides.per_tenant_override_config to " + mounted.path));
  }
}

}  // namespace

void move_overrides_to_releases_that_mount_them(std::span<RenderedRelease> releases,
                                                const SourceText& source) {
  std::vector<TenantsChartOverrides> all_limits = extract_tenants_chart_overrides(releases, source);
  for (RenderedRelease& reader : releases) {
    const discovery::Installation& tempo = *reader.group.installations.front();
    if (tempo.is_rendered || reader.generated->configs.size() != 1) continue;
    for (const discovery::MountedTenantLimits& mounted : tempo.mounted_limits) {
      const auto limits =
          std::ranges::find_if(all_limits, [&](const TenantsChartOverrides& candidate) {
            return candidate.file.config_map == mounted.config_map &&
                   candidate.release->group.installations.front()->place == mounted.release;
          });
      if (limits != all_limits.end())
        attach_overrides_if_config_reads_them(mounted, *limits, reader);
    }
  }
  for (TenantsChartOverrides& limits : all_limits)
    if (!limits.is_read) limits.release->generated->files.push_back(std::move(limits.file));
}

}  // namespace tempo_admission::check
