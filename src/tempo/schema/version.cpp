#include "tempo_admission/tempo/version.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <optional>
#include <vector>

namespace tempo_admission::tempo {
namespace {

// Removes a number from the front of `text`; nullopt if there is none.
std::optional<unsigned> take_number(std::string_view& text) {
  unsigned number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{}) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return number;
}

bool take(std::string_view& text, char wanted) {
  if (!text.starts_with(wanted)) return false;
  text.remove_prefix(1);
  return true;
}

std::optional<Release> read_release(std::string_view text) {
  take(text, 'v');
  const auto major = take_number(text);
  if (!major || !take(text, '.')) return std::nullopt;
  const auto minor = take_number(text);
  if (!minor) return std::nullopt;
  const bool has_patch = take(text, '.');
  const auto patch = has_patch ? take_number(text) : std::nullopt;
  if (has_patch && !patch) return std::nullopt;
  const bool ends_well = text.empty() || text.front() == '-' || text.front() == '+';
  return ends_well ? std::optional(Release{*major, *minor, patch}) : std::nullopt;
}

struct RecordedRelease {
  Release release;
  std::string_view minor_name;
};

// This table is indexed by Version.
constexpr auto recorded = std::to_array<RecordedRelease>({
#define MINOR(major, minor) {{major, minor}, #major "." #minor},
#define PATCH(major, minor, patch) {{major, minor, patch}, #major "." #minor},
#include "tempo_admission/tempo/releases.inc"
#undef MINOR
#undef PATCH
});
static_assert(std::ranges::is_sorted(recorded, {}, &RecordedRelease::release));

Fit fit_of(const Release& wanted, const Release& nearest) {
  if (wanted == nearest) return Fit::exact;
  if (wanted.major != nearest.major) return Fit::later_major;
  return wanted.minor == nearest.minor ? Fit::later_patch : Fit::later_minor;
}

unsigned number_of(Version version) {
  return static_cast<unsigned>(version);
}

// True for two releases of one kind that follow each other: minors, or patches of one minor.
bool is_next(Version last, Version next) {
  if (last != minor_of(last))
    return number_of(next) == number_of(last) + 1 && next != minor_of(next);
  return number_of(next) == number_of(newest_patch_of(last)) + 1;
}

}  // namespace

std::string_view to_string(Version version) {
  return recorded[number_of(version)].minor_name;
}

std::string to_string(const Release& release) {
  return std::to_string(release.major) + '.' + std::to_string(release.minor) +
         (release.patch ? '.' + std::to_string(*release.patch) : "");
}

std::string exact_name(Version version) {
  return to_string(recorded[number_of(version)].release);
}

std::string list_of(std::span<const Version> versions) {
  std::vector<std::string> names;
  while (!versions.empty()) {
    std::size_t run = 1;
    while (run < versions.size() && is_next(versions[run - 1], versions[run])) ++run;
    names.push_back(exact_name(versions[0]));
    const bool is_range = run > (versions[0] == minor_of(versions[0]) ? 3U : 2U);
    if (is_range) names.back() += " to " + exact_name(versions[run - 1]);
    versions = versions.subspan(is_range ? run : 1);
  }
  std::string list;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (i > 0) list += i + 1 == names.size() ? " and " : ", ";
    list += names[i];
  }
  return list;
}

std::string list_of(VersionSet versions) {
  std::vector<Version> listed;
  for (unsigned number = 0; number <= number_of(newest_release); ++number) {
    const auto version = static_cast<Version>(number);
    const bool is_whole = versions.holds_for(minor_of(version)) == VersionSet::Holds::always;
    if (versions.contains(version) && is_whole == (version == minor_of(version)))
      listed.push_back(version);
  }
  return list_of(listed);
}

Result<ParsedVersion> parse_version(std::string_view text) {
  if (text == before_records) return ParsedVersion{known_versions.front(), Fit::older};
  const bool is_earliest = text.ends_with(or_later);
  const auto wanted =
      read_release(text.substr(0, text.size() - (is_earliest ? or_later.size() : 0)));
  if (!wanted)
    return failure("'" + std::string(text) + "' is not a valid Tempo version; write it like 3.0");
  const auto above = std::ranges::upper_bound(recorded, *wanted, {}, &RecordedRelease::release);
  if (above == recorded.begin()) return ParsedVersion{known_versions.front(), Fit::older, *wanted};
  const Fit fit = fit_of(*wanted, (above - 1)->release);
  return ParsedVersion{static_cast<Version>(above - 1 - recorded.begin()),
                       is_earliest ? std::max(fit, Fit::perhaps_later) : fit, *wanted};
}

std::string release_of(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  const auto dot = text.find('.');
  if (dot == text.npos) return std::string(text);
  return std::string(text.substr(0, text.find_first_not_of("0123456789", dot + 1)));
}

}  // namespace tempo_admission::tempo
