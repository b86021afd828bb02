// The kinds of files that rules judge in ConfigMaps, one row each: a further kind is a row here and
// files of its own.
#pragma once

#include <array>
#include <cstddef>
#include <string_view>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// The webhook that sends what a kind of rule judges. Alerts and overlays use the names.
struct WebhookForm {
  const char* name = nullptr;
  const char* resource = nullptr;
  const char* condition = "";      // empty: none
  bool needs_both_phases = false;  // objects are patched, and then judged as they are stored
  bool only_validates = false;     // it is left out of the mutating configuration
  // What the presets select by.
  const char* key = nullptr;  // null for Services
  const char* label = "app.kubernetes.io/name";
  const char* label_value = "tempo";
};

struct TextKind {
  std::string_view section;  // of the policy file
  WebhookForm webhook;
  void (*check)(ConfigMapUnderRule& config_map);
  // Of the same files in Secrets, for rules that ask for it; without a name, none is judged there.
  WebhookForm secrets_webhook = {};
};

// By TextFormat.
inline constexpr std::array<TextKind, 3> text_kinds{{
    {.section = "tenants",
     .webhook = {.name = "overrides.tempo-admission.io",
                 .resource = "configmaps",
                 .condition = "has-overrides",
                 .key = "overrides.yaml"},
     .check = check_overrides},
    {.section = "tenants",
     .webhook = {.name = "tenants.tempo-admission.io",
                 .resource = "configmaps",
                 .condition = "has-tenants",
                 .key = "tenants.yaml",
                 .label = "tempo-admission.io/tenants",
                 .label_value = "true"},
     .check = check_declared_tenants},
    {.section = "configs",
     .webhook = {.name = "config.tempo-admission.io",
                 .resource = "configmaps",
                 .condition = "has-config",
                 .key = "tempo.yaml"},
     .check = check_tempo_yaml,
     // A Secret is only looked at: what could change it never sees it.
     .secrets_webhook = {.name = "config-secrets.tempo-admission.io",
                         .resource = "secrets",
                         .condition = "has-config",
                         .only_validates = true,
                         .key = "tempo.yaml"}},
}};

[[nodiscard]] constexpr const TextKind& kind_of(TextFormat format) {
  return text_kinds[static_cast<std::size_t>(format)];
}

}  // namespace tempo_admission::policy
