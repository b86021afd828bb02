#include "tempo/declared/checks.hpp"

#include <algorithm>

#include "tempo/findings/path.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::Node;
using yaml::NodeKind;

constexpr const char* secret_message =
    "this looks like a plaintext credential, readable by anyone who can read ConfigMaps";

// Tenants that exist already often have a random id, such as a UUID without its dashes.
bool is_tenant_id(std::string_view text, const Path& path) {
  constexpr std::size_t max_id_bytes = 32;
  if (text.size() > max_id_bytes) return false;
  const std::string field = path.text();
  const bool names_tenant =
      field.ends_with("].tenant") || (field.starts_with("tenants[") && field.ends_with("].name"));
  return names_tenant && without_credentials(text) == text;
}

struct SecretSearch {
  std::size_t part;
  std::string_view backend;
  DeclaredReport& report;

  // Recursion is bounded by the depth of the document.
  void search(Node node, const Path& path) {
    if (node.kind() == NodeKind::scalar) check_scalar(node, path);
    for (std::size_t i = 0; i < node.size(); ++i) {
      if (node.kind() == NodeKind::sequence) {
        search(node.item(i), path.at(i));
        continue;
      }
      const auto [key, value] = node.entry(i);
      // A key that is a credential must not appear in a path.
      const bool telling = key.kind() == NodeKind::scalar && !check_scalar(key, path);
      search(value, telling ? path.below(key.text()) : path);
    }
  }

  // Returns true if it is a credential.
  bool check_scalar(Node node, const Path& path) {
    if (!looks_like_secret(node.text())) return false;
    if (backend == gateway_backend && is_tenant_id(node.text(), path)) return false;
    report.add(code::declared_secret_in_clear, {part, path.text(), node.written_at()},
               secret_message, secret_hint);
    return true;
  }
};

// Searches each line from the first `mark` on, for up to `most` places. A private key counts once.
std::vector<Position> search_lines(std::string_view text, std::string_view mark, std::size_t most) {
  std::vector<Position> found;
  bool is_inside_key = false;
  for (std::uint32_t number = 1; !text.empty() && found.size() < most; ++number) {
    const auto line = take_line(text);
    if (is_inside_key) {
      is_inside_key = line.find("-----END") == std::string_view::npos;
      continue;
    }
    const auto start = std::min(line.find(mark), line.size());
    const auto secret = find_secret(line.substr(start));
    if (!secret) continue;
    const auto at = start + *secret;
    found.push_back({number, code_points_in(line.substr(0, at)) + 1});
    is_inside_key = line.substr(at).starts_with("-----BEGIN") &&
                    line.find("-----END") == std::string_view::npos;
  }
  return found;
}

}  // namespace

void check_values_for_secrets(const yaml::Document& document, std::size_t part,
                              std::string_view backend, DeclaredReport& report) {
  if (document.root()) SecretSearch{part, backend, report}.search(document.root(), Path());
}

// The report counts what it does not keep.
void check_lines_for_secrets(std::string_view text, std::size_t part, DeclaredReport& report,
                             std::string_view mark) {
  for (const Position position : search_lines(text, mark, text.size()))
    report.add(code::declared_secret_in_clear, {part, {}, position}, secret_message, secret_hint);
}

Diagnostics find_secrets_by_line(std::string_view text, std::size_t most) {
  Diagnostics found;
  for (const Position position : search_lines(text, "", std::max<std::size_t>(most, 1)))
    found.push_back(
        diagnostic(code::declared_secret_in_clear, position, secret_message, secret_hint));
  return found;
}

}  // namespace tempo_admission::tempo
