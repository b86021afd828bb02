#include "policy/change/read_keeping.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/keeping.hpp"
#include "policy/change/settings.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

using tempo::Version;

// A field of tempo.yaml and the flag that wins over it.
struct FieldOrFlag {
  std::string_view field;
  std::string_view flag = field;
};

// Blocks are at PREFIX/TENANT/BLOCK in the bucket. Source: tempodb/backend/raw.go.
struct BackendFields {
  std::string_view name;
  std::array<FieldOrFlag, 3> address;
  FieldOrFlag endpoint;
};
constexpr auto backend_fields = std::to_array<BackendFields>({
    {"local", {{{"storage.trace.local.path"}}}, {}},
    {"s3",
     {{{"storage.trace.s3.bucket"}, {"storage.trace.s3.prefix"}}},
     {"storage.trace.s3.endpoint"}},
    {"gcs",
     {{{"storage.trace.gcs.bucket_name", "storage.trace.gcs.bucket"},
       {"storage.trace.gcs.prefix"}}},
     {"storage.trace.gcs.endpoint"}},
    {"azure",
     {{{"storage.trace.azure.container_name"},
       {"storage.trace.azure.storage_account_name"},
       {"storage.trace.azure.prefix"}}},
     {"storage.trace.azure.endpoint_suffix", "storage.trace.azure.endpoint"}},
});

constexpr std::string_view of_compactor = "compactor.compaction.block_retention";
constexpr std::string_view of_workers = "backend_worker.compaction.block_retention";

// Tempo 2.8 to 2.10 can run the workers of 3.0 in place of the compactor, but only if a target asks
// for them.
bool deletes_by_workers(const Settings& settings) {
  if (settings.version() >= Version::v3_0) return true;
  const std::string in_file = settings.effective("target").text;
  const auto starts_workers = [&](std::string_view of_flag) {
    const std::string_view target = of_flag.empty() ? in_file : of_flag;
    return target == "all-3.0" ||
           (tempo::modules_of(target, settings.version()) & tempo::module::backend_worker) != 0;
  };
  const auto& containers = settings.setup().containers;
  if (containers.empty()) return starts_workers({});
  return std::ranges::any_of(
      containers, [&](const auto& one) { return starts_workers(one.value_of("target")); });
}

// The flag has had several names, with "compaction." once or twice.
std::string_view retention_flag(const Setup& setup, std::string_view component) {
  for (const TempoContainer& container : setup.containers)
    for (const std::string& argument : container.arguments)
      if (const auto name = go_flag_name(argument);
          name.starts_with(component) && name.ends_with(".block-retention"))
        return name;
  return {};
}

void read_process(const Settings& settings, Keeping& keeping) {
  const Setup& setup = settings.setup();
  if (deletes_by_workers(settings)) {
    keeping.of_process = settings.effective(of_workers, retention_flag(setup, "backend-worker."));
    return;
  }
  keeping.of_process = settings.effective(of_compactor, retention_flag(setup, "compactor."));
  if (setup.containers.empty() && !settings.written(of_compactor))
    keeping.of_possible_workers = settings.written(of_workers);
  const Setting stopped = settings.effective("compactor.disabled", "compactor.disabled");
  if (!stopped.is_on()) return;
  keeping.is_stopped = stopped;
  keeping.is_stopped.number = for_ever;
}

// Since Tempo 2.8, compaction_disabled stops retention too. Source: tempodb/retention.go.
std::optional<Setting> retention_of_block(std::optional<Setting> retention,
                                          std::optional<Setting> disabled, Version version) {
  if (retention && retention->is_known() && retention->number == 0) retention.reset();
  if (!disabled || version < Version::v2_8) return retention;
  if (disabled->is_known() && !disabled->is_on()) return retention;
  if (disabled->is_known()) {
    disabled->number = for_ever;
  } else if (retention) {
    disabled->text += retention->text;
    disabled->number = retention->number;
  }
  return disabled;
}

Block read_defaults(const Settings& settings) {
  if (!settings.has_config())
    return {.retention =
                Setting{.text = "of the defaults", .missing = settings.doubt_about(of_compactor)}};
  return {.retention = retention_of_block(
              settings.written("overrides.defaults.compaction.block_retention"),
              settings.written("overrides.defaults.compaction.compaction_disabled"),
              settings.version())};
}

