#include "app/scan/scan_flags.hpp"

#include <chrono>
#include <memory>

#include "app/flag_values.hpp"
#include "app/manual/help.hpp"

namespace tempo_admission::app {

void add_scan(CLI::App& sub, std::optional<Command>& chosen) {
  using std::chrono::milliseconds;
  constexpr std::chrono::hours week{7 * 24};
  const auto scan = std::make_shared<ScanCommand>();
  sub.parse_complete_callback([scan, &chosen] { chosen = *scan; });
  const NumberFlags numbers{sub, scan->adjusted_flags};
  begin_group(sub, "What to read");
  add_cluster_flags(sub, scan->cluster);
  sub.add_option("-n,--namespace", scan->namespaces, "Namespace to scan; repeatable; default all")
      ->envname(environment_twin("--namespace"))
      ->delimiter(',')
      ->allow_extra_args(false)
      ->type_name("NAME");
  sub.add_flag("--skip-service-monitors", scan->skips_service_monitors,
               "Do not list ServiceMonitors, and so do not find Services that are scraped twice")
      ->envname(environment_twin("--skip-service-monitors"));
  numbers.duration("--timeout", scan->timeout, {milliseconds(10), week}, "Time limit for one scan");
  begin_group(sub, "How to judge it");
  add_policy_flags(sub, scan->policy);
  add_text(sub, "--own-namespace", scan->policy.own_namespace, "Namespace of the webhook: exempt")
      ->type_name("NAME");
  begin_group(sub, "Report");
  add_format(sub, scan->format);
  add_fail_on(sub, scan->fail_on);
  add_color(sub, scan->colour);
  begin_group(sub, "In the background");
  numbers.duration("--every", scan->every, {milliseconds(0), week},
                   "Keep scanning with this pause, serve gauges and write Events; 0: report once");
  numbers.duration("--event-renewal", scan->event_renewal, {milliseconds(10), week},
                   "Write a Warning Event again after this time, because Events expire");
  add_text(sub, "--health-listen", scan->health_listen,
           "Address of /livez, /readyz and /metrics (plain HTTP)")
      ->capture_default_str()
      ->type_name("ADDRESS:PORT");
  sub.footer(
      "Example:\n  tempo-admission scan --context staging -n tracing\n\n"
      "Exit codes: 0 clean, 1 findings, 2 the scan failed or is incomplete.");
}

}  // namespace tempo_admission::app
