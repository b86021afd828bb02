// What go-yaml v2 has decoded into a struct: the last value of each field, through merge keys and
// repeated blocks. Knows nothing of the types of the fields.
#pragma once

#include <string_view>
#include <vector>

#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

class BlockFields {
 public:
  // A node of read_as_go_v2() whose fields were accepted. A null has no fields.
  explicit BlockFields(yaml::GoNode block) : node_(block) { add(block); }

  // The block as it is written; of several that were decoded over each other, the last one.
  [[nodiscard]] yaml::GoNode node() const { return node_; }
  // The last value given; empty if none.
  [[nodiscard]] yaml::GoNode last(std::string_view name) const;
  // Where to report: the same, or the block if the field is not given.
  [[nodiscard]] yaml::GoNode place_of(std::string_view name) const;
  // True if a Go pointer with this name is not nil.
  [[nodiscard]] bool has(std::string_view name) const;
  // Of a string field: "" if it is not given.
  [[nodiscard]] std::string_view text(std::string_view name) const;
  // Of a bool field: false if it is not given.
  [[nodiscard]] bool flag(std::string_view name) const;
  // How many of these string fields are not empty.
  [[nodiscard]] int given(std::initializer_list<std::string_view> names) const;
  // The fields of a block in this block; later ones are decoded over earlier ones.
  [[nodiscard]] BlockFields block(std::string_view name) const;
  // The keys of a map with this name, of all its values.
  [[nodiscard]] std::vector<yaml::GoNode> keys(std::string_view name) const;
  // Its own keys.
  [[nodiscard]] std::vector<yaml::GoNode> keys() const;
  // The same with their values.
  [[nodiscard]] std::vector<yaml::GoEntry> entries() const;

 private:
  struct NamedEntry {
    std::string_view name;
    yaml::GoEntry entry;
  };

  BlockFields() = default;
  void add(yaml::GoNode block);

  yaml::GoNode node_;
  std::vector<NamedEntry> entries_;  // in the order of decoding
};

}  // namespace tempo_admission::tempo
