// The ways in which tools refer to a chart and its values, as rows of one table, and the objects
// that name charts. Reads one document and knows nothing of other files.
#pragma once

#include <string>

#include "discovery/object.hpp"

namespace tempo_admission::discovery {

// Whether they have a setting that only Tempo's charts have, also below the name of a subchart.
[[nodiscard]] bool has_tempo_values(const yaml::Value& values);
// The same for a mapping, or for a string that holds one.
[[nodiscard]] bool holds_tempo_values(const yaml::Value& value, helm::Packing packing,
                                      Documents& documents);

// Whether the chart is one of Tempo's, or has one of them as a subchart.
[[nodiscard]] bool installs_tempo(std::string_view chart);

// `name` is what Helm is given: "grafana/tempo", "oci://host/tempo:1.24.4" or "./chart".
void set_chart_name(const std::string& name, ReleaseReference& release);

// Adds the releases and chart sources of a document.
void add_references(const Object& object, Documents& documents, Declarations& declared);

}  // namespace tempo_admission::discovery
