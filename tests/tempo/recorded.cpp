#include "tempo/recorded.hpp"

#include <map>
#include <sstream>
#include <string_view>

#include "recorded_text.hpp"

namespace tempo_admission::tempo {
namespace {

std::string decoded_base64(std::string_view text) {
  constexpr std::string_view digits =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string bytes;
  unsigned bits = 0;
  unsigned held = 0;
  for (const char c : text.substr(0, text.find('='))) {
    bits = (bits << 6U) | static_cast<unsigned>(digits.find(c));
    held += 6;
    if (held < 8) continue;
    held -= 8;
    bytes += static_cast<char>((bits >> held) & 0xFFU);
  }
  return bytes;
}

}  // namespace

const std::vector<nlohmann::json>& recorded_lines(std::string_view file) {
  static std::map<std::string, std::vector<nlohmann::json>> files;
  auto& values = files[std::string(file)];
  if (!values.empty()) return values;
  std::istringstream lines(recorded_text("tempo/data/" + std::string(file)));
  for (std::string line; std::getline(lines, line);) values.push_back(nlohmann::json::parse(line));
  return values;
}

std::string verdict_of(const nlohmann::json& recorded, Version version) {
  const auto& verdicts = recorded.at("tempo");
  const auto exact = exact_name(version);
  return verdicts.at(verdicts.contains(exact) ? exact : std::string(to_string(version)));
}

bool counts_as_loaded(const nlohmann::json& recorded, Version version) {
  const std::string verdict = verdict_of(recorded, version);
  return verdict == "accept" || verdict.starts_with("reject: remote write queue");
}

std::string file_of(const nlohmann::json& recorded) {
  if (recorded.contains("yaml")) return recorded.at("yaml");
  return decoded_base64(recorded.at("yaml_base64").get<std::string>());
}

}  // namespace tempo_admission::tempo
