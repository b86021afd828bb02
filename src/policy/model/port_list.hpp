// A list of Service ports, by name or number, as a rule or an annotation template specifies them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

struct PortList {
  std::vector<std::string> names = {};
  std::vector<std::int64_t> numbers = {};  // A number matches a `targetPort` or a `port`.

  [[nodiscard]] bool empty() const { return names.empty() && numbers.empty(); }
  // Returns the first of `ports` that matches an entry of this list, trying the entries in order,
  // or null. A `targetPort` wins over a `port` of the same number. Only ports that can serve HTTP
  // count.
  [[nodiscard]] const kube::ServicePort* first_in(
      const std::vector<kube::ServicePort>& ports) const;
  [[nodiscard]] bool is_subset_of(const PortList& other) const;
  // Returns a phrase to follow "port", such as "named http-metrics" or "numbered 3200 or 3100".
  [[nodiscard]] std::string words() const;

  friend bool operator==(const PortList&, const PortList&) = default;
};

inline constexpr std::int64_t max_port_number = 65'535;

// Tempo serves HTTP and its metrics on 3200. Older charts and examples configure 3100.
inline const PortList http_ports_of_tempo{.numbers = {3200, 3100}};

}  // namespace tempo_admission::policy
