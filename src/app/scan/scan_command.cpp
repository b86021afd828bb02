#include "app/command.hpp"
#include "app/commands.hpp"

#include <poll.h>
#include <signal.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <string>
#include <utility>

#include "app/cluster_access.hpp"
#include "app/flag_values.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/policy_tables.hpp"
#include "app/report/readiness_report.hpp"
#include "app/report/report.hpp"
#include "app/report/verdict.hpp"
#include "app/scan/cluster_scan.hpp"
#include "app/scan/cluster_writer.hpp"
#include "app/scan/finding_events.hpp"
#include "app/scan/recent_writes.hpp"
#include "app/scan/report_sync.hpp"
#include "app/scan/scan_gauges.hpp"
#include "app/scan/scan_setup.hpp"
#include "app/scan/service_annotator.hpp"
#include "app/serve/api_writes.hpp"
#include "app/serve/log.hpp"
#include "app/signals.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/server/health_port.hpp"

namespace tempo_admission::app {
namespace {

struct ScanOutcome {
  check::ScanResults scan;
  Lines notes = {};
  Lines write_failures = {};
  std::size_t annotated = 0;  // the number of Services that were annotated
};

// An incomplete scan writes nothing to the cluster, because it may have missed a finding or a
// Service's ServiceMonitor.
ScanOutcome scan_and_write_to_cluster(ScanSetup& setup, ServiceAnnotator& annotator,
                                      WriteCounters& counters) {
  const ScanCommand& command = setup.command;
  ScanOutcome pass{scan_cluster(setup.api, command, setup.policy)};
  if (!pass.scan.failures.empty()) return pass;
  ClusterWriter writer(setup.api, counters, client::Deadline::clock::now() + command.timeout);
  if (const std::size_t annotated = annotator.annotate(pass.scan.to_annotate, writer);
      annotated > 0) {
    pass = {.scan = {},
            .notes = {"annotated " + counted(annotated, "Service")},
            .annotated = annotated};
    pass.scan = scan_cluster(setup.api, command, setup.policy);
  }
  if (command.writes_reports && pass.scan.failures.empty())
    sync_policy_reports(pass.scan, scanned_namespaces(command), writer);
  if (!pass.scan.unlisted_kinds.empty())
    pass.notes.push_back(describe_kinds_forbidden_to_list(pass.scan));
  pass.write_failures = writer.failures();
  return pass;
}

std::string cluster_display_name(const client::ClusterAccess& access) {
  if (!access.context.empty()) return access.context;
  return access.url.empty() ? "of the scanning pod" : access.url;
}

// Adds the details that only a printed report needs. The periodic scan (--every) does not call
// this.
ClusterReport build_cluster_report(check::ScanResults scan, ScanSetup& setup) {
  const ScanCommand& command = setup.command;
  ClusterReport report{std::move(scan), cluster_display_name(command.cluster), now_in_seconds()};
  if (command.plans_upgrade) return report;
  if (!scans_whole_cluster(command)) report.scope = command.namespaces;
  record_policy_exceptions(setup.policy, command, report);
  record_policy_and_webhook_state(setup, report);
  if (report.webhook && includes_namespace_readiness(command.format))
    report.recent_writes = list_recent_refused_writes(setup.api, command, *report.webhook);
  if (command.format == ReportFormat::html)
    report.limits = check::bounded_limits(
        setup.policy.policy, build_check_options(command, setup.policy), report.scan.tempos);
  return report;
}

// `original_command` is the command as the user typed it, before the installed webhook's settings
// were merged in.
int scan_once(ScanSetup& setup, const ScanCommand& original_command) {
  set_up_preview(setup);
  const ScanCommand& command = setup.command;
  ServiceAnnotator annotator;
  WriteCounters unused_counters;
  auto [scan, notes, write_failures, annotated] =
      scan_and_write_to_cluster(setup, annotator, unused_counters);
  if (command.webhook.annotates && annotated == 0)
    notes.push_back("annotated 0 Services, because " +
                    explain_why_none_annotated(scan, command.webhook));
  ClusterReport report = build_cluster_report(std::move(scan), setup);
  report.has_explicit_policy = command.names_policy;
  // Every other report has a line about the policy.
  if (command.plans_upgrade) print_notes(note_on_built_in_policy(setup));
  report.annotate_command = build_annotate_command(original_command, command.cluster.context);
  if (!includes_namespace_readiness(command.format)) {
    notes.push_back(describe_used_policy(report.scan.policy));
    const Verdict verdict = verdict_of(report);
    notes.push_back(verdict.headline() + ' ' + joined(verdict.reasons, " "));
  }
  print_notes(notes);
  const Summary summary = summarize(report.scan.report);
  if (Lines& failures = report.scan.failures; !failures.empty()) {
    failures.emplace_back("the scan is incomplete");
    // Without errors, skip the text report: its "0 errors" would look like success.
    const bool has_report = summary.errors > 0 || command.format != ReportFormat::text;
    if (has_report) print_document(format_scan_report(report, command));
    return report_failure(failures);
  }
  print_document(format_scan_report(std::move(report), command));
  if (!write_failures.empty()) return report_failure(write_failures);
  const bool is_empty_plan = command.plans_upgrade && summary.tempo_verdicts == 0;
  if (is_empty_plan && !command.fail_on.is_never()) return exit_findings;
  print_notes(note_on_failing_outages(summary, command.fail_on));
  return exit_code(summary, command.fail_on);
}

// Checks whether the two webhook configurations exist. A configuration is omitted from the result
// if its request fails with anything but 404.
Registrations check_webhook_configurations_exist(const ScanCommand& command, client::ApiServer& api,
                                                 Log& log) {
  Registrations registrations;
  if (command.registration.empty()) return registrations;
  for (const std::string kind : {"mutating", "validating"}) {
    const std::string path =
        collection_path({"admissionregistration.k8s.io", {}, kind + "webhookconfigurations"}, {}) +
        '/' + client::percent_encoded(command.registration);
    const auto response =
        api.send({.target = path}, client::Deadline::clock::now() + command.timeout);
    if (response && (response->is_success() || response->status == 404))
      registrations[kind] = response->is_success();
    else
      log.say(
          LogLevel::info, "note",
          "cannot get the " + kind + " webhook configuration: " +
              (response ? client::describe_error_response(*response) : response.error().message));
  }
  return registrations;
}

Result<void, Lines> scan_and_publish_metrics_and_events(const ScanCommand& command,
                                                        ScanGauges& gauges, FindingEvents& events,
                                                        ServiceAnnotator& annotator, Log& log) {
  auto setup = set_up_scan(command);
  if (!setup) return tl::unexpected(setup.error());
  for (const std::string& note : note_on_built_in_policy(*setup))
    log.say(LogLevel::info, "note", note);
  gauges.record_webhook_registrations(check_webhook_configurations_exist(command, setup->api, log));
  const auto [scan, notes, write_failures, annotated] =
      scan_and_write_to_cluster(*setup, annotator, gauges.writes());
  for (const std::string& note : notes) log.say(LogLevel::info, "note", note);
  for (const std::string& message : write_failures)
    log.say(LogLevel::warn, "write failed", message);
  if (!scan.failures.empty()) return tl::unexpected(scan.failures);
  gauges.record_complete_scan(scan.report);
  events.write(scan, setup->api, client::Deadline::clock::now() + command.timeout, log);
  const Summary summary = summarize(scan.report);
  TextBuffer text;
  JsonWriter line = begin_line(text, LogLevel::info, "scanned");
  line.number("objects", summary.objects).number("selected", summary.selected);
  line.number("errors", summary.errors).number("warnings", summary.warnings);
  if (summary.is_cut) line.boolean("atLeast", true);
  line.number("notJudged", summary.not_judged).end_line();
  log.append(text.text());
  return {};
}

// Sleeps until the next scan. Returns false if the process should exit; SIGHUP only ends the sleep
// early. During a scan, SIGTERM and SIGINT end the process at once, because there is nothing to
// drain.
bool pause_between_scans(Signals& signals, std::chrono::milliseconds time) {
  signals.drain_on_first();
  pollfd pending{.fd = signals.descriptor(), .events = POLLIN, .revents = 0};
  ::poll(&pending, 1, static_cast<int>(time.count()));
  end_on_signals();
  return signals.next().value_or(SIGHUP) == SIGHUP;
}

int scan_repeatedly(const ScanCommand& command) {
  const auto address = parse_listen_address(command.health_listen);
  if (!address) return report_failure(Error{"--health-listen: " + address.error().message});
  Signals signals;
  ScanGauges gauges;
  const auto health = server::open_health_port(*address, gauges);
  if (!health) return report_failure(health.error());
  const auto opened = Log::open({}, LogLevel::info);
  if (!opened) return report_failure(opened.error());
  Log& log = **opened;
  TextBuffer text;
  begin_line(text, LogLevel::info, "scanning").number("healthPort", (*health)->port()).end_line();
  log.append(text.text());

  FindingEvents events(command.event_renewal, gauges.writes());
  ServiceAnnotator annotator;
  constexpr std::chrono::milliseconds longest_pause_after_failure = std::chrono::minutes(5);
  std::chrono::milliseconds pause{};
  do {
    const auto published =
        scan_and_publish_metrics_and_events(command, gauges, events, annotator, log);
    pause = published ? command.every : std::min(command.every, longest_pause_after_failure);
    if (published) continue;
    gauges.record_failed_scan();
    for (const std::string& message : published.error())
      log.say(LogLevel::error, "scan failed", message);
  } while (pause_between_scans(signals, pause));
  return exit_ok;
}

}  // namespace

int run(const ScanCommand& original_command) {
  ScanCommand command = original_command;
  const auto kubectl =
      prepare_cluster_access(command.cluster, CurrentContextFallback::used, command.timeout);
  if (!kubectl) return report_failed_run(command, {kubectl.error().message});
  // A periodic scan must outlast an API server that is down when it starts. So it only validates
  // its flags here, and looks for the installed policy before each scan.
  ScanCommand first_command = command;
  if (command.every.count() > 0) first_command.names_policy = true;
  auto setup = set_up_scan(std::move(first_command));
  if (!setup) return report_failed_run(command, setup.error());
  print_warnings(command.adjusted_flags);
  print_warnings(setup->policy.warnings);
  return command.every.count() == 0 ? scan_once(*setup, original_command)
                                    : scan_repeatedly(command);
}

}  // namespace tempo_admission::app
