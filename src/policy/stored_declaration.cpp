#include "tempo_admission/policy/stored_declaration.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <string_view>
#include <utility>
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
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"

namespace tempo_admission::policy {
namespace {

bool has_error(const std::vector<Finding>& findings) {
  return std::ranges::any_of(
      findings, [](const Finding& finding) { return finding.what.severity == Severity::error; });
}

// Returns the ConfigMap keys that may hold the declared tenants, such as tenants.yaml. They come
// from the rules for declared tenants that selected the ConfigMap in `decision`.
std::set<std::string> list_declared_tenants_keys(const Policy& policy, const Decision& decision) {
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

// Reads the declared tenants, access policies and tokens from the files in `parts`. `backend` is
// the system in which they will be created.
Result<tempo::DeclaredObjects> read_declaration_objects(
    const std::vector<tempo::DeclaredTenantsPart>& parts, const Policy& policy,
    std::string_view backend) {
  if (parts.empty())
    return failure(
        "no rule of the policy judges it as declared tenants; the built-in policy needs the label "
        "tempo-admission.io/tenants: \"true\", the key tenants.yaml and a namespace other than "
        "kube-system");
  return tempo::read_declared_objects(parts, policy.model().text_limits, backend);
}

// Reads the declared tenants, access policies and tokens from a ConfigMap. `decision` has the
// policy's findings about that ConfigMap. If they must not be provisioned, the result's `objects`
// holds the reason instead.
StoredDeclaredTenants read_declared_tenants_after_check(const Policy& policy,
                                                        const Decision& decision, Readings& files) {
  std::vector<tempo::DeclaredTenantsPart> parts;
  std::string whole_text;
  bool is_readable = true;
  for (const std::string& key : list_declared_tenants_keys(policy, decision))
    for (const ConfigMapText& file : files.texts(key)) {
      is_readable = is_readable && !file.fault;
      parts.push_back({.key = file.key, .text = file.text()});
      whole_text += file.text();
    }
  auto objects = read_declaration_objects(parts, policy, files.backend());
  const bool is_valid = is_readable && objects.has_value();
  const bool is_forbidden = has_error(decision.findings);
  if (is_valid && !is_forbidden)
    return {.findings = decision.findings,
            .text = std::move(whole_text),
            .objects = std::move(objects)};

  // Nothing may be provisioned. Still return whatever can be read, so that the caller can revoke
  // access. If no rule specifies a key, try the usual one.
  if (parts.empty())
    for (const ConfigMapText& file : files.texts("tenants.yaml"))
      parts.push_back({.key = file.key, .text = file.text()});
  std::string reason = !is_readable || is_forbidden ? std::string("the declaration has errors")
                                                    : objects.error().message;
  return {.findings = decision.findings,
          .text = std::move(whole_text),
          .objects = failure(std::move(reason)),
          .raw_objects = tempo::read_written_objects(parts, policy.model().text_limits),
          .is_only_forbidden = is_valid && is_forbidden};
}

}  // namespace

StoredDeclaredTenants read_declared_tenants_config_map(const Policy& policy,
                                                       const kube::Object& config_map,
                                                       std::chrono::sys_seconds now) {
  // Never provision from a preflight copy, which a Helm hook creates only to test whether the
  // policy would allow the contents. The webhook does not write the copy's access changes to the
  // audit log, so they would go unrecorded.
  if (is_preflight_declaration(config_map))
    return {.findings = {},
            .text = {},
            .objects = failure("it is a preflight copy, whose changes are not on record")};
  kube::AdmissionRequest creation =
      kube::config_map_request(config_map.namespace_name(), /*stored=*/kube::Object(), config_map);
  creation.dry_run = true;
  // Unlike a request from the API server, this request has no user whose rights could be checked.
  const Terms terms{.asker = Asker::command};
  const Question question{.request = creation, .now = now, .terms = terms};
  const Decision decision = decide(policy, question);
  // Readings extracts the files from the ConfigMap, within a budget of work.
  Effort budget(policy.model().text_steps);
  Readings files({question, policy.model()}, config_map, budget);
  return read_declared_tenants_after_check(policy, decision, files);
}

}  // namespace tempo_admission::policy
