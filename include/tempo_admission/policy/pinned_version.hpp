// This label names the version of Tempo in a pinned image. A chart writes the usual version label
// itself, and its values can only add other labels.
#pragma once

namespace tempo_admission::policy {

inline constexpr const char* pinned_version_label = "tempo-admission.io/tempo-version";

}  // namespace tempo_admission::policy
