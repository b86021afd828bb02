#include "discovery/installations/provisioning.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "discovery/installations/chart_access.hpp"
#include "discovery/installations/deployment_site.hpp"
#include "discovery/installations/mounted_limits.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::discovery {
namespace {

using ObjectKind = TenantAccessObject::Kind;
using FlawKind = ProvisioningFlaw::Kind;

bool may_select(const kube::LabelSelector& selector, const PodLabels& labels) {
  using enum kube::SelectorOperator;
  return std::ranges::all_of(
      selector.requirements, [&](const kube::SelectorRequirement& requirement) {
        const auto label = labels.find(requirement.key);
        if (label == labels.end())
          return requirement.op == not_in || requirement.op == does_not_exist;
        if (requirement.op == exists || requirement.op == does_not_exist)
          return requirement.op == exists;
        return !label->second ||
               is_one_of(*label->second, requirement.values) == (requirement.op == in);
      });
}

TempoPodsAndServices collect_workload_pods_and_services(const Installation& installation) {
  TempoPodsAndServices network;
  for (const WorkloadContainer& reader : installation.readers) {
    PodLabels& labels = network.pods.emplace_back();
    for (const std::string& pair : reader.labels)
      labels[pair.substr(0, pair.find('='))] = pair.substr(pair.find('=') + 1);
  }
  for (const ServiceEndpoint& endpoint : installation.exposed.endpoints)
    network.services.insert(endpoint.name);
  return network;
}

// A Tempo installation with the gateways, NetworkPolicies and Ingresses that are assigned to it.
struct TempoWithAccessObjects {
  Installation* installation = nullptr;
  TempoPodsAndServices network;
  std::vector<TenantAccessObject> objects = {};
  bool is_complete = true;
  DeploymentSite site = deployment_site_of(*installation);

  [[nodiscard]] bool is_targeted_by(const TenantAccessObject& object) const {
    if (!object.services.empty())
      return std::ranges::any_of(object.services,
                                 [&](const auto& name) { return network.services.contains(name); });
    return std::ranges::any_of(network.pods,
                               [&](const PodLabels& pod) { return may_select(object.pods, pod); });
  }

  [[nodiscard]] bool has_object_of_kind(ObjectKind kind) const {
    return std::ranges::any_of(objects, [&](const TenantAccessObject& object) {
      return object.kind == kind && is_targeted_by(object);
    });
  }

  [[nodiscard]] bool has_gateway() const {
    return has_object_of_kind(ObjectKind::gateway) || has_object_of_kind(ObjectKind::gateway_rules);
  }

  // Returns whether all of the installation's values are known. A standalone values file may be
  // only one layer of several.
  [[nodiscard]] bool is_fully_known() const {
    return is_complete && installation->tool != Tool::values;
  }
};

struct LocatedAccessObject {
  TenantAccessObject object;
  DeploymentSite site;
  bool is_complete = true;  // false if it comes from Helm values that are partly unknown
};

bool is_network_policy(const TenantAccessObject& object) {
  return object.kind == ObjectKind::network_policy || object.kind == ObjectKind::open_policy;
}

void report_unprotected_pods(const TempoWithAccessObjects& tempo, Provisioning& provisioning) {
  const auto unprotected_pod = std::ranges::find_if(tempo.network.pods, [&](const PodLabels& pod) {
    return std::ranges::none_of(tempo.objects, [&](const TenantAccessObject& object) {
      return is_network_policy(object) && may_select(object.pods, pod);
    });
  });
  if (unprotected_pod == tempo.network.pods.end()) return;
  const auto name = unprotected_pod->find("app.kubernetes.io/name");
  if (std::ranges::none_of(tempo.objects, is_network_policy))
    provisioning.flaws.push_back({FlawKind::no_network_policy, provisioning.declarations.front()});
  else if (tempo.is_fully_known())
    provisioning.flaws.push_back({FlawKind::unselected_pods, provisioning.declarations.front(),
                                  name == unprotected_pod->end() ? "" : name->second.value_or("")});
}

void report_token_bypasses(const TempoWithAccessObjects& tempo) {
  Provisioning& provisioning = tempo.installation->provisioning;
  if (provisioning.declarations.empty()) return;
  if (tempo.is_fully_known() && !tempo.has_gateway())
    provisioning.flaws.push_back({FlawKind::no_gateway, provisioning.declarations.front()});
  if (tempo.is_complete) report_unprotected_pods(tempo, provisioning);
  for (const TenantAccessObject& object : tempo.objects) {
    if (!tempo.is_targeted_by(object)) continue;
    if (object.kind == ObjectKind::open_policy)
      provisioning.flaws.push_back({FlawKind::open_policy, object.place, object.name});
    if (object.kind == ObjectKind::ingress || object.kind == ObjectKind::external_service)
      provisioning.flaws.push_back({FlawKind::exposed, object.place, object.name});
  }
  provisioning.enforces_tokens = tempo.is_fully_known() &&
                                 tempo.has_object_of_kind(ObjectKind::gateway_rules) &&
                                 provisioning.flaws.empty();
}

// Returns whether Tempo may read its overrides file from `object`, such as "ConfigMap/limits".
// Always true for a Helm release, because a later check examines the release's values for this.
bool may_read_overrides_from(const std::string& object, const Installation& installation) {
  const auto is_file = [&](const TempoFile& file) {
    return file.kind == Content::overrides && file.object == object;
  };
  const auto is_gap = [&](const Gap& gap) {
    return gap.source.starts_with(object + '/') || has_any_word(gap.path, {"$"});
  };
  return installation.release || installation.config.empty() ||
         std::ranges::any_of(installation.files, is_file) ||
         std::ranges::any_of(installation.gaps, is_gap);
}

class ProvisioningAnalyzer {
 public:
  explicit ProvisioningAnalyzer(Documents& documents) : documents_(documents) {}

