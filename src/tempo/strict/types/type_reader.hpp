// The types of Tempo that decode themselves, or check themselves once their fields are
// decoded, found by their Go name. Knows nothing of the fields that have these types, and nothing
// of how findings are reported.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "tempo/schema/field_table.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Why Tempo refuses a value. Neither string quotes a value that can be a secret.
struct ValueFault {
  yaml::GoNode node;                // the value itself, or the part of it that is refused
  std::string message;              // says what is accepted
  std::string hint{};               // may be empty
  std::string_view quoted_value{};  // if the message repeats the node
  bool may_be_new_name = false;  // The field takes one of a few names, and this may be a new one.
};

// `node` is not keeps_old_value(): go-yaml v2 would not ask the type.
// `regexes` is the budget of the file.
using ReadOwnType = std::optional<ValueFault> (*)(yaml::GoNode node, TenantRegexes& regexes);

// A row of the table. A type has one of the functions.
struct OwnType {
  std::string_view go_type;  // as in fields.json, without a leading "*"
  // The type decodes the whole value: the reader of fields calls this and looks no deeper.
  ReadOwnType read = nullptr;
  // A struct that validates itself: the reader of fields decodes its fields, and if they are
  // accepted it calls this with the node that holds them (a mapping, or a null such as `Null`,
  // for which go-yaml v2 does not keep the old value).
  ReadOwnType check_block = nullptr;
  // The rows of one type have all versions between them, and the same kind of function.
  VersionSet versions = VersionSet::all();
};

// The row of a type ("*" in front is ignored); null where go-yaml decodes the type by its kind.
[[nodiscard]] const OwnType* find_own_type(std::string_view go_type,
                                           Version version = default_version);

// find_own_type() in constant time, for the types of Tempo's tables. Any thread may use it.
class OwnTypes {
 public:
  OwnTypes();
  // nullptr also for a type of another table.
  [[nodiscard]] const OwnType* find(const GoType& type, Version version) const {
    constexpr std::less<const GoType*> precedes;
    if (precedes(&type, types_) || !precedes(&type, types_ + own_.size())) return nullptr;
    const OwnType* row = own_[static_cast<std::size_t>(&type - types_)];
    while (row != nullptr && !row->versions.contains(version)) ++row;
    return row;
  }

 private:
  const GoType* types_;
  std::span<const OwnType* const> own_;  // the first row of each of them
};

}  // namespace tempo_admission::tempo
