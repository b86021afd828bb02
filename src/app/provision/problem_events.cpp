#include "app/provision/problem_events.hpp"

#include <algorithm>
#include <span>

#include "app/provision/provision_output.hpp"
#include "app/serve/log.hpp"
#include "tempo_admission/base/json_writer.hpp"

namespace tempo_admission::app {
namespace {

client::Request problem_event(const provision::Problem& problem,
                              const provision::Settings& settings) {
  constexpr std::size_t message_limit_bytes = 1024;
  const std::string now = std::string(LogTime().now().substr(0, 19)) + 'Z';
  TextBuffer body;
  JsonWriter json(body);
  json.begin_object().text("apiVersion", "v1").text("kind", "Event");
  json.begin_object("metadata").text("generateName", "tempo-admission-provision-").end_object();
  json.begin_object("involvedObject").text("apiVersion", "v1").text("kind", "ConfigMap");
  json.text("namespace", settings.namespace_name).text("name", settings.config_map).end_object();
  json.text("type", "Warning").text("reason", "NotAsDeclared");
  json.text("message", problem_text(problem), message_limit_bytes);
  json.begin_object("source").text("component", "tempo-admission-provision").end_object();
  json.text("firstTimestamp", now).text("lastTimestamp", now).number("count", 1).end_object();
  return {.method = "POST",
          .target =
              "/api/v1/namespaces/" + client::percent_encoded(settings.namespace_name) + "/events",
          .headers = {{"Content-Type", "application/json"}},
          .body = body.take()};
}

}  // namespace

void write_problem_events(const std::vector<provision::Problem>& problems,
                          const provision::Settings& settings, client::ApiServer& api) {
  constexpr std::size_t max_events = 20;
  // The run's own deadline may have passed.
  const client::Deadline deadline = std::chrono::steady_clock::now() + std::chrono::seconds(5);
  for (const auto& problem : std::span(problems).last(std::min(problems.size(), max_events))) {
    const auto answer = api.send(problem_event(problem, settings), deadline);
    if (!answer) return log_unwritten_event(answer.error().message);
    if (!answer->is_success()) return log_unwritten_event(client::status_text(answer->status));
  }
}

}  // namespace tempo_admission::app
