// Finds the Helm releases of Tempo that a refusal can leave half applied.
#include <string>
#include <string_view>

#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::check {

// Helm annotates each object with its release. Argo CD only renders charts, and has no releases.
void StoredObjects::record_release_if_unchecked(const kube::Object& object) {
  const std::string namespace_name(object.namespace_name());
  const auto name = object.annotations().find("meta.helm.sh/release-name");
  if (!name || policy::is_of_tenants_chart(object) ||
      policy::is_config_map_of_tenants_chart(object) ||
      policy::exempts_namespace(policy_, namespace_name))
    return;
  const auto is_other_namespace = [&](const kube::StringMap& map, std::string_view key) {
    return map.find(key).value_or(namespace_name) != namespace_name;
  };
  const bool is_enforced =
      webhook_.mode == policy::Mode::enforce &&
      policy::enforces_tempo_files(policy::in_namespace(policy_, namespace_name));
  const char* reason = nullptr;
  if (!policy::lists_release(policy_, *name))
    reason = "the name is not in the policy's tempo.releases";
  else if (is_enforced && !webhook_.checks_releases)
    reason = "the webhook receives no releases";
  else if (is_other_namespace(object.annotations(), "meta.helm.sh/release-namespace"))
    reason = "Helm stores it in another namespace";
  else if (is_other_namespace(object.labels(), "helm.toolkit.fluxcd.io/namespace"))
    reason = "Flux by default stores it in the namespace of its HelmRelease";
  if (reason != nullptr)
    stored_.unchecked_releases[reason].insert(namespace_name + '/' + std::string(*name));
}

}  // namespace tempo_admission::check
