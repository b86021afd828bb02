// Checks the directories that Tempo writes to. Reports those that are on a read-only file system,
// that Tempo's user may not write, or that are outside the container's persistent volume.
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
#include "tempo_admission/base/container_directory.hpp"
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
  std::string_view subdirectory = {};  // created inside the directory at startup
  StartCondition only_if = &StartScene::always;
  // What fails later if the directory is not writable. Empty if Tempo does not start at all.
  std::string_view later_failure = {};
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

// A directory that holds the only copy of some traces. A live-store's WAL counts only in the single
// binary, because otherwise the traces can be read again from Kafka.
struct TraceDirectoryRow {
  std::string_view path;
  Modules modules;
  std::string_view lost_traces;
  bool needs_single_binary = false;
};

constexpr auto trace_directory_rows = std::to_array<TraceDirectoryRow>({
    {"storage.trace.local.path", module::store, "all traces"},
    {"storage.trace.wal.path", module::ingester, "the newest traces"},
    {"live_store.wal.path", module::live_store, "the newest traces", true},
});

// Directories that exist in Tempo's images (Alpine or distroless) and are commonly used for data.
constexpr auto image_directories = std::to_array<std::string_view>(
    {"/etc/", "/home/", "/mnt/", "/opt/", "/root/", "/run/", "/srv/", "/tmp/", "/var/",
     "/var/cache/", "/var/lib/", "/var/tempo/", "/var/tmp/"});

// Returns the normalized directory, or an empty string if it is unset or depends on a variable.
std::string configured_directory(const TempoContainer& container, const DirectoryRow& row,
                                 const ConfigReading& reading) {
  const bool has_flag = !row.flag.empty() && container.may_set(row.flag);
  const auto text =
      has_flag ? container.value_of(row.flag) : reading.text(reading.in_form(row.path));
  const auto directory = normalize_directory(text, container.directory);
  return text.empty() || directory.find_first_of("${") != directory.npos ? std::string()
                                                                         : directory;
}

// Returns the innermost file system that contains `directory`. Returns nullopt if the directory
// should not be checked: it is below /dev, which every container can write, or a mount path has a
// variable and so could match it.
std::optional<FileSystem> find_file_system(const std::string& directory,
                                           const TempoContainer& container) {
  const auto prevents_check = [&](const FileSystem& mount) {
    return mount.path.find('$') != mount.path.npos || directory.starts_with("/dev/");
  };
  if (std::ranges::any_of(container.file_systems, prevents_check)) return std::nullopt;
  const FileSystem* mount = find_mount_containing(directory, container);
  if (mount == nullptr) return FileSystem();
  return FileSystem{.path = normalize_directory(mount->path),
                    .access = mount->access,
                    .volume = mount->volume,
                    .owner = mount->owner};
}

// Returns whether the directory may already exist, so that Tempo can start without creating it. The
// parent directories of a mount always exist.
bool directory_may_already_exist(const std::string& directory, const FileSystem& file_system,
                                 const TempoContainer& container) {
  const bool is_in_image = container.has_own_image || is_one_of(directory, image_directories);
  return (file_system.access == FileSystem::Access::read_only &&
          (file_system.path != "/" || is_in_image)) ||
         std::ranges::any_of(container.file_systems, [&](const FileSystem& other) {
           return normalize_directory(other.path).starts_with(directory);
         });
}

// Quotes a directory for a message, without its trailing slash.
std::string quote_directory(std::string_view directory) {
  return quoted_excerpt(directory.substr(0, directory.size() - 1));
}

// Returns the path at which to mount a volume for `directory`.
std::string suggested_mount_path(const std::string& directory) {
  return directory.starts_with(tempo_home_directory) ? std::string(tempo_home_directory)
                                                     : directory;
}

// Builds the message for a `directory` on the read-only file system at `mount`. `path` is the
// tempo.yaml field that sets the directory.
Message read_only_message(const std::string& directory, const std::string& mount,
                          std::string_view path) {
  const auto alternative = ", or set " + in_quotes(path) + " to a directory on one";
  if (mount != "/")
    return Message{quote_directory(directory) + " is on a read-only mount",
                   "mount only a writable volume at " + quote_directory(mount) + alternative}
        .about({path});
  return Message{quote_directory(directory) + " is on the read-only root",
                 "mount a writable volume at " + quote_directory(suggested_mount_path(directory)) +
                     alternative}
      .about({path});
}

