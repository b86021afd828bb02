// What a type of tempo.yaml says to a value, for the tests of the types.
#pragma once

#include <string>
#include <string_view>

#include "tempo/strict/types/type_reader.hpp"

namespace tempo_admission::tempo {

// "accepted", or the message and the hint: "expected ..., found 'x'; write y". `value` is YAML.
inline std::string said_by(std::string_view go_type, const std::string& value) {
  const std::string text = "v: " + value + "\n";
  const auto document = yaml::read_as_go_v2(text);
  if (document.root().size() != 1) return "not YAML";
  const auto* const type = find_own_type(go_type);
  if (type == nullptr) return "no such type";
  TenantRegexes regexes;
  const auto node = document.root().entry(0).value;
  const auto fault =
      type->read != nullptr ? type->read(node, regexes) : type->check_block(node, regexes);
  if (!fault) return "accepted";
  return fault->message + (fault->hint.empty() ? "" : "; " + fault->hint);
}

}  // namespace tempo_admission::tempo
