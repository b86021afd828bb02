// The webhook learns which version of Tempo reads a ConfigMap from the label
// app.kubernetes.io/version. A Helm chart sets that label to the version that it installs by
// default, say 2.9.0, even if the user pins the image to 2.10.1. Helm values can add labels, but
// cannot correct the chart's label. So such a user adds the label below with the real version,
// which takes precedence over the chart's label.
#pragma once

namespace tempo_admission::policy {

inline constexpr const char* pinned_version_label = "tempo-admission.io/tempo-version";

}  // namespace tempo_admission::policy
