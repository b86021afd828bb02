#include "tempo_admission/check/plan.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "check/resolve/listing.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/utf16.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/rendered.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/file_groups.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/survey.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Content;
using discovery::Installation;

std::string_view without_mark(std::string_view text) {
  return text.substr(text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0);
}

void add_once(const Installation& installation, Group& group) {
  if (group.installations.empty() || group.installations.back() != &installation)
    group.installations.push_back(&installation);
}

// A Tempo is resolved together with the release whose limits it mounts.
std::vector<std::string> files_of_release(const Installation& installation) {
  auto files = files_of(installation.release.value());
  files.push_back(installation.place.file);
  for (const auto& limits : installation.mounted_limits) files.push_back(limits.release.file);
  return files;
}

// Releases that share a file are one group, so that the file is parsed and edited once.
void add_groups_of_values(Plan& plan) {
  std::vector<Group> groups;
  std::map<std::string, std::size_t> numbers;  // by file
  for (const Installation& installation : plan.installations) {
    if (!installation.release) continue;
    const auto files = files_of_release(installation);
    std::size_t own = groups.size();
    for (const std::string& file : files)
      if (numbers.contains(file)) own = std::min(own, numbers[file]);
    if (own == groups.size()) groups.push_back({InputKind::helm_values});
    Group& group = groups[own];
    for (const std::string& file : files) {
      const auto [number, is_new] = numbers.try_emplace(file, own);
      if (is_new) group.files.push_back(file);
      if (number->second == own) continue;
      const Group other = std::exchange(groups[number->second], {});
      for (const std::string& moved : other.files) numbers[group.files.emplace_back(moved)] = own;
      group.installations.insert(group.installations.end(), other.installations.begin(),
                                 other.installations.end());
    }
    group.installations.push_back(&installation);
  }
  for (Group& group : groups)
    if (group.kind) plan.groups.push_back(std::move(group));
}

// `plan` has the groups of manifests.
void add_readers(Plan& plan) {
  std::map<std::pair<InputKind, std::string>, std::size_t> numbers;
  for (std::size_t number = 0; number < plan.groups.size(); ++number)
    for (const std::string& file : plan.groups[number].files)
      numbers[{InputKind::manifests, file}] = number;
  for (const Installation& installation : plan.installations) {
    const auto own = numbers.find({InputKind::manifests, installation.place.file});
    // One that has no files still has the objects that declare it.
    if (!installation.release && installation.files.empty() && own != numbers.end())
      add_once(installation, plan.groups[own->second]);
    for (const discovery::TempoFile& file : installation.files) {
      const auto kind = !file.object.empty()           ? InputKind::manifests
                        : file.kind == Content::config ? InputKind::config
                                                       : InputKind::overrides;
      const auto [number, is_new] = numbers.try_emplace({kind, file.file}, plan.groups.size());
      if (is_new) plan.groups.push_back({kind, {file.file}});
      add_once(installation, plan.groups[number->second]);
    }
  }
}

// Of Compose's output, only the files that it mounts are judged.
void add_outputs(Plan& plan) {
  for (const auto& [name, one] : plan.rendered)
    if (one.render.renderer != Renderer::compose)
      plan.groups.push_back({InputKind::manifests, {name}});
}

void describe_groups(Plan& plan) {
  std::set<std::string_view> counted;
  std::set<std::string_view> rendered;
  for (const auto& [name, one] : plan.rendered) {
    rendered.insert(name);
    rendered.insert(one.render.sources.begin(), one.render.sources.end());
  }
  for (Group& group : plan.groups) {
    for (const std::string& file : group.files) {
      if (counted.insert(file).second) ++group.new_files;
      if (rendered.contains(file)) group.is_rendered = true;
    }
  }
}

}  // namespace

std::optional<discovery::FileFacts> look_at(const NamedText& file, std::string_view path,
                                            discovery::Chosen chosen, const WantedWords& words) {
  const std::string decoded = has_utf16_mark(file.text) ? as_utf8(file.text).value_or("") : "";
  const std::string_view text = without_mark(decoded.empty() ? file.text : decoded);
  if (chosen == discovery::Chosen::by_search && !discovery::may_concern_tempo(path, text, words))
    return std::nullopt;
  return discovery::examine_file({.file = file.file, .path = path, .text = text, .chosen = chosen});
}

CheckOptions options_for_group(const Group& group, CheckOptions given) {
  if (!group.kind) return given;
  given.is_search = !group.is_named;
  given.input = *group.kind;
  given.installations = group.installations;
  return given;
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

Plan Planner::plan(std::vector<std::string_view> files, const discovery::ReadFile& read,
                   const RunRenders& run) const {
  Plan plan;
  const discovery::ReadFile decoded = [&](const std::string& file) {
    const auto made = plan.rendered.find(file);
    auto text = made == plan.rendered.end() ? read(file) : made->second.text;
    if (text) text = std::string(without_mark(as_utf8(*text).value_or(*text)));
    return text;
  };
  const std::string for_helm = namespace_name_ == "default" ? "" : namespace_name_;  // Helm's own
  auto survey = run ? survey_with_rendering(facts_, std::move(files), decoded, for_helm, run, plan)
                    : discovery::survey(facts_, std::move(files), decoded);
  plan.installations = std::move(survey.installations);
  for (auto& numbers : discovery::group_files(traits_)) {
    std::erase_if(numbers, [&](auto number) { return plan.covered.contains(manifests_[number]); });
    if (numbers.empty()) continue;
    Group& group = plan.groups.emplace_back(Group{InputKind::manifests});
    for (const std::size_t number : numbers) {
      if (are_named_[number]) group.is_named = true;
      group.files.push_back(manifests_[number]);
    }
  }
  add_outputs(plan);
  add_readers(plan);
  add_groups_of_values(plan);
  describe_groups(plan);
  for (const Installation& one : plan.installations)
    if (!one.release) add_installation_to_report(one, one.gaps, namespace_name_, plan.report);
  plan.wanted = std::move(survey.wanted);
  plan.surroundings = std::move(survey.external_references);
  list_unread(survey.unread, plan);
  return plan;
}

void Planner::list_unread(std::span<const Gap> files, Plan& plan) const {
  for (const Gap& gap : files)
    plan.report.not_judged.push_back({.file = gap.place.file,
                                      .line = gap.place.line,
                                      .kind = "File",
                                      .namespace_name = namespace_name_,
                                      .name = gap.place.file.substr(gap.place.file.rfind('/') + 1),
                                      .key = {},
                                      .reason = gap.reason,
                                      .written = Written::file});
}

}  // namespace tempo_admission::check
