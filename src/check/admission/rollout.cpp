#include "check/admission/rollout.hpp"

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "check/admission/manifest.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::check {

// Without a time, a suppression with a last day has expired, as it has for decide().
CheckOptions Rollout::options() const {
  return {.phase = question.phase,
          .now = question.now.value_or(std::chrono::sys_seconds::max()),
          .namespace_name = std::string(request.namespace_name),
          .is_review = true};
}

ManifestForm Rollout::form(std::size_t max_values, std::size_t max_bytes) const {
  const policy::RolloutKind& kind = *policy::rollout_kind_of(request);
  return {.api_version = std::string(kind.group) + '/' + std::string(kind.version),
          .kind = kind.kind,
          .name = request.name.empty() ? request.object.generate_name() : request.name,
          .namespace_name = request.namespace_name,
          .max_values = max_values,
          .max_bytes = max_bytes};
}

policy::Finding Rollout::finding(std::string_view field, Diagnostic what) const {
  what.position = {};  // in a text that nobody has written
  return {.rule = policy.rules()[rule.rule].name,
          .mode = rule.mode,
          .key = std::string(field),
          .what = std::move(what)};
}

policy::Finding* Rollout::add(std::string_view field, Diagnostic what) {
  const policy::Suppression* const suppression =
      policy::weigh(policy, what, policy::concern_of(what, request.namespace_name), options().now);
  if (suppression == nullptr)
    return &decision.findings.emplace_back(finding(field, std::move(what)));
  decision.suppressed.push_back({finding(field, std::move(what)), suppression->reason});
  ++decision.suppressed_count;
  return nullptr;
}

void Rollout::add_too_large(std::string_view field) {
  Diagnostic what = diagnostic(code::yaml_too_large, {}, "is too large for the webhook to check",
                               "give its manifest to tempo-admission check");
  only_warn(what);
  decision.findings.push_back(finding(field, std::move(what)));
}

void only_warn(Diagnostic& what) {
  what.severity = Severity::warning;
  what.tempo_rejects = false;
  what.tempo_fatal = Fatal::never;
}

}  // namespace tempo_admission::check
