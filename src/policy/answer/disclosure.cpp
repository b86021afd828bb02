#include "tempo_admission/policy/disclosure.hpp"

#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/member_contents.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/field_tree.hpp"
#include "tempo_admission/tempo/redactor.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

Finding with_only_meaning(const Finding& finding) {
  Finding hidden = copy_allowed_members(finding);
  hidden.what.message = meaning_of(finding.what);
  return hidden;
}

Diagnostic with_only_meaning_and_advice(const Diagnostic& warning) {
  Diagnostic hidden = copy_allowed_members(warning);
  hidden.message = meaning_of(warning);
  hidden.hint = advice_for(warning.detail);
  hidden.offending_value.clear();
  return hidden;
}

}  // namespace

void redact_credentials(std::span<Finding> findings) {
  tempo::Redactor redactor;
  for (Finding& finding : findings)
    for_each_text(finding, [&](std::string& text, Content content) {
      if (needs_redaction(content) && !text.empty()) redactor.redact(text);
    });
}

void redact_credentials(Finding& finding) {
  redact_credentials({&finding, 1});
}

// A hint's own URLs are examples, so it is redacted only if the finding quotes a URL elsewhere.
bool redact_quoted_urls(Diagnostic& diagnostic) {
  bool has_changed = false;
  for_each_text(diagnostic, [&](std::string& text, Content content) {
    if (content == Content::message || content == Content::path)
      has_changed |= tempo::redact_urls(text);
  });
  if (!has_changed) return false;
  for_each_text(diagnostic, [](std::string& text, Content content) {
    if (content == Content::hint) tempo::redact_urls(text);
  });
  return true;
}

Finding hidden_for_secret(const Finding& finding) {
  Finding hidden = with_only_meaning(finding);
  hidden.what.path = tempo::without_unknown_names(finding.what.path);
  if (const auto& limit = finding.broken_limit) {
    hidden.what.message = "a value breaks a limit of the policy: " + limit->demand;
    if (finding.what.code == code::tenants_unlimited.code)
      hidden.what.message += "; Tempo reads the value as unlimited";
    if (finding.what.code == code::tenants_placeholder.code)
      hidden.what.message += "; a ${VARIABLE} cannot be checked";
    add_reason(hidden.what, limit->reason);
  }
  if (!finding.what.edits.empty() || !finding.what.no_edits_because.empty())
    hidden.what.no_edits_because = "a Secret is never edited";
  return hidden;
}

Finding hidden_for_original(const Finding& finding, std::string_view original) {
  Finding hidden = with_only_meaning(finding);
  // A position is always in the new file, so the path of a finding that has one is the copy's.
  if (finding.what.position.known()) hidden.what.path = finding.what.path;
  hidden.what.hint = "to see the values, apply the change to " + in_quotes(original) +
                     " with kubectl apply --dry-run=server";
  hidden.omitted.reset();  // The counts would tell how many tenants the original has.
  return hidden;
}

Diagnostic hidden_for_fetched_config(const Diagnostic& warning) {
  Diagnostic hidden = with_only_meaning_and_advice(warning);
  hidden.path = warning.path;
  // This warning has only the names of Tempo's own fields, which the user needs to repeat them.
  if (warning.code == code::configmap_defaults_lost.code) {
    hidden.message = warning.message;
    hidden.hint = warning.hint;
  }
  return hidden;
}

Diagnostic hidden_for_fetched_overrides(const Diagnostic& warning, std::string_view config_map) {
  Diagnostic hidden = with_only_meaning_and_advice(warning);
  if (warning.position.known())
    hidden.message.insert(
        0, "line " + std::to_string(warning.position.line) + " of " + in_quotes(config_map) + ": ");
  hidden.position = Position();
  hidden.tenant_name.clear();
  return hidden;
}

// The hint and the reasons of a broken limit quote only the policy. So do the other findings, which
// say that the check was too costly, or that Tempo's API can bypass a limit.
Finding hidden_for_writer_of_overrides(const Finding& finding) {
  Finding hidden = copy_allowed_members(finding);
  hidden.what.message = finding.broken_limit ? "tenants without an entry get too much: " +
                                                   finding.broken_limit->demand
                                             : finding.what.message;
  hidden.what.hint = finding.what.hint;
  hidden.what.reasons = finding.what.reasons;
  hidden.what.position = Position();
  return hidden;
}

}  // namespace tempo_admission::policy
