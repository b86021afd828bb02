// The Tempo from which an upgrade starts. Knows nothing of where its names are written.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

struct UpgradeStart {
  std::optional<tempo::Version> version;  // nullopt if no upgrade is planned
  std::string older_release;              // "2.3", if `version` only stands in for it
};

// `stated` are the image's tag and the label, the better one first. One that was already changed
// for the new version says nothing. With --tempo-version, they give only the patch.
[[nodiscard]] UpgradeStart upgrade_start(const CheckOptions& options,
                                         std::initializer_list<std::string_view> stated);

}  // namespace tempo_admission::check
