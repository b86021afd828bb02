#include "policy/judge/config_rules/missing_volume.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "tempo_admission/base/container_directory.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/directories.hpp"
#include "tempo_admission/tempo/effective_config.hpp"
#include "tempo_admission/tempo/modules.hpp"

namespace tempo_admission::policy {
namespace {

// Tempo's built-in retention is long too, but nobody has asked for it.
bool asks_for_long_retention(const RetentionAndStorage& state) {
  const auto is_long = [&](const TenantBlock* entry) {
    const Setting& retention = state.retention_for_tenant_entry(entry);
    return retention.is_known() && retention.origin != Setting::Origin::builtin &&
           std::chrono::nanoseconds(retention.number) > std::chrono::hours(24);
  };
  if (!state.multitenancy.may_be_on()) return is_long(state.find_tenant_block("single-tenant"));
  return is_long(nullptr) || std::ranges::any_of(state.blocks, [&](const TenantBlock& entry) {
           return is_long(&entry);
         });
}

}  // namespace

std::optional<Diagnostic> check_for_missing_volume(const ConfigMapUnderRule& config_map,
                                                   const ConfigMapText& config) {
  const Setup& setup = config_map.review.setup;
  const bool has_pods =
      !setup.containers.empty() && config_map.review.holder.is != Holder::Is::file;
  if (!has_pods) return std::nullopt;
  const TempoFile file = config_map.files.under(config_map, Side::written, &config);
  tempo::ConfigSources sources;
  file.add_to(sources);
  const tempo::EffectiveConfig effective = effective_config(sources, setup);
  const Setting path = effective.value("storage.trace.local.path");
  const auto lacks_mount = [&](const TempoContainer& container) {
    return tempo::is_directory_ephemeral(path.text, container) &&
           find_mount_containing(path.text, container) == nullptr;
  };
  if (effective.value("storage.trace.backend").text != "local" || !path.is_known() ||
      !effective.runs(tempo::module::distributor) || !effective.runs(tempo::module::store) ||
      !std::ranges::all_of(setup.containers, lacks_mount))
    return std::nullopt;
  const FilePair files{file, config_map.files.counterpart(config_map, Side::written)};
  if (!asks_for_long_retention(files.retention_and_storage(setup))) return std::nullopt;
  Diagnostic warning =
      diagnostic(code::manifest_no_volume, path.position, {}, {}, std::string(path.field));
  warning.detail = Detail::lacks_volume;
  warning.message = meaning_of(warning);
  warning.hint = advice_for(warning.detail);
  end_hint_with(warning, "if this Tempo is disposable, mount an emptyDir");
  return warning;
}

}  // namespace tempo_admission::policy
