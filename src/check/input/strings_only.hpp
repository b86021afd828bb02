// The values of a manifest that Kubernetes wants to be strings: names, data, labels, annotations.
// Knows nothing of rules.
#pragma once

#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::check {

// Replaces each value that is not a string by what was most likely meant: a scalar by its text, a
// mapping or list by "". Returns an error for each, with position and edits in the file, which
// `lines` indexes. A null stays: an API server takes it. `node` is the same object in the file;
// empty if there is none, and positions are unknown. Only looks at Services, ConfigMaps and
// Secrets.
[[nodiscard]] std::vector<Diagnostic> make_strings(yaml::Value& object, const yaml::Node& node,
                                                   const LineIndex& lines);

}  // namespace tempo_admission::check
