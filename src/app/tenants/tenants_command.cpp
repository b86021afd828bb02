// The command `tenants`: reads whole installations from files or from a cluster.
#include <algorithm>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>
#include <vector>
#include "app/chosen_policy.hpp"
#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/commands.hpp"
#include "app/fail_on.hpp"
#include "app/files/base_tree.hpp"
#include "app/files/file_search.hpp"
#include "app/files/input_groups.hpp"
#include "app/files/read_state.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/scan/cluster_scan.hpp"
#include "app/settings/apply_settings.hpp"
#include "app/settings/settings_report.hpp"
#include "app/tenants/limit_changes.hpp"
#include "app/tenants/limit_table.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

Result<check::State, Lines> read_cluster(const TenantsCommand& command, const ReadyPolicy& policy) {
  ScanCommand scan = command.scan;
  static_cast<ReportCommand&>(scan) = command;
  scan.options.include_installation_parts = true;
  const auto kubectl =
      prepare_cluster_access(scan.cluster, CurrentContextFallback::used, scan.timeout);
  auto api = kubectl ? client::ApiServer::open(scan.cluster) : tl::unexpected(kubectl.error());
  if (!api) return tl::unexpected(Lines{api.error().message});
  auto scanned = scan_cluster(*api, scan, policy);
  if (!scanned.failures.empty()) return tl::unexpected(std::move(scanned.failures));
  return check::State{check::merge_partial_installations(policy.policy, command.options.tempo,
                                                         std::move(scanned.parts))};
}

Result<check::State, Lines> read_files(const CheckCommand& command, const policy::Policy& policy) {
  const Inputs inputs = find_inputs(command, 1);
  LoadedInstallations read = read_state(policy, command.options, inputs, 1);
  print_warnings(read.warnings);
  read.failures.insert(read.failures.begin(), inputs.failures.begin(), inputs.failures.end());
  if (!read.failures.empty()) return tl::unexpected(std::move(read.failures));
  return std::move(read.state);
}

void warn_if_empty(const check::State& state) {
  if (state.installed.tempos.empty()) print_warnings({"no installation of Tempo was found"});
}

// Returns whether the path exists or, if it is a glob pattern, matches anything.
bool matches_any_file(const std::string& path) {
  std::error_code ignored;
  if (std::filesystem::exists(path, ignored)) return true;
  const bool is_pattern = path.find_first_of("*?[") != path.npos;
  return is_pattern && find_files({path}, Searched::directories).failures.empty();
}

// Opens the --base directory, which has the files from before the change. If one of the command's
// paths exists inside it, it mirrors the working directory. Otherwise it is taken to be the old
// version of the first path.
BaseTree open_base_tree(CheckCommand& command) {
  const auto is_in_base = [&](const std::string& path) {
    return matches_any_file(command.base + '/' + path);
  };
  if (std::ranges::any_of(command.files, is_in_base))
    if (auto tree = BaseTree::open(command)) return *std::move(tree);
  return BaseTree::open_as_copy_of_first_path(command);
}

// Applies the repository's settings file to the command. Of the file's `fail-on` values, only
// `loss` applies to `tenants`. The others are intended for `check`.
Result<void, Lines> apply_repository_settings(TenantsCommand& command) {
  if (command.reads_cluster) return {};
  auto applied = apply_settings(command, open_base_tree);
  if (!command.settings.given.fail_on)
    command.fail_on = command.fail_on.has(FailCause::loss) ? FailOn{FailCause::loss} : FailOn();
  return applied;
}

int compare_with_base(TenantsCommand command, const policy::Policy& policy) {
  const BaseTree tree = open_base_tree(command);
  const auto base_policy = policy_for_base(command);
  if (!base_policy) return report_failure(base_policy.error());
  Result<check::State, Lines> before;
  const auto visited = tree.visit([&](const CheckCommand& moved_command) {
    CheckCommand base_command = with_settings_of_base(moved_command);
    std::erase_if(base_command.files,
                  [](const std::string& path) { return !matches_any_file(path); });
    before = read_files(base_command, base_policy->has_value() ? (*base_policy)->policy : policy);
  });
  if (!visited) return report_failure(visited.error());
  if (before) tree.reuse_guessed_charts(*before, command.options);
  auto after = read_files(command, policy);
  if (!after) return report_failure(after.error());
  warn_if_empty(*after);
  if (!before) {
    for (std::string& line : before.error()) line.insert(0, command.base + '/');
    return report_failure(before.error());
  }
  tree.attach(*before, BaseTree::Side::base);
  tree.attach(*after, BaseTree::Side::today);
  print_document(settings_header(command));
  return print_limit_changes(policy, *before, *after, command);
}

}  // namespace

int run(TenantsCommand command) {
  if (const auto applied = apply_repository_settings(command); !applied)
    return report_failure(applied.error());
  if (const auto token_saved = keep_piped_token(command.scan.cluster.token_file); !token_saved)
    return report_failure(token_saved.error());
  const auto loaded = load_chosen_policy(command.policy, command.scan.cluster);
  if (!loaded) return report_failure(loaded.error());
  command.options.tempo.version = command.policy.tempo_version;
  command.options.now = command.now.value_or(now_in_seconds());
  if (!command.base.empty()) return compare_with_base(std::move(command), loaded->policy);
  const auto state =
      command.reads_cluster ? read_cluster(command, *loaded) : read_files(command, loaded->policy);
  if (!state) return report_failure(state.error());
  warn_if_empty(*state);
  print_document(settings_header(command));
  print_limits(check::tenant_limits(loaded->policy, command.options.tempo, state->installed),
               command);
  return exit_ok;
}

}  // namespace tempo_admission::app
