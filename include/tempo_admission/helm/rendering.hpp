// What the rendering of Helm values is told, and what it gives.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/values_file.hpp"

namespace tempo_admission::helm {

struct Settings {
  ReadFrom from = ReadFrom::values;
  ChartVersion chart = {};      // used where no file says which it is
  std::string upgrade_to = {};  // "3.0": tempo.yaml is that of the newest chart for this Tempo
  // Whether a field of a tenant ("ingestion.rate_limit_bytes") takes strings.
  std::function<bool(std::string_view field)> takes_text = {};
  std::optional<Release> release = {};  // nullopt: those that the files declare
  bool is_search = false;  // without a `release`, the files may be only some of the values
};

struct TenantFiles {
  std::vector<TenantFile> files;
  std::vector<PossibleConfigs> configs;   // of charts; those of tempo-operator are among `files`
  std::vector<TenantFile> open_gateways;  // without a text: the finding is in `changes`
  std::vector<UnreadValue> unread;
  std::vector<std::string> assumed;  // "tempo-distributed >=1.33", where nobody says the version
  // About the rest of the values, without codes. Errors: values that cannot be read.
  Diagnostics remarks;
};

}  // namespace tempo_admission::helm
