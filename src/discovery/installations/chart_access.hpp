// What Tempo's charts and tempo-tenants make of their values, as far as it decides who reaches
// Tempo.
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

using PodLabels = std::map<std::string, std::optional<std::string>>;  // nullopt: any value

struct TempoNetwork {
  std::vector<PodLabels> pods = {};  // that take a tenant from a header
  std::set<std::string> services = {};
};

struct ReleaseAccess {
  TempoNetwork tempo = {};             // without pods, the release has no Tempo
  std::vector<AccessObject> own = {};  // they concern this release's Tempo, and no other
  std::vector<AccessObject> shared = {};
  bool is_complete = true;  // false: values are missing that may add or remove any of them
};

[[nodiscard]] ReleaseAccess read_release_access(const Installation& release, Documents& documents);

// "tempo.fullname" of the charts' _helpers.tpl.
[[nodiscard]] std::string helm_fullname(std::string release_name, const yaml::Value& values);

}  // namespace tempo_admission::discovery
