// What a kustomization does to the objects that it has gathered. Flux and Argo CD have most of the
// same keys. Knows nothing of where the objects come from.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "discovery/object.hpp"
#include "discovery/repository.hpp"

namespace tempo_admission::discovery {

// The kind of the object that stands for all that the `helmCharts` of a kustomization render.
inline constexpr std::string_view rendered_charts = "helmCharts";

// Adds what the generators of a kustomization make, or merges it into the objects.
void generate(const yaml::Value& kustomization, Documents& documents, std::vector<Object>& objects);

// Applies the patches, names, labels and images at the address, in kustomize's order. An object to
// which something happens that is not understood gets a gap. Files that patch one are `used`.
void transform(const Address& address, Repository& repository, std::vector<Object>& objects,
               std::set<std::string>& used);

}  // namespace tempo_admission::discovery
