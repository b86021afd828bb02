// What must be known about the Tempo that will read a file: an overrides file or a tempo.yaml.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::tempo {

class ParseCache;

// Returns whether a suppression covers an error. `path` does not include the tenant.
using IsLifted =
    std::function<bool(std::string_view code, std::string_view tenant, std::string_view path)>;

// The Tempo that reads a file, and the limits of our own reading. Defaults are Tempo's own where
// Tempo has the setting.
struct TempoProcess {
  Version version = default_version;
  Fit fit = Fit::exact;
  IsLifted is_lifted = {};        // It is empty if the user's policy lifts nothing.
  bool expand_env = false;        // -config.expand-env
  bool legacy_overrides = false;  // -config.enable-legacy-overrides (3.0)
  // Keys of extensions that this build of Tempo registers beside a tenant's own fields (3.0).
  std::vector<std::string> extensions;
  // The rest is counted. Warnings are dropped first; errors are dropped only beyond 1,000.
  std::size_t max_diagnostics = 100;
  yaml::Limits yaml;
  ParseCache* cache = nullptr;  // not owned; null: the file is parsed for this reading alone

  // Returns whether the policy lifts an error with this code. A recorded release keeps all errors.
  [[nodiscard]] bool lifts(std::string_view code, std::string_view tenant,
                           std::string_view path) const {
    return fit >= Fit::unknown && is_lifted && is_lifted(code, tenant, path);
  }
};

// For an overrides file, which also depends on these settings of tempo.yaml.
struct OverridesSettings : TempoProcess {
  int replication_factor = 1;  // of the ingester ring; affects tenant_shard_size on 2.x
  // Names in distributor.forwarders of this Tempo; empty: unknown, not checked.
  std::vector<std::string> forwarders = {};
  bool was_gzipped = false;     // Tempo gets the file as gzip, under a name that ends in .gz
  bool is_multitenant = false;  // It is read only by the checks of the defaults in tempo.yaml.
};

// For a tempo.yaml.
struct ConfigSettings : TempoProcess {
  // -target of each workload; it wins over the file's `target`. Empty: none is known.
  std::vector<std::string> targets = {};
  // The file belongs to the chart that runs each component with a -target of its own.
  bool is_distributed = false;
  // The version that reads the file now: defaults that differ from it are findings.
  std::optional<Version> upgraded_from = {};
  // All that read the file, whatever their image and flags. Empty: none is known.
  std::vector<TempoContainer> containers = {};
  bool keeps_defaults = false;  // ConfigContents::defaults is wanted
  // Paths, in those containers, of overrides files that are known to be empty.
  std::vector<std::string> files_without_tenants = {};
};

}  // namespace tempo_admission::tempo
