// A Helm chart or tempo-operator puts a checksum of Tempo's configuration on the pods. This file
// recomputes that checksum from a stored ConfigMap, to find out whether the pods expect that
// ConfigMap's contents. A chart hashes YAML text, which the API server does not keep, so the text
// is rebuilt byte for byte.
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

// Describes the exact YAML text that a chart renders for Tempo's ConfigMap. Most releases of the
// charts hash that whole text. The two layouts below follow templates/configmap-tempo.yaml of the
// charts tempo and tempo-distributed.
struct RenderedConfigMapLayout {
  std::string_view first_key;  // The key that precedes tempo.yaml in `data`.
  std::string_view prefix;     // The text before "apiVersion".
  std::string_view between_files;
  bool has_namespace_last;  // The namespace follows the labels, and is quoted.
};

constexpr auto chart_layouts = std::to_array<RenderedConfigMapLayout>({
    {.first_key = "overrides.yaml", .prefix = "", .between_files = "", .has_namespace_last = false},
    {.first_key = "tempo-query.yaml",
     .prefix = "\n",
     .between_files = "    \n",
     .has_namespace_last = true},
});

// Both charts write these labels in this order.
constexpr auto standard_chart_labels = std::to_array<std::string_view>(
    {chart_label, "app.kubernetes.io/name", "app.kubernetes.io/instance", kube::version_label,
     "app.kubernetes.io/managed-by"});

// Returns whether Helm's toYaml quotes the value, because YAML would not read it as a string.
bool needs_quotes(std::string_view value) {
  const bool is_number =
      value.find_first_not_of("0123456789.") == value.npos && std::ranges::count(value, '.') < 2;
  return is_number || is_one_of(lower_case(value),
                                {"true", "false", "yes", "no", "on", "off", "y", "n", "null"});
}

std::string format_label_line(std::string_view key, std::string_view value) {
  const std::string quote = key == kube::version_label || needs_quotes(value) ? "\"" : "";
  return "    " + std::string(key) + ": " + quote + std::string(value) + quote + '\n';
}

// Returns the YAML of the labels as the chart may have rendered it: once with only the chart's
// standard labels, and once with the extra labels too. Both are needed, because an extra label is
// in the checksum only if it came from the user's values, and not from a tool that added it later.
// The labels of Flux and Argo CD are always added later, so they are left out.
std::vector<std::string> render_possible_label_blocks(const kube::StringMap& labels) {
  std::string chart_lines;
  for (const std::string_view key : standard_chart_labels)
    chart_lines += format_label_line(key, labels.find(key).value_or(""));
  std::map<std::string_view, std::string_view> extra_labels;
  for (const auto& [key, value] : labels.entries()) {
    const bool is_from_gitops_tool =
        key.find(".fluxcd.io/") != key.npos || key.starts_with("argocd.argoproj.io/");
    if (!is_from_gitops_tool && !is_one_of(key, standard_chart_labels))
      extra_labels[key] = value.string_or_empty();
  }
  if (extra_labels.empty()) return {chart_lines};
  std::string with_extra_lines = chart_lines;
  for (const auto& [key, value] : extra_labels) with_extra_lines += format_label_line(key, value);
  return {chart_lines, with_extra_lines};
}

std::string format_literal_block(const kube::Object& config_map, std::string_view key) {
  std::string lines = "  " + std::string(key) + ": |\n";
  for (std::string_view text = config_map.data().find(key).value_or(""); !text.empty();)
    lines.append("    ").append(take_line(text)).append("\n");
  return lines;
}

// Returns the text of the rendered ConfigMap up to the key `data`.
std::string render_config_map_header(const kube::Object& config_map,
                                     const RenderedConfigMapLayout& layout,
                                     const std::string& labels) {
  const std::string namespace_name(config_map.namespace_name());
  const std::string first_lines =
      std::string(layout.prefix) +
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: " + std::string(config_map.name()) +
      '\n';
  if (layout.has_namespace_last)
    return first_lines + "  labels:\n" + labels + "  namespace: \"" + namespace_name + "\"\n";
  return first_lines + "  namespace: " + namespace_name + "\n  labels:\n" + labels;
}

// Appends each YAML text that the chart may have rendered for this ConfigMap. Each is added with
// two endings, because tempo.yaml in the user's values may or may not end with a line break.
void add_possible_config_map_yamls(const kube::Object& config_map,
                                   const RenderedConfigMapLayout& layout,
                                   std::vector<std::string>& candidates) {
  const std::string data = "data:\n" + format_literal_block(config_map, layout.first_key) +
                           std::string(layout.between_files) +
                           format_literal_block(config_map, "tempo.yaml");
  for (const std::string& labels : render_possible_label_blocks(config_map.labels()))
    for (const char* ending : {"", "    \n"})
      candidates.push_back(render_config_map_header(config_map, layout, labels) + data + ending);
}

// Returns the ConfigMap's `data` as Helm's toYaml writes it. Releases of tempo-distributed since
// pull request 796 of grafana-community/helm-charts hash this text.
//
// Helm writes a file that has a tab or a trailing space as a quoted string. This function does not
// imitate that, so the checksum of such a file is not recognized.
std::string render_data_like_helm(const kube::Object& config_map) {
  std::map<std::string_view, std::string_view> files;
  for (const auto& [key, value] : config_map.data().entries()) files[key] = value.string_or_empty();
  std::string yaml;
  for (auto [key, text] : files) {
    // The header of a YAML block must state the indentation if the text starts with white space.
    const bool needs_indent_indicator = text.starts_with(' ') || text.starts_with('\n');
    const char* const chomping = !text.ends_with('\n') ? "-" : text.ends_with("\n\n") ? "+" : "";
    yaml.append(key).append(needs_indent_indicator ? ": |2" : ": |").append(chomping).append("\n");
    while (!text.empty()) {
      const std::string_view line = take_line(text);
      yaml.append(line.empty() ? "" : "  ").append(line).append("\n");
    }
  }
  yaml.pop_back();  // toYaml drops the last line break.
  return yaml;
}

std::string_view find_checksum_annotation(const kube::Object& pod) {
  for (const std::string_view name :
       {policy::chart_checksum_annotation, policy::operator_checksum_annotation})
    if (pod.annotations().contains(name)) return name;
  return {};
}

}  // namespace

ChecksumChange read_checksum_change(const kube::AdmissionRequest& request) {
  const std::string_view annotation =
      find_checksum_annotation(kube::Object(pod_template_of(request.object)));
  const auto checksum_of = [&](const kube::Object& workload) {
    return kube::Object(pod_template_of(workload)).annotations().find(annotation).value_or("");
  };
  return {.annotation = annotation,
          .before = checksum_of(request.old_object),
          .after = checksum_of(request.object)};
}

std::vector<std::string> compute_possible_checksums(const kube::Object& config_map,
                                                    std::string_view annotation) {
  const auto config = config_map.data().find("tempo.yaml");
  if (!config) return {};
  // The operator hashes tempo.yaml alone. Source: its internal/manifests/config/configmap.go.
  if (annotation == policy::operator_checksum_annotation) return {crypto::sha256_hex(*config)};
  std::vector<std::string> candidates{render_data_like_helm(config_map)};
  const auto* const layout =
      std::ranges::find_if(chart_layouts, [&](const RenderedConfigMapLayout& candidate) {
        return config_map.data().contains(candidate.first_key);
      });
  if (layout != chart_layouts.end()) add_possible_config_map_yamls(config_map, *layout, candidates);
  for (std::string& text : candidates) text = crypto::sha256_hex(text);
  return candidates;
}

}  // namespace tempo_admission::admission
