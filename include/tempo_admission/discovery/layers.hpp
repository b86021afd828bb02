// Reads and merges the layers of values, for each release in some files. Knows nothing of what
// charts make of the values.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "tempo_admission/discovery/values_file.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

// Without a `release`, the files say which releases there are.
[[nodiscard]] Result<helm::AllValues, UnreadableFile> read_values(
    std::span<const ValuesFile> files, ReadFrom from, const std::optional<helm::Release>& release,
    helm::Texts& texts);

}  // namespace tempo_admission::discovery
