#include "tempo/declared/checks.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>

#include "tempo/declared/token_words.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

using NameList = std::vector<std::string_view>;

// Those that are declared of one kind.
struct DeclaredNames {
  std::map<std::string_view, const Location*> first;  // where each first occurs
  NameList candidates;                                // for a name that is not among them
};

constexpr std::array<std::string_view, 3> scopes = {"traces:read", "traces:write", "admin"};
constexpr std::array<std::string_view, 2> statuses = {"active", "inactive"};
// An unknown reference is compared with at most this many names, to keep the work linear.
constexpr std::size_t max_candidates = 100;
constexpr std::size_t max_namespace_bytes = 63;
// A hint has no date of its own, because any date passes.
constexpr const char* timestamp_form = "in the form \"YYYY-MM-DDT00:00:00Z\"";

std::string nearest_declared(std::string_view written, const NameList& candidates) {
  const std::span near(candidates.data(), std::min(candidates.size(), max_candidates));
  const auto nearest = nearest_name(written, near);
  return nearest ? "did you mean '" + std::string(*nearest) + "'?" : "";
}

std::optional<yaml::ScalarFix> nearest_declared_fix(std::string_view written,
                                                    const NameList& candidates) {
  auto fix = nearest_fix(written, candidates);
  return fix && looks_like_secret(written) ? std::nullopt : fix;
}

// The probable mistake: a date alone, a time without a zone, a space instead of the T.
std::optional<yaml::ScalarFix> meant_timestamp(std::string_view written) {
  std::string with_t(written);
  if (const auto space = with_t.find(' '); space != std::string::npos) with_t[space] = 'T';
  for (const auto& better : {with_t, with_t + "Z", with_t + "T00:00:00Z"})
    if (parse_rfc3339(better)) return yaml::ScalarFix{std::string(written), '"' + better + '"'};
  return std::nullopt;
}

class DeclaredRules {
 public:
  DeclaredRules(const Declaration& declaration, const DeclaredObjects& objects,
                const DeclaredTenantsSettings& settings, DeclaredReport& report)
      : declaration_(declaration), settings_(settings), report_(report), words_(objects) {}

  void check() {
    // An alert rests on these warnings, so no others may take their place under the cap.
    for (const auto& token : declaration_.tokens) announce_expiry(token);
    const bool is_at_gateway = settings_.backend == gateway_backend;
    const DeclaredNames tenants = check_names(
        is_at_gateway ? NamedThing::gateway_tenant : NamedThing::tenant, declaration_.tenants);
    const DeclaredNames policies =
        check_names(NamedThing::access_policy, declaration_.access_policies);
    check_names(NamedThing::token, declaration_.tokens);
    for (const auto& tenant : declaration_.tenants) {
      check_status(tenant.status);
      if (tenant.secret_namespace) check_secret_namespace(*tenant.secret_namespace);
    }
    for (const auto& policy : declaration_.access_policies) check_policy(policy, tenants);
    for (const auto& token : declaration_.tokens) check_token(token, policies);
  }

 private:
  // Checks that names of one kind are valid and unique.
  template <class Thing>
  DeclaredNames check_names(NamedThing kind, const std::vector<Thing>& things) {
    DeclaredNames names;
    for (const auto& thing : things) {
      if (!thing.name) continue;
      const auto& [text, location] = *thing.name;
      if (const auto fault = check_declared_name(kind, text))
        report_.add(*fault->info, location.quoting(fault->quotes_name ? text : ""), fault->message,
                    fault->hint);
      if (names.candidates.size() < max_candidates) names.candidates.push_back(text);
      const auto [earlier, is_new] = names.first.emplace(text, &location);
      if (!is_new)
        report_.add(code::declared_duplicate_name, location.quoting(text),
                    "duplicate " + std::string(to_string(kind)) + " " + quoted_or_redacted(text),
                    "the first one is " + report_.describe(*earlier->second) +
                        "; names must be unique across all keys");
    }
    return names;
  }

  void check_status(const std::optional<LocatedText>& status) {
    if (!status || is_one_of(status->text, statuses)) return;
    report_.add(code::declared_bad_status, status->quoted(),
                quoted_or_redacted(status->text) + " is not a valid status",
                "write active or inactive",
                nearest_declared_fix(status->text, NameList(statuses.begin(), statuses.end())));
  }

