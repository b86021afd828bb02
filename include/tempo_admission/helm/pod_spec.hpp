// The environment, the probes and the volumes of a container, as a pod or the values of a chart
// declare them. Knows nothing of who keeps ConfigMaps and Secrets.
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

// As TempoContainer::environment has it.
using Environment = std::map<std::string, std::string>;
inline constexpr const char* any_variable = "*";

// Sixteen characters that differ if the texts do. They are for comparing, and protect no secret.
[[nodiscard]] std::string fingerprint_of(std::string_view text);

// An item of `env` or `envFrom`.
struct DeclaredVariable {
  bool is_env_from = false;  // of `envFrom`; `name` is then the prefix
  std::string name = {};
  std::string fingerprint = {};  // of the value, or of the reference to it
  std::string object = {};       // "ConfigMap/tempo"; empty if it refers to none
  std::string key = {};
  std::vector<std::string> uses = {};  // the variables that its value has as $(NAME)
  std::string literal = {};  // its value, if that is a short word without any of YAML's syntax
};

// `fill` is what a tool does to each string before Kubernetes reads it.
using TextSubstitution = std::function<std::string(const std::string&)>;

// Returns the items in the order in which Kubernetes applies them.
[[nodiscard]] std::vector<DeclaredVariable> declared_variables(
    std::span<const yaml::Value> env_from, std::span<const yaml::Value> env,
    const TextSubstitution& fill = std::identity());

// Returns fingerprints by the keys of an object. It has `any_variable` if more keys may be there.
using ObjectDataLookup = std::function<Environment(const std::string& object)>;

// The data of an object that is not among the files.
[[nodiscard]] inline Environment unknown_data() {
  return {{any_variable, ""}};
}

// Adds to the container's `environment` and `literals`.
void add_variables(std::span<const DeclaredVariable> declared, const ObjectDataLookup& data_of,
                   TempoContainer& container);

// The keys of a container that may have `exec.command`.
inline constexpr auto probe_keys =
    std::to_array<std::string_view>({"livenessProbe", "readinessProbe", "startupProbe",
                                     "lifecycle.postStart", "lifecycle.preStop"});

// Adds the command of the probe or hook at `path`, if it runs one.
void add_probe(const yaml::Value& parent, const std::string& path, std::vector<Probe>& probes);

// The port of the pod that the probe at `path` asks. `names` are the container's ports. It is
// nullopt for a hook, and for a probe that runs a command or asks another host.
[[nodiscard]] std::optional<ProbedPort> find_probed_port(
    const yaml::Value& parent, std::string_view path,
    const std::multimap<std::string, std::int64_t>& names);

// The scheme of an action `httpGet` at `path`; none if a variable decides.
[[nodiscard]] ProbedPort::Scheme http_scheme_at(const yaml::Value& parent, const std::string& path);

// As TempoContainer::has_released_image has it. A registry may mirror Grafana's repository. An
// empty tag is "latest".
[[nodiscard]] bool is_released_image(std::string_view repository, std::string_view tag);

// Of the claim that is the pod's volume `name`. Any init container that can write there may run
// chown.
[[nodiscard]] FileSystem::Owner initial_claim_owner(std::string_view name,
                                                    std::string_view fs_group,
                                                    std::span<const yaml::Value> init_containers);

// The next three return words for FileSystem::volume.
// Of an item of `volumes`; empty if its files go with the pod.
[[nodiscard]] std::string describe_persistent_volume(const yaml::Value& volume);
// The claim that a StatefulSet makes of a template for its first pod.
[[nodiscard]] std::string claim_of_template(std::string_view name, std::string_view stateful_set);
// The part of a volume that an item of `volumeMounts` mounts; empty if `volume` is.
[[nodiscard]] std::string describe_mounted_part(std::string volume, const yaml::Value& mount);

// Whether a key at any depth asks a webhook for more volumes, as vault.hashicorp.com/agent-inject
// does.
[[nodiscard]] bool asks_for_injection(const yaml::Value& settings);
// The same for one label or annotation, which may also decline an injection.
[[nodiscard]] bool asks_for_injection(std::string_view key, std::string_view value);

// Reads a quantity of Kubernetes, such as "512Mi" or "1e9". Returns nullopt for any other text, and
// for 0, which sets no limit.
[[nodiscard]] std::optional<double> memory_limit_in_bytes(std::string_view quantity);

}  // namespace tempo_admission::helm
