#include "check/resolve/setups.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Content;
using discovery::Installation;
using policy::TextFormat;

kube::PlannedObject planned_object_of(const discovery::TempoFile& file) {
  return {.name = file.object.substr(file.object.find('/') + 1),
          .key = file.key,
          .labels = file.labels,
          .may_have_more_labels = file.object.empty()};
}

// Returns the facts that apply to all containers of the installation, such as its files and its
// Tempo version. distinct_container_setups() adds the flags that differ between containers.
policy::Setup setup_shared_by_all_containers(const Installation& installation) {
  policy::Setup setup{.image_tag = installation.tempo_version, .gaps = installation.gaps};
  if (!installation.config.empty()) {
    const auto is_about_file = [](const Gap& gap) { return gap.kind == GapKind::file; };
    setup.texts.push_back(
        {.format = TextFormat::config,
         .bytes = installation.config,
         .is_secret = installation.is_config_secret || is_encrypted(installation.config),
         .is_whole = std::ranges::all_of(installation.gaps, is_about_file)});
  }
  if (!installation.overrides.empty() && !is_encrypted(installation.overrides))
    setup.texts.push_back({.format = TextFormat::overrides, .bytes = installation.overrides});
  for (const discovery::TempoFile& file : installation.files)
    if (file.kind == Content::overrides) setup.overrides_object = planned_object_of(file);
  if (installation.has_variables) setup.likely_expand_env = true;
  if (installation.has_bundled_minio) setup.bundled_store = "MinIO";
  setup.containers = running_containers(installation);
  return setup;
}

// Returns one `Setup` for each group of containers that read tempo.yaml in the same way. Containers
// are grouped by -config.expand-env, and by whether their -target is known.
std::vector<policy::Setup> distinct_container_setups(const Installation& installation) {
  const policy::Setup common = setup_shared_by_all_containers(installation);
  if (installation.readers.empty()) return {common};
  std::map<std::pair<bool, bool>, policy::Setup> by_flags;
  for (const discovery::WorkloadContainer& container : installation.readers) {
    const bool expands = container.process.enables("config.expand-env");
    const auto target = container.process.value_of("target");
    const bool has_target = !target.empty() && target.find('$') == target.npos;
    policy::Setup& setup = by_flags.try_emplace({expands, has_target}, common).first->second;
    setup.expand_env = expands;
    if (has_target) setup.targets.emplace_back(target);
  }
  std::vector<policy::Setup> setups;
  for (auto& [flags, setup] : by_flags) setups.push_back(std::move(setup));
  return setups;
}

// Records in `group` how the installation uses the file.
void record_how_file_is_deployed(const discovery::TempoFile& file, InputGroup& group) {
  group.is_secret = file.is_secret;
  group.inputs.resize(1);
  CheckInput& input = group.inputs.front();
  if (file.object.empty())
    input.holder.is =
        file.is_config_map ? policy::Holder::Is::config_map_to_be : policy::Holder::Is::file;
  input.setup.version_label = file.version_label;
  if (file.is_labelled_tempo) input.seen_by_webhook = {.version_label = file.version_label};
  if (file.kind == Content::overrides) input.holder.is_mounted = true;
  const auto format = file.kind == Content::config ? TextFormat::config : TextFormat::overrides;
  if (file.is_replaced)
    input.replaced.insert(file.key);
  else if (!file.key.empty())
    input.holder.keys[format] = file.key;
}

// Discards the container settings of an object that no known container reads. The object is then
// checked as in the webhook, by the policy's selectors and its own labels. The contents of Tempo's
// files and the namespace are kept.
void discard_container_settings(InputGroup& group) {
  CheckInput& input = group.inputs.front();
  group.gaps.clear();
  input = {.setup = {.texts = std::move(input.setup.texts),
                     .overrides_object = std::move(input.setup.overrides_object)},
           .namespace_name = std::move(input.namespace_name)};
}

bool can_share_group(const InputGroup& a, const InputGroup& b) {
  const CheckInput& x = a.inputs.front();
  const CheckInput& y = b.inputs.front();
  return a.gaps.empty() && b.gaps.empty() && x.setup == y.setup && x.holder.keys == y.holder.keys &&
         x.replaced == y.replaced && x.namespace_name == y.namespace_name &&
         x.seen_by_webhook == y.seen_by_webhook;
}

void add_or_merge_group(InputGroup group, std::vector<InputGroup>& groups) {
  const auto match = std::ranges::find_if(
      groups, [&](const InputGroup& other) { return can_share_group(group, other); });
  if (match == groups.end()) return groups.push_back(std::move(group));
  match->installations.push_back(group.installations.front());
  match->is_secret |= group.is_secret;
  const auto holder = group.inputs.front().holder.is;
  if (holder == policy::Holder::Is::config_map_to_be) match->inputs.front().holder.is = holder;
}

}  // namespace

std::vector<TempoContainer> running_containers(const Installation& installation) {
  std::vector<TempoContainer> containers;
  for (const discovery::WorkloadContainer& container : installation.readers)
    if (!container.process.enables("config.verify")) containers.push_back(container.process);
  return containers;
}

SetupIndex::SetupIndex(const CheckOptions& options) {
  for (const Installation* installation : options.installations) add(*installation, options);
}

void SetupIndex::add(const Installation& installation, const CheckOptions& options) {
  std::map<SubjectKey, InputGroup> uses;
  for (const discovery::TempoFile& file : installation.files) {
    const bool takes_default = !file.object.empty() && file.namespace_name.empty();
    const std::string& namespace_name =
        takes_default ? options.namespace_name : file.namespace_name;
    record_how_file_is_deployed(file, uses[{file.file, file.object, namespace_name}]);
  }
  for (const policy::Setup& setup : distinct_container_setups(installation)) {
    for (auto [key, group] : uses) {
      group.installations = {&installation};
      group.gaps = installation.gaps;
      CheckInput& input = group.inputs.front();
      std::string label = std::move(input.setup.version_label);
      input.setup = setup;
      input.setup.version_label = std::move(label);
      input.namespace_name = installation.place.namespace_name;
      const bool is_object = input.holder.is == policy::Holder::Is::object;
      if (is_object) input.seen_by_webhook.emplace();
      if (is_object && installation.readers.empty()) discard_container_settings(group);
      add_or_merge_group(std::move(group), groups_[key]);
    }
  }
}

std::vector<InputGroup> SetupIndex::input_groups_for(const Subject& subject) const {
  SubjectKey key{subject.file, {}, {}};
  if (const auto* creation = std::get_if<Creation>(&subject.asked))
    key = {subject.file, creation->kind + '/' + creation->name, creation->namespace_name};
  const auto found = groups_.find(key);
  if (found == groups_.end()) return {InputGroup{.inputs = {{.subject = &subject}}}};
  std::vector<InputGroup> groups = found->second;
  for (InputGroup& group : groups) group.inputs.front().subject = &subject;
  std::ranges::stable_sort(groups, std::greater(), [&](const InputGroup& group) {
    return discovery::path_closeness(group.installations.front()->place.file, subject.file);
  });
  return groups;
}

}  // namespace tempo_admission::check
