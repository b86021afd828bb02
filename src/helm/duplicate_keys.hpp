// Reports the values that Helm drops because a mapping has a duplicate key.
#pragma once

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

#include <string>
#include <vector>

namespace tempo_admission::helm {

// These two functions report the duplicate keys in values that become one of Tempo's files. They
// report a duplicate even if both copies are equal, because the user may have copied a tenant and
// forgotten to rename it.
[[nodiscard]] Diagnostics duplicate_keys_in(const yaml::Value& value, const Texts& texts);
[[nodiscard]] Diagnostics duplicate_keys_in(const yaml::Member& member, const Texts& texts);

// Reports each duplicate key that makes Helm drop a setting, unless a file in `result` already has
// that finding. `roots` are the paths of Tempo's charts in the values; other subcharts are skipped.
void add_duplicate_keys(const ReleaseValues& values, std::vector<std::string> roots,
                        const Texts& texts, TenantFiles& result);

}  // namespace tempo_admission::helm
