#include "check/resolve/listing.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <tuple>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"

namespace tempo_admission::check {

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
  for (CheckResult& result : report.results) {
    const auto* best =
        *std::ranges::max_element(installations, {}, [&result](const auto* installation) {
          const Place& location = installation->place;
          const bool is_above = location.file == result.file && location.line <= result.line;
          return std::tuple(installation_reads_file(*installation, result),
                            discovery::path_closeness(location.file, result.file),
                            is_above ? location.line : 0);
        });
    if (result.tempo_version.empty() || result.written == Written::part_of_file ||
        installation_reads_file(*best, result))
      result.installation = best->place.text();
  }
}

void add_installation_to_report(const discovery::Installation& installation,
                                std::span<const Gap> gaps, const std::string& namespace_name,
                                CheckReport& report) {
  const Place& location = installation.place;
  report.installations.push_back({location, installation.tool, installation.chart,
                                  installation.tempo_version, gaps.empty(),
                                  find_container_with_unpinned_image(installation) != nullptr});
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
