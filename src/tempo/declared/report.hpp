// Reports findings about declared tenants by their Location. Knows nothing of what is wrong.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/yaml/scalar_edit.hpp"

namespace tempo_admission::tempo {

// Where something was written: the part's index, path and position.
struct Location {
  std::size_t part = 0;
  std::string path;
  Position position;
  // The value or name that a finding here is about. It tells an old finding from a new one.
  std::string_view subject = {};
  std::string_view quoted_value = {};  // the value of this line that the message repeats

  [[nodiscard]] Location about(std::string_view text) const { return {part, path, position, text}; }
  [[nodiscard]] Location quoting(std::string_view text) const {
    return {part, path, position, subject, text};
  }
};

// An item of one of the declaration's lists: its part, and its path, such as "tokens[2]".
using DeclaredItem = std::pair<std::size_t, std::string>;

// The path is empty for a location outside of all items.
[[nodiscard]] inline DeclaredItem item_at(const Location& location) {
  return {location.part, location.path.substr(0, location.path.find(']') + 1)};
}

// For each item that belongs to exactly one tenant, an index into the judgement's tenants.
using ItemOwners = std::map<DeclaredItem, std::uint32_t>;

// Not thread-safe: one report per judgement.
class DeclaredReport {
 public:
  // The parts must outlive the report.
  DeclaredReport(const std::vector<DeclaredTenantsPart>& parts, std::size_t max_diagnostics)
      : parts_(parts), report_(max_diagnostics, max_diagnostics, &Diagnostic::path) {}

  // True if a finding with this code would be kept; otherwise counts it. Ask before building an
  // expensive message.
  [[nodiscard]] bool admits(const FindingInfo& code) { return report_.admit(code, {}); }
  // A code is reported once per location. `fix` replaces the scalar at that location.
  void add(const FindingInfo& code, const Location& location, std::string message,
           std::string hint = "", std::optional<yaml::ScalarFix> fix = std::nullopt,
           Detail detail = Detail::none);
  // For findings of the yaml room or of a line scan.
  void add(std::size_t part, Diagnostic diagnostic);

  // "tenants[0].name (tenants.yaml:2:9)", to mention one location in a message about another. Lines
  // count within the part, wherever the report is shown.
  [[nodiscard]] std::string describe(const Location& location) const;

  // Moves the findings to `judgement`, which has its tenants already; call it once.
  void finish(DeclaredTenantsJudgement& judgement, const ItemOwners& owners = {});

 private:
  const std::vector<DeclaredTenantsPart>& parts_;
  Report report_;
  // Until finish(), the tenant of a finding is an index into these.
  std::vector<DeclaredItem> items_;
};

}  // namespace tempo_admission::tempo
