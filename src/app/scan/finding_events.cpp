#include "app/scan/finding_events.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <thread>
#include <utility>

#include "app/report/report.hpp"
#include "app/serve/api_writes.hpp"
#include "app/serve/event_request.hpp"
#include "app/serve/log.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

// Returns "" if there are no findings. Positions are not hashed, so that a finding that only moves
// to another line does not cause a new Event.
std::string findings_digest(const check::CheckResult& result) {
  if (result.findings.empty()) return {};
  std::string hashed_text;
  for (const check::ReportedFinding& reported : result.findings) {
    const Diagnostic& diagnostic = reported.finding.what;
    hashed_text += diagnostic.code + reported.finding.key + diagnostic.path + diagnostic.message +
                   (diagnostic.severity == Severity::error ? "!\n" : "\n");
  }
  return std::to_string(std::hash<std::string>()(hashed_text));
}

// Returns the number of errors and warnings, followed by the first of the most severe findings.
std::string event_message(const check::CheckResult& result) {
  if (result.findings.empty()) return "no findings are left";
  Summary summary;
  summary += result;
  const auto is_error = [](const check::ReportedFinding& reported) {
    return reported.finding.what.severity == Severity::error;
  };
  const policy::Finding& first = std::ranges::max_element(result.findings, {}, is_error)->finding;
  const Diagnostic& diagnostic = first.what;
  std::string text = at_least_if(summary.is_cut) + counted(summary.errors, "error") + ", " +
                     counted(summary.warnings, "warning") + ": ";
  if (diagnostic.position.known())
    text += first.key + ':' + std::to_string(diagnostic.position.line) + ": ";
  const std::string hint = hint_with_reasons(diagnostic);
  text += policy::message_with_tenant(diagnostic) + " [" + diagnostic.code + ']' +
          (hint.empty() ? "" : "; " + hint);
  tempo::redact(text);
  std::ranges::replace(text, '\n', ' ');
  return kube::clean_text(text, event_message_limit_bytes);
}

// Every Service lacks its annotations until the webhook enforces, so that alone does not justify a
// Warning.
bool needs_warning_event(const check::CheckResult& result) {
  return std::ranges::any_of(result.findings, [](const check::ReportedFinding& reported) {
    const Diagnostic& diagnostic = reported.finding.what;
    return diagnostic.severity == Severity::error ||
           (diagnostic.code != code::service_missing_annotation.code &&
            diagnostic.code != code::service_would_patch.code);
  });
}

client::Request finding_event_request(const check::CheckResult& result,
                                      const check::ObjectReference& object, const char* reason) {
  return event_request({.component = "tempo-admission-scan",
                        .type = needs_warning_event(result) ? "Warning" : "Normal",
                        .reason = result.findings.empty() ? "FindingsResolved" : reason,
                        .message = event_message(result),
                        .api_version = object.api_version,
                        .kind = result.kind,
                        .namespace_name = result.namespace_name,
                        .name = result.name,
                        .uid = object.uid});
}

enum class EventTrigger : bool { change, renewal };

// Sends the Event, and logs the reason if the API server does not accept it.
WriteResult send_event(const check::CheckResult& result, const check::ObjectReference& object,
                       EventTrigger trigger, client::ApiServer& api, client::Deadline deadline,
                       Log& log) {
  const bool is_change = trigger == EventTrigger::change;
  if (is_change)
    log.say(LogLevel::info, "findings changed", result.file + ": " + event_message(result));
  const char* reason = is_change ? "FindingsChanged" : "FindingsRemain";
  const auto response = api.send(finding_event_request(result, object, reason), deadline);
  if (is_namespace_terminating(response)) return WriteResult::dropped;
  const WriteResult outcome = classify_write_response(response);
  if (outcome != WriteResult::written)
    log.say(LogLevel::warn, "cannot write an Event",
            result.file + ": " + describe_api_failure(response));
  return outcome;
}

}  // namespace

void FindingEvents::write(const check::ScanResults& scan, client::ApiServer& api,
                          client::Deadline deadline, Log& log) {
  const client::Deadline now = client::Deadline::clock::now();
  // Rebuilding the map forgets the objects that no longer exist.
  auto previous_events = std::exchange(last_events_, {});
  // Ordered by the time of the last Event. Changed findings get the earliest time, so they come
  // before all renewals.
  std::multimap<client::Deadline, const check::CheckResult*> due;
  for (const check::CheckResult& result : scan.report.results) {
    const std::string& uid = scan.references.at(result.file).uid;
    const auto& [digest, time] = last_events_[uid] = previous_events[uid];
    const bool has_changed = findings_digest(result) != digest;
    if (has_changed || (needs_warning_event(result) && now - time >= renewal_interval_))
      due.emplace(has_changed ? client::Deadline::min() : time, &result);
  }
  for (const auto& [time, result] : due) {
    const client::Deadline send_time = pace_.reserve_send_time();
    if (std::max(send_time, client::Deadline::clock::now()) >= deadline)
      return log.say(LogLevel::warn, "cannot write an Event", "the rest wait for the next scan");
    std::this_thread::sleep_until(send_time);
    const check::ObjectReference& object = scan.references.at(result->file);
    const EventTrigger trigger =
        time == client::Deadline::min() ? EventTrigger::change : EventTrigger::renewal;
    const WriteResult outcome = send_event(*result, object, trigger, api, deadline, log);
    counters_.count(WriteTarget::event, outcome);
    if (outcome == WriteResult::written) last_events_[object.uid] = {findings_digest(*result), now};
  }
}

}  // namespace tempo_admission::app
