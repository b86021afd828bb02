// Divides many input files into groups that are checked together. It keeps only facts about the
// files, not their contents, and does not access the file system.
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

// Words that make a file worth parsing even if it shows no other sign of Tempo.
using WantedWords = std::vector<std::string>;

// Extracts the facts that discovery needs from a file. For most files that a search found and that
// are unrelated to Tempo, it returns nullopt without parsing them. `path` is relative to the
// searched directory. Thread-safe.
[[nodiscard]] std::optional<discovery::FileFacts> look_at(const NamedText& file,
                                                          std::string_view path,
                                                          discovery::Chosen chosen_by,
                                                          const WantedWords& words = {});

// Files that are checked in one call: manifests that refer to each other, a single tempo.yaml or
// overrides file, or the values of all Helm releases that share a file.
struct Group {
  std::optional<InputKind> kind = {};  // nullopt if the user specified the kind
  std::vector<std::string> files = {};
  std::vector<const discovery::Installation*> installations = {};  // owned by the `Plan`
  bool is_named = false;      // the user listed at least one of the files explicitly
  std::size_t new_files = 0;  // the number of files that are in no earlier group
  // True if --render reads or produces one of the files. No file of the group may then be edited.
  bool is_rendered = false;
  std::set<std::string> undeployed_files = {};  // as in `CheckOptions`
};

// Returns `options` adjusted for checking the group. The result must not outlive the group.
[[nodiscard]] CheckOptions options_for_group(const Group& group, CheckOptions options);

struct Plan : RenderedFiles {
  Plan() = default;
  Plan(Plan&&) = default;
  Plan& operator=(Plan&&) = default;

  std::vector<discovery::Installation> installations;
  std::vector<Group> groups;
  discovery::ExternalReferences surroundings;
  std::set<std::string> wanted;  // hidden files that are referenced but were not in the input
  // The part of the report that is known before any rule runs: the installations that are not Helm
  // releases, and the input that cannot be checked.
  CheckReport report;
};

class Planner {
 public:
  // `namespace_name` is used for objects without a namespace.
  explicit Planner(std::string namespace_name) : namespace_name_(std::move(namespace_name)) {}

  void add(discovery::FileFacts facts);
  // Returns names that the added files refer to, such as those of mounted ConfigMaps. The caller
  // must also add every file that contains one of these names.
  [[nodiscard]] WantedWords linking_names() const { return discovery::linking_names(facts_); }
  // Finds the installations and groups their files. A reference to a file is followed only if that
  // file is in `files`, even if it was not passed to add(). If `run` is set, it renders each partly
  // known installation with Helm or a similar tool, and the output is checked in its place.
  [[nodiscard]] Plan plan(std::vector<std::string_view> files, const discovery::ReadFile& read,
                          const RunRenders& run = {}) const;
  // Adds files that could not be read to `plan.report.not_judged`, the list of unchecked input.
  void list_unread(std::span<const Gap> files, Plan& plan) const;

 private:
  std::string namespace_name_;
  std::vector<discovery::FileFacts> facts_;
  std::vector<std::string> manifests_;
  std::vector<bool> are_named_;
  std::vector<discovery::FileTraits> traits_;  // parallel to manifests_
};

}  // namespace tempo_admission::check
