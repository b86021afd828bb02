#include "app/scan/scan_flags.hpp"

#include <chrono>

#include "app/flag_values.hpp"
#include "app/manual/help.hpp"

namespace tempo_admission::app {
namespace {

// A selector with a misspelt key would select everything, and so call everything guarded.
void add_selector(CLI::App& sub, const std::string& flag, kube::LabelSelector& selector) {
  const auto store = [flag, &selector](const std::string& text) {
    kube::JsonReader reader;
    const auto json = reader.read({text}).value_or(kube::JsonValue());
    bool is_valid = json.is(kube::JsonType::object);
    for (const auto& [key, value] : json)
      is_valid &= value.is(kube::JsonType::null) ||
                  (value.is(kube::JsonType::object) && key == "matchLabels") ||
                  (value.is(kube::JsonType::array) && key == "matchExpressions");
    for (const auto& [index, one] : json["matchExpressions"])
      is_valid &= kube::parse_selector_operator(one["operator"].string_or_empty()).has_value();
    if (!is_valid) throw CLI::ValidationError(flag, "is not a valid label selector in JSON");
    selector = kube::read_label_selector(json);
  };
  sub.add_option_function<std::string>(flag, store, "The webhook's; files outside it are unguarded")
      ->envname(environment_twin(flag))
      ->type_name("JSON");
}

}  // namespace

void add_scan_flags(CLI::App& sub, ScanCommand& scan) {
  using std::chrono::milliseconds;
  constexpr std::chrono::hours week{7 * 24};
  const NumberFlags numbers{sub, scan.adjusted_flags};
  begin_group(sub, "What to read");
  add_cluster_flags(sub, scan.cluster);
  sub.add_option("-n,--namespace", scan.namespaces, "Namespace to scan; repeatable; default all")
      ->envname(environment_twin("--namespace"))
      ->delimiter(',')
      ->allow_extra_args(false)
      ->type_name("NAME");
  sub.add_flag("--skip-service-monitors", scan.skips_service_monitors,
               "Do not list ServiceMonitors, and so do not find Services that are scraped twice")
      ->envname(environment_twin("--skip-service-monitors"));
  numbers.duration("--timeout", scan.timeout, {milliseconds(10), week}, "Time limit for one scan");
  begin_group(sub, "How to judge it");
  add_policy_flags(sub, scan.policy);
  add_text(sub, "--own-namespace", scan.policy.own_namespace, "Namespace of the webhook: exempt")
      ->type_name("NAME");
  add_selector(sub, "--namespace-selector", scan.webhook.namespaces);
  add_selector(sub, "--object-selector", scan.webhook.objects);
  using enum policy::Mode;
  add_choice<policy::Mode>(
      sub, "--webhook-mode", {{"audit", audit}, {"warn", warn}, {"enforce", enforce}},
      [&scan](auto mode) { scan.webhook.mode = mode; }, "The webhook's mode; it only words hints");
  begin_group(sub, "Report");
  add_format(sub, scan.format);
  add_fail_on(sub, scan.fail_on);
  add_color(sub, scan.colour);
  begin_group(sub, "In the background");
  numbers.duration("--every", scan.every, {milliseconds(0), week},
                   "Keep scanning with this pause, serve gauges and write Events; 0: report once");
  numbers.duration("--event-renewal", scan.event_renewal, {milliseconds(10), week},
                   "Write a Warning Event again after this time, because Events expire");
  add_text(sub, "--health-listen", scan.health_listen,
           "Address of /livez, /readyz and /metrics (plain HTTP)")
      ->capture_default_str()
      ->type_name("ADDRESS:PORT");
  sub.footer(
      "Example:\n  tempo-admission scan --context staging -n tracing\n\n"
      "Exit codes: 0 clean, 1 findings, 2 the scan failed or is incomplete.");
}

}  // namespace tempo_admission::app
