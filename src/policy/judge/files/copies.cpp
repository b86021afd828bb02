// A preflight copy is marked by an annotation that holds the name of the original ConfigMap.
#include "policy/judge/files/copies.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {
namespace {

constexpr const char* copy_annotation = "tempo-admission.io/copy-of";
constexpr const char* preflight_copy_suffix = "-preflight";

std::string_view copy_annotation_value(const kube::Object& object) {
  return object.annotations().find(copy_annotation).value_or("");
}

// Returns whether a rule of the policy selects `name` but not the original. The policy then expects
// a real ConfigMap of that name, which must not escape its rule by posing as a copy.
bool has_rule_for_copy_but_not_original(const Review& review, std::string_view name,
                                        std::string_view original) {
  return std::ranges::any_of(review.rules, [&](const TextRule& rule) {
    return matches_any(rule.filter.names, name) && !matches_any(rule.filter.names, original);
  });
}

}  // namespace

// If the object is a valid preflight copy, returns the name of the real ConfigMap. Returns ""
// otherwise.
std::string_view original_of(const Review& review, const kube::Object& object) {
  const std::string_view original = copy_annotation_value(object);
  // A ConfigMap that Tempo reads is never a copy, even if it has the annotation.
  if (original.empty() || !review.request.is_core("ConfigMap") ||
      review.holder.is_known_to_be_read_by_tempo())
    return std::string_view();
  const bool has_name_of_copy = object.name() == std::string(original) + preflight_copy_suffix;
  return has_name_of_copy && !has_rule_for_copy_but_not_original(review, object.name(), original)
             ? original
             : "";
}

// Returns the request that creates a preflight copy, rewritten as `operation` on the real
// ConfigMap.
kube::AdmissionRequest for_original(const Review& review, kube::Operation operation) {
  kube::AdmissionRequest request = review.request;
  request.name = original_of(review, request.object);
  request.operation = operation;
  return request;
}

// Returns an error if the request creates an invalid copy, or if an update changes the copy-of
// annotation.
std::optional<Diagnostic> check_copy_mark(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  const std::string_view mark = copy_annotation_value(request.object);
  const bool changes_mark =
      request.object.present() && mark != copy_annotation_value(request.old_object);
  if (!changes_mark || !request.is_core("ConfigMap") ||
      review.holder.is_known_to_be_read_by_tempo())
    return std::nullopt;
  // The caller sets `is_of_copy` only for a CREATE, and only if original_of() accepts the object.
  if (review.is_of_copy) return std::nullopt;
  const std::string annotation = std::string("the annotation ") + copy_annotation;
  // This new ConfigMap has the annotation but is not a valid copy: either its name is wrong, or a
  // rule of the policy selects it by that name.
  if (request.operation == kube::Operation::create)
    return diagnostic(code::configmap_bad_copy, Position(),
                      "a preflight copy must have the name of its original followed by " +
                          std::string(preflight_copy_suffix) +
                          ", and no policy rule may select it by that name",
                      "rename the ConfigMap, or remove " + annotation);
  // The annotation may be removed from a ConfigMap that was not a valid copy.
  if (mark.empty() && original_of(review, request.old_object).empty()) return std::nullopt;
  return diagnostic(
      code::configmap_bad_copy, Position(), "an update must not change " + annotation,
      "leave it as it is; a ConfigMap is a preflight copy only if it was created as one");
}

Diagnostic original_not_read(const Review& review, const std::string& reason) {
  return diagnostic(
      code::configmap_not_read, Position(),
      "this preflight copy was not compared with '" +
          std::string(original_of(review, review.request.object)) + "': " + reason,
      review.fetched.may_read_config_maps
          ? "lost traces are reported only when that ConfigMap is updated"
          : "to catch lost traces early, set readConfigMaps.enabled in the webhook's chart");
}

}  // namespace tempo_admission::policy