// A directory that one container writes to.
struct DataDirectory {
  const DirectoryRow* row;
  const TempoContainer* container;
  std::string_view target;
  std::string directory;
  std::string created_path;  // `directory` plus the subdirectory that Tempo creates
  FileSystem file_system;    // Its path is empty if no known file system contains the directory.
};
using DataDirectories = std::vector<DataDirectory>;

DataDirectories find_data_directories(const StartReport& report) {
  const auto& reading = report.reading();
  DataDirectories data_directories;
  for (const DirectoryRow& row : directory_rows) {
    if (!(report.scene().*row.only_if)()) continue;
    for (const TempoContainer& container : reading.settings().containers) {
      const auto target = target_of(container, reading);
      const auto directory = configured_directory(container, row, reading);
      if ((modules_of(target, reading.version()) & row.modules) == 0 || directory.empty()) continue;
      const auto created_path = normalize_directory(row.subdirectory, directory);
      if (auto file_system = find_file_system(created_path, container))
        data_directories.push_back(
            {&row, &container, target, directory, created_path, *std::move(file_system)});
    }
  }
  return data_directories;
}

void check_directory_on_read_only_mount(const DirectoryRow& row,
                                        const DataDirectories& data_directories,
                                        const StartReport& report) {
  std::map<std::tuple<std::string, std::string, bool>, std::vector<std::string_view>>
      containers_by_problem;
  for (const auto& [directory_row, container, target, directory, created_path, file_system] :
       data_directories) {
    if (directory_row != &row || file_system.access == FileSystem::Access::writable) continue;
    const bool stops_tempo = row.later_failure.empty() &&
                             !directory_may_already_exist(created_path, file_system, *container);
    // Queriers and the query-frontend create the store's directories, but only read them.
    if (stops_tempo || !target.starts_with("quer"))
      containers_by_problem[{directory, file_system.path, stops_tempo}].emplace_back(
          container->name);
  }
  for (const auto& [problem, names] : containers_by_problem) {
    const auto& [directory, mount, stops_tempo] = problem;
    FindingInfo info = code::manifest_read_only_path;
    info.cause = Cause::missing;  // If some inputs are unknown, they may add the missing volume.
    if (!stops_tempo) info.effect = Effect::warning;
    auto message = read_only_message(directory, mount, row.path);
    const auto later_failure =
        row.later_failure.empty() ? "Tempo cannot write there" : row.later_failure;
    message.message += " of " + summarize_names(names) + ": ";
    message.message += stops_tempo ? "Tempo would not start" : later_failure;
    report_at_field(info, row.path, message, report);
  }
}

// The reason why a user cannot write a directory: the permissions of the image, of a Docker volume
// or of a PersistentVolumeClaim.
enum class WriteObstacle : unsigned char { none, image, volume, claim };

bool is_mounted(const FileSystem& file_system) {
  return file_system.path.size() > 1;
}

WriteObstacle find_write_obstacle(std::string_view user, const DataDirectory& data_directory,
                                  Version version) {
  const FileSystem& file_system = data_directory.file_system;
  // No user can write a read-only file system, which check_directory_on_read_only_mount() reports.
  if (file_system.access != FileSystem::Access::writable) return WriteObstacle::none;
  // A claim gets its owner from the storage driver, whatever the image is.
  if (file_system.owner == FileSystem::Owner::root) return WriteObstacle::claim;
  // The remaining cases depend on who owns the image's directories. This is known only for
  // Grafana's official image.
  if (!data_directory.container->has_released_image) return WriteObstacle::none;
  const auto writable_ancestor = find_writable_ancestor(data_directory.created_path, user, version);
  // Without a mount, the user can write only below a directory that the image makes writable.
  if (!is_mounted(file_system))
    return writable_ancestor.empty() ? WriteObstacle::image : WriteObstacle::none;
  // A new Docker volume copies its owners from the image. So the user can write to it only if the
  // image has a directory for that user at or below the mount path.
  if (file_system.owner == FileSystem::Owner::as_in_image &&
      !writable_ancestor.starts_with(file_system.path))
    return WriteObstacle::volume;
  // A writable volume below /var/tempo is still unreachable if the user may not enter /var/tempo.
  const auto home = find_file_system(std::string(tempo_home_directory), *data_directory.container);
  const bool is_below_image_home =
      file_system.path.starts_with(tempo_home_directory) && home && !is_mounted(*home);
  return is_below_image_home && !can_user_enter_tempo_home(user, version) ? WriteObstacle::image
                                                                          : WriteObstacle::none;
}

