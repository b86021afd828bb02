// The fields of both files as trees, with what Tempo's decoder takes for each: for those who
// describe them to others. Knows nothing of any schema language. Pure: any thread may call these.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

struct FieldNode {
  // What a value may be, beside null. scalar: text, which may look like a number or a boolean.
  enum class Takes : std::uint8_t { anything, boolean, number, scalar, list, map, block };

  std::string name;  // empty: the tree itself
  Takes takes = Takes::anything;
  std::string default_value = {};         // as YAML; empty if there is none
  std::vector<FieldNode> children = {};   // of a block; of the items of a list
  std::vector<FieldNode> old_forms = {};  // of a block that may also be written in other ways
};

// The limits of one tenant, with the flat format in `old_forms` where the version has it.
[[nodiscard]] FieldNode tenant_field_tree(Version version);
// A whole tempo.yaml.
[[nodiscard]] FieldNode config_field_tree(Version version);

// The path of a finding up to the first name that no Tempo has or had, which becomes "<redacted>":
// it may be part of a value. At the start it may be a tenant, so the path continues after it.
[[nodiscard]] std::string without_unknown_names(std::string_view path);

}  // namespace tempo_admission::tempo
