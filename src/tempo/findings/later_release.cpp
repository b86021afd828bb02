#include "tempo/findings/later_release.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "tempo/findings/name_contrast.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/later_release.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

// Ignores case, '_' and '-', so that "rateLimitBytes" matches "rate_limit_bytes".
bool equal_ignoring_case_and_separators(std::string_view a, std::string_view b) {
  const auto letters = std::views::filter([](char c) { return c != '_' && c != '-'; }) |
                       std::views::transform([](char c) { return to_lower(c); });
  return a.size() <= 2 * b.size() && std::ranges::equal(a | letters, b | letters);
}

// Returns true for "vParquet6" and "vParquet5", but not for names as short as "s3".
bool is_next_edition(std::string_view name, std::string_view known) {
  return known.size() > 2 && name.size() == known.size() && is_digit(known.back()) &&
         is_digit(name.back()) && name.back() > known.back() &&
         name.starts_with(known.substr(0, known.size() - 1));
}

bool is_near_miss(std::string_view name, std::string_view known) {
  return equal_ignoring_case_and_separators(name, known) ||
         (is_one_slip(name, known) && !contrast_hint(name, known) && !is_next_edition(name, known));
}

}  // namespace

FindingInfo for_release(FindingInfo finding, Fit fit) {
  const NewName name = std::exchange(finding.new_name, NewName::none);
  const bool is_patch = fit == Fit::later_patch;
  if (name == NewName::none || !is_later(fit) || (name == NewName::value && is_patch))
    return finding;
  if (name != NewName::value)
    finding = finding.code.starts_with("config/") ? code::config_newer_field
                                                  : code::overrides_newer_field;
  finding.effect = is_patch || name == NewName::section ? Effect::error : Effect::warning;
  finding.new_name = name;
  return finding;
}

bool may_be_new_name(std::string_view name, std::span<const std::string_view> known) {
  constexpr std::size_t max_name_bytes = 128;
  const auto is_of_name = [](char c) {
    return is_letter_or_digit(c) || c == '_' || c == '-' || c == '.';
  };
  return !name.empty() && name.size() <= max_name_bytes && is_letter(name.front()) &&
         std::ranges::all_of(name, is_of_name) &&
         std::ranges::none_of(known, std::bind_front(is_near_miss, name));
}

// A name that only the late patches of one version have was not removed. It came with a library
// that the next versions had not updated yet, as `server.tls_curve_preferences` did in 2.10.11.
bool is_gone(VersionSet versions_with_name, Version version) {
  if (versions_with_name.empty()) return false;
  const Version first = versions_with_name.first();
  const bool is_only_in_patches =
      first != minor_of(first) && (versions_with_name & ~VersionSet::of(minor_of(first))).empty();
  return !is_only_in_patches && (versions_with_name & VersionSet::since(version)).empty();
}

std::optional<std::string> remark_if_later(const ParsedVersion& release) {
  if (release.fit <= Fit::later_patch) return std::nullopt;
  return std::string(release.fit == Fit::perhaps_later ? "perhaps " : "") +
         "newer than any known version; checking as " + exact_name(release.version) +
         ", so names that it may have added are only warnings";
}

}  // namespace tempo_admission::tempo
