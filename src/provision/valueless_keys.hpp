// A key of the Helm values that has no value, such as a bare `tokens:`, drops the entries of
// earlier values files. If the chart cannot query the cluster to see which tokens that would
// revoke, it lists such keys in an annotation of the ConfigMap.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "provision/grant.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {

struct ValuelessKeys {
  bool tenants_by_name = false;
  bool access_policies = false;
  bool tokens = false;
};

// Parses a comma-separated list of key names.
[[nodiscard]] ValuelessKeys parse_valueless_keys(std::string_view names);

// `token` still has the access `current`, but is no longer declared. Returns a problem if the cause
// may be a Helm key without a value, such as a bare `tokens:`. The chart's
// templates/_declaration.tpl makes the same check on the stored ConfigMap.
[[nodiscard]] std::optional<Problem> check_if_token_dropped_by_empty_helm_key(
    const ValuelessKeys& keys, const std::string& token, const Grant& current,
    const tempo::DeclaredObjects& declared);

}  // namespace tempo_admission::provision
