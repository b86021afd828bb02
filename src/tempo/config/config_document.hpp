// A tempo.yaml parsed as YAML, before any field is decoded. This step is the same for all versions.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "tempo/config/config_text.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// A parsed tempo.yaml. `raw_text` must outlive it. If `settings.max_diagnostics` is 0, messages are
// built only for the first errors that show whether Tempo loads and runs the file.
struct ConfigDocument {
  ConfigDocument(std::string_view raw_text, const ConfigSettings& settings);

  std::string_view text;
  Report report;  // the findings from variable expansion and parsing
  ConfigText expanded;
  yaml::GoDocument tree;
  std::vector<yaml::GoNode> leaving;  // strings whose variables may also change other YAML values
};

// Parses the file, or takes it from `settings.cache` if that is set. `settings.yaml.effort`, the
// CPU budget, must be set.
[[nodiscard]] std::shared_ptr<const ConfigDocument> parse_config(std::string_view text,
                                                                 const ConfigSettings& settings);

}  // namespace tempo_admission::tempo
