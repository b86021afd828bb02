#include "discovery/installations/provisioning.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "discovery/installations/chart_access.hpp"
#include "discovery/installations/mounted_limits.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/installations/site.hpp"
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

using ObjectKind = AccessObject::Kind;
using FlawKind = ProvisioningFlaw::Kind;

bool may_select(const kube::LabelSelector& selector, const PodLabels& labels) {
  using enum kube::SelectorOperator;
  return std::ranges::all_of(selector.requirements, [&](const kube::SelectorRequirement& one) {
    const auto label = labels.find(one.key);
    if (label == labels.end()) return one.op == not_in || one.op == does_not_exist;
    if (one.op == exists || one.op == does_not_exist) return one.op == exists;
    return !label->second || is_one_of(*label->second, one.values) == (one.op == in);
  });
}

TempoNetwork network_of_workloads(const Installation& one) {
  TempoNetwork network;
  for (const WorkloadContainer& reader : one.readers) {
    PodLabels& labels = network.pods.emplace_back();
    for (const std::string& pair : reader.labels)
      labels[pair.substr(0, pair.find('='))] = pair.substr(pair.find('=') + 1);
  }
  for (const ServiceEndpoint& endpoint : one.exposed.endpoints)
    network.services.insert(endpoint.name);
  return network;
}

// A Tempo with the objects around it.
struct SurroundedTempo {
  Installation* installation = nullptr;
  TempoNetwork network;
  std::vector<AccessObject> objects = {};
  bool is_complete = true;
  Site site = site_of(*installation);

  [[nodiscard]] bool is_concerned_by(const AccessObject& object) const {
    if (!object.services.empty())
      return std::ranges::any_of(object.services,
                                 [&](const auto& name) { return network.services.contains(name); });
    return std::ranges::any_of(network.pods,
                               [&](const PodLabels& pod) { return may_select(object.pods, pod); });
  }

  [[nodiscard]] bool has(ObjectKind kind) const {
    return std::ranges::any_of(
        objects, [&](const AccessObject& one) { return one.kind == kind && is_concerned_by(one); });
  }

  [[nodiscard]] bool has_gateway() const {
    return has(ObjectKind::gateway) || has(ObjectKind::gateway_rules);
  }

  // Values that nothing refers to may be one file of several.
  [[nodiscard]] bool is_whole() const { return is_complete && installation->tool != Tool::values; }
};

struct PlacedObject {
  AccessObject object;
  Site site;
  bool is_complete = true;  // as in ReleaseAccess
};

bool is_network_policy(const AccessObject& object) {
  return object.kind == ObjectKind::network_policy || object.kind == ObjectKind::open_policy;
}

void find_open_pods(const SurroundedTempo& tempo, Provisioning& found) {
  const auto open = std::ranges::find_if(tempo.network.pods, [&](const PodLabels& pod) {
    return std::ranges::none_of(tempo.objects, [&](const AccessObject& one) {
      return is_network_policy(one) && may_select(one.pods, pod);
    });
  });
  if (open == tempo.network.pods.end()) return;
  const auto name = open->find("app.kubernetes.io/name");
  if (std::ranges::none_of(tempo.objects, is_network_policy))
    found.flaws.push_back({FlawKind::no_network_policy, found.declarations.front()});
  else if (tempo.is_whole())
    found.flaws.push_back({FlawKind::unselected_pods, found.declarations.front(),
                           name == open->end() ? "" : name->second.value_or("")});
}

void find_ways_around_tokens(const SurroundedTempo& tempo) {
  Provisioning& found = tempo.installation->provisioning;
  if (found.declarations.empty()) return;
  if (tempo.is_whole() && !tempo.has_gateway())
    found.flaws.push_back({FlawKind::no_gateway, found.declarations.front()});
  if (tempo.is_complete) find_open_pods(tempo, found);
  for (const AccessObject& one : tempo.objects) {
    if (!tempo.is_concerned_by(one)) continue;
    if (one.kind == ObjectKind::open_policy)
      found.flaws.push_back({FlawKind::open_policy, one.place, one.name});
    if (one.kind == ObjectKind::ingress || one.kind == ObjectKind::external_service)
      found.flaws.push_back({FlawKind::exposed, one.place, one.name});
  }
  found.enforces_tokens =
      tempo.is_whole() && tempo.has(ObjectKind::gateway_rules) && found.flaws.empty();
}

