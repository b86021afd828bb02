// The kinds of files that a policy has rules for, as ConfigMaps hold them.
#pragma once

#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::policy {

using tempo::text_format_names;
using tempo::TextFormat;

}  // namespace tempo_admission::policy
