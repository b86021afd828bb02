// A tempo.yaml as YAML, before any field is decoded. It is the same for all versions.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "tempo/config/config_text.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Borrows the text. With `max_diagnostics` at 0, only the first reason for each verdict is worded.
struct ConfigDocument {
  ConfigDocument(std::string_view written, const ConfigSettings& settings);

  std::string_view text;
  Report report;  // what expansion and the parser have found
  ConfigText expanded;
  yaml::GoDocument tree;
  std::vector<yaml::GoNode> leaving;  // strings whose references may change other values
};

// From the cache of the settings, if they have one. They must have an effort.
[[nodiscard]] std::shared_ptr<const ConfigDocument> parse_config(std::string_view text,
                                                                 const ConfigSettings& settings);

}  // namespace tempo_admission::tempo
