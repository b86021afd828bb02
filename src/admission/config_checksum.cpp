// A Helm chart or tempo-operator puts a checksum of Tempo's configuration on the pods. This file
// recomputes that checksum from a stored ConfigMap, to tell whether the pods were made for it. A
// chart hashes YAML text, which the API server does not keep, so the text is rebuilt byte for byte.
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

// Most releases of the charts hash the whole rendered ConfigMap. A ChartLayout describes that text.
// The two layouts below follow templates/configmap-tempo.yaml of the charts tempo and
// tempo-distributed.
struct ChartLayout {
  std::string_view first_key;  // `data` has this key first, and tempo.yaml second.
  std::string_view start;      // This text comes before "apiVersion".
  std::string_view between_files;
  bool has_namespace_last;  // The namespace follows the labels, and is quoted.
};

constexpr auto chart_layouts = std::to_array<ChartLayout>({
    {.first_key = "overrides.yaml", .start = "", .between_files = "", .has_namespace_last = false},
    {.first_key = "tempo-query.yaml",
     .start = "\n",
     .between_files = "    \n",
     .has_namespace_last = true},
});

// Both charts write these labels in this order.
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

// Returns the texts that the chart may have rendered for the labels. An extra label was hashed if
// it came from the user's values, but not if a tool added it later. So there is one text without
// the extra labels and one with them. Those of Flux and Argo CD are always added later.
std::vector<std::string> possible_label_lines(const kube::StringMap& labels) {
  std::string chart_lines;
  for (const std::string_view key : labels_of_charts)
    chart_lines += label_line(key, labels.find(key).value_or(""));
  std::map<std::string_view, std::string_view> extra_labels;
  for (const auto& [key, value] : labels.entries()) {
    const bool is_from_gitops_tool =
        key.find(".fluxcd.io/") != key.npos || key.starts_with("argocd.argoproj.io/");
    if (!is_from_gitops_tool && !is_one_of(key, labels_of_charts))
      extra_labels[key] = value.string_or_empty();
  }
  if (extra_labels.empty()) return {chart_lines};
  std::string with_extra_lines = chart_lines;
  for (const auto& [key, value] : extra_labels) with_extra_lines += label_line(key, value);
  return {chart_lines, with_extra_lines};
}

std::string literal_block(const kube::Object& config_map, std::string_view key) {
  std::string lines = "  " + std::string(key) + ": |\n";
  for (std::string_view text = config_map.data().find(key).value_or(""); !text.empty();)
    lines.append("    ").append(take_line(text)).append("\n");
  return lines;
}

// Returns the text of the rendered ConfigMap up to the key `data`.
std::string head_of(const kube::Object& config_map, const ChartLayout& layout,
                    const std::string& labels) {
  const std::string namespace_name(config_map.namespace_name());
  const std::string start =
      std::string(layout.start) +
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: " + std::string(config_map.name()) +
      '\n';
  if (layout.has_namespace_last)
    return start + "  labels:\n" + labels + "  namespace: \"" + namespace_name + "\"\n";
  return start + "  namespace: " + namespace_name + "\n  labels:\n" + labels;
}

// Adds each text that the chart may have rendered. Each comes with two endings, because tempo.yaml
// in the user's values may or may not end with a line break.
void add_rendered_texts(const kube::Object& config_map, const ChartLayout& layout,
                        std::vector<std::string>& texts) {
  const std::string data = "data:\n" + literal_block(config_map, layout.first_key) +
                           std::string(layout.between_files) +
                           literal_block(config_map, "tempo.yaml");
  for (const std::string& labels : possible_label_lines(config_map.labels()))
    for (const char* end : {"", "    \n"})
      texts.push_back(head_of(config_map, layout, labels) + data + end);
}

// Returns `data` as Helm's toYaml writes it, which later releases of tempo-distributed hash (pull
// request 796 of grafana-community/helm-charts). Helm quotes a file that has a tab or a trailing
// blank. That form is not rebuilt, so the checksum of such a file is not recognized.
std::string data_as_helms_yaml(const kube::Object& config_map) {
  std::map<std::string_view, std::string_view> files;
  for (const auto& [key, value] : config_map.data().entries()) files[key] = value.string_or_empty();
  std::string yaml;
  for (auto [key, text] : files) {
    // The header of a YAML block must state the indentation if the text starts with white space.
    const bool names_indentation = text.starts_with(' ') || text.starts_with('\n');
    const char* const chomping = !text.ends_with('\n') ? "-" : text.ends_with("\n\n") ? "+" : "";
    yaml.append(key).append(names_indentation ? ": |2" : ": |").append(chomping).append("\n");
    while (!text.empty()) {
      const std::string_view line = take_line(text);
      yaml.append(line.empty() ? "" : "  ").append(line).append("\n");
    }
  }
  yaml.pop_back();  // toYaml drops the last line break.
  return yaml;
}

std::string_view checksum_annotation_of(const kube::Object& pod) {
  for (const std::string_view name :
       {policy::chart_checksum_annotation, policy::operator_checksum_annotation})
    if (pod.annotations().contains(name)) return name;
  return {};
}

}  // namespace

ChecksumChange read_checksum_change(const kube::AdmissionRequest& request) {
  const std::string_view annotation =
      checksum_annotation_of(kube::Object(pod_template_of(request.object)));
  const auto value_in = [&](const kube::Object& workload) {
    return kube::Object(pod_template_of(workload)).annotations().find(annotation).value_or("");
  };
  return {.annotation = annotation,
          .before = value_in(request.old_object),
          .after = value_in(request.object)};
}

// Returns every checksum that pods may have in `annotation` if they were made for this ConfigMap.
std::vector<std::string> compute_possible_checksums(const kube::Object& config_map,
                                                    std::string_view annotation) {
  const auto config = config_map.data().find("tempo.yaml");
  if (!config) return {};
  // The operator hashes tempo.yaml alone. Source: its internal/manifests/config/configmap.go.
  if (annotation == policy::operator_checksum_annotation) return {crypto::sha256_hex(*config)};
  std::vector<std::string> texts{data_as_helms_yaml(config_map)};
  const auto* const layout = std::ranges::find_if(chart_layouts, [&](const ChartLayout& candidate) {
    return config_map.data().contains(candidate.first_key);
  });
  if (layout != chart_layouts.end()) add_rendered_texts(config_map, *layout, texts);
  for (std::string& text : texts) text = crypto::sha256_hex(text);
  return texts;
}

}  // namespace tempo_admission::admission
