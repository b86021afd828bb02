// Decodes a TempoStack or TempoMonolithic as the API server and tempo-operator do, before Tempo's
// files are generated from it.
#pragma once

#include <map>
#include <string>

#include "helm/chart_data.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct DecodedResource {
  yaml::Value tree;  // without unknown keys, and without values that count as unset
  std::map<std::string, std::string> tenant_ids = {};  // maps tenantName to tenantId
  Diagnostics findings = {};
};

// Decodes a TempoStack or TempoMonolithic, whose known keys are in `kind`. Set `is_newer` if the
// operator is newer than the built-in list of keys. Any unknown key may then be valid, so only
// typos of known keys are reported.
[[nodiscard]] DecodedResource decode_resource(const yaml::Value& object, const ChartRelease& kind,
                                              bool is_newer, const Texts& texts);

}  // namespace tempo_admission::helm
