// A release of a Helm chart: which chart it is. Knows nothing of its values.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tempo_admission::helm {

// A chart, as far as somebody says which. The version may be a constraint ("1.x", "~1.20").
struct ChartVersion {
  std::string name;  // "tempo-distributed"; a path or an address before it does not count
  std::string version;
  std::string repository = {};  // "https://grafana.github.io/helm-charts"; empty if it is not known
  std::string address_of_alias = {};  // what "grafana" stands for in the name "grafana/tempo"
};

// A Service that is written beside a release, and may select its pods.
struct OwnService {
  std::string name;
  std::set<std::string> selector;  // "KEY=VALUE"; never empty
  std::set<std::int64_t> target_ports = {};
};

struct Release {
  ChartVersion chart = {};        // empty: the caller or the keys say which it is
  bool is_chart_unknown = false;  // `chart` is only the name of a directory or an object
  std::string subchart = {};      // in an umbrella chart, the path of the values for `chart`
  bool is_complete = true;        // false if the chart gets more values than these
  std::string name = {};          // Helm's name for it; empty if nobody says it
  // Fingerprints by key, of the known ConfigMaps and Secrets that its pods take variables from.
  std::map<std::string, std::map<std::string, std::string>> objects = {};
  // Keys beside `subchart` that are meant for Tempo, and that nothing in the umbrella chart reads.
  std::vector<std::string> stray_keys = {};
  std::vector<OwnService> own_services = {};
  // No release refers to these values, and no other file nearby could be their base or overlay.
  bool is_only_values_file = false;
};

}  // namespace tempo_admission::helm
