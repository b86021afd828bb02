// The Tempo releases whose reading of both files is known, and sets of them.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::tempo {

// A minor version whose patch is not known, or one patch. In the order of release, and a minor
// precedes its patches: `version >= Version::v2_10` is true for each 2.10.x. To ask for a patch,
// use a VersionSet.
enum class Version : std::uint8_t {
#define MINOR(major, minor) v##major##_##minor,
#define PATCH(major, minor, patch) v##major##_##minor##_##patch,
#include "tempo_admission/tempo/releases.inc"
#undef MINOR
#undef PATCH
  past_newest  // This is not a release.
};

// The minors.
inline constexpr std::array known_versions = {
#define MINOR(major, minor) Version::v##major##_##minor,
#define PATCH(major, minor, patch)
#include "tempo_admission/tempo/releases.inc"
#undef MINOR
#undef PATCH
};
inline constexpr auto newest_release =
    static_cast<Version>(static_cast<int>(Version::past_newest) - 1);
// A file is read for this version if nothing names one, and only one can be taken.
inline constexpr Version default_version = known_versions.back();

[[nodiscard]] constexpr Version minor_of(Version version) {
  return *(std::upper_bound(known_versions.begin(), known_versions.end(), version) - 1);
}

[[nodiscard]] constexpr Version newest_patch_of(Version version) {
  const auto* const next = std::upper_bound(known_versions.begin(), known_versions.end(), version);
  return next == known_versions.end() ? newest_release
                                      : static_cast<Version>(static_cast<int>(*next) - 1);
}

// The releases for which a field or a rule holds. A minor is in the set if its newest patch is.
class VersionSet {
 public:
  constexpr VersionSet() = default;  // empty

  [[nodiscard]] static constexpr VersionSet all() {
    return VersionSet(bit(newest_release) * 2 - 1);
  }
  // This release and all later ones, those of later minors included.
  [[nodiscard]] static constexpr VersionSet since(Version first) {
    return VersionSet((all().bits_ & ~(bit(first) - 1)) | bit(minor_of(first)));
  }
  [[nodiscard]] static constexpr VersionSet before(Version end) { return ~since(end); }
  // `end` is the first release that is not in the set.
  [[nodiscard]] static constexpr VersionSet between(Version first, Version end) {
    return since(first) & before(end);
  }
  // One patch, or all patches of a minor.
  [[nodiscard]] static constexpr VersionSet of(Version version) {
    const Version last = version == minor_of(version) ? newest_patch_of(version) : version;
    if (last == newest_release) return since(version);
    return between(version, static_cast<Version>(static_cast<int>(last) + 1));
  }

  [[nodiscard]] constexpr bool contains(Version version) const {
    return (bits_ & bit(version)) != 0;
  }
  // For a rule about starting: where it holds for only some patches of a minor, it is a warning.
  enum class Holds : std::uint8_t { never, for_some_patches, always };
  [[nodiscard]] constexpr Holds holds_for(Version version) const {
    if (version != minor_of(version)) return contains(version) ? Holds::always : Holds::never;
    const VersionSet common = *this & of(version);
    if (common.empty()) return Holds::never;
    return common == of(version) ? Holds::always : Holds::for_some_patches;
  }
  [[nodiscard]] constexpr bool empty() const { return bits_ == 0; }
  // The oldest release, or its minor if the set has all of that minor. The set must not be empty.
  [[nodiscard]] constexpr Version first() const {
    for (int number = 0;; ++number)
      if (const auto version = static_cast<Version>(number); holds_for(version) == Holds::always)
        return version;
  }
  // The release that follows the last one. The set must not be empty, nor have the newest release.
  [[nodiscard]] constexpr Version end() const {
    int number = 0;
    while ((bits_ >> number) != 0) ++number;
    return static_cast<Version>(number);
  }

  friend constexpr VersionSet operator|(VersionSet a, VersionSet b) {
    return VersionSet(a.bits_ | b.bits_);
  }
  friend constexpr VersionSet operator&(VersionSet a, VersionSet b) {
    return VersionSet(a.bits_ & b.bits_);
  }
  friend constexpr VersionSet operator~(VersionSet set) {
    return VersionSet(all().bits_ & ~set.bits_);
  }
  // A set with a later release is the greater one.
  friend constexpr auto operator<=>(VersionSet, VersionSet) = default;

 private:
  __extension__ using Bits = unsigned __int128;
  static_assert(static_cast<int>(newest_release) < 127, "drop the oldest minor");

  constexpr explicit VersionSet(Bits bits) : bits_(bits) {}
  static constexpr Bits bit(Version version) { return Bits{1} << static_cast<unsigned>(version); }

  Bits bits_ = 0;
};

// The minor, as reports and metrics have it: "2.9", also for 2.9.0.
[[nodiscard]] std::string_view to_string(Version version);
// With the patch, if it is known: "2.9" or "2.9.0".
[[nodiscard]] std::string exact_name(Version version);

// "2.9, 2.10 and 3.0", in the order given, and "2.4 to 2.8" for more than three minors in a row;
// "" for none.
[[nodiscard]] std::string list_of(std::span<const Version> versions);
// The same for a set: "2.9.3 to 2.9.5, 2.10.6 to 2.10.8 and 3.0".
[[nodiscard]] std::string list_of(VersionSet versions);

// How the release that runs relates to the recorded one by which it is judged. The order matters.
enum class Fit : std::uint8_t {
  older,          // It is older than all records.
  exact,          // It is recorded.
  unknown,        // Its version is missing or unreadable.
  later_patch,    // Its minor version is recorded, but only up to an earlier patch.
  perhaps_later,  // It is the recorded release or any later one, as with an unknown chart.
  later_minor,
  later_major
};

[[nodiscard]] constexpr bool is_later(Fit fit) {
  return fit >= Fit::later_patch;
}
[[nodiscard]] constexpr bool is_of_unknown_minor(Fit fit) {
  return fit == Fit::older || fit >= Fit::later_minor;
}
// Returns whether Tempo's built-in defaults can be taken from the records.
[[nodiscard]] constexpr bool has_known_defaults(Fit fit) {
  return fit != Fit::older && fit != Fit::later_major;
}

// Follows a release that is only the earliest possible one: "3.0.3 or later".
inline constexpr std::string_view or_later = " or later";
// This is all that is known of the Tempo of an old chart.
inline constexpr std::string_view before_records = "older than 2.4";

// The numbers of any release. A minor version precedes its patches, as in Version.
struct Release {
  unsigned major = 0;
  unsigned minor = 0;
  std::optional<unsigned> patch = {};

  [[nodiscard]] constexpr Release without_patch() const { return {major, minor}; }
  friend constexpr auto operator<=>(const Release&, const Release&) = default;
};

// Returns, for example, "3.2" or "3.1.9".
[[nodiscard]] std::string to_string(const Release& release);

// A release mapped to a known version.
struct ParsedVersion {
  Version version = default_version;
  Fit fit = Fit::exact;
  Release release = {};  // This is the release that was written.

  friend bool operator==(const ParsedVersion&, const ParsedVersion&) = default;
};

// Accepts "3.0", "v2.10.5", "2.9.0-rc.1" and "3.0.3 or later". A release that is not recorded is
// mapped to the last recorded patch before it, or else to the oldest minor. Error: not a version.
[[nodiscard]] Result<ParsedVersion> parse_version(std::string_view text);

// "3.0" of "v3.0.3": the release without its patch level. `text` must be a version.
[[nodiscard]] std::string release_of(std::string_view text);

}  // namespace tempo_admission::tempo
