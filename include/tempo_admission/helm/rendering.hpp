// What the rendering of Helm values is told, and what it gives.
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
  Release release;  // without a chart, the caller's counts
  yaml::Value merged = {};
  std::string root = {};    // their path, if they are written in one place: "spec.values."
  Position start = {1, 1};  // of the release, for what no value says
  bool is_secret = false;
  std::optional<Position> ignored_document = {};  // where Helm 3 stops reading a layer
};

// Whether a version of Tempo ("2.9.0") has this field in tempo.yaml. A block is not a field.
using HasField = bool (*)(std::string_view path, std::string_view version);
// Whether that field takes a value of this kind.
using FieldTakes = bool (*)(std::string_view path, yaml::NodeKind kind, std::string_view version);

struct Settings {
  ChartVersion chart = {};      // used where no file says which it is
  std::string upgrade_to = {};  // "3.0": tempo.yaml is that of the newest chart for this Tempo
  // Whether a field of a tenant ("ingestion.rate_limit_bytes") takes strings.
  bool (*takes_text)(std::string_view field) = nullptr;
  HasField has_field = [](std::string_view, std::string_view) { return false; };
  FieldTakes field_takes = [](std::string_view, yaml::NodeKind, std::string_view) { return true; };
  bool is_search = false;      // nobody named the values, so they need not declare anything
  std::string image_tag = {};  // that the user says it runs, whatever the values say
};

struct TenantFiles {
  std::vector<TenantFile> files;
  // The empty overrides file that a chart renders if the values do not mention tenants.
  std::optional<TenantFile> unwritten_overrides;
  std::vector<PossibleConfigs> configs;
  std::vector<TenantFile> gateways;
  std::vector<ExtraObject> objects;
  std::vector<UnreadValue> unread;
  std::vector<std::string> assumed;  // "tempo-distributed >=1.33", where nobody says the version
  bool has_tenants_chart = false;    // some of the values are for tempo-tenants

  // The tempo.yaml of the newest release that the chart may have. There must be one.
  [[nodiscard]] const TenantFile& newest_config() const { return configs.back().back(); }
  [[nodiscard]] bool is_only_tenants_chart() const { return has_tenants_chart && configs.empty(); }
};

}  // namespace tempo_admission::helm
