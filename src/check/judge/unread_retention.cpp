#include "check/judge/unread_retention.hpp"

#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/policy/workload_change.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

std::optional<Diagnostic> find_retention_ignored_by_tempo_2(const policy::Policy& policy,
                                                            const policy::Terms& terms,
                                                            const policy::Setup& setup,
                                                            std::string_view config,
                                                            const TempoContainer& container) {
  if (terms.upgraded_from || container.is_scaled_to_zero() ||
      config.find("backend_worker") == std::string_view::npos)
    return std::nullopt;
  const auto chosen_version = policy::choose_config_versions(policy, setup, terms).front();
  if (chosen_version.version >= tempo::Version::v3_0) return std::nullopt;
  policy::Setup container_setup{.texts = {{.bytes = std::string(config)}},
                                .version = chosen_version,
                                .containers = {container}};
  if (const policy::Text* tenants = setup.text(policy::TextFormat::overrides))
    container_setup.texts.push_back(*tenants);
  return policy::check_for_ignored_retention_setting(policy, container_setup,
                                                     code::scan_unread_retention);
}

}  // namespace tempo_admission::check
