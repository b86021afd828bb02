// This file collects the settings that decide whether Tempo's stored traces stay readable: how long
// they are kept, where, and under which tenant. Callers compare the result before and after a
// change, to notice a new bucket, for example.
//
// The input is Tempo's files and its Setup, which has the flags and volumes of its containers. Each
// value is a Setting: a `text` or a `number`, or in `missing` the reason why it is unknown.
#include "policy/change/retention_and_storage.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include "policy/change/env_sources.hpp"
#include "tempo_admission/base/container_directory.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/unknown_values.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// The fields of tempo.yaml that determine where one backend stores traces. The prefix matters,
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

// Returns the deepest mount of any container that contains the path, or null if no mount does. Also
// returns the absolute path in that container.
std::pair<const FileSystem*, std::string> find_deepest_mount(const Setting& path,
                                                             const Setup& setup) {
  const auto depth = [](const FileSystem* mount) {
    return mount == nullptr ? 0 : normalize_directory(mount->path).size();
  };
  std::pair<const FileSystem*, std::string> deepest;
  for (const TempoContainer& container : setup.containers) {
    const FileSystem* mount = find_mount_containing(path.text, container);
    if (depth(mount) > depth(deepest.first))
      deepest = {mount, normalize_directory(path.text, container.directory)};
  }
  return deepest;
}

// Records the volume that holds the path of the backend "local".
void record_local_volume(const Setting& path, const Setup& setup, RetentionAndStorage& state) {
  if (setup.containers.empty()) state.volume.missing = "the volumes of Tempo are not known";
  const auto [mount, directory] = find_deepest_mount(path, setup);
  if (mount == nullptr) return;
  // Confirmations have a digest of this text.
  state.volume.text = mount->sub_path.empty()
                          ? mount->volume
                          : "directory " + in_quotes(mount->sub_path) + " of " + mount->volume;
  state.mount.text = normalize_directory(mount->path);
  if (!mount->volume.empty() && path.is_known())
    state.directory_on_volume =
        mount->volume +
        normalize_directory(directory.substr(state.mount.text.size()), mount->sub_path);
  // A StatefulSet's claim template creates one PersistentVolumeClaim per replica, and `claims`
  // counts them. Any other volume counts as one. With `whenScaled: Delete`, scaling down deletes
  // the claims of the removed pods, and the traces on them.
  const bool has_claim_per_replica = mount->claims.has_value();
  state.claims.number = mount->claims.value_or(1);
  state.deletes_claims_on_scale_down = mount->deletes_claims_on_scale_down && has_claim_per_replica;
  if (mount->storage_class) state.storage_class = Setting{.text = "class " + *mount->storage_class};
}

// Records the backend's address and endpoint. If the backend is not recognized, as with `backend:
// ${BACKEND}`, this records the address fields of all backends.
void record_storage_address(const tempo::EffectiveConfig& config, RetentionAndStorage& state) {
  const bool is_known_backend =
      std::ranges::count(backend_fields, state.backend.text, &BackendFields::name) > 0;
  for (const BackendFields& backend : backend_fields) {
    if (is_known_backend && state.backend.text != backend.name) continue;
    for (const std::string_view field : backend.address) {
      if (field.empty()) continue;
      Setting& part = state.address.emplace_back(config.value(field));
      while (part.text.ends_with('/')) part.text.pop_back();
    }
    if (is_known_backend && !backend.endpoint.empty())
      state.endpoint = config.value(backend.endpoint);
  }
}

}  // namespace

// Returns the values that take effect, from flags, files and defaults. A field counts as unknown if
// an input that could not be read (`setup.gaps`) may set it.
tempo::EffectiveConfig effective_config(tempo::ConfigSources files, const Setup& setup) {
  files.containers = setup.containers;
  files.doubt_about = [&setup](std::string_view field) {
    return explain_why_field_is_uncertain(setup.gaps, field);
  };
  return tempo::EffectiveConfig(std::move(files));
}

// The cost constants in this function are upper bounds, in CPU instructions.
std::uint64_t estimate_retention_cpu_cost(const tempo::OverridesJudgement* tenants,
                                          const Setup& setup) {
  constexpr std::uint64_t config_cost = 2'000'000;
  constexpr std::uint64_t per_tenant = 6000;
  constexpr std::uint64_t per_field = 100;
  constexpr std::uint64_t per_container = 30'000;
  constexpr std::uint64_t per_argument_or_variable = 300;
  if (tenants == nullptr) return config_cost;
  // A placeholder is a field with a ${VARIABLE}, which is looked up in every container.
  std::uint64_t per_placeholder = per_field;
  for (const TempoContainer& container : setup.containers) {
    const auto searched_count = container.arguments.size() + container.environment.size();
    per_placeholder += per_container + (searched_count * per_argument_or_variable);
  }
  std::uint64_t sum = config_cost;
  for (const tempo::Tenant& tenant : tenants->tenants)
    sum += per_tenant + (tenant.fields.size() * per_field) +
           (tenant.placeholders.size() * per_placeholder);
  return sum;
}

RetentionAndStorage collect_retention_and_storage(tempo::ConfigSources files, const Setup& setup) {
  const tempo::EffectiveConfig config = effective_config(std::move(files), setup);
  RetentionAndStorage state{config.retentions()};
  state.multitenancy = config.multitenancy();
  // The gateway of tempo-operator replaces each tenant's name with an ID, and Tempo stores the
  // traces under that ID. So a new ID puts the old traces out of reach.
  for (const auto& [name, id] : setup.tenant_ids) state.tenant_ids[name].text = id;
  state.tenant_names_replaced_by_gateway = setup.tenant_names_replaced_by_gateway();
  if (!config.has_config() && setup.containers.empty()) {
    // Without tempo.yaml and flags, the backend is unknown for the same reason as the retention.
    const Setting& global_retention = state.of_process;
    state.backend = {.missing = global_retention.missing};
    return state;
  }
  state.backend = config.value("storage.trace.backend");
  record_storage_address(config, state);
  state.env_from = env_sources_of(setup.containers);
  if (state.backend.text == "local") {
    const Setting& path = state.address.front();
    record_local_volume(path, setup, state);
    const bool is_all_known = std::ranges::none_of(setup.gaps, may_add_volume) && path.is_known() &&
                              state.volume.is_known();
    state.has_no_volume = is_all_known && state.volume.text.empty();
  }
  if (state.backend.text == "s3") {
    // Tempo's chart can bundle an object store (MinIO). Removing that store removes the traces.
    state.bundled_store = setup.bundled_store;
    state.is_plain_http = config.value("storage.trace.s3.insecure").is_on();
  }
  return state;
}

}  // namespace tempo_admission::policy
