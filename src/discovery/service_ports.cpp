#include "discovery/service_ports.hpp"

#include <algorithm>

#include "discovery/trees.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::discovery {
namespace {

// 0 if the target may be another container's.
std::int64_t number_of(const std::string& target, const Container& container) {
  for (const auto& [name, number] : container.ports)
    if (target == name || target == std::to_string(number)) return number;
  return container.is_alone ? static_cast<std::int64_t>(index_of(target).value_or(0)) : 0;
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

std::vector<Door> ServicePorts::of(const Container& container, const Scope& scope,
                                   std::vector<ExposedPort>& ports) const {
  if (container.tool == Tool::compose) return {{Door::Kind::compose, container.name}};
  std::set<std::string> names;
  for (const std::string& label : container.labels)
    if (const auto found = selecting_.find({&scope, label}); found != selecting_.end())
      names.insert(found->second.begin(), found->second.end());
  std::vector<Door> doors;
  for (const std::string& name : names) {
    const Service* service = services_.at(&scope).find(name, container.origin.place);
    if (service == nullptr || !std::ranges::includes(container.labels, service->selector) ||
        (!scope.root && has_nearer_twin(container, service->origin.place)))
      continue;
    Door& door = doors.emplace_back(
        Door{.kind = service->is_headless ? Door::Kind::headless : Door::Kind::cluster_ip,
             .name = service->origin.prefix + name + service->origin.suffix,
             .namespace_name = service->origin.place.namespace_name,
             .pods = container.reader.process.replicas.value_or(1)});
    std::set<std::int64_t> numbers;
    for (const auto& [port, target] : service->targets)
      numbers.insert(door.targets[static_cast<std::int64_t>(index_of(port).value_or(0))] =
                         number_of(target, container));
    numbers.erase(0);
    for (const auto number : numbers) ports.push_back({number, "Service " + in_quotes(name)});
  }
  return doors;
}

bool ServicePorts::has_nearer_twin(const Container& container, const Place& place) const {
  const Place& own = container.origin.place;
  const Container* twin =
      unbuilt_.find(container.reader.process.name, {place.file, 1, own.namespace_name});
  return twin && closeness(twin->origin.place.file, place.file) > closeness(own.file, place.file);
}

}  // namespace tempo_admission::discovery