// Returns whether Tempo certainly exits because it cannot create this directory. That is certain
// only with Grafana's image, and only if no further volume can be injected into the pod.
bool prevents_start(WriteObstacle obstacle, const DataDirectory& data_directory) {
  const TempoContainer& container = *data_directory.container;
  const bool is_needed_to_start = data_directory.row->later_failure.empty();
  const bool exists = is_one_of(data_directory.created_path, image_directories) ||
                      directory_may_already_exist(data_directory.created_path,
                                                  data_directory.file_system, container);
  return obstacle == WriteObstacle::image && !is_mounted(data_directory.file_system) &&
         is_needed_to_start && !exists && container.mount_paths && !container.is_scaled_to_zero();
}

// Unwritable directories that a single fix would make writable. They are reported together.
struct UnwritableGroup {
  std::vector<std::string> paths = {};  // the tempo.yaml fields that set the directories
  std::vector<std::string_view> containers = {};
  std::string directory = {};  // the group's first directory
  bool prevents_start = false;
};

Message unwritable_directory_message(WriteObstacle obstacle, const std::string& user,
                                     const std::string& mount, const UnwritableGroup& group) {
  const auto of_containers = " of " + summarize_names(group.containers);
  if (obstacle == WriteObstacle::claim)
    return {"user " + user + " may be unable to write the claim at " + quote_directory(mount) +
                of_containers + ": with most storage drivers, root owns it",
            "set fsGroup: " + user +
                " in the securityContext of the pod, except on OpenShift, which assigns one"};
  if (obstacle == WriteObstacle::volume)
    return {
        "user " + user + " cannot write the volume at " + quote_directory(mount) + of_containers +
            " if it is new: Docker gives it to another user",
        "add a service that runs as root, list it in depends_on, and have it chown the volume to " +
            user};
  std::vector<std::string> fields;
  for (const std::string& path : group.paths) fields.push_back(in_quotes(path));
  return {.message = "user " + user + " has no permission to write " +
                     quote_directory(group.directory) + " in the image" + of_containers +
                     (group.prevents_start ? ": Tempo would not start" : ""),
          .hint = "mount a volume that this user can write at " + quote_directory(mount) +
                  ", or set " + joined(fields) + " to a directory on one",
          .hint_paths = group.paths,
          .detail = group.prevents_start ? Detail::cannot_make_directory : Detail::none,
          .impact = outage_if(group.prevents_start)};
}

void check_directory_write_permissions(const DataDirectories& data_directories,
                                       const StartReport& report) {
  const Version version = report.reading().version();
  std::map<std::tuple<WriteObstacle, std::string, std::string>, UnwritableGroup> groups;
  for (const DataDirectory& data_directory : data_directories) {
    const auto user = unprivileged_user_of(*data_directory.container, version);
    const auto obstacle =
        user.empty() ? WriteObstacle::none : find_write_obstacle(user, data_directory, version);
    if (obstacle == WriteObstacle::none) continue;
    const auto mount = obstacle == WriteObstacle::image
                           ? suggested_mount_path(data_directory.directory)
                           : data_directory.file_system.path;
    UnwritableGroup& group = groups[{obstacle, user, mount}];
    if (group.paths.empty()) group.directory = data_directory.directory;
    group.prevents_start |= prevents_start(obstacle, data_directory);
    if (!is_one_of(data_directory.row->path, group.paths))
      group.paths.emplace_back(data_directory.row->path);
    if (!is_one_of(data_directory.container->name, group.containers))
      group.containers.emplace_back(data_directory.container->name);
  }
  for (const auto& [cause, group] : groups) {
    const auto& [obstacle, user, mount] = cause;
    report_at_field(code::config_unwritable_path, group.paths.front(),
                    unwritable_directory_message(obstacle, user, mount, group), report);
  }
}

