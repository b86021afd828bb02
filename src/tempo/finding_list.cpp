#include "tempo/config/config_findings.hpp"
#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/declared/checks.hpp"
#include "tempo/env/env_findings.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/overrides/file_checks.hpp"
#include "tempo/overrides/tenant_reader.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo {

std::vector<const FindingInfo*> finding_list() {
  std::vector<const FindingInfo*> all;
  for (const auto list : {unknown_field_findings(),
                          wrong_type_findings(),
                          tenant_findings(),
                          validator_findings(),
                          dedicated_column_findings(),
                          fatal_value_findings(),
                          tenant_name_findings(),
                          limit_findings(),
                          generator_findings(),
                          filter_policy_findings(),
                          header_findings(),
                          file_findings(),
                          env_findings(),
                          form_findings(),
                          document_findings(),
                          name_findings(),
                          rule_findings(),
                          secret_findings(),
                          config_fault_findings(),
                          config_file_findings(),
                          config_storage_findings(),
                          config_component_findings(),
                          config_column_findings(),
                          config_release_findings(),
                          config_upgrade_findings(),
                          config_fatal_findings(),
                          config_duration_findings(),
                          start_number_findings(),
                          start_name_findings(),
                          start_pair_findings(),
                          start_overrides_findings(),
                          start_endpoint_findings()})
    all.insert(all.end(), list.begin(), list.end());
  return all;
}

}  // namespace tempo_admission::tempo
