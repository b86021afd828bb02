#include "app/serve/refusal_events.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <utility>

#include "app/input_file.hpp"
#include "app/refusal_event_fields.hpp"
#include "app/serve/api_writes.hpp"
#include "app/serve/event_request.hpp"
#include "app/serve/log.hpp"
#include "app/serve/outcome.hpp"
#include "app/serve/refusals.hpp"
#include "app/signals.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::chrono::seconds event_write_timeout{3};
constexpr std::chrono::minutes repeat_window{10};
constexpr int already_exists = 409;

// Returns, for example, "UPDATE by alice would be refused [overrides/unknown-field]:
// overrides.yaml:4: unknown field".
std::string refusal_message(const Refusal& refusal) {
  const policy::Finding& first = *refusal.first_reason;
  std::string text = std::string(to_string(refusal.request->operation)) + " by " +
                     sanitize_name(refusal.request->username) +
                     (refusal.outcome == Outcome::denied ? " was" : " would be") + " refused [" +
                     joined(refusal.codes) + "]: ";
  if (first.what.position.known())
    text += first.key + ':' + std::to_string(first.what.position.line) + ": ";
  text += policy::message_with_tenant(first.what);
  tempo::redact(text);
  std::ranges::replace(text, '\n', ' ');
  return kube::clean_text(text, event_message_limit_bytes);
}

std::string violations_as_json(const Refusal& refusal) {
  TextBuffer text;
  JsonWriter json(text);
  json.begin_list();
  for (const Violation& violation : refusal.violations)
    json.begin_object().text("tenant", violation.tenant).text("code", violation.code).end_object();
  json.end_list();
  return text.take();
}

std::size_t refusal_digest(const Refusal& refusal) {
  const kube::AdmissionRequest& request = *refusal.request;
  return std::hash<std::string>()(
      std::string(request.namespace_name) + '/' + sanitize_name(request.kind.kind) + '/' +
      sanitize_name(request.name) + '/' + refusal_message(refusal) + violations_as_json(refusal));
}

// One write may reach several replicas through several webhooks. All of them give its Event the
// same name, so the API server stores it only once.
client::Request refusal_event_request(const Refusal& refusal) {
  const auto window = now_in_seconds().time_since_epoch() / repeat_window;
  const std::string suffix = std::to_string(refusal_digest(refusal)) + '-' + std::to_string(window);
  const kube::AdmissionRequest& request = *refusal.request;
  const kube::Object& object = request.old_object.present() ? request.old_object : request.object;
  const std::string group =
      request.kind.group.empty() ? "" : sanitize_name(request.kind.group) + '/';
  return event_request(
      {.component = refusal_event::component,
       .type = "Warning",
       .reason = refusal.outcome == Outcome::denied ? refusal_event::refused
                                                    : refusal_event::would_refuse,
       .message = refusal_message(refusal),
       .api_version = group + sanitize_name(request.kind.version),
       .kind = sanitize_name(request.kind.kind),
       .namespace_name = request.namespace_name,
       .name = refused_object_name(request),
       .uid = sanitize_name(object.metadata()["uid"].string_or_empty()),
       .name_suffix = suffix,
       .annotations = {{refusal_event::user_annotation, sanitize_name(request.username)},
                       {refusal_event::violations_annotation, violations_as_json(refusal)}}});
}

}  // namespace

RefusalEvents::RefusalEvents(client::ClusterAccess access, WriteCounters& counters, Log& log)
    : access_(std::move(access)),
      counters_(counters),
      log_(log),
      thread_([this](const std::stop_token& stop) { run_worker(stop); }) {}

void RefusalEvents::record(const Refusal& refusal) {
  if (refusal.request->dry_run || !is_valid_namespace_name(refusal.request->namespace_name)) return;
  Event event{refusal_event_request(refusal), refusal_digest(refusal)};
  if (const std::lock_guard lock(mutex_); waiting_.size() < max_waiting) {
    waiting_.push_back(std::move(event));
    event_queued_.notify_one();
    return;
  }
  record_failure(WriteResult::dropped, "too many Events are waiting");
}

// Returns whether the same Event was written recently. The caller drops such a repeat, because
// raising an Event's count would need permission to patch Events. The metrics still count it.
bool RefusalEvents::is_repeat(const Event& event) {
  if (const auto now = client::Deadline::clock::now(); now >= digests_expire_at_) {
    written_digests_.clear();
    digests_expire_at_ = now + repeat_window;
  }
  return written_digests_.contains(event.digest);
}

void RefusalEvents::run_worker(const std::stop_token& stop) {
  leave_signals_to_main_thread();
  while (auto event = wait_for_event(stop)) {
    const ApiResponse response = send(std::move(event->request));
    const WriteResult result = classify_write_response(response);
    if (result == WriteResult::written) {
      counters_.count(WriteTarget::event, result);
      written_digests_.insert(event->digest);
    } else if (response && response->status == already_exists) {
      written_digests_.insert(event->digest);
    } else if (!is_namespace_terminating(response)) {
      record_failure(result, describe_api_failure(response));
    }
  }
}

// Waits until an Event is queued and the rate limit allows sending it. Returns nullopt once this
// object is being destroyed.
std::optional<RefusalEvents::Event> RefusalEvents::wait_for_event(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  event_queued_.wait(lock, stop, [this] {
    while (!waiting_.empty() && is_repeat(waiting_.front())) waiting_.pop_front();
    return !waiting_.empty();
  });
  event_queued_.wait_until(lock, stop, pace_.reserve_send_time(), [] { return false; });
  if (stop.stop_requested()) return std::nullopt;
  Event event = std::move(waiting_.front());
  waiting_.pop_front();
  return event;
}

// Opens a new connection for each Event, which also reloads the CA. Events are rare, so a
// connection that was kept open might have died, and the HTTP client does not retry a POST.
ApiResponse RefusalEvents::send(client::Request event) const {
  auto api = client::ApiServer::open(access_);
  if (!api) return tl::unexpected(client::Failure{.message = api.error().message});
  return api->send(std::move(event), client::Deadline::clock::now() + event_write_timeout);
}

// Logs at most one line per second, because any pod can trigger Events.
void RefusalEvents::record_failure(WriteResult result, const std::string& reason) {
  counters_.count(WriteTarget::event, result);
  const std::lock_guard lock(mutex_);
  const client::Deadline now = client::Deadline::clock::now();
  if (now < next_log_time_) return;
  next_log_time_ = now + std::chrono::seconds(1);
  log_.say(LogLevel::warn, "cannot write an Event", reason);
}

}  // namespace tempo_admission::app
