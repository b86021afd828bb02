// Describes a Helm release and the chart that it installs, without its values.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace tempo_admission::helm {

// Identifies a chart; unknown parts are empty. The version may be a constraint ("1.x", "~1.20").
struct ChartVersion {
  std::string name;  // e.g. "tempo-distributed"; a leading path or URL is ignored
  std::string version;
  std::string repository = {};  // "https://grafana.github.io/helm-charts"; empty if it is not known
  // The URL that a repository alias stands for, such as that of "grafana" in "grafana/tempo".
  std::string address_of_alias = {};
};

// What is assumed if Helm may install a version of a chart that the built-in chart data lacks.
struct ChartAssumptions {
  std::string release = {};  // The label of the nearest record, if the chart has a version.
  // Maps each key that no record has, and that such a version may read, to a hash of its value.
  std::map<std::string, std::string> unknown_keys = {};

  [[nodiscard]] std::string describe() const {
    return "the chart may be newer than this program, so it is judged as " + release +
           ", and new keys are not checked; --render checks the real chart";
  }
};

// A Service that the user defines outside the chart, and that may select the release's pods.
struct OwnService {
  std::string name;
  std::set<std::string> selector;  // "KEY=VALUE"; never empty
  std::set<std::int64_t> target_ports = {};
};

struct Release {
  ChartVersion chart = {};  // if empty, taken from the caller or guessed from the keys
  // True if the chart was not recognized. `chart` then has only the name of a directory or an
  // object.
  bool is_chart_unknown = false;
  std::string subchart = {};  // in an umbrella chart, the path of the values for `chart`
  bool is_complete = true;    // false if the chart also gets values that are not known
  std::string name = {};      // the Helm release name; empty if unknown
  // The known ConfigMaps and Secrets from which the pods take environment variables. Maps each
  // object to its data keys, and each key to a hash of its value.
  std::map<std::string, std::map<std::string, std::string>> objects = {};
  // Top-level keys outside `subchart` that are intended for Tempo, but that nothing in the umbrella
  // chart reads.
  std::vector<std::string> stray_keys = {};
  std::vector<OwnService> own_services = {};
  // True if this values file probably holds all of the values: no release refers to it, and no
  // nearby file could be its base or overlay.
  bool is_only_values_file = false;
};

}  // namespace tempo_admission::helm
