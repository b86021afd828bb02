#include "discovery/service_ports.hpp"

#include <algorithm>

#include "discovery/trees.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::discovery {
namespace {

std::set<std::int64_t> numbers_of(const Service& service, const Container& container) {
  std::set<std::int64_t> numbers;
  for (const auto& [name, number] : container.ports)
    if (service.targets.contains(name) || service.targets.contains(std::to_string(number)))
      numbers.insert(number);
  for (const std::string& target : service.targets)
    if (const auto number = index_of(target); number && container.is_alone)
      numbers.insert(static_cast<std::int64_t>(*number));
  return numbers;
}

}  // namespace

ServicePorts::ServicePorts(const Scopes& scopes) {
  scopes.for_each(&Declarations::services, [this](const Service& service, const Scope& scope) {
    if (service.selector.empty()) return;
    services_[&scope].add(service.name, service.origin.place, service);
    selecting_[{&scope, *service.selector.begin()}].insert(service.name);
  });
  scopes.for_each(&Declarations::containers, [this](const Container& one, const Scope& scope) {
    if (!scope.root) unbuilt_.add(one.reader.process.name, one.origin.place, one);
  });
}

std::vector<ExposedPort> ServicePorts::of(const Container& container, const Scope& scope) const {
  std::set<std::string> names;
  for (const std::string& label : container.labels)
    if (const auto found = selecting_.find({&scope, label}); found != selecting_.end())
      names.insert(found->second.begin(), found->second.end());
  std::vector<ExposedPort> ports;
  for (const std::string& name : names) {
    const Service* service = services_.at(&scope).find(name, container.origin.place);
    if (service == nullptr || !std::ranges::includes(container.labels, service->selector) ||
        (!scope.root && has_nearer_twin(container, service->origin.place)))
      continue;
    for (const auto number : numbers_of(*service, container))
      ports.push_back({number, "Service " + in_quotes(name)});
  }
  return ports;
}

bool ServicePorts::has_nearer_twin(const Container& container, const Place& place) const {
  const Place& own = container.origin.place;
  const Container* twin =
      unbuilt_.find(container.reader.process.name, {place.file, 1, own.namespace_name});
  return twin && closeness(twin->origin.place.file, place.file) > closeness(own.file, place.file);
}

}  // namespace tempo_admission::discovery
