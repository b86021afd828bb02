#include "app/provision/problem_events.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <span>
#include <vector>

#include "app/provision/provision_output.hpp"
#include "app/serve/event_request.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::app {
namespace {

client::Request problem_event(const provision::Problem& problem,
                              const provision::Settings& settings) {
  return event_request({.component = "tempo-admission-provision",
                        .type = "Warning",
                        .reason = "NotAsDeclared",
                        .message = problem_text(problem),
                        .api_version = "v1",
                        .kind = "ConfigMap",
                        .namespace_name = settings.namespace_name,
                        .name = settings.config_map});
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
