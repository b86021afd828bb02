// Compares two declarations of tenants, and lists the changes in access.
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
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

// A field of an object that affects access, with its value. A field may occur with several values.
// An omitted field has an empty value.
using AccessAttribute = std::pair<std::string_view, std::string>;
using AccessAttributes = std::set<AccessAttribute>;

std::string status_of(const auto& object) {
  return object.is_active ? "active" : "inactive";
}

AccessAttributes access_attributes_of(const DeclaredObjects::Tenant& tenant) {
  return {{"status", status_of(tenant)},
          {"cluster", tenant.cluster},
          {"secretNamespace", tenant.secret_namespace}};
}

AccessAttributes access_attributes_of(const DeclaredObjects::AccessPolicy& policy) {
  AccessAttributes attributes{{"status", status_of(policy)}};
  for (const std::string& scope : policy.scopes) attributes.emplace("scope", scope);
  for (const auto& [tenant, cluster, selectors] : policy.realms)
    attributes.emplace("tenant",
                       tenant + (cluster.empty() ? "" : '@' + cluster) + joined(selectors, ""));
  return attributes;
}

AccessAttributes access_attributes_of(const DeclaredObjects::Token& token) {
  return {{"status", status_of(token)},
          {"access_policy", token.access_policy},
          {"expiration", token.expiration},
          {"secretNamespace", token.secret_namespace},
          {"generation", token.generation == 1 ? "" : std::to_string(token.generation)},
          {"oldValueUntil", token.old_value_until}};
}

// Ranks the removal of a value. Removing a tenant or a scope restricts access. For any other field,
// the removed value is replaced by a new one, which determines the rank. So the removal itself gets
// the least important rank, `renewal`.
AccessRank rank_removed_attribute(const AccessAttribute& attribute) {
  return is_one_of(attribute.first, {"tenant", "scope"}) ? AccessRank::restriction
                                                         : AccessRank::renewal;
}

AccessRank rank_added_attribute(const AccessAttribute& attribute, const AccessAttributes& before) {
  const auto& [field, value] = attribute;
  if (field == "status" && value == "inactive") return AccessRank::restriction;
  if (is_one_of(field, {"generation", "oldValueUntil"})) return AccessRank::rotation;
  if (field != "expiration") return AccessRank::widening;
  constexpr auto never = std::chrono::sys_seconds::max();
  const auto new_expiration = parse_rfc3339(value).value_or(never);
  const auto old_expiration =
      parse_rfc3339(before.lower_bound({field, ""})->second).value_or(never);
  if (new_expiration == never) return AccessRank::widening;
  return new_expiration < old_expiration ? AccessRank::restriction : AccessRank::renewal;
}

class AccessChangeCollector {
 public:
  explicit AccessChangeCollector(std::size_t line_bytes) : line_bytes_(line_bytes) {}

  template <class Object>
  void compare(const std::string& kind, const std::map<std::string, Object>& before,
               const std::map<std::string, Object>& after) {
    for (const auto& [name, object] : after) {
      const auto old = before.find(name);
      if (old == before.end())
        record_added(describe_object(kind, name), access_attributes_of(object));
      else if (old->second != object)
        record_changed(describe_object(kind, name), access_attributes_of(old->second),
                       access_attributes_of(object));
    }
    for (const auto& [name, object] : before)
      if (!after.contains(name))
        changes_.push_back(
            {.rank = AccessRank::restriction, .line = "removed " + describe_object(kind, name)});
  }

  std::vector<AccessChange> take() && {
    std::ranges::stable_sort(changes_, {}, &AccessChange::rank);
    return std::move(changes_);
  }

 private:
  [[nodiscard]] bool may_show(const std::string& text) const {
    return text.size() <= line_bytes_ / 2 && may_repeat(text);
  }

  // Returns the value for display, or "<redacted>" if it may be secret or is too long. For
  // "TENANT@CLUSTER", the tenant's name is still shown. A name with a colon is not, because it may
  // be the "user:password" of a URL.
  [[nodiscard]] std::string format_value(const AccessAttribute& attribute) const {
    const auto& [field, value] = attribute;
    if (may_show(value)) return value;
    const std::string tenant = value.substr(0, value.find_first_of("@{"));
    const bool is_tenant_name = field == "tenant" && tenant.find(':') == std::string::npos;
    return (is_tenant_name && may_show(tenant) ? tenant : "") + "<redacted>";
  }

  [[nodiscard]] std::string describe_object(const std::string& kind,
                                            const std::string& name) const {
    return kind + ' ' + (may_show(name) ? name : "<redacted>");
  }

  void record_added(const std::string& object, const AccessAttributes& attributes) {
    line_prefix_ = "added " + object + ':';
    begin_line();
    for (const AccessAttribute& attribute : attributes)
      append(" ", attribute, AccessRank::addition);
  }

  void record_changed(const std::string& object, const AccessAttributes& before,
                      const AccessAttributes& after) {
    if (before == after) return;
    line_prefix_ = "changed " + object + ':';
    begin_line();
    for (const AccessAttribute& attribute : before)
      if (!after.contains(attribute)) append(" -", attribute, rank_removed_attribute(attribute));
    for (const AccessAttribute& attribute : after)
      if (!before.contains(attribute))
        append(" +", attribute, rank_added_attribute(attribute, before));
  }

  void begin_line() { changes_.push_back({.rank = AccessRank::renewal, .line = line_prefix_}); }

  // A line gets the most important (lowest) rank among its attributes.
  void append(const char* sign, const AccessAttribute& attribute, AccessRank rank) {
    if (!attribute.second.empty()) {
      const std::string text = sign + std::string(attribute.first) + '=' + format_value(attribute);
      const std::size_t line_length = changes_.back().line.size();
      if (line_length > line_prefix_.size() && line_length + text.size() > line_bytes_)
        begin_line();
      changes_.back().line += text;
    }
    changes_.back().rank = std::min(changes_.back().rank, rank);
  }

  std::size_t line_bytes_;
  std::string line_prefix_;  // starts each line of the current object
  std::vector<AccessChange> changes_;
};

}  // namespace

std::vector<AccessChange> access_changes(const DeclaredObjects& before,
                                         const DeclaredObjects& after, std::size_t line_bytes) {
  AccessChangeCollector collector(line_bytes);
  collector.compare("token", before.tokens, after.tokens);
  collector.compare("access policy", before.access_policies, after.access_policies);
  collector.compare("tenant", before.tenants, after.tenants);
  return std::move(collector).take();
}

}  // namespace tempo_admission::tempo
