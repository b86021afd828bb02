// Rules about the values of a tempo.yaml that Tempo loads but cannot start with. Each names the
// module that refuses the value: only modules that run are judged, and only values that the file
// writes. Knows nothing of how values are read.
#pragma once

#include <cstdint>
#include <vector>

#include "tempo/config/rules/cache_clients.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {

class StartReport;

inline constexpr auto since_3_1 = VersionSet::since(Version::v3_1);

// Runs every rule. Of a file that Tempo refuses, only what it could read is judged.
void check_config_start(const ConfigReading& reading);

// Reports what a rule finds, once for each null that empties a whole block.
class StartReport {
 public:
  StartReport(const ConfigReading& reading, const StartScene& scene)
      : reading_(reading), scene_(scene) {}

  [[nodiscard]] const ConfigReading& reading() const { return reading_; }
  [[nodiscard]] const StartScene& scene() const { return scene_; }
  // The value as the file writes it, or its null; nowhere if the file does not write it, or writes
  // a reference to an environment variable, or if a flag replaces it.
  [[nodiscard]] ConfigValue written(std::string_view path) const;
  // The first of them that the file writes: where the finding is reported. "" if it writes none,
  // or if a flag replaces either.
  [[nodiscard]] std::string_view first_written(std::string_view first,
                                               std::string_view second) const;
  // For what the file does not write: of the innermost block around it, else of the target, else of
  // the file.
  [[nodiscard]] Position place_for(std::string_view path) const;
  void add(const FindingInfo& code, std::string_view path, const ConfigValue& value,
           const Message& message);
  void add(const FindingInfo& code, const Path& path, yaml::GoNode node, const Message& message);
  // What is about to be reported stops exactly these versions.
  void note_stop(VersionSet versions) {
    if (versions != VersionSet::all()) reading_.report().versions().has_disputed_stop = true;
  }
  // For a rule that holds for these versions. Where they are only some patches of a minor whose
  // patch is not known, the finding is a warning that names them.
  void add_for(VersionSet versions, FindingInfo code, std::string_view path,
               const ConfigValue& value, Message message);

 private:
  const ConfigReading& reading_;
  const StartScene& scene_;
  std::vector<std::uint32_t> nulls_;  // reported
};

// The rules, by subject.
void check_start_numbers(StartReport& report);
void check_start_names(StartReport& report);
void check_start_pairs(StartReport& report);
void check_start_lists(StartReport& report);
void check_start_overrides(StartReport& report);
void check_start_endpoints(StartReport& report);
void check_start_addresses(StartReport& report);
void check_start_clients(StartReport& report);
void check_start_queues(StartReport& report);

// Reports the TLS version and the cipher suites of a client, if these versions do not know them.
void check_tls_names(const ClientBlock& client, Modules modules, VersionSet versions,
                     StartReport& report);

// True for a value that Tempo has a name for in this field ("s3" as a storage backend), so that it
// may be shown.
[[nodiscard]] bool is_known_name(std::string_view path, std::string_view text);

}  // namespace tempo_admission::tempo
