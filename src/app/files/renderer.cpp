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
using discovery::ToolRun;
using Arguments = std::vector<std::string>;

constexpr std::string_view stage_prefix = "tempo-admission-stage-";  // TMPDIR may be in a chart

// The ways to call a tool, in the order in which they are tried.
std::vector<Arguments> spellings_of(Renderer renderer) {
  if (renderer == Renderer::helm) return {Arguments{"helm"}};
  if (renderer == Renderer::compose)
    return {Arguments{"docker-compose"}, Arguments{"docker", "compose"}};
  return {Arguments{"kustomize", "build"}, Arguments{"kubectl", "kustomize"}};
}

// A relative directory in PATH could lead into the repository.
std::string find_program(const std::string& name) {
  const char* path = std::getenv("PATH");
  std::istringstream directories(path == nullptr ? "" : path);
  for (std::string file; std::getline(directories, file, ':');)
    if (file.starts_with('/') && ::access((file += '/' + name).c_str(), X_OK) == 0) return file;
  return {};
}

// Compose would fill in any variable that a file names. Helm gets no directory of plugins.
Arguments environment_for(Renderer renderer) {
  Arguments kept;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view variable = *entry;
    if (renderer == Renderer::compose
            ? variable.starts_with("PATH=") || variable.starts_with("HOME=")
            : !variable.starts_with("HELM_PLUGINS="))
      kept.emplace_back(variable);
  }
  if (renderer == Renderer::helm) kept.emplace_back("HELM_PLUGINS=/dev/null");
  return kept;
}

// A link keeps its target, and the tool treats it as it would in the repository.
void copy_file_to_stage(const fs::path& from, fs::file_status status, const fs::path& to) {
  fs::create_directories(to.parent_path());
  if (is_symlink(status)) fs::create_symlink(fs::weakly_canonical(fs::absolute(from)), to);
  if (is_regular_file(status)) fs::copy_file(from, to);
}

// Leaves what is there, so nothing is written through a link.
void copy_to_stage(const fs::path& from, const fs::path& to) {
  if (DeferredEnd::is_requested()) return;
  const auto status = fs::symlink_status(from);
  const auto there = fs::symlink_status(to);
  const bool merges_directories = is_directory(there) && is_directory(status);
  if (exists(there) && !merges_directories) return;
  if (!is_directory(status)) return copy_file_to_stage(from, status, to);
  fs::create_directories(to);
  for (const fs::directory_entry& entry : fs::directory_iterator(from)) {
    const fs::path name = entry.path().filename();
    if (name != ".git" && !name.native().starts_with(stage_prefix)) copy_to_stage(entry, to / name);
  }
}

// One render, with its stage and one deadline for all its runs.
class RenderJob {
 public:
  explicit RenderJob(std::chrono::milliseconds limit) : deadline_(Clock::now() + limit) {}
  RenderJob(const RenderJob&) = delete;
  RenderJob& operator=(const RenderJob&) = delete;
  ~RenderJob() {
    std::error_code ignored;
    if (!stage_.empty()) fs::remove_all(stage_, ignored);
  }

  Result<check::RenderOutput> render(const discovery::Render& render) try {
    if (DeferredEnd::is_requested()) return failure("interrupted");
    for (const auto& [path, text] : render.texts) write(path, text);
    for (const auto& [path, from] : render.copies)
      copy_to_stage(from.empty() ? "." : from, stage() / path);
    Result<std::string> output;
    for (const ToolRun& one : render.runs) {
      errors_.clear();
      output = run(one);
      if (!output) output = download_otherwise(one, output);
      if (!output) return tl::unexpected(output.error());
      if (!one.output_file.empty()) write(one.output_file, *output);
    }
    return check::RenderOutput{*std::move(output), has_said("variable is not set")};
  } catch (const std::system_error& error) {
    return failure("cannot write a temporary copy: " + error.code().message());
  }

