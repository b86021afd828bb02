// The files that Tempo's charts render from Helm values, byte for byte, and where everything in
// them is written. Knows the charts, and how Helm reads, merges and writes values; nothing of what
// Tempo says about the files. Pure: any thread may call this.
#pragma once

#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {

// `texts` are those that the values were read from.
[[nodiscard]] TenantFiles tenant_files(const ReleaseValues& values, Texts& texts,
                                       const Settings& settings);

// If components run different images: the same files once for each image, with only the containers
// that run it. Otherwise none.
[[nodiscard]] std::vector<TenantFiles> split_by_image(const TenantFiles& made);

}  // namespace tempo_admission::helm
