// Decodes a YAML tree into Go's structs as go-yaml v2 does in strict mode, against a table of
// fields: what it would refuse is collected, what it would store is kept. Knows nothing of what the
// fields mean or of how findings are worded.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/findings/path.hpp"
#include "tempo/schema/field_table.hpp"
#include "tempo/strict/decoding.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// A value that was stored, or a null that emptied what was there; in the order of go-yaml. Of
// lists and maps only the whole is kept.
struct Stored {
  const FieldRow* row = nullptr;
  yaml::GoNode node;
  bool is_null = false;
};

class StrictReader;

// What the types of a configuration do beyond their kinds.
class TypeReaders {
 public:
  TypeReaders() = default;
  TypeReaders(const TypeReaders&) = delete;
  TypeReaders& operator=(const TypeReaders&) = delete;
  virtual ~TypeReaders() = default;

  enum class Answer : std::uint8_t { by_kind, read };
  // Reads a value of this type, or leaves it to its kind. Faults go to `decoding`. `node` is not
  // one for which go-yaml keeps the old value.
  virtual Answer read(const GoType& type, yaml::GoNode node, const Path& path,
                      Decoding& decoding) = 0;
  // Checks a block whose fields were read without a fault.
  virtual void check(const GoType& type, yaml::GoNode node, const Path& path,
                     Decoding& decoding) = 0;
  // Reads a block whose fields depend on the value; false: the block has the fields of its row.
  virtual bool read_block(StrictReader& reader, const FieldRow& row, yaml::GoNode node,
                          const Path& path) = 0;
  // The type reads a string, whatever its kind is.
  [[nodiscard]] virtual bool takes_string(const GoType& type) const = 0;
  // The block refuses this key, which it has collected in its inline map.
  [[nodiscard]] virtual bool refuses_extension(const GoType& block, std::string_view key) const = 0;
};

// Borrows everything. Not thread-safe.
class StrictReader {
 public:
  StrictReader(const FieldTable& table, Version version, TypeReaders& types, Decoding& decoding)
      : table_(table), version_(version), types_(types), decoding_(decoding) {
    instances_.emplace_back();
  }

  // Decodes the root into a struct with these fields.
  void read_root(Fields fields, const GoType& type, yaml::GoNode root);
  // A mapping's entries as fields of a struct; anything else is of the wrong type.
  void read_as_block(Fields fields, const GoType& type, yaml::GoNode node, const Path& path);

  [[nodiscard]] const std::vector<Stored>& stored() const { return stored_; }
  // Forgets what was stored after the first `count`, and returns it.
  std::vector<Stored> take_stored(std::size_t count);
  void store_again(const std::vector<Stored>& taken);
  // Two structs share the maps of fields with the same names: what was read into the first is in
  // the second, too.
  void share_maps(Fields from, Fields to);
  [[nodiscard]] Decoding& decoding() { return decoding_; }

 private:
  // Keys of the maps of one struct: go-yaml adds to a map that is there already.
  using Instance = std::map<const FieldRow*, std::set<std::string>>;
  // What a block collects beside its fields, merged mappings included.
  struct Block {
    Fields fields;
    const GoType& type;
    const FieldRow* inline_map = nullptr;
    yaml::GoNode mapping{};  // being read
    std::vector<yaml::GoEntry> extensions{};
    std::set<std::string_view> extension_names{};
  };

  struct Target {  // where a value goes
    const FieldRow& row;
    const GoType& type;
    bool is_field = true;  // the field itself, not an item or entry of it
  };

  bool read(const Target& target, yaml::GoNode node, const Path& path);
  bool read_value(const Target& target, yaml::GoNode node, const Path& path);
  bool leave_open(const GoType& type, yaml::GoNode marked, const Path& path);
  bool read_by_kind(const Target& target, yaml::GoNode node, const Path& path);
  bool read_scalar(const GoType& type, yaml::GoNode node, const Path& path);
  bool read_list(const Target& target, yaml::GoNode node, const Path& path);
  bool read_map(const Target& target, yaml::GoNode node, const Path& path);
  void read_map_entries(const Target& target, yaml::GoNode node, const Path& path,
                        std::set<std::string>& keys);
  bool read_map_key(const GoType& map, yaml::GoNode key, const Path& path);
  bool read_block(const Target& target, yaml::GoNode node, const Path& path);
  void read_fields(Block& block, yaml::GoNode node, const Path& path);
  void read_entry(Block& block, const yaml::GoEntry& entry, std::vector<bool>& done,
                  const Path& path);
  void read_extension(Block& block, const yaml::GoEntry& entry, const Path& path);
  void finish_block(Block& block, const Path& path);
  bool read_name(yaml::GoNode key, const Path& path);
  template <class ReadMapping>
  void merge(yaml::GoNode value, const Path& path, const ReadMapping& read_mapping);
  template <class ReadMapping>
  void merge_mapping(yaml::GoNode mapping, const Path& path, const ReadMapping& read_mapping);
  bool wrong_type(const GoType& type, yaml::GoNode node, const Path& path);
  void fault(Fault::Kind kind, yaml::GoNode node, const Path& path);
  void store(const FieldRow& row, yaml::GoNode node);

  const FieldTable& table_;
  Version version_;
  TypeReaders& types_;
  Decoding& decoding_;
  std::vector<Stored> stored_;
  std::vector<Instance> instances_;  // the root, then the items being read
  std::size_t merge_depth_ = 0;
};

}  // namespace tempo_admission::tempo
