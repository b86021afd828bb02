// Checks a file when the Tempo version is uncertain. It skips each version whose result follows
// from a check that was already made.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// Whether a check must list all findings, or only decide whether Tempo loads the file.
enum class Depth : std::uint8_t { findings, verdict };

// Checks the file for another version. The result must stay valid until the next call.
using ReadAsVersion = std::function<FileResult&(Version version, Depth depth)>;

// On entry, `result` is the result for `newest`. On return, it also covers `others`, which must be
// in ascending order. `on_merged` is called each time that another version's findings are merged.
//
// If any known version is possible, findings are listed only for recent versions: from two before
// `default_version` onwards. Otherwise a file for a current Tempo would get a warning for each
// field that an old Tempo lacks. An older version is listed too if no recent version can run the
// file and the older one fits it better.
void search_versions(
    Version newest, const std::vector<Version>& others, FileResult& result,
    const ReadAsVersion& read, const std::function<void()>& on_merged = [] {});

}  // namespace tempo_admission::tempo
