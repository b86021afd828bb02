// Sources: cmd/prometheus/main.go, Prometheus' changelog and its migration guide for version 3.
#include "discovery/tools/prometheus.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/tools/client_addresses.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::int64_t prometheus_port = 9090;
constexpr std::string_view receiver_flag = "--web.enable-remote-write-receiver";
// The `--enable-feature` name that enables the receiver since Prometheus 2.25. Version 2.33 added
// `receiver_flag` as its replacement, and Prometheus 3 ignores the feature.
constexpr std::string_view receiver_feature = "remote-write-receiver";

// A prometheus-community chart. Its Service is named with the release's full name plus `suffix`.
struct PrometheusChart {
  std::string_view name;
  std::size_t max_full_name_bytes;
  std::string_view suffix;
  std::int64_t port;
  std::string_view hint;
};

constexpr auto prometheus_charts = std::to_array<PrometheusChart>({
    {"kube-prometheus-stack", 26, "-prometheus", prometheus_port,
     "set 'prometheus.prometheusSpec.enableRemoteWriteReceiver' to true in its values"},
    {"prometheus", 63, "-server", 80,
     "add web.enable-remote-write-receiver to server.extraFlags in its values"},
});

// Returns whether any key or value mentions the remote-write receiver, except for a key that is set
// to false.
bool may_enable_remote_write_receiver(const Value& value) {
  if (has_any_word(text_at(value, ""), {receiver_feature, "RemoteWriteReceiver"})) return true;
  return std::ranges::any_of(value.items, may_enable_remote_write_receiver) ||
         std::ranges::any_of(value.members, [](const Member& member) {
           if (!has_any_word(member.key, {receiver_feature, "RemoteWriteReceiver"}))
             return may_enable_remote_write_receiver(member.value);
           return text_at(member.value, "") != "false";
         });
}

// Returns whether the URL paths may have a prefix. Without a route prefix, Prometheus uses the path
// of its external URL as the prefix.
bool may_set_url_path_prefix(const Value& value) {
  return mentions(value, {"route-prefix", "external-url", "routePrefix", "prefixURL", "baseURL"});
}

bool is_prometheus_image(std::string_view image) {
  const auto name = '/' + std::string(image_name(image));
  return name.ends_with("/prom/prometheus") || name.ends_with("/prometheus/prometheus");
}

// Determines from a Prometheus container's arguments whether its receiver is enabled. `arguments`
// is a list, a string or null. A variable in place of an argument could be any flag.
RemoteWriteReceiver read_remote_write_receiver_flags(const std::string& image,
                                                     const Value* arguments) {
  const auto add_flag = "add " + std::string(receiver_flag);
  if (arguments == nullptr)
    return {add_flag + " and --config.file=/etc/prometheus/prometheus.yml to its arguments"};
  std::string line = ' ' + text_at(*arguments, "");
  for (const Value& item : arguments->items) line += ' ' + text_at(item, "");
  RemoteWriteReceiver receiver{.has_prefix = may_set_url_path_prefix(*arguments)};
  if (has_any_word(line, {" $", " {{", "feature=$"})) return {.has_prefix = true};
  if (has_any_word(line, {receiver_flag})) return receiver;
  const auto tag = image.substr(image_name(image).size());
  if (has_any_word(line, {receiver_feature})) {
    if (tag.starts_with(":v3") || tag == ":latest" || tag.empty())
      receiver.how_to_enable = add_flag + ": Prometheus 3 ignores the feature of that name";
    return receiver;
  }
  const auto minor = tag.starts_with(":v2.") ? parse_index(split(tag, '.')[1]) : std::nullopt;
  receiver.how_to_enable = add_flag + " to its arguments" +
                           (minor && *minor < 33 ? ", with Prometheus 2.33 or later" : "");
  return receiver;
}

