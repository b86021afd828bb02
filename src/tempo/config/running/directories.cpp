// Directories that Tempo writes, and that are on a read-only file system of its container, closed
// to its user, or beside its volume.
#include "tempo_admission/tempo/directories.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/image.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/version.hpp"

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

// A directory with traces that are nowhere else. With Kafka, a live-store reads them again.
struct TracesRow {
  std::string_view path;
  Modules modules;
  std::string_view traces;
  bool needs_single_binary = false;
};

constexpr auto traces_rows = std::to_array<TracesRow>({
    {"storage.trace.local.path", module::store, "all traces"},
    {"storage.trace.wal.path", module::ingester, "the newest traces"},
    {"live_store.wal.path", module::live_store, "the newest traces", true},
});

// Those of Tempo's images, which are Alpine or distroless, in which people keep data.
constexpr auto directories_of_image = std::to_array<std::string_view>(
    {"/etc/", "/home/", "/mnt/", "/opt/", "/root/", "/run/", "/srv/", "/tmp/", "/var/",
     "/var/cache/", "/var/lib/", "/var/tempo/", "/var/tmp/"});

// Empty if it is not set, or if a variable decides.
std::string directory_in(const TempoContainer& container, const DirectoryRow& row,
                         const ConfigReading& reading) {
  const bool has_flag = !row.flag.empty() && container.may_set(row.flag);
  const auto text =
      has_flag ? container.value_of(row.flag) : reading.text(reading.in_form(row.path));
  const auto directory = normalize_directory(text, container.directory);
  return text.empty() || directory.find_first_of("${") != directory.npos ? std::string()
                                                                         : directory;
}

// The deepest one counts. Returns nullopt for /dev, which each container can write, and if a
// variable may mount anything anywhere.
std::optional<FileSystem> file_system_of(const std::string& directory,
                                         const TempoContainer& container) {
  FileSystem deepest;
  for (const FileSystem& one : container.file_systems) {
    const auto top = normalize_directory(one.path);
    if (top.find('$') != top.npos || directory.starts_with("/dev/")) return std::nullopt;
    if (directory.starts_with(top) && top.size() >= deepest.path.size())
      deepest = {.path = top, .access = one.access, .volume = one.volume, .owner = one.owner};
  }
  return deepest;
}

// Tempo starts if the directory is already there, as those above a mount are.
bool may_exist(const std::string& directory, const FileSystem& on,
               const TempoContainer& container) {
  const bool is_in_image = container.has_own_image || is_one_of(directory, directories_of_image);
  return (on.access == FileSystem::Access::read_only && (on.path != "/" || is_in_image)) ||
         std::ranges::any_of(container.file_systems, [&](const FileSystem& other) {
           return normalize_directory(other.path).starts_with(directory);
         });
}

// Without the slash at its end.
std::string shown(std::string_view directory) {
  return quoted_excerpt(directory.substr(0, directory.size() - 1));
}

// Where a volume for the directory belongs.
std::string mount_for(const std::string& directory) {
  return directory.starts_with(tempo_home_directory) ? std::string(tempo_home_directory)
                                                     : directory;
}

// `mount` is the read-only one.
Message words_about(const std::string& directory, const std::string& mount, std::string_view path) {
  const auto otherwise = ", or set " + in_quotes(path) + " to a directory on one";
  if (mount != "/")
    return Message{shown(directory) + " is on a read-only mount",
                   "mount only a writable volume at " + shown(mount) + otherwise}
        .about({path});
  return Message{shown(directory) + " is on the read-only root",
                 "mount a writable volume at " + shown(mount_for(directory)) + otherwise}
      .about({path});
}

// A directory of one container.
struct WrittenDirectory {
  const DirectoryRow* row;
  const TempoContainer* container;
  std::string_view target;
  std::string directory;
  std::string made;  // with what Tempo makes in it
  FileSystem on;     // it has no path if nothing is mounted there
};
using WrittenDirectories = std::vector<WrittenDirectory>;

WrittenDirectories written_directories(const StartReport& report) {
  const auto& reading = report.reading();
  WrittenDirectories all;
  for (const DirectoryRow& row : directory_rows) {
    if (!(report.scene().*row.only_if)()) continue;
    for (const TempoContainer& container : reading.settings().containers) {
      const auto target = target_of(container, reading);
      const auto directory = directory_in(container, row, reading);
      if ((modules_of(target, reading.version()) & row.modules) == 0 || directory.empty()) continue;
      const auto made = normalize_directory(row.below, directory);
      if (auto on = file_system_of(made, container))
        all.push_back({&row, &container, target, directory, made, *std::move(on)});
    }
  }
  return all;
}

