// Headers of the metrics-generator's remote write: plaintext credentials, and metrics of one tenant
// sent to another. Never repeats a header's value.
#include <string>

#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

struct Header {
  const Reading& reading;
  yaml::GoNode key;
  yaml::GoNode value;

  void warn(const FindingInfo& code, const Message& words) const {
    const auto name = redacted_header_name(key.as_string());
    reading.report.add(code, position_of(is_header_name(key.as_string()) ? value : key),
                       reading.path.below(name), [&] { return words; });
  }
};

// Tempo sends the tenant's own name where the header is missing or empty. Source: generator/storage
// of grafana/tempo, config_util.go.
void check_org_id(const Header& header, const std::string& label) {
  constexpr std::string_view wildcard = "*";
  const auto value = header.value.as_string();
  const auto tenant = header.reading.tenant;
  const std::string hint = "remove the header, and Tempo sends the tenant's own name";
  if (value == wildcard)
    return header.warn(
        code::overrides_foreign_org_id,
        {"header " + label + " sends '*' as written: it is not replaced by a name", hint});
  const bool is_default = header.reading.is_default();
  // Without multitenancy, the header is the usual way to name the tenant that gets the metrics.
  if (value.empty() || (is_default ? !header.reading.settings.is_multitenant : value == tenant))
    return;
  const bool is_for_all = tenant == wildcard || is_default;
  header.warn(
      code::overrides_foreign_org_id,
      {.message =
           "header " + label + " sends the metrics of " +
           (is_for_all ? "all tenants that are not listed" : "tenant " + quoted_excerpt(tenant)) +
           " to another tenant",
       .hint = hint + "; if this is intended, turn the finding off in the policy (suppressions)",
       .names_tenant = !is_for_all});
}

void check_header(const Header& header) {
  if (!has_env_reference(header.key) && !is_header_name(header.key.as_string()))
    return header.warn(
        code::overrides_literal_credential,
        {"not a valid header name; it may be a plaintext credential",
         "write NAME: VALUE, with a value such as ${TOKEN} that comes from a Secret"});
  const auto name = lower_case(header.key.as_string());
  const auto value = header.value.as_string();
  const auto label = quoted_excerpt(header.key.as_string());
  if (has_env_reference(header.value)) return;
  const bool is_unexpanded = !header.reading.settings.expand_env && value.find("${") != value.npos;
  if (name == "x-scope-orgid" && !is_unexpanded) return check_org_id(header, label);
  // The rules for tempo.yaml find unexpanded variables and credentials in all of its fields.
  if (header.reading.is_default()) return;
  if (is_unexpanded)
    return header.warn(
        code::overrides_unexpanded_env,
        {"header " + label + " would be sent with ${...} unexpanded",
         "run Tempo with -config.expand-env=true; if Flux replaces it, check what flux "
         "build prints"});
  if (!value.empty() && (is_credential_header(name) || looks_like_secret(value)))
    header.warn(code::overrides_literal_credential,
                {"header " + label +
                     " contains a plaintext credential, readable by anyone who can read ConfigMaps",
                 "write ${NAME}, set the variable from a Secret, and run Tempo with "
                 "-config.expand-env=true"});
}

void check_headers(const Reading& reading) {
  for (const auto& [key, value, merged] : entries_of(reading.node, reading.before))
    if (value.kind() == yaml::NodeKind::scalar) check_header({reading, key, value});
}

}  // namespace

const std::vector<FieldRule>& header_rules() {
  static const std::vector<FieldRule> rules = {
      {"metrics_generator.remote_write_headers", check_headers}};
  return rules;
}

}  // namespace tempo_admission::tempo
