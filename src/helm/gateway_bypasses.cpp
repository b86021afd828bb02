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

bool mentions(const Directive& directive, std::string_view part) {
  return std::ranges::any_of(directive.words, [part](std::string_view word) {
    return word.find(part) != std::string_view::npos;
  });
}

// What surrounds a directive.
struct Scene {
  const Directive& directive;
  const Directive* block;  // null at the top
  bool is_before_check;    // nginx runs it for every request, before our lines are done
  bool is_for_server;      // it stands directly in a server that has our lines
  bool forwards;           // it is a block that passes requests on, or stands in one
  bool has_own_check;      // the passwords are checked in a location of ours, not in the chart's
  bool is_checked;         // it is a server with our lines
};

bool skips_check(const Scene& at) {
  const bool is_ours = at.block != nullptr && (mentions(*at.block, "$token_checked") ||
                                               mentions(*at.block, "/token/checked"));
  const bool stops = at.directive.name() == "break" || at.directive.name() == "rewrite";
  return at.is_before_check && !is_ours && stops &&
         is_one_of(at.directive.last(), {"break", "last"});
}

// Our lines refuse a header that names a tenant which the token does not have.
bool names_tenant(const Scene& at) {
  const auto& words = at.directive.words;
  return is_one_of(words[0], {"proxy_set_header", "grpc_set_header"}) && words.size() == 3 &&
         lower_case(words[1]) == "x-scope-orgid" &&
         !is_one_of(words[2], {"$request_tenants", "$http_x_scope_orgid", ""});
}

bool needs_no_password(const Scene& at) {
  const bool is_off = at.directive.name() == "auth_basic" && at.directive.last() == "off";
  if (at.has_own_check) return is_off && at.is_for_server;
  return (is_off || (at.directive.name() == "satisfy" && at.directive.last() == "any")) &&
         at.forwards;
}

bool is_other_server(const Scene& at) {
  return at.directive.name() == "server" && at.forwards && !at.is_checked;
}

struct Way {
  bool (*is_taken)(const Scene&);
  Severity severity;
  std::string_view message;
  std::string_view hint;
};

constexpr auto ways = std::to_array<Way>({
    {skips_check, Severity::error,
     "this line skips the gateway's check of tokens, because it comes before that check",
     "move it to the end of serverSnippet"},
    {names_tenant, Severity::error,
     "this line sets the tenant of a request, even if its token does not allow that tenant",
     "remove it, or write $request_tenants as its value"},
    {needs_no_password, Severity::error,
     "this line lets requests pass the gateway without the password of their token", "remove it"},
    {is_other_server, Severity::warning,
     "this server forwards requests without the gateway's check of tokens",
     "if it leads to Tempo, move its locations to the end of serverSnippet"},
});

// Follows each directive to its server once, so the work is linear in the text.
class Layout {
 public:
  explicit Layout(const std::vector<Directive>& all) : all_(all), facts_(all.size()) {
    for (std::size_t i = 0; i < all.size(); ++i) note(i);
    for (std::size_t i = all.size(); i-- > 0;)
      if (const auto block = all[i].block; block && facts_[i].forwards)
        facts_[*block].forwards = true;
  }

  [[nodiscard]] Scene scene_of(std::size_t i) const {
    const Directive& directive = all_[i];
    const auto server = facts_[i].server;
    const auto block = directive.block;
    const std::size_t check_end = server ? facts_[*server].check_end : 0;
    const bool is_server = directive.name() == "server";
    return {.directive = directive,
            .block = block ? &all_[*block] : nullptr,
            .is_before_check = i < check_end && facts_[i].is_for_every_request,
            .is_for_server = check_end > 0 && block == server,
            .forwards = is_server ? facts_[i].forwards : block && facts_[*block].forwards,
            .has_own_check = has_own_check_,
            .is_checked = facts_[i].check_end > 0};
  }

 private:
  struct Facts {
    std::optional<std::size_t> server;  // that it is in
    bool is_for_every_request = false;  // no location is around it
    bool forwards = false;              // it passes requests on, or something in its block does
    std::size_t check_end = 0;          // of a server: the index behind the last step of our check
  };

  void note(std::size_t i) {
    const Directive& directive = all_[i];
    Facts& facts = facts_[i];
    facts.forwards = is_one_of(directive.name(), {"proxy_pass", "grpc_pass"});
    if (!directive.block) return;
    const std::string_view around = all_[*directive.block].name();
    const Facts& outer = facts_[*directive.block];
    facts.server = around == "server" ? directive.block : outer.server;
    facts.is_for_every_request =
        around == "server" || (around == "if" && outer.is_for_every_request);
    const bool leads_to_check = directive.name() == "rewrite" && directive.last() == "/token/check";
    const bool refuses = directive.name() == "if" && (mentions(directive, "$request_refusal") ||
                                                      mentions(directive, "$tenant_refusal"));
    if (around == "server" && (leads_to_check || (refuses && !has_own_check_)))
      facts_[*directive.block].check_end = i + 1;
    has_own_check_ |= leads_to_check;
  }

  const std::vector<Directive>& all_;
  std::vector<Facts> facts_;  // one for each directive
  bool has_own_check_ = false;
};

}  // namespace

std::vector<Bypass> find_gateway_bypasses(std::string_view nginx_config) {
  const std::vector<Directive> all = parse_nginx_directives(nginx_config);
  const Layout layout(all);
  std::vector<Bypass> found;
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const auto& [is_taken, severity, message, hint] : ways) {
      if (!is_taken(layout.scene_of(i))) continue;
      const auto offset = static_cast<std::size_t>(all[i].name().data() - nginx_config.data());
      found.push_back({offset, diagnostic(code::manifest_open_gateway, {}, std::string(message),
                                          std::string(hint))});
      found.back().what.severity = severity;
    }
  }
  return found;
}

}  // namespace tempo_admission::helm
