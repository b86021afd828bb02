#include "helm/gateway_bypasses.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "helm/nginx_config.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::helm {
namespace {

bool directive_mentions(const Directive& directive, std::string_view part) {
  return std::ranges::any_of(directive.words, [part](std::string_view word) {
    return word.find(part) != std::string_view::npos;
  });
}

// An nginx directive, and where it is relative to the directives that check a request's token.
struct DirectiveContext {
  const Directive& directive;
  const Directive* block;  // the enclosing block; null at the top level
  bool is_before_check;    // the directive runs for every request, before the token check ends
  bool is_for_server;      // the directive is directly inside a `server` with the token check
  bool forwards;           // this `server`, or else the enclosing block, proxies requests
  bool has_own_check;      // passwords are checked at /token/check, not by the chart's locations
  bool is_checked;         // the directive is a `server` that has the token check
};

bool skips_token_check(const DirectiveContext& context) {
  const bool is_part_of_rules =
      context.block != nullptr && (directive_mentions(*context.block, "$token_checked") ||
                                   directive_mentions(*context.block, "/token/checked"));
  const bool stops = context.directive.name() == "break" || context.directive.name() == "rewrite";
  return context.is_before_check && !is_part_of_rules && stops &&
         is_one_of(context.directive.last(), {"break", "last"});
}

// Passing on the client's X-Scope-OrgID is safe, because the token check refuses a tenant that the
// token does not allow.
bool overrides_tenant_header(const DirectiveContext& context) {
  const auto& words = context.directive.words;
  return is_one_of(words[0], {"proxy_set_header", "grpc_set_header"}) && words.size() == 3 &&
         lower_case(words[1]) == "x-scope-orgid" &&
         !is_one_of(words[2], {"$request_tenants", "$http_x_scope_orgid", ""});
}

bool disables_password_check(const DirectiveContext& context) {
  const bool is_off = context.directive.name() == "auth_basic" && context.directive.last() == "off";
  if (context.has_own_check) return is_off && context.is_for_server;
  return (is_off || (context.directive.name() == "satisfy" && context.directive.last() == "any")) &&
         context.forwards;
}

bool is_server_without_token_check(const DirectiveContext& context) {
  return context.directive.name() == "server" && context.forwards && !context.is_checked;
}

struct BypassPattern {
  bool (*matches)(const DirectiveContext&);
  Severity severity;
  std::string_view message;
  std::string_view hint;
};

constexpr auto bypass_patterns = std::to_array<BypassPattern>({
    {skips_token_check, Severity::error,
     "this line skips the gateway's check of tokens, because it comes before that check",
     "move it to the end of serverSnippet"},
    {overrides_tenant_header, Severity::error,
     "this line sets the tenant of a request, even if its token does not allow that tenant",
     "remove it, or write $request_tenants as its value"},
    {disables_password_check, Severity::error,
     "this line lets requests pass the gateway without the password of their token", "remove it"},
    {is_server_without_token_check, Severity::warning,
     "this server forwards requests without the gateway's check of tokens",
     "if it leads to Tempo, move its locations to the end of serverSnippet"},
});

// Precomputes the context of every directive, so that the work is linear in the size of the
// configuration.
class DirectiveIndex {
 public:
  explicit DirectiveIndex(const std::vector<Directive>& directives)
      : directives_(directives), facts_(directives.size()) {
    for (std::size_t i = 0; i < directives.size(); ++i) record_directive_scope(i);
    for (std::size_t i = directives.size(); i-- > 0;)
      if (const auto block = directives[i].block; block && facts_[i].forwards)
        facts_[*block].forwards = true;
  }

  [[nodiscard]] DirectiveContext context_at(std::size_t i) const {
    const Directive& directive = directives_[i];
    const auto server = facts_[i].server;
    const auto block = directive.block;
    const std::size_t check_end = server ? facts_[*server].check_end : 0;
    const bool is_server = directive.name() == "server";
    return {.directive = directive,
            .block = block ? &directives_[*block] : nullptr,
            .is_before_check = i < check_end && facts_[i].is_for_every_request,
            .is_for_server = check_end > 0 && block == server,
            .forwards = is_server ? facts_[i].forwards : block && facts_[*block].forwards,
            .has_own_check = has_own_check_,
            .is_checked = facts_[i].check_end > 0};
  }

 private:
  struct DirectiveScope {
    std::optional<std::size_t> server;  // the index of the enclosing server
    bool is_for_every_request = false;  // the directive is not inside any `location`
    bool forwards = false;              // this directive, or one inside it, proxies requests
    std::size_t check_end = 0;          // for a server: the index after its token check
  };

  void record_directive_scope(std::size_t i) {
    const Directive& directive = directives_[i];
    DirectiveScope& facts = facts_[i];
    facts.forwards = is_one_of(directive.name(), {"proxy_pass", "grpc_pass"});
    if (!directive.block) return;
    const std::string_view parent_name = directives_[*directive.block].name();
    const DirectiveScope& outer = facts_[*directive.block];
    facts.server = parent_name == "server" ? directive.block : outer.server;
    facts.is_for_every_request =
        parent_name == "server" || (parent_name == "if" && outer.is_for_every_request);
    const bool leads_to_check = directive.name() == "rewrite" && directive.last() == "/token/check";
    const bool refuses =
        directive.name() == "if" && (directive_mentions(directive, "$request_refusal") ||
                                     directive_mentions(directive, "$tenant_refusal"));
    if (parent_name == "server" && (leads_to_check || (refuses && !has_own_check_)))
      facts_[*directive.block].check_end = i + 1;
    has_own_check_ |= leads_to_check;
  }

  const std::vector<Directive>& directives_;
  std::vector<DirectiveScope> facts_;  // one for each directive
  bool has_own_check_ = false;
};

}  // namespace

std::vector<Bypass> find_gateway_bypasses(std::string_view nginx_config) {
  const std::vector<Directive> directives = parse_nginx_directives(nginx_config);
  const DirectiveIndex index(directives);
  std::vector<Bypass> bypasses;
  for (std::size_t i = 0; i < directives.size(); ++i) {
    for (const auto& [matches, severity, message, hint] : bypass_patterns) {
      if (!matches(index.context_at(i))) continue;
      const auto offset =
          static_cast<std::size_t>(directives[i].name().data() - nginx_config.data());
      bypasses.push_back({offset, diagnostic(code::manifest_open_gateway, {}, std::string(message),
                                             std::string(hint))});
      bypasses.back().finding.severity = severity;
    }
  }
  return bypasses;
}

}  // namespace tempo_admission::helm
