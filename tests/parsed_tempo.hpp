// The files and flags of one Tempo, for tables in tests.
#pragma once

#include <string>
#include <vector>
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission {

struct WrittenTempo {
  std::string config = {};
  std::string tenants = {};  // the entries of `overrides`, in flow style
  std::vector<std::vector<std::string>> arguments = {};  // of each container
  tempo::Version version = tempo::Version::v2_10;
};

// Variables are expanded.
struct ParsedTempo {
  explicit ParsedTempo(const WrittenTempo& written) : text("overrides: {" + written.tenants + '}') {
    process.version = written.version;
    process.expand_env = true;
    config = tempo::config_contents(written.config, {process});
    overrides = tempo::judge_overrides(text, {process});
    for (const auto& arguments : written.arguments) containers.push_back({"tempo", arguments});
  }

  [[nodiscard]] tempo::ConfigSources sources() const {
    return {.version = process.version,
            .layers = {make_config_layer(config)},
            .containers = containers,
            .overrides = &overrides};
  }

  std::string text;
  tempo::TempoProcess process;
  tempo::ConfigContents config;
  tempo::OverridesJudgement overrides;
  std::vector<TempoContainer> containers;
};

}  // namespace tempo_admission
