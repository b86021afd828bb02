// An upgrade that is refused halfway leaves some objects changed. To fail early, a deployment tool
// can first create a "preflight copy": a second ConfigMap with the planned contents. The webhook
// checks the copy as if it were a write of the real ConfigMap, the "original".
//
// A copy skips some checks, so a real ConfigMap must not be able to pose as one. A copy therefore
// needs both the annotation tempo-admission.io/copy-of and the name ORIGINAL-preflight.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// If the object is a preflight copy, returns the name of the real ConfigMap that it represents.
// Returns "" otherwise.
[[nodiscard]] std::string_view original_of(const Review& review, const kube::Object& object);

// Returns the reviewed request, rewritten as `operation` on the original ConfigMap. The reviewed
// request must create a preflight copy.
[[nodiscard]] kube::AdmissionRequest for_original(const Review& review, kube::Operation operation);

// Returns the error `configmap/bad-copy` if the request misuses the annotation `copy-of`. The
// annotation may be set only when a ConfigMap named ORIGINAL-preflight is created, and no update of
// that copy may change it.
[[nodiscard]] std::optional<Diagnostic> check_copy_mark(const Review& review);

// Returns the finding configmap/not-read, which says why a copy was not compared with its original.
[[nodiscard]] Diagnostic original_not_read(const Review& review, const std::string& reason);

// Returns whether the preflight copy has the label `only-compare`. Such a copy passes unchecked if
// the real ConfigMap cannot be read. Otherwise the errors that the real ConfigMap already has would
// look new, and could block an urgent upgrade.
[[nodiscard]] inline bool is_only_for_comparing(const kube::Object& copy) {
  return copy.labels().find("tempo-admission.io/only-compare") == "true";
}

// Returns whether the object is a preflight declaration: a short-lived ConfigMap that declares
// tenants. The chart tempo-tenants creates it as a Helm hook, to learn early whether the policy
// allows those tenants. No real tenants are created from it. Unlike a preflight copy, it has no
// original and is checked in full.
[[nodiscard]] inline bool is_preflight_declaration(const kube::Object& object) {
  return object.name().find("-preflight") != std::string_view::npos &&
         object.annotations().find("helm.sh/hook").value_or("").starts_with("pre-");
}

}  // namespace tempo_admission::policy
