// Determines which rules, limits and suppressions of the user's policy apply to the objects that a
// scan finds in the cluster.
#include "tempo_admission/check/stored_objects.hpp"

#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/reach.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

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