// Of a release, the values say later whether it reads what it mounts.
bool may_read_overrides_in(const std::string& object, const Installation& one) {
  const auto is_file = [&](const TempoFile& file) {
    return file.kind == Content::overrides && file.object == object;
  };
  const auto is_gap = [&](const Gap& gap) {
    return gap.source.starts_with(object + '/') || has_any_word(gap.path, {"$"});
  };
  return one.release || one.config.empty() || std::ranges::any_of(one.files, is_file) ||
         std::ranges::any_of(one.gaps, is_gap);
}

class ProvisioningSurvey {
 public:
  explicit ProvisioningSurvey(Documents& documents) : documents_(documents) {}

  void add(const AccessObject& object, const Scope& scope) {
    const std::string file = scope.root.value_or(object.place).file;
    objects_.push_back({object, {file, file, object.place.namespace_name}});
  }

  void add(Installation& one) {
    if (!one.release) {
      if (!one.readers.empty() && one.tool != Tool::compose)
        tempos_.push_back(
            {.installation = &one,
             .network = network_of_workloads(one),
             .is_complete = std::ranges::count(one.gaps, GapKind::patch, &Gap::kind) == 0});
      return;
    }
    ReleaseAccess access = read_release_access(one, documents_);
    for (AccessObject& object : access.shared)
      objects_.push_back({std::move(object), site_of(one), access.is_complete});
    if (!access.tempo.pods.empty())
      tempos_.push_back({&one, std::move(access.tempo), std::move(access.own), access.is_complete});
  }

  [[nodiscard]] bool has_teams() const {
    return std::ranges::any_of(objects_, [](const PlacedObject& one) {
      return one.object.kind == ObjectKind::declaration || one.object.kind == ObjectKind::limits;
    });
  }

  void finish() {
    for (const PlacedObject& one : objects_)
      for (SurroundedTempo* tempo : nearest_to(one.site, tempos_))
        tempo->objects.push_back(one.object);
    for (const PlacedObject& one : objects_)
      if (one.object.kind == ObjectKind::declaration) assign_declaration(one);
    std::ranges::for_each(tempos_, find_ways_around_tokens);
    for (const PlacedObject& one : objects_)
      if (one.object.kind == ObjectKind::limits) follow_limits(one);
  }

 private:
  // Of two Tempos that are equally near, the one with a gateway is meant.
  void assign_declaration(const PlacedObject& declaration) {
    const auto nearest = nearest_to(declaration.site, tempos_);
    const bool has_gateway = std::ranges::any_of(nearest, &SurroundedTempo::has_gateway);
    for (SurroundedTempo* tempo : nearest) {
      if (has_gateway && !tempo->has_gateway()) continue;
      tempo->installation->provisioning.declarations.push_back(declaration.object.place);
      tempo->is_complete &= declaration.is_complete;
    }
  }

  // Limits in the wrong namespace are reported with the nearest Tempo of any.
  void follow_limits(const PlacedObject& limits) {
    const auto report = [&](FlawKind kind, const SurroundedTempo& tempo) {
      tempo.installation->provisioning.flaws.push_back(
          {kind, limits.object.place, limits.object.name});
    };
    const std::string object = "ConfigMap/" + limits.object.name;
    for (const SurroundedTempo* tempo : nearest_to(limits.site, tempos_)) {
      auto mounts = mounts_of(*tempo->installation, documents_);
      std::erase_if(mounts, [&](const Mount& mount) { return mount.object != object; });
      if (std::ranges::any_of(mounts, &Mount::is_sub_path)) report(FlawKind::frozen_limits, *tempo);
      if (!tempo->is_whole() ||
          (!mounts.empty() && may_read_overrides_in(object, *tempo->installation)))
        return;
    }
    const auto anywhere = nearest_to({limits.site.file, limits.site.last_values, {}}, tempos_);
    if (!anywhere.empty()) report(FlawKind::unread_limits, *anywhere.front());
  }

  Documents& documents_;
  std::vector<PlacedObject> objects_;
  std::vector<SurroundedTempo> tempos_;
};

}  // namespace

void add_provisioning(std::span<Installation> installations, const Scopes& scopes,
                      Documents& documents) {
  ProvisioningSurvey survey(documents);
  scopes.for_each(&Declarations::access, [&](auto& one, auto& scope) { survey.add(one, scope); });
  const auto may_have_teams = [&](const Installation& one) {
    return values_files_contain(one, {"tenantsByName", "access_policies", "otherTenants"},
                                documents);
  };
  if (!survey.has_teams() && std::ranges::none_of(installations, may_have_teams)) return;
  for (Installation& one : installations) survey.add(one);
  survey.finish();
}

}  // namespace tempo_admission::discovery
