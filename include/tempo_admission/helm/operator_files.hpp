// The files that tempo-operator writes for a TempoStack or a TempoMonolithic. Knows nothing of what
// Tempo says about them.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

[[nodiscard]] bool is_for_operator(const yaml::Value& object);

// The kind that is meant, despite a slip; empty for another kind of the operator's group.
[[nodiscard]] std::string_view kind_of_resource(const yaml::Value& object);

// The tag of spec.images.tempo, or else status.tempoVersion; empty if neither is a version.
[[nodiscard]] std::string tempo_of_resource(const yaml::Value& object);

// The name of the Secret that says where the traces are; empty if they are local.
[[nodiscard]] std::string storage_secret_of(const yaml::Value& object);

// What is known beside the resource.
struct OperatorContext {
  std::string tempo_version = {};  // empty: any that loads the operator's file
  bool runs_tempo_3 = false;
  std::map<std::string, std::string> storage = {};  // fingerprints by key, if that Secret is known
};

// The merged tempo.yaml and the tenants' overrides, as charts/tempo-operator.yaml has recorded
// them. The object must have a known kind. The result borrows it and the texts.
[[nodiscard]] TenantFiles operator_files(const yaml::Value& object, const Texts& texts,
                                         const OperatorContext& context = {});

}  // namespace tempo_admission::helm
