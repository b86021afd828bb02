// Reports the values that Helm drops because a mapping has a duplicate key.
#pragma once

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

#include <string>
#include <vector>

namespace tempo_admission::helm {

// These check a part of the values that becomes one of Tempo's files. They report even a duplicate
// that loses nothing, because it may be a copied tenant that was not renamed.
[[nodiscard]] Diagnostics duplicate_keys_in(const yaml::Value& value, const Texts& texts);
[[nodiscard]] Diagnostics duplicate_keys_in(const yaml::Member& member, const Texts& texts);

// Reports each duplicate key that loses a setting, unless a file in `result` already has that
// finding. `roots` are the paths of Tempo's charts in the values; other subcharts are skipped.
void add_duplicate_keys(const ReleaseValues& values, std::vector<std::string> roots,
                        const Texts& texts, TenantFiles& result);

}  // namespace tempo_admission::helm
