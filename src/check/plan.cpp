#include "tempo_admission/check/plan.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "tempo_admission/base/utf16.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/tempo/recognition.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Content;

discovery::OwnFile own_file(std::string_view text) {
  const auto [kind, is_evident] = tempo::recognize(text);
  if (kind == tempo::Recognition::Kind::other) return {};
  return {kind == tempo::Recognition::Kind::config ? Content::config : Content::overrides,
          is_evident};
}

InputKind input_kind_of(Content content) {
  if (content == Content::config) return InputKind::config;
  if (content == Content::overrides) return InputKind::overrides;
  return content == Content::values ? InputKind::helm_values : InputKind::manifests;
}

}  // namespace

std::optional<discovery::FileFacts> look_at(const NamedText& file, std::string_view path,
                                            discovery::Chosen chosen, const WantedWords& words) {
  const std::string decoded = has_utf16_mark(file.text) ? as_utf8(file.text).value_or("") : "";
  std::string_view text = decoded.empty() ? file.text : decoded;
  if (text.starts_with(byte_order_mark)) text.remove_prefix(byte_order_mark.size());
  if (chosen == discovery::Chosen::by_search && !discovery::may_concern_tempo(path, text, words))
    return std::nullopt;
  return discovery::examine(
      {.file = file.file, .path = path, .text = text, .own = own_file(text), .chosen = chosen});
}

CheckOptions options_for(const Group& group, CheckOptions given) {
  const discovery::Task& task = group.task;
  if (task.kind == Content::other) return given;
  given.is_search = !group.is_named;
  given.input = input_kind_of(task.kind);
  given.release = task.release;
  given.mounted = group.mounted;
  given.tempo.image_tag = task.image_tag;
  given.tempo.containers = task.containers;
  if (!given.tempo.expand_env) given.tempo.expand_env = task.expands_env;
  if (task.has_variables) given.tempo.likely_expand_env = true;
  if (given.tempo.targets.empty()) given.tempo.targets = task.targets;
  return given;
}

void describe_group(const Group& group, CheckRun& run) {
  CheckReport& report = run.report;
  report.files = std::min(report.files, group.new_files);
  if (!group.task.installation) return;
  auto installation = *group.task.installation;
  if (!report.installations.empty())
    installation.tempo_version = report.installations.front().tempo_version;
  report.installations = {std::move(installation)};
  // The installation shows what is not known of it, and such a note would not say which one it
  // means.
  std::erase_if(run.notes, [&group](const std::string& note) {
    return std::ranges::none_of(group.task.files,
                                [&](const auto& file) { return note.starts_with(file); });
  });
}

void Repeats::remove_from(CheckRun& run) {
  CheckReport& report = run.report;
  std::set<std::string> own;
  const auto is_seen = [&](const std::string& file, Position place, const std::string& text) {
    auto key = file + ':' + std::to_string(place.line) + ':' + std::to_string(place.column) + text;
    return seen_.contains(*own.insert(std::move(key)).first);
  };
  std::erase_if(report.results, [&](const CheckResult& result) {
    const auto repeated = std::ranges::count_if(result.findings, [&](const ReportedFinding& found) {
      return is_seen(file_of(result, found), found.place().value_or(Position{result.line, 0}),
                     found.finding.what.message);
    });
    return repeated > 0 && repeated == std::ssize(result.findings);
  });
  std::erase_if(report.not_judged, [&](const NotJudgedObject& object) {
    return is_seen(object.file, {object.line, 0}, object.name + object.reason);
  });
  std::erase_if(run.fix_notes, [&](const std::string& note) { return is_seen({}, {}, note); });
  seen_.merge(own);
}

void Planner::add(discovery::FileFacts facts) {
  if (facts.content == Content::manifests) {
    for (discovery::ObjectMark& mark : facts.objects)
      if (mark.namespace_name.empty()) mark.namespace_name = namespace_name_;
    manifests_.push_back(facts.file);
    are_named_.push_back(facts.is_named);
    traits_.emplace_back(facts.file, facts.objects);
  }
  facts.objects = std::vector<discovery::ObjectMark>();
  facts_.push_back(std::move(facts));
}

Plan Planner::plan(std::span<const std::string_view> files) const {
  discovery::Survey survey = discovery::survey(facts_, files);
  std::map<std::string, std::vector<discovery::MountedKey>> mounted;  // by file
  for (const discovery::MountedKey& key : survey.mounted) mounted[key.file].push_back(key);
  Plan plan;
  for (const auto& numbers : discovery::group_files(traits_)) {
    Group& group = plan.groups.emplace_back(Group{{.kind = Content::manifests}, false});
    for (const std::size_t number : numbers) {
      if (are_named_[number]) group.is_named = true;
      group.task.files.push_back(manifests_[number]);
      std::ranges::move(mounted[manifests_[number]], std::back_inserter(group.mounted));
    }
  }
  for (discovery::Task& task : survey.tasks) plan.groups.push_back({std::move(task), false});
  std::set<std::string_view> counted;
  for (Group& group : plan.groups)
    for (const std::string& file : group.task.files)
      if (counted.insert(file).second) ++group.new_files;
  plan.report.installations = std::move(survey.installations);
  for (auto& [place, kind, name, reason] : survey.gaps)
    plan.report.not_judged.push_back(
        {.file = place.file,
         .line = place.line,
         .kind = kind,
         .namespace_name = place.namespace_name.empty() ? namespace_name_ : place.namespace_name,
         .name = std::move(name),
         .key = {},
         .reason = std::move(reason),
         .written = kind == "File" ? Written::file : Written::part_of_file});
  return plan;
}

}  // namespace tempo_admission::check