bool holds_data_directory(const FileSystem& volume, const TempoContainer& container,
                          const DataDirectories& data_directories) {
  return std::ranges::any_of(data_directories, [&](const DataDirectory& data_directory) {
    return data_directory.container == &container &&
           data_directory.file_system.path == normalize_directory(volume.path);
  });
}

// Guesses from its mount path whether a volume is intended for traces, because volumes also hold
// settings, certificates and logs.
bool looks_like_trace_volume(const FileSystem& volume, const TempoContainer& container) {
  const auto mount_path = normalize_directory(volume.path);
  const auto path_contains = [&](std::string_view word) {
    return mount_path.find(word) != std::string::npos;
  };
  return std::ranges::any_of(std::array{"tempo", "data", "trace", "storage"}, path_contains) &&
         std::ranges::none_of(std::array{".", "/etc/", "/log", "conf", "cert", "tls", "overrides"},
                              path_contains) &&
         !normalize_directory(container.value_of("config.file"), container.directory)
              .starts_with(mount_path);
}

// Returns the persistent volume that the directory was probably meant to be on, or null if there is
// none. Also returns null if the choice looks deliberate: the directory has its own emptyDir, while
// the volume already holds another of Tempo's directories.
const FileSystem* find_persistent_volume_to_suggest(const DataDirectory& data_directory,
                                                    const DataDirectories& data_directories) {
  if (!data_directory.file_system.volume.empty() ||
      data_directory.file_system.access != FileSystem::Access::writable)
    return nullptr;
  const bool has_dedicated_mount =
      is_mounted(data_directory.file_system) && data_directory.file_system.path != "/tmp/";
  for (const FileSystem& volume : data_directory.container->file_systems) {
    if (volume.volume.empty() || volume.access != FileSystem::Access::writable) continue;
    if (holds_data_directory(volume, *data_directory.container, data_directories)
            ? !has_dedicated_mount
            : looks_like_trace_volume(volume, *data_directory.container))
      return &volume;
  }
  return nullptr;
}

void check_traces_are_persistent(const TraceDirectoryRow& row,
                                 const DataDirectories& data_directories,
                                 const StartReport& report) {
  std::set<std::string_view> reported_directories;
  for (const DataDirectory& data_directory : data_directories) {
    const bool has_traces =
        data_directory.row->path == row.path &&
        (modules_of(data_directory.target, report.reading().version()) & row.modules) != 0 &&
        (!row.needs_single_binary || data_directory.target == "all");
    const FileSystem* volume =
        has_traces ? find_persistent_volume_to_suggest(data_directory, data_directories) : nullptr;
    if (volume == nullptr || !reported_directories.insert(data_directory.directory).second)
      continue;
    const auto mount_path = normalize_directory(volume->path);
    const auto hint =
        ", or mount a volume at " + quote_directory(suggested_mount_path(data_directory.directory));
    report_at_field(
        code::config_unkept_path, row.path,
        Message{quote_directory(data_directory.directory) + " is not on the volume at " +
                    quote_directory(mount_path) + ": " + std::string(row.lost_traces) +
                    " are lost when " + data_directory.container->name + " is recreated",
                "set " + in_quotes(row.path) + " to a directory of its own below " +
                    quote_directory(mount_path) + hint}
            .about({row.path}),
        report);
  }
}

}  // namespace

bool is_directory_ephemeral(std::string_view path, const TempoContainer& container) {
  if (!container.mount_paths || path.empty()) return false;
  const std::string directory = normalize_directory(path, container.directory);
  const auto is_volume_below = [&](const FileSystem& mount) {
    return !mount.volume.empty() && normalize_directory(mount.path).starts_with(directory);
  };
  const auto file_system = find_file_system(directory, container);
  return file_system && file_system->volume.empty() &&
         std::ranges::none_of(container.file_systems, is_volume_below);
}

void check_directories(const StartReport& report) {
  if (report.reading().settings().containers.empty()) return;
  const DataDirectories data_directories = find_data_directories(report);
  for (const DirectoryRow& row : directory_rows)
    check_directory_on_read_only_mount(row, data_directories, report);
  check_directory_write_permissions(data_directories, report);
  for (const TraceDirectoryRow& row : trace_directory_rows)
    check_traces_are_persistent(row, data_directories, report);
}

}  // namespace tempo_admission::tempo
