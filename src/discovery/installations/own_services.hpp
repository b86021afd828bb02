// The Services that users write beside a release of one of Tempo's charts.
#pragma once

#include <span>

#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"

namespace tempo_admission::discovery {

// Gives each Service to the nearest release of its namespace. Whether it selects that release's
// pods depends on the values, and is left open.
void add_user_written_services(std::span<InstallationDraft> releases, const Scopes& scopes);

}  // namespace tempo_admission::discovery
