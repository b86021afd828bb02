// The findings about manifests, which `check` reports before any rule is asked; declared in the
// files that report them.
#pragma once

#include "tempo_admission/base/finding_info.hpp"

namespace tempo_admission::app {

namespace code {
extern const FindingInfo manifest_unreadable;
extern const FindingInfo manifest_unfinished_fix;
}  // namespace code

[[nodiscard]] FindingList manifest_findings();
[[nodiscard]] FindingList json_conversion_findings();
[[nodiscard]] FindingList strings_only_findings();
[[nodiscard]] FindingList api_refusal_findings();
[[nodiscard]] FindingList scraped_twice_findings();
[[nodiscard]] FindingList release_findings();
[[nodiscard]] FindingList unfinished_fix_findings();

}  // namespace tempo_admission::app
