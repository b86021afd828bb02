#include "tempo_admission/kube/deletion.hpp"

#include <array>
#include <set>
#include <string_view>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_comparison.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {
namespace {

JsonValue owners_of(const Object& object) {
  return object.metadata()["ownerReferences"];
}

// The API group, kind, name and UID, by which the garbage collector looks up an owner. Changing any
// of them refers to a different owner. The API version is irrelevant.
using OwnerIdentity = std::array<std::string_view, 4>;

OwnerIdentity identity_of(JsonValue owner) {
  const auto version = owner["apiVersion"].string_or_empty();
  const auto slash = version.find('/');
  return {slash == std::string_view::npos ? "" : version.substr(0, slash),
          owner["kind"].string_or_empty(), owner["name"].string_or_empty(),
          owner["uid"].string_or_empty()};
}

}  // namespace

bool adds_owner_reference(const AdmissionRequest& request) {
  if (request.operation != Operation::update) return false;
  const auto owners = owners_of(request.object);
  if (!owners.is(JsonType::array)) return false;
  std::set<OwnerIdentity> stored_owners;
  for (const auto& [index, owner] : owners_of(request.old_object))
    stored_owners.insert(identity_of(owner));
  for (const auto& [index, owner] : owners)
    if (!stored_owners.contains(identity_of(owner))) return true;
  return false;
}

// The comparison ignores managedFields, resourceVersion and generation, because the API server
// changes those fields itself.
bool only_serves_deletion(const AdmissionRequest& request) {
  if (request.operation != Operation::update) return false;
  const JsonValue before = request.old_object.metadata();
  const JsonValue after = request.object.metadata();
  const auto has_changed = [&](std::string_view list) {
    return !have_same_elements_in_order(before[list], after[list]);
  };
  return (has_changed("finalizers") || has_changed("ownerReferences")) &&
         have_same_members(
             before, after,
             {"finalizers", "ownerReferences", "managedFields", "resourceVersion", "generation"}) &&
         have_same_members(request.old_object.json(), request.object.json(), {"metadata"}) &&
         !adds_owner_reference(request);
}

}  // namespace tempo_admission::kube
