#include "tempo/findings/later_release.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>

#include "tempo/findings/name_contrast.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/later_release.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

// Ignores case, '_' and '-', so that "rateLimitBytes" matches "rate_limit_bytes".
bool equal_ignoring_case_and_separators(std::string_view a, std::string_view b) {
  const auto letters = std::views::filter([](char c) { return c != '_' && c != '-'; }) |
                       std::views::transform([](char c) { return to_lower(c); });
  return a.size() <= 2 * b.size() && std::ranges::equal(a | letters, b | letters);
}

}  // namespace

// Errors about the file's structure (`is_about_shape`) normally apply to future releases too. That
// includes unknown keys, which get such a code only after may_be_new_field() has ruled out a new
// field.
bool may_be_relaxed(const FindingInfo& finding) {
  const std::string_view code = finding.code;
  if (!finding.stops_tempo() || code.starts_with("yaml/") || code.starts_with("env/")) return false;
  return finding.cause == Cause::not_allowed || !finding.is_about_shape;
}

bool is_about_new_name(std::string_view code) {
  return is_one_of(
      code, {code::overrides_unknown_processor.code, code::overrides_intrinsic_dimension.code,
             code::overrides_filter_policy.code, code::overrides_unchecked_value.code,
             code::config_ast_transformation.code});
}

bool is_near_miss(std::string_view name, std::string_view known_name) {
  return equal_ignoring_case_and_separators(name, known_name) ||
         (is_one_slip(name, known_name) && !contrast_hint(name, known_name));
}

bool is_gone(VersionSet versions_with_field, Version version) {
  return !versions_with_field.empty() && (versions_with_field & VersionSet::since(version)).empty();
}

bool may_be_new_field(Objection objection, const TempoProcess& process) {
  const bool is_weak_objection =
      objection == Objection::near_miss || objection == Objection::misplaced_section;
  return objection == Objection::none || (is_weak_objection && process.is_newer);
}

std::optional<std::string> remark_if_later(const ParsedVersion& release) {
  const std::string consequence = "; checking as " + exact_name(release.version) +
                                  ", so new fields and values are only warnings";
  if (release.fit == ParsedVersion::Fit::newer) return "newer than any known version" + consequence;
  if (release.later == Later::patch) return "newer than any known patch" + consequence;
  if (release.later == Later::perhaps) return "perhaps newer than any known version" + consequence;
  return std::nullopt;
}

}  // namespace tempo_admission::tempo