  // `token` is null for the namespace of a tenant.
  void check_secret_namespace(const LocatedText& written, const DeclaredToken* token = nullptr) {
    const auto user = [&] {
      return token == nullptr ? "" : "; " + words_.sentence(*token, "asks for it");
    };
    const auto& allowed = settings_.secret_namespaces;
    if (!has_dns_label_form(written.text) || written.text.size() > max_namespace_bytes) {
      report_.add(code::declared_secret_namespace, written.quoted(),
                  quoted_or_redacted(written.text) + " is not a valid namespace name" + user(),
                  "use at most 63 of a-z 0-9 -, with a letter or digit at both ends");
    } else if (!allowed.empty() && !is_one_of(written.text, allowed)) {
      report_.add(code::declared_secret_namespace, written.quoted(),
                  "token Secrets may not be written to namespace " +
                      quoted_or_redacted(written.text) + user(),
                  nearest_declared(written.text, NameList(allowed.begin(), allowed.end())));
    } else if (allowed.empty() && written.text.starts_with("kube-")) {
      report_.add(code::declared_system_namespace, written.quoted(),
                  "the Job may create Secrets in " + quoted_or_redacted(written.text) +
                      ", a namespace of Kubernetes itself" + user(),
                  "use the namespace of the token's clients");
    }
  }

  void check_policy(const DeclaredAccessPolicy& policy, const DeclaredNames& tenants) {
    check_status(policy.status);
    const std::string_view name = policy.name ? policy.name->text : std::string_view();
    for (const auto& realm : policy.realms) check_realm(realm, name, tenants);
    std::set<std::string_view> seen;
    for (const auto& scope : policy.scopes) {
      check_scope(scope, name);
      if (!seen.insert(scope.text).second)
        report_.add(code::declared_duplicate_scope, scope.quoted(),
                    "duplicate scope " + quoted_or_redacted(scope.text));
    }
  }

  void check_realm(const DeclaredRealm& realm, std::string_view policy,
                   const DeclaredNames& tenants) {
    if (realm.tenant && realm.tenant->text != "*")
      check_reference(*realm.tenant, tenants, code::declared_unknown_tenant, NamedThing::tenant);
    else if (realm.tenant && !is_one_of(policy, settings_.allowed_wildcard_policies))
      report_.add(code::declared_wildcard_realm, realm.tenant->location.about(policy),
                  "access policy " + quoted_or_redacted(policy) + " applies to every tenant",
                  "list the tenants; only access policies in wildcardPolicies may have \"*\"");
    for (const auto& selector : realm.selectors)
      if (const auto checked = check_label_matchers(selector.text, regexes_); !checked)
        report_.add(code::declared_bad_label_policy, selector.location,
                    "the selector " + checked.error().message,
                    R"(write a selector such as {env="dev"})");
  }

  // The finding has no edit, because a similar name may belong to another team.
  void check_reference(const LocatedText& name, const DeclaredNames& declared,
                       const FindingInfo& code, NamedThing kind) {
    if (declared.first.contains(name.text) || !report_.admits(code)) return;
    std::string hint = nearest_declared(name.text, declared.candidates);
    if (hint.empty() && kind == NamedThing::tenant)
      hint = "remove this realm if the tenant has left, or else declare the tenant";
    report_.add(
        code, name.quoted(),
        std::string(to_string(kind)) + ' ' + quoted_or_redacted(name.text) + " is not declared",
        hint);
  }

  void check_scope(const LocatedText& scope, std::string_view policy) {
    if (!is_one_of(scope.text, scopes)) {
      if (!report_.admits(code::declared_unknown_scope)) return;
      const auto hint = nearest_declared(scope.text, NameList(scopes.begin(), scopes.end()));
      report_.add(code::declared_unknown_scope, scope.quoted(),
                  "unknown scope " + quoted_or_redacted(scope.text),
                  hint.empty() ? "supported values: traces:read, traces:write, admin" : hint,
                  // The scope that may do everything is never written for the user.
                  nearest_declared_fix(scope.text, {"traces:read", "traces:write"}));
    } else if (scope.text == "admin" && !is_one_of(policy, settings_.allowed_admin_policies)) {
      report_.add(
          code::declared_admin_scope, scope.location.about(policy),
          "access policy " + quoted_or_redacted(policy) +
              " has the scope admin: it may do anything, in every tenant",
          "use traces:read or traces:write; only access policies in adminPolicies may have admin");
    }
  }

