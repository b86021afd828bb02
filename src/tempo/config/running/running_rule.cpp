#include "tempo/config/running/running_rule.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/listening.hpp"
#include "tempo_admission/tempo/message_size.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

bool runs_target(const TempoContainer& container, std::string_view target,
                 const ConfigReading& reading) {
  const auto container_target = target_of(container, reading);
  return container_target.starts_with(target) || container_target == "all" ||
         container_target == "scalable-single-binary";
}

bool are_all_tempo_components_known(const ConfigReading& reading) {
  std::set<std::string_view> targets;
  for (const TempoContainer& container : reading.settings().containers) {
    const auto target = target_of(container, reading);
    if (target.find('$') != std::string_view::npos) return false;
    targets.insert(target);
  }
  return targets.contains("distributor") &&
         (targets.contains("ingester") || targets.contains("live-store"));
}

std::optional<std::int64_t> effective_port(const TempoContainer& container, std::string_view flag,
                                           std::string_view path, const ConfigReading& reading) {
  return container.may_set(flag) ? parse_port_number(container.value_of(flag))
                                 : reading.number(path);
}

bool may_have_flag(std::string_view flag, const ConfigReading& reading) {
  return std::ranges::any_of(reading.settings().containers, [&](const TempoContainer& container) {
    return container.may_set(flag);
  });
}

std::string summarize_names(const std::vector<std::string_view>& names) {
  return std::string(names.front()) +
         (names.size() > 1 ? " and " + std::to_string(names.size() - 1) + " more" : "");
}

void report_at_field(const FindingInfo& code, std::string_view path, const Message& message,
                     const StartReport& report) {
  const auto name = path_in_file(path);
  report.reading().report().add(code, report.place_for(name), Path{.name = name},
                                [&] { return message; });
}

void check_max_trace_fits_grpc_messages(const StartReport& report) {
  const auto& reading = report.reading();
  for (const char* path :
       {"overrides.defaults.global.max_bytes_per_trace", "overrides.<legacy>.max_bytes_per_trace"})
    if (reading.node(path))
      if (auto finding =
              check_message_sizes(reading.number(path).value_or(0),
                                  [&](std::string_view field) { return reading.number(field); }))
        report_at_field(
            code::config_message_size, path,
            {.message = finding->message, .hint = finding->hint, .hint_paths = finding->hint_paths},
            report);
}

void check_config_running(yaml::GoNode root, const ConfigReading& reading) {
  const StartScene scene(reading);
  const StartReport report(reading, scene);
  const auto receivers =
      scene.runs(module::distributor) ? read_receivers(reading) : Receivers{{}, false};
  check_listeners(receivers, report);
  check_flags(report);
  check_memory_ballast(report);
  check_probes(report);
  check_directories(report);
  check_overrides_mount(report);
  check_redis(report);
  if (reading.report().tempo_rejects()) return;
  check_generator(report);
  check_ring(report);
  check_storage(report);
  check_max_trace_fits_grpc_messages(report);
  if (root) check_unexpanded_variables(root, reading);
}

}  // namespace tempo_admission::tempo
