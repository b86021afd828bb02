// A file that Tempo reads, as a chart or tempo-operator makes it of what people write.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <map>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/yaml/text_origin.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

struct Image {
  std::string tag = {};  // empty: the chart's own
  Position position = {};
};

// What values say about the Tempo that reads their files.
struct RunningTempo {
  std::string_view chart = {};  // "tempo-distributed"; it may be a guess
  std::string of_chart = {};    // "2.9.0": the version that the chart installs by default
  std::string label = {};       // app.kubernetes.io/version of the chart's objects
  std::string image_tag = {};   // the first that the values set; empty: the chart's own
  Position tag_position = {};
  bool expands_env = false;              // every process has -config.expand-env
  bool some_expand_env = false;          // at least one has
  std::string how_to_expand = {};        // a hint with the key, for a process that has not
  std::string how_to_drop_ballast = {};  // a hint with the key
  std::vector<std::string> targets = {};
  std::vector<TempoContainer> containers = {};
  std::vector<Image> images = {};  // of each container
  std::string bundled_store = {};  // "MinIO", if the release installs an object store
  std::map<std::string, std::string> tenant_ids = {};  // by name, if a gateway replaces names
};

// The key of the values that sets a field of tempo.yaml.
struct ValuesKey {
  std::string path = {};   // "spec.values.tempo.retention"; empty if the chart has none
  bool is_switch = false;  // it is false, and the chart writes the field only if it is true
  Position position = {};  // of the longest start of the path that the user wrote, if any
};

struct TenantFile {
  // config: a whole tempo.yaml. config_part: any fields of it, which are merged over others.
  // gateway: the nginx.conf of one that takes declared tokens, with its findings in `changes`.
  enum class Kind : std::uint8_t { overrides, declared_tenants, config, config_part, gateway };
  Kind kind = Kind::overrides;
  std::string path;            // of the value: "spec.values.tempo.per_tenant_overrides"
  Position position;           // of its key
  std::string chart;           // "tempo-distributed-2.26.2"; empty if nobody says it
  std::string namespace_name;  // empty: not said
  kube::PlannedObject object;  // the ConfigMap or Secret that gets the file
  RunningTempo tempo;
  std::string text;
  std::optional<yaml::TextOrigin> origin;  // of `text`; nullopt: positions in it are unknown
  Diagnostics changes;                     // what Helm changes or cannot render
  std::string backend;                     // of declared tenants; empty: not said
  bool is_empty = false;                   // no tenant gets into the file
  std::string config_map;                  // in which tempo-tenants renders these limits
  std::string mounted_at;                  // the path at which a Tempo reads that ConfigMap's file
  bool is_replaced = false;                // Tempo reads such a file instead of this one
  bool is_of_operator = false;
  // Of declared tenants: "tenantsByName.shop.write" for "tokens[0]".
  std::map<std::string, std::string> written_paths;
  // The rest is only for tempo.yaml.
  bool is_exact = false;       // the chart's release is known, or has a nearest record
  bool is_whole = false;       // the chart is named, and gets no other values than these
  bool is_written = false;     // the user wrote all of `text`; otherwise only what `origin` has
  bool is_config_map = false;  // the chart puts it into a ConfigMap
  ChartAssumptions assumptions;
  // By the path of a field. It borrows the values, and is null unless the chart writes the text.
  std::function<ValuesKey(std::string_view)> key_of;
};

// One tempo.yaml: a file for each release that the chart may be, oldest first. Never empty. Only
// the last one has the `changes` that are about the values as a whole.
using PossibleConfigs = std::vector<TenantFile>;

// A ConfigMap or Secret that the chart prints as the values have it.
struct ExtraObject {
  yaml::Value value;
  Position position;
  std::map<std::string, yaml::TextOrigin> origins = {};  // by the key of its data
};

// A value that may hold tenants or tempo.yaml, and that no file was made of.
struct UnreadValue {
  std::string path;
  Position position;
  std::string reason;  // never quotes the value
};

// The text with the fields of a tenant as tempo-operator's resources call them:
// "ingestionRateLimitBytes" for "rate_limit_bytes".
[[nodiscard]] std::string in_words_of_operator(std::string_view text);

}  // namespace tempo_admission::helm
