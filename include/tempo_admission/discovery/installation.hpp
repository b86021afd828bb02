// Describes one Tempo installation in a repository or a cluster: the files that it reads, and what
// is unknown about it. These types own their data, and contain no checks.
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

// The tool that declares an installation. The last three values are for standalone files that
// nothing refers to.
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

// The kind of a file. `other` means that the file is not Tempo's, or only refers to other files.
// `unrendered` (a template) and `unreadable` (invalid YAML) are used only for files that appear to
// be Tempo's.
enum class Content : std::uint8_t {
  other,
  manifests,
  config,
  overrides,
  values,
  unrendered,
  unreadable
};

// A Helm release of one of Tempo's charts, with the layers of its values.
struct Release : helm::Release {
  std::vector<Layer> layers = {};  // later layers override earlier ones
  // The `condition` of each chart dependency on the way to Tempo's chart. A condition is a
  // comma-separated list of value paths that can disable the dependency.
  std::vector<std::string> conditions = {};
  // If the chart is not known, this is its path in another repository, such as "charts/tempo".
  std::string chart_directory = {};
};

// A file or directory in a container, and where it comes from.
struct Mount {
  std::string path;
  // The mounted object, such as "ConfigMap/tempo". If empty, `source` is a path relative to the
  // directory being searched.
  std::string object;
  std::string source;        // for an object: the mounted key, or empty for all keys
  bool is_sub_path = false;  // the kubelet never updates a `subPath` mount
};

// A container that runs Tempo.
struct WorkloadContainer {
  Place place;
  std::string image = {};
  std::string tag = {};         // empty unless it is a version
  TempoContainer process = {};  // includes the ports that clients are sent to
  std::vector<Mount> mounts = {};
  std::map<std::string, Place> probe_places = {};  // by Probe::key
  std::set<std::string> labels = {};               // the pod's labels, as "KEY=VALUE"
};

// A file, or a key of a ConfigMap or Secret, that an installation reads.
struct TempoFile {
  // `Content::other` marks an object that is merely mounted, or belongs to the same release.
  Content kind = Content::other;
  std::string file;
  std::string object = {};          // "ConfigMap/tempo", as in the manifest; empty for a whole file
  std::string namespace_name = {};  // as in the manifest, before any overlay
  std::string key = {};
  bool is_secret = false;      // kustomize generates a Secret from the file
  bool is_replaced = false;    // an overlay replaces the key, so Tempo does not read this copy
  bool is_config_map = false;  // kustomize generates a ConfigMap from the file
  // The generated ConfigMap has the labels and the key by which the webhook recognizes Tempo's
  // files.
  bool is_labelled_tempo = false;
  std::string version_label = {};                  // the version label that kustomize adds
  std::map<std::string, std::string> labels = {};  // the labels of `object`

  friend bool operator==(const TempoFile&, const TempoFile&) = default;
};

// An overrides file that a tempo-tenants release renders and that Tempo's containers mount.
struct MountedLimits {
  std::string path;
  std::string config_map;
  Place release;

  friend bool operator==(const MountedLimits&, const MountedLimits&) = default;
};

// The inputs needed to render a release with `helm template`.
struct ChartRecipe {
  Place place;                    // where the release is declared
  helm::ChartVersion chart = {};  // the declared chart, even if Tempo is only its subchart
  // A local Chart.yaml or chart archive. It takes precedence over `chart`.
  std::string chart_file = {};
  std::string name = {};
  std::string namespace_name = {};
  Release release = {};
  std::vector<Gap> gaps = {};  // excludes the gaps about an unknown chart
};

// The inputs needed to run kustomize or Compose.
struct BuildRecipe {
  Renderer renderer = Renderer::kustomize;
  std::vector<std::string> inputs = {};  // kustomizations and manifests, or Compose's files
  std::set<std::string> files = {};      // all files that kustomize is known to read
  // The next three members hold the changes that Flux or Argo CD makes: kustomize options, the
  // directory to which their paths are relative, and variables.
  std::optional<Address> options = {};
  std::string directory = {};
  std::shared_ptr<const Variables> variables = {};
  std::vector<Gap> gaps = {};  // gaps that rendering does not resolve
};

struct Installation {
  Place place;
  Tool tool = Tool::manifests;
  std::string name = {};           // the name of the release or workload
  helm::ChartVersion chart = {};   // as far as it is known
  std::string resource_kind = {};  // for tempo-operator: TempoStack or TempoMonolithic
  // The containers' image tag, or the version from a `Correction` comment. Empty if the chart
  // determines the version, or if it is unknown.
  std::string tempo_version = {};
  std::optional<Release> release = {};  // if set, `readers` and `files` come from the chart
  // The containers that run Tempo and read its files. Empty for a standalone file.
  std::vector<WorkloadContainer> readers = {};
  std::vector<TempoFile> files = {};
  bool needs_rendering = false;  // a release of a chart whose templates are unknown
  bool is_rendered = false;    // Helm's output is checked instead, except for the checks on values
  bool has_variables = false;  // a file that no known container reads has variables
  std::vector<Gap> gaps = {};  // empty if the installation is fully known
  std::optional<ChartRecipe> recipe = {};
  std::shared_ptr<const BuildRecipe> build = {};  // shared by all installations of the build
  std::string config = {};                        // the contents of tempo.yaml; empty if unknown
  bool is_config_secret = false;
  // The contents of the overrides file that tempo.yaml refers to. Empty if the file is unknown or
  // in a Secret.
  std::string overrides = {};
  // For a Helm release, this holds only one endpoint with the release's name until
  // find_release_services() completes it.
  ExposedServices exposed = {};
  // The location of the `Render` that produced this installation, or whose output is checked
  // instead of it.
  std::string render = {};
  std::vector<MountedLimits> mounted_limits = {};  // tempo.yaml determines which one is read
  Provisioning provisioning = {};
  // For tempo-operator: the storage Secret as "Secret/NAME", and a fingerprint of each of its keys
  // if the Secret is among the files.
  std::string storage_secret = {};
  std::map<std::string, std::string> storage_data = {};
};

}  // namespace tempo_admission::discovery