  [[nodiscard]] const std::string& errors() const { return errors_; }

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] bool has_said(std::string_view words) const {
    return errors_.find(words) != std::string::npos;
  }

  // Only the user can read it.
  const fs::path& stage() {
    if (!stage_.empty()) return stage_;
    std::string name =
        fs::absolute(fs::temp_directory_path()) / (std::string(stage_prefix) + "XXXXXX");
    if (::mkdtemp(name.data()) == nullptr) throw std::system_error(errno, std::generic_category());
    return stage_ = name;
  }

  void write(const std::string& path, const std::string& text) {
    fs::create_directories((stage() / path).parent_path());
    if (!(std::ofstream(stage() / path) << text << std::flush))
      throw std::system_error(errno, std::generic_category());
  }

  Result<std::string> run(const ToolRun& run) {
    const auto spellings = spellings_of(run.renderer);
    Result<std::string> output = failure(spellings[0][0] + " is not in PATH");
    for (Arguments words : spellings) {
      const auto program = find_program(words[0]);
      if (program.empty()) continue;
      words.insert(words.end(), run.arguments.begin(), run.arguments.end());
      ChildProcess child(
          words, DetachedOptions{program, run.directory ? fs::path(".") / *run.directory : stage(),
                                 environment_for(run.renderer), run.input});
      output = child.read(std::chrono::ceil<std::chrono::milliseconds>(deadline_ - Clock::now()));
      errors_ += child.errors();
      // docker-compose may be version 1, which lacks a flag. Any other failure would be repeated.
      if (run.renderer != Renderer::compose || !child.has_failed()) break;
    }
    return output;
  }

  // A second try for a download that has failed; `failed` if there is no other way. As for Docker,
  // a registry on this machine need not have TLS.
  Result<std::string> download_otherwise(ToolRun again, const Result<std::string>& failed) {
    Arguments& arguments = again.arguments;
    const auto is_local = arguments.back().starts_with("oci://127.0.0.1:") ||
                          arguments.back().starts_with("oci://localhost:");
    if (is_local && has_said("HTTP response to HTTPS client")) {
      arguments.insert(arguments.begin() + 1, "--plain-http");
      return run(again);
    }
    const bool may_lack_credentials = has_said(": 401") || has_said(": 403") || has_said(": 404");
    return may_lack_credentials ? download_by_name(std::move(again), failed) : failed;
  }

  // Helm sends stored credentials only to a repository that is called by its name.
  Result<std::string> download_by_name(ToolRun again, const Result<std::string>& failed) {
    Arguments& arguments = again.arguments;
    const auto flag =
        std::ranges::find_if(arguments, [](auto& one) { return one.starts_with("--repo="); });
    if (flag == arguments.end()) return failed;
    const std::string name = name_of_repository(flag->substr(flag->find('=') + 1));
    if (name.empty()) return failed;
    arguments.erase(flag);
    arguments.back().insert(0, name + '/');
    const auto updated = run({.arguments = {"repo", "update", "--", name}});
    return updated ? run(again) : updated;
  }

  // The name under which the user has added the address to Helm; empty if there is none.
  std::string name_of_repository(const std::string& address) {
    std::istringstream known(run({.arguments = {"repo", "list"}}).value_or(""));
    for (std::string name, url; known >> name >> url;)
      if (url == address || url == address + '/' || url + '/' == address) return name;
    return {};
  }

  Clock::time_point deadline_;
  fs::path stage_;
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
  // More threads than jobs are started, so that a slow render does not hold up those behind it.
  constexpr std::size_t waiting = 64;
  const std::size_t jobs =
      command.jobs > 0 ? command.jobs : std::max(1U, std::thread::hardware_concurrency());
  const DeferredEnd deferred_end;  // each job removes its stage before a signal ends the process
  sem_t slots{};                   // GCC 12's own semaphore can miss a release
  ::sem_init(&slots, 0, static_cast<unsigned>(jobs));
  Progress progress(renders.size(), "rendered", "installation");
  progress.show("");
  std::vector<Result<check::RenderOutput>> outputs;
  work_in_order(
      renders.size(), jobs + waiting,
      [&](std::size_t index) {
        while (::sem_wait(&slots) != 0) continue;
        RenderJob job(command.render_timeout);
        auto output = job.render(renders[index]);
        ::sem_post(&slots);
        return std::pair(std::move(output), job.errors());
      },
      [&](auto done) {
        progress.clear();
        if (DeferredEnd::is_requested()) return;
        if (!done.first) print_errors(renders[outputs.size()], done.second);
        outputs.push_back(std::move(done.first));
        progress.add(1);
        progress.show("");
      });
  return outputs;
}

}  // namespace tempo_admission::app
