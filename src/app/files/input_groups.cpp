#include "app/files/input_groups.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include <iterator>
#include "app/files/file_search.hpp"
#include "app/files/missing_bases.hpp"
#include "app/files/ordered_work.hpp"
#include "app/files/renderer.hpp"
#include "app/files/unused_policies.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/discovery/mentions.hpp"

namespace tempo_admission::app {
namespace {

// Standard input, or what a shell makes of <(command). It can only be read once.
bool is_output_of_command(const std::string& file) {
  std::error_code ignored;
  return file == "-" || file == "/dev/stdin" || std::filesystem::is_fifo(file, ignored);
}

// True if the text has only comments and empty documents. jq and yq print a missing value as null.
bool has_no_content(std::string_view text) {
  constexpr std::array<std::string_view, 5> empty_lines = {"", "---", "...", "null", "~"};
  while (!text.empty()) {
    const std::string_view line = take_line(text);
    const auto content = without_blanks_around(line.substr(0, line.find('#')));
    if (std::ranges::find(empty_lines, content) == empty_lines.end()) return false;
  }
  return true;
}

Result<NamedText> read_file_or_pipe(const std::string& file, const Inputs& inputs) {
  const auto piped = inputs.piped.find(file);
  return piped == inputs.piped.end() ? read_text(file) : Result<NamedText>(piped->second);
}

// A pipe hides the exit code of the command before it, which prints nothing if it fails.
Result<NamedText> read_with_content(const std::string& file, const Inputs& inputs) {
  if (inputs.plan.rendered.contains(file))
    return NamedText{file, inputs.plan.rendered.at(file).text};
  auto text = read_file_or_pipe(file, inputs);
  if (!text || !is_output_of_command(file) || !has_no_content(text->text)) return text;
  return failure((file == "-" ? "standard input" : file) +
                 " is empty: nothing to check; did the command that writes it fail?");
}

// A file that may be Tempo's.
struct Look {
  std::size_t number = 0;  // among the files that were found
  discovery::FileFacts facts;
  std::optional<NamedText> piped = {};
};

struct LooksAtBatch {
  std::vector<Look> looks;
  std::set<std::string> possible_policies;
};

// Whoever judges a file that cannot be read says why.
std::optional<Look> look_at(std::span<const FoundFile> files, std::size_t number,
                            Result<NamedText> text, const check::WantedWords& words) {
  const FoundFile& found = files[number];
  if (!text && !found.is_named && !discovery::says_tempo(found.path())) return std::nullopt;
  if (!text) return Look{number, {.file = found.name, .content = discovery::Content::manifests}};
  auto facts = check::look_at(
      *text, found.path(),
      found.is_named ? discovery::Chosen::by_name : discovery::Chosen::by_search, words);
  if (!facts) return std::nullopt;
  Look look{number, *std::move(facts)};
  if (found.is_named && is_output_of_command(found.name)) look.piped = *std::move(text);
  return look;
}

// Any Service is an endpoint, and a policy of one's own may select any of these.
check::WantedWords kinds_to_read(const CheckCommand& command) {
  const bool selects_others = command.lists_endpoints || command.policy.judges_all_config_maps ||
                              command.policy.source != PolicyChoice().source;
  check::WantedWords words;
  // A release of the user's own chart, its values and its repository need not mention Tempo.
  if (command.renders) words = {"repoURL", "toolkit.fluxcd.io", "helmCharts", "values.yaml"};
  if (selects_others) words.insert(words.end(), {"Service", "ConfigMap", "Secret"});
  return words;
}

// Adds the files that may be Tempo's or have one of the words, except those that are `known`.
void add_files(std::span<const FoundFile> files, const check::WantedWords& words,
               std::size_t threads, std::vector<bool>& known, check::Planner& planner,
               Inputs& inputs) {
  constexpr std::size_t batch = 64;  // most files take less time than starting a thread
  const std::vector<bool> before = known;
  const auto look_at_batch = [&](std::size_t index) {
    LooksAtBatch seen;
    for (auto at = index * batch; at < std::min((index + 1) * batch, files.size()); ++at) {
      if (before[at]) continue;
      auto text = read_text(files[at].name);
      if (text && !files[at].is_named && may_be_policy(text->text))
        seen.possible_policies.insert(files[at].name);
      if (auto look = look_at(files, at, std::move(text), words))
        seen.looks.push_back(*std::move(look));
    }
    return seen;
  };
  work_in_order((files.size() + batch - 1) / batch, threads, look_at_batch, [&](auto seen) {
    inputs.possible_policies.merge(seen.possible_policies);
    for (Look& look : seen.looks) {
      known[look.number] = true;
      if (look.piped) inputs.piped[look.facts.file] = *std::move(look.piped);
      planner.add(std::move(look.facts));
    }
  });
}

// Compose and Helm read these beside a file, also if only that one was named.
std::vector<std::string> companions_of(std::span<const FoundFile> files) {
  std::vector<std::string> companions;
  for (const FoundFile& file : files) {
    if (!file.is_named) continue;
    for (const char* name :
         {".env", "compose.override.yaml", "compose.override.yml", "docker-compose.override.yaml",
          "docker-compose.override.yml", "Chart.lock"}) {
      std::error_code ignored;
      auto path = file.name.substr(0, file.name.rfind('/') + 1) + name;
      if (is_regular_file(std::filesystem::symlink_status(path, ignored)))
        companions.push_back(std::move(path));
    }
  }
  return companions;
}

std::string command_to_show(const CheckCommand& command, const discovery::Render& render) {
  ShellCommand line{"tempo-admission", "check", "--render"};
  line.add_assignment("--show-render", path_argument(render.address));
  for (const std::string& file : command.files) line.add({path_argument(file)});
  return line.text();
}

// Adds the hidden files that the plan wants to `found`, as if the search had found them. Returns
// whether there were any.
bool add_hidden_files(const CheckCommand& command, FoundFiles& found, check::Planner& planner,
                      const Inputs& inputs) {
  bool has_more = false;
  for (const std::string& name : inputs.plan.wanted) {
    const auto file = find_hidden(name, found, command.excluded);
    if (!file) continue;
    has_more = true;
    found.others.push_back(name);
    if (!has_searched_ending(std::filesystem::path(name).filename().native())) continue;
    // An empty word is in every text: what a reference leads to is always worth parsing.
    if (auto look = look_at({&*file, 1}, 0, read_text(file->name), {""}))
      planner.add(std::move(look->facts));
  }
  return has_more;
}

std::vector<std::string_view> names_of(const FoundFiles& found) {
  std::vector<std::string_view> names(found.others.begin(), found.others.end());
  for (const FoundFile& file : found.files) names.emplace_back(file.name);
  return names;
}

// A hidden file that a reference or another argument has led to is checked, and so is not listed.
std::vector<Gap> hidden_tempos(const FoundFiles& found, const Inputs& inputs) {
  std::vector<Gap> gaps;
  if (found.hidden.empty()) return gaps;
  std::set<std::filesystem::path> seen;
  for (const std::string_view name : names_of(found))
    if (name.starts_with('.') || name.find("/.") != std::string_view::npos)
      seen.insert(std::filesystem::path(name).lexically_normal());
  for (const FoundFile& file : found.hidden) {
    if (!seen.insert(file.name).second) continue;
    if (const auto place = discovery::mention_of_tempo(file.name, reader_of(inputs)))
      gaps.push_back(
          {*place,
           "names Tempo's chart or image in a hidden folder; give that folder as another path",
           GapKind::file});
  }
  return gaps;
}

void plan_with_renders(const CheckCommand& command, const FoundFiles& found,
                       const check::Planner& planner, Inputs& inputs) {
  inputs.plan = planner.plan(names_of(found), reader_of(inputs),
                             [&command](auto renders) { return run_renders(command, renders); });
  for (auto& [name, one] : inputs.plan.rendered)
    if (one.render.command.empty()) one.render.command = command_to_show(command, one.render);
}

void plan_by_content(const CheckCommand& command, FoundFiles& found, std::size_t threads,
                     Inputs& inputs) {
  constexpr int max_hidden_rounds = 8;  // of hidden files that lead to further ones
  const std::span<const FoundFile> files = found.files;
  check::Planner planner(command.options.namespace_name);
  std::vector<bool> known(files.size());
  add_files(files, kinds_to_read(command), threads, known, planner, inputs);
  // The longest chain leads from a chart's source to its release, and on to the release's values.
  check::WantedWords links;
  for (int round = 0; round < 2; ++round) {
    const auto before = std::exchange(links, planner.linking_names());
    if (links != before) add_files(files, links, threads, known, planner, inputs);
  }
  std::ranges::move(companions_of(files), std::back_inserter(found.others));
  for (int round = 0; round <= max_hidden_rounds; ++round) {
    inputs.plan = planner.plan(names_of(found), reader_of(inputs));
    if (!add_hidden_files(command, found, planner, inputs)) break;
  }
  if (command.renders) plan_with_renders(command, found, planner, inputs);
  planner.list_unread(missing_bases(command, found), inputs.plan);
  planner.list_unread(hidden_tempos(found, inputs), inputs.plan);
}

// Those that no group has, and that the report does not name.
void note_unrelated(std::span<const FoundFile> files, Inputs& inputs) {
  check::Plan& plan = inputs.plan;
  std::set<std::string_view> related(plan.covered.begin(), plan.covered.end());
  for (const check::Group& group : plan.groups)
    related.insert(group.files.begin(), group.files.end());
  for (const auto& unread : plan.report.not_judged) related.insert(unread.file);
  for (const auto& installation : plan.installations) related.insert(installation.place.file);
  plan.report.skipped.no_object = static_cast<std::size_t>(std::ranges::count_if(
      files, [&](const FoundFile& file) { return !related.contains(file.name); }));
  for (const auto& mention : plan.surroundings.mentions)
    if (!related.contains(mention.place.file)) inputs.possible_clients.insert(mention.place.file);
}

// Files of values are the layers of one release; any other file stands alone.
void plan_by_flag(std::span<const FoundFile> files, InputKind kind, Inputs& inputs) {
  auto& groups = inputs.plan.groups;
  for (const FoundFile& file : files) {
    if (groups.empty() || kind != InputKind::helm_values) groups.emplace_back();
    groups.back().files.push_back(file.name);
    ++groups.back().new_files;
    if (!is_output_of_command(file.name) || inputs.piped.contains(file.name)) continue;
    if (auto text = read_text(file.name)) inputs.piped[file.name] = *std::move(text);
  }
}

}  // namespace

Inputs find_inputs(const CheckCommand& command, std::size_t threads) {
  const bool has_kind = command.options.input != InputKind::manifests;
  const bool are_values = command.options.input == InputKind::helm_values;
  const Searched with_kind = are_values ? Searched::nothing : Searched::patterns;
  auto found =
      find_files(command.files, has_kind ? with_kind : Searched::directories, command.excluded);
  Inputs inputs;
  inputs.failures = std::move(found.failures);
  inputs.is_search = !std::ranges::all_of(found.files, &FoundFile::is_named);
  if (has_kind)
    plan_by_flag(found.files, command.options.input, inputs);
  else
    plan_by_content(command, found, threads, inputs);
  for (const check::Group& group : inputs.plan.groups) inputs.files += group.new_files;
  inputs.plan.report.skipped = found.skipped;
  if (inputs.is_search) note_unrelated(found.files, inputs);
  return inputs;
}

discovery::ReadFile reader_of(const Inputs& inputs) {
  return [&inputs](const std::string& file) {
    auto text = read_file_or_pipe(file, inputs);
    return text ? std::optional(std::move(text->text)) : std::nullopt;
  };
}

std::vector<NamedText> read(const std::vector<std::string>& files, const Inputs& inputs,
                            std::vector<std::string>& failures) {
  std::vector<NamedText> texts;
  for (const std::string& file : files) {
    auto text = read_with_content(file, inputs);
    if (text)
      texts.push_back(*std::move(text));
    else
      failures.push_back(text.error().message);
  }
  return texts;
}

}  // namespace tempo_admission::app
