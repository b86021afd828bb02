#include "policy/load/rule_readers.hpp"

#include <algorithm>

namespace tempo_admission::policy {
namespace {

// Returns true if `outer` excludes every port that `inner` requires.
bool ports_exclude(const ServiceRule& outer, const ServiceRule& inner) {
  return !inner.ports.empty() && std::ranges::all_of(inner.ports, [&](const std::string& port) {
    return std::ranges::count(outer.without_ports, port) > 0;
  });
}

bool can_meet(const ServiceRule& a, const ServiceRule& b) {
  return (a.filter.operations & b.filter.operations).any() && !ports_exclude(a, b) &&
         !ports_exclude(b, a) && kube::can_both_match(a.filter.selector, b.filter.selector);
}

std::optional<std::string_view> literal_of(const AnnotationRule& annotation) {
  const auto* value = std::get_if<ValueTemplate>(&annotation.value);
  return value ? value->literal() : std::nullopt;
}

void warn_of_pair(const ServiceRule& first, const ServiceRule& second, const Location& location) {
  for (const auto& later : second.annotations) {
    const auto earlier = std::ranges::find(first.annotations, later.key, &AnnotationRule::key);
    if (earlier == first.annotations.end()) continue;
    const auto value = literal_of(later);
    const auto winner = literal_of(*earlier);
    if (!value || !winner || *value == *winner) continue;
    location.warning(code::policy_conflict,
                     "rules '" + first.name + "' and '" + second.name +
                         "' can both match and set " + later.key + " to \"" + std::string(*winner) +
                         "\" and \"" + std::string(*value) + "\"; the first one wins",
                     "narrow one of the selectors");
  }
}

}  // namespace

void warn_of_conflicts(const Model& model, const std::vector<Location>& locations) {
  for (std::size_t i = 0; i < model.services.size(); ++i)
    for (std::size_t j = i + 1; j < model.services.size(); ++j) {
      const auto& first = model.services[i];
      const auto& second = model.services[j];
      const bool both_on = first.mode != Mode::off && second.mode != Mode::off;
      if (both_on && can_meet(first, second)) warn_of_pair(first, second, locations[j]);
    }
}

}  // namespace tempo_admission::policy
