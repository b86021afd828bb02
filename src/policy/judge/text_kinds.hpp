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
  bool may_fail_closed = false;    // where the operator asks for it
  bool needs_both_phases = false;  // objects are patched, and then judged as they are stored
  bool only_validates = false;     // it is left out of the mutating configuration
};

struct TextKind {
  std::string_view section;  // of the policy file
  WebhookForm webhook;
  void (*judge)(ConfigMapUnderRule& config_map);
  // Of the same files in Secrets, for rules that ask for it; without a name, none is judged there.
  WebhookForm secrets_webhook = {};
};

// By TextFormat.
inline constexpr std::array<TextKind, 3> text_kinds{{
    {.section = "tenants",
     .webhook = {"overrides.tempo-admission.io", "configmaps", "has-overrides", true},
     .judge = judge_overrides_rule},
    {.section = "tenants",
     .webhook = {"tenants.tempo-admission.io", "configmaps", "has-tenants", true},
     .judge = judge_declared_rule},
    {.section = "configs",
     .webhook = {"config.tempo-admission.io", "configmaps", "has-config"},
     .judge = judge_config_rule,
     // A Secret is only looked at: what could change it never sees it.
     .secrets_webhook = {.name = "config-secrets.tempo-admission.io",
                         .resource = "secrets",
                         .condition = "has-config",
                         .only_validates = true}},
}};

[[nodiscard]] constexpr const TextKind& kind_of(TextFormat format) {
  return text_kinds[static_cast<std::size_t>(format)];
}

}  // namespace tempo_admission::policy
