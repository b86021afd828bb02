#include "tempo/findings/later_release.hpp"

#include <algorithm>
#include <array>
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

// What is wrong with the shape of a file, beside all of yaml/ and env/. Every other rule is about
// values, so a new one is a warning for a later release until it is listed here. An unknown key has
// one of these codes only if may_be_new_field() has ruled that out.
constexpr std::array lasting = {
    code::config_unknown_field.code,
    code::config_wrong_type.code,
    code::config_duplicate_key.code,
    code::config_dies_on_null.code,
    code::config_legacy_overrides_disabled.code,
    code::overrides_unknown_field.code,
    code::overrides_field_of_other_version.code,
    code::overrides_misplaced_field.code,
    code::overrides_foreign_field.code,
    code::overrides_wrong_type.code,
    code::overrides_duplicate_key.code,
    code::overrides_null_tenant.code,
    code::overrides_legacy_format.code,
    code::overrides_mixed_formats.code,
};

// "rateLimitBytes" and "rate-limit-bytes" for "rate_limit_bytes".
bool has_same_letters(std::string_view a, std::string_view b) {
  const auto letters = std::views::filter([](char c) { return c != '_' && c != '-'; }) |
                       std::views::transform([](char c) { return to_lower(c); });
  return a.size() <= 2 * b.size() && std::ranges::equal(a | letters, b | letters);
}

}  // namespace

bool may_be_relaxed(const FindingInfo& finding) {
  const std::string_view code = finding.code;
  if (!finding.stops_tempo() || code.starts_with("yaml/") || code.starts_with("env/")) return false;
  return finding.cause == Cause::not_allowed || !is_one_of(code, lasting);
}

bool is_about_new_name(std::string_view code) {
  return is_one_of(
      code, {code::overrides_unknown_processor.code, code::overrides_intrinsic_dimension.code,
             code::overrides_filter_policy.code, code::overrides_unchecked_value.code,
             code::config_ast_transformation.code});
}

bool is_near_miss(std::string_view written, std::string_view known) {
  return has_same_letters(written, known) ||
         (is_one_slip(written, known) && !contrast_hint(written, known));
}

bool is_gone(VersionSet having, Version version) {
  return !having.empty() && (having & VersionSet::since(version)).empty();
}

bool may_be_new_field(Objection objection, const TempoProcess& process) {
  const bool is_doubt =
      objection == Objection::near_miss || objection == Objection::misplaced_section;
  return objection == Objection::none || (is_doubt && process.is_newer);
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
