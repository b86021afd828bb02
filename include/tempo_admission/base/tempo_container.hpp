// A container that reads a tempo.yaml, as a workload, a Compose service or a chart describes it.
// Knows nothing of those formats, or of the file.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/tempo_flags.hpp"

namespace tempo_admission {

// Variables that nobody has written: they stand for what tempo-operator fills in.
inline constexpr std::string_view operator_variable_start = "${operator_";
inline constexpr std::string_view operator_storage_variable = "operator_storage";
inline constexpr std::string_view operator_duration_variable = "operator_duration";

// A port of the container that clients are sent to.
struct ExposedPort {
  std::int64_t number = 0;
  std::string by;            // the subject of a sentence: "Service 'tempo'", "a published port"
  bool is_of_chart = false;  // a Service of the chart itself targets it
  std::string cluster_ip_name = {};  // that of the Service, if it is known to have a cluster IP

  friend bool operator==(const ExposedPort&, const ExposedPort&) = default;
};

// A port that the kubelet asks for a probe.
struct ProbedPort {
  enum class Scheme : std::uint8_t { none, http, https };  // A TCP or gRPC probe has none.

  std::int64_t number = 0;
  std::string probe;  // its key: "readinessProbe"
  Scheme scheme = Scheme::none;
  std::string path = {};
  bool is_declared = false;  // The container lists it among its ports.

  friend bool operator==(const ProbedPort&, const ProbedPort&) = default;
};

// The root of a container, or what is mounted in it.
struct FileSystem {
  // `read_only` may hold any directories; `projected_keys` is read-only too, and holds only the
  // keys of a ConfigMap or the like.
  enum class Access : std::uint8_t { writable, read_only, projected_keys };
  std::string path;
  Access access = Access::writable;
  // What outlives the container, in words that stay the same while it is the same storage:
  // "claim 'data'". Empty if the files go with the container or its pod.
  std::string volume = {};
  // Who owns it while it is new. A volume of Docker's is `as_in_image`: it is a copy of the image's
  // directory, or else root's. A claim is `root`'s with most drivers. It is `unknown` too if
  // something may hand it over to Tempo's user.
  enum class Owner : std::uint8_t { unknown, as_in_image, root };
  Owner owner = Owner::unknown;
  // Of a claim whose declaration is known; empty for the cluster's default.
  std::optional<std::string> storage_class = {};
  // Of a claim template: how many pods have a claim, and whether the others' claims are deleted.
  std::optional<std::int64_t> claims = {};
  bool deletes_claims_on_scale_down = false;

  friend bool operator==(const FileSystem&, const FileSystem&) = default;
};

// A command that is run in the container beside Tempo: a health check, a probe or a hook.
struct Probe {
  std::string key;                 // as the user has written it: "healthcheck", "lifecycle.preStop"
  std::vector<std::string> words;  // never empty

  friend bool operator==(const Probe&, const Probe&) = default;
};

struct TempoContainer {
  std::string name;                           // the subject of a sentence: "Deployment 'tempo'"
  std::vector<std::string> arguments = {};    // the whole command line
  std::optional<std::int64_t> replicas = {};  // nullopt: something else decides
  std::vector<ExposedPort> ports = {};
  std::vector<FileSystem> file_systems = {};  // a path that none of them covers is writable
  std::string directory = {};                 // the working directory; empty: the root
  bool has_own_image = false;  // which may have more directories, and another entry point
  // By variable, a text that differs if its value may. Under "*" is the same for sources that may
  // set any variable. These texts may be credentials: compare them, and never show them.
  std::map<std::string, std::string> environment = {};
  // The values of those variables that the pod itself sets to a plain word.
  std::map<std::string, std::string, std::less<>> literal_variables = {};
  // The image is Grafana's own of the version that is judged, so it is known what files it has.
  bool has_released_image = false;
  std::optional<std::string> user = {};  // a number or a name; empty: the image's; nullopt: unknown
  std::vector<Probe> probes = {};
  // The ports that probes ask, unless another container may answer.
  std::vector<ProbedPort> probed_ports = {};
  bool may_get_sidecar = false;  // Its pod asks a webhook to inject one.
  bool is_alone = false;         // its pod is known to have no other container
  // The paths of all that is mounted; nullopt if there may be more.
  std::optional<std::vector<std::string>> mount_paths = {};
  std::optional<double> memory_limit_bytes = {};
  // Kubernetes' `command` starts with a flag, so it replaces the entrypoint and names no program.
  bool has_flag_as_command = false;

  // An unknown number of replicas does not count as 0.
  [[nodiscard]] bool is_scaled_to_zero() const { return replicas == 0; }

  // Returns the last occurrence of the flag that takes effect.
  [[nodiscard]] std::optional<PassedFlag> effective_flag(std::string_view flag_name) const {
    std::optional<PassedFlag> last;
    if (flag_name.empty() || std::ranges::count(arguments, flag_name, go_flag_name) == 0)
      return last;
    for (const PassedFlag& flag : parse_tempo_flags(arguments))
      if (flag.name == flag_name && flag.takes_effect()) last = flag;
    return last;
  }

  // It is empty if the flag is not set.
  [[nodiscard]] std::string_view value_of(std::string_view flag_name) const {
    return effective_flag(flag_name).value_or(PassedFlag()).value;
  }

  [[nodiscard]] bool enables(std::string_view flag_name) const {
    const auto flag = effective_flag(flag_name);
    return flag && flag->is_on();
  }

  // True also if a variable in place of an argument may become the flag.
  [[nodiscard]] bool may_set(std::string_view flag_name) const {
    const auto is_variable = [](const std::string& argument) { return argument.starts_with('$'); };
    return effective_flag(flag_name) || std::ranges::any_of(arguments, is_variable);
  }

  friend bool operator==(const TempoContainer&, const TempoContainer&) = default;
};

}  // namespace tempo_admission
