// Judges a per-tenant overrides file: whether Tempo would load it, and what users would regret.
// Knows nothing of Kubernetes objects, rules or modes. Pure: any thread may call these.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {

// What was found in one file. Tenant::block points into the file; everything else is owned.
struct OverridesJudgement : FileResult {
  std::vector<Tenant> tenants;  // in the order of the file; only what could be read
  // ${NAME} may provide tenants that are not listed below. Where it may change the whole file, none
  // is listed.
  bool hides_tenants = false;

  // nullptr for no_tenant.
  [[nodiscard]] const Tenant* tenant_of(std::uint32_t index) const {
    return index < tenants.size() ? &tenants[index] : nullptr;
  }
};

// Total: any bytes, bounded work, no exception but std::bad_alloc. `text` must outlive the result.
[[nodiscard]] OverridesJudgement judge_overrides(std::string_view text,
                                                 const OverridesSettings& settings);

// For a Tempo that may be any of several versions: `settings.version`, the newest, or one of
// `others`. The file is read once. A finding that would stop Tempo stays an error only if no
// version runs the file; any other is a warning that names the versions. Unknown where the versions
// differ: tempo_accepts, tempo_runs. Tenants have the fields of all versions.
[[nodiscard]] OverridesJudgement judge_overrides_of_any(std::string_view text,
                                                        const OverridesSettings& settings,
                                                        const std::vector<Version>& others);

using SharedJudgement = std::shared_ptr<const OverridesJudgement>;

// The same, but only once for all who share the cache of the settings. Settings with a cache must
// have an effort.
[[nodiscard]] SharedJudgement shared_judgement(std::string_view text,
                                               const OverridesSettings& settings,
                                               const std::vector<Version>& others);

// For those who want the tenants and no finding: any reading in the cache serves in which this
// version does not refuse the file.
[[nodiscard]] SharedJudgement read_tenants_of(std::string_view text, const TempoProcess& process,
                                              const std::vector<Version>& others);

// The tenant's fields as YAML in the scoped format, ready to paste below `overrides:`. Secret
// values are left for the user to fill in.
[[nodiscard]] std::string scoped_form(const Tenant& tenant);

// True if the field exists in any known version ("ingestion.rate_limit_bytes"); for policies'
// `limits`. Sections are not fields; entries of maps are ("cost_attribution.dimensions.team").
[[nodiscard]] bool is_known_field(std::string_view scoped_path);
// True for a block of fields ("metrics_generator.forwarder").
[[nodiscard]] bool is_known_section(std::string_view scoped_path);
// True for one HTTP header of remote_write_headers: such names have no case.
[[nodiscard]] bool is_header_path(std::string_view scoped_path);
// All scoped paths except those inside lists, in the order of Tempo's structs. Views are valid
// for the life of the program.
[[nodiscard]] std::vector<std::string_view> known_fields();

}  // namespace tempo_admission::tempo
