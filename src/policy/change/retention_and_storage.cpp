// This file finds how long a Tempo keeps traces and where it stores them. It reads Tempo's files
// and its Setup, which has the flags and volumes of its containers.
#include "policy/change/retention_and_storage.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <utility>
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/unknown_values.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// A row names the fields of tempo.yaml that say where one backend stores traces. The prefix counts,
// because traces are at PREFIX/TENANT/BLOCK in the bucket. Source: tempodb/backend/raw.go.
struct BackendFields {
  std::string_view name;
  std::array<std::string_view, 3> address;
  std::string_view endpoint;
};
constexpr auto backend_fields = std::to_array<BackendFields>({
    {.name = "local", .address = {"storage.trace.local.path"}, .endpoint = {}},
    {.name = "s3",
     .address = {"storage.trace.s3.bucket", "storage.trace.s3.prefix"},
     .endpoint = "storage.trace.s3.endpoint"},
    {.name = "gcs",
     .address = {"storage.trace.gcs.bucket_name", "storage.trace.gcs.prefix"},
     .endpoint = "storage.trace.gcs.endpoint"},
    {.name = "azure",
     .address = {"storage.trace.azure.container_name", "storage.trace.azure.storage_account_name",
                 "storage.trace.azure.prefix"},
     .endpoint = "storage.trace.azure.endpoint_suffix"},
});

// Records the volume that holds the path, which is that of the deepest file system above it.
void add_volume_at(const Setting& path, const Setup& setup, RetentionAndStorage& state) {
  if (setup.containers.empty()) state.volume.missing = "the volumes of Tempo are not known";
  const FileSystem* deepest_mount = nullptr;
  for (const TempoContainer& container : setup.containers)
    for (const FileSystem& mount : container.file_systems) {
      const bool is_above = (path.text + '/').starts_with(mount.path + '/');
      if (is_above && (deepest_mount == nullptr || mount.path.size() > deepest_mount->path.size()))
        deepest_mount = &mount;
    }
  if (deepest_mount == nullptr) return;
  state.volume.text = deepest_mount->volume;
  state.claims.number = deepest_mount->claims.value_or(1);
  state.deletes_spare_claims = deepest_mount->deletes_spare_claims && deepest_mount->claims;
  if (deepest_mount->storage_class)
    state.storage_class = Setting{.text = "class " + *deepest_mount->storage_class};
}

// Records the backend's address and endpoint. If the backend has no known name, as when a variable
// chooses it, this records the address fields of all backends.
void add_address(const tempo::EffectiveConfig& config, RetentionAndStorage& state) {
  const bool is_named =
      std::ranges::count(backend_fields, state.backend.text, &BackendFields::name) > 0;
  for (const BackendFields& backend : backend_fields) {
    if (is_named && state.backend.text != backend.name) continue;
    for (const std::string_view field : backend.address) {
      if (field.empty()) continue;
      Setting& part = state.address.emplace_back(config.value(field));
      while (part.text.ends_with('/')) part.text.pop_back();
    }
    if (is_named && !backend.endpoint.empty()) state.endpoint = config.value(backend.endpoint);
  }
}

}  // namespace

tempo::EffectiveConfig effective_config(tempo::ConfigSources files, const Setup& setup) {
  files.containers = setup.containers;
  files.doubt_about = [&setup](std::string_view field) { return doubt_from(setup.gaps, field); };
  return tempo::EffectiveConfig(std::move(files));
}

// The constants are upper bounds in CPU instructions; a tenant that loses nothing takes only about
// 900. Each variable (placeholder) is looked up in every container's arguments and environment.
std::uint64_t instructions_for_retentions(const tempo::OverridesJudgement* tenants,
                                          const Setup& setup) {
  constexpr std::uint64_t for_config = 2'000'000;
  constexpr std::uint64_t for_block = 6000;
  constexpr std::uint64_t for_item = 100;
  constexpr std::uint64_t for_container = 30'000;
  if (tenants == nullptr) return for_config;
  std::uint64_t for_variable = for_item;
  for (const TempoContainer& container : setup.containers)
    for_variable += for_container +
                    ((container.arguments.size() + container.environment.size()) * 3 * for_item);
  std::uint64_t sum = for_config;
  for (const tempo::Tenant& tenant : tenants->tenants)
    sum +=
        for_block + (tenant.fields.size() * for_item) + (tenant.placeholders.size() * for_variable);
  return sum;
}

RetentionAndStorage retention_and_storage(tempo::ConfigSources files, const Setup& setup) {
  const tempo::EffectiveConfig config = effective_config(std::move(files), setup);
  RetentionAndStorage state{config.retentions()};
  state.multitenancy = config.multitenancy();
  for (const auto& [name, id] : setup.tenant_ids) state.tenant_ids[name].text = id;
  state.replaced_names = setup.replaced_names();
  if (!config.has_config() && setup.containers.empty()) {
    // Without tempo.yaml and flags, the backend is unknown for the same reason as the retention.
    state.backend = {.missing = state.of_process.missing};
    return state;
  }
  state.backend = config.value("storage.trace.backend");
  add_address(config, state);
  if (state.backend.text == "local") {
    add_volume_at(state.address.front(), setup, state);
    state.is_on_no_volume = setup.gaps.empty() && state.address.front().is_known() &&
                            state.volume.is_known() && state.volume.text.empty();
  }
  if (state.backend.text == "s3") {
    state.bundled_store = setup.bundled_store;
    state.is_plain_http = config.value("storage.trace.s3.insecure").is_on();
  }
  return state;
}

}  // namespace tempo_admission::policy
