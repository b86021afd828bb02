#include "tempo_admission/tempo/version.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <optional>
#include <tuple>
#include <vector>

namespace tempo_admission::tempo {
namespace {

struct Release {
  unsigned major = 0;
  unsigned minor = 0;
  std::optional<unsigned> patch;

  [[nodiscard]] bool has_older_minor(const Release& other) const {
    return std::tie(major, minor) < std::tie(other.major, other.minor);
  }
};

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

// In the order of known_versions.
constexpr auto version_names = std::to_array<std::string_view>(
    {"2.4", "2.5", "2.6", "2.7", "2.8", "2.9", "2.10", "3.0", "3.1"});
static_assert(version_names.size() == known_versions.size());

Release release_of(Version version) {
  return read_release(to_string(version)).value_or(Release{});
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
  const auto* const minor = std::ranges::find(known_versions, minor_of(version));
  return version_names[static_cast<std::size_t>(minor - known_versions.begin())];
}

std::string exact_name(Version version) {
  const unsigned place = number_of(version) - number_of(minor_of(version));
  return std::string(to_string(version)) + (place == 0 ? "" : '.' + std::to_string(place - 1));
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
  if (text == before_records)
    return ParsedVersion{known_versions.front(), ParsedVersion::Fit::older};
  const bool is_earliest = text.ends_with(or_later);
  const auto wanted =
      read_release(text.substr(0, text.size() - (is_earliest ? or_later.size() : 0)));
  if (!wanted)
    return failure("'" + std::string(text) + "' is not a valid Tempo version; write it like 3.0");
  const auto above = std::upper_bound(
      known_versions.begin(), known_versions.end(), *wanted,
      [](const Release& r, Version version) { return r.has_older_minor(release_of(version)); });
  if (above == known_versions.begin())
    return ParsedVersion{known_versions.front(), ParsedVersion::Fit::older};
  const Version nearest = *(above - 1);
  if (release_of(nearest).has_older_minor(*wanted))
    return ParsedVersion{nearest, ParsedVersion::Fit::newer};
  ParsedVersion parsed{nearest};
  if (!is_confirmed(nearest)) parsed.later = Later::unconfirmed;
  if (is_earliest) parsed.later = Later::perhaps;
  if (!wanted->patch) return parsed;
  const unsigned first = number_of(nearest) + 1;
  const unsigned patch = std::min(*wanted->patch, number_of(newest_patch_of(nearest)) - first);
  parsed.version = static_cast<Version>(first + patch);
  if (patch != *wanted->patch && !is_earliest) parsed.later = Later::patch;
  return parsed;
}

std::string release_of(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  const auto dot = text.find('.');
  if (dot == text.npos) return std::string(text);
  return std::string(text.substr(0, text.find_first_not_of("0123456789", dot + 1)));
}

}  // namespace tempo_admission::tempo
