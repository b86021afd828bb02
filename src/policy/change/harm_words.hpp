// Says who loses what, and how to keep it.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include "policy/change/harms.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Names the value after the change, for a suppression that confirms exactly this harm: "2d". The
// address of a store is only named by a digest, because no output repeats the strings of a file.
[[nodiscard]] std::string new_value_of(const Harm& harm);

// One finding for harms that differ only in their tenants; there must be one at least. `writer` is
// that of the Change.
[[nodiscard]] Diagnostic describe_harms(std::span<const Harm> harms, std::string_view writer);

// The same for harms of which something is hidden. It shows only the rest.
[[nodiscard]] Diagnostic describe_hidden_harms(std::span<const Harm> harms);

// The same for a retention that is in a Secret: it names no tenant and no duration.
[[nodiscard]] Diagnostic describe_secret_retention(const Harm& harm);

}  // namespace tempo_admission::policy
