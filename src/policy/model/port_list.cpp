#include "policy/model/port_list.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

const kube::ServicePort* PortList::first_in(const std::vector<kube::ServicePort>& ports) const {
  for (const std::string& name : names)
    for (const kube::ServicePort& port : ports)
      if (port.name == name && port.can_serve_http()) return &port;
  for (const std::int64_t number : numbers) {
    for (const kube::ServicePort& port : ports)
      if (port.target_port == number && port.can_serve_http()) return &port;
    for (const kube::ServicePort& port : ports)
      if (port.port == number && port.can_serve_http()) return &port;
  }
  return nullptr;
}

bool PortList::is_subset_of(const PortList& other) const {
  const auto has_name = [&](const std::string& name) { return is_one_of(name, other.names); };
  const auto has_number = [&](std::int64_t number) {
    return std::ranges::count(other.numbers, number) > 0;
  };
  return std::ranges::all_of(names, has_name) && std::ranges::all_of(numbers, has_number);
}

std::string PortList::words() const {
  std::string text = names.empty() ? "" : "named " + joined(names, " or ");
  for (const std::int64_t number : numbers) {
    if (!text.empty()) text += " or ";
    text += (number == numbers.front() ? "numbered " : "") + std::to_string(number);
  }
  return text;
}

}  // namespace tempo_admission::policy
