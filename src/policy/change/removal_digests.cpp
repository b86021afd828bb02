#include "policy/change/removal_digests.hpp"

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::policy {
namespace {

// Returns a digest of the tenant's name and fields. Credentials are already redacted in the parsed
// entry, so the digest cannot be used to guess them.
std::string digest_of_entry(const tempo::Tenant& entry) {
  std::set<std::string> lines;
  for (const auto* fields : {&entry.fields, &entry.placeholders})
    for (const auto& [path, value] : *fields) {
      const auto* number = std::get_if<std::int64_t>(&value.value);
      if (!value.is_map)
        lines.insert(path + '=' + (number != nullptr ? std::to_string(*number) : value.text));
    }
  std::string hashed_text = entry.name;
  for (const std::string& line : lines)
    hashed_text += '\n' + std::to_string(line.size()) + ':' + line;
  return crypto::sha256_hex(hashed_text);
}

}  // namespace

const std::string& RemovalDigests::digest_for_removed_tenants(
    const std::vector<std::string>& tenants) {
  constexpr std::size_t digits = 12;
  std::string& cached_value = cached_values_[tenants];
  if (!cached_value.empty()) return cached_value;
  const std::set<std::string_view> names(tenants.begin(), tenants.end());
  std::set<std::string> digests;
  for (const tempo::Tenant& entry : before_.tenants)
    if (names.contains(entry.name)) digests.insert(digest_of_entry(entry));
  for (const tempo::Tenant& entry : after_.tenants)
    if (entry.name == "*") digests.insert("new " + digest_of_entry(entry));
  cached_value = "removal-" + crypto::sha256_hex(joined(digests)).substr(0, digits);
  return cached_value;
}

}  // namespace tempo_admission::policy
