// The image and the flags that Tempo's charts give their pods. Knows nothing of Tempo's versions.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>
#include "helm/chart_pods.hpp"
#include "helm/ignored_keys.hpp"
#include "helm/installation.hpp"
#include "helm/object_metadata.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/yaml/go_number.hpp"

namespace tempo_admission::helm {
namespace {

constexpr std::string_view global_args = "global.extraArgs";

// What a template prints of a scalar: 3e+07 for the 30000000 of a values file.
std::string as_printed(const Value& value, const Texts& texts) {
  if (const auto* whole = std::get_if<std::int64_t>(&value.scalar))
    return texts.is_parameter(value) ? std::to_string(*whole)
                                     : yaml::format_go_float(static_cast<double>(*whole));
  if (const auto* real = std::get_if<double>(&value.scalar)) return yaml::format_go_float(*real);
  if (const auto* is_on = std::get_if<bool>(&value.scalar)) return *is_on ? "true" : "false";
  return std::string(string_of(&value));
}

// The chart `tempo` has a mapping, and writes "-KEY=VALUE", or only "-KEY" for an empty value,
// which includes false and 0.
void add_arguments(const Value& written, const Texts& texts, std::vector<std::string>& arguments) {
  for (const Value& item : written.items) arguments.push_back(text_at(item, ""));
  std::map<std::string, std::string> by_key;  // Helm sorts them.
  for (const Member& member : written.members)
    by_key[member.key] = is_true(&member.value) ? as_printed(member.value, texts) : "";
  for (const auto& [key, value] : by_key)
    arguments.push_back('-' + key + (value.empty() ? "" : '=' + value));
}

std::optional<std::int64_t> number_of(const Value* value) {
  if (value == nullptr) return std::nullopt;
  if (const auto* real = std::get_if<double>(&value->scalar); real && *real >= 0 && *real < 1e9)
    return static_cast<std::int64_t>(*real);
  const auto* whole = std::get_if<std::int64_t>(&value->scalar);
  return whole == nullptr ? std::nullopt : std::optional(*whole);
}

// nullopt unless the chart's release is known.
std::optional<std::int64_t> default_http_port(const Installation& installation,
                                              const ChartRelease& release) {
  return installation.label ? release.default_http_port() : std::nullopt;
}

// The name of the chart's Service for spans; empty if it is headless.
std::string cluster_ip_name_for_spans(const Installation& installation,
                                      const ChartRelease& release) {
  const bool is_single = release.name == "tempo";
  const char* cluster_ip = is_single ? "service.clusterIP" : "distributor.service.clusterIP";
  if (text_at(*installation.values, cluster_ip) == "None") return {};
  return full_name_of(installation) + (is_single ? "" : "-distributor");
}

// The charts' Services target the default of the HTTP port, whatever the values make of it.
std::vector<ExposedPort> ports_of(const Installation& installation, const ChartValues& values) {
  const bool is_single = values.release->name == "tempo";
  std::vector<ExposedPort> ports;
  const auto add = [&](std::int64_t number) {
    ports.push_back({.number = number,
                     .by = "a Service of the chart",
                     .is_of_chart = true,
                     .cluster_ip_name = cluster_ip_name_for_spans(installation, *values.release)});
  };
  if (const auto http = default_http_port(installation, *values.release)) add(*http);
  const Value receivers = values.at("tempo.receivers");
  for (const auto& [protocol, port] : {std::pair{"grpc", 4317}, {"http", 4318}})
    if (is_single ? is_true(find_path(receivers, path_below("otlp.protocols", protocol)))
                  : values.hold({path_below("traces.otlp", protocol) + ".enabled"}))
      add(port);
  return ports;
}

void add_own_services(const ChartContainer& container, const Installation& installation,
                      std::vector<ExposedPort>& ports) {
  for (const OwnService& service : installation.release->own_services)
    if (std::ranges::includes(selector_labels_of(installation, container.name), service.selector))
      for (const std::int64_t number : service.target_ports)
        ports.push_back({number, "Service " + in_quotes(service.name)});
}

// Only of the components whose number a rule needs.
std::optional<std::int64_t> replicas_of(const ChartContainer& container, const Value& written,
                                        const ChartValues& values) {
  if (container.name == "tempo") return number_of(find_path(written, "replicas"));
  if (container.name == "ingester" && !values.hold({"ingester.autoscaling.enabled"}) &&
      !values.hold({"ingester.zoneAwareReplication.enabled"}))
    return number_of(find_path(written, "ingester.replicas"));
  if (container.name == "distributor" &&
      !is_true(find_path(written, "distributor.autoscaling.enabled")))
    return number_of(find_path(written, "distributor.replicas"));
  if (!is_one_of(container.name, {"live-store", "block-builder"})) return std::nullopt;
  const auto own = container.arguments.back();
  const Value* number = find_path(written, std::string(own.substr(0, own.find('.'))) + ".replicas");
  return number ? number_of(number) : 3;  // in every release
}

// Sources: statefulset.yaml of the chart tempo, and the workloads of tempo-distributed.
void add_ballast(const ChartValues& values, const Texts& texts,
                 std::vector<std::string>& arguments) {
  const bool has_key = values.release->reads(ballast_key);
  if (!has_key && !is_in_range(values.release->label(), "tempo-distributed <1.56.0")) return;
  const Value* written = has_key ? find_path(*values.users, ballast_key) : nullptr;
  arguments.push_back("-mem-ballast-size-mbs=" + (written != nullptr
                                                      ? as_printed(*written, texts)
                                                      : std::to_string(default_ballast_mebibytes)));
}

std::string how_to_drop_ballast(const ChartValues& values, const std::string& root) {
  if (values.release->name != "tempo")
    return "end the component's extraArgs with -mem-ballast-size-mbs=0";
  constexpr std::string_view own_flag = "tempo.extraArgs.mem-ballast-size-mbs";
  if (find_path(*values.users, own_flag) != nullptr)
    return "set " + in_quotes(root + std::string(own_flag)) + " to \"0\"";
  return "set " + in_quotes(root + std::string(ballast_key)) + " to 0";
}

std::vector<std::string> arguments_of(const ChartContainer& container,
                                      const Installation& installation, const ChartValues& values,
                                      const Texts& texts) {
  std::vector<std::string> arguments;
  if (container.name != "tempo") arguments = {"-target=" + std::string(container.name)};
  if (installation.label) add_ballast(values, texts, arguments);
  for (const std::string_view path : container.arguments) {
    const Value* written = find_path(*installation.values, path);
    if (path == global_args && installation.global_args != nullptr)
      written = installation.global_args;
    if (written != nullptr) add_arguments(*written, texts, arguments);
  }
  for (const Member& flags : container.conditional_flags)
    if (values.hold({flags.key})) add_arguments(flags.value, texts, arguments);
  return arguments;
}

TempoContainer described(const ChartContainer& container, const Installation& installation,
                         const ChartValues& values, const Texts& texts) {
  TempoContainer tempo{.name = "the chart's " + std::string(container.name),
                       .replicas = replicas_of(container, *installation.values, values),
                       .ports = ports_of(installation, values)};
  add_variables_of_chart(container, installation, tempo);
  describe_pod(container, installation, *values.release, tempo);
  const auto http = default_http_port(installation, *values.release);
  if (http && !may_have_sidecar(container, installation)) {
    tempo.may_get_sidecar = asks_for_injection(*installation.values);
    tempo.is_alone = !tempo.may_get_sidecar;
    tempo.probed_ports = probed_ports_of(container, installation, *values.release, *http);
    if (tempo.is_alone) add_own_services(container, installation, tempo.ports);
  }
  tempo.arguments = arguments_of(container, installation, values, texts);
  return tempo;
}

// A number does not count: Helm writes 2.10 as 2.1.
Image image_of(const ChartContainer& container, const Value& values, const Texts& texts) {
  for (const std::string_view path : container.tags) {
    const Value* value = find_path(values, path);
    if (const auto tag = string_of(value); !tag.empty())
      return {std::string(tag.substr(0, tag.find('@'))), texts.place(value->source, value->text)};
  }
  return {};
}

// The repository is beside the tag, and the first that is set counts.
std::string repository_of(const ChartContainer& container, const Value& values) {
  for (const std::string_view tag : container.tags) {
    const auto path = path_below(tag.substr(0, tag.rfind('.')), "repository");
    if (const auto own = string_of(find_path(values, path)); !own.empty()) return std::string(own);
  }
  return "grafana/tempo";
}

bool runs_own_image(const ChartContainer& container, const Installation& installation,
                    const ChartValues& values) {
  return values.hold({"enterprise.enabled"}) ||
         !('/' + repository_of(container, *installation.values)).ends_with("/tempo");
}

// Without a tag, only a known release of the chart says which image runs.
bool runs_release(const ChartContainer& container, const Installation& installation,
                  std::string_view tag) {
  return (installation.label || !tag.empty()) &&
         is_released_image(repository_of(container, *installation.values), tag);
}

// A key that only a newer chart reads may mount a volume.
void forget_uncertain_mounts(const Installation& installation, const ChartValues& values,
                             RunningTempo& tempo) {
  if (installation.label && !is_recorded(*installation.label) && !ignored_keys(values).empty())
    for (TempoContainer& container : tempo.containers) container.mount_paths = {};
}

// The chart `tempo` writes the tag of its image into the label, and tempo-distributed its own
// version. Source: _helpers.tpl of both.
std::string version_label_of(const RunningTempo& tempo) {
  const bool follows_tag = tempo.chart == "tempo" && tempo.tag_position.known();
  return follows_tag ? tempo.image_tag : tempo.of_chart;
}

// Sets what follows from the images.
void name_versions(RunningTempo& tempo) {
  const auto own = std::ranges::find_if_not(tempo.images, &std::string::empty, &Image::tag);
  if (own != tempo.images.end()) {
    tempo.image_tag = own->tag;
    tempo.tag_position = own->position;
  }
  // Nothing says that an old chart was made for another Tempo than this old image.
  if (tempo.of_chart == tempo_before_records &&
      is_in_range("image-" + tempo.image_tag, "image <2.4"))
    tempo.of_chart.clear();
  tempo.label = version_label_of(tempo);
}

// Returns the key that gives a flag to this container, and to as many others of Tempo as possible.
// The global one also reaches some other programs, which do not know Tempo's flags. Source:
// _helpers-memcached.tpl and deployment-query-frontend.yaml of tempo-distributed 3.3.0.
std::string_view widest_key_for_flags(const ChartContainer& container, const ChartValues& values) {
  const bool reaches_other_programs = values.hold({"memcachedBloom.enabled"}) ||
                                      values.hold({"memcachedFrontendSearch.enabled"}) ||
                                      values.hold({"memcachedParquetFooter.enabled"}) ||
                                      values.hold({"queryFrontend.query.enabled"});
  if (!reaches_other_programs && is_one_of(global_args, container.arguments)) return global_args;
  return container.takes_defaults() ? "defaults.extraArgs" : container.arguments.front();
}

std::string how_to_expand(const ChartContainer& container, const ChartValues& values,
                          const std::string& root) {
  if (container.name == "tempo")
    return "add config.expand-env: true to '" + root + "tempo.extraArgs'";
  const std::string_view key = widest_key_for_flags(container, values);
  return "add -config.expand-env=true to " + in_quotes(root + std::string(key));
}

// Where the release is only assumed, nobody knows which of these its defaults switch on.
bool is_doubtful(const ChartContainer& container, const Installation& installation) {
  const auto own = container.arguments.back();
  return !installation.label && !container.conditions.empty() &&
         find_member(*installation.values, own.substr(0, own.find('.'))) == nullptr;
}

// Values with a key that the guessed chart does not read may be those of the single binary, with
// Tempo's settings at the wrong level.
bool may_have_no_components(const Installation& installation, const ChartValues& values) {
  return !installation.label && !installation.is_named && values.release->name != "tempo" &&
         !ignored_keys(values).empty();
}

}  // namespace

std::string bundled_store_of(const ChartValues& values) {
  const bool has_subchart = is_in_range(values.release->label(), "tempo-distributed <3");
  return has_subchart && values.hold({"minio.enabled"}) ? "MinIO" : "";
}

std::string tempo_of_chart(const Installation& installation, const ChartValues& values) {
  return installation.label ? tempo_of(*installation.label) : std::string(values.release->tempo);
}

RunningTempo running_tempo(const Installation& installation, const ChartValues& values,
                           const Texts& texts) {
  RunningTempo tempo{.chart = values.release->name,
                     .of_chart = tempo_of_chart(installation, values),
                     .image_tag = installation.image_tag,
                     .expands_env = true,
                     .bundled_store = bundled_store_of(values)};
  tempo.how_to_drop_ballast = how_to_drop_ballast(values, installation.root);
  const bool has_other_image = values.hold({"enterprise.enabled"});
  for (const ChartContainer& container : values.release->containers) {
    if (!values.hold(container.conditions) || is_doubtful(container, installation)) continue;
    auto& one = tempo.containers.emplace_back(described(container, installation, values, texts));
    const bool expands_env = one.enables("config.expand-env");
    if (!expands_env) tempo.how_to_expand = how_to_expand(container, values, installation.root);
    tempo.expands_env = tempo.expands_env && expands_env;
    tempo.some_expand_env = tempo.some_expand_env || expands_env;
    if (const auto target = one.value_of("target"); !target.empty())
      tempo.targets.emplace_back(target);
    const bool reads_tag = installation.image_tag.empty() && !has_other_image;
    tempo.images.push_back(reads_tag ? image_of(container, *installation.values, texts)
                                     : Image{.tag = installation.image_tag});
    one.has_own_image = runs_own_image(container, installation, values);
    one.has_released_image =
        !has_other_image && runs_release(container, installation, tempo.images.back().tag);
  }
  forget_uncertain_mounts(installation, values, tempo);
  if (may_have_no_components(installation, values)) tempo.targets.clear();
  name_versions(tempo);
  return tempo;
}

}  // namespace tempo_admission::helm