  void check_token(const DeclaredToken& token, const DeclaredNames& policies) {
    check_status(token.status);
    if (token.secret_namespace) check_secret_namespace(*token.secret_namespace, &token);
    if (token.access_policy)
      check_reference(*token.access_policy, policies, code::declared_unknown_policy,
                      NamedThing::access_policy);
    if (token.old_value_until) check_rotation(*token.old_value_until);
    if (token.expiration)
      check_lifetime(token, *token.expiration);
    else if (!token.has_expiration)
      report_missing_expiration(token);
  }

  void report_missing_expiration(const DeclaredToken& token) {
    if (token.status && token.status->text == "inactive") return;
    auto code = code::declared_missing_expiration;
    if (settings_.require_expiration) code.effect = Effect::error;
    const Location location{token.location.part, token.location.path + ".expiration",
                            token.location.position};
    report_.add(code, location.quoting(token.name ? token.name->text : ""),
                words_.sentence(token, "never expires"),
                std::string("add an expiration ") + timestamp_form);
  }

  // A time that has passed is no finding, because the rotation stays in the declaration.
  void check_rotation(const LocatedText& until) {
    if (checked_time(until) && settings_.backend == admin_api_backend)
      report_.add(code::declared_unknown_field, until.location.about("rotation"),
                  "rotation is not supported with the admin API",
                  "declare a token with another name, and give this one an expiration");
  }

  std::optional<std::chrono::sys_seconds> checked_time(const LocatedText& written) {
    if (const auto time = parse_rfc3339(written.text)) return time;
    const auto meant = meant_timestamp(written.text);
    report_.add(code::declared_bad_timestamp, written.quoted(),
                quoted_or_redacted(written.text) + " is not an RFC 3339 timestamp",
                "write it " + (meant ? "as " + meant->replacement : timestamp_form), meant);
    return std::nullopt;
  }

  void check_lifetime(const DeclaredToken& token, const LocatedText& expiration) {
    const auto time = checked_time(expiration);
    if (!time || !settings_.now || !settings_.max_lifetime) return;
    if (*time - *settings_.now <= *settings_.max_lifetime) return;
    const auto days = std::chrono::floor<std::chrono::days>(*settings_.max_lifetime).count();
    report_.add(code::declared_expiration_too_far, expiration.location,
                words_.sentence(token, "expires at " + quoted_or_redacted(expiration.text) +
                                           ", later than allowed"),
                "write a time at most " + std::to_string(days) + " days from now");
  }

  void announce_expiry(const DeclaredToken& token) {
    if (!token.expiration || !settings_.now) return;
    const auto& [time, location] = *token.expiration;
    const Expiry expiry = expiry_at(*settings_.now, time);
    if (expiry == Expiry::distant || words_.is_revoked(token)) return;
    if (expiry == Expiry::passed)
      report_.add(code::declared_expired, location,
                  words_.sentence(token, "expired at " + quoted_or_redacted(time)),
                  "extend it and restart its clients, or set its status to inactive");
    else if (!settings_.max_lifetime ||
             parse_rfc3339(time) <= *settings_.now + *settings_.max_lifetime)
      report_.add(code::declared_expires_soon, location,
                  words_.sentence(token, "expires soon, at " + quoted_or_redacted(time)),
                  "extend it before then, which keeps its password");
  }

  const Declaration& declaration_;
  const DeclaredTenantsSettings& settings_;
  DeclaredReport& report_;
  TokenWords words_;
  TenantRegexes regexes_;
};

}  // namespace

void check_declared(const Declaration& declaration, const DeclaredObjects& objects,
                    const DeclaredTenantsSettings& settings, DeclaredReport& report) {
  DeclaredRules(declaration, objects, settings, report).check();
}

}  // namespace tempo_admission::tempo
