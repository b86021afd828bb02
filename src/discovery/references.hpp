// The ways in which tools refer to a chart and its values, as rows of one table, and the objects
// that such references name. Reads one document and knows nothing of other files.
#pragma once

#include <cstddef>

#include "discovery/helm_names.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

// Whether they have a setting that only Tempo's charts have, also below the name of a subchart.
[[nodiscard]] bool has_tempo_values(const yaml::Value& values);

// The value of per_tenant_override_config in the text of a tempo.yaml, which need not be valid.
[[nodiscard]] std::string overrides_path_in(std::string_view config);

// Adds the releases, chart sources, entries and image tags of a document to the facts of its file.
// `number` is as Layer::document.
void add_references(const yaml::Value& document, std::size_t number, Texts& texts,
                    FileFacts& facts);

}  // namespace tempo_admission::discovery
