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

// Empty without findings. Positions are left out: a finding that moves to another line is not news.
std::string findings_digest(const check::CheckResult& result) {
  if (result.findings.empty()) return {};
  std::string all;
  for (const check::ReportedFinding& found : result.findings) {
    const Diagnostic& what = found.finding.what;
    all += what.code + found.finding.key + what.path + what.message +
           (what.severity == Severity::error ? "!\n" : "\n");
  }
  return std::to_string(std::hash<std::string>()(all));
}

// The counts, and the first of the most severe findings.
std::string event_message(const check::CheckResult& result) {
  if (result.findings.empty()) return "no findings are left";
  Summary summary;
  summary += result;
  const auto is_error = [](const check::ReportedFinding& found) {
    return found.finding.what.severity == Severity::error;
  };
  const policy::Finding& first = std::ranges::max_element(result.findings, {}, is_error)->finding;
  const Diagnostic& what = first.what;
  std::string text = at_least_if(summary.is_cut) + counted(summary.errors, "error") + ", " +
                     counted(summary.warnings, "warning") + ": ";
  if (what.position.known()) text += first.key + ':' + std::to_string(what.position.line) + ": ";
  const std::string hint = hint_with_reasons(what);
  text += policy::message_with_tenant(what) + " [" + what.code + ']' +
          (hint.empty() ? "" : "; " + hint);
  tempo::redact(text);
  std::ranges::replace(text, '\n', ' ');
  return kube::clean_text(text, event_message_limit_bytes);
}

// A Service lacks its annotations until the webhook enforces, so that alone is not a Warning.
bool deserves_warning(const check::CheckResult& result) {
  return std::ranges::any_of(result.findings, [](const check::ReportedFinding& found) {
    const Diagnostic& what = found.finding.what;
    return what.severity == Severity::error ||
           (what.code != code::service_missing_annotation.code &&
            what.code != code::service_would_patch.code);
  });
}

client::Request finding_event_request(const check::CheckResult& result,
                                      const check::ObjectReference& object, const char* reason) {
  return event_request({.component = "tempo-admission-scan",
                        .type = deserves_warning(result) ? "Warning" : "Normal",
                        .reason = result.findings.empty() ? "FindingsResolved" : reason,
                        .message = event_message(result),
                        .api_version = object.api_version,
                        .kind = result.kind,
                        .namespace_name = result.namespace_name,
                        .name = result.name,
                        .uid = object.uid});
}

enum class EventTrigger : bool { change, renewal };

// Logs why if the API server has not taken the Event.
WriteResult send_event(const check::CheckResult& result, const check::ObjectReference& object,
                       EventTrigger occasion, client::ApiServer& api, client::Deadline deadline,
                       Log& log) {
  const bool is_change = occasion == EventTrigger::change;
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

void FindingEvents::write(const check::StoredReport& complete, client::ApiServer& api,
                          client::Deadline deadline, Log& log) {
  const client::Deadline now = client::Deadline::clock::now();
  auto before = std::exchange(written_, {});  // objects that are gone are forgotten
  // By the time of the last Event, with news before all renewals.
  std::multimap<client::Deadline, const check::CheckResult*> due;
  for (const check::CheckResult& result : complete.report.results) {
    const std::string& uid = complete.references.at(result.file).uid;
    const auto& [digest, time] = written_[uid] = before[uid];
    const bool is_news = findings_digest(result) != digest;
    if (is_news || (deserves_warning(result) && now - time >= renewal_))
      due.emplace(is_news ? client::Deadline::min() : time, &result);
  }
  for (const auto& [time, result] : due) {
    const client::Deadline turn = pace_.reserve_send_time();
    if (std::max(turn, client::Deadline::clock::now()) >= deadline)
      return log.say(LogLevel::warn, "cannot write an Event", "the rest wait for the next scan");
    std::this_thread::sleep_until(turn);
    const check::ObjectReference& object = complete.references.at(result->file);
    const EventTrigger occasion =
        time == client::Deadline::min() ? EventTrigger::change : EventTrigger::renewal;
    const WriteResult outcome = send_event(*result, object, occasion, api, deadline, log);
    counters_.count(WriteTarget::event, outcome);
    if (outcome == WriteResult::written) written_[object.uid] = {findings_digest(*result), now};
  }
}

}  // namespace tempo_admission::app
