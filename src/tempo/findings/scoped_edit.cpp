#include "tempo_admission/tempo/scoped_edit.hpp"

#include <vector>

#include "tempo/schema/schema.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"

namespace tempo_admission::tempo {
namespace {

using PathNames = std::vector<std::string_view>;

// What tempo.yaml has beside the limits stays where it is; a tenant has nothing else.
PathNames new_path(std::string_view name, LimitsOf whose) {
  const auto& schema = Schema::compiled_in();
  const auto* flat = schema.legacy().child(name);
  const bool is_section = schema.scoped().child(name) != nullptr;
  if (flat == nullptr && !is_section)
    return whose == LimitsOf::defaults ? PathNames{name} : PathNames();
  auto path = names_in_path(is_section ? name : flat->path);
  if (whose == LimitsOf::defaults) path.insert(path.begin(), "defaults");
  return path;
}

}  // namespace

std::optional<Edit> scoped_edit(const LineIndex& lines, const yaml::BlockLines& blocks,
                                Position key, LimitsOf whose) {
  std::vector<yaml::NestedEntry> entries;
  for (const auto& entry : blocks.entries_below(key.line)) {
    auto path = new_path(yaml::key_on(lines, entry), whose);
    if (path.empty() || yaml::has_reference(lines, entry)) return std::nullopt;
    entries.push_back({entry, std::move(path)});
  }
  return yaml::nest_entries(lines, entries);
}

}  // namespace tempo_admission::tempo
