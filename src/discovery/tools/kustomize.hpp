// Emulates `kustomize build`, and the changes that Flux and Argo CD make to the directories that
// they deploy. Objects are read only from files that passed the search's filter for Tempo.
#pragma once

#include <map>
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
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

struct Build {
  Place root;  // the outermost kustomization
  Declarations declared = {};
  std::set<std::string> files = {};  // the files that define the build's objects
  // The files with addresses that the build deploys, and what its patches change in each.
  std::map<std::string, ClientChanges> client_files = {};
};

struct Builds {
  std::vector<Build> results;
  std::set<std::string> used_files;  // the resource and patch files of all builds
  std::vector<Gap>
      incomplete_kustomize_builds;  // builds that stopped before reaching a release or container
};

// Builds each top-level kustomization that leads to a release or a container. Invalidates all
// strings and values that `repository.documents` has returned so far.
[[nodiscard]] Builds run_kustomize(Repository& repository);

// The kind of the placeholder object that represents the output of a kustomization's `helmCharts`.
inline constexpr std::string_view helm_charts_kind = "helmCharts";

// Adds the objects from a kustomization's generators, or merges them into existing objects.
void apply_generators(const yaml::Value& kustomization, Documents& documents,
                      std::vector<Object>& objects);

// Applies the patches, names, labels and images of the kustomization at `address`, in kustomize's
// order. A change that is not understood marks the affected objects as only partly known. Adds the
// patch files to `used_files`.
void apply_transformers(const Address& address, Repository& repository,
                        std::vector<Object>& objects, std::set<std::string>& used_files);

}  // namespace tempo_admission::discovery
