// The keys of ConfigMaps and Secrets, written out or generated. Knows nothing of who reads them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "discovery/object.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] Store store_of(const Object& object, Documents& documents);

struct Generated {
  Object object;
  std::string behavior;  // "merge" and "replace" change an object of a base
};

// What the configMapGenerator and secretGenerator of a kustomization make.
[[nodiscard]] std::vector<Generated> generated_by(const yaml::Value& kustomization,
                                                  Documents& documents);

// The value of per_tenant_override_config in the text of a tempo.yaml, which need not be valid.
[[nodiscard]] std::string overrides_path_in(std::string_view config);

}  // namespace tempo_admission::discovery
