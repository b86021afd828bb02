// Turns a reviewed object into a manifest for the code behind the command `check`. That code reads
// manifests without a budget, so their size and their cost are bounded here.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::admission {

// Says which object a manifest declares, and how large the manifest may be.
struct ManifestForm {
  std::string api_version;
  std::string_view kind;
  std::string_view name;
  std::string_view namespace_name;
  std::size_t max_values = 0;
  std::size_t max_bytes = 0;
};

// Returns a manifest with the object's labels and the fields at `paths`, such as
// "spec.template.spec". Returns nullopt if that is more than the form allows, or if reading it
// takes more than is left of `effort`, the budget of work.
[[nodiscard]] std::optional<std::string> manifest_of(kube::JsonValue object,
                                                     const ManifestForm& form,
                                                     std::initializer_list<std::string_view> paths,
                                                     Effort& effort);

}  // namespace tempo_admission::admission
