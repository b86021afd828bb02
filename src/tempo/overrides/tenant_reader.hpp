// Has each tenant of a file decoded, and checks it as a whole: its format, and what it lacks.
#pragma once

#include "tempo/findings/report.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Sets `tenants`, `hides_tenants` and `is_complete` of the judgement. `root` is a mapping; the
// settings must have an effort. Tenant::block extends to the end of the file.
void read_tenants(yaml::GoNode root, const OverridesSettings& settings, Report& report,
                  OverridesJudgement& judgement);

}  // namespace tempo_admission::tempo
