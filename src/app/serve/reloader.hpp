// Loads new policies and certificates into a running server, completely or not at all.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "app/command.hpp"
#include "app/serve/configuration.hpp"
#include "app/serve/log.hpp"
#include "app/serve/metrics.hpp"
#include "app/serve/readiness.hpp"
#include "app/serve/registration_check.hpp"
#include "tempo_admission/server/server.hpp"

namespace tempo_admission::app {

// Adds the policy's rules, exempt namespaces, charts and limits to a line of the log.
void log_in_force(JsonWriter& line, const ReadyPolicy& ready);

// Used on the main thread only. `command` and all parts must outlive it.
class Reloader {
 public:
  struct Parts {
    server::Server& server;
    Metrics& metrics;
    Readiness& readiness;
    RegistrationCheck& registration;
    Log& log;
  };

  // The policy, the identity and the fingerprints are those in use.
  Reloader(const ServeCommand& command, Parts parts, policy::Policy policy,
           std::string policy_fingerprint, server::TlsIdentity identity,
           std::string certificate_fingerprint);

  // Compares the files with what was seen last and tries new content once. If it is valid it is
  // used; otherwise the old content stays in use, and the log and a metric report the error. A
  // certificate that is only refused for its dates is used as soon as they fit.
  //
  // A new policy is tried only if a second read, 100 ms later, agrees with the first. If it does
  // not, this returns false, and should be called again at once.
  [[nodiscard]] bool reload_if_changed();
  // Makes reload_if_changed() retry content that was already seen (SIGHUP).
  void forget_seen_content();

 private:
  [[nodiscard]] Result<void> try_policy(const Result<PolicyContent>& content);
  [[nodiscard]] Result<void> try_certificate(const Result<CertificateContent>& content);
  [[nodiscard]] Result<void> use_certificate(const server::TlsIdentity& identity);
  // Each one once for a policy.
  void report_expired_suppressions();
  // Once for a certificate.
  void report_expired_certificate();
  void report(Reloadable what, const Result<void>& tried, const std::string& fingerprint);

  const ServeCommand& command_;
  Parts parts_;
  policy::Policy policy_;
  std::set<std::string> expired_;  // suppressions that were reported
  std::optional<std::string> policy_seen_;
  server::TlsIdentity identity_;
  bool is_expiry_reported_ = false;
  std::optional<server::TlsIdentity> postponed_;  // in the files, but refused for its dates
  std::optional<std::string> certificate_seen_;
};

}  // namespace tempo_admission::app
