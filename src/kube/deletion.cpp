#include "tempo_admission/kube/deletion.hpp"

#include <array>
#include <cstddef>
#include <initializer_list>
#include <set>
#include <string_view>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {
namespace {

JsonValue owners_of(const Object& object) {
  return object.metadata()["ownerReferences"];
}

// What the garbage collector looks an owner up by: if one of these changes, it finds another
// object, or none. The version of the group is not among them.
using OwnerIdentity = std::array<std::string_view, 4>;

OwnerIdentity identity_of(JsonValue owner) {
  const auto version = owner["apiVersion"].string_or_empty();
  const auto slash = version.find('/');
  return {slash == std::string_view::npos ? "" : version.substr(0, slash),
          owner["kind"].string_or_empty(), owner["name"].string_or_empty(),
          owner["uid"].string_or_empty()};
}

using IgnoredKeys = std::initializer_list<std::string_view>;

bool is_same_json(JsonValue one, JsonValue other);

bool has_same_sequence(JsonValue one, JsonValue other) {
  auto next = other.begin();
  for (const auto& [key, value] : one) {
    if (next == other.end() || (*next).key != key || !is_same_json(value, (*next).value))
      return false;
    ++next;
  }
  return next == other.end();
}

// Looking up a key takes linear time, so large objects must have their keys in the same order. The
// API server writes both objects of a review that way.
bool has_same_members(JsonValue one, JsonValue other, IgnoredKeys ignored = {}) {
  constexpr std::size_t max_unordered = 24;
  if (one.size_hint() > max_unordered || other.size_hint() > max_unordered)
    return has_same_sequence(one, other);
  if (duplicate_key(one)) return false;
  std::size_t unmatched = 0;
  for (const auto& [key, value] : other)
    if (!is_one_of(key, ignored)) ++unmatched;
  for (const auto& [key, value] : one) {
    if (is_one_of(key, ignored)) continue;
    if (!is_same_json(value, other[key])) return false;
    --unmatched;
  }
  return unmatched == 0;
}

// The reader has bounded the depth.
bool is_same_json(JsonValue one, JsonValue other) {
  if (one.type() != other.type()) return false;
  if (one.is(JsonType::object)) return has_same_members(one, other);
  if (one.is(JsonType::array)) return has_same_sequence(one, other);
  return one.string() == other.string() && one.boolean() == other.boolean() &&
         one.integer() == other.integer() && one.number() == other.number();
}

}  // namespace

bool gains_owner(const AdmissionRequest& request) {
  if (request.operation != Operation::update) return false;
  const auto owners = owners_of(request.object);
  if (!owners.is(JsonType::array)) return false;
  std::set<OwnerIdentity> stored;
  for (const auto& [index, owner] : owners_of(request.old_object))
    stored.insert(identity_of(owner));
  for (const auto& [index, owner] : owners)
    if (!stored.contains(identity_of(owner))) return true;
  return false;
}

// The API server writes the last three of the ignored keys itself.
bool only_serves_deletion(const AdmissionRequest& request) {
  if (request.operation != Operation::update) return false;
  const JsonValue before = request.old_object.metadata();
  const JsonValue after = request.object.metadata();
  const auto changes = [&](std::string_view list) {
    return !has_same_sequence(before[list], after[list]);
  };
  return (changes("finalizers") || changes("ownerReferences")) &&
         has_same_members(
             before, after,
             {"finalizers", "ownerReferences", "managedFields", "resourceVersion", "generation"}) &&
         has_same_members(request.old_object.json(), request.object.json(), {"metadata"}) &&
         !gains_owner(request);
}

}  // namespace tempo_admission::kube
