// Real Tempos 2.10.8, 3.0.3 and 3.1.2, started with one odd value at a time that their
// loaders take: what they did not start with is an error here, and nothing else is.
#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <variant>

#include "recorded_text.hpp"
#include "tempo/recorded.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::tempo::config_starts_test {
namespace {

using nlohmann::json;

json to_json(yaml::GoNode node) {
  if (node.kind() == yaml::NodeKind::mapping) {
    json object = json::object();
    for (std::size_t i = 0; i < node.size(); ++i)
      object[std::string(node.entry(i).key.as_string())] = to_json(node.entry(i).value);
    return object;
  }
  if (node.kind() == yaml::NodeKind::sequence) {
    json list = json::array();
    for (std::size_t i = 0; i < node.size(); ++i) list.push_back(to_json(node.item(i)));
    return list;
  }
  const auto scalar = node.value();
  if (const auto* flag = std::get_if<bool>(&scalar)) return *flag;
  if (const auto* number = std::get_if<std::int64_t>(&scalar)) return *number;
  return std::string(node.as_string());
}

// Numbers in lists were recorded as strings.
json value_in(const json& value) {
  if (!value.is_array() || value.front() == "bogus" || !value.front().is_string()) return value;
  json numbers = json::array();
  for (const std::string item : value) numbers.push_back(item == "nan" ? 0.0 : std::stod(item));
  return numbers;
}

// The base with the value at its path.
json with_value(json base, const std::string& path, const json& value) {
  json* at = &base;
  std::istringstream names(path);
  for (std::string name; std::getline(names, name, '.');) at = &(*at)[name];
  *at = value_in(value);
  return base;
}

// `with` has the further settings that make a rule apply. JSON is YAML.
std::string file_with(json base, const json& recorded) {
  const json settings = recorded.value("with", json::object());
  for (const auto& [path, value] : settings.items()) base = with_value(base, path, value);
  return with_value(base, recorded.at("path"), recorded.at("value")).dump();
}

// A file that the recording machine did not have, and a crowd of workers that Tempo did not
// survive there without a word.
bool rests_on_the_machine(const json& recorded) {
  const std::string path = recorded.at("path");
  return path == "overrides.per_tenant_override_config" || path == "server.grpc_server_num_workers";
}

bool does_not_start(const FileResult& judgement) {
  return std::any_of(judgement.diagnostics.begin(), judgement.diagnostics.end(),
                     [](const Diagnostic& d) { return d.tempo_fatal == Fatal::start; });
}

TEST(ConfigStarts, AreTempos) {
  const auto base_text = recorded_text("tempo/data/config_starts_base.yaml.gz");
  const auto document = yaml::read_as_go_v2(base_text);
  const auto base = to_json(document.root());
  std::size_t dead = 0;
  for (const auto& recorded : recorded_lines("config_starts.jsonl.gz")) {
    if (rests_on_the_machine(recorded)) continue;
    ConfigSettings settings;
    settings.version = parse_version(recorded.at("version").get<std::string>())->version;
    const auto text = file_with(base, recorded);
    const auto judgement = judge_config(text, settings);
    const bool starts = recorded.at("result") == "starts";
    dead += starts ? 0 : 1;
    EXPECT_EQ(judgement.tempo_accepts, true) << recorded.dump();
    EXPECT_EQ(judgement.tempo_runs, starts) << recorded.dump();
    EXPECT_EQ(does_not_start(judgement), !starts) << recorded.dump();
  }
  EXPECT_GT(dead, 180U);
}

TEST(ConfigStarts, OfTheBaseItselfSucceed) {
  const auto text = recorded_text("tempo/data/config_starts_base.yaml.gz");
  for (const auto version : known_versions) {
    ConfigSettings settings;
    settings.version = version;
    EXPECT_EQ(judge_config(text, settings).tempo_runs, true);
  }
}

}  // namespace
}  // namespace tempo_admission::tempo::config_starts_test
