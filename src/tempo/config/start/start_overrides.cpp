// Overrides of tempo.yaml in the flat format, which Tempo 3.0 loads and does not start with
// (modules/overrides/overrides.go).
#include <string>

#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::string_view block = "overrides";

// The flat limits are those of a tenant, who has a scoped form.
std::string scoped_defaults(yaml::GoNode flat, Effort& effort) {
  const std::string file = "overrides: {defaults: " + flow_text(flat) + "}";
  OverridesSettings settings;
  settings.legacy_overrides = true;
  settings.max_diagnostics = 0;
  settings.yaml.effort = &effort;
  const auto judgement = judge_overrides(file, settings);
  if (judgement.tenants.size() != 1 || judgement.tenants.front().fields.empty()) return {};
  return scoped_form(judgement.tenants.front());
}

}  // namespace

void check_start_overrides(StartReport& report) {
  const auto& reading = report.reading();
  if (!reading.has_disabled_overrides()) return;
  report.note_stop(VersionSet::since(Version::v3_0));
  const auto value = report.written(block);
  const auto scoped = scoped_defaults(value.node, *reading.settings().yaml.effort);
  report.add(code::config_legacy_overrides_disabled, block, value,
             Message{"limits in the legacy format: Tempo " +
                         std::string(to_string(reading.version())) + " would not start with them",
                     scoped.empty() ? "write them below 'overrides.defaults' in the scoped format, "
                                      "in sections such as 'ingestion'"
                                    : "write them in the scoped format:\n" + scoped}
                 .about({scoped.empty() ? "overrides.defaults" : ""}));
}

}  // namespace tempo_admission::tempo
