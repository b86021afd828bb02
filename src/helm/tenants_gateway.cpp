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

// What the snippets of every release have, and one's own lines leave in place.
struct GatewayRule {
  std::string_view snippet;
  std::string_view directive;  // as directives_in() writes it
};

constexpr std::array<GatewayRule, 3> gateway_rules = {{
    {"serverSnippet", "if($request_refusal"},
    {"serverSnippet", "proxy_set_headerX-Scope-OrgID$request_tenants;"},
    {"httpSnippet", "map$remote_user$token_tenants;"},
}};

// Without comments, quotes and blanks.
std::string directives_in(std::string_view config) {
  std::string text;
  for (const Directive& directive : parse_nginx_directives(config))
    text += joined(directive.words, "") + ';';
  return text;
}

// The path of the finding is that of the snippet with the first missing rule.
std::optional<Diagnostic> check_rules(std::string_view config) {
  const std::string directives = directives_in(config);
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

// What the values put into nginx.conf. Of the actions in a template, only those that print a
// snippet count. Source: `gateway.nginxConfig.file` of tempo-distributed.
class NginxConfig {
 public:
  explicit NginxConfig(const yaml::Value& values)
      : values_(values), file_(member_at(values, "gateway.nginxConfig.file")) {
    const std::string_view file = file_ == nullptr ? charts_file : string_of(&file_->value);
    for (std::size_t start = 0; start < file.size();) {
      const std::size_t open = std::min(file.find("{{", start), file.size());
      const std::size_t close = std::min(file.find("}}", open), file.size());
      add(file_, file.substr(start, open - start), start);
      add_snippet_of(file.substr(open, close - open));
      start = close + 2;
    }
  }

  [[nodiscard]] const std::string& text() const { return text_; }
  // The user's `file` if it leaves out a snippet, or else null.
  [[nodiscard]] const yaml::Member* dropping_file() const {
    return printed_.size() < snippets.size() ? file_ : nullptr;
  }

  // Where the user has written the byte at this offset of the text.
  [[nodiscard]] Position place(std::size_t offset, const Texts& texts) const {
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
  static constexpr std::string_view charts_file =
      "http { {{ .httpSnippet }} server { proxy_pass tempo; {{ .serverSnippet }} } }";

  struct Piece {
    const yaml::Member* member = nullptr;  // whose string has it
    std::size_t offset = 0;                // in that string
  };

  void add(const yaml::Member* member, std::string_view text, std::size_t offset) {
    if (member != nullptr) pieces_[text_.size()] = {member, offset};
    text_ += text;
  }

  // A template may name a snippet twice, to test it and to print it.
  void add_snippet_of(std::string_view action) {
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
  std::map<std::size_t, Piece> pieces_;  // by their offset in the text
  std::set<std::string_view> printed_;
};

// The first of these keys that the values have. They must have the last one.
const yaml::Member& first_of(const yaml::Value& values,
                             std::initializer_list<std::string_view> paths) {
  const auto is_there = [&](std::string_view path) { return member_at(values, path) != nullptr; };
  return *member_at(values, *std::ranges::find_if(paths, is_there));
}

Diagnostic at_its_cause(Diagnostic missing, const NginxConfig& config,
                        const Installation& installation, const Texts& texts) {
  const yaml::Value& values = *installation.values;
  const yaml::Member* cause = config.dropping_file();
  if (cause != nullptr)
    missing.hint =
        "include httpSnippet and serverSnippet in 'file', as the chart's default for 'file' does";
  else
    cause = member_at(values, missing.path);
  if (cause == nullptr && !installation.is_complete) missing.severity = Severity::warning;
  if (cause == nullptr) cause = &first_of(values, {"gateway.basicAuth.existingSecret", "gateway"});
  missing.position = texts.place(*cause);
  missing.path.clear();
  return missing;
}

}  // namespace

bool is_token_gateway(std::string_view nginx_config, Passwords passwords) {
  return passwords == Passwords::declared_tokens ||
         has_any_word(directives_in(nginx_config), {"$token_tenants", "$request_tenants"});
}

bool has_gateway_rules(std::string_view nginx_config) {
  return !check_rules(nginx_config);
}

Diagnostics check_gateway(std::string_view nginx_config) {
  if (auto missing = check_rules(nginx_config)) {
    missing->path.clear();
    return {*std::move(missing)};
  }
  const LineIndex lines(nginx_config);
  Diagnostics found;
  for (Bypass& bypass : find_gateway_bypasses(nginx_config))
    found.emplace_back(std::move(bypass.what)).position = lines.position(bypass.offset);
  return found;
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
  gateway.position = texts.place(
      first_of(values, {"config", "useExternalConfig", "multitenancyEnabled", "gateway"}));
  if (auto missing = check_rules(config.text())) {
    gateway.changes.push_back(at_its_cause(*std::move(missing), config, installation, texts));
    return gateway;
  }
  for (Bypass& bypass : find_gateway_bypasses(config.text())) {
    bypass.what.position = config.place(bypass.offset, texts);
    gateway.changes.push_back(std::move(bypass.what));
  }
  return gateway;
}

}  // namespace tempo_admission::helm
