// A Kubernetes object, or another document, as it is written or as kustomize has changed it:
// what it declares, and which of its keys are not understood. Knows nothing of other objects.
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
#include "tempo_admission/discovery/provisioning.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

struct Object {
  // The object as it was first written, or one of its merge patches.
  struct Manifest {
    const yaml::Value* tree = nullptr;
    Address address;
    bool is_in_file = true;  // false: in a string
  };
  const yaml::Value* tree = nullptr;
  Address address = {};
  Origin origin = {};
  std::string kind = {};
  std::string name = {};  // without prefix and suffix
  std::string original_namespace = {};
  std::vector<Manifest> manifests = {};
  std::vector<Entry> generated = {};               // they win over the keys in `tree`
  std::map<std::string, std::string> labels = {};  // that kustomize adds
  bool is_application_set_element =
      false;  // of an ApplicationSet, whose place stands for all that it declares
};

// The documents of a file, with the items of Lists in their place. None if it is not valid YAML.
[[nodiscard]] std::vector<Object> read_objects(const std::string& file, Documents& documents);

// "NAME/INSTANCE" of the labels app.kubernetes.io/name and instance; empty if one is missing.
[[nodiscard]] std::string release_label_of(const yaml::Value& object);

// Whether a patch of the objects that a chart renders may change what Tempo reads, or how.
[[nodiscard]] bool may_change_tempo(const Value& patch);

// The gap that a key or a flag leaves which is not understood.
[[nodiscard]] Gap unfollowed_key_gap(Place place, std::string_view key,
                                     GapKind kind = GapKind::values);

// Gap::only_value for the name of a parameter: "a.b" of "a.b" and of "a.b[0].c". Empty if the name
// has a variable.
[[nodiscard]] std::string value_path_of_parameter(std::string_view parameter);

// The same from the values of a subchart. A path that leads elsewhere stays as it is.
[[nodiscard]] std::string relative_to_subchart(const std::string& path,
                                               const std::string& subchart);

// Adds a gap for each key of the mapping that is not among the `known` ones. A known key is "key",
// "key.inner" if only some keys below it are known, or "key=value" if only that value is.
void add_gaps_for_unknown_keys(const Value& mapping, std::string_view known,
                               const Documents& documents, std::vector<Gap>& gaps);

// No other chart than Tempo's has these values.
inline constexpr auto tempo_only_value_paths = std::to_array<std::string_view>(
    {"per_tenant_overrides", "global_overrides", "traces.otlp.grpc.enabled",
     "traces.otlp.http.enabled", "traces.jaeger", "storage.trace", "metricsGenerator", "tempoQuery",
     "tempo.structuredConfig", "tempo.receivers", "tempo.overrides"});

// Whether values have a setting that only Tempo's charts have, also below the name of a subchart.
[[nodiscard]] bool has_tempo_values(const yaml::Value& values);
// The same for a mapping, or for a string that holds one.
[[nodiscard]] bool contains_tempo_values(const yaml::Value& value, helm::Packing packing,
                                         Documents& documents);

// Whether the chart is one of Tempo's, or has one of them as a subchart.
[[nodiscard]] bool installs_tempo(std::string_view chart);

// `name` is what Helm is given: "grafana/tempo", "oci://host/tempo:1.24.4" or "./chart".
void set_chart_name(const std::string& name, ReleaseReference& release);

// Adds the releases and chart sources of a document.
void add_references(const Object& object, Documents& documents, Declarations& declared);

[[nodiscard]] ConfigObject read_config_object(const Object& object, Documents& documents);

struct GeneratedObject {
  Object object;
  std::string behavior;  // "merge" and "replace" change an object of a base
};

// What the configMapGenerator and secretGenerator of a kustomization make.
[[nodiscard]] std::vector<GeneratedObject> read_generators(const yaml::Value& kustomization,
                                                           Documents& documents);

// The value of per_tenant_override_config in the text of a tempo.yaml, which need not be valid.
[[nodiscard]] std::string find_overrides_path(std::string_view config);

// Adds what a container's `mount` shows of `source`: a volume, or a source of a projected one.
void add_volume_mounts(const yaml::Value& source, const yaml::Value& mount,
                       std::vector<Mount>& mounts);

// Anything but an object with pods has none.
[[nodiscard]] std::vector<Container> find_tempo_containers(const Object& object,
                                                           const Documents& documents);
[[nodiscard]] Service read_service_object(const Object& object);

// Sets the image and the command line, of which it reads a shell's. Returns false if the container
// cannot be one that reads a tempo.yaml. `name` is the container's own.
[[nodiscard]] bool set_image_and_command(Container& container, std::string_view name,
                                         std::string image, std::vector<std::string> words);

// "registry:5000/grafana/tempo" of "registry:5000/grafana/tempo:2.10.1@sha256:...".
[[nodiscard]] std::string_view image_name(std::string_view image);

// Adds the object if it has a say in whether declared tokens and limits take effect.
void add_access_object(const yaml::Value& object, const Place& place,
                       std::vector<AccessObject>& all);

// Of a mapping from labels to their values.
[[nodiscard]] kube::LabelSelector selector_for_labels(std::span<const yaml::Member> labels);

// Whether one of a NetworkPolicy's peers stands for all pods, or for all addresses.
[[nodiscard]] bool is_allow_all_peer(const yaml::Value& peer);

// `ours` is the nginx.conf of a gateway that takes declared tokens.
[[nodiscard]] AccessObject::Kind classify_gateway(std::string_view ours);

// Adds what the object says about releases, their values and containers.
void add_declarations(const Object& object, Documents& documents, Declarations& declared);

}  // namespace tempo_admission::discovery
