// Health checks, probes and hooks that need a program or a flag which the container's image lacks.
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
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/listening.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view port_of_health_flag = "3200";  // cmd/tempo/health.go

// A program that is looked up in PATH may be in a mount at any "bin".
bool may_be_mounted(const std::string& program, const TempoContainer& container) {
  const bool is_name = program.find('/') == std::string::npos;
  if (is_name && container.environment.contains("PATH")) return true;
  return std::ranges::any_of(container.file_systems, [&](const FileSystem& one) {
    if (is_name) return (one.path + '/').find("bin/") != std::string::npos;
    return one.path != "/" && (!program.starts_with('/') || program.starts_with(one.path));
  });
}

bool is_shell(std::string_view program) {
  return is_one_of(program.substr(program.rfind('/') + 1), {"sh", "ash", "bash"});
}

// The words of the script of `sh -c`. Empty unless the script fails when its first command does.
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

// Where Tempo answers HTTP; empty if a variable decides.
std::string http_port_in(const TempoContainer& container, const ConfigReading& reading) {
  const auto port = effective_port(container, http_port_flag, http_port_path, reading);
  return port ? std::to_string(*port) : std::string();
}

// What works with this version's image.
std::string advice_on(const Probe& probe, const std::string& port, Version version) {
  const auto url = "http://localhost:" + (port.empty() ? "PORT" : port) + "/ready";
  if (probe.key.find("lifecycle") != std::string::npos)
    return "remove the hook; to wait, write sleep: {seconds: N} in place of exec";
  if (probe.key != "healthcheck")
    return "write httpGet: {path: /ready, port: " + (port.empty() ? "PORT" : port) +
           "} in place of exec";
  if (version >= Version::v3_0)
    return "write test: [CMD, /tempo, -health" +
           (port == port_of_health_flag ? "" : ", \"-health.url=" + url + '"') + ']';
  if (!image_lacks("wget", version))
    return "write test: [CMD, wget, -q, --spider, \"" + url + "\"]";
  return "remove the healthcheck and each 'condition: service_healthy' that needs it; poll /ready "
         "from another service instead";
}

// What the command needs in vain, as the end of a sentence; empty if nothing is known to be
// missing.
std::string lack_of(const std::vector<std::string>& words, const TempoContainer& container,
                    const ConfigReading& reading) {
  if (words.empty() || words[0].find_first_of("${=(") != std::string::npos ||
      may_be_mounted(words[0], container))
    return {};
  const auto tempo = "Tempo " + exact_name(reading.version());
  // What follows a blank may be a credential.
  if (image_lacks(words[0], reading.version()))
    return "runs " + quoted_excerpt(words[0].substr(0, words[0].find(' '))) +
           (is_shell(words[0]) ? ", a shell that" : ", which") + " the image of " + tempo +
           " lacks";
  if (!words[0].ends_with("/tempo"))
    return lack_of(first_command_of_script(words), container, reading);
  if (const auto flags = find_unknown_flags(words, reading.version()); !flags.empty())
    return "passes " + quoted_excerpt('-' + std::string(flags[0].substr(0, flags[0].find(' ')))) +
           ", a flag that " + tempo + " lacks";
  const TempoContainer check{.name = {}, .arguments = words};
  const auto port = http_port_in(container, reading);
  if (!check.enables("health") || check.may_set("health.url") || port.empty() ||
      port == port_of_health_flag)
    return {};
  return "runs -health, which asks port 3200 and not " + port;
}

}  // namespace

void check_probes(const StartReport& report) {
  const auto& reading = report.reading();
  std::map<std::tuple<std::string_view, std::string, std::string>, AffectedContainers> found;
  for (const TempoContainer& container : reading.settings().containers) {
    if (!container.has_released_image) continue;
    for (const Probe& probe : container.probes)
      if (auto lack = lack_of(probe.words, container, reading); !lack.empty())
        found[{probe.key, lack,
               advice_on(probe, http_port_in(container, reading), reading.version())}]
            .add(container);
  }
  for (const auto& [cause, containers] : found) {
    const auto& [key, lack, hint] = cause;
    const bool is_of_kubelet = is_one_of(key, {"livenessProbe", "readinessProbe", "startupProbe"});
    // The kubelet kills a container whose postStart hook fails.
    const bool prevents_start = key == "lifecycle.postStart";
    report_at(code::manifest_health_check, key,
              {.message = in_quotes(key) + ' ' + lack + ": it always fails in " +
                          summarize_names(containers.names),
               .hint = hint,
               .detail = prevents_start ? Detail::fails_to_start : Detail::none,
               .impact = outage_if((is_of_kubelet || prevents_start) && containers.has_pods)},
              report);
  }
}

}  // namespace tempo_admission::tempo