std::set<std::string> read_label_pairs(const Value& value, std::string_view path) {
  std::set<std::string> labels;
  for (const Member& member : members_at(value, path))
    labels.insert(member.key + '=' + text_at(member.value, ""));
  return labels;
}

// Encodes a port as a pseudo-label, so that a Service can match ports the way it matches labels. It
// cannot collide with a real label, because label keys contain no spaces.
std::string encode_port_as_label(std::string_view name_or_number) {
  return "port " + std::string(name_or_number);
}

class PrometheusReader {
 public:
  PrometheusReader(const Value& document, Documents& documents,
                   std::vector<AddressReference>& references)
      : document_(document), documents_(documents), references_(references) {}

  // Reads the document's Prometheus servers and Services. Any other document that mentions the
  // remote-write receiver may be a patch or Helm values that enable it, so it is recorded as an
  // `AddressUse::receiver_flag`.
  void read() {
    if (!is_object(document_) && !members_at(document_, "services").empty()) {
      for (const Member& service : members_at(document_, "services"))
        if (!try_read_compose_service(service) && may_enable_remote_write_receiver(service.value))
          add_reference(AddressUse::receiver_flag);
      return;
    }
    const auto kind = text_at(document_, "kind");
    if (kind == "Service") return read_service();
    if (kind == "CustomResourceDefinition") return;
    const bool is_read = kind == "Prometheus" ? read_operator_prometheus()
                                              : try_read_prometheus_workload() || read_release();
    if (!is_read && may_enable_remote_write_receiver(document_))
      add_reference(AddressUse::receiver_flag);
  }

 private:
  AddressReference& add_reference(AddressUse use, std::set<std::string> labels = {}) {
    AddressReference& added =
        references_.emplace_back(AddressReference{.use = use,
                                                  .place = documents_.place(document_),
                                                  .is_in_cluster = is_object(document_),
                                                  .labels = std::move(labels)});
    added.place.namespace_name = target_namespace(document_);
    return added;
  }

  void add_service_reference(std::string name, std::int64_t port, std::set<std::string> labels) {
    AddressReference& service = add_reference(AddressUse::service, std::move(labels));
    service.name = std::move(name);
    service.port = port;
  }

  bool try_read_compose_service(const Member& service) {
    const auto image = text_at(service.value, "image");
    if (!is_prometheus_image(image) ||
        has_any_path(service.value, {"entrypoint", "extends", "build"}))
      return false;
    const std::set labels = {"service " + service.key};
    add_reference(AddressUse::prometheus, labels).receiver =
        read_remote_write_receiver_flags(image, find_member(service.value, "command"));
    for (const auto& name :
         std::set{service.key, text_at_or(service.value, "container_name", service.key)})
      add_service_reference(name, 0, labels);
    return true;
  }

  void read_service() {
    const auto selector = read_label_pairs(document_, "spec.selector");
    if (selector.empty()) return;
    for (const Value& port : items_at(document_, "spec.ports")) {
      const auto number = text_at(port, "port");
      auto labels = selector;
      labels.insert(encode_port_as_label(text_at_or(port, "targetPort", number)));
      if (const auto port_number = parse_index(number))
        add_service_reference(text_at(document_, "metadata.name"),
                              static_cast<std::int64_t>(*port_number), labels);
    }
  }

  // Reads a workload that runs Prometheus, and returns whether it is one. Skips a container whose
  // `command` is not the Prometheus binary, because that may be a script.
  bool try_read_prometheus_workload() {
    const Value* pod = find_path(document_, "spec.template");
    if (pod == nullptr) pod = &document_;
    auto labels = read_label_pairs(*pod, "metadata.labels");
    for (const Value& container : items_at(*pod, "spec.containers")) {
      const auto image = text_at(container, "image");
      const auto command = items_at(container, "command");
      if (labels.empty() || !is_prometheus_image(image) || command.size() > 1) continue;
      if (!command.empty() && !text_at(command.front(), "").ends_with("prometheus")) continue;
      labels.insert(encode_port_as_label(std::to_string(prometheus_port)));
      for (const Value& port : items_at(container, "ports"))
        labels.insert({encode_port_as_label(text_at(port, "name")),
                       encode_port_as_label(text_at(port, "containerPort"))});
      add_reference(AddressUse::prometheus, labels).receiver =
          read_remote_write_receiver_flags(image, find_member(container, "args"));
      return true;
    }
    return false;
  }

