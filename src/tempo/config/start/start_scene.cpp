#include "tempo/config/start/start_scene.hpp"
#include "tempo/config/start/start_flags.hpp"

#include <algorithm>
#include <array>

namespace tempo_admission::tempo {
namespace {

struct Target {
  std::string_view name;
  Modules modules;  // beside server and overrides
  VersionSet versions = VersionSet::all();
  std::string_view successor = {};  // in 3.0, if that does not have it
};

constexpr auto in_2_x = VersionSet::before(Version::v3_0);
constexpr auto since_2_8 = VersionSet::since(Version::v2_8);

constexpr Modules single_binary_2 = module::store | module::distributor | module::ingester |
                                    module::querier | module::query_frontend | module::compactor |
                                    module::metrics_generator;
constexpr Modules single_binary_3 = module::store | module::distributor | module::querier |
                                    module::query_frontend | module::metrics_generator |
                                    module::live_store | module::backend_scheduler |
                                    module::backend_worker;

constexpr std::string_view single_binary = "all";

// cmd/tempo/app/modules.go.
constexpr auto targets = std::to_array<Target>({
    {single_binary, single_binary_2, in_2_x},
    {single_binary, single_binary_3, ~in_2_x},
    {"scalable-single-binary", single_binary_2, in_2_x, single_binary},
    {"all-3.0", 0, VersionSet::of(Version::v2_10)},  // experimental; its modules are not judged
    {"distributor", module::distributor},
    {"ingester", module::ingester | module::store, in_2_x, "live-store and block-builder"},
    {"querier", module::querier | module::store},
    {"query-frontend", module::query_frontend | module::store},
    {"compactor", module::compactor | module::store, in_2_x,
     "backend-scheduler and backend-worker"},
    {"metrics-generator", module::metrics_generator},
    {"metrics-generator-no-local-blocks", module::metrics_generator, since_2_8},
    {"live-store", module::live_store, VersionSet::since(Version::v2_9)},
    {"backend-scheduler", module::backend_scheduler | module::store, since_2_8},
    {"backend-worker", module::backend_worker | module::store, since_2_8},
    {"block-builder", module::block_builder | module::store, since_2_8},
});

// Modules that others need: Tempo starts them alone, too, with a warning.
constexpr auto internal_targets = std::to_array<std::string_view>({
    "server",
    "internal-server",
    "memberlist-kv",
    "overrides",
    "overrides-api",
    "store",
    "optional-store",
    "usage-report",
    "cache-provider",
    "common",
    "ring",
    "ingester-ring",
    "secondary-ring",
    "metrics-generator-ring",
    "live-store-ring",
    "partition-ring",
    "generator-ring-watcher",
});

constexpr auto names = std::to_array<Target>({
    {"query-frontend", module::query_frontend},
    {"querier", module::querier},
    {"distributor", module::distributor},
    {"ingester", module::ingester},
    {"compactor", module::compactor},
    {"metrics-generator", module::metrics_generator},
    {"live-store", module::live_store},
    {"backend-scheduler", module::backend_scheduler},
    {"backend-worker", module::backend_worker},
    {"block-builder", module::block_builder},
    {"store", module::store},
    {"overrides module", module::overrides},
    {"server", module::server},
});

constexpr Modules everywhere = module::server | module::overrides;

}  // namespace

Modules modules_of(std::string_view name, Version version) {
  if (!is_target(name, version) && successor_of_target(name) == single_binary) name = single_binary;
  Modules modules = module::server;
  for (const Target& target : targets) {
    if (target.name != name) continue;
    modules = everywhere | target.modules;
    if (target.versions.contains(version)) break;
  }
  return modules;
}

VersionSet versions_with_target(std::string_view name) {
  if (std::ranges::find(internal_targets, name) != internal_targets.end()) return VersionSet::all();
  VersionSet versions;
  for (const Target& target : targets)
    if (target.name == name) versions = versions | target.versions;
  return versions;
}

std::string_view successor_of_target(std::string_view name) {
  const auto* const found = std::ranges::find(targets, name, &Target::name);
  return found == targets.end() ? std::string_view() : found->successor;
}

StartScene::StartScene(const ConfigReading& reading) : reading_(reading) {
  for (const auto target : reading.targets()) {
    modules_ |= modules_of(target, reading.version());
    is_single_binary_ = is_single_binary_ && target == single_binary;
  }
}

std::string_view StartScene::name_of(Modules any) const {
  for (const auto& name : names)
    if ((name.modules & any & modules_) != 0) return name.name;
  return "Tempo";
}

// If nothing names a target, the chart can still tell that the default one does not run.
bool StartScene::has_rings() const {
  const ConfigSettings& settings = reading_.settings();
  return runs_in_parts() ||
         (settings.is_distributed && settings.targets.empty() && !reading_.node("target"));
}

bool StartScene::has_memberlist_tls() const {
  return has_rings() && reading_.flag("memberlist.tls_enabled");
}

bool StartScene::has_internal_server() const {
  return reading_.flag("internal_server.enable");
}

bool StartScene::has_local_backend() const {
  constexpr std::string_view backend = "storage.trace.backend";
  return reading_.text(backend) == "local" && !is_left_to_flag(backend, reading_);
}

bool StartScene::has_storage_cache() const {
  const auto cache = reading_.text("storage.trace.cache");
  return cache == "memcached" || cache == "redis";
}

bool StartScene::has_caches() const {
  const auto list = reading_.node("cache.caches");
  return list && list.kind() == yaml::NodeKind::sequence && list.size() > 0;
}

bool StartScene::has_overrides_file() const {
  return !reading_.text(reading_.in_form("overrides.per_tenant_override_config")).empty();
}

bool StartScene::has_user_overrides() const {
  return reading_.flag(reading_.in_form("overrides.user_configurable_overrides.enabled"));
}

bool StartScene::has_local_overrides() const {
  const auto backend = reading_.in_form("overrides.user_configurable_overrides.client.backend");
  return has_user_overrides() && reading_.text(backend) == "local";
}

bool StartScene::has_global_rates() const {
  return reading_.text(reading_.values().has_legacy_overrides()
                           ? "overrides.<legacy>.ingestion_rate_strategy"
                           : "overrides.defaults.ingestion.rate_strategy") == "global";
}

bool StartScene::has_generator() const {
  return !reading_.text("metrics_generator.storage.path").empty();
}

bool StartScene::checks_traces_wal() const {
  return reading_.version() >= Version::v2_8 && has_generator() &&
         !reading_.text("metrics_generator.traces_storage.path").empty();
}

bool StartScene::checks_query_wal() const {
  return reading_.version() >= Version::v2_8 && has_generator() &&
         !reading_.text("metrics_generator.traces_query_storage.path").empty();
}

bool StartScene::has_generator_ring() const {
  return has_generator() &&
         (is_2_x() || reading_.text("metrics_generator.ring_mode") == "generator");
}

bool StartScene::has_shared_generator_ring() const {
  return has_rings() && has_generator_ring();
}

bool StartScene::has_compactor_ring() const {
  return !reading_.text("compactor.ring.kvstore.store").empty();
}

bool StartScene::has_worker_ring() const {
  return has_rings() && !reading_.text("backend_worker.ring.kvstore.store").empty();
}

bool StartScene::has_compaction() const {
  return !reading_.flag("compactor.disabled");
}

}  // namespace tempo_admission::tempo
