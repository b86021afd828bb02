#include "tempo_admission/kube/managed_fields.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

std::vector<FieldManager> find_field_managers(const Object& object, FieldPath path) {
  // Bounds the size of the result. Real objects rarely have this many managers, because the API
  // server keeps at most ten for Update operations.
  constexpr std::size_t max_managers = 32;
  std::vector<FieldManager> managers;
  for (const auto& [index, entry] : object.metadata()["managedFields"]) {
    JsonValue fields = entry["fieldsV1"];
    for (const std::string_view name : path) fields = fields["f:" + std::string(name)];
    if (!fields.is(JsonType::object)) continue;
    managers.push_back({entry["manager"].string_or_empty(), entry["operation"].string_or_empty(),
                        parse_rfc3339(entry["time"].string_or_empty())});
    if (managers.size() == max_managers) break;
  }
  return managers;
}

std::optional<std::chrono::sys_seconds> last_write_time_of(const Object& object, FieldPath path) {
  std::optional<std::chrono::sys_seconds> last;
  for (const FieldManager& manager : find_field_managers(object, path))
    last = std::max(last, manager.time);
  return last;
}

}  // namespace tempo_admission::kube
