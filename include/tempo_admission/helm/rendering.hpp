// What the rendering of Helm values is told, and what it gives.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct ReleaseValues {
  Release release;  // without a chart, the caller's counts
  yaml::Value merged = {};
  std::string root = {};  // their path, if they are written in one place: "spec.values."
  bool is_secret = false;
  std::optional<Position> ignored_document = {};  // where Helm 3 stops reading a layer
};

struct AllValues {
  std::deque<ReleaseValues> releases;  // files that no release refers to are one more
  std::vector<yaml::Value> objects;    // none if the caller names the release
  std::vector<UnreadValue> unread;
  Diagnostics errors;  // why strings that should hold values of Tempo's charts cannot be read
};

struct Settings {
  ChartVersion chart = {};      // used where no file says which it is
  std::string upgrade_to = {};  // "3.0": tempo.yaml is that of the newest chart for this Tempo
  // Whether a field of a tenant ("ingestion.rate_limit_bytes") takes strings.
  std::function<bool(std::string_view field)> takes_text = {};
  bool is_search = false;
  bool is_alone = false;  // no release names these values, so they may be only some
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
