// Real Tempos 2.6.1, 2.10.8 and 3.0.3 in an empty network namespace, with files that they load,
// each with and without its fix. A record has the arguments of each process and what was seen: the
// listening ports, the answer to a trace, the requests that reached a Prometheus or S3 of our own.
// The receivers' fields in the other releases were read from their source.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tempo/recorded.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo::config_running_test {
namespace {

using nlohmann::json;

const std::vector<json>& records() {
  static const auto lines = recorded_lines("config_running.jsonl.gz");
  return lines;
}

std::string name_of(const json& record) {
  return record.at("version").get<std::string>() + ' ' + record.at("name").get<std::string>();
}

auto judged(const json& record, const std::vector<ExposedPort>& ports = {}) {
  ConfigSettings settings;
  settings.version = parse_version(record.at("version").get<std::string>())->version;
  for (const json& arguments : record.at("processes")) {
    const TempoContainer container{"tempo", arguments.get<std::vector<std::string>>(), 1, ports};
    settings.expand_env = container.enables("config.expand-env");
    if (const auto target = container.value_of("target"); !target.empty())
      settings.targets.emplace_back(target);
    settings.containers.push_back(container);
  }
  return judge_config(record.at("file").get<std::string>(), settings);
}

bool has(const Diagnostics& found, const FindingInfo& info) {
  return std::ranges::count(found, info.code, &Diagnostic::code) > 0;
}

TEST(RunningTempo, ExitsExactlyWhereThereIsAnError) {
  for (const json& record : records()) {
    const auto result = judged(record);
    EXPECT_EQ(result.tempo_accepts, true) << name_of(record);
    // Flux may replace a reference, so that is a warning even where Tempo exits on it.
    if (has(result.diagnostics, code::config_unexpanded_env)) continue;
    EXPECT_EQ(result.tempo_runs, record.at("starts").get<bool>()) << name_of(record);
  }
  EXPECT_GT(records().size(), 250U);
}

TEST(RunningTempo, ListensWhereAServiceGetsNoFinding) {
  for (const json& record : records()) {
    // In these two, the file does not show plainly where the receiver listens.
    const std::string name = record.at("name");
    if (name == "receivers/path-as-key" || name == "variable/in-receiver-expanded") continue;
    if (!record.contains("listens")) continue;
    const auto open = record.at("listens").at("all").get<std::set<int>>();
    auto ports = record.at("listens").at("loopback").get<std::set<int>>();
    ports.insert({80, 3100, 3200, 4317, 4318});
    for (const int port : ports) {
      const auto found = judged(record, {{port, "the Service"}}).diagnostics;
      const auto names_port = [&](const Diagnostic& what) {
        return what.message.find("the Service") != std::string::npos;
      };
      // Without protocols or with an empty endpoint, one finding is about all ports.
      if (std::ranges::none_of(found, names_port) && has(found, code::config_unreachable_receiver))
        continue;
      EXPECT_EQ(std::ranges::any_of(found, names_port), !open.contains(port))
          << name_of(record) << ' ' << port;
    }
  }
}

struct Symptom {
  const char* name;
  json healthy;
  const FindingInfo* finding;
};

TEST(RunningTempo, ShowsASymptomExactlyWhereItsFindingIs) {
  const std::vector<Symptom> symptoms = {{"write", 200, &code::config_broken_ring},
                                         {"writes_metrics", true, &code::config_idle_generator},
                                         {"metrics_query", 200, &code::config_metrics_window},
                                         {"sends_reference", false, &code::config_unexpanded_env},
                                         {"nanoseconds", false, &code::config_bare_duration}};
  for (const auto& [name, healthy, finding] : symptoms) {
    std::set<bool> seen;
    for (const json& record : records()) {
      // It takes the overrides file to find that no tenant has processors.
      if (!record.contains(name) || record.at("name") == "generator/no-processors-no-tenants")
        continue;
      seen.insert(record.at(name) == healthy);
      EXPECT_EQ(has(judged(record).diagnostics, *finding), record.at(name) != healthy)
          << name_of(record);
    }
    EXPECT_EQ(seen.size(), 2U) << name;
  }
}

TEST(RunningTempo, FailsWhereARingOrAMetricsWindowIsAnOutage) {
  std::set<std::string> outages;
  for (const json& record : records())
    for (const auto& [request, finding] : {std::pair("write", code::config_broken_ring.code),
                                           {"metrics_query", code::config_metrics_window.code}}) {
      if (!record.contains(request)) continue;
      const auto is_outage = [&, code = finding](const Diagnostic& problem) {
        return problem.code == code && problem.impact == Impact::outage;
      };
      const bool fails = record.at(request) != 200;
      EXPECT_EQ(std::ranges::any_of(judged(record).diagnostics, is_outage), fails)
          << name_of(record);
      if (fails) outages.emplace(finding);
    }
  EXPECT_EQ(outages.size(), 2U);
}

TEST(ReceiverFields, AreThoseOfEachReleasesSource) {
  const auto fields = recorded_lines("receiver_fields.jsonl.gz");
  for (const json& field : fields) {
    json file;
    json* at = &file["distributor"]["receivers"];
    const std::string path = field.at("path");
    for (const auto name : names_in_path(path)) at = &(*at)[std::string(name)];
    for (const auto& [release, is_known] : field.at("releases").items()) {
      if (path == "jaeger") continue;  // before 2.9.3, it must not be empty
      ConfigSettings settings;
      settings.version = parse_version(release)->version;
      EXPECT_EQ(judge_config(file.dump(), settings).tempo_runs, is_known.get<bool>())
          << path << ' ' << release;
    }
  }
  EXPECT_GT(fields.size(), 400U);
}

}  // namespace
}  // namespace tempo_admission::tempo::config_running_test
