#include "discovery/tools/inclusion_graph.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {
namespace {

struct InclusionCounter {
  const InclusionGraph& graph;
  std::set<std::string_view> roots;
  std::set<std::string_view> visited = {};
  std::set<std::string_view> active = {};
  std::size_t count = 0;

  void visit(const std::string& path) {
    visited.insert(path);
    const bool is_directory = graph.directories.contains(path);
    if (is_directory && (active.contains(path) || !has_root(path))) return;
    if (!is_directory && !is_kustomization(path)) return visit_included(path);
    if (++count > max_inclusions || active.size() == max_inclusion_depth) return;
    if (!active.insert(path).second) return;
    visit_included(path);
    active.erase(path);
  }

  void visit_included(const std::string& path) {
    if (const auto found = graph.included.find(path); found != graph.included.end())
      for (const std::string& included : found->second) visit(included);
  }

  [[nodiscard]] bool has_root(const std::string& directory) const {
    return std::ranges::any_of(graph.included.at(directory),
                               [this](const std::string& file) { return roots.contains(file); });
  }
};

}  // namespace

bool InclusionGraph::has_too_many_inclusions(const std::vector<std::string>& roots) const {
  InclusionCounter counter{*this, {roots.begin(), roots.end()}};
  for (const std::string& root : roots)
    if (!counter.visited.contains(root)) counter.visit(root);
  return counter.count > max_inclusions;
}

}  // namespace tempo_admission::discovery
