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

struct RenderedLimits {
  RenderedRelease* release = nullptr;
  TenantFile file;
  std::set<std::pair<std::string, std::uint32_t>> lines = {};  // as a group has them
  bool is_read = false;
};

std::vector<RenderedLimits> take_limits(std::span<RenderedRelease> releases,
                                        const SourceText& source) {
  std::vector<RenderedLimits> all;
  for (RenderedRelease& release : releases) {
    auto& files = release.made->files;
    const auto own = std::ranges::find_if_not(files, &std::string::empty, &TenantFile::config_map);
    if (own == files.end()) continue;
    RenderedLimits& limits = all.emplace_back(RenderedLimits{&release, std::move(*own)});
    files.erase(own);
    for (const auto& [rendered, written] : limits.file.origin.value().spots) {
      const Place place = source.place_of(written.line);
      limits.lines.emplace(place.file, place.line);
    }
  }
  return all;
}

// The chart still renders its own file, and pods that have not restarted still read it.
void replace_own_tenants(const discovery::MountedLimits& mounted, helm::TenantFiles& made) {
  for (TenantFile& own : made.files) {
    if (own.kind != TenantFile::Kind::overrides) continue;
    own.is_replaced = true;
    if (own.is_empty) continue;
    own.changes.push_back(diagnostic(code::configmap_overrides_not_read, own.position,
                                     "Tempo does not read these tenants: it reads the ConfigMap " +
                                         in_quotes(mounted.config_map),
                                     "move them to the values of tempo-tenants; remove them here "
                                     "after all pods have restarted"));
  }
}

// What is unknown or secret in the values of the limits now is so for their reader.
void add_to_reader(const RenderedLimits& limits, const std::string& path, RenderedRelease& reader) {
  const TenantFile& config = reader.made->configs.back().back();
  TenantFile file = limits.file;
  file.tempo = config.tempo;
  file.tempo.label = limits.file.tempo.label;
  file.chart = config.chart;
  file.mounted_at = path;
  reader.made->files.push_back(std::move(file));
  if (limits.release == &reader) return;
  InputGroup& own = limits.release->group;
  InputGroup& group = reader.group;
  group.gaps.insert(group.gaps.end(), own.gaps.begin(), own.gaps.end());
  group.is_secret |= own.is_secret;
  if (!group.lines || !own.lines) return;
  // Only the reader has a say in edits of these lines.
  group.lines->insert(limits.lines.begin(), limits.lines.end());
  for (const auto& line : limits.lines) own.lines->erase(line);
}

void read_mounted(const discovery::MountedLimits& mounted, RenderedLimits& limits,
                  RenderedRelease& reader) {
  TenantFile& config = reader.made->configs.back().back();
  const auto path =
      overrides_file_path(config.text, config.tempo.some_expand_env, config.tempo.containers);
  if (path == mounted.path) {
    replace_own_tenants(mounted, *reader.made);
    add_to_reader(limits, mounted.path, reader);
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

void move_limits_to_mounting_releases(std::span<RenderedRelease> releases,
                                      const SourceText& source) {
  std::vector<RenderedLimits> all = take_limits(releases, source);
  for (RenderedRelease& reader : releases) {
    const discovery::Installation& tempo = *reader.group.installations.front();
    if (tempo.is_rendered || reader.made->configs.size() != 1) continue;
    for (const discovery::MountedLimits& mounted : tempo.mounted_limits) {
      const auto limits = std::ranges::find_if(all, [&](const RenderedLimits& one) {
        return one.file.config_map == mounted.config_map &&
               one.release->group.installations.front()->place == mounted.release;
      });
      if (limits != all.end()) read_mounted(mounted, *limits, reader);
    }
  }
  for (RenderedLimits& limits : all)
    if (!limits.is_read) limits.release->made->files.push_back(std::move(limits.file));
}

}  // namespace tempo_admission::check
