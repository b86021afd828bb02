#include "policy/answer/hidden_values.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {
namespace {

// The cases whose cause and cure can be named without quoting a file.
struct CaseWords {
  Detail detail;
  std::string_view meaning;
  std::string_view advice;
};

constexpr auto case_words = std::to_array<CaseWords>({
    {Detail::cannot_make_directory,
     "Tempo's user cannot create one of its directories, so new pods fail",
     "mount a volume there, or move the directory to one"},
    {Detail::escapes_disabled_compaction,
     "the defaults' compaction_disabled misses this tenant, so its traces still expire",
     "set 'compaction.compaction_disabled' to true in the tenant"},
    {Detail::lacks_partitions, "the topic is created with fewer partitions than live-stores",
     "add partitions, or some traces would never be stored"},
    {Detail::lacks_processors, "the metrics-generator has no processors, and makes no metrics",
     "set metrics_generator.processors in overrides.defaults, and in each tenant"},
    {Detail::loses_processors,
     "the new entry has no processors, so the tenant's generated metrics would stop",
     "repeat metrics_generator.processors in the entry, or set it to []"},
    {Detail::lacks_receivers, "the distributor has no receiver that other pods can reach",
     "add one; in tempo-distributed, set traces.otlp.grpc.enabled"},
    {Detail::lacks_volume, "the retention is over 24h, but all traces are lost with the pod",
     "mount a volume (persistence.enabled), or use an object store"},
    {Detail::probes_closed_port,
     "a probe asks a port on which Tempo does not listen, so new pods fail",
     "give server.http_listen_port and probes the Services' port"},
    {Detail::probes_wrong_scheme, "a probe's scheme does not match Tempo's TLS, so new pods fail",
     "give every probe the scheme HTTPS with TLS, and HTTP without"},
    {Detail::probes_loopback,
     "a probe asks a port that is open only on localhost, so new pods fail",
     "remove http_listen_address"},
    {Detail::probes_prefixed_path,
     "a probe's path is not found below http_path_prefix, so new pods fail",
     "replace it with the top-level http_api_prefix"},
    {Detail::probes_mutual_tls, "a probe has no client certificate for Tempo, so new pods fail",
     "use tcpSocket probes with httpGet: null, or probe the internal_server"},
    {Detail::probes_sidecar,
     "Tempo does not answer a probe, so new pods fail unless a sidecar does",
     "suppress this if one does"},
});

void say_only_the_code(const Model& model, std::string_view original, Finding& finding) {
  finding = hidden_for_original(finding, original);
  Diagnostic& what = finding.what;
  // The annotation is the policy's, so it may be named. The tenant is only in the original.
  const auto rule = std::ranges::find(model.texts, finding.rule, &TextRule::name);
  if (what.code != code::tenants_removed.code || rule == model.texts.end()) return;
  what.message = "this change removes a tenant that the policy protects";
  what.hint = "to allow it, list the tenant in the annotation " + rule->changes.removal_annotation +
              " on ConfigMap '" + std::string(original) +
              "'; to see its name, apply the change there with kubectl apply --dry-run=server";
}

// Findings about lost traces or processors, and those that are based on Tempo's other ConfigMap,
// already leave out all that the writer may not read.
bool is_safe_to_show(const Finding& finding) {
  return is_about_loss(finding.what) || finding.what.detail == Detail::loses_processors ||
         is_one_of(finding.what.code,
                   {code::manifest_would_not_start.code, code::configmap_not_read.code}) ||
         (finding.evidence.has(Evidence::fetched_file) && finding.evidence.has(Evidence::advice));
}

}  // namespace

std::string_view meaning_of(const Diagnostic& what) {
  const auto* const words = std::ranges::find(case_words, what.detail, &CaseWords::detail);
  if (words != case_words.end()) return words->meaning;
  const FindingInfo* const info = find_finding(what.code);
  return info == nullptr ? "a problem in a Secret" : info->meaning;
}

std::string_view advice_for(Detail detail) {
  const auto* const words = std::ranges::find(case_words, detail, &CaseWords::detail);
  return words == case_words.end() ? "" : words->advice;
}

// Whoever hides or redacts a finding does so to its path, so the path has the last word.
std::string_view shown_tenant(const Diagnostic& what) {
  const bool is_in_path = (what.path + '.').starts_with(what.tenant_name + '.');
  return is_in_path ? what.tenant_name : std::string_view();
}

void forget_secret(ReviewResult& decision) {
  for (auto& finding : decision.findings) {
    finding = hidden_for_secret(finding);
    // A confirmation stays, because for a Secret it has a digest in place of any value.
    if (is_about_loss(finding.what)) finding.what.hint = "keep the stored settings";
  }
  for (auto& suppressed : decision.suppressed)
    suppressed.finding = hidden_for_secret(suppressed.finding);
  decision.changes.clear();
}

void forget_original(const Model& model, std::string_view original, const ReviewResult& creation,
                     ReviewResult& update) {
  std::set<decltype(identity_in_text({}))> own;
  for (const Finding& finding : creation.findings) own.insert(identity_in_text(finding));
  for (const SuppressedFinding& one : creation.suppressed)
    own.insert(identity_in_text(one.finding));
  const auto forget = [&](Finding& finding) {
    if (!is_safe_to_show(finding) && !own.contains(identity_in_text(finding)))
      say_only_the_code(model, original, finding);
  };
  for (Finding& finding : update.findings) forget(finding);
  for (SuppressedFinding& one : update.suppressed) forget(one.finding);
  const auto repeats = std::ranges::unique(update.findings, [](const auto& a, const auto& b) {
    return identity_in_text(a) == identity_in_text(b) && a.what.severity == b.what.severity &&
           a.what.hint == b.what.hint;
  });
  update.findings.erase(repeats.begin(), repeats.end());
  update.tempo_version = creation.tempo_version;
  update.tempo_version_from = creation.tempo_version_from;
  update.tempo_fit = creation.tempo_fit;
}

}  // namespace tempo_admission::policy
