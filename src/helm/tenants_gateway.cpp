#include "tempo_admission/helm/tenants_gateway.hpp"

#include <optional>
#include <string_view>
#include <utility>

#include <algorithm>
#include <array>
#include <string>
#include "helm/installation.hpp"
#include "helm/tenants_chart.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {
namespace {

// What the snippets of every release have, and one's own lines leave in place.
struct GatewayRule {
  std::string_view snippet;
  std::string_view directive;  // without blanks
};

constexpr std::array<GatewayRule, 3> gateway_rules = {{
    {"serverSnippet", "if($request_refusal"},
    {"serverSnippet", "proxy_set_headerX-Scope-OrgID$request_tenants;"},
    {"httpSnippet", "map$remote_user$token_tenants{"},
}};

// To nginx, a '#' starts a comment only where a word could start.
std::string directives_in(std::string_view config) {
  std::string directives;
  while (!config.empty()) {
    char before = ' ';
    for (const char c : take_line(config)) {
      if (c == '#' && (is_blank_or_break(before) || before == ';')) break;
      if (!is_blank_or_break(c)) directives += c;
      before = c;
    }
  }
  return directives;
}

// What the values put into nginx.conf, and their `file` if that leaves out a snippet.
std::pair<std::string, const yaml::Member*> nginx_config_of(const yaml::Value& values) {
  const yaml::Member* const file = member_at(values, "gateway.nginxConfig.file");
  std::string config(file == nullptr ? "" : string_of(&file->value));
  const yaml::Member* dropping_file = nullptr;
  for (const std::string snippet : {"httpSnippet", "serverSnippet"}) {
    if (file == nullptr || has_any_word(string_of(&file->value), {'.' + snippet}))
      config.append("\n").append(string_of(find_path(values, "gateway.nginxConfig." + snippet)));
    else
      dropping_file = file;
  }
  return {std::move(config), dropping_file};
}

}  // namespace

std::optional<Diagnostic> check_gateway(std::string_view nginx_config, Passwords passwords) {
  const std::string directives = directives_in(nginx_config);
  const auto is_there = [&](const GatewayRule& rule) {
    return directives.find(rule.directive) != std::string::npos;
  };
  const auto* const missing = std::ranges::find_if_not(gateway_rules, is_there);
  const bool is_ours = passwords == Passwords::of_tokens ||
                       has_any_word(directives, {"$token_tenants", "$request_tenants"});
  if (missing == gateway_rules.end() || !is_ours) return std::nullopt;
  return diagnostic(code::manifest_open_gateway, {},
                    "the gateway does not keep tenants apart: it uses the declared tokens without "
                    "the rules of gateway-values.yaml",
                    "copy both snippets from gateway-values.yaml of the chart tempo-tenants, and "
                    "add your own lines to them",
                    "gateway.nginxConfig." + std::string(missing->snippet));
}

// Source: templates/gateway and `gateway.nginxConfig.file` of tempo-distributed.
std::optional<TenantFile> check_gateway_values(const Installation& installation,
                                               const Texts& texts) {
  const yaml::Value& values = *installation.values;
  if (!is_true(find_path(values, "gateway.enabled"))) return std::nullopt;
  const auto [config, dropping_file] = nginx_config_of(values);
  const bool has_tokens =
      is_true(find_path(values, "gateway.basicAuth.enabled")) && names_tokens_passwords(values);
  auto found = check_gateway(config, has_tokens ? Passwords::of_tokens : Passwords::unknown);
  if (!found) return std::nullopt;
  const yaml::Member* cause =
      dropping_file != nullptr ? dropping_file : member_at(values, found->path);
  if (dropping_file != nullptr)
    found->hint = "keep httpSnippet and serverSnippet in 'file', as the chart's own has them";
  if (cause == nullptr && !installation.is_complete) found->severity = Severity::warning;
  if (cause == nullptr)
    cause = member_at(values, has_tokens ? "gateway.basicAuth.existingSecret" : "gateway");
  TenantFile result;
  result.path = installation.root + "gateway";
  result.position = found->position = texts.place(*cause);
  found->path.clear();
  result.changes.push_back(*std::move(found));
  return result;
}

}  // namespace tempo_admission::helm
