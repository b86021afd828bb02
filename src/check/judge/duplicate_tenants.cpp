#include "check/judge/duplicate_tenants.hpp"

#include <map>
#include <string>
#include <vector>
#include "check/resolve/releases.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::check {
namespace {

policy::Finding duplicate_tenant_finding(const tempo::Tenant& tenant, const std::string& key,
                                         const std::string& other_config_map) {
  policy::Finding finding{
      .rule = "check",
      .mode = policy::Mode::warn,
      .key = key,
      .what = diagnostic(code::manifest_tenant_twice, tenant.position,
                         "tenant '" + tenant.name + "' is also in the ConfigMap '" +
                             other_config_map + "' of this release: Tempo reads one of them",
                         "remove it from the one that Tempo does not mount", tenant.name)};
  finding.what.tenant_name = tenant.name;
  finding.what.names_tenant = true;
  return finding;
}

}  // namespace

std::vector<DuplicateTenant> find_duplicate_tenants(const policy::Policy& policy,
                                                    const std::vector<Batch>& batches) {
  std::vector<DuplicateTenant> duplicates;
  for (const auto& [release, files] :
       files_by_release(policy, policy::TextFormat::overrides, batches)) {
    if (files.size() < 2) continue;
    std::map<std::string, const ReleaseFile*> first_file_by_tenant;
    for (const ReleaseFile& file : files) {
      for (const tempo::Tenant& tenant : tempo::judge_overrides(file.text, {}).tenants) {
        const ReleaseFile& first =
            *first_file_by_tenant.try_emplace(tenant.name, &file).first->second;
        const bool are_deployed_together = discovery::are_in_nested_directories(
            batches[first.batch].source->file, batches[file.batch].source->file);
        if (first.config_map != file.config_map && are_deployed_together)
          duplicates.push_back(
              {file.batch, duplicate_tenant_finding(tenant, file.key, first.config_map)});
      }
    }
  }
  return duplicates;
}

}  // namespace tempo_admission::check
