// Reports health checks, probes and hooks that need a program or a flag that the image lacks.
#include <algorithm>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/image.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo_admission/base/container_directory.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/listening.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view default_health_port = "3200";  // Source: cmd/tempo/health.go

// Returns whether a volume may provide `program`. A name without a path may be in any mounted "bin"
// directory.
bool is_program_possibly_mounted(const std::string& program, const TempoContainer& container) {
  const bool is_name = program.find('/') == std::string::npos;
  if (is_name && container.environment.contains("PATH")) return true;
  return std::ranges::any_of(container.file_systems, [&](const FileSystem& mount) {
    const std::string mount_path = normalize_directory(mount.path);
    if (is_name) return mount_path.find("bin/") != std::string::npos;
    return mount_path != "/" &&
           (!program.starts_with('/') || normalize_directory(program).starts_with(mount_path));
  });
}

bool is_shell(std::string_view program) {
  return is_one_of(program.substr(program.rfind('/') + 1), {"sh", "ash", "bash"});
}

// Returns the words of SCRIPT in `sh -c SCRIPT`, so that its first command can be checked. Returns
// nothing if the script could succeed although that command fails, as in "curl ... || true".
std::vector<std::string> first_command_of_script(const std::vector<std::string>& words) {
  if (words.size() < 3 || !is_shell(words[0]) || words[1] != "-c") return {};
  const std::string& script = words[2];
  // After "|| exit" the script still fails if its first command is missing.
  const bool has_fallback = script.find("||") != script.find("|| exit");
  const bool has_later_command = script.find_first_of(";\n") < script.size() - 1;
  if (has_fallback || has_later_command) return {};
  std::istringstream text(script);
  std::vector<std::string> command;
  for (std::string word; text >> word;) command.push_back(word);
  return command;
}

// Returns Tempo's HTTP port as a string, which is empty if the port depends on a variable.
std::string http_port_string(const TempoContainer& container, const ConfigReading& reading) {
  const auto port = effective_port(container, http_port_flag, http_port_path, reading);
  return port ? std::to_string(*port) : std::string();
}

// Suggests a replacement for the probe that works with this version's image.
std::string probe_replacement_hint(const Probe& probe, const std::string& port, Version version) {
  const auto url = "http://localhost:" + (port.empty() ? "PORT" : port) + "/ready";
  if (probe.key.find("lifecycle") != std::string::npos)
    return "remove the hook; to wait, write sleep: {seconds: N} in place of exec";
  if (probe.key != "healthcheck")
    return "write httpGet: {path: /ready, port: " + (port.empty() ? "PORT" : port) +
           "} in place of exec";
  if (version >= Version::v3_0)
    return "write test: [CMD, /tempo, -health" +
           (port == default_health_port ? "" : ", \"-health.url=" + url + '"') + ']';
  if (!tempo_image_lacks_program("wget", version))
    return "write test: [CMD, wget, -q, --spider, \"" + url + "\"]";
  return "remove the healthcheck and each 'condition: service_healthy' that needs it; poll /ready "
         "from another service instead";
}

// Explains why the command always fails, as the end of a sentence, such as "runs 'curl', which the
// image of Tempo 3.0.3 lacks". Returns an empty string if no problem is known.
std::string explain_command_failure(const std::vector<std::string>& words,
                                    const TempoContainer& container, const ConfigReading& reading) {
  if (words.empty() || words[0].find_first_of("${=(") != std::string::npos ||
      is_program_possibly_mounted(words[0], container))
    return {};
  const auto tempo_release = "Tempo " + exact_name(reading.version());
  // Quote only up to the first space, because the rest may be a credential.
  if (tempo_image_lacks_program(words[0], reading.version()))
    return "runs " + quoted_excerpt(words[0].substr(0, words[0].find(' '))) +
           (is_shell(words[0]) ? ", a shell that" : ", which") + " the image of " + tempo_release +
           " lacks";
  if (!words[0].ends_with("/tempo"))
    return explain_command_failure(first_command_of_script(words), container, reading);
  if (const auto flags = find_unknown_flags(words, reading.version()); !flags.empty())
    return "passes " + quoted_excerpt('-' + std::string(flags[0].substr(0, flags[0].find(' ')))) +
           ", a flag that " + tempo_release + " lacks";
  const TempoContainer health_command{.name = {}, .arguments = words};
  const auto port = http_port_string(container, reading);
  if (!health_command.enables("health") || health_command.may_set("health.url") || port.empty() ||
      port == default_health_port)
    return {};
  return "runs -health, which asks port 3200 and not " + port;
}

}  // namespace

void check_probes(const StartReport& report) {
  const auto& reading = report.reading();
  std::map<std::tuple<std::string_view, std::string, std::string>, AffectedContainers>
      containers_by_cause;
  for (const TempoContainer& container : reading.settings().containers) {
    if (!container.has_released_image) continue;
    for (const Probe& probe : container.probes)
      if (auto problem = explain_command_failure(probe.words, container, reading); !problem.empty())
        containers_by_cause[{probe.key, problem,
                             probe_replacement_hint(probe, http_port_string(container, reading),
                                                    reading.version())}]
            .add(container);
  }
  for (const auto& [cause, containers] : containers_by_cause) {
    const auto& [key, problem, hint] = cause;
    const bool is_kubelet_probe =
        is_one_of(key, {"livenessProbe", "readinessProbe", "startupProbe"});
    // The kubelet kills a container whose postStart hook fails.
    const bool prevents_start = key == "lifecycle.postStart";
    report_at_field(
        code::manifest_health_check, key,
        {.message = in_quotes(key) + ' ' + problem + ": it always fails in " +
                    summarize_names(containers.names),
         .hint = hint,
         .detail = prevents_start ? Detail::fails_to_start : Detail::none,
         .impact = outage_if((is_kubelet_probe || prevents_start) && containers.has_pods)},
        report);
  }
}

}  // namespace tempo_admission::tempo
