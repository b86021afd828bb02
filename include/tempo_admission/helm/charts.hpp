// Which values of Tempo's charts end in which file, by chart and version: one row for each. Knows
// nothing of how values are written.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

enum class Meaning : std::uint8_t {
  file,                // a template of the whole overrides.yaml
  tenants,             // `overrides:` in overrides.yaml
  config,              // `overrides:` in tempo.yaml
  declared,            // the tenants that the provisioner creates
  part,                // of tempo.yaml, which the chart merges over its own
  template_of_config,  // the text of tempo.yaml, below that part
};

[[nodiscard]] constexpr bool holds_tenants(Meaning meaning) {
  return meaning == Meaning::file || meaning == Meaning::tenants || meaning == Meaning::declared;
}

struct ChartKey {
  std::string_view charts;  // name and versions, as kube::parse_chart_range() reads them
  std::string_view holder;  // the key of the mapping that holds it; "": the values of the chart
  std::string_view key;
  Meaning meaning = Meaning::tenants;
};

// Sources: configmap-runtime.yaml, configmap-tempo.yaml and _helpers.tpl of the charts; helm-charts
// pull requests 3236 (1.15.2) and 3564 (1.33 and 1.19); UPGRADE.md of the community's chart (3.0).
inline constexpr std::array<ChartKey, 13> chart_keys = {{
    {"tempo-distributed <1.15.2", "", "overrides", Meaning::file},
    {"tempo-distributed >=1.15.2 <1.33", "", "overrides", Meaning::tenants},
    {"tempo-distributed <1.33", "", "global_overrides", Meaning::config},
    {"tempo-distributed >=1.33", "", "per_tenant_overrides", Meaning::tenants},
    {"tempo-distributed >=1.33", "", "overrides", Meaning::config},
    {"tempo <1.19", "tempo", "overrides", Meaning::tenants},
    {"tempo <1.19", "tempo", "global_overrides", Meaning::config},
    {"tempo >=1.19", "tempo", "per_tenant_overrides", Meaning::tenants},
    {"tempo >=1.19", "tempo", "overrides", Meaning::config},
    {"tempo-distributed >=1.32.6 <3", "provisioner", "additionalTenants", Meaning::declared},
    {"tempo-distributed", "tempo", "structuredConfig", Meaning::part},
    {"tempo-distributed", "", "config", Meaning::template_of_config},
    {"tempo", "", "config", Meaning::template_of_config},
}};

// Our own chart. It is in the table without rows, and has no label.
inline constexpr std::string_view tenants_chart = "tempo-tenants";

// The name without path, address, and version of an archive: "tempo" of
// "https://example.com/charts/tempo-1.23.0.tgz".
[[nodiscard]] std::string_view base_name(std::string_view chart);
[[nodiscard]] bool is_in_table(std::string_view name);

// "tempo-distributed-1.61.3": the newest known release that Helm would install, or else the version
// that the constraint starts at, such as 1.4.0 of "~1.4". It ends in `or_later` if Helm would
// prefer a release that is not known here. nullopt if the chart is not in the table, or there is
// neither.
inline constexpr std::string_view or_later = "+or-later";
[[nodiscard]] std::optional<std::string> label_of(const ChartVersion& chart);

// The same label, unless the release is older than all records, or its repository lacks it.
[[nodiscard]] std::optional<std::string> chosen_release(const ChartVersion& chart);

// Whether Helm would surely install a release whose files were read.
[[nodiscard]] bool is_recorded(const ChartVersion& chart);

// Returns whether Helm would install a major version that is newer than all records.
[[nodiscard]] bool is_of_unknown_major(const ChartVersion& chart);

// The hint for values whose chart writes what the Tempo `minor` ("3.0") refuses; empty without a
// chart.
[[nodiscard]] std::string advice_on_chart(std::string_view name, std::string_view minor);

// The row for a key below `holder` in this chart; null if this version does not read it there.
[[nodiscard]] const ChartKey* find_key(std::string_view label, std::string_view holder,
                                       std::string_view key);

// Whether a file that was given as values is a tempo.yaml: it has settings that no chart reads at
// their place, and nothing that only a chart has.
[[nodiscard]] bool is_tempo_config(const yaml::Value& values);

// Whether the values have several keys that only Tempo's other chart reads, and none that only the
// chart `name` reads.
[[nodiscard]] bool fits_other_chart(const yaml::Value& values, std::string_view name);

// Returns whether the values set the retention or the volume of the chart `tempo`, and that chart
// reads at least a third of the keys that only one of Tempo's charts reads.
[[nodiscard]] bool leans_to_single_binary(const yaml::Value& values);

// Whether it is one of the three lists of tempo-tenants or its short form, perhaps misspelt.
[[nodiscard]] bool is_declared_list(const yaml::Member& member);
[[nodiscard]] bool has_short_form(const yaml::Value& values);
[[nodiscard]] bool declares_something(const yaml::Value& values);
// Whether they declare access to traces, which the values of no other chart do.
[[nodiscard]] bool has_declaration(const yaml::Value& values);
// Whether they declare something, and have no key but the chart's.
[[nodiscard]] bool has_form_of_declaration(const yaml::Value& values);

// Whether values of tempo-distributed name the Secret with the passwords of declared tokens.
[[nodiscard]] bool names_tokens_passwords(const yaml::Value& values);

// Grafana's former repository gets no more releases, so Helm installs its last one.
[[nodiscard]] bool is_unpinned_in_former_repository(const ChartVersion& chart);

// Returns whether one of Tempo's charts comes from the repository that still gets releases, without
// a version. Helm installs the newest release, which may have been another at the last
// installation.
[[nodiscard]] bool is_unpinned_in_current_repository(const ChartVersion& chart);

}  // namespace tempo_admission::helm
