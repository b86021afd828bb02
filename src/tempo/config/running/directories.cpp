// Directories that Tempo writes, and that are on a read-only file system of its container.
#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

struct DirectoryRow {
  std::string_view path;
  Modules modules;
  std::string_view flag = {};
  std::string_view below = {};  // what Tempo makes in it when it starts
  StartCondition only_if = &StartScene::always;
  std::string_view later = {};  // what fails, if Tempo starts without the directory
};

constexpr auto directory_rows = std::to_array<DirectoryRow>({
    {"storage.trace.local.path", module::store, "storage.trace.local.path", "",
     &StartScene::has_local_backend},
    {"storage.trace.wal.path", module::store, "storage.trace.wal.path", "blocks"},
    {"live_store.wal.path", module::live_store, "live-store.wal.path", "blocks"},
    {"live_store.shutdown_marker_dir", module::live_store, "live-store.shutdown_marker_dir"},
    {"block_builder.wal.path", module::block_builder, "block-builder.wal.path", "blocks"},
    {"metrics_generator.storage.path", module::metrics_generator},
    {"overrides.user_configurable_overrides.client.local.path", module::overrides, "", "overrides",
     &StartScene::has_local_overrides},
    {"metrics_generator.traces_storage.path", module::metrics_generator, "", "",
     &StartScene::has_generator, "the metrics-generator makes no metrics"},
    {"backend_scheduler.local_work_path", module::backend_scheduler,
     "backend-schedulerbackend-scheduler.local-work-path", "", &StartScene::always,
     "no blocks are compacted or deleted"},
});

// Those of Tempo's images, which are Alpine or distroless, in which people keep data.
constexpr auto directories_of_image = std::to_array<std::string_view>(
    {"/etc/", "/home/", "/mnt/", "/opt/", "/root/", "/run/", "/srv/", "/tmp/", "/var/",
     "/var/cache/", "/var/lib/", "/var/tempo/", "/var/tmp/"});

// From the root, with one slash at its end.
std::string as_directory(std::string_view path, std::string_view from = {}) {
  return (std::filesystem::path("/") / from / path / "").lexically_normal().string();
}

// Empty if it is not set, or if a variable decides.
std::string directory_in(const TempoContainer& container, const DirectoryRow& row,
                         const ConfigReading& reading) {
  const bool has_flag = !row.flag.empty() && container.may_set(row.flag);
  const auto text =
      has_flag ? container.value_of(row.flag) : reading.text(reading.in_form(row.path));
  const auto directory = as_directory(text, container.directory);
  return text.empty() || directory.find_first_of("${") != directory.npos ? std::string()
                                                                         : directory;
}

// The deepest one counts. Each container has a writable /dev, and a variable may lead anywhere.
FileSystem file_system_of(const std::string& directory, const TempoContainer& container) {
  FileSystem deepest;
  for (const FileSystem& one : container.file_systems) {
    const auto top = as_directory(one.path);
    if (top.find('$') != top.npos || directory.starts_with("/dev/")) return {};
    if (directory.starts_with(top) && top.size() >= deepest.path.size()) deepest = {top, one.is};
  }
  return deepest;
}

// Tempo starts if the directory is already there, as those above a mount are.
bool may_exist(const std::string& directory, const FileSystem& on,
               const TempoContainer& container) {
  const bool is_in_image = container.has_own_image || is_one_of(directory, directories_of_image);
  return (on.is == FileSystem::Is::read_only && (on.path != "/" || is_in_image)) ||
         std::ranges::any_of(container.file_systems, [&](const FileSystem& other) {
           return as_directory(other.path).starts_with(directory);
         });
}

// `mount` is the read-only one.
Message words_about(const std::string& directory, const std::string& mount, std::string_view path) {
  const auto shown = [](std::string_view one) {
    return quoted_excerpt(one.substr(0, one.size() - 1));
  };
  const auto otherwise = ", or set " + in_quotes(path) + " to a directory on one";
  if (mount != "/")
    return Message{shown(directory) + " is on a read-only mount",
                   "mount only a writable volume at " + shown(mount) + otherwise}
        .about({path});
  const auto place = directory.starts_with("/var/tempo/") ? "/var/tempo/" : directory;
  return Message{shown(directory) + " is on the read-only root",
                 "mount a writable volume at " + shown(place) + otherwise}
      .about({path});
}

void check_directory(const DirectoryRow& row, const StartReport& report) {
  const auto& reading = report.reading();
  std::map<std::tuple<std::string, std::string, bool>, std::vector<std::string_view>> found;
  for (const TempoContainer& container : reading.settings().containers) {
    const auto target = target_of(container, reading);
    const auto directory = directory_in(container, row, reading);
    if ((modules_of(target, reading.version()) & row.modules) == 0 || directory.empty()) continue;
    const auto made = as_directory(row.below, directory);
    const auto on = file_system_of(made, container);
    if (on.is == FileSystem::Is::writable) continue;
    const bool stops_tempo = row.later.empty() && !may_exist(made, on, container);
    // Queriers and the query-frontend make the directories of the store, but only read them.
    if (stops_tempo || !target.starts_with("quer"))
      found[{directory, on.path, stops_tempo}].emplace_back(container.name);
  }
  for (const auto& [place, names] : found) {
    const auto& [directory, mount, stops_tempo] = place;
    FindingInfo info = code::manifest_read_only_path;
    info.cause = Cause::missing;  // what a partial installation lacks may add a volume
    if (!stops_tempo) info.effect = Effect::warning;
    auto words = words_about(directory, mount, row.path);
    const auto later = row.later.empty() ? "Tempo cannot write there" : row.later;
    words.message += " of " + first_and_more(names) + ": ";
    words.message += stops_tempo ? "Tempo does not start" : later;
    report_at(info, row.path, words, report);
  }
}

}  // namespace

void check_directories(const StartReport& report) {
  for (const DirectoryRow& row : directory_rows)
    if ((report.scene().*row.only_if)()) check_directory(row, report);
}

}  // namespace tempo_admission::tempo
