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
#include <utility>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/helm/release.hpp"

namespace tempo_admission::discovery {

// The tool that declares an installation. `values`, `config` and `overrides` are not tools: they
// mark a standalone file of that kind, which no release or container refers to.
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

// The kind of a file. `config` is a tempo.yaml. `other` is a file that is unrelated to Tempo or
// only refers to other files. A file that appears to be Tempo's is `unrendered` if it is a
// template, and `unreadable` if it is invalid YAML.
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
  // The path of an unidentified chart in its source repository, such as "charts/tempo".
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
  TempoContainer process = {};  // its flags, environment, volumes and exposed ports
  std::vector<Mount> mounts = {};
  std::map<std::string, Place> probe_places = {};  // by Probe::key
  std::set<std::string> labels = {};               // the pod's labels, as "KEY=VALUE"
};

// A file, or a key of a ConfigMap or Secret, that an installation reads.
struct TempoFile {
  // `Content::other` means that the object is mounted or belongs to the same release, but is not
  // known to be tempo.yaml or the overrides file.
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

// An overrides file with tenant limits that Tempo's containers mount at `path`. A release of the
// tempo-tenants chart renders the file into `config_map`.
struct MountedTenantLimits {
  std::string path;
  std::string config_map;
  Place release;

  friend bool operator==(const MountedTenantLimits&, const MountedTenantLimits&) = default;
};

// The inputs needed to render a release with `helm template`.
struct HelmTemplateRecipe {
  Place place;                    // where the release is declared
  helm::ChartVersion chart = {};  // the declared chart, even if Tempo is only its subchart
  // A local Chart.yaml or chart archive. It takes precedence over `chart`.
  std::string chart_file = {};
  std::string name = {};
  std::string namespace_name = {};
  Release release = {};
  // reasons why the release is only partly known, apart from an unknown chart
  std::vector<Gap> gaps = {};
};

// The inputs needed to run kustomize or Compose.
struct KustomizeOrComposeRecipe {
  Renderer renderer = Renderer::kustomize;
  std::vector<std::string> inputs = {};  // kustomizations and manifests, or Compose's files
  std::set<std::string> files = {};      // all files that kustomize is known to read
  // The next three members hold the changes that Flux or Argo CD makes: kustomize options, the
  // directory to which their paths are relative, and variables.
  std::optional<Address> options = {};
  std::string directory = {};
  std::shared_ptr<const Variables> variables = {};
  std::vector<Gap> gaps = {};  // the unknowns that remain even after the tool has run
};

struct Installation {
  Place place;
  Tool tool = Tool::manifests;
  std::string name = {};           // the name of the release or workload
  helm::ChartVersion chart = {};   // as far as it is known
  std::string resource_kind = {};  // for tempo-operator: TempoStack or TempoMonolithic
  // The containers' image tag, or the version from a "# tempo-admission/tempo-version" comment.
  // Empty if the chart determines the version, or if it is unknown.
  std::string tempo_version = {};
  std::optional<Release> release = {};  // if set, `readers` and `files` come from the chart
  // The containers that run Tempo and read its files. Empty for a standalone file.
  std::vector<WorkloadContainer> readers = {};
  std::vector<TempoFile> files = {};
  // True for a release of a chart whose templates are not built into this program.
  bool needs_rendering = false;
  // True if Helm has rendered this release. Its output is then checked in place of the release, and
  // only the checks on the values themselves still run.
  bool is_rendered = false;
  // True if one of the files contains "${", and no known container shows whether Tempo expands it.
  bool has_variables = false;
  std::vector<Gap> gaps = {};  // empty if the installation is fully known
  // The keys of its deployment tool that are not known. They are kept apart from `gaps`, because
  // they are assumed to change nothing.
  std::vector<Gap> unknown_tool_keys = {};
  helm::ChartAssumptions chart_assumptions = {};  // Set once the values have been read.
  std::optional<HelmTemplateRecipe> recipe = {};
  std::shared_ptr<const KustomizeOrComposeRecipe> build =
      {};                   // shared by all installations of the build
  std::string config = {};  // the contents of tempo.yaml; empty if unknown
  bool is_config_secret = false;
  bool has_bundled_minio = false;  // The rendered chart has the claim of its MinIO.
  // The contents of the overrides file that tempo.yaml refers to. Empty if the file is unknown or
  // in a Secret.
  std::string overrides = {};
  // The Services through which Tempo is reached. A Helm release starts with one placeholder
  // endpoint that has the release's name. find_release_services() derives the real Services from
  // it.
  ExposedServices exposed = {};
  // With --render, the "FILE:LINE" that identifies a `Render` (a Helm, kustomize or Compose job).
  // This installation was either found in that job's output, or is replaced by the output.
  std::string render = {};
  // Mounted overrides files from tempo-tenants releases. Tempo reads only the one that tempo.yaml
  // refers to.
  std::vector<MountedTenantLimits> mounted_limits = {};
  Provisioning provisioning = {};
  // For tempo-operator: the storage Secret as "Secret/NAME", and a fingerprint of each of its keys
  // if the Secret is among the files.
  std::string storage_secret = {};
  std::map<std::string, std::string> storage_data = {};
  // The HelmChart or HelmChartConfig that makes k3s uninstall the release after a failed upgrade.
  std::optional<Place> reinstalled_by = {};

  // Moves the gaps of the kind `assumed` to `unknown_tool_keys`.
  void set_aside_unknown_tool_keys() {
    for (Gap& gap : std::exchange(gaps, {}))
      (gap.kind == GapKind::assumed ? unknown_tool_keys : gaps).push_back(std::move(gap));
  }
};

}  // namespace tempo_admission::discovery
