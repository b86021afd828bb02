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

// The name of the original of one of the review's objects; empty if that is not a copy.
[[nodiscard]] std::string_view original_of(const Review& review, const kube::Object& object);

// The request that the creation of a copy stands for: one about the original's name.
[[nodiscard]] kube::AdmissionRequest for_original(const Review& review, kube::Operation operation);

// configmap/bad-copy, if the request marks an object that cannot be a copy, or changes the mark of
// one.
[[nodiscard]] std::optional<Diagnostic> check_copy_mark(const Review& review);

// configmap/not-read for the creation of a copy.
[[nodiscard]] Diagnostic original_not_read(const Review& review, const std::string& why);

// Whether it is a declaration that a hook of tempo-tenants stores and deletes, only to ask about a
// secretNamespace. It is judged in full, but grants nothing: `provision` does not follow it.
[[nodiscard]] inline bool is_preflight_declaration(const kube::Object& object) {
  return object.name().find("-preflight") != std::string_view::npos &&
         object.annotations().find("helm.sh/hook").value_or("").starts_with("pre-");
}

// Such a copy passes if its original cannot be read. As a creation it would be refused for errors
// that the update inherits, and that could block a revocation.
[[nodiscard]] inline bool is_only_for_comparing(const kube::Object& copy) {
  return copy.labels().find("tempo-admission.io/only-compare") == "true";
}

}  // namespace tempo_admission::policy
