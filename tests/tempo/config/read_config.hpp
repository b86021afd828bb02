// Reads a tempo.yaml with the strict reader, for tests of its parts.
#pragma once

#include <string>
#include <string_view>

#include "tempo/config/config_values.hpp"
#include "tempo/config/decoded_config.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

struct ReadConfig {
  explicit ReadConfig(std::string_view text, Version version = Version::v3_0)
      : document(yaml::read_as_go_v2(text)), values(version, {}, false) {
    Effort effort(1'000'000);
    ConfigSettings settings;
    settings.version = version;
    settings.yaml.effort = &effort;
    const auto config = decode_config(document.root(), {}, settings);
    values = ConfigValues(version, config.stored, config.has_legacy_overrides);
    faults = config.faults;
  }
  // A line for each.
  [[nodiscard]] std::string fault_paths() const {
    std::string all;
    for (const auto& fault : faults) all += fault.path + "\n";
    return all;
  }

  yaml::GoDocument document;
  ConfigValues values;
  std::vector<ConfigFault> faults;
};

}  // namespace tempo_admission::tempo