std::vector<Block> read_blocks(const Settings& settings,
                               const std::vector<tempo::Tenant>& tenants) {
  std::vector<Block> blocks;
  blocks.reserve(tenants.size());
  for (const tempo::Tenant& tenant : tenants)
    blocks.push_back(
        {.tenant = tenant.name,
         .position = tenant.position,
         .retention = retention_of_block(settings.written(tenant, "compaction.block_retention"),
                                         settings.written(tenant, "compaction.compaction_disabled"),
                                         settings.version())});
  if (!std::ranges::is_sorted(blocks, {}, &Block::tenant))
    std::ranges::sort(blocks, {}, &Block::tenant);
  return blocks;
}

// Why the file that Tempo reads may have blocks that `file` does not show; empty if it has none.
std::string why_more_blocks(const Settings& settings, const ReadTenants& file,
                            const Setting& path) {
  const std::string& doubt = settings.doubt_about(path.field);
  if (settings.has_config() && !doubt.empty()) return doubt;
  if (file.tenants == nullptr) return "the tenants' overrides are in another file or object";
  if (file.tenants->hides_tenants) return "some tenants come from an environment variable";
  const bool has_other_name = settings.has_config() && !file.key.empty() &&
                              path.text.substr(path.text.rfind('/') + 1) != file.key;
  return has_other_name ? "tempo.yaml names another overrides file" : "";
}

void read_tenants(const Settings& settings, const ReadTenants& file, Keeping& keeping) {
  const Setting path = settings.effective("overrides.per_tenant_override_config");
  const bool is_mounted = file.tenants != nullptr && file.key.empty();
  if (path.is_known() && path.text.empty() && !is_mounted) return;
  if (file.tenants != nullptr) keeping.blocks = read_blocks(settings, file.tenants->tenants);
  if (std::string why = why_more_blocks(settings, file, path); !why.empty())
    keeping.more_blocks = {.text = path.text + why, .missing = std::move(why)};
}

// Of the file systems above the path, the deepest one holds it.
Setting volume_at(const Setting& path, const Setup& setup) {
  if (setup.containers.empty()) return {.missing = "the volumes of Tempo are not known"};
  const FileSystem* holder = nullptr;
  for (const TempoContainer& container : setup.containers)
    for (const FileSystem& one : container.file_systems) {
      const bool is_above = (path.text + '/').starts_with(one.path + '/');
      if (is_above && (holder == nullptr || one.path.size() > holder->path.size())) holder = &one;
    }
  return {.text = holder != nullptr ? holder->volume : ""};
}

void read_storage(const Settings& settings, Keeping& keeping) {
  keeping.backend = settings.effective("storage.trace.backend", "storage.trace.backend");
  for (const BackendFields& backend : backend_fields) {
    // A backend that a variable chooses may be any of them.
    const bool is_named =
        std::ranges::count(backend_fields, keeping.backend.text, &BackendFields::name) > 0;
    if (is_named && keeping.backend.text != backend.name) continue;
    for (const auto& [field, flag] : backend.address) {
      if (field.empty()) continue;
      Setting& part = keeping.address.emplace_back(settings.effective(field, flag));
      while (part.text.ends_with('/')) part.text.pop_back();
    }
    if (is_named && !backend.endpoint.field.empty())
      keeping.endpoint = settings.effective(backend.endpoint.field, backend.endpoint.flag);
  }
  if (keeping.backend.text == "local")
    keeping.volume = volume_at(keeping.address.front(), settings.setup());
  if (keeping.backend.text == "s3") keeping.bundled_store = settings.setup().bundled_store;
}

// `auth_enabled` is its old name.
Setting read_multitenancy(const Settings& settings) {
  Setting old = settings.effective("auth_enabled", "auth.enabled");
  if (old.is_on()) return old;
  Setting current = settings.effective("multitenancy_enabled", "multitenancy.enabled");
  if (current.is_on() || old.text.empty()) return current;
  return old;
}

}  // namespace

Keeping read_keeping(const Settings& settings, const ReadTenants& file) {
  Keeping keeping;
  keeping.defaults = read_defaults(settings);
  read_tenants(settings, file, keeping);
  keeping.multitenancy = read_multitenancy(settings);
  if (!settings.has_config()) {
    const std::string& why = settings.doubt_about(of_compactor);
    keeping.of_process = {.text = "of the process", .missing = why};
    keeping.backend = {.missing = why};
    return keeping;
  }
  read_process(settings, keeping);
  read_storage(settings, keeping);
  return keeping;
}

}  // namespace tempo_admission::policy
