// Records what the user's policy does to the objects that a scan finds in the cluster: which rules,
// limits and suppressions apply to them, and which violations a preview must compare.
#include "tempo_admission/check/stored_objects.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/reach.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::check {
namespace {

bool has_unlisted_errors(const CheckResult& result) {
  return std::ranges::any_of(result.findings, [](const ReportedFinding& reported) {
    return reported.finding.omitted && reported.finding.omitted->errors > 0;
  });
}

}  // namespace

Violation violation_of(const CheckResult& result, const policy::Finding& finding) {
  const Diagnostic& error = finding.what;
  Violation violation{result.file, finding.key, error.tenant_name, error.path, error.code};
  tempo::redact_urls(violation.field);
  return violation;
}

void StoredObjects::set_up_comparison(const ReplacedPolicy& replaced) {
  CheckOptions options = options_;
  options.ceiling.reset();
  options.tempo.version = replaced.tempo_version;
  replaced_ = std::make_unique<StoredObjects>(
      replaced.policy, std::move(options),
      InstalledWebhook{.namespaces = replaced.namespaces, .objects = replaced.objects, .mode = {}},
      decide_on_resource_);
  is_compared_ = replaced_->is_compared_ = true;
}

// The cap on findings cuts the lists of two policies at different places, so a comparison needs
// longer lists. They come with a larger work budget, which would hide that a file exceeds the
// policy's budget. They are therefore requested only if the usual lists lack an error.
CheckRun StoredObjects::check_texts(CheckOptions options, std::vector<NamedText> texts) const {
  if (!is_compared_) return check_all(policy_, options, std::move(texts));
  CheckRun run = check_all(policy_, options, texts);
  if (std::ranges::none_of(run.report.results, has_unlisted_errors)) return run;
  options.tempo.max_findings = max_errors_of_long_list;
  return check_all(policy_, options, std::move(texts));
}

// Records each error with its mode, capped at `ceiling`. A stricter mode that is recorded stays.
void StoredObjects::record_violations(const CheckResult& result, policy::Mode ceiling) {
  if (!is_compared_) return;
  PolicyOutcome& outcome = stored_.outcome;
  outcome.is_cut |= has_unlisted_errors(result) || (Summary() += result).is_cut;
  for (const ReportedFinding& reported : result.findings) {
    const policy::Finding& finding = reported.finding;
    if (finding.what.severity != Severity::error || finding.omitted) continue;
    const policy::Mode mode = std::min(finding.mode, ceiling);
    const auto entry = outcome.violations.emplace(violation_of(result, finding), mode).first;
    entry->second = std::max(entry->second, mode);
  }
}

// Records the files that the operator generates for a resource. It may generate alternatives for
// several Tempo versions, so only the first file of each format is recorded.
void StoredObjects::record_files_generated_by_operator(const std::string& namespace_name,
                                                       std::string manifest) {
  CheckOptions options = options_;
  options.include_installation_parts = true;
  const CheckRun run =
      check_all(policy_, options, to_named_texts({{"resource", std::move(manifest)}}));
  for (const auto format : {policy::TextFormat::overrides, policy::TextFormat::config})
    for (const ResolvedInstallation& part : run.parts)
      if (const policy::Text* text = part.setup.text(format)) {
        planned_files_.push_back(
            {namespace_name, part.object_holding_file(format), {format, text->bytes}});
        break;
      }
}

void StoredObjects::record_used_suppressions(const CheckResult& result) {
  for (const auto& [reported, reason] : result.suppressed)
    used_suppressions_.add(reported.finding.what, reason, result.namespace_name);
  if (result.suppressed_count > result.suppressed.size())
    used_suppressions_.add_unlisted(result.namespace_name);
}

void StoredObjects::summarize_policy_use() {
  std::vector<policy::ScannedObject> scanned;
  for (const auto& [name, objects] : namespaces_)
    for (const auto& [file, tracked] : objects)
      if (tracked.kind != nullptr && is_one_of(tracked.kind->kind, {"Service", "ConfigMap"}))
        scanned.push_back({tracked.manifest, tracked.is_sent});
  for (const std::string& file : guarded_secrets_)
    if (const auto secret = not_judged_.find(file); secret != not_judged_.end())
      planned_files_.push_back({secret->second.namespace_name,
                                {secret->second.name, secret->second.key},
                                {.is_secret = true}});
  stored_.reach = count_matches_of_rules_and_limits(policy_, options_.now, scanned, planned_files_);
  for (const CheckResult& result : stored_.report.results) record_used_suppressions(result);
  stored_.suppressions = used_suppressions_.exceptions();
}

}  // namespace tempo_admission::check
