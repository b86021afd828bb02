// One Tempo, as a repository or a cluster describes it: what it reads, and what is not known of it.
// Borrows nothing from the files, and knows nothing of how settings are judged.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/helm/release.hpp"

namespace tempo_admission::discovery {

// What declares an installation. The last three are files that nothing refers to.
enum class Tool : std::uint8_t {
  flux,
  argo_cd,
  kustomize,
  helmfile,
  k3s,
  skaffold,
  ansible,
  helm,
  umbrella_chart,
  chart,
  terraform,
  script,
  compose,
  manifests,
  tempo_operator,
  values,
  config,
  overrides
};

[[nodiscard]] constexpr std::string_view to_string(Tool tool) {
  constexpr auto names = std::to_array<std::string_view>(
      {"Flux", "Argo CD", "kustomize", "helmfile", "k3s", "Skaffold", "Ansible", "Helm",
       "umbrella chart", "chart", "Terraform", "script", "Compose", "manifests", "tempo-operator",
       "values", "tempo.yaml", "overrides"});
  return names[static_cast<std::size_t>(tool)];
}

// other: not Tempo's, or only references. unrendered and unreadable files look like Tempo's.
enum class Content : std::uint8_t {
  other,
  manifests,
  config,
  overrides,
  values,
  unrendered,
  unreadable
};

// The values that one of Tempo's charts gets.
struct Release : helm::Release {
  std::vector<Layer> layers = {};  // a later one wins
  // Of the dependencies that lead to the chart. Each lists paths of values that may turn it off.
  std::vector<std::string> conditions = {};
  // If the chart is not known, this is its path in another repository, such as "charts/tempo".
  std::string chart_directory = {};
};

// A file or directory in a container, and where it comes from.
struct Mount {
  std::string path;
  std::string object;  // "ConfigMap/tempo"; empty: `source` is a path from the searched directory
  std::string source;  // of an object: the key, or empty for all keys
  bool is_sub_path = false;  // the kubelet never updates it
};

// A container that runs Tempo.
struct WorkloadContainer {
  Place place;
  std::string image = {};
  std::string tag = {};         // empty unless it is a version
  TempoContainer process = {};  // with the ports that clients are sent to
  std::vector<Mount> mounts = {};
  std::map<std::string, Place> probe_places = {};  // by Probe::key
  std::set<std::string> labels = {};               // of the pod: "KEY=VALUE"
};

// A file, or a key of a ConfigMap or Secret, that an installation reads.
struct TempoFile {
  Content kind = Content::other;  // other: an object that is only mounted, or of the same release
  std::string file;
  std::string object = {};          // as written there: "ConfigMap/tempo"; empty: the whole file
  std::string namespace_name = {};  // as written there
  std::string key = {};
  bool is_secret = false;      // kustomize makes a Secret of the file
  bool is_replaced = false;    // an overlay has another text for the key, so this one is not read
  bool is_config_map = false;  // kustomize makes a ConfigMap of the file
  // Its labels and the file's key there are those by which the webhook knows Tempo's files.
  bool is_labelled_tempo = false;
  std::string version_label = {};                  // that kustomize gives it
  std::map<std::string, std::string> labels = {};  // of `object`

  friend bool operator==(const TempoFile&, const TempoFile&) = default;
};

// The overrides file that a release of tempo-tenants renders, in the containers of a Tempo.
struct MountedLimits {
  std::string path;
  std::string config_map;
  Place release;

  friend bool operator==(const MountedLimits&, const MountedLimits&) = default;
};

// How Helm is asked for a release.
struct ChartRecipe {
  Place place;                    // of the declaration
  helm::ChartVersion chart = {};  // as it is declared, even if only a subchart is Tempo's
  std::string chart_file = {};  // a Chart.yaml or an archive among the files; it wins over `chart`
  std::string name = {};
  std::string namespace_name = {};
  Release release = {};
  std::vector<Gap> gaps = {};  // without those that say that the chart is not known
};

// How kustomize or Compose is asked for what it makes.
struct BuildRecipe {
  Renderer renderer = Renderer::kustomize;
  std::vector<std::string> inputs = {};  // kustomizations and manifests, or Compose's files
  std::set<std::string> files = {};      // all that kustomize is known to read
  // What Flux or Argo CD adds: kustomize's keys, with paths from `directory`, and variables.
  std::optional<Address> options = {};
  std::string directory = {};
  std::shared_ptr<const Variables> variables = {};
  std::vector<Gap> gaps = {};  // that remain
};

struct Installation {
  Place place;
  Tool tool = Tool::manifests;
  std::string name = {};           // of the release or workload
  helm::ChartVersion chart = {};   // as far as it is known
  std::string resource_kind = {};  // for tempo-operator: TempoStack or TempoMonolithic
  // The tag of the readers' image, or what a comment says; empty: the chart decides, or nobody.
  std::string tempo_version = {};
  std::optional<Release> release = {};          // then the chart makes readers and files
  std::vector<WorkloadContainer> readers = {};  // none of a file that nothing refers to
  std::vector<TempoFile> files = {};
  bool needs_rendering = false;  // it is a release of a chart whose templates are not known
  bool is_rendered = false;      // Helm's output is judged in its place, apart from its values
  bool has_variables = false;    // in a file without a known reader
  std::vector<Gap> gaps = {};    // none: it is complete
  std::optional<ChartRecipe> recipe = {};
  std::shared_ptr<const BuildRecipe> build = {};  // shared by all that it makes
  std::string config = {};  // the text of the tempo.yaml that its readers have; may be unknown
  bool is_config_secret = false;
  std::string overrides = {};  // the text of the file that it names; empty if unknown or secret
  // That of a release has only an endpoint with the release's name, until find_release_services()
  // completes it.
  ExposedServices exposed = {};
  std::string render = {};  // the place of the render that made it, or that is judged in its place
  std::vector<MountedLimits> mounted_limits = {};  // tempo.yaml says which of them is read
  Provisioning provisioning = {};
  // For tempo-operator: "Secret/NAME", and its fingerprints by key if it is among the files.
  std::string storage_secret = {};
  std::map<std::string, std::string> storage_data = {};
};

}  // namespace tempo_admission::discovery
