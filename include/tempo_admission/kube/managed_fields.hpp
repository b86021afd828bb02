// Who has written which field of an object, and when, by its metadata.managedFields. Source:
// "Server-Side Apply" in Kubernetes' reference.
#pragma once

#include <chrono>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

// Borrows from the object. `kubectl apply --server-side` and `kubectl rollout undo` differ only in
// their operation.
struct FieldManager {
  std::string_view name;
  std::string_view operation;
  std::optional<std::chrono::sys_seconds> time;  // of its last change of any field

  [[nodiscard]] bool is(const FieldManager& other) const {
    return name == other.name && operation == other.operation;
  }
};

using FieldPath = std::initializer_list<std::string_view>;

// Those that own the field, or something below it.
[[nodiscard]] std::vector<FieldManager> find_field_managers(const Object& object, FieldPath path);

// The field has not changed after this time; nullopt if no manager says when.
[[nodiscard]] std::optional<std::chrono::sys_seconds> last_write_time_of(const Object& object,
                                                                         FieldPath path);

}  // namespace tempo_admission::kube
