// The Tempo releases whose reading of both files is known, and sets of them.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::tempo {

// A minor version whose patch is not known, or one patch. In the order of release, and a minor
// precedes its patches: `version >= Version::v2_10` is true for each 2.10.x. To ask for a patch,
// use a VersionSet.
// clang-format off
enum class Version : std::uint8_t {
  v2_4, v2_4_0, v2_4_1, v2_4_2,
  v2_5, v2_5_0,
  v2_6, v2_6_0, v2_6_1,
  v2_7, v2_7_0, v2_7_1, v2_7_2,
  v2_8, v2_8_0, v2_8_1, v2_8_2, v2_8_3, v2_8_4,
  v2_9, v2_9_0, v2_9_1, v2_9_2, v2_9_3, v2_9_4, v2_9_5,
  v2_10, v2_10_0, v2_10_1, v2_10_2, v2_10_3, v2_10_4, v2_10_5, v2_10_6, v2_10_7, v2_10_8,
  v3_0, v3_0_0, v3_0_1, v3_0_2, v3_0_3,
  v3_1, v3_1_0, v3_1_1,
};
// clang-format on

// The minors.
inline constexpr std::array known_versions = {Version::v2_4,  Version::v2_5, Version::v2_6,
                                              Version::v2_7,  Version::v2_8, Version::v2_9,
                                              Version::v2_10, Version::v3_0, Version::v3_1};
inline constexpr Version newest_release = Version::v3_1_1;
// The newest minor that was recorded from its tags. A file is read for it if nothing names a
// version and only one can be taken.
inline constexpr Version default_version = Version::v3_0;

[[nodiscard]] constexpr Version minor_of(Version version) {
  return *(std::upper_bound(known_versions.begin(), known_versions.end(), version) - 1);
}

// False for a release that was recorded from Tempo's main branch. Its tag may have more fields, and
// may take what the branch refuses; so only what its release notes confirm is an error.
[[nodiscard]] constexpr bool is_confirmed(Version version) {
  return minor_of(version) <= default_version;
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
    const auto oldest = static_cast<Version>(std::countr_zero(bits_));
    if (oldest != minor_of(oldest) || holds_for(oldest) == Holds::always) return oldest;
    return static_cast<Version>(std::countr_zero(bits_ & ~bit(oldest)));
  }
  // The release that follows the last one. The set must not be empty, nor have the newest release.
  [[nodiscard]] constexpr Version end() const {
    return static_cast<Version>(std::bit_width(bits_));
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
  static_assert(static_cast<int>(newest_release) < 64, "drop the oldest minor");

  constexpr explicit VersionSet(std::uint64_t bits) : bits_(bits) {}
  static constexpr std::uint64_t bit(Version version) {
    return std::uint64_t{1} << static_cast<unsigned>(version);
  }

  std::uint64_t bits_ = 0;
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

// Why a release that is judged by the records of its own minor may accept more than they say.
enum class Later : std::uint8_t {
  no,
  unconfirmed,  // they are from before the tag, which may have more fields
  perhaps,      // it is that release or any later one, as with a chart that is not known
  patch,        // it is a later patch than the recorded ones
};

// Follows a release that is only the earliest possible one: "3.0.3 or later".
inline constexpr std::string_view or_later = " or later";
// This is all that is known of the Tempo of an old chart.
inline constexpr std::string_view before_records = "older than 2.4";

// A release mapped to a known version.
struct ParsedVersion {
  Version version = default_version;
  // `older`: `version` is the oldest known minor; `newer`: the latest known minor before it.
  enum class Fit : std::uint8_t { known, older, newer } fit = Fit::known;
  Later later = Later::no;  // only if it is `known`

  friend bool operator==(const ParsedVersion&, const ParsedVersion&) = default;
};

// Accepts "3.0", "v2.10.5", "2.9.0-rc.1" and "3.0.3 or later". A patch that is newer than those
// known is the newest known one. Error: not a version.
[[nodiscard]] Result<ParsedVersion> parse_version(std::string_view text);

// "3.0" of "v3.0.3": the release without its patch level. `text` must be a version.
[[nodiscard]] std::string release_of(std::string_view text);

}  // namespace tempo_admission::tempo
