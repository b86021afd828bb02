#include "check/judge/shared_stores.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "check/judge/provisioning.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/shared_storage.hpp"

namespace tempo_admission::check {
namespace {

// Each comparison parses both installations.
constexpr std::size_t max_compared_sharers = 8;

const std::string& address_of(const StoreUser& one) {
  return one.store.address;
}

// Files on one path are for one cluster. There, equal names are variants of one installation, of
// which only one runs.
bool run_on_one_store(const StoreUser& one, const StoreUser& other) {
  const ResolvedInstallation& a = *one.tempo;
  const ResolvedInstallation& b = *other.tempo;
  if (!discovery::are_in_nested_directories(a.installation.place.file, b.installation.place.file))
    return one.store.is_global;
  return a.installation.name != b.installation.name || a.namespace_name() != b.namespace_name();
}

}  // namespace

std::string StoreUser::name() const {
  const std::string& own = tempo->installation.name;
  const std::string space = tempo->namespace_name();
  if (own.empty()) return "the one in " + tempo->installation.place.file;
  return in_quotes(space.empty() ? own : space + '/' + own);
}

std::optional<StoreUser> resolve_store_user(const policy::Policy& policy,
                                            const CheckOptions& options,
                                            const ResolvedInstallation& one) {
  policy::Setup setup = setup_with_version(policy, options.tempo, one);
  auto store = policy::find_trace_store(policy, setup, one.namespace_name());
  if (!store) return std::nullopt;
  return StoreUser{&one, std::move(setup), *std::move(store)};
}

StoreUsers::StoreUsers(const policy::Policy& policy, const CheckOptions& options,
                       std::span<const ResolvedInstallation> tempos)
    : is_one_cluster_(options.tempo.is_stored) {
  for (const ResolvedInstallation& one : tempos)
    if (auto user = resolve_store_user(policy, options, one)) users_.push_back(*std::move(user));
  std::ranges::stable_sort(users_, {}, address_of);
}

std::vector<const StoreUser*> StoreUsers::users_endangered_by(const StoreUser& one) const {
  std::vector<const StoreUser*> found;
  if (!one.store.deletes_old_traces) return found;
  std::set<std::string_view> seen{one.store.retentions};
  for (const StoreUser& other : std::ranges::equal_range(users_, address_of(one), {}, address_of)) {
    if (seen.contains(other.store.retentions) || !(is_one_cluster_ || run_on_one_store(one, other)))
      continue;
    seen.insert(other.store.retentions);
    found.push_back(&other);
    if (found.size() == max_compared_sharers) break;
  }
  return found;
}

std::vector<InstallationFinding> check_shared_storage(
    const policy::Policy& policy, const CheckOptions& options,
    std::span<const ResolvedInstallation> tempos) {
  std::vector<InstallationFinding> findings;
  if (tempos.size() < 2) return findings;
  const StoreUsers users(policy, options, tempos);
  for (const StoreUser& one : users.all()) {
    const std::string space = one.tempo->namespace_name();
    if (policy::exempts_namespace(policy, space)) continue;
    for (const StoreUser* other : users.users_endangered_by(one)) {
      const policy::Change pair{
          .before = other->setup, .after = one.setup, .writer = one.tempo->writer()};
      auto what = policy::check_shared_storage(policy, pair, other->name());
      if (!what) continue;
      const Place& place = one.tempo->installation.place;
      findings.push_back({{place.file, place.line, space}, *std::move(what), place});
      break;
    }
  }
  return findings;
}

}  // namespace tempo_admission::check
