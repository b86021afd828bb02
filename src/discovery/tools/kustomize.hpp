// Gathers and changes objects as `kustomize build` does, and as Flux and Argo CD do with the
// directories that they deploy. Only files that were examined give objects.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

struct Build {
  Place root;  // the outermost kustomization
  Declarations declared = {};
  std::set<std::string> files = {};  // in which its objects are written
};

struct Builds {
  std::vector<Build> all;
  std::set<std::string> used;   // the files that are in a build, or patch one
  std::vector<Gap> unfollowed;  // where a build has stopped on its way to a release or a container
};

// Builds each kustomization that leads to a release or a container and that nothing includes.
// Invalidates the texts and values that the documents of the repository have returned so far.
[[nodiscard]] Builds run_kustomize(Repository& repository);

// The kind of the object that stands for all that the `helmCharts` of a kustomization render.
inline constexpr std::string_view helm_charts_kind = "helmCharts";

// Adds what the generators of a kustomization make, or merges it into the objects.
void apply_generators(const yaml::Value& kustomization, Documents& documents,
                      std::vector<Object>& objects);

// Applies the patches, names, labels and images at the address, in kustomize's order. An object to
// which something happens that is not understood gets a gap. Files that patch one are `used`.
void apply_transformers(const Address& address, Repository& repository,
                        std::vector<Object>& objects, std::set<std::string>& used);

}  // namespace tempo_admission::discovery
