// A copy is a ConfigMap that is created only to be judged in the place of another one, its
// original, before a deployment tool changes anything.
//
// A copy is excused from things that a mounted ConfigMap is not, so the annotation alone does not
// make one. Its name must say it too, and a name can neither change nor be one that pods already
// mount.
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

// Returns whether the object is a declaration of tenants that a hook of the chart tempo-tenants
// stores and deletes, only to ask about a secretNamespace. It is checked in full, but grants
// nothing, because `provision` ignores it.
[[nodiscard]] inline bool is_preflight_declaration(const kube::Object& object) {
  return object.name().find("-preflight") != std::string_view::npos &&
         object.annotations().find("helm.sh/hook").value_or("").starts_with("pre-");
}

// Returns whether the copy passes if its original cannot be read. As a creation it would be refused
// for errors that the update inherits, and that could block a revocation.
[[nodiscard]] inline bool is_only_for_comparing(const kube::Object& copy) {
  return copy.labels().find("tempo-admission.io/only-compare") == "true";
}

}  // namespace tempo_admission::policy