  void add_operator_or_chart_prometheus(const Value& settings, std::set<std::string> labels,
                                        std::string_view hint) {
    add_reference(AddressUse::prometheus, std::move(labels)).receiver = {
        .how_to_enable = std::string(may_enable_remote_write_receiver(settings) ? "" : hint),
        .has_prefix = may_set_url_path_prefix(settings)};
  }

  // Reads a Prometheus resource of prometheus-operator, which creates the Service
  // "prometheus-operated".
  bool read_operator_prometheus() {
    const auto name = text_at(document_, "metadata.name");
    const std::set<std::string> common_labels = {"app.kubernetes.io/name=prometheus",
                                                 encode_port_as_label("web")};
    auto labels = common_labels;
    labels.insert({"prometheus=" + name, "operator.prometheus.io/name=" + name,
                   encode_port_as_label(std::to_string(prometheus_port))});
    labels.merge(read_label_pairs(document_, "spec.podMetadata.labels"));
    add_operator_or_chart_prometheus(
        document_, labels, "set 'spec.enableRemoteWriteReceiver' to true in its resource");
    add_service_reference("prometheus-operated", prometheus_port, common_labels);
    return true;
  }

  // Reads a Flux or Argo CD release of a Prometheus chart. Returns false for other objects, and for
  // a release whose values are not all inline.
  bool read_release() {
    const auto name =
        text_at(document_, "spec.chart.spec.chart") + text_at(document_, "spec.source.chart");
    const auto* const chart = std::ranges::find(prometheus_charts, name, &PrometheusChart::name);
    if (chart == prometheus_charts.end() ||
        has_any_path(document_, {"spec.valuesFrom", "spec.source.helm.valueFiles"}))
      return false;
    const auto target = text_at(document_, "spec.targetNamespace");
    auto full_name = (target.empty() ? "" : target + '-') + text_at(document_, "metadata.name");
    full_name = text_at_or(document_, "spec.releaseName",
                           text_at_or(document_, "spec.source.helm.releaseName", full_name));
    const std::set labels = {"release " + full_name};
    if (!has_any_word(full_name, {name})) full_name += '-' + name;
    full_name = text_at_or(
        document_, "spec.values.fullnameOverride",
        text_at_or(document_, "spec.source.helm.valuesObject.fullnameOverride", full_name));
    full_name = full_name.substr(0, chart->max_full_name_bytes);
    if (full_name.ends_with('-')) full_name.pop_back();
    add_operator_or_chart_prometheus(document_, labels, chart->hint);
    add_service_reference(full_name + std::string(chart->suffix), chart->port, labels);
    if (chart->port == prometheus_port)
      add_service_reference("prometheus-operated", prometheus_port, labels);
    return true;
  }

  const Value& document_;
  Documents& documents_;
  std::vector<AddressReference>& references_;
};

}  // namespace

bool may_concern_prometheus(std::string_view text) {
  return has_any_word(
      text, {"prom/prometheus", "prometheus/prometheus", "kind: Prometheus\n", "rometheus\"",
             "prometheus-stack", ": prometheus", "9090", receiver_feature, "RemoteWriteReceiver"});
}

void add_prometheus_references(const Value& document, Documents& documents,
                               std::vector<AddressReference>& references) {
  if (!document.members.empty() || !document.items.empty())
    PrometheusReader(document, documents, references).read();
}

}  // namespace tempo_admission::discovery
