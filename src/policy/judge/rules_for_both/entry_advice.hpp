// A new tenant's entry often gets several findings: it lacks a burst, omits Tempo's caps, and loses
// the defaults. This file gives one of them a hint that covers all, so that one edit is enough.
#pragma once

#include "policy/judge/checked_files.hpp"

namespace tempo_admission::policy {

// Rewrites the hints of the findings in `checked`, and adds a warning for an entry that has none.
// The hint ends in a line with either the complete entry, or the names of the settings to add. This
// never changes whether the write is allowed.
void advise_on_incomplete_entries(CheckedFiles& checked);

}  // namespace tempo_admission::policy
