// Follows the references between files to the installations of Tempo. A reference can only lead to
// one of the given files. Knows nothing of how settings are judged. Pure: any thread may call
// these.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::discovery {

// `files` are the names of all files, whether or not they were examined. `read` is asked only for
// those that something refers to, and for kustomizations and Terraform's files. Helm is to
// render a release without a namespace into `namespace_name`, unless that is empty.
[[nodiscard]] Survey survey(std::span<const FileFacts> facts, std::vector<std::string_view> files,
                            ReadFile read, Rendering rendering = Rendering::off,
                            const std::string& namespace_name = {});

struct ValuesSurvey {
  std::vector<Installation> installations;  // each has a release, of whatever chart
  std::vector<std::string> failures;        // "FILE: why it cannot be values"
};

// For files that the user says are values, and that were added to `documents`: the releases that
// they declare, after one that has all other files as its layers, in their order.
[[nodiscard]] ValuesSurvey survey_values(std::span<const std::string> files, Documents& documents);

// Names that link Tempo's files to others and do not say "tempo": may_concern_tempo() does not know
// that a file with such a name in it has to be examined.
[[nodiscard]] std::vector<std::string> linking_names(std::span<const FileFacts> facts);

}  // namespace tempo_admission::discovery
