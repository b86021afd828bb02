#include <algorithm>
#include <array>

#include "policy/model/model.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy_tests.hpp"

namespace tempo_admission::policy {

// A file that embed_text.cmake compiled in, by name; empty if the name is unknown. Valid for the
// life of the program.
std::string_view embedded_text(std::string_view name);

namespace {

constexpr std::array<std::string_view, 3> built_in = {"default", "recommended",
                                                      "scrape-gossip-ring"};

}  // namespace

std::optional<std::string_view> preset(std::string_view name) {
  if (std::find(built_in.begin(), built_in.end(), name) == built_in.end()) return std::nullopt;
  // Stored policies know the default under a second name.
  return embedded_text(name == "recommended" ? "default.yaml" : std::string(name) + ".yaml");
}

std::vector<std::string_view> preset_names() {
  return {built_in.begin(), built_in.end()};
}

const Model& built_in_model() {
  static const Policy policy = load_policy(preset("default").value_or("")).value().policy;
  return policy.model();
}

std::string_view policy_schema() {
  return embedded_text("policy.schema.json");
}

std::string_view policy_tests_schema() {
  return embedded_text("tests.schema.json");
}

}  // namespace tempo_admission::policy
