// Applies one of kustomize's patches to an object, so that each key and value still knows where it
// is written. Knows nothing of which objects a patch is for.
#pragma once

#include <optional>

#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

// A list is a JSON patch, and a mapping a strategic merge patch. Returns nullopt if the patch does
// not apply, or has an operation or a directive that is not understood.
[[nodiscard]] std::optional<yaml::Value> apply_patch(yaml::Value object, const yaml::Value& patch);

}  // namespace tempo_admission::discovery
