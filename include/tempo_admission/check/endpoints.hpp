// What Prometheus would scrape of the Services in a render: by their annotations, and by the
// ServiceMonitors beside them. Knows nothing of files, rules or findings.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::check {

inline constexpr std::string_view by_annotations = "annotations";  // in Endpoint::scraped_by

// One port of a Service that may serve metrics.
struct Endpoint {
  std::string namespace_name;
  std::string service;
  std::string port_name;
  std::int64_t port = 0;                     // that the pods listen on; 0: the Service has none
  std::string path = {};                     // empty if nobody scrapes it
  std::string scheme = {};                   // the same
  std::vector<std::string> scraped_by = {};  // "annotations", "ServiceMonitor tempo-querier"
  std::string reason = {};                   // why nobody does; empty if somebody does

  friend bool operator==(const Endpoint&, const Endpoint&) = default;
};

// Collects objects of a render, then looks at them together.
class RenderedObjects {
 public:
  // The JSON of an object as it would be stored; other kinds are ignored.
  void add(std::string json);
  void add(RenderedObjects others);

  // In the order of the Services; those that are scraped by nobody have one entry.
  [[nodiscard]] std::vector<Endpoint> endpoints() const;

 private:
  struct Parsed {
    kube::JsonReader reader;  // owns what `object` views
    kube::Object object;
  };

  std::vector<Parsed> services_;
  std::vector<Parsed> monitors_;
};

}  // namespace tempo_admission::check
