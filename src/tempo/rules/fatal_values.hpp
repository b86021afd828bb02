// Limits that crash a running Tempo when it uses them. Knows nothing of the file they are in.
#pragma once

#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/tempo/scoped_edit.hpp"

namespace tempo_admission::tempo {

// Reports a value that crashes Tempo. A default gets only a warning, because no tenant may use it.
void report_fatal(LimitsOf whose, const Message& words, Position position, const Path& path,
                  Report& report);

}  // namespace tempo_admission::tempo
