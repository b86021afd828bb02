#include "policy/judge/files/copies.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::policy {
namespace {

constexpr const char* copy_annotation = "tempo-admission.io/copy-of";
constexpr const char* copy_ending = "-preflight";

std::string_view copy_mark_of(const kube::Object& object) {
  return object.annotations().find(copy_annotation).value_or("");
}

// The policy takes such a name for that of a real ConfigMap, which must not escape its rule.
bool has_own_rule(const Review& review, std::string_view name, std::string_view original) {
  return std::ranges::any_of(review.rules, [&](const TextRule& rule) {
    return matches_any(rule.filter.names, name) && !matches_any(rule.filter.names, original);
  });
}

// A position is always in the new file, so the path of a finding that has one is the copy's.
void say_only_the_code(std::string_view original, Finding& finding) {
  Diagnostic& what = finding.what;
  std::string path = what.position.known() ? what.path : "";
  forget_values(what);
  what.path = std::move(path);
  what.hint = "to see the values, apply the change to '" + std::string(original) +
              "' with kubectl apply --dry-run=server";
  finding.omitted.reset();
}

}  // namespace

std::string_view original_of(const Review& review, const kube::Object& object) {
  const std::string_view original = copy_mark_of(object);
  // A file that a container is known to read is real, whatever its ConfigMap says.
  if (original.empty() || !review.request.is_core("ConfigMap") || !review.holder.keys.empty())
    return {};
  const bool is_named_so = object.name() == std::string(original) + copy_ending;
  return is_named_so && !has_own_rule(review, object.name(), original) ? original : "";
}

kube::AdmissionRequest for_original(const Review& review, kube::Operation operation) {
  kube::AdmissionRequest request = review.request;
  request.name = original_of(review, request.object);
  request.operation = operation;
  return request;
}

std::optional<Diagnostic> check_copy_mark(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  const std::string_view mark = copy_mark_of(request.object);
  if (!request.object.present() || mark == copy_mark_of(request.old_object) ||
      !request.is_core("ConfigMap") || !review.holder.keys.empty() || review.is_of_copy)
    return std::nullopt;
  const std::string annotation = std::string("the annotation ") + copy_annotation;
  if (request.operation == kube::Operation::create)
    return diagnostic(code::configmap_bad_copy, {},
                      "a preflight copy must have the name of its original followed by " +
                          std::string(copy_ending) +
                          ", and no policy rule may select it by that name",
                      "rename the ConfigMap, or remove " + annotation);
  if (mark.empty() && original_of(review, request.old_object).empty()) return std::nullopt;
  return diagnostic(
      code::configmap_bad_copy, {}, "an update must not change " + annotation,
      "leave it as it is; a ConfigMap is a preflight copy only if it was created as one");
}

Diagnostic original_not_read(const Review& review, const std::string& why) {
  return diagnostic(
      code::configmap_not_read, {},
      "this preflight copy was not compared with '" +
          std::string(original_of(review, review.request.object)) + "': " + why,
      review.fetched.is_allowed
          ? "lost traces are reported only when that ConfigMap is updated"
          : "to catch lost traces early, set readConfigMaps.enabled in the webhook's chart");
}

void forget_original(std::string_view original, const Decision& creation, Decision& update) {
  std::set<decltype(identity_in_text({}))> own;
  for (const Finding& finding : creation.findings) own.insert(identity_in_text(finding));
  for (const SuppressedFinding& one : creation.suppressed)
    own.insert(identity_in_text(one.finding));
  // The rule about losses knows what it must not show.
  const auto forget = [&](Finding& finding) {
    if (!is_about_loss(finding.what) && !own.contains(identity_in_text(finding)))
      say_only_the_code(original, finding);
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
}

}  // namespace tempo_admission::policy
