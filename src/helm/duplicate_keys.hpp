// What Helm drops of a release's values because a mapping has a key twice.
#pragma once

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

#include <string>
#include <vector>

namespace tempo_admission::helm {

// These are for a part of the values that becomes one of Tempo's files. They also report a
// duplicate that loses nothing, because it may be a copied tenant that was not renamed.
[[nodiscard]] Diagnostics duplicate_keys_in(const yaml::Value& value, const Texts& texts);
[[nodiscard]] Diagnostics duplicate_keys_in(const yaml::Member& member, const Texts& texts);

// Reports each duplicate that loses a setting, unless a file of `result` has that finding already.
// `roots` are the paths of Tempo's charts in the values; other subcharts are left out.
void add_duplicate_keys(const ReleaseValues& values, std::vector<std::string> roots,
                        const Texts& texts, TenantFiles& result);

}  // namespace tempo_admission::helm
