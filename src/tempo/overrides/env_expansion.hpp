// What environment expansion does to a per-tenant overrides file: Tempo expands the text that
// go-yaml v3 writes, before v2 reads it. Knows nothing of fields.
#pragma once

#include <string_view>
#include <vector>

#include "tempo/env/env_findings.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

struct EnvExpansion {
  std::vector<EnvProblem> problems;
  // Where the environment, or syntax in an argument, could change the rest of the file: nothing
  // that was read of it is certain.
  bool may_change_structure = false;
};

// Puts what expansion makes of the strings into the document: escapes are applied, but for that of
// a literal "$${"; strings with a reference stay as they are and are marked. `text` is the one that
// the document was read from.
[[nodiscard]] EnvExpansion expand_env(yaml::GoDocument& document, std::string_view text,
                                      Effort& effort);

}  // namespace tempo_admission::tempo
