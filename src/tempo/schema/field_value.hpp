// Decodes a field's value as Tempo does: typed, or refused. Knows nothing of the rest of the file.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/schema/schema.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// True if the node is a scalar with a reference to an environment variable that Tempo expands
// (expand_env() has marked it), so that its value is unknown. False if it is empty.
[[nodiscard]] bool has_env_reference(yaml::GoNode node);

// True for a list with such an item.
[[nodiscard]] bool has_open_item(yaml::GoNode list);

// True for a scalar with "${", whether or not Tempo expands it; false if the node is empty.
[[nodiscard]] bool has_env_syntax(yaml::GoNode node);

// Whether an output may repeat this value of the field. The field decides, so every message that
// quotes a value asks here.
[[nodiscard]] bool may_show(const FieldSpec& spec, yaml::GoNode value);

// Where the user wrote it: for an alias, the position of the alias.
[[nodiscard]] Position position_of(yaml::GoNode node);

// The entries of a mapping that was decoded, none of another node: its own, then those that "<<"
// merges, then those of `before`, the mappings that filled the same Go map earlier. This is the
// reverse of the order in which v2 merges: where sources disagree, the first one wins.
[[nodiscard]] std::vector<yaml::GoEntry> entries_of(yaml::GoNode mapping,
                                                    std::span<const yaml::GoNode> before = {});

// For a scalar field or a list of scalars; `node` must not be null. nullopt if Tempo refuses the
// node for this type.
[[nodiscard]] std::optional<FieldValue> read_value(const FieldSpec& spec, yaml::GoNode node);

// One entry of a map field (flags, texts, secrets); null is Go's zero value. nullopt if refused.
[[nodiscard]] std::optional<FieldValue> read_entry(const FieldSpec& spec, yaml::GoNode node);

// A YAML string: plain if every reader reads it as a string, else double-quoted.
[[nodiscard]] std::string quoted_if_needed(std::string_view text);

// {name: http.url, scope: span}
[[nodiscard]] std::string flow_text(yaml::GoNode node);

// A list of strings as a value; its text is joined by ",".
[[nodiscard]] FieldValue list_value(std::vector<std::string> items, Position position);

// A list of mappings as a value: each item as flow text with its fields in the order of the schema,
// so that items are equal if they are to Tempo.
[[nodiscard]] FieldValue blocks_value(const FieldSpec& spec, yaml::GoNode list);

}  // namespace tempo_admission::tempo
