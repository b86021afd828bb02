// Which objects a patch of kustomize is for. Knows nothing of what the patch does.
#pragma once

#include "discovery/object.hpp"

namespace tempo_admission::discovery {

// Whether the `target` of a patch, or the `select` of a replacement, selects the object.
[[nodiscard]] bool selects(const yaml::Value& target, const Object& object);

// Whether a merge patch without a target has the object's kind, name and namespace.
[[nodiscard]] bool names(const yaml::Value& patch, const Object& object);

}  // namespace tempo_admission::discovery
