// A release of a Helm chart: which chart it is, and where its values are written. Knows nothing of
// what the values mean.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace tempo_admission::helm {

// A chart, as far as somebody says which. The version may be a constraint ("1.x", "~1.20").
struct ChartVersion {
  std::string name;  // "tempo-distributed"; a path or an address before it does not count
  std::string version;
  std::string repository = {};  // "https://grafana.github.io/helm-charts"; empty if it is not known
};

// What Helm gets with one --values or --set. The address has no line, so edits leave it valid.
struct Layer {
  enum class Holder : std::uint8_t { plain, secret, packed_secret };
  std::string file;
  std::size_t document = 0;            // objects count first, then all other documents as one
  std::vector<std::string> path = {};  // keys and numbers of items; empty: the whole file
  std::string parameter = {};          // of --set: the name that gets the scalar at `path`
  bool is_string = false;              // as with --set-string
  bool may_be_template = false;        // its tool fills in templates before Helm reads it
  Holder holder = Holder::plain;
};

struct Release {
  ChartVersion chart = {};         // empty: the caller or the keys say which it is
  bool is_chart_unknown = false;   // `chart` is only the name of a directory or an object
  std::string subchart = {};       // in an umbrella chart, the key of the values for `chart`
  std::vector<Layer> layers = {};  // a later one wins
  bool is_complete = true;         // false if the chart gets more values than these
};

}  // namespace tempo_admission::helm
