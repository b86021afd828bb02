// This file checks a stored ConfigMap as if it were created now, and reads the tenants that it
// declares. It rejects a preflight copy, which is only written to try out a change.
#include "tempo_admission/policy/stored_declaration.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/config_map_request.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"

namespace tempo_admission::policy {
namespace {

bool has_error(const std::vector<Finding>& findings) {
  return std::ranges::any_of(
      findings, [](const Finding& finding) { return finding.what.severity == Severity::error; });
}

// Returns the data keys of those rules for declared tenants that have selected the ConfigMap.
std::set<std::string> keys_of_declaration(const Policy& policy, const Decision& decision) {
  std::set<std::string> keys;
  for (const TextRule& rule : policy.model().texts) {
    const bool has_selected = std::ranges::any_of(decision.rules, [&](const RuleHit& hit) {
      return policy.rules()[hit.rule].name == rule.name;
    });
    if (has_selected && rule.format == TextFormat::declared_tenants)
      keys.insert(rule.keys.begin(), rule.keys.end());
  }
  return keys;
}

}  // namespace

StoredDeclaration read_stored_declaration(const Policy& policy, const kube::Object& config_map,
                                          std::chrono::sys_seconds now) {
  if (is_preflight_declaration(config_map))
    return {.findings = {},
            .text = {},
            .objects = failure("it is a preflight copy, whose changes are not on record")};
  kube::AdmissionRequest creation =
      kube::config_map_request(config_map.namespace_name(), /*stored=*/kube::Object(), config_map);
  creation.dry_run = true;
  const Terms terms{.asker = Asker::command};
  const Question question{.request = creation, .now = now, .terms = terms};
  const Decision decision = decide(policy, question);
  StoredDeclaration stored{.findings = decision.findings, .text = {}, .objects = {}};
  // `readings` extracts the files from the ConfigMap, within the budget of work in `effort`.
  Effort effort(policy.model().text_steps);
  Readings readings({question, policy.model()}, config_map, effort);
  std::vector<tempo::DeclaredTenantsPart> parts;
  bool is_readable = true;
  for (const std::string& key : keys_of_declaration(policy, decision))
    for (const ConfigMapText& text : readings.texts(key)) {
      is_readable = is_readable && !text.fault;
      parts.push_back({.key = text.key, .text = text.text()});
      stored.text += text.text();
    }
  if (parts.empty())
    stored.objects = failure(
        "no rule of the policy judges it as declared tenants; the built-in policy needs the label "
        "tempo-admission.io/tenants: \"true\", the key tenants.yaml and a namespace other than "
        "kube-system");
  else
    stored.objects =
        tempo::read_declared_objects(parts, policy.model().text_limits, readings.backend());
  if (!is_readable || has_error(stored.findings)) {
    stored.is_only_forbidden = is_readable && stored.objects.has_value();
    stored.objects = failure("the declaration has errors");
  }
  if (stored.objects) return stored;
  // The declaration is unusable, but the caller still gets whatever can be read of it.
  if (parts.empty())
    for (const ConfigMapText& text : readings.texts("tenants.yaml"))
      parts.push_back({.key = text.key, .text = text.text()});
  stored.written = tempo::read_written_objects(parts, policy.model().text_limits);
  return stored;
}

}  // namespace tempo_admission::policy
