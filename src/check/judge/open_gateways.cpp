#include "check/judge/open_gateways.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/helm/password_secret.hpp"
#include "tempo_admission/helm/tenants_gateway.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {

constexpr const char* nginx_key = "nginx.conf";

// The file may include the other keys.
std::optional<Diagnostic> check_nginx_config(const kube::Object& config_map,
                                             helm::Passwords passwords) {
  if (!config_map.data().contains(nginx_key)) return std::nullopt;
  std::string config;
  for (const auto& [key, text] : config_map.data().entries())
    config.append(text.string_or_empty()).append("\n");
  return helm::check_gateway(config, passwords);
}

// Most objects need not be parsed.
const Creation* creation_that_says(const Subject& subject, std::string_view word) {
  const auto* const creation = std::get_if<Creation>(&subject.asked);
  return creation != nullptr && creation->object.find(word) != std::string::npos ? creation
                                                                                 : nullptr;
}

}  // namespace

std::vector<std::string> config_maps_beside_tokens(const kube::Object& workload) {
  std::vector<std::string> names;
  bool has_tokens = false;
  for (const auto& [unused, volume] : workload.json()["spec"]["template"]["spec"]["volumes"]) {
    if (volume["secret"]["secretName"].string_or_empty() == helm::tokens_password_secret)
      has_tokens = true;
    if (const auto name = volume["configMap"]["name"].string()) names.emplace_back(*name);
  }
  return has_tokens ? names : std::vector<std::string>();
}

bool is_open_gateway(const kube::Object& config_map) {
  return check_nginx_config(config_map, helm::Passwords::unknown).has_value();
}

void OpenGateways::add(const Subject& subject) {
  const Creation* const creation = creation_that_says(subject, helm::tokens_password_secret);
  if (creation == nullptr) return;
  kube::JsonReader reader;
  const kube::Object workload(reader.read({creation->object, 0}).value_or(kube::JsonValue()));
  for (auto& name : config_maps_beside_tokens(workload))
    beside_tokens_.emplace(creation->namespace_name, std::move(name));
}

std::optional<policy::Finding> OpenGateways::check(const Subject& subject) const {
  const Creation* const creation = creation_that_says(subject, nginx_key);
  if (creation == nullptr || creation->kind != "ConfigMap") return std::nullopt;
  kube::JsonReader reader;
  const kube::Object object(reader.read({creation->object, 0}).value_or(kube::JsonValue()));
  const bool has_tokens = beside_tokens_.contains({creation->namespace_name, creation->name});
  auto what = check_nginx_config(
      object, has_tokens ? helm::Passwords::of_tokens : helm::Passwords::unknown);
  if (!what) return std::nullopt;
  what->path.clear();
  return policy::Finding{
      .rule = "check", .mode = policy::Mode::enforce, .key = nginx_key, .what = *std::move(what)};
}

}  // namespace tempo_admission::check
