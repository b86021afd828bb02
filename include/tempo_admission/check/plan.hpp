// Decides which of many files are judged together. Keeps facts about the files, not their texts.
// Knows nothing of file systems.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <set>
#include <span>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/rendered.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/file_groups.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/survey.hpp"

namespace tempo_admission::check {

// What makes a file worth parsing, besides the signs of Tempo.
using WantedWords = std::vector<std::string>;

// Returns nullopt, without parsing, for most files that are not Tempo's. `path` is the name below
// the directory that is searched. Any thread may call this.
[[nodiscard]] std::optional<discovery::FileFacts> look_at(const NamedText& file,
                                                          std::string_view path,
                                                          discovery::Chosen chosen,
                                                          const WantedWords& words = {});

// Files that are judged in one call: manifests that say something about each other, one of Tempo's
// own files, or the values of all releases that share a file.
struct Group {
  std::optional<InputKind> kind = {};  // nullopt: the user has said it
  std::vector<std::string> files = {};
  std::vector<const discovery::Installation*> installations = {};  // of the plan
  bool is_named = false;      // not all of its files were found by a search
  std::size_t new_files = 0;  // that no group before it has
  bool is_rendered = false;   // a render made or read one of its files, so none may be edited
};

// The options borrow from the group.
[[nodiscard]] CheckOptions options_for_group(const Group& group, CheckOptions given);

struct Plan : RenderedFiles {
  Plan() = default;
  Plan(Plan&&) = default;
  Plan& operator=(Plan&&) = default;

  std::vector<discovery::Installation> installations;
  std::vector<Group> groups;
  discovery::ExternalReferences surroundings;
  std::set<std::string> wanted;  // as in discovery::Survey
  // What is known without judging: the installations that no chart makes, and what is not judged.
  CheckReport report;
};

class Planner {
 public:
  // `namespace_name` is that of objects without one.
  explicit Planner(std::string namespace_name) : namespace_name_(std::move(namespace_name)) {}

  void add(discovery::FileFacts facts);
  // Files with one of these words have to be added, too.
  [[nodiscard]] WantedWords linking_names() const { return discovery::linking_names(facts_); }
  // References lead only to `files`, added or not. `read` may return them in any encoding. With
  // `run`, what a tool renders takes the place of each installation that is partial.
  [[nodiscard]] Plan plan(std::vector<std::string_view> files, const discovery::ReadFile& read,
                          const RunRenders& run = {}) const;
  // Lists these files as not judged, as plan() does with those that it finds.
  void list_unread(std::span<const Gap> files, Plan& plan) const;

 private:
  std::string namespace_name_;
  std::vector<discovery::FileFacts> facts_;
  std::vector<std::string> manifests_;
  std::vector<bool> are_named_;
  std::vector<discovery::FileTraits> traits_;  // of each of manifests_
};

}  // namespace tempo_admission::check
