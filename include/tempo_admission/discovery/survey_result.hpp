// The result of searching a repository for Tempo installations.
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
  // Hidden files, such as ".env", that other files refer to but that the search did not list. The
  // caller should look for them; they may not exist.
  std::set<std::string> wanted = {};
  // Files that nothing seems to deploy, such as a manifest that its directory's kustomization does
  // not list.
  std::set<std::string> undeployed_files = {};
};

}  // namespace tempo_admission::discovery
