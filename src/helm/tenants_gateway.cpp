#include "tempo_admission/helm/tenants_gateway.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include "helm/gateway_bypasses.hpp"
#include "helm/installation.hpp"
#include "helm/nginx_config.hpp"
#include "helm/tenants_chart.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {
namespace {

// A directive whose presence shows that the gateway checks tokens. Every version of
// gateway-values.yaml contains it, and lines that users add do not change it.
struct GatewayRule {
  std::string_view snippet;
  std::string_view directive;  // in the form that normalize_directives() returns
};

constexpr std::array<GatewayRule, 3> gateway_rules = {{
    {"serverSnippet", "if($request_refusal"},
    {"serverSnippet", "proxy_set_headerX-Scope-OrgID$request_tenants;"},
    {"httpSnippet", "map$remote_user$token_tenants;"},
}};

// Concatenates the directives without comments, quotes or whitespace.
std::string normalize_directives(std::string_view config) {
  std::string text;
  for (const Directive& directive : parse_nginx_directives(config))
    text += joined(directive.words, "") + ';';
  return text;
}

// Returns a finding if the configuration lacks one of `gateway_rules`. The finding's `path` is the
// values key of the snippet that should contain the first missing rule.
std::optional<Diagnostic> check_required_rules(std::string_view config) {
  const std::string directives = normalize_directives(config);
  const auto* const missing = std::ranges::find_if(gateway_rules, [&](const GatewayRule& rule) {
    return directives.find(rule.directive) == std::string::npos;
  });
  if (missing == gateway_rules.end()) return std::nullopt;
  return diagnostic(code::manifest_open_gateway, {},
                    "the gateway does not keep tenants apart: it uses the declared tokens without "
                    "the rules of gateway-values.yaml",
                    "copy both snippets from gateway-values.yaml of the tempo-tenants chart, and "
                    "add your own lines to them",
                    "gateway.nginxConfig." + std::string(missing->snippet));
}

// Reconstructs nginx.conf from the values. Template actions are dropped, except those that print a
// snippet. Source: `gateway.nginxConfig.file` of tempo-distributed.
class NginxConfig {
 public:
  explicit NginxConfig(const yaml::Value& values)
      : values_(values), file_(member_at(values, "gateway.nginxConfig.file")) {
    const std::string_view file =
        file_ == nullptr ? default_file_template : string_of(&file_->value);
    for (std::size_t start = 0; start < file.size();) {
      const std::size_t open = std::min(file.find("{{", start), file.size());
      const std::size_t close = std::min(file.find("}}", open), file.size());
      add(file_, file.substr(start, open - start), start);
      expand_snippet_action(file.substr(open, close - open));
      start = close + 2;
    }
  }

  [[nodiscard]] const std::string& text() const { return text_; }
  // If the user's custom `gateway.nginxConfig.file` omits `httpSnippet` or `serverSnippet`, returns
  // that key. Otherwise returns null.
  [[nodiscard]] const yaml::Member* find_template_omitting_snippet() const {
    return printed_.size() < snippets.size() ? file_ : nullptr;
  }

  // Maps an offset in text() to its position in the values file.
  [[nodiscard]] Position source_position(std::size_t offset, const Texts& texts) const {
    const auto& [start, piece] = *std::prev(pieces_.upper_bound(offset));
    const auto origin = texts.origin_of(piece.member->value);
    const LineIndex lines(string_of(&piece.member->value));
    const Position in_string = lines.position(piece.offset + offset - start);
    return (origin ? origin->in_file(in_string) : std::nullopt)
        .value_or(texts.place(*piece.member));
  }

 private:
  static constexpr auto snippets =
      std::to_array<std::string_view>({"httpSnippet", "serverSnippet"});
  static constexpr std::string_view default_file_template =
      "http { {{ .httpSnippet }} server { proxy_pass tempo; {{ .serverSnippet }} } }";

  struct Piece {
    const yaml::Member* member = nullptr;  // the key whose string contains the piece
    std::size_t offset = 0;                // the piece's offset in that string
  };

  void add(const yaml::Member* member, std::string_view text, std::size_t offset) {
    if (member != nullptr) pieces_[text_.size()] = {member, offset};
    text_ += text;
  }

