// Reads metadata.managedFields to find out who wrote a field of an object, and when. Source:
// "Server-Side Apply" in Kubernetes' reference.
#pragma once

#include <chrono>
#include <initializer_list>
#include <optional>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

// One entry of managedFields. Its strings point into the object. A manager is identified by name
// and operation together, because `kubectl apply --server-side` and `kubectl rollout undo` both use
// the name "kubectl".
struct FieldManager {
  std::string_view name;
  std::string_view operation;
  std::optional<std::chrono::sys_seconds> time;  // When this manager last changed any field.

  [[nodiscard]] bool is_same_manager(const FieldManager& other) const {
    return name == other.name && operation == other.operation;
  }
};

using FieldPath = std::initializer_list<std::string_view>;

// Returns the managers that own the field at `path`, or any field below it.
[[nodiscard]] std::vector<FieldManager> find_field_managers(const Object& object, FieldPath path);

// Returns the latest timestamp among the field's managers. The field has not changed since then.
// Returns nullopt if no manager has a timestamp.
[[nodiscard]] std::optional<std::chrono::sys_seconds> last_write_time_of(const Object& object,
                                                                         FieldPath path);

}  // namespace tempo_admission::kube