  void add(const TenantAccessObject& object, const DeploymentScope& scope) {
    const std::string file = scope.root.value_or(object.place).file;
    objects_.push_back({object, {file, file, object.place.namespace_name}});
  }

  void add(Installation& installation) {
    if (!installation.release) {
      if (!installation.readers.empty() && installation.tool != Tool::compose)
        tempos_.push_back({.installation = &installation,
                           .network = collect_workload_pods_and_services(installation),
                           .is_complete = std::ranges::count(installation.gaps, GapKind::patch,
                                                             &Gap::kind) == 0});
      return;
    }
    ReleaseAccessObjects access = read_release_access_objects(installation, documents_);
    for (TenantAccessObject& object : access.shared_objects)
      objects_.push_back({std::move(object), deployment_site_of(installation), access.is_complete});
    if (!access.tempo.pods.empty())
      tempos_.push_back({&installation, std::move(access.tempo), std::move(access.own_objects),
                         access.is_complete});
  }

  [[nodiscard]] bool has_tenant_declarations_or_limits() const {
    return std::ranges::any_of(objects_, [](const LocatedAccessObject& located) {
      return located.object.kind == ObjectKind::declaration ||
             located.object.kind == ObjectKind::limits;
    });
  }

  void finish() {
    for (const LocatedAccessObject& located : objects_)
      for (TempoWithAccessObjects* tempo : find_closest_by_file_path(located.site, tempos_))
        tempo->objects.push_back(located.object);
    for (const LocatedAccessObject& located : objects_)
      if (located.object.kind == ObjectKind::declaration)
        assign_declared_tenants_to_tempos(located);
    std::ranges::for_each(tempos_, report_token_bypasses);
    for (const LocatedAccessObject& located : objects_)
      if (located.object.kind == ObjectKind::limits) check_tempo_reads_limits_config_map(located);
  }

 private:
  // Assigns a declaration of tenants to the installations whose files are closest to it. If some of
  // those have a gateway, only they get the declaration.
  void assign_declared_tenants_to_tempos(const LocatedAccessObject& declaration) {
    const auto nearest = find_closest_by_file_path(declaration.site, tempos_);
    const bool has_gateway = std::ranges::any_of(nearest, &TempoWithAccessObjects::has_gateway);
    for (TempoWithAccessObjects* tempo : nearest) {
      if (has_gateway && !tempo->has_gateway()) continue;
      tempo->installation->provisioning.declarations.push_back(declaration.object.place);
      tempo->is_complete &= declaration.is_complete;
    }
  }

  // Reports a ConfigMap of tenant limits that Tempo does not read, or that never updates because it
  // is mounted with `subPath`. If the ConfigMap's namespace has no Tempo, the problem is reported
  // for the closest Tempo in any namespace.
  void check_tempo_reads_limits_config_map(const LocatedAccessObject& limits) {
    const auto report = [&](FlawKind kind, const TempoWithAccessObjects& tempo) {
      tempo.installation->provisioning.flaws.push_back(
          {kind, limits.object.place, limits.object.name});
    };
    const std::string object = "ConfigMap/" + limits.object.name;
    for (const TempoWithAccessObjects* tempo : find_closest_by_file_path(limits.site, tempos_)) {
      auto mounts = mounts_of(*tempo->installation, documents_);
      std::erase_if(mounts, [&](const Mount& mount) { return mount.object != object; });
      if (std::ranges::any_of(mounts, &Mount::is_sub_path)) report(FlawKind::frozen_limits, *tempo);
      if (!tempo->is_fully_known() ||
          (!mounts.empty() && may_read_overrides_from(object, *tempo->installation)))
        return;
    }
    const auto nearest_in_any_namespace =
        find_closest_by_file_path({limits.site.file, limits.site.last_values, {}}, tempos_);
    if (!nearest_in_any_namespace.empty())
      report(FlawKind::unread_limits, *nearest_in_any_namespace.front());
  }

  Documents& documents_;
  std::vector<LocatedAccessObject> objects_;
  std::vector<TempoWithAccessObjects> tempos_;
};

}  // namespace

void analyze_tenant_provisioning(std::span<Installation> installations,
                                 const DeploymentScopes& scopes, Documents& documents) {
  ProvisioningAnalyzer survey(documents);
  scopes.for_each(&Declarations::access,
                  [&](auto& access_object, auto& scope) { survey.add(access_object, scope); });
  const auto may_declare_tenants = [&](const Installation& installation) {
    return values_files_contain(installation, {"tenantsByName", "access_policies", "otherTenants"},
                                documents);
  };
  if (!survey.has_tenant_declarations_or_limits() &&
      std::ranges::none_of(installations, may_declare_tenants))
    return;
  for (Installation& installation : installations) survey.add(installation);
  survey.finish();
}

}  // namespace tempo_admission::discovery
