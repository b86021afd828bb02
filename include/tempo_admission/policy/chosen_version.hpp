// A file that Tempo 2.10 loads may stop Tempo 3.0, so each check must first choose a version. A
// ChosenVersion holds that choice and its reason.
//
// The "release" is the Tempo release that the user really runs. A "version" is a release whose
// fields this program knows. The two may differ: release 2.3 is checked as version 2.4, the oldest
// known one.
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

// The source of the information about which Tempo release runs.
enum class VersionSource : std::uint8_t {
  flag,      // The user passed --tempo-version.
  rule,      // The policy or one of its rules specifies the release.
  label,     // The ConfigMap has a version label.
  image,     // The tag of Tempo's image shows the release.
  fallback,  // The release is not specified, so the policy's default applies.
  unknown    // Not specified, and no default: the newest possible version is chosen.
};

// Returns the name that reports and logs use for the source.
[[nodiscard]] constexpr std::string_view to_string(VersionSource source) {
  constexpr std::array names = {"flag", "rule", "label", "image", "default", "unknown"};
  return names.at(static_cast<std::size_t>(source));
}

struct ChosenVersion {
  tempo::Version version = tempo::default_version;
  VersionSource from = VersionSource::fallback;
  // This finding tells the user why the choice may be wrong, for example because the label is
  // "latest" or contradicts the image.
  std::optional<Diagnostic> doubt;
  // The other versions that may be running, in ascending order. Set only if `from` is `unknown`.
  std::vector<tempo::Version> other_versions;
  // The label or image tag, such as "latest", that made the version uncertain. If an update leaves
  // it unchanged, the finding in `doubt` is not new.
  std::string doubted = {};

  // How the release that really runs relates to `version`.
  tempo::Fit fit = tempo::Fit::exact;
  // True if this program may not know the release's minor version, as with 2.3, 9.0 or the label
  // "latest". No automatic fix is offered for such a release.
  bool is_foreign = false;

  // The user's tempo.yaml sets enable_legacy_overrides. Together with the version, that setting
  // decides whether Tempo accepts overrides in their old, flat format.
  bool enables_legacy = false;

  // Returns this choice as options for the parsers of Tempo's files, without any of Tempo's flags.
  [[nodiscard]] tempo::TempoProcess process() const {
    return {.version = version, .fit = fit, .extensions = {}, .yaml = {}};
  }

  // Returns whether a tempo.yaml gets the same verdict under both choices.
  [[nodiscard]] bool is_same_release(const ChosenVersion& other) const {
    return version == other.version && other_versions == other.other_versions && fit == other.fit;
  }
  // Returns whether both tempo.yaml and the overrides file get the same verdict under both choices.
  [[nodiscard]] bool is_same(const ChosenVersion& other) const {
    return is_same_release(other) && enables_legacy == other.enables_legacy;
  }
  // Two choices are equal if is_same() holds and they have the same source. `doubt`, `doubted` and
  // `is_foreign` are never compared, because they do not change how a file is read.
  friend bool operator==(const ChosenVersion& a, const ChosenVersion& b) {
    return a.is_same(b) && a.from == b.from;
  }
};

}  // namespace tempo_admission::policy
