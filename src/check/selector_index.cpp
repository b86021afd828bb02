#include "check/selector_index.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "check/scrape_targets.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::check {
namespace {

// Returns the labels that every selected object must have, with their allowed values. If there are
// none, returns one empty label, which candidates() looks up for every object.
std::vector<kube::SelectorRequirement> required_labels(const kube::Object& selecting_object) {
  const auto selector = selecting_object.json()["spec"]["selector"];
  std::vector<kube::SelectorRequirement> required;
  if (selecting_object.json()["kind"].string() == "Service") {
    for (const auto& [key, value] : selector)
      required.push_back(
          {std::string(key), kube::SelectorOperator::in, {std::string(value.string_or_empty())}});
  } else {
    kube::LabelSelector label_selector = kube::read_label_selector(selector);
    for (kube::SelectorRequirement& requirement : label_selector.requirements)
      if (requirement.op == kube::SelectorOperator::in && !requirement.values.empty())
        required.push_back(std::move(requirement));
  }
  if (required.empty()) required.push_back({"", kube::SelectorOperator::in, {""}});
  return required;
}

}  // namespace

// Indexes the object under the least used label of its selector, to keep the candidate lists short.
// A common label such as the application's name would match nearly every selector.
void SelectorIndex::add(const kube::Object& selecting_object) {
  const auto required = required_labels(selecting_object);
  for (const NamespaceOrAll& scope : selected_namespaces(selecting_object)) {
    const auto rarest =
        std::ranges::min_element(required, {}, [&](const kube::SelectorRequirement& requirement) {
          return ids_by_label_[{scope, requirement.key, requirement.values.front()}].size();
        });
    for (const std::string& value : rarest->values)
      ids_by_label_[{scope, rarest->key, value}].push_back(count_);
  }
  ++count_;
}

std::set<std::size_t> SelectorIndex::candidates(std::string_view namespace_name,
                                                const kube::StringMap& labels) const {
  std::set<std::size_t> ids;
  const auto look_up = [&](std::string_view key, std::string_view value) {
    for (const NamespaceOrAll& scope : {NamespaceOrAll(), NamespaceOrAll(namespace_name)})
      if (const auto entry = ids_by_label_.find(Key(scope, key, value));
          entry != ids_by_label_.end())
        ids.insert(entry->second.begin(), entry->second.end());
  };
  look_up("", "");
  for (const auto& [key, value] : labels.entries()) look_up(key, value.string_or_empty());
  return ids;
}

}  // namespace tempo_admission::check
