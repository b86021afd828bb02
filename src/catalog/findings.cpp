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
  const auto all = all_findings();
  const auto found = std::ranges::find(all, code, &FindingInfo::code);
  return found == all.end() ? nullptr : *found;
}

const FindingInfo& catalog_row(const Diagnostic& what) {
  static constexpr FindingInfo none{};
  const FindingInfo* row = find_finding(what.code);
  return row != nullptr ? *row : none;
}

Diagnostic diagnostic(const FindingInfo& info, Position position, std::string message,
                      std::string hint, std::string path) {
  // A quoted name or value with this character looks right, so the message must say why it is not.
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
          .impact = info.impact};
}

}  // namespace tempo_admission
