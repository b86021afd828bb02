#include "app/provision/outcome_events.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/provision/provision_output.hpp"
#include "app/serve/event_request.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::app {
namespace {

client::Request warning_event(std::string_view reason, std::string_view message,
                              const provision::Settings& settings,
                              std::string_view name_suffix = {}) {
  return event_request({.component = "tempo-admission-provision",
                        .type = "Warning",
                        .reason = reason,
                        .message = message,
                        .api_version = "v1",
                        .kind = "ConfigMap",
                        .namespace_name = settings.namespace_name,
                        .name = settings.config_map,
                        .name_suffix = name_suffix});
}

struct TokenExpiryWording {
  const char* reason;
  const char* verb;
  const char* hint;
};

constexpr TokenExpiryWording before_expiry{
    .reason = "TokenExpiresSoon",
    .verb = " expires at ",
    .hint = "extend each before then, which keeps its password"};
constexpr TokenExpiryWording after_expiry{
    .reason = "TokenExpired",
    .verb = " expired at ",
    .hint = "extend each and restart its clients, or set its status to inactive"};

// The Event's name is a hash of the list of tokens. If a later run sends the same list, the API
// server rejects the Event as a duplicate until the first one expires. So no state has to be kept
// between runs.
client::Request build_token_expiry_event(const std::vector<provision::ExpiringToken>& tokens,
                                         const TokenExpiryWording& wording,
                                         const provision::Settings& settings) {
  // The limit leaves space for the hint that follows the list.
  constexpr std::size_t max_list_bytes = event_message_limit_bytes - 128;
  constexpr std::size_t name_digits = 16;
  std::string list;
  std::string message;
  std::size_t omitted_count = 0;
  for (const auto& [name, tenants, expiration] : tokens) {
    list.append(tempo::describe_token(name)).append(wording.verb).append(expiration);
    list.append(tempo::format_tenant_list_in_parentheses(tenants)).append("; ");
    if (list.size() <= max_list_bytes)
      message = list;
    else
      ++omitted_count;
  }
  if (omitted_count > 0) message += "and " + std::to_string(omitted_count) + " more; ";
  return warning_event(wording.reason, message + wording.hint, settings,
                       crypto::sha256_hex(settings.config_map + ' ' + list).substr(0, name_digits));
}

client::Request replaced_passwords_event(const std::vector<std::string>& tokens,
                                         const provision::Settings& settings) {
  constexpr std::size_t max_named_tokens = 12;  // 12 names of maximum length fit in an Event
  return warning_event(
      "PasswordsReplaced",
      std::string(replaced_passwords_hint) + ": " + first_few(tokens, max_named_tokens), settings);
}

std::vector<client::Request> build_outcome_events(const provision::Outcome& outcome,
                                                  const provision::Settings& settings) {
  constexpr std::size_t max_problems = 20;
  std::vector<client::Request> events;
  if (!outcome.replaced_passwords.empty())
    events.push_back(replaced_passwords_event(outcome.replaced_passwords, settings));
  if (!outcome.expired.empty())
    events.push_back(build_token_expiry_event(outcome.expired, after_expiry, settings));
  if (!outcome.expiring.empty())
    events.push_back(build_token_expiry_event(outcome.expiring, before_expiry, settings));
  const std::span problems(outcome.problems);
  for (const auto& problem : problems.last(std::min(problems.size(), max_problems)))
    events.push_back(warning_event("NotAsDeclared", problem_text(problem), settings));
  return events;
}

}  // namespace

void write_outcome_events(const provision::Outcome& outcome, const provision::Settings& settings,
                          client::ApiServer& api) {
  constexpr unsigned already_exists = 409;
  // Use a new deadline, because the one from --timeout may already have passed.
  const client::Deadline deadline = std::chrono::steady_clock::now() + std::chrono::seconds(5);
  for (client::Request& event : build_outcome_events(outcome, settings)) {
    const auto response = api.send(std::move(event), deadline);
    if (!response) return log_event_write_failure(response.error().message);
    if (!response->is_success() && response->status != already_exists)
      return log_event_write_failure(client::status_text(response->status));
  }
}

}  // namespace tempo_admission::app
