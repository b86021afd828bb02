#include "app/serve/registration_check.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>

#include "app/input_file.hpp"
#include "app/webhooks/configuration.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t max_lines = 20;

// The first missing webhook of each rule. A webhook's name starts with that of its rule.
std::map<std::string, std::string> missing_webhook_by_rule(
    const policy::Policy& policy, const RegisteredConfigurations& registered) {
  std::map<std::string, std::string> missing;
  for (const std::string& name : missing_optional_webhooks(policy, registered))
    missing.emplace(name.substr(0, name.find_first_of("-.")), name);
  return missing;
}

}  // namespace

RegistrationCheck::RegistrationCheck(std::string file, Metrics& metrics, Log& log)
    : file_(std::move(file)), metrics_(metrics), log_(log) {}

void RegistrationCheck::compare(const policy::Policy& policy) {
  seen_.reset();
  compare_if_changed(policy);
}

void RegistrationCheck::compare_if_changed(const policy::Policy& policy) {
  if (file_.empty()) return;
  const auto text = read_input(file_, registered_limit_bytes, FileKind::regular);
  const std::string content = text ? *text : text.error().message;
  if (std::exchange(seen_, content) == content) return;
  const auto registered = text.and_then([&](const std::string& json) {
    return parse_registered_webhooks(json).map_error(
        [&](const Error& error) { return Error{file_ + ": " + error.message}; });
  });
  if (!registered)
    return log_.say(LogLevel::warn, "registered webhooks not compared", registered.error().message);
  const auto unsent = policy::unsent_requests(policy, registered->webhooks);
  std::set<std::string> rules;
  for (const auto& one : unsent) rules.insert(one.rule);
  for (const auto& [rule, webhook] : missing_webhook_by_rule(policy, *registered)) {
    rules.insert(rule);
    log_.say(LogLevel::warn, "the policy needs more than the registered webhooks send",
             "webhook '" + webhook + "' is missing");
  }
  metrics_.compared_with_webhooks(rules.size());
  // A rule can miss several ways of selecting; one line for each would crowd out the other rules.
  std::set<std::pair<std::string, kube::Phase>> logged;
  for (const auto& one : unsent)
    if (logged.size() < max_lines && logged.emplace(one.rule, one.phase).second)
      log_.say(LogLevel::warn, "the policy needs more than the registered webhooks send",
               describe(one));
}

}  // namespace tempo_admission::app
