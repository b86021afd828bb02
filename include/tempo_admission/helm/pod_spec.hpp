// Reads a container's environment, probes and volumes from a pod spec or from chart values. The
// caller supplies the contents of ConfigMaps and Secrets.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

// Maps variable names to hashes of their values, like TempoContainer::environment.
using Environment = std::map<std::string, std::string>;
inline constexpr const char* any_variable = "*";

// Returns a 16-digit hash for comparing strings. It is not cryptographic, and does not protect
// secrets.
[[nodiscard]] std::string fingerprint_of(std::string_view text);

// An item of `env` or `envFrom`.
struct DeclaredVariable {
  bool is_env_from = false;  // if true, `name` is the `prefix` of the envFrom item
  std::string name = {};
  std::string fingerprint = {};  // a hash of the value, or of its reference
  std::string object = {};       // the referenced object, e.g. "ConfigMap/tempo"; may be empty
  std::string key = {};
  std::vector<std::string> uses = {};  // variables that the value refers to as $(NAME)
  std::string literal = {};  // the value itself, if it is a short word without YAML syntax
};

// The substitution that a deployment tool applies to each string before Kubernetes reads it.
using TextSubstitution = std::function<std::string(const std::string&)>;

// Returns the items in the order in which Kubernetes applies them.
[[nodiscard]] std::vector<DeclaredVariable> declared_variables(
    std::span<const yaml::Value> env_from, std::span<const yaml::Value> env,
    const TextSubstitution& substitute = std::identity());

// Given a ConfigMap or Secret such as "ConfigMap/tempo", returns a hash of the value of each data
// key. If the object may have further keys, the result also contains the key `any_variable`.
using ObjectDataLookup = std::function<Environment(const std::string& object)>;

// Returns the lookup result for an object that is not in the input, and so may have any key.
[[nodiscard]] inline Environment unknown_data() {
  return {{any_variable, ""}};
}

// Adds the variables to the container's `environment` and `literal_variables`.
void add_variables(std::span<const DeclaredVariable> declared, const ObjectDataLookup& lookup_data,
                   TempoContainer& container);

// The container fields that can have an `exec.command`.
inline constexpr auto probe_keys =
    std::to_array<std::string_view>({"livenessProbe", "readinessProbe", "startupProbe",
                                     "lifecycle.postStart", "lifecycle.preStop"});

// Adds the command of the probe or hook at `path`, if it runs one.
void add_probe(const yaml::Value& parent, const std::string& path, std::vector<Probe>& probes);

// Returns the pod port that the probe at `path` connects to. `named_ports` are the container's
// ports. Returns nullopt for a lifecycle hook, and for a probe that runs a command or connects to
// another host.
[[nodiscard]] std::optional<ProbedPort> find_probed_port(
    const yaml::Value& parent, std::string_view path,
    const std::multimap<std::string, std::int64_t>& named_ports);

// Returns the scheme of the `httpGet` action at `path`, or Scheme::none if it is neither HTTP nor
// HTTPS, such as a variable.
[[nodiscard]] ProbedPort::Scheme http_scheme_at(const yaml::Value& parent, const std::string& path);

// Returns whether the image is an official Grafana release of Tempo, from any registry or mirror.
// An empty tag means "latest".
[[nodiscard]] bool is_released_image(std::string_view repository, std::string_view tag);

// Returns the owner of a freshly provisioned PersistentVolumeClaim that the pod mounts as volume
// `name`. That is normally root. It is `unknown` if `fs_group` is set, or if an init container
// mounts the volume writable and so may run chown.
[[nodiscard]] FileSystem::Owner owner_of_new_persistent_volume(
    std::string_view name, std::string_view fs_group, std::span<const yaml::Value> init_containers);

// The next three functions return descriptions for FileSystem::volume.
//
// Describes an item of `volumes`. Returns "" if its files are deleted with the pod.
[[nodiscard]] std::string describe_persistent_volume(const yaml::Value& volume);
// Describes the claim that a StatefulSet creates from a claim template for its first pod.
[[nodiscard]] std::string claim_of_template(std::string_view name, std::string_view stateful_set);
// Returns the `subPath` or `subPathExpr` of a `volumeMounts` item, or "".
[[nodiscard]] std::string sub_path_of(const yaml::Value& mount);

// Returns whether a key at any depth asks a mutating webhook to inject sidecars or volumes, as
// vault.hashicorp.com/agent-inject does.
[[nodiscard]] bool asks_for_injection(const yaml::Value& settings);
// Tests a single label or annotation. The values "false" and "disabled" decline the injection.
[[nodiscard]] bool asks_for_injection(std::string_view key, std::string_view value);

// Parses a Kubernetes quantity, such as "512Mi" or "1e9". Returns nullopt if it is not valid, and
// for 0, which means no limit.
[[nodiscard]] std::optional<double> memory_limit_in_bytes(std::string_view quantity);

}  // namespace tempo_admission::helm
