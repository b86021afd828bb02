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
    ConfigTypes types;
    Effort effort(1'000'000);
    Decoding decoding(effort);
    StrictReader reader(config_fields(), version, types, decoding);
    reader.read_root(config_fields().root(), config_type(), document.root());
    values = ConfigValues(version, reader.stored(), types.has_legacy_overrides());
    faults = decoding.take_faults();
  }
  // A line for each: kind as a number, path.
  [[nodiscard]] std::string fault_paths() const {
    std::string all;
    for (const auto& fault : faults) all += fault.path + "\n";
    return all;
  }

  yaml::GoDocument document;
  ConfigValues values;
  std::vector<Fault> faults;
};

}  // namespace tempo_admission::tempo
