// Which field an unknown key was probably meant to be: one that this version has, in the format of
// the file, with the same type, unit and meaning. Rather none than a wrong one. Knows nothing of
// positions or codes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/schema/schema.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// How far a name may be from the one that was meant: by one letter, or by some. The second is
// costly.
enum class Search : std::uint8_t { quick, thorough };

// A key that the version does not know in a mapping of this section. Borrows the document.
struct UnknownKey {
  const FieldSpec& section;  // the scoped root for a key of the tenant itself
  yaml::GoNode mapping;
  yaml::GoEntry entry;
  Version version;
  Format format;  // of the file
  Search search;
  bool is_in_config = false;  // among the default limits of tempo.yaml

  [[nodiscard]] std::string_view name() const { return entry.key.as_string(); }
  [[nodiscard]] bool is_in_tenant() const { return section.name.empty(); }
  // The section in the format of the file.
  [[nodiscard]] const FieldSpec& own_section() const;
  // True if the mapping has this key, or is too large to be searched.
  [[nodiscard]] bool is_taken(std::string_view other) const;
};

struct MeantField {
  const FieldSpec* spec = nullptr;  // in the format of the file; nullptr: nothing is near enough
  bool is_here = false;             // it belongs in the same mapping
  bool is_typo = false;             // else the name is part of a longer one
};

[[nodiscard]] MeantField find_meant_field(const UnknownKey& key);

// The fields with exactly this name that are elsewhere, in the format of the file; a name of the
// other format finds its field in this one.
[[nodiscard]] std::vector<const FieldSpec*> fields_named(const UnknownKey& key);

// True if the field takes a value of this kind; any field takes null.
[[nodiscard]] bool takes_kind_of(const FieldSpec& spec, yaml::GoNode value);

// The field's name as the file's format writes it: "ingestion.rate_limit_bytes", or
// "ingestion_rate_limit_bytes".
[[nodiscard]] std::string_view name_in(Format format, const FieldSpec& spec);

// The key's value under another name, as YAML for the same mapping: "rate_limit_bytes: 5". A long
// or secret value is shown as "...".
[[nodiscard]] std::string renamed_yaml(const UnknownKey& key, const FieldSpec& spec);

}  // namespace tempo_admission::tempo
