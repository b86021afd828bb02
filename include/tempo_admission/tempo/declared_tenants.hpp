// The declared tenant list: tenants, access policies and tokens to be provisioned at the gateway or
// the admin API (label tempo-admission.io/tenants, key tenants.yaml). The format is our own; see
// docs/policy.md. Knows nothing of Kubernetes objects, rules or modes. Pure: any thread may call
// these.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::tempo {

// The annotation of the ConfigMap that says where its declaration is provisioned, and its values.
inline constexpr std::string_view backend_annotation = "tempo-admission.io/backend";
inline constexpr std::string_view gateway_backend = "gateway";
inline constexpr std::string_view admin_api_backend = "admin-api";

// What the operator allows, and limits.
struct DeclaredTenantsSettings {
  std::string backend;  // as written; empty: not said, which is judged like the admin API
  std::vector<std::string> allowed_admin_policies;  // access policies that may carry scope "admin"
  // Access policies that may have a realm with tenant "*".
  std::vector<std::string> allowed_wildcard_policies;
  // Where token Secrets may be written; empty: anywhere.
  std::vector<std::string> secret_namespaces;
  bool require_expiration = false;
  std::optional<std::chrono::seconds> max_lifetime;  // measured from `now`
  // nullopt: expiry is not checked, because this room has no clock.
  std::optional<std::chrono::sys_seconds> now;
  yaml::Limits yaml;
  std::size_t max_diagnostics = 100;
};

// One key of the ConfigMap and its value. Parts are judged as a whole.
struct DeclaredTenantsPart {
  std::string key;
  std::string_view text;
};

// Diagnostics are ordered by part and then by position. Tempo does not read this kind of file, so
// there is no verdict.
struct DeclaredTenantsJudgement : FileResult {
  std::vector<std::string> keys;     // indexed by Diagnostic::part
  std::vector<std::string> tenants;  // declared names, for the audit record
  // True if all parts could be read and have neither tenants nor access policies nor tokens.
  bool declares_nothing = true;
  DeclaredObjects written;  // as read_written_objects() returns them
};

// Total: any bytes, no exception but std::bad_alloc. `settings.yaml` bounds bytes and nodes of all
// parts together. A part that cannot be read is reported, and the others are still judged.
[[nodiscard]] DeclaredTenantsJudgement judge_declared_tenants(
    const std::vector<DeclaredTenantsPart>& parts, const DeclaredTenantsSettings& settings);

// Does not ask what the operator allows. The error is the first one that leaves the meaning of the
// declaration unclear or that `backend` cannot carry out, which no policy can excuse.
[[nodiscard]] Result<DeclaredObjects> read_declared_objects(
    const std::vector<DeclaredTenantsPart>& parts, const yaml::Limits& limits,
    std::string_view backend);

// Returns what can be read of a declaration with any errors: names may be invalid, and references
// may dangle. An object is inactive only if an entry of its name says exactly that.
[[nodiscard]] DeclaredObjects read_written_objects(const std::vector<DeclaredTenantsPart>& parts,
                                                   const yaml::Limits& limits);

// Reports a credential for each line that contains one, up to `most` (at least 1). `text` may be
// anything, not only a part.
[[nodiscard]] Diagnostics find_secrets_by_line(std::string_view text, std::size_t most);

}  // namespace tempo_admission::tempo
