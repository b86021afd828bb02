// Decodes a YAML tree into Go's structs as go-yaml v2 does in strict mode, against a table of
// fields. Knows nothing of which of Tempo's files it reads, of what the fields mean or of how
// findings are worded.
#pragma once

#include <bitset>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/findings/path.hpp"
#include "tempo/schema/field_table.hpp"
#include "tempo/strict/decoding.hpp"
#include "tempo/strict/destination.hpp"
#include "tempo/strict/types/type_reader.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// For one file. Borrows everything. Not thread-safe.
class StrictReader {
 public:
  StrictReader(const FieldTable& table, Version version, Decoding& decoding)
      : table_(table), version_(version), decoding_(decoding) {}

  // Decodes a file into a new struct with the fields at the top of the table.
  void read_root(yaml::GoNode root);
  // Decodes a value of GoKind::raw into a new struct with these fields, which are below its row.
  void read_raw(const FieldRow& row, Fields fields, yaml::GoNode node, const Path& path);

  // For Destination::read_block(): a mapping's entries as fields of a struct; anything else is of
  // the wrong type.
  void read_as_block(Fields fields, const Slot& slot, yaml::GoNode node, const Path& path);
  // Two structs share the maps of fields with the same names: what was read into the first is in
  // the second, too.
  void share_maps(Fields from, Fields to);

 private:
  using Keys = std::set<std::string>;
  using Names = std::bitset<FieldTable::max_names>;  // that one mapping has set

  struct Entry {
    yaml::GoNode mapping;
    yaml::GoNode key;
    yaml::GoNode value;
    yaml::GoView name;  // of the key
  };
  // A struct that mappings are decoded into.
  struct Block {
    const Slot& slot;
    Fields fields;
    std::vector<Entry> extensions{};  // in its inline map
    std::set<std::string_view> extension_names{};
  };
  // And a map.
  struct Map {
    const Slot& slot;
    Keys* keys = nullptr;  // nullptr if none can come twice
  };

  // Those that return a bool say whether go-yaml stores the value.
  bool read(const Slot& slot, yaml::GoNode node, const Path& path);
  bool read_value(const Slot& slot, yaml::GoNode node, const yaml::GoView& view, const Path& path);
  bool read_by_type(const OwnType& own, const Slot& slot, yaml::GoNode node,
                    const yaml::GoView& view, const Path& path);
  bool read_by_kind(const Slot& slot, yaml::GoNode node, const yaml::GoView& view,
                    const Path& path);
  bool read_key(const GoType& type, const Entry& entry, const Path& path);
  bool read_element(const Slot& slot, yaml::GoNode node, const Path& path);
  void read_list(const Slot& slot, yaml::GoNode node, const Path& path);
  void read_map(const Slot& slot, yaml::GoNode node, const Path& path);
  template <class Into>
  void read_entries(Into& into, yaml::GoNode mapping, const Path& path);
  template <class Into>
  void merge(Into& into, yaml::GoNode value, const Path& path);
  template <class Into>
  void merge_mapping(Into& into, yaml::GoNode mapping, const Path& path);
  void read_entry(Map& map, const Entry& entry, Names& done, const Path& path);
  void read_entry(Block& block, const Entry& entry, Names& done, const Path& path);
  void read_unknown(Block& block, const Entry& entry, const Path& path);

  void ask(ReadOwnType type, Fault::Kind kind, const Slot& slot, yaml::GoNode node,
           const Path& path);
  void leave_open(const GoType& type, yaml::GoNode marked, const Path& path);
  void forget_maps(const FieldRow& row);
  bool refuse(Fault::Kind kind, yaml::GoNode node, const Path& path, const Slot& slot = {});
  void refuse_name(const Block& block, const Entry& entry, const Path& path);

  const FieldTable& table_;
  Version version_;
  Decoding& decoding_;
  OwnTypes own_types_;
  TenantRegexes regexes_;
  // Of the struct that is being read: go-yaml adds to a map that is there already.
  std::map<const FieldRow*, Keys> maps_;
  std::size_t merge_depth_ = 0;
};

}  // namespace tempo_admission::tempo
