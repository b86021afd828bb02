// Compares two declarations for the record of who may do what.
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::size_t max_changed_terms = 10;  // of one object
constexpr std::size_t max_term_bytes = 100;

// What an object says about access, as fields with their values. A field may have several.
using Terms = std::set<std::pair<std::string_view, std::string>>;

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

std::string unless_secret(const std::string& text) {
  return text.size() <= max_term_bytes && may_repeat(text) ? text : "<redacted>";
}

// The terms that `others` lacks, each after a blank and the sign.
std::string terms_beyond(const Terms& terms, const Terms& others, const std::string& sign) {
  std::string text;
  std::size_t count = 0;
  for (const auto& term : terms)
    if (!term.second.empty() && !others.contains(term) && ++count <= max_changed_terms)
      text += ' ' + sign + std::string(term.first) + '=' + unless_secret(term.second);
  return count <= max_changed_terms
             ? text
             : text + " and " + std::to_string(count - max_changed_terms) + " more";
}

class AccessRecord {
 public:
  explicit AccessRecord(std::size_t most) : most_(most) {}

  template <class Object>
  void compare(const std::string& kind, const std::map<std::string, Object>& before,
               const std::map<std::string, Object>& after) {
    for (const auto& [name, object] : after) {
      const auto old = before.find(name);
      if ((old != before.end() && old->second == object) || count_if_full()) continue;
      const Terms now = terms_of(object);
      if (old == before.end())
        add("added " + kind, name, ':' + terms_beyond(now, {}, ""));
      else if (const Terms then = terms_of(old->second); then != now)
        add("changed " + kind, name,
            ':' + terms_beyond(then, now, "-") + terms_beyond(now, then, "+"));
    }
    for (const auto& [name, object] : before)
      if (!after.contains(name) && !count_if_full()) add("removed " + kind, name, "");
  }

  std::vector<std::string> lines() && {
    if (left_out_ > 0) lines_.push_back("and " + counted(left_out_, "more change") + " of access");
    return std::move(lines_);
  }

 private:
  bool count_if_full() {
    if (lines_.size() == most_) ++left_out_;
    return left_out_ > 0;
  }

  void add(const std::string& what, const std::string& name, const std::string& terms) {
    lines_.push_back(what + ' ' + unless_secret(name) + terms);
  }

  std::size_t most_;
  std::vector<std::string> lines_;
  std::size_t left_out_ = 0;
};

}  // namespace

std::vector<std::string> access_changes(const DeclaredObjects& before, const DeclaredObjects& after,
                                        std::size_t most) {
  AccessRecord record(most);
  record.compare("token", before.tokens, after.tokens);
  record.compare("access policy", before.access_policies, after.access_policies);
  record.compare("tenant", before.tenants, after.tenants);
  return std::move(record).lines();
}

}  // namespace tempo_admission::tempo
