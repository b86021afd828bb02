#include "policy/judge/versions_under_rule.hpp"

#include <tuple>

namespace tempo_admission::policy {

VersionsUnderRule choose_versions(const ConfigMapUnderRule& config_map, TenantFindings& findings,
                                  Decision& decision) {
  const auto& [tempo, rule, request] =
      std::tie(config_map.model.tempo, config_map.rule, config_map.request);
  const auto& object = config_map.is_selected ? request.object : request.old_object;
  VersionsUnderRule versions;
  versions.now = choose_version(tempo, rule, object);
  versions.before =
      config_map.was_selected ? choose_version(tempo, rule, request.old_object) : versions.now;
  decision.tempo_version = minor_of(versions.now.version);
  decision.tempo_version_from = versions.now.from;
  if (versions.now.is_foreign) findings.withhold_edits();
  const auto& doubt = versions.now.doubt;
  if (!doubt || !config_map.is_selected) return versions;
  const bool is_old = config_map.was_selected && rule.ratchet && versions.before.doubt &&
                      versions.before.doubt->message == doubt->message;
  findings.note_old_if(is_old && doubt->severity == Severity::error, rule.keys.front(), *doubt);
  return versions;
}

void note_lowered(const ConfigMapUnderRule& config_map, const VersionsUnderRule& versions,
                  TenantFindings& findings) {
  findings.note_all(config_map.rule.keys.front(),
                    check_lowered(config_map.model.tempo, versions.before, versions.now));
}

}  // namespace tempo_admission::policy
