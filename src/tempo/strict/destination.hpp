// What the strict reader decodes into: it is told each value that go-yaml would store and each that
// go-yaml would refuse, in go-yaml's order. Knows nothing of how a tree is walked.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "tempo/findings/path.hpp"
#include "tempo/schema/field_table.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Where a value goes.
struct Slot {
  enum class Of : std::uint8_t { field, item, entry };  // the field itself, or its list or map

  const FieldRow* row = nullptr;  // of the field; nullptr at the root
  const GoType* type = nullptr;   // of the value
  Of of = Of::field;
  bool is_in_collection = false;  // inside a list or a map, at any depth
  yaml::GoNode owner = {};        // the key of a field or an entry, the list of an item
};

// One reason for go-yaml to refuse the file.
struct Fault {
  enum class Kind : std::uint8_t {
    unknown_field,
    duplicate_field,
    duplicate_key,  // of a map
    wrong_type,
    refused_block,  // by the type of the block, which checks itself
    wrong_merge,    // "<<" with anything but mappings
    wrong_tag,
    wrong_key,  // a list or a mapping as the key of a map
    cycle,      // an alias inside the value that it refers to
    too_many_aliases,
    too_deep  // a limit of ours: what go-yaml would say is unknown
  };
  Kind kind = Kind::wrong_type;
  yaml::GoNode node;          // the key, of a field or key; else the value
  Slot slot = {};             // of the value; of its block or map, if a key has no field
  Fields fields = {};         // of that block
  yaml::GoNode mapping = {};  // that has the unknown field
  yaml::GoNode value = {};    // of an unknown field
  std::string message = {};   // where the type says what it takes
  std::string hint = {};
  std::string_view quoted_value = {};  // if the message repeats the node
  bool may_be_new_name = false;        // as in ValueFault
  bool is_too_long = false;            // of a wrong type: describe it without reading the value
};

// The finding for a fault that concerns YAML and not a field: Fault::Kind::wrong_merge and those
// after it.
[[nodiscard]] Diagnostic yaml_fault(const Fault& fault, const Path& path);

// A marked string, which nobody can read yet, in a place where it decides on more than a value.
struct Opening {
  yaml::GoNode node;
  bool is_whole_block = false;      // it brings all values of a block, a list or a map
  const FieldRow* block = nullptr;  // if it is the key of a field; nullptr at the root
  yaml::GoNode value = {};          // of that key
};

class StrictReader;

// Arguments are borrowed for the call; nodes and rows may be kept.
class Destination {
 public:
  Destination() = default;
  Destination(const Destination&) = delete;
  Destination& operator=(const Destination&) = delete;
  virtual ~Destination() = default;

  // Called before the value is decoded, so it may yet be refused. A later value replaces an earlier
  // one, except that blocks and maps are added to; a null empties everything below its field.
  virtual void store(const Slot& slot, yaml::GoNode node, const yaml::GoView& view) = 0;
  virtual void refuse(Fault&& fault, const Path& path) = 0;
  // `path` is that of the block that may get any fields.
  virtual void leave_open(const Opening& opening, const Path& path) = 0;

  // Reads a block whose fields depend on its value; false: it has the fields of its row.
  virtual bool read_block(StrictReader& /*reader*/, const Slot& /*slot*/, yaml::GoNode /*node*/,
                          const Path& /*path*/) {
    return false;
  }
  // Asked for each key that is in the block's inline map at its end; false: an unknown field.
  virtual bool take_extension(const GoType& /*block*/, std::string_view /*key*/) { return true; }
};

}  // namespace tempo_admission::tempo
