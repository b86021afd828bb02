// An installation while it is being found, and the last steps that are the same for all.
#pragma once

#include <vector>

#include "discovery/repository.hpp"
#include "discovery/scopes.hpp"

namespace tempo_admission::discovery {

inline constexpr const char* other_chart =
    "its chart or its values cannot be read; render it first, with helm template";

struct Found {
  Installation installation;
  const Scope* scope = nullptr;
  bool is_tempos = true;  // by its chart, or by settings that only Tempo has
};

// Applies the comments that correct a guess, keeps Tempo's installations, gives each its place and
// notes unknown charts. A comment that is for none is added to `unread`.
[[nodiscard]] std::vector<Installation> finished(std::vector<Found> found,
                                                 const Repository& repository,
                                                 std::vector<Gap>& unread);

}  // namespace tempo_admission::discovery
