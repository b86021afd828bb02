// Decides which of many files are Tempo's, what each one is, and which are judged together. Keeps
// facts about the files, not their texts. Knows nothing of file systems.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_groups.hpp"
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

// Files that are judged in one call.
struct Group {
  discovery::Task task = {};
  bool is_named = true;                             // not all of its files were found by a search
  std::vector<discovery::MountedKey> mounted = {};  // of manifests
  std::size_t new_files = 0;                        // that no group before it has
};

// The options for the group: what the user gave wins over what the files say.
[[nodiscard]] CheckOptions options_for(const Group& group, CheckOptions given);

// Adds the group's installation to its report, and counts each file in only one group.
void describe_group(const Group& group, CheckRun& run);

// Installations may share files, and then have the same findings.
class Repeats {
 public:
  // Removes the results whose findings were all in earlier reports, and what those did not judge or
  // noted.
  void remove_from(CheckRun& run);

 private:
  std::set<std::string> seen_;
};

struct Plan {
  std::vector<Group> groups;
  CheckReport report;  // what is known without judging: gaps, and installations in no group
};

class Planner {
 public:
  // `namespace_name` is that of objects without one.
  explicit Planner(std::string namespace_name) : namespace_name_(std::move(namespace_name)) {}

  void add(discovery::FileFacts facts);
  // Files with one of these words have to be added, too.
  [[nodiscard]] WantedWords linking_names() const { return discovery::linking_names(facts_); }
  // References lead only to `files`, which are all that were found, added or not.
  [[nodiscard]] Plan plan(std::span<const std::string_view> files) const;

 private:
  std::string namespace_name_;
  std::vector<discovery::FileFacts> facts_;
  std::vector<std::string> manifests_;
  std::vector<bool> are_named_;
  std::vector<discovery::FileTraits> traits_;  // of each of manifests_
};

}  // namespace tempo_admission::check
