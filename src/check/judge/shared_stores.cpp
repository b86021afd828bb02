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

// Limits the work, because each comparison parses the files of both installations.
constexpr std::size_t max_compared_sharers = 8;

const std::string& store_address_of(const TraceStoreUser& user) {
  return user.store.address;
}

// Returns true if two installations with the same store address really share the store. If one's
// directory contains the other's, they are assumed to run in one cluster. They then share the store
// unless they have the same name and namespace, which makes them variants of one installation.
// Otherwise they may run in different clusters, so the address must not be a cluster-local Service.
bool share_same_trace_store(const TraceStoreUser& user, const TraceStoreUser& other) {
  const ResolvedInstallation& a = *user.tempo;
  const ResolvedInstallation& b = *other.tempo;
  if (!discovery::are_in_nested_directories(a.installation.place.file, b.installation.place.file))
    return user.store.is_global;
  return a.installation.name != b.installation.name || a.namespace_name() != b.namespace_name();
}

}  // namespace

std::string TraceStoreUser::name() const {
  const std::string& installation_name = tempo->installation.name;
  const std::string namespace_name = tempo->namespace_name();
  if (installation_name.empty()) return "the one in " + tempo->installation.place.file;
  return in_quotes(namespace_name.empty() ? installation_name
                                          : namespace_name + '/' + installation_name);
}

std::optional<TraceStoreUser> resolve_trace_store_user(const policy::Policy& policy,
                                                       const CheckOptions& options,
                                                       const ResolvedInstallation& resolved) {
  policy::Setup setup = setup_with_chosen_tempo_version(policy, options.tempo, resolved);
  auto store = policy::find_trace_store(policy, setup, resolved.namespace_name());
  if (!store) return std::nullopt;
  return TraceStoreUser{&resolved, std::move(setup), *std::move(store)};
}

TraceStoreUserIndex::TraceStoreUserIndex(const policy::Policy& policy, const CheckOptions& options,
                                         std::span<const ResolvedInstallation> tempos)
    : is_one_cluster_(options.tempo.is_stored) {
  for (const ResolvedInstallation& resolved : tempos)
    if (auto store_user = resolve_trace_store_user(policy, options, resolved))
      users_.push_back(*std::move(store_user));
  std::ranges::stable_sort(users_, {}, store_address_of);
}

std::vector<const TraceStoreUser*> TraceStoreUserIndex::find_users_losing_traces_to(
    const TraceStoreUser& user) const {
  std::vector<const TraceStoreUser*> endangered;
  if (!user.store.deletes_old_traces) return endangered;
  std::set<std::string_view> seen{user.store.retentions};
  for (const TraceStoreUser& other :
       std::ranges::equal_range(users_, store_address_of(user), {}, store_address_of)) {
    if (seen.contains(other.store.retentions) ||
        !(is_one_cluster_ || share_same_trace_store(user, other)))
      continue;
    seen.insert(other.store.retentions);
    endangered.push_back(&other);
    if (endangered.size() == max_compared_sharers) break;
  }
  return endangered;
}

std::vector<InstallationFinding> find_storage_conflicts(
    const policy::Policy& policy, const CheckOptions& options,
    std::span<const ResolvedInstallation> tempos) {
  std::vector<InstallationFinding> findings;
  if (tempos.size() < 2) return findings;
  const TraceStoreUserIndex users(policy, options, tempos);
  for (const TraceStoreUser& user : users.all()) {
    const std::string namespace_name = user.tempo->namespace_name();
    if (policy::exempts_namespace(policy, namespace_name)) continue;
    for (const TraceStoreUser* other : users.find_users_losing_traces_to(user)) {
      const policy::Change pair{
          .before = other->setup, .after = user.setup, .writer = user.tempo->writer()};
      auto diagnostic = policy::check_shared_storage(policy, pair, other->name());
      if (!diagnostic) continue;
      const Place& place = user.tempo->installation.place;
      findings.push_back({{place.file, place.line, namespace_name}, *std::move(diagnostic), place});
      break;
    }
  }
  return findings;
}

}  // namespace tempo_admission::check
