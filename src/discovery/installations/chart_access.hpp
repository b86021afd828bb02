// Derives from Helm values the objects that control access to Tempo. Covers Tempo's charts and
// tempo-tenants.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

using PodLabels = std::map<std::string, std::optional<std::string>>;  // nullopt matches any value

struct TempoPodsAndServices {
  std::vector<PodLabels> pods = {};  // Tempo's pods that accept a tenant header without a token
  std::set<std::string> services = {};
};

struct ReleaseAccessObjects {
  TempoPodsAndServices tempo = {};  // has no pods if the release does not run Tempo
  std::vector<TenantAccessObject> own_objects = {};  // apply only to this release's Tempo
  std::vector<TenantAccessObject> shared_objects = {};
  bool is_complete = true;  // false if missing values could add or remove any of these objects
};

[[nodiscard]] ReleaseAccessObjects read_release_access_objects(const Installation& release,
                                                               Documents& documents);

// Computes the template "tempo.fullname" from the charts' _helpers.tpl.
[[nodiscard]] std::string helm_fullname(std::string release_name, const yaml::Value& values);

}  // namespace tempo_admission::discovery
