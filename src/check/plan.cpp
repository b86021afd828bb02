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

void add_installation_to_group_once(const Installation& installation, Group& group) {
  if (group.installations.empty() || group.installations.back() != &installation)
    group.installations.push_back(&installation);
}

// Returns the files that are needed to check a Helm release. If it mounts tenant limits that
// another release generates, the file that declares that release is included.
std::vector<std::string> files_of_release(const Installation& installation) {
  auto files = files_of(installation.release.value());
  files.push_back(installation.place.file);
  for (const auto& limits : installation.mounted_limits) files.push_back(limits.release.file);
  return files;
}

// Adds the groups of Helm values. Releases that share a file go into one group, so that the file is
// parsed and edited only once.
void add_helm_values_groups(Plan& plan) {
  std::vector<Group> groups;
  std::map<std::string, std::size_t> group_index_by_file;
  for (const Installation& installation : plan.installations) {
    if (!installation.release) continue;
    const auto files = files_of_release(installation);
    std::size_t group_index = groups.size();
    for (const std::string& file : files)
      if (group_index_by_file.contains(file))
        group_index = std::min(group_index, group_index_by_file[file]);
    if (group_index == groups.size()) groups.push_back({InputKind::helm_values});
    Group& group = groups[group_index];
    for (const std::string& file : files) {
      const auto [entry, is_new] = group_index_by_file.try_emplace(file, group_index);
      if (is_new) group.files.push_back(file);
      if (entry->second == group_index) continue;
      const Group other = std::exchange(groups[entry->second], {});
      for (const std::string& moved : other.files)
        group_index_by_file[group.files.emplace_back(moved)] = group_index;
      group.installations.insert(group.installations.end(), other.installations.begin(),
                                 other.installations.end());
    }
    group.installations.push_back(&installation);
  }
  for (Group& group : groups)
    if (group.kind) plan.groups.push_back(std::move(group));
}

// Adds each installation to the groups that contain its files. A plain tempo.yaml or overrides file
// gets a new group. The groups of Kubernetes manifests must already be in `plan`.
void add_installations_to_groups(Plan& plan) {
  std::map<std::pair<InputKind, std::string>, std::size_t> group_index_by_file;
  for (std::size_t index = 0; index < plan.groups.size(); ++index)
    for (const std::string& file : plan.groups[index].files)
      group_index_by_file[{InputKind::manifests, file}] = index;
  for (const Installation& installation : plan.installations) {
    const auto own_group =
        group_index_by_file.find({InputKind::manifests, installation.place.file});
    // An installation without files belongs to the group of the manifest that declares it.
    if (!installation.release && installation.files.empty() &&
        own_group != group_index_by_file.end())
      add_installation_to_group_once(installation, plan.groups[own_group->second]);
    for (const discovery::TempoFile& file : installation.files) {
      const auto kind = !file.object.empty()           ? InputKind::manifests
                        : file.kind == Content::config ? InputKind::config
                                                       : InputKind::overrides;
      const auto [entry, is_new] =
          group_index_by_file.try_emplace({kind, file.file}, plan.groups.size());
      if (is_new) plan.groups.push_back({kind, {file.file}});
      add_installation_to_group_once(installation, plan.groups[entry->second]);
    }
  }
}

// Adds a group for each output of --render, except for Docker Compose. For Compose, only the files
// that its containers mount are checked.
void add_groups_for_rendered_output(Plan& plan) {
  for (const auto& [name, output] : plan.rendered)
    if (output.render.renderer != Renderer::compose)
      plan.groups.push_back({InputKind::manifests, {name}});
}

void count_new_files_and_mark_rendered_groups(Plan& plan) {
  std::set<std::string_view> counted;
  std::set<std::string_view> rendered;
  for (const auto& [name, output] : plan.rendered) {
    rendered.insert(name);
    rendered.insert(output.render.sources.begin(), output.render.sources.end());
  }
  for (Group& group : plan.groups) {
    for (const std::string& file : group.files) {
      if (counted.insert(file).second) ++group.new_files;
      if (rendered.contains(file)) group.is_rendered = true;
    }
  }
}

void add_undeployed_files_to_groups(const std::set<std::string>& undeployed, Plan& plan) {
  for (Group& group : plan.groups) {
    const auto add_if_undeployed = [&](const std::string& file) {
      if (undeployed.contains(file)) group.undeployed_files.insert(file);
    };
    std::ranges::for_each(group.files, add_if_undeployed);
    for (const Installation* installation : group.installations)
      add_if_undeployed(installation->place.file);
  }
}

}  // namespace

std::optional<discovery::FileFacts> look_at(const NamedText& file, std::string_view path,
                                            discovery::Chosen chosen_by, const WantedWords& words) {
  if (chosen_by == discovery::Chosen::by_search &&
      !discovery::may_concern_tempo(path, file.text, words))
    return std::nullopt;
  return discovery::examine_file(
      {.file = file.file, .path = path, .text = file.text, .chosen = chosen_by});
}

CheckOptions options_for_group(const Group& group, CheckOptions options) {
  if (!group.kind) return options;
  options.is_search = !group.is_named;
  options.input = *group.kind;
  options.installations = group.installations;
  options.undeployed_files = group.undeployed_files;
  return options;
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
  const discovery::ReadFile read_with_renders = [&](const std::string& file) {
    const auto output = plan.rendered.find(file);
    return output == plan.rendered.end() ? read(file) : output->second.text;
  };
  // Helm already uses "default" if it is given no namespace.
  const std::string helm_namespace = namespace_name_ == "default" ? "" : namespace_name_;
  auto survey = run ? discover_and_render_installations(facts_, std::move(files), read_with_renders,
                                                        helm_namespace, run, plan)
                    : discovery::survey(facts_, std::move(files), read_with_renders);
  plan.installations = std::move(survey.installations);
  for (auto& indexes : discovery::group_files(traits_)) {
    std::erase_if(indexes, [&](auto index) { return plan.covered.contains(manifests_[index]); });
    if (indexes.empty()) continue;
    Group& group = plan.groups.emplace_back(Group{InputKind::manifests});
    for (const std::size_t index : indexes) {
      if (are_named_[index]) group.is_named = true;
      group.files.push_back(manifests_[index]);
    }
  }
  add_groups_for_rendered_output(plan);
  add_installations_to_groups(plan);
  add_helm_values_groups(plan);
  count_new_files_and_mark_rendered_groups(plan);
  add_undeployed_files_to_groups(survey.undeployed_files, plan);
  for (const Installation& installation : plan.installations)
    if (!installation.release)
      add_installation_to_report(installation, installation.gaps, namespace_name_, plan.report);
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
