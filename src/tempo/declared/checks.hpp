// Declared tenants as written, each name with its location, and what is checked of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/declared/report.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::tempo {

// A string of the declaration and where it is.
struct LocatedText {
  std::string_view text;  // valid while its document lives
  Location location;

  // Returns the location for a finding whose message repeats the text.
  [[nodiscard]] Location quoted() const { return location.quoting(text); }
};

// Members that are absent or could not be read are nullopt, here and below.
struct DeclaredTenant {
  std::optional<LocatedText> name;
  std::optional<LocatedText> display_name;
  std::optional<LocatedText> status;
  std::optional<LocatedText> cluster;
  std::optional<LocatedText> secret_namespace;
};

struct DeclaredRealm {
  std::optional<LocatedText> tenant;
  std::optional<LocatedText> cluster;
  std::vector<LocatedText> selectors;  // of the realm's label policies
};

struct DeclaredAccessPolicy {
  std::optional<LocatedText> name;
  std::optional<LocatedText> display_name;
  std::optional<LocatedText> status;
  std::vector<DeclaredRealm> realms;
  std::vector<LocatedText> scopes;
};

struct DeclaredToken {
  Location location;
  std::optional<LocatedText> name;
  std::optional<LocatedText> display_name;
  std::optional<LocatedText> status;
  std::optional<LocatedText> access_policy;
  bool has_expiration = false;  // also if it could not be read
  std::optional<LocatedText> expiration;
  std::optional<LocatedText> secret_namespace;
  int generation = 1;
  std::optional<LocatedText> old_value_until;
};

// All parts together, in the order of the parts.
struct Declaration {
  std::vector<DeclaredTenant> tenants;
  std::vector<DeclaredAccessPolicy> access_policies;
  std::vector<DeclaredToken> tokens;
};

// Appends what the part declares to `declaration`, which points into `document`.
void read_declared(const yaml::Document& document, std::size_t part, DeclaredReport& report,
                   Declaration& declaration);

// Valid names of declared tenants, access policies and tokens: what Tempo, the admin API and
// Kubernetes all accept, because each of them receives the name. A tenant at the gateway goes only
// to nginx and Tempo.
enum class NamedThing : std::uint8_t { tenant, gateway_tenant, access_policy, token };

[[nodiscard]] std::string_view to_string(NamedThing thing);  // "access policy"

// Why a name is not valid.
struct NameFault {
  const FindingInfo* info = nullptr;
  std::string message;
  std::string hint;
  bool quotes_name = true;
};

// nullopt for a valid name. Never repeats a name that looks like a credential.
[[nodiscard]] std::optional<NameFault> check_declared_name(NamedThing thing, std::string_view name);

// Reports every broken rule. References are resolved across all parts.
void check_declared(const Declaration& declaration, const DeclaredObjects& objects,
                    const DeclaredTenantsSettings& settings, DeclaredReport& report);

[[nodiscard]] DeclaredObjects objects_in(const Declaration& declaration);

// A tenant owns its entry, each access policy whose realms are all its own, and their tokens.
[[nodiscard]] ItemOwners owners_in(const Declaration& declaration);

// Reports what the gateway cannot enforce.
void check_for_gateway(const Declaration& declaration, const DeclaredObjects& objects,
                       DeclaredReport& report);

inline constexpr const char* secret_hint =
    "keep it in a Secret: the admin API creates the token and shows it only once";

// Values and keys of a parsed part.
void check_values_for_secrets(const yaml::Document& document, std::size_t part,
                              std::string_view backend, DeclaredReport& report);

// Each line from the first `mark` on: all of a part that is not valid YAML, or with "#" the
// comments, which a parsed document no longer contains.
void check_lines_for_secrets(std::string_view text, std::size_t part, DeclaredReport& report,
                             std::string_view mark = "");

// Checks the selector of a label policy, {env="dev", team=~"a|b"}: Prometheus matchers. Error: what
// is wrong, worded to follow "the selector ...". Charges `regexes` for each regular expression.
[[nodiscard]] Result<void> check_label_matchers(std::string_view selector, TenantRegexes& regexes);

}  // namespace tempo_admission::tempo
