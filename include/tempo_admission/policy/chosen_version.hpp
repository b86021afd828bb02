// The Tempo that a file is judged for, and why.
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

// What has decided the version. With `unknown`, it is the newest of several that may run.
enum class VersionSource : std::uint8_t { flag, rule, label, image, fallback, unknown };

// The name in reports and logs.
[[nodiscard]] constexpr std::string_view to_string(VersionSource source) {
  constexpr std::array names = {"flag", "rule", "label", "image", "default", "unknown"};
  return names.at(static_cast<std::size_t>(source));
}

struct ChosenVersion {
  tempo::Version version = tempo::default_version;
  VersionSource from = VersionSource::fallback;
  std::optional<Diagnostic> doubt;     // about the label
  std::vector<tempo::Version> others;  // that may run as well, ascending; only if it is unknown
  bool is_newer = false;               // the release is newer than `version`
  bool is_older = false;               // or older
  tempo::Later later = tempo::Later::no;
  bool enables_legacy = false;  // its tempo.yaml has enable_legacy_overrides
  bool is_foreign = false;      // the release that is named is none of the known ones
  std::string doubted = {};     // the label or the tag that the doubt is about

  // A process of this release, without flags.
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
  // The doubt follows from the rest.
  friend bool operator==(const ChosenVersion& a, const ChosenVersion& b) {
    return a.is_same(b) && a.from == b.from;
  }
};

}  // namespace tempo_admission::policy
