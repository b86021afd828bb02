// Reads a resource as the API server and tempo-operator do, before any file is made of it.
#pragma once

#include <map>
#include <string>

#include "helm/chart_data.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct DecodedResource {
  yaml::Value tree;  // without unknown keys, and without values that count as not set
  std::map<std::string, std::string> tenant_ids = {};  // by name
  Diagnostics findings = {};
};

// A newer operator may have any key, so only slips of known ones are reported for it.
[[nodiscard]] DecodedResource decode_resource(const yaml::Value& object, const ChartRelease& kind,
                                              bool is_newer, const Texts& texts);

}  // namespace tempo_admission::helm
