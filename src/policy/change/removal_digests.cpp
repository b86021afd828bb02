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

// A credential's text is redacted, so the digest cannot be used to guess it.
std::string digest_of_entry(const tempo::Tenant& entry) {
  std::set<std::string> lines;
  for (const auto* fields : {&entry.fields, &entry.placeholders})
    for (const auto& [path, value] : *fields) {
      const auto* number = std::get_if<std::int64_t>(&value.value);
      if (!value.is_map)
        lines.insert(path + '=' + (number != nullptr ? std::to_string(*number) : value.text));
    }
  std::string text = entry.name;
  for (const std::string& line : lines) text += '\n' + std::to_string(line.size()) + ':' + line;
  return crypto::sha256_hex(text);
}

}  // namespace

const std::string& RemovalDigests::confirmation_value(const std::vector<std::string>& tenants) {
  constexpr std::size_t digits = 12;
  std::string& word = words_[tenants];
  if (!word.empty()) return word;
  const std::set<std::string_view> names(tenants.begin(), tenants.end());
  std::set<std::string> digests;
  for (const tempo::Tenant& entry : before_.tenants)
    if (names.contains(entry.name)) digests.insert(digest_of_entry(entry));
  for (const tempo::Tenant& entry : after_.tenants)
    if (entry.name == "*") digests.insert("new " + digest_of_entry(entry));
  word = "removal-" + crypto::sha256_hex(joined(digests)).substr(0, digits);
  return word;
}

}  // namespace tempo_admission::policy
