#include "app/serve/reloader.hpp"

#include <chrono>
#include <filesystem>
#include <ranges>
#include <system_error>
#include <thread>
#include <utility>

#include "app/input_file.hpp"
#include "app/serve/admission_endpoint.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/effects.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::chrono::milliseconds time_between_reads{100};

// A read error counts as content, so that it is reported only once.
template <class Content>
const std::string& fingerprint_in(const Result<Content>& content) {
  return content ? content->fingerprint : content.error().message;
}

// Notes the content in `seen`.
template <class Content>
bool is_new(const Result<Content>& content, std::optional<std::string>& seen) {
  return std::exchange(seen, fingerprint_in(content)) != fingerprint_in(content);
}

// The first half of a file that is rewritten in place can be a valid policy. The modification time
// tells two such halves apart if the file is rewritten again and again.
bool stays_unchanged(const PolicyChoice& choice, const Result<PolicyContent>& first) {
  std::error_code missing;
  const auto modified = std::filesystem::last_write_time(choice.source, missing);
  std::this_thread::sleep_for(time_between_reads);
  const auto second = read_policy_content(choice, FileKind::regular);
  return fingerprint_in(second) == fingerprint_in(first) &&
         std::filesystem::last_write_time(choice.source, missing) == modified;
}

// A list that is cut is followed by its length.
void log_list(JsonWriter& line, const JsonName& name, const JsonName& count, const auto& items) {
  constexpr std::size_t max_items = 100;
  line.begin_list(name);
  for (const std::string& item : items | std::views::take(max_items)) line.item(item);
  line.end_list();
  if (items.size() > max_items) line.number(count, items.size());
}

}  // namespace

void log_in_force(JsonWriter& line, const ReadyPolicy& ready) {
  Lines rules;
  for (const auto& rule : ready.policy.rules())
    rules.push_back(rule.name + '=' + std::string(to_string(rule.mode)));
  Lines effects;
  Lines limits;
  for (const policy::PolicyEffect& row : effects_of(ready.policy, now_in_seconds())) {
    effects.push_back(row.line());
    if (row.limit.empty()) continue;
    const auto slash = row.name.find('/');
    limits.push_back((slash == row.name.npos ? "" : row.name.substr(slash + 1) + ": ") + row.limit +
                     (row.namespaces == "all" ? "" : ", in " + row.namespaces));
  }
  log_list(line, "rules", "ruleCount", rules);
  log_list(line, "exemptNamespaces", "exemptNamespaceCount", ready.exempt_namespaces);
  log_list(line, "charts", "chartCount", recognized_charts(ready.policy));
  log_list(line, "limits", "limitCount", limits);
  log_list(line, "effects", "effectCount", effects);
}

Reloader::Reloader(const ServeCommand& command, Parts parts, policy::Policy policy,
                   std::string policy_fingerprint, server::TlsIdentity identity,
                   std::string certificate_fingerprint)
    : command_(command),
      parts_(parts),
      policy_(std::move(policy)),
      policy_seen_(std::move(policy_fingerprint)),
      identity_(std::move(identity)),
      certificate_seen_(std::move(certificate_fingerprint)) {
  report_expired_suppressions();
  report_expired_certificate();
}

bool Reloader::reload_if_changed() {
  const auto policy = read_policy_content(command_.policy, FileKind::regular);
  const bool is_settled =
      fingerprint_in(policy) == policy_seen_ || stays_unchanged(command_.policy, policy);
  if (is_settled && is_new(policy, policy_seen_))
    report(Reloadable::policy, try_policy(policy), *policy_seen_);
  const auto certificate = read_certificate_content(command_, FileKind::regular);
  if (is_new(certificate, certificate_seen_))
    report(Reloadable::certificate, try_certificate(certificate), *certificate_seen_);
  else if (postponed_ && postponed_->is_valid_at(std::chrono::system_clock::now()))
    report(Reloadable::certificate, use_certificate(*std::exchange(postponed_, std::nullopt)),
           *certificate_seen_);
  parts_.registration.compare_if_changed(policy_);
  report_expired_suppressions();
  report_expired_certificate();
  return is_settled;
}

void Reloader::report_expired_suppressions() {
  for (const std::string& line : policy::expired_suppressions(policy_, now_in_seconds()))
    if (expired_.insert(line).second)
      parts_.log.say(LogLevel::warn, "suppression has expired", line);
}

void Reloader::report_expired_certificate() {
  const auto end = identity_.chain_not_after();
  if (std::chrono::system_clock::now() < end || std::exchange(is_expiry_reported_, true)) return;
  const std::string time = rfc3339_text(std::chrono::floor<std::chrono::seconds>(end));
  parts_.log.say(
      LogLevel::error, "certificate has expired",
      end < identity_.not_after()
          ? "its CA ended at " + time + ", so the API server's calls fail; replace the CA"
          : "it ended at " + time + ", so this replica is not ready; renew it");
}

void Reloader::forget_seen_content() {
  policy_seen_.reset();
  certificate_seen_.reset();
}

Result<void> Reloader::try_policy(const Result<PolicyContent>& content) {
  if (!content) return tl::unexpected(content.error());
  auto compiled = compile_policy(content->text, command_.policy);
  if (!compiled) return failure(joined(compiled.error(), "\n"));
  apply_mode_of_values(command_.policy, *compiled);
  for (const std::string& warning : warnings_for_server(*compiled)) {
    parts_.log.say(LogLevel::warn, "policy warning", warning);
  }
  if (parts_.log.wants(LogLevel::info)) {
    TextBuffer text;
    JsonWriter line = begin_line(text, LogLevel::info, "policy in force");
    log_in_force(line, *compiled);
    line.end_line();
    parts_.log.append(text.text());
  }
  policy_ = std::move(compiled->policy);
  expired_.clear();
  parts_.server.visit_applications(
      [policy = policy_](std::size_t, server::Application& application) {
        static_cast<AdmissionEndpoint&>(application).use(policy);
      });
  parts_.registration.compare(policy_);
  return {};
}

Result<void> Reloader::try_certificate(const Result<CertificateContent>& content) {
  postponed_.reset();
  if (!content) return tl::unexpected(content.error());
  const auto identity = server::TlsIdentity::from_pem(content->pem);
  if (!identity) return tl::unexpected(identity.error());
  const auto now = std::chrono::system_clock::now();
  if (identity->is_valid_at(now) || !identity_.is_valid_at(now)) return use_certificate(*identity);
  postponed_ = *identity;
  return failure(now < identity->not_before()
                     ? "the new certificate is not valid yet; it is loaded as soon as it is"
                     : "the new certificate has expired");
}

Result<void> Reloader::use_certificate(const server::TlsIdentity& identity) {
  if (auto used = parts_.server.use(identity); !used) return used;
  identity_ = identity;
  parts_.readiness.set_certificate_end(identity.not_after());
  parts_.metrics.set_certificate(identity);
  is_expiry_reported_ = false;
  return {};
}

void Reloader::report(Reloadable what, const Result<void>& tried, const std::string& fingerprint) {
  const bool policy = what == Reloadable::policy;
  if (tried) {
    parts_.metrics.reload_succeeded(what, fingerprint);
    parts_.log.say(LogLevel::info, policy ? "policy reloaded" : "certificate reloaded",
                   fingerprint);
    return;
  }
  parts_.metrics.reload_failed(what);
  parts_.log.say(LogLevel::error,
                 policy ? "policy not reloaded; keeping the previous one"
                        : "certificate not reloaded; keeping the previous one",
                 tried.error().message);
}

}  // namespace tempo_admission::app
