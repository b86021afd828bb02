#include "admission/config_checksum.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "admission/pod_template.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/rollouts.hpp"

namespace tempo_admission::admission {
namespace {

constexpr std::string_view chart_label = "helm.sh/chart";

// Most releases of the charts hash the text of their rendered ConfigMap. Source:
// templates/configmap-tempo.yaml of tempo, and then of tempo-distributed.
struct ChartLayout {
  std::string_view first_key;  // tempo.yaml follows it
  std::string_view start;
  std::string_view between_files;
  bool has_namespace_last;  // after the labels, and quoted
};

constexpr auto chart_layouts = std::to_array<ChartLayout>({
    {"overrides.yaml", "", "", false},
    {"tempo-query.yaml", "\n", "    \n", true},
});

// In the order in which both charts write them.
constexpr auto labels_of_charts = std::to_array<std::string_view>(
    {chart_label, "app.kubernetes.io/name", "app.kubernetes.io/instance", kube::version_label,
     "app.kubernetes.io/managed-by"});

// Helm's toYaml quotes a value that YAML would read as something else.
bool needs_quotes(std::string_view value) {
  const bool is_number =
      value.find_first_not_of("0123456789.") == value.npos && std::ranges::count(value, '.') < 2;
  return is_number || is_one_of(lower_case(value),
                                {"true", "false", "yes", "no", "on", "off", "y", "n", "null"});
}

std::string label_line(std::string_view key, std::string_view value) {
  const std::string quote = key == kube::version_label || needs_quotes(value) ? "\"" : "";
  return "    " + std::string(key) + ": " + quote + std::string(value) + quote + '\n';
}

// Further labels are either the user's values, or were added after rendering, as Flux and Argo CD
// do.
std::vector<std::string> possible_label_lines(const kube::StringMap& labels) {
  std::string own;
  for (const std::string_view key : labels_of_charts)
    own += label_line(key, labels.find(key).value_or(""));
  std::map<std::string_view, std::string_view> further;
  for (const auto& [key, value] : labels.entries()) {
    const bool is_of_tool =
        key.find(".fluxcd.io/") != key.npos || key.starts_with("argocd.argoproj.io/");
    if (!is_of_tool && !is_one_of(key, labels_of_charts)) further[key] = value.string_or_empty();
  }
  if (further.empty()) return {own};
  std::string all = own;
  for (const auto& [key, value] : further) all += label_line(key, value);
  return {own, all};
}

std::string literal_block(const kube::Object& config_map, std::string_view key) {
  std::string lines = "  " + std::string(key) + ": |\n";
  for (std::string_view text = config_map.data().find(key).value_or(""); !text.empty();)
    lines.append("    ").append(take_line(text)).append("\n");
  return lines;
}

std::string head_of(const kube::Object& config_map, const ChartLayout& layout,
                    const std::string& labels) {
  const std::string space(config_map.namespace_name());
  const std::string start =
      std::string(layout.start) +
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: " + std::string(config_map.name()) +
      '\n';
  if (layout.has_namespace_last)
    return start + "  labels:\n" + labels + "  namespace: \"" + space + "\"\n";
  return start + "  namespace: " + space + "\n  labels:\n" + labels;
}

// The text of tempo.yaml in the values may or may not end with a line break.
void add_rendered_texts(const kube::Object& config_map, const ChartLayout& layout,
                        std::vector<std::string>& texts) {
  const std::string data = "data:\n" + literal_block(config_map, layout.first_key) +
                           std::string(layout.between_files) +
                           literal_block(config_map, "tempo.yaml");
  for (const std::string& labels : possible_label_lines(config_map.labels()))
    for (const char* end : {"", "    \n"})
      texts.push_back(head_of(config_map, layout, labels) + data + end);
}

// Later releases of tempo-distributed hash `data` as Helm's toYaml writes it. Source: pull request
// 796 of grafana-community/helm-charts. Helm quotes a file with a tab or a blank at the end of a
// line, and no candidate fits then.
std::string data_as_helms_yaml(const kube::Object& config_map) {
  std::map<std::string_view, std::string_view> files;
  for (const auto& [key, value] : config_map.data().entries()) files[key] = value.string_or_empty();
  std::string yaml;
  for (auto [key, text] : files) {
    const bool names_indentation = text.starts_with(' ') || text.starts_with('\n');
    const char* const chomping = !text.ends_with('\n') ? "-" : text.ends_with("\n\n") ? "+" : "";
    yaml.append(key).append(names_indentation ? ": |2" : ": |").append(chomping).append("\n");
    while (!text.empty()) {
      const std::string_view line = take_line(text);
      yaml.append(line.empty() ? "" : "  ").append(line).append("\n");
    }
  }
  yaml.pop_back();
  return yaml;
}

std::string_view checksum_annotation_of(const kube::Object& pod) {
  for (const std::string_view name : {policy::chart_checksum, policy::operator_checksum})
    if (pod.annotations().contains(name)) return name;
  return {};
}

}  // namespace

ChecksumChange checksum_change_in(const kube::AdmissionRequest& request) {
  const std::string_view annotation = checksum_annotation_of(kube::Object(pod_of(request.object)));
  const auto value_in = [&](const kube::Object& workload) {
    return kube::Object(pod_of(workload)).annotations().find(annotation).value_or("");
  };
  return {annotation, value_in(request.old_object), value_in(request.object)};
}

// The operator hashes tempo.yaml alone. Source: its internal/manifests/config/configmap.go.
std::vector<std::string> checksums_of(const kube::Object& config_map, std::string_view annotation) {
  const auto config = config_map.data().find("tempo.yaml");
  if (!config) return {};
  if (annotation == policy::operator_checksum) return {crypto::sha256_hex(*config)};
  std::vector<std::string> texts{data_as_helms_yaml(config_map)};
  const auto* const layout = std::ranges::find_if(chart_layouts, [&](const ChartLayout& one) {
    return config_map.data().contains(one.first_key);
  });
  if (layout != chart_layouts.end()) add_rendered_texts(config_map, *layout, texts);
  for (std::string& text : texts) text = crypto::sha256_hex(text);
  return texts;
}

}  // namespace tempo_admission::admission
