// Compares two declarations for the record of who may do what.
#include "tempo_admission/tempo/access_changes.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

// What an object says about access, as fields with their values. A field may have several.
// A field that is not written has the empty value.
using Term = std::pair<std::string_view, std::string>;
using Terms = std::set<Term>;

std::string status_of(const auto& object) {
  return object.is_active ? "active" : "inactive";
}

Terms terms_of(const DeclaredObjects::Tenant& tenant) {
  return {{"status", status_of(tenant)},
          {"cluster", tenant.cluster},
          {"secretNamespace", tenant.secret_namespace}};
}

Terms terms_of(const DeclaredObjects::AccessPolicy& policy) {
  Terms terms{{"status", status_of(policy)}};
  for (const std::string& scope : policy.scopes) terms.emplace("scope", scope);
  for (const auto& [tenant, cluster, selectors] : policy.realms)
    terms.emplace("tenant",
                  tenant + (cluster.empty() ? "" : '@' + cluster) + joined(selectors, ""));
  return terms;
}

Terms terms_of(const DeclaredObjects::Token& token) {
  return {{"status", status_of(token)},
          {"access_policy", token.access_policy},
          {"expiration", token.expiration},
          {"secretNamespace", token.secret_namespace},
          {"generation", token.generation == 1 ? "" : std::to_string(token.generation)},
          {"oldValueUntil", token.old_value_until}};
}

// Every other field has one value, and its new value has the rank.
AccessRank rank_of_lost(const Term& term) {
  return is_one_of(term.first, {"tenant", "scope"}) ? AccessRank::restriction : AccessRank::renewal;
}

AccessRank rank_of_gained(const Term& term, const Terms& before) {
  const auto& [field, value] = term;
  if (field == "status" && value == "inactive") return AccessRank::restriction;
  if (is_one_of(field, {"generation", "oldValueUntil"})) return AccessRank::rotation;
  if (field != "expiration") return AccessRank::widening;
  constexpr auto never = std::chrono::sys_seconds::max();
  const auto end = parse_rfc3339(value).value_or(never);
  const auto former_end = parse_rfc3339(before.lower_bound({field, ""})->second).value_or(never);
  if (end == never) return AccessRank::widening;
  return end < former_end ? AccessRank::restriction : AccessRank::renewal;
}

class AccessRecord {
 public:
  explicit AccessRecord(std::size_t line_bytes) : line_bytes_(line_bytes) {}

  template <class Object>
  void compare(const std::string& kind, const std::map<std::string, Object>& before,
               const std::map<std::string, Object>& after) {
    for (const auto& [name, object] : after) {
      const auto old = before.find(name);
      if (old == before.end())
        note_added(subject(kind, name), terms_of(object));
      else if (old->second != object)
        note_changed(subject(kind, name), terms_of(old->second), terms_of(object));
    }
    for (const auto& [name, object] : before)
      if (!after.contains(name))
        changes_.push_back(
            {.rank = AccessRank::restriction, .line = "removed " + subject(kind, name)});
  }

  std::vector<AccessChange> take() && {
    std::ranges::stable_sort(changes_, {}, &AccessChange::rank);
    return std::move(changes_);
  }

 private:
  [[nodiscard]] bool may_show(const std::string& text) const {
    return text.size() <= line_bytes_ / 2 && may_repeat(text);
  }

  // A realm keeps its tenant, even if its cluster or its selectors cannot be shown. With a colon,
  // the part before "@" may be the login of a URL.
  [[nodiscard]] std::string shown(const Term& term) const {
    const auto& [field, value] = term;
    if (may_show(value)) return value;
    const std::string tenant = value.substr(0, value.find_first_of("@{"));
    const bool is_name = field == "tenant" && tenant.find(':') == std::string::npos;
    return (is_name && may_show(tenant) ? tenant : "") + "<redacted>";
  }

  [[nodiscard]] std::string subject(const std::string& kind, const std::string& name) const {
    return kind + ' ' + (may_show(name) ? name : "<redacted>");
  }

  void note_added(const std::string& object, const Terms& terms) {
    beginning_ = "added " + object + ':';
    begin_line();
    for (const Term& term : terms) append(" ", term, AccessRank::addition);
  }

  void note_changed(const std::string& object, const Terms& before, const Terms& after) {
    if (before == after) return;
    beginning_ = "changed " + object + ':';
    begin_line();
    for (const Term& term : before)
      if (!after.contains(term)) append(" -", term, rank_of_lost(term));
    for (const Term& term : after)
      if (!before.contains(term)) append(" +", term, rank_of_gained(term, before));
  }

  void begin_line() { changes_.push_back({.rank = AccessRank::renewal, .line = beginning_}); }

  // A line has the lowest rank of its terms.
  void append(const char* sign, const Term& term, AccessRank rank) {
    if (!term.second.empty()) {
      const std::string text = sign + std::string(term.first) + '=' + shown(term);
      const std::size_t used = changes_.back().line.size();
      if (used > beginning_.size() && used + text.size() > line_bytes_) begin_line();
      changes_.back().line += text;
    }
    changes_.back().rank = std::min(changes_.back().rank, rank);
  }

  std::size_t line_bytes_;
  std::string beginning_;  // of the current object's lines
  std::vector<AccessChange> changes_;
};

}  // namespace

std::vector<AccessChange> access_changes(const DeclaredObjects& before,
                                         const DeclaredObjects& after, std::size_t line_bytes) {
  AccessRecord record(line_bytes);
  record.compare("token", before.tokens, after.tokens);
  record.compare("access policy", before.access_policies, after.access_policies);
  record.compare("tenant", before.tenants, after.tenants);
  return std::move(record).take();
}

std::vector<std::string> describe_unrevoked_tokens(const DeclaredObjects& before,
                                                   const DeclaredObjects& after,
                                                   std::chrono::sys_seconds now) {
  // A removed tenant or access policy stays on the server as it was.
  DeclaredObjects on_server = after;
  on_server.tenants.insert(before.tenants.begin(), before.tenants.end());
  on_server.access_policies.insert(before.access_policies.begin(), before.access_policies.end());
  std::vector<std::string> lines;
  for (const auto& [name, token] : before.tokens) {
    const bool works = token.is_active && expiry_at(now, token.expiration) != Expiry::passed &&
                       !active_tenants(on_server, token.access_policy).empty();
    if (works && !after.tokens.contains(name))
      lines.push_back("token " + (may_repeat(name) ? name : "<redacted>") +
                      " keeps working, because removing it does not revoke it in the admin API; "
                      "to revoke it, declare it with status: inactive");
  }
  return lines;
}

}  // namespace tempo_admission::tempo
