// "tempo-distributed >=1.21.1 <4": a Helm chart and the versions of it that a rule selects. The
// label helm.sh/chart holds "<name>-<semver>" with '+' written as '_', cut at 63 characters.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::kube {

// Semantic Versioning 2.0.0; build metadata is ignored when versions are compared.
struct SemanticVersion {
  std::array<std::uint64_t, 3> numbers{};  // major, minor, patch
  std::string prerelease;
  friend std::strong_ordering operator<=>(const SemanticVersion& a, const SemanticVersion& b);
  friend bool operator==(const SemanticVersion& a, const SemanticVersion& b) = default;
};

// ">=1.21": a version as far as it is written, and how others must compare with it.
struct VersionBound {
  std::string_view sign;  // a literal: ">=", "~>", "^"; empty if there is none
  SemanticVersion version;
  // How many numbers are written before any wildcard. "<4" compares only the first number, so it
  // excludes 4.0.0-rc.1.
  std::size_t precision = 0;
};

// One chart and the versions of it that match.
struct ChartRange {
  std::string chart;
  std::vector<VersionBound> bounds;  // all must hold; none: every version
};

// "NAME [OP]VERSION ..." with OP one of < <= = != >= > (none: =) and VERSION "1", "1.2", "1.2.3" or
// with a pre-release. The error names the invalid word and the problem.
[[nodiscard]] Result<ChartRange> parse_chart_range(std::string_view text);

// Returns true if the label's value names this chart in a version within the range.
[[nodiscard]] bool matches(const ChartRange& range, std::string_view chart_label);

// The `version` of a dependency, or of `helm --version`: "~1.20", "1.2 - 1.4 || >=2, !=2.1.x".
struct VersionConstraint {
  std::vector<std::vector<VersionBound>> alternatives;  // all terms of one of them must hold
};

// Reads it as Helm does (github.com/Masterminds/semver 3.4, constraints.go); nullopt if Helm
// refuses it, and for a range beside a "||" without blanks. Takes linear time.
[[nodiscard]] std::optional<VersionConstraint> parse_constraint(std::string_view text);

// Whether Helm would install this release, which must be a version without a pre-release.
[[nodiscard]] bool allows(const VersionConstraint& constraint, std::string_view release);

}  // namespace tempo_admission::kube
