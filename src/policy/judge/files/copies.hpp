// A preflight copy is a ConfigMap that a deployment tool creates before it changes anything, to
// have it checked in the place of the real one, its original.
//
// A copy is spared some checks, so a real ConfigMap must not be able to pose as one. A copy
// therefore needs both the annotation tempo-admission.io/copy-of and the name ORIGINAL-preflight.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Returns the name of the object's original, or "" if the object is not a copy.
[[nodiscard]] std::string_view original_of(const Review& review, const kube::Object& object);

// Returns the request that the creation of a copy stands for, which has the original's name.
[[nodiscard]] kube::AdmissionRequest for_original(const Review& review, kube::Operation operation);

// Returns configmap/bad-copy if the request puts the annotation on an object that cannot be a copy,
// or changes it on a copy.
[[nodiscard]] std::optional<Diagnostic> check_copy_mark(const Review& review);

// Returns configmap/not-read, which says why a new copy was not compared with its original.
[[nodiscard]] Diagnostic original_not_read(const Review& review, const std::string& why);

// Returns whether the copy's label asks for a comparison with the original, or else no check at
// all. Such a copy passes if the original cannot be read. Checked alone, it would be refused for
// errors that the original already has, which could block an urgent upgrade.
[[nodiscard]] inline bool is_only_for_comparing(const kube::Object& copy) {
  return copy.labels().find("tempo-admission.io/only-compare") == "true";
}

// A preflight declaration is not a copy: it has no original, and is checked in full. It is a
// short-lived ConfigMap that declares tenants. The chart tempo-tenants creates it as a Helm hook,
// to learn early whether the policy allows those tenants. No real tenants are made from it.
[[nodiscard]] inline bool is_preflight_declaration(const kube::Object& object) {
  return object.name().find("-preflight") != std::string_view::npos &&
         object.annotations().find("helm.sh/hook").value_or("").starts_with("pre-");
}

}  // namespace tempo_admission::policy
