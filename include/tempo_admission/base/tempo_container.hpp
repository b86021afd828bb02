// Describes a container that reads a tempo.yaml. The description is the same whether it comes from
// a Kubernetes workload, a Compose service or a Helm chart.
#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/tempo_flags.hpp"

namespace tempo_admission {

// The names of made-up variables, such as ${operator_storage}. In a predicted tempo.yaml, they
// stand for unknown values that tempo-operator fills in.
inline constexpr std::string_view operator_variable_start = "${operator_";
inline constexpr std::string_view operator_storage_variable = "operator_storage";
inline constexpr std::string_view operator_duration_variable = "operator_duration";

// A container port that clients are routed to, for example by a Service.
struct ExposedPort {
  std::int64_t number = 0;
  std::string by;            // who exposes it, for messages: "Service 'tempo'", "a published port"
  bool is_of_chart = false;  // One of the Helm chart's own Services targets the port.
  std::string cluster_ip_name = {};  // the Service's name, if it is known to have a cluster IP

  friend bool operator==(const ExposedPort&, const ExposedPort&) = default;
};

// A port that the kubelet connects to for a probe.
struct ProbedPort {
  enum class Scheme : std::uint8_t { none, http, https };  // A TCP or gRPC probe has none.

  std::int64_t number = 0;
  std::string probe;  // the probe's key, such as "readinessProbe"
  Scheme scheme = Scheme::none;
  std::string path = {};
  bool is_declared = false;  // The container lists this port under `ports`.

  friend bool operator==(const ProbedPort&, const ProbedPort&) = default;
};

// The root file system of a container, or one of its mounts.
struct FileSystem {
  // A `read_only` file system may contain any directories. `projected_keys` is read-only too, but
  // contains only the keys of a ConfigMap, a Secret or a similar volume.
  enum class Access : std::uint8_t { writable, read_only, projected_keys };
  std::string path;
  Access access = Access::writable;
  // Identifies the persistent storage, such as "claim 'data'". The same storage always gets the
  // same string. Empty if the files are deleted with the container or its pod.
  std::string volume = {};
  std::string sub_path = {};  // The directory of `volume` that is mounted, if it is not the root.
  // Who owns the volume when it is newly created:
  //  - `as_in_image` (a Docker volume): the owner of that directory in the image, or else root.
  //  - `root`: a PersistentVolumeClaim, with most storage drivers.
  //  - `unknown`: something, such as `fsGroup`, may change the owner to Tempo's user.
  enum class Owner : std::uint8_t { unknown, as_in_image, root };
  Owner owner = Owner::unknown;
  // The claim's storage class. Empty for the cluster's default; nullopt if the claim is unknown.
  std::optional<std::string> storage_class = {};
  // For a volumeClaimTemplate, the number of pods that each have a claim.
  std::optional<std::int64_t> claims = {};
  bool deletes_claims_on_scale_down = false;

  friend bool operator==(const FileSystem&, const FileSystem&) = default;
};

// A command that runs inside Tempo's container: a health check, an exec probe or a lifecycle hook.
struct Probe {
  std::string key;                 // as in the user's file: "healthcheck", "lifecycle.preStop"
  std::vector<std::string> words;  // the command line; never empty

  friend bool operator==(const Probe&, const Probe&) = default;
};

// An item of `envFrom` whose object was not read, so that it may set any variable.
struct EnvSource {
  bool is_secret = false;
  std::string prefix;
  std::string fingerprint;  // This identifies the object.

  friend std::strong_ordering operator<=>(const EnvSource&, const EnvSource&) = default;
};

struct TempoContainer {
  std::string name;                           // for messages: "Deployment 'tempo'"
  std::vector<std::string> arguments = {};    // the whole command line
  std::optional<std::int64_t> replicas = {};  // nullopt if unknown, as with an autoscaler
  std::vector<ExposedPort> ports = {};
  std::vector<FileSystem> file_systems = {};  // A path outside all of these is writable.
  std::string directory = {};                 // the working directory; empty means "/"
  // True for a custom image, which may have more directories and another entrypoint than Grafana's.
  bool has_own_image = false;
  // Maps each environment variable to a string that changes whenever its value may change. The key
  // "*" represents the sources that may set any variable, such as `envFrom`. The strings may
  // contain credentials, so only compare them, and never print them.
  std::map<std::string, std::string> environment = {};
  std::vector<EnvSource> env_from = {};  // These are the sources that "*" stands for.
  // The environment variables that the pod spec sets to a plain literal, with their values.
  std::map<std::string, std::string, std::less<>> literal_variables = {};
  // True if the container runs Grafana's official image of the Tempo version being checked, so that
  // the files in the image are known.
  bool has_released_image = false;
  // The user's ID or name. Empty for the image's default user; nullopt if unknown.
  std::optional<std::string> user = {};
  std::vector<Probe> probes = {};
  // The ports that probes connect to. A port is left out if a sidecar in the pod may listen on it.
  std::vector<ProbedPort> probed_ports = {};
  bool may_get_sidecar = false;  // The pod requests sidecar injection from a webhook.
  bool is_alone = false;         // The pod is known to have no other container.
  // The paths of all mounts; nullopt if there may be unknown mounts.
  std::optional<std::vector<std::string>> mount_paths = {};
  std::optional<double> memory_limit_bytes = {};
  // True if Kubernetes' `command` starts with a flag, which then replaces the image's entrypoint.
  bool has_flag_as_command = false;

  // An unknown number of replicas does not count as 0.
  [[nodiscard]] bool is_scaled_to_zero() const { return replicas == 0; }

  // Returns the flag as Tempo sees it: its last occurrence among the arguments that Tempo parses.
  // Returns nullopt if there is none.
  [[nodiscard]] std::optional<PassedFlag> effective_flag(std::string_view flag_name) const {
    std::optional<PassedFlag> last;
    if (flag_name.empty() || std::ranges::count(arguments, flag_name, go_flag_name) == 0)
      return last;
    for (const PassedFlag& flag : parse_tempo_flags(arguments))
      if (flag.name == flag_name && flag.takes_effect()) last = flag;
    return last;
  }

  // Returns the flag's value, or an empty string if the flag is not set.
  [[nodiscard]] std::string_view value_of(std::string_view flag_name) const {
    return effective_flag(flag_name).value_or(PassedFlag()).value;
  }

  [[nodiscard]] bool enables(std::string_view flag_name) const {
    const auto flag = effective_flag(flag_name);
    return flag && flag->is_on();
  }

  // Returns true if the flag is set, or if an argument is a variable that may expand to the flag.
  [[nodiscard]] bool may_set(std::string_view flag_name) const {
    const auto is_variable = [](const std::string& argument) { return argument.starts_with('$'); };
    return effective_flag(flag_name) || std::ranges::any_of(arguments, is_variable);
  }

  friend bool operator==(const TempoContainer&, const TempoContainer&) = default;
};

}  // namespace tempo_admission
