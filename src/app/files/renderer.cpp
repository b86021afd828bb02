#include "app/files/renderer.hpp"

#include <semaphore.h>
#include <stdlib.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <ostream>
#include <sstream>
#include <system_error>
#include <thread>

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "app/child_process.hpp"
#include "app/command.hpp"
#include "app/files/ordered_work.hpp"
#include "app/files/progress.hpp"
#include "app/output.hpp"
#include "app/signals.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/rendered.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;
using discovery::RenderCommand;
using Arguments = std::vector<std::string>;

// The name prefix of the temporary staging directories. A recursive copy skips such directories,
// because TMPDIR may be inside the chart that is being copied.
constexpr std::string_view stage_prefix = "tempo-admission-stage-";

// Returns the commands that can run the tool, in the order in which they are tried.
std::vector<Arguments> commands_to_try_for(Renderer renderer) {
  if (renderer == Renderer::helm) return {Arguments{"helm"}};
  if (renderer == Renderer::compose)
    return {Arguments{"docker-compose"}, Arguments{"docker", "compose"}};
  return {Arguments{"kustomize", "build"}, Arguments{"kubectl", "kustomize"}};
}

// Searches PATH, and returns "" if the program is not found. Relative directories are skipped,
// because they could point into the repository being checked.
std::string find_program(const std::string& name) {
  const char* path = std::getenv("PATH");
  std::istringstream directories(path == nullptr ? "" : path);
  for (std::string file; std::getline(directories, file, ':');)
    if (file.starts_with('/') && ::access((file += '/' + name).c_str(), X_OK) == 0) return file;
  return {};
}

// Returns the environment variables for the tool. Compose gets only PATH and HOME, because it would
// copy into its output any variable that a Compose file refers to. Helm's plugins are disabled.
Arguments environment_for(Renderer renderer) {
  Arguments variables;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view variable = *entry;
    if (renderer == Renderer::compose
            ? variable.starts_with("PATH=") || variable.starts_with("HOME=")
            : !variable.starts_with("HELM_PLUGINS="))
      variables.emplace_back(variable);
  }
  if (renderer == Renderer::helm) variables.emplace_back("HELM_PLUGINS=/dev/null");
  return variables;
}

// A symlink is recreated with the same target, so the tool treats it as it would in the repository.
void copy_file_to_staging_directory(const fs::path& from, fs::file_status status,
                                    const fs::path& to) {
  fs::create_directories(to.parent_path());
  if (is_symlink(status)) fs::create_symlink(fs::weakly_canonical(fs::absolute(from)), to);
  if (is_regular_file(status)) fs::copy_file(from, to);
}

// Copies recursively. Existing entries are never overwritten, so nothing is written through a
// symlink.
void copy_tree_to_staging_directory(const fs::path& from, const fs::path& to) {
  if (DeferredEnd::is_requested()) return;
  const auto status = fs::symlink_status(from);
  const auto destination_status = fs::symlink_status(to);
  const bool merges_directories = is_directory(destination_status) && is_directory(status);
  if (exists(destination_status) && !merges_directories) return;
  if (!is_directory(status)) return copy_file_to_staging_directory(from, status, to);
  fs::create_directories(to);
  for (const fs::directory_entry& entry : fs::directory_iterator(from)) {
    const fs::path name = entry.path().filename();
    if (name != ".git" && !name.native().starts_with(stage_prefix))
      copy_tree_to_staging_directory(entry, to / name);
  }
}

// Runs the Helm, kustomize or Compose commands that render one installation. The commands share a
// temporary staging directory and a deadline.
class RenderJob {
 public:
  explicit RenderJob(std::chrono::milliseconds limit) : deadline_(Clock::now() + limit) {}
  RenderJob(const RenderJob&) = delete;
  RenderJob& operator=(const RenderJob&) = delete;
  ~RenderJob() {
    std::error_code ignored;
    if (!staging_directory_.empty()) fs::remove_all(staging_directory_, ignored);
  }

  Result<check::RenderOutput> render(const discovery::Render& render) try {
    if (DeferredEnd::is_requested()) return failure("interrupted");
    for (const auto& [path, text] : render.texts) write(path, text);
    for (const auto& [path, from] : render.copies)
      copy_tree_to_staging_directory(from.empty() ? "." : from, staging_directory() / path);
    Result<std::string> output;
    for (const RenderCommand& tool_run : render.runs) {
      errors_.clear();
      output = run(tool_run);
      if (!output) output = retry_chart_download(tool_run, output);
      if (!output) return tl::unexpected(output.error());
      if (!tool_run.output_file.empty()) write(tool_run.output_file, *output);
    }
    return check::RenderOutput{*std::move(output), stderr_contains("variable is not set")};
  } catch (const std::system_error& error) {
    return failure("cannot write a temporary copy: " + error.code().message());
  }