void check_read_only(const DirectoryRow& row, const WrittenDirectories& all,
                     const StartReport& report) {
  std::map<std::tuple<std::string, std::string, bool>, std::vector<std::string_view>> found;
  for (const auto& [its_row, container, target, directory, made, on] : all) {
    if (its_row != &row || on.access == FileSystem::Access::writable) continue;
    const bool stops_tempo = row.later.empty() && !may_exist(made, on, *container);
    // Queriers and the query-frontend make the directories of the store, but only read them.
    if (stops_tempo || !target.starts_with("quer"))
      found[{directory, on.path, stops_tempo}].emplace_back(container->name);
  }
  for (const auto& [place, names] : found) {
    const auto& [directory, mount, stops_tempo] = place;
    FindingInfo info = code::manifest_read_only_path;
    info.cause = Cause::missing;  // what a partial installation lacks may add a volume
    if (!stops_tempo) info.effect = Effect::warning;
    auto words = words_about(directory, mount, row.path);
    const auto later = row.later.empty() ? "Tempo cannot write there" : row.later;
    words.message += " of " + summarize_names(names) + ": ";
    words.message += stops_tempo ? "Tempo would not start" : later;
    report_at(info, row.path, words, report);
  }
}

// Why a user cannot write somewhere.
enum class Obstacle : unsigned char { none, image, volume, claim };

bool is_mounted(const FileSystem& on) {
  return on.path.size() > 1;
}

Obstacle obstacle_for(std::string_view user, const WrittenDirectory& one, Version version) {
  const FileSystem& on = one.on;
  // No user can write a read-only file system, which check_read_only() reports.
  if (on.access != FileSystem::Access::writable) return Obstacle::none;
  // A claim gets its owner from the storage driver, whatever the image is.
  if (on.owner == FileSystem::Owner::root) return Obstacle::claim;
  // The rest depends on the owners of the image's directories, which are known only for Grafana's.
  if (!one.container->has_released_image) return Obstacle::none;
  const auto open = find_writable_ancestor(one.made, user, version);
  // Without a mount, the user can write only below a directory that the image opens to that user.
  if (!is_mounted(on)) return open.empty() ? Obstacle::image : Obstacle::none;
  // A new volume of Docker's copies its owners from the image, so it must contain such a directory.
  if (on.owner == FileSystem::Owner::as_in_image && !open.starts_with(on.path))
    return Obstacle::volume;
  // A writable volume is still out of reach below Tempo's home, if the user may not enter that.
  const auto home = file_system_of(std::string(tempo_home_directory), *one.container);
  const bool is_behind_home =
      on.path.starts_with(tempo_home_directory) && home && !is_mounted(*home);
  return is_behind_home && !may_enter_home(user, version) ? Obstacle::image : Obstacle::none;
}

// Returns whether Tempo certainly exits because it may not create this directory. That is known
// only in Grafana's image, and only if no further volume can be injected into the pod.
bool prevents_start(Obstacle obstacle, const WrittenDirectory& written) {
  const TempoContainer& container = *written.container;
  const bool is_needed_to_start = written.row->later.empty();
  const bool exists = is_one_of(written.made, directories_of_image) ||
                      may_exist(written.made, written.on, container);
  return obstacle == Obstacle::image && !is_mounted(written.on) && is_needed_to_start && !exists &&
         container.mount_paths && !container.is_scaled_to_zero();
}

// The directories that one change would open.
struct ClosedPlace {
  std::vector<std::string> paths = {};  // of their fields
  std::vector<std::string_view> containers = {};
  std::string directory = {};  // the first
  bool prevents_start = false;
};

Message words_about(Obstacle obstacle, const std::string& user, const std::string& mount,
                    const ClosedPlace& place) {
  const auto of = " of " + summarize_names(place.containers);
  if (obstacle == Obstacle::claim)
    return {"user " + user + " may be unable to write the claim at " + shown(mount) + of +
                ": with most storage drivers, root owns it",
            "set fsGroup: " + user +
                " in the securityContext of the pod, except on OpenShift, which assigns one"};
  if (obstacle == Obstacle::volume)
    return {
        "user " + user + " cannot write the volume at " + shown(mount) + of +
            " if it is new: Docker gives it to another user",
        "add a service that runs as root, list it in depends_on, and have it chown the volume to " +
            user};
  std::vector<std::string> fields;
  for (const std::string& path : place.paths) fields.push_back(in_quotes(path));
  return {.message = "user " + user + " has no permission to write " + shown(place.directory) +
                     " in the image" + of + (place.prevents_start ? ": Tempo would not start" : ""),
          .hint = "mount a volume that this user can write at " + shown(mount) + ", or set " +
                  joined(fields) + " to a directory on one",
          .hint_paths = place.paths,
          .detail = place.prevents_start ? Detail::cannot_make_directory : Detail::none,
          .impact = outage_if(place.prevents_start)};
}

