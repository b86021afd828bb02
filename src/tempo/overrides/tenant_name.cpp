#include "tempo/overrides/file_checks.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

void check_rewriting(yaml::GoNode key, Report& report, const Path& path) {
  if (!key.is_plain()) return;
  const auto written = key.source().text();
  if (key.as_string() == written) return;
  report.add(code::overrides_rewritten_tenant, position_of(key), path, [&] {
    return Message{"YAML turns the unquoted key " + quoted_excerpt(written) + " into the tenant " +
                       quoted_excerpt(key.as_string()),
                   "quote it: \"" + std::string(written) + "\"",
                   yaml::ScalarFix{std::string(written), "\"" + std::string(written) + "\""}}
        .naming(key.as_string());
  });
}

void check_id(yaml::GoNode key, yaml::GoNode block, Report& report, const Path& path) {
  const auto name = path.name;
  const auto fault = check_tenant_id(name);
  if (!fault) return;
  const bool reserved = *fault == TenantIdFault::reserved;
  report.add(
      reserved ? code::overrides_reserved_tenant_id : code::overrides_tenant_id, position_of(key),
      path, [&] {
        if (name == "overrides" && holds_tenants(block))
          return Message{"'overrides' is a tenant here: the tenants are one level too deep",
                         "remove this line, and indent the tenants one level less"}
              .naming(name);
        return Message{
            explain(*fault, name),
            reserved
                ? "choose another name"
                : "rename it: requests of such a tenant are refused, so its limits are never used"};
      });
}

void check_wildcard(yaml::GoNode key, Report& report, const Path& path) {
  const auto name = path.name;
  if (name == "*" || name.find('*') == std::string_view::npos) return;
  report.add(code::overrides_glob_tenant, position_of(key), path, [&] {
    return Message{
        quoted_excerpt(name) + " is not a pattern: Tempo matches the names of tenants exactly",
        "list each tenant, or write \"*\" for all tenants that are not listed"}
        .naming(name);
  });
}

void check_level(yaml::GoNode key, yaml::GoNode block, Report& report, const Path& path) {
  const auto name = path.name;
  // The documentation of tempo.yaml shows `defaults` above a block that is right for a tenant, too.
  if (name == "defaults" || (name == "default" && !is_scoped_tenant(block))) {
    report.add(code::overrides_tenant_named_defaults, position_of(key), path, [&] {
      return Message{quoted_excerpt(name) + " is a tenant here, not the default limits",
                     "set defaults in tempo.yaml under overrides:, or write \"*\" for all tenants "
                     "that are not listed"}
          .naming(name);
    });
    return;
  }
  const auto& schema = Schema::compiled_in();
  if (!schema.has_name(name)) return;
  if (schema.scoped().child(name) == nullptr && schema.legacy().child(name) == nullptr) return;
  if (is_scoped_tenant(block)) return;
  report.add(code::overrides_tenant_named_field, position_of(key), path, [&] {
    return Message{
        quoted_excerpt(name) + " is a tenant here, not a field: a level is missing above it",
        "move it below a tenant's name, as in 'overrides.team-a." + std::string(name) + "'"}
        .naming(name);
  });
}

}  // namespace

bool holds_tenants(yaml::GoNode block) {
  constexpr std::size_t max_keys = 100;  // that are looked at, to bound the work
  if (block.kind() != yaml::NodeKind::mapping || block.size() == 0) return false;
  for (std::size_t i = 0; i < std::min(block.size(), max_keys); ++i) {
    const auto entry = block.entry(i);
    if (Schema::compiled_in().has_name(entry.key.as_string()) || !is_scoped_tenant(entry.value))
      return false;
  }
  return true;
}

void check_tenant_name(yaml::GoNode key, yaml::GoNode block, Report& report, const Path& path) {
  check_rewriting(key, report, path);
  check_id(key, block, report, path);
  check_wildcard(key, report, path);
  check_level(key, block, report, path);
}

}  // namespace tempo_admission::tempo
