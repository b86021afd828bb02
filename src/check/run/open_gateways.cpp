#include "check/run/open_gateways.hpp"

#include <string_view>
#include "check/run/source_map.hpp"
#include "tempo_admission/helm/password_secret.hpp"
#include "tempo_admission/helm/tenants_gateway.hpp"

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

CheckResult empty_result(const std::string& name, const std::string& namespace_name,
                         std::uint32_t line) {
  CheckResult result;
  result.line = line;
  result.kind = "ConfigMap";
  result.namespace_name = namespace_name;
  result.name = name;
  return result;
}

}  // namespace

CheckResult result_of_open_gateway(const helm::TenantFile& gateway,
                                   const std::string& namespace_name, const LineIndex& lines) {
  CheckResult result = empty_result(gateway.path, namespace_name, gateway.position.line);
  const Subject none;
  result.findings.push_back(SourceMap(none, lines)
                                .in_file({.rule = "check",
                                          .mode = policy::Mode::enforce,
                                          .key = {},
                                          .what = gateway.changes.front()}));
  result.allowed = !policy::denies(result.findings.back().finding);
  return result;
}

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

void OpenGateways::judge(const Subject& subject, const LineIndex& file,
                         std::optional<CheckResult>& result) const {
  const Creation* const creation = creation_that_says(subject, nginx_key);
  if (creation == nullptr || creation->kind != "ConfigMap") return;
  kube::JsonReader reader;
  const kube::Object object(reader.read({creation->object, 0}).value_or(kube::JsonValue()));
  const bool has_tokens = beside_tokens_.contains({creation->namespace_name, creation->name});
  auto what = check_nginx_config(
      object, has_tokens ? helm::Passwords::of_tokens : helm::Passwords::unknown);
  if (!what) return;
  if (!result) result = empty_result(creation->name, creation->namespace_name, subject.line);
  what->path.clear();
  result->allowed = false;
  result->findings.push_back(SourceMap(subject, file)
                                 .locate({.rule = "check",
                                          .mode = policy::Mode::enforce,
                                          .key = nginx_key,
                                          .what = *std::move(what)},
                                         {}));
}

}  // namespace tempo_admission::check
