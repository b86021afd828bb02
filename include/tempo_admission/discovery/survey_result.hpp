// All that the search of a repository finds.
#pragma once

#include <set>
#include <string>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/render.hpp"

namespace tempo_admission::discovery {

struct Survey {
  std::vector<Installation> installations;
  std::vector<Gap> unread;  // files that look like Tempo's and belong to no installation
  std::vector<Render> renders = {};
  ExternalReferences external_references = {};
  // Hidden files that references lead to, and that were not given. They need not exist.
  std::set<std::string> wanted = {};
};

}  // namespace tempo_admission::discovery
