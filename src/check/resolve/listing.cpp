#include "check/resolve/listing.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::check {
namespace {

// Finds the installation to which a result belongs, without ranking all of them for each result.
class InstallationsByFile {
 public:
  // `installations` must not be empty.
  explicit InstallationsByFile(std::span<const discovery::Installation* const> installations)
      : installations_(installations) {
    for (std::size_t index = 0; index < installations.size(); ++index) {
      const discovery::Installation& installation = *installations[index];
      if (installation.release) releases_.insert(index);
      for (const discovery::TempoFile& file : installation.files)
        readers_[{file.file, file.object}].push_back(index);
      by_place_.try_emplace({installation.place.file, installation.place.line}, index);
    }
  }

  // Prefers an installation that reads the result's file, then the closest in the directory tree,
  // then the nearest above the result in the same file, and then the first.
  [[nodiscard]] const discovery::Installation& find_best(const CheckResult& result) {
    const auto rank = [&](std::size_t index) {
      const Place& location = installations_[index]->place;
      const bool is_above = location.file == result.file && location.line <= result.line;
      return std::tuple(installation_reads_file(*installations_[index], result),
                        discovery::path_closeness(location.file, result.file),
                        is_above ? location.line : 0);
    };
    const std::set<std::size_t> candidates = find_candidates(result);
    return *installations_[*std::ranges::max_element(candidates, {}, rank)];
  }

 private:
  [[nodiscard]] std::set<std::size_t> find_candidates(const CheckResult& result) {
    std::set<std::size_t> candidates = releases_;
    for (const std::string& object : {std::string(), result.kind + '/' + result.name})
      if (const auto readers = readers_.find({result.file, object}); readers != readers_.end())
        candidates.insert(readers->second.begin(), readers->second.end());
    if (const auto above = by_place_.lower_bound({result.file, result.line});
        above != by_place_.end())
      candidates.insert(above->second);
    candidates.insert(find_closest(result.file));
    return candidates;
  }

  // The answer is the same for all files of a directory.
  [[nodiscard]] std::size_t find_closest(const std::string& file) {
    const auto [closest, is_new] =
        closest_by_directory_.try_emplace(file.substr(0, file.rfind('/') + 1));
    const auto closeness = [&file](const discovery::Installation* installation) {
      return discovery::path_closeness(installation->place.file, file);
    };
    if (is_new)
      closest->second = static_cast<std::size_t>(
          std::ranges::max_element(installations_, {}, closeness) - installations_.begin());
    return closest->second;
  }

  std::span<const discovery::Installation* const> installations_;
  // The other members hold indices into `installations_`.
  std::set<std::size_t> releases_;
  // The key is a file and an object in it, as in `TempoFile`.
  std::map<std::pair<std::string_view, std::string_view>, std::vector<std::size_t>> readers_;
  std::map<std::pair<std::string_view, std::uint32_t>, std::size_t, std::greater<>> by_place_;
  std::map<std::string, std::size_t> closest_by_directory_;
};

}  // namespace

const discovery::WorkloadContainer* find_container_with_unpinned_image(
    const discovery::Installation& installation) {
  for (const discovery::WorkloadContainer& container : installation.readers) {
    const auto name = container.image.substr(container.image.rfind('/') + 1);
    if (name == "tempo" || name == "tempo:latest")
      return installation.tempo_version.empty() ? &container : nullptr;
  }
  return nullptr;
}

bool installation_reads_file(const discovery::Installation& installation,
                             const CheckResult& result) {
  return installation.release ||
         std::ranges::any_of(installation.files, [&result](const discovery::TempoFile& file) {
           return file.file == result.file &&
                  (file.object.empty() || file.object == result.kind + '/' + result.name);
         });
}

void assign_results_to_installations(std::span<const discovery::Installation* const> installations,
                                     CheckReport& report) {
  if (installations.empty()) return;
  InstallationsByFile index(installations);
  for (CheckResult& result : report.results) {
    const discovery::Installation& best = index.find_best(result);
    if (result.tempo_version.empty() || result.written == Written::part_of_file ||
        installation_reads_file(best, result))
      result.installation = best.place.text();
  }
}

void add_installation_to_report(const discovery::Installation& installation, std::vector<Gap> gaps,
                                const std::string& namespace_name, CheckReport& report) {
  const Place& location = installation.place;
  gaps.insert(gaps.end(), installation.unknown_tool_keys.begin(),
              installation.unknown_tool_keys.end());
  report.installations.push_back({location, installation.tool, installation.chart,
                                  installation.tempo_version, gaps.empty(),
                                  find_container_with_unpinned_image(installation) != nullptr});
  report.installations.back().may_hide_settings =
      std::ranges::any_of(gaps, [](const Gap& gap) { return gap.kind != GapKind::assumed; });
  for (const Gap& gap : gaps)
    report.not_judged.push_back({.file = gap.place.file.empty() ? location.file : gap.place.file,
                                 .line = gap.place.file.empty() ? location.line : gap.place.line,
                                 .kind = installation.readers.empty() ? "Release" : "Container",
                                 .namespace_name = location.namespace_name.empty()
                                                       ? namespace_name
                                                       : location.namespace_name,
                                 .name = installation.name.empty() ? "values" : installation.name,
                                 .key = {},
                                 .reason = gap.reason,
                                 .written = Written::part_of_file,
                                 .installation = location.text()});
}

}  // namespace tempo_admission::check