  [[nodiscard]] const std::string& errors() const { return errors_; }

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] bool stderr_contains(std::string_view text) const {
    return errors_.find(text) != std::string::npos;
  }

  // Creates the directory on first use. Only the current user can read it.
  const fs::path& staging_directory() {
    if (!staging_directory_.empty()) return staging_directory_;
    std::string name =
        fs::absolute(fs::temp_directory_path()) / (std::string(stage_prefix) + "XXXXXX");
    if (::mkdtemp(name.data()) == nullptr) throw std::system_error(errno, std::generic_category());
    return staging_directory_ = name;
  }

  void write(const std::string& path, const std::string& text) {
    fs::create_directories((staging_directory() / path).parent_path());
    if (!(std::ofstream(staging_directory() / path) << text << std::flush))
      throw std::system_error(errno, std::generic_category());
  }

  Result<std::string> run(const RenderCommand& run) {
    const auto commands = commands_to_try_for(run.renderer);
    Result<std::string> output = failure(commands[0][0] + " is not in PATH");
    for (Arguments command_line : commands) {
      const auto program = find_program(command_line[0]);
      if (program.empty()) continue;
      command_line.insert(command_line.end(), run.arguments.begin(), run.arguments.end());
      ChildProcess child(
          command_line,
          DetachedOptions{program,
                          run.directory ? fs::path(".") / *run.directory : staging_directory(),
                          environment_for(run.renderer), run.input});
      output = child.read(std::chrono::ceil<std::chrono::milliseconds>(deadline_ - Clock::now()));
      errors_ += child.errors();
      // Only Compose tries the next command after a failure, because docker-compose may be version
      // 1, which lacks a flag that `docker compose` has. The other tools would fail in the same way
      // again.
      if (run.renderer != Renderer::compose || !child.has_failed()) break;
    }
    return output;
  }

  // Retries a failed chart download: with plain HTTP for a registry on localhost (as Docker
  // allows), or with the user's stored credentials. Returns `first_failure` if neither could help.
  Result<std::string> retry_chart_download(RenderCommand retry,
                                           const Result<std::string>& first_failure) {
    Arguments& arguments = retry.arguments;
    const auto is_local = arguments.back().starts_with("oci://127.0.0.1:") ||
                          arguments.back().starts_with("oci://localhost:");
    if (is_local && stderr_contains("HTTP response to HTTPS client")) {
      arguments.insert(arguments.begin() + 1, "--plain-http");
      return run(retry);
    }
    const bool may_lack_credentials =
        stderr_contains(": 401") || stderr_contains(": 403") || stderr_contains(": 404");
    return may_lack_credentials ? retry_with_helm_repository_name(std::move(retry), first_failure)
                                : first_failure;
  }

  // Retries with the repository's name in place of its URL, because Helm sends stored credentials
  // only when a repository is referred to by name.
  Result<std::string> retry_with_helm_repository_name(RenderCommand retry,
                                                      const Result<std::string>& first_failure) {
    Arguments& arguments = retry.arguments;
    const auto flag = std::ranges::find_if(
        arguments, [](auto& argument) { return argument.starts_with("--repo="); });
    if (flag == arguments.end()) return first_failure;
    const std::string name = find_helm_repository_name(flag->substr(flag->find('=') + 1));
    if (name.empty()) return first_failure;
    arguments.erase(flag);
    arguments.back().insert(0, name + '/');
    const auto updated = run({.arguments = {"repo", "update", "--", name}});
    return updated ? run(retry) : updated;
  }

  // Returns the name that the user gave this URL with `helm repo add`, or "" if there is none.
  std::string find_helm_repository_name(const std::string& address) {
    std::istringstream repositories(run({.arguments = {"repo", "list"}}).value_or(""));
    for (std::string name, url; repositories >> name >> url;)
      if (url == address || url == address + '/' || url + '/' == address) return name;
    return {};
  }

  Clock::time_point deadline_;
  fs::path staging_directory_;
  std::string errors_;
};

void print_errors(const discovery::Render& render, std::string_view errors) {
  constexpr int max_lines = 20;
  for (int count = 0; count < max_lines && !errors.empty(); ++count) {
    std::string line(take_line(errors));
    tempo::redact_urls(line);
    if (!line.empty()) print_notes({render.address + ": " + line});
  }
}

}  // namespace

std::vector<Result<check::RenderOutput>> run_renders(const CheckCommand& command,
                                                     std::span<const discovery::Render> renders) {
  // Start more threads than jobs, and let a semaphore limit the running jobs. Results are consumed
  // in order, so without spare threads one slow job would hold up the jobs after it.
  constexpr std::size_t extra_threads = 64;
  const std::size_t jobs =
      command.jobs > 0 ? command.jobs : std::max(1U, std::thread::hardware_concurrency());
  // Delays termination by a signal until each job has removed its staging directory.
  const DeferredEnd deferred_end;
  sem_t slots{};  // GCC 12's std::counting_semaphore can miss a release
  ::sem_init(&slots, 0, static_cast<unsigned>(jobs));
  Progress progress(renders.size(), "rendered", "installation");
  progress.show("");
  std::vector<Result<check::RenderOutput>> outputs;
  work_in_order(
      renders.size(), jobs + extra_threads,
      [&](std::size_t index) {
        while (::sem_wait(&slots) != 0) continue;
        RenderJob job(command.render_timeout);
        auto output = job.render(renders[index]);
        ::sem_post(&slots);
        return std::pair(std::move(output), job.errors());
      },
      [&](auto outcome) {
        progress.clear();
        if (DeferredEnd::is_requested()) return;
        if (!outcome.first) print_errors(renders[outputs.size()], outcome.second);
        outputs.push_back(std::move(outcome.first));
        progress.add(1);
        progress.show("");
      });
  return outputs;
}

}  // namespace tempo_admission::app
