#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/utf8.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace tempo_admission {

std::span<const FindingInfo* const> all_findings() {
  static constexpr const FindingInfo* rows[] = {
#define FINDING(constant, ...) &code::constant,
#include "tempo_admission/catalog/findings.inc"
#undef FINDING
  };
  return rows;
}

const FindingInfo* find_finding(std::string_view code) {
  const auto rows = all_findings();
  const auto found = std::ranges::find(rows, code, &FindingInfo::code);
  return found == rows.end() ? nullptr : *found;
}

const FindingInfo& catalog_row(const Diagnostic& diagnostic) {
  static constexpr FindingInfo empty_row{};
  const FindingInfo* row = find_finding(diagnostic.code);
  return row != nullptr ? *row : empty_row;
}

Diagnostic diagnostic(const FindingInfo& info, Position position, std::string message,
                      std::string hint, std::string path) {
  // A no-break space looks like a normal space in a quoted name or value, so point it out.
  if (message.find(no_break_space) != std::string::npos)
    message += "; it has a no-break space (U+00A0), which YAML does not read as a space";
  return {.code = std::string(info.code),
          .severity = severity_of(info.effect),
          .message = std::move(message),
          .path = std::move(path),
          .position = position,
          .hint = std::move(hint),
          .tempo_rejects = is_refused(info.effect),
          .tempo_fatal = fatal_of(info.effect),
          .cause = info.cause,
          .impact = info.impact,
          .states_consequence = fatal_of(info.effect) != Fatal::never};
}

}  // namespace tempo_admission
