// The inputs and the output of rendering Helm values into Tempo's files.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/position.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct ReleaseValues {
  Release release;  // if it has no chart, Settings::chart applies
  yaml::Value merged = {};
  std::string root = {};  // the values' path in their file, e.g. "spec.values."
  // The position of the release itself. It is used for findings that concern no specific value.
  Position start = {1, 1};
  bool is_secret = false;
  // The start of a further YAML document in a values file, which Helm 3 ignores.
  std::optional<Position> ignored_document = {};
};

// Returns whether tempo.yaml has this field in a Tempo version such as "2.9.0". A block of fields
// does not count as a field.
using HasField = bool (*)(std::string_view path, std::string_view version);
// Returns whether a field of tempo.yaml accepts a YAML node of this kind.
using FieldTakes = bool (*)(std::string_view path, yaml::NodeKind kind, std::string_view version);

struct Settings {
  ChartVersion chart = {};        // used if no file specifies the chart
  bool is_chart_guessed = false;  // If true, `chart` is no more certain than any other guess.
  // If set (e.g. "3.0"), tempo.yaml is rendered with the newest chart for that Tempo version.
  std::string upgrade_to = {};
  // Returns whether a tenant field, such as "ingestion.rate_limit_bytes", accepts strings.
  bool (*takes_text)(std::string_view field) = nullptr;
  HasField has_field = [](std::string_view, std::string_view) { return false; };
  FieldTakes field_takes = [](std::string_view, yaml::NodeKind, std::string_view) { return true; };
  // A directory search found the values. Values without tenants are then skipped, not reported.
  bool is_search = false;
  std::string image_tag = {};  // set by the user; overrides the tag in the values
};

struct TenantFiles {
  std::vector<TenantFile> files;
  // The empty overrides file that a chart renders if the values do not mention tenants.
  std::optional<TenantFile> unwritten_overrides;
  std::vector<PossibleConfigs> configs;
  std::vector<TenantFile> gateways;
  std::vector<ExtraObject> objects;
  std::vector<UnreadValue> unread;
  // The ranges of chart versions that were assumed because the values specify no version, such as
  // "tempo-distributed >=1.33".
  std::vector<std::string> assumed;
  bool has_tenants_chart = false;  // some of the values are for tempo-tenants

  // Returns the tempo.yaml of the newest possible chart version. `configs` must not be empty.
  [[nodiscard]] const TenantFile& newest_config() const { return configs.back().back(); }
  [[nodiscard]] bool has_tenants_chart_without_tempo() const {
    return has_tenants_chart && configs.empty();
  }
};

}  // namespace tempo_admission::helm