  // Appends the snippet that a template action such as {{ .httpSnippet }} prints. Each snippet is
  // appended only once, although a template may mention it both to test it and to print it.
  void expand_snippet_action(std::string_view action) {
    for (const std::string_view name : snippets) {
      if (action.find('.' + std::string(name)) == action.npos || !printed_.insert(name).second)
        continue;
      if (const auto* snippet = member_at(values_, "gateway.nginxConfig." + std::string(name)))
        add(snippet, string_of(&snippet->value), 0);
      text_ += '\n';
    }
  }

  const yaml::Value& values_;
  const yaml::Member* const file_;
  std::string text_;
  std::map<std::size_t, Piece> pieces_;  // keyed by their offset in `text_`
  std::set<std::string_view> printed_;
};

// Returns the first of these keys that the values contain. The last one must exist.
const yaml::Member& first_existing_member(const yaml::Value& values,
                                          std::initializer_list<std::string_view> paths) {
  const auto exists = [&](std::string_view path) { return member_at(values, path) != nullptr; };
  return *member_at(values, *std::ranges::find_if(paths, exists));
}

Diagnostic locate_missing_rule_in_values(Diagnostic missing, const NginxConfig& config,
                                         const Installation& installation, const Texts& texts) {
  const yaml::Value& values = *installation.values;
  const yaml::Member* cause = config.find_template_omitting_snippet();
  if (cause != nullptr)
    missing.hint =
        "include httpSnippet and serverSnippet in 'file', as the chart's default for 'file' does";
  else
    cause = member_at(values, missing.path);
  if (cause == nullptr && !installation.is_complete) missing.severity = Severity::warning;
  if (cause == nullptr)
    cause = &first_existing_member(values, {"gateway.basicAuth.existingSecret", "gateway"});
  missing.position = texts.place(*cause);
  missing.path.clear();
  return missing;
}

}  // namespace

bool is_token_gateway(std::string_view nginx_config, Passwords passwords) {
  return passwords == Passwords::declared_tokens ||
         has_any_word(normalize_directives(nginx_config), {"$token_tenants", "$request_tenants"});
}

bool has_gateway_rules(std::string_view nginx_config) {
  return !check_required_rules(nginx_config);
}

Diagnostics check_gateway(std::string_view nginx_config) {
  if (auto missing = check_required_rules(nginx_config)) {
    missing->path.clear();
    return {*std::move(missing)};
  }
  const LineIndex lines(nginx_config);
  Diagnostics findings;
  for (Bypass& bypass : find_gateway_bypasses(nginx_config))
    findings.emplace_back(std::move(bypass.finding)).position = lines.position(bypass.offset);
  return findings;
}

// Source: templates/gateway of tempo-distributed.
std::string token_gateway_config(const yaml::Value& values) {
  if (!is_true(find_path(values, "gateway.enabled"))) return {};
  const std::string config = NginxConfig(values).text() + '\n';
  const bool has_tokens =
      is_true(find_path(values, "gateway.basicAuth.enabled")) && names_tokens_passwords(values);
  return is_token_gateway(config, has_tokens ? Passwords::declared_tokens : Passwords::unknown)
             ? config
             : "";
}

std::optional<TenantFile> check_gateway_values(const Installation& installation,
                                               const Texts& texts) {
  const yaml::Value& values = *installation.values;
  if (token_gateway_config(values).empty()) return std::nullopt;
  const NginxConfig config(values);
  TenantFile gateway;
  gateway.kind = TenantFile::Kind::gateway;
  gateway.text = config.text();
  gateway.is_whole = installation.is_complete;
  gateway.path = installation.root + "gateway";
  gateway.position = texts.place(first_existing_member(
      values, {"config", "useExternalConfig", "multitenancyEnabled", "gateway"}));
  if (auto missing = check_required_rules(config.text())) {
    gateway.changes.push_back(
        locate_missing_rule_in_values(*std::move(missing), config, installation, texts));
    return gateway;
  }
  for (Bypass& bypass : find_gateway_bypasses(config.text())) {
    bypass.finding.position = config.source_position(bypass.offset, texts);
    gateway.changes.push_back(std::move(bypass.finding));
  }
  return gateway;
}

}  // namespace tempo_admission::helm
