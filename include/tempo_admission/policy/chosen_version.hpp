// A ChosenVersion says against which version of Tempo a file is checked, and why.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {

// The source says what decided the version. With `unknown`, several versions may run, and the
// newest of them is chosen.
enum class VersionSource : std::uint8_t { flag, rule, label, image, fallback, unknown };

// Returns the name in reports and logs.
[[nodiscard]] constexpr std::string_view to_string(VersionSource source) {
  constexpr std::array names = {"flag", "rule", "label", "image", "default", "unknown"};
  return names.at(static_cast<std::size_t>(source));
}

struct ChosenVersion {
  tempo::Version version = tempo::default_version;
  VersionSource from = VersionSource::fallback;
  std::optional<Diagnostic> doubt;  // This explains why the version label is in doubt.
  // If the source is `unknown`, these versions may run as well. They are in ascending order.
  std::vector<tempo::Version> others;
  bool is_newer = false;  // The release that runs is newer than `version`.
  bool is_older = false;  // The release that runs is older than `version`.
  // This says why the release that runs may accept more fields than are known for `version`.
  tempo::Later later = tempo::Later::no;
  bool enables_legacy = false;  // Its tempo.yaml has enable_legacy_overrides.
  bool is_foreign = false;      // The release that is named is none of the known ones.
  std::string doubted = {};     // This is the label or the tag that the doubt is about.

  // Returns a process of this release, without flags.
  [[nodiscard]] tempo::TempoProcess process() const {
    return {.version = version,
            .is_newer = is_newer,
            .is_older = is_older,
            .later = later,
            .extensions = {},
            .yaml = {}};
  }

  [[nodiscard]] bool is_same_release(const ChosenVersion& other) const {
    return version == other.version && others == other.others && is_newer == other.is_newer &&
           is_older == other.is_older && later == other.later;
  }
  [[nodiscard]] bool is_same(const ChosenVersion& other) const {
    return is_same_release(other) && enables_legacy == other.enables_legacy;
  }
  // `doubt` is not compared, because it follows from the other members.
  friend bool operator==(const ChosenVersion& a, const ChosenVersion& b) {
    return a.is_same(b) && a.from == b.from;
  }
};

}  // namespace tempo_admission::policy
