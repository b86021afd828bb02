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

// The labels that each selected object must have, with their possible values. Without any, it is
// the empty label, under which every object is looked up.
std::vector<kube::SelectorRequirement> labels_needed_by(const kube::Object& selecting) {
  const auto selector = selecting.json()["spec"]["selector"];
  std::vector<kube::SelectorRequirement> needed;
  if (selecting.json()["kind"].string() == "Service") {
    for (const auto& [key, value] : selector)
      needed.push_back(
          {std::string(key), kube::SelectorOperator::in, {std::string(value.string_or_empty())}});
  } else {
    kube::LabelSelector read = kube::read_label_selector(selector);
    for (kube::SelectorRequirement& one : read.requirements)
      if (one.op == kube::SelectorOperator::in && !one.values.empty())
        needed.push_back(std::move(one));
  }
  if (needed.empty()) needed.push_back({"", kube::SelectorOperator::in, {""}});
  return needed;
}

}  // namespace

// It is filed under its rarest label, because nearly all selectors share the application's name.
void SelectorIndex::add(const kube::Object& selecting) {
  const auto needed = labels_needed_by(selecting);
  for (const NamespaceOrAll& space : selected_namespaces(selecting)) {
    const auto rarest =
        std::ranges::min_element(needed, {}, [&](const kube::SelectorRequirement& one) {
          return numbers_[{space, one.key, one.values.front()}].size();
        });
    for (const std::string& value : rarest->values)
      numbers_[{space, rarest->key, value}].push_back(count_);
  }
  ++count_;
}

std::set<std::size_t> SelectorIndex::candidates(std::string_view namespace_name,
                                                const kube::StringMap& labels) const {
  std::set<std::size_t> numbers;
  const auto look_up = [&](std::string_view key, std::string_view value) {
    for (const NamespaceOrAll& space : {NamespaceOrAll(), NamespaceOrAll(namespace_name)})
      if (const auto filed = numbers_.find(Key(space, key, value)); filed != numbers_.end())
        numbers.insert(filed->second.begin(), filed->second.end());
  };
  look_up("", "");
  for (const auto& [key, value] : labels.entries()) look_up(key, value.string_or_empty());
  return numbers;
}

}  // namespace tempo_admission::check