void check_permissions(const WrittenDirectories& all, const StartReport& report) {
  const Version version = report.reading().version();
  std::map<std::tuple<Obstacle, std::string, std::string>, ClosedPlace> found;
  for (const WrittenDirectory& one : all) {
    const auto user = unprivileged_user_of(*one.container, version);
    const auto obstacle = user.empty() ? Obstacle::none : obstacle_for(user, one, version);
    if (obstacle == Obstacle::none) continue;
    const auto mount = obstacle == Obstacle::image ? mount_for(one.directory) : one.on.path;
    ClosedPlace& place = found[{obstacle, user, mount}];
    if (place.paths.empty()) place.directory = one.directory;
    place.prevents_start |= prevents_start(obstacle, one);
    if (!is_one_of(one.row->path, place.paths)) place.paths.emplace_back(one.row->path);
    if (!is_one_of(one.container->name, place.containers))
      place.containers.emplace_back(one.container->name);
  }
  for (const auto& [cause, place] : found) {
    const auto& [obstacle, user, mount] = cause;
    report_at(code::config_unwritable_path, place.paths.front(),
              words_about(obstacle, user, mount, place), report);
  }
}

bool holds_directory(const FileSystem& volume, const TempoContainer& container,
                     const WrittenDirectories& all) {
  return std::ranges::any_of(all, [&](const WrittenDirectory& one) {
    return one.container == &container && one.on.path == normalize_directory(volume.path);
  });
}

// Settings, certificates and logs are mounted too, so the place must suggest traces.
bool is_named_for_traces(const FileSystem& volume, const TempoContainer& container) {
  const auto top = normalize_directory(volume.path);
  const auto has = [&](std::string_view word) { return top.find(word) != std::string::npos; };
  return std::ranges::any_of(std::array{"tempo", "data", "trace", "storage"}, has) &&
         std::ranges::none_of(std::array{".", "/etc/", "/log", "conf", "cert", "tls", "overrides"},
                              has) &&
         !normalize_directory(container.value_of("config.file"), container.directory)
              .starts_with(top);
}

// The lasting volume that the directory was probably meant to be on; null if there is none. Whoever
// gives a directory an emptyDir of its own, and uses the volume otherwise, has chosen so.
const FileSystem* missed_volume(const WrittenDirectory& one, const WrittenDirectories& all) {
  if (!one.on.volume.empty() || one.on.access != FileSystem::Access::writable) return nullptr;
  const bool is_chosen = is_mounted(one.on) && one.on.path != "/tmp/";
  for (const FileSystem& volume : one.container->file_systems) {
    if (volume.volume.empty() || volume.access != FileSystem::Access::writable) continue;
    if (holds_directory(volume, *one.container, all) ? !is_chosen
                                                     : is_named_for_traces(volume, *one.container))
      return &volume;
  }
  return nullptr;
}

void check_kept(const TracesRow& row, const WrittenDirectories& all, const StartReport& report) {
  std::set<std::string_view> said;
  for (const WrittenDirectory& one : all) {
    const bool has_traces =
        one.row->path == row.path &&
        (modules_of(one.target, report.reading().version()) & row.modules) != 0 &&
        (!row.needs_single_binary || one.target == "all");
    const FileSystem* volume = has_traces ? missed_volume(one, all) : nullptr;
    if (volume == nullptr || !said.insert(one.directory).second) continue;
    const auto top = normalize_directory(volume->path);
    const auto hint = ", or mount a volume at " + shown(mount_for(one.directory));
    report_at(
        code::config_unkept_path, row.path,
        Message{
            shown(one.directory) + " is not on the volume at " + shown(top) + ": " +
                std::string(row.traces) + " are lost when " + one.container->name + " is recreated",
            "set " + in_quotes(row.path) + " to a directory of its own below " + shown(top) + hint}
            .about({row.path}),
        report);
  }
}

}  // namespace

bool is_lost_with_container(std::string_view path, const TempoContainer& container) {
  if (!container.mount_paths || path.empty()) return false;
  const std::string directory = normalize_directory(path, container.directory);
  const auto is_volume_below = [&](const FileSystem& mount) {
    return !mount.volume.empty() && normalize_directory(mount.path).starts_with(directory);
  };
  const auto file_system = file_system_of(directory, container);
  return file_system && file_system->volume.empty() &&
         std::ranges::none_of(container.file_systems, is_volume_below);
}

void check_directories(const StartReport& report) {
  if (report.reading().settings().containers.empty()) return;
  const WrittenDirectories all = written_directories(report);
  for (const DirectoryRow& row : directory_rows) check_read_only(row, all, report);
  check_permissions(all, report);
  for (const TracesRow& row : traces_rows) check_kept(row, all, report);
}

}  // namespace tempo_admission::tempo
