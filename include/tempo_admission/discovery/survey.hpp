// Finds Tempo installations by following the references between files. A reference can only resolve
// to one of the listed files. These functions are pure and may be called from any thread.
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

// Finds all installations. `files` lists every file, including those without `facts`. `read` is
// called only for referenced files, kustomizations and Terraform files. `namespace_name`, if not
// empty, is the default namespace for rendering Helm releases.
[[nodiscard]] Survey survey(std::span<const FileFacts> facts, std::vector<std::string_view> files,
                            ReadFile read, Rendering rendering = Rendering::off,
                            const std::string& namespace_name = {});

struct ReleasesInValuesFiles {
  std::vector<Installation> installations;  // each has a release, which may be of any chart
  std::vector<std::string> failures;        // "FILE: why it cannot be values"
};

// Finds the Helm releases in files that the user has passed as values. The files must already be in
// `documents`. The plain values files are layered, in their order, into the first release of the
// result. Releases that the other files declare, such as a HelmRelease, follow it.
[[nodiscard]] ReleasesInValuesFiles survey_values(std::span<const std::string> files,
                                                  Documents& documents);

// Returns the names that link Tempo's files to other files, such as the name of a mounted
// ConfigMap. Pass them to may_concern_tempo(), so that those other files are examined too. Names
// that contain "tempo" are omitted, because that filter accepts them anyway.
[[nodiscard]] std::vector<std::string> linking_names(std::span<const FileFacts> facts);

}  // namespace tempo_admission::discovery
