// Defines `Object`: a Kubernetes object or other YAML document, together with kustomize's changes
// to it. Also declares the functions that extract releases, containers and other facts from one
// object.
#pragma once

#include <array>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

struct Object {
  // The object's original definition, or one of the merge patches applied to it.
  struct Manifest {
    const yaml::Value* tree = nullptr;
    Address address;
    bool is_in_file = true;  // false if it is embedded in a string
  };
  const yaml::Value* tree = nullptr;
  Address address = {};
  Origin origin = {};
  std::string kind = {};
  std::string name = {};  // without kustomize's prefix and suffix
  std::string original_namespace = {};
  std::vector<Manifest> manifests = {};
  std::vector<Entry> generated = {};  // entries from generators; they override the keys in `tree`
  std::map<std::string, std::string> labels = {};  // the labels that kustomize adds
  ClientChanges client_changes = {};               // what patches may change if it is a client
  bool is_application_set_element =
      // True for an Application that was expanded from an ApplicationSet's list element. Everything
      // that it declares is located at that element.
      false;
};

// Returns the file's documents, with each List replaced by its items. Returns an empty list if the
// file is not valid YAML.
[[nodiscard]] std::vector<Object> read_objects(const std::string& file, Documents& documents);

// Returns "NAME/INSTANCE" from the labels app.kubernetes.io/name and app.kubernetes.io/instance, or
// an empty string if either is missing.
[[nodiscard]] std::string release_label_of(const yaml::Value& object);

// Returns whether a patch to a chart's output may change Tempo's files, image or flags.
[[nodiscard]] bool may_patch_affect_tempo(const Value& patch);

// Returns a `Gap` saying that `key` is not understood and may change Tempo's settings. `key` may
// also be a command-line flag.
[[nodiscard]] Gap make_unsupported_key_gap(Place place, std::string_view key,
                                           GapKind kind = GapKind::values);

// Returns the kind of `Gap` for a key or flag that its tool's list lacks. Unless it is known to
// supply settings, it is assumed to change nothing, so that a tool's next option hides no finding.
[[nodiscard]] GapKind kind_of_unlisted_key(std::string_view key);

// Returns the value path that a --set parameter affects, for Gap::only_value. Both "a.b" and
// "a.b[0].c" give "a.b". Returns an empty string if the name contains a variable.
[[nodiscard]] std::string value_path_of_parameter(std::string_view parameter);

// Makes a value path relative to the subchart's values. A path outside the subchart is returned
// unchanged.
[[nodiscard]] std::string relative_to_subchart(const std::string& path,
                                               const std::string& subchart);

// Reports each key of the mapping that is not in `known_keys`, by adding it to `gaps`. `known_keys`
// is a space-separated list. Each item is "key", or "key.inner" to allow only some nested keys, or
// "key=value" to allow only one value. Pass GapKind::values as `least_kind` if any key of the
// mapping may supply settings.
void report_unsupported_keys(const Value& mapping, std::string_view known_keys,
                             const Documents& documents, std::vector<Gap>& gaps,
                             GapKind least_kind = GapKind::assumed);

// Value paths that only Tempo's charts have.
inline constexpr auto tempo_only_value_paths = std::to_array<std::string_view>(
    {"per_tenant_overrides", "global_overrides", "traces.otlp.grpc.enabled",
     "traces.otlp.http.enabled", "traces.jaeger", "storage.trace", "metricsGenerator", "tempoQuery",
     "tempo.structuredConfig", "tempo.receivers", "tempo.overrides"});

// Returns whether the values have a setting that only Tempo's charts have, either at the top level
// or under the name of a Tempo subchart.
[[nodiscard]] bool has_tempo_values(const yaml::Value& values);
// Like has_tempo_values(), but `value` may also be a string with embedded YAML.
[[nodiscard]] bool contains_tempo_values(const yaml::Value& value, helm::Packing packing,
                                         Documents& documents);

// Whether the chart is one of Tempo's, or has one of them as a subchart.
[[nodiscard]] bool installs_tempo(std::string_view chart);

// Sets the release's chart from a Helm chart argument, such as "grafana/tempo",
// "oci://host/tempo:1.24.4" or "./chart".
void set_chart_name(const std::string& name, ReleaseReference& release);

// Adds the releases and chart sources of a document.
void add_releases_and_chart_sources(const Object& object, Documents& documents,
                                    Declarations& declared);

[[nodiscard]] ConfigObject read_config_object(const Object& object, Documents& documents);

struct GeneratedObject {
  Object object;
  std::string behavior;  // "merge" and "replace" modify an object from a base
};

// Returns the objects that a kustomization's configMapGenerator and secretGenerator create.
[[nodiscard]] std::vector<GeneratedObject> read_generators(const yaml::Value& kustomization,
                                                           Documents& documents);

// Returns the value of per_tenant_override_config in a tempo.yaml, or an empty string. Searches the
// text, so the file need not be valid YAML.
[[nodiscard]] std::string find_overrides_path(std::string_view config);

// Appends to `mounts` the files or directory that a `volumeMounts` item puts into the container.
// `source` is the mounted volume, or one source of a projected volume.
void add_volume_mounts(const yaml::Value& source, const yaml::Value& mount,
                       std::vector<Mount>& mounts);

// Returns the containers that may run Tempo. Returns an empty list for an object without pods.
[[nodiscard]] std::vector<Container> find_tempo_containers(const Object& object,
                                                           const Documents& documents);
[[nodiscard]] Service read_service_object(const Object& object);

// Sets the container's image and command line, unwrapping `sh -c`. Returns false if the container
// cannot be reading a tempo.yaml. `name` is the container's name, not the workload's.
[[nodiscard]] bool set_image_and_command(Container& container, std::string_view name,
                                         std::string image, std::vector<std::string> words);

// Strips the tag and digest: "registry:5000/grafana/tempo:2.10.1@sha256:..." gives
// "registry:5000/grafana/tempo".
[[nodiscard]] std::string_view image_name(std::string_view image);

// Adds the object to `access_objects` if it affects the tenants' access tokens or limits. Examples
// are a tenant declaration, a gateway, a NetworkPolicy and an Ingress.
void add_access_object(const yaml::Value& object, const Place& place,
                       std::vector<TenantAccessObject>& access_objects);

// Builds a selector that requires every label in the mapping.
[[nodiscard]] kube::LabelSelector selector_for_labels(std::span<const yaml::Member> labels);

// Returns whether a NetworkPolicy peer matches all pods or all IP addresses.
[[nodiscard]] bool is_allow_all_peer(const yaml::Value& peer);

// Classifies the nginx.conf of a gateway that checks tenants' tokens. Returns `gateway_rules` if it
// has all required rules and nothing bypasses them, and `gateway` otherwise.
[[nodiscard]] TenantAccessObject::Kind classify_gateway(std::string_view nginx_config);

// Adds everything that the object declares, such as releases, ConfigMaps, Services and containers.
void add_declarations(const Object& object, Documents& documents, Declarations& declared);

}  // namespace tempo_admission::discovery
