#include "discovery/references.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "discovery/file_names.hpp"
#include "discovery/helm_names.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::discovery {
namespace {

using By = LayerReference::By;
using yaml::NodeKind;
using yaml::Value;

// What a key of a release holds.
enum class Holds : std::uint8_t {
  values,       // a mapping, the text of a file, or a list of mappings and names of files
  files,        // the name of a file, or a list of them
  chart_files,  // the same from the chart's directory, or from a repository: "$values/a.yaml"
  objects,      // references to keys of ConfigMaps and Secrets
  parameters    // --set: a list of names and values, or a mapping
};

struct LayerKey {
  std::string_view path = {};
  Holds holds = Holds::values;
  std::string_view unless = {};  // a key that the tool reads instead
};

// A row is for a mapping that is the `spec` of the kind `within`, or an item of the list `within`,
// or that has one of the keys `marks`. The first such row counts.
struct Way {
  std::string_view tool;
  std::string_view within = {};
  std::array<std::string_view, 2> marks = {};
  std::string_view chart;
  std::string_view version;
  std::array<LayerKey, 4> layers = {};  // a later one wins
  bool has_templates = false;           // the tool fills in "{{ }}" in the values
};

constexpr std::string_view umbrella_chart = "umbrella chart";
constexpr std::string_view any_tool = "Helm";

// clang-format off
constexpr auto ways = std::to_array<Way>({
    {"Argo CD", "", {"repoURL", "targetRevision"}, "chart", "targetRevision",
     {{{"helm.valueFiles", Holds::chart_files}, {"helm.values", Holds::values, "helm.valuesObject"},
       {"helm.valuesObject"}, {"helm.parameters", Holds::parameters}}}},
    {any_tool, "", {"chart.name"}, "chart.name", "chart.version",  // Flux v1, Crossplane
     {{{"values"}, {"set", Holds::parameters}}}},
    {"Flux", "HelmRelease", {"chart.spec", "chartRef"}, "chart.spec.chart", "chart.spec.version",
     {{{"valuesFrom", Holds::objects}, {"values"}}}},
    {"k3s", "HelmChart", {"valuesContent"}, "chart", "version",
     {{{"valuesContent"}, {"set", Holds::parameters}}}},
    {"kustomize", "helmCharts", {"valuesInline"}, "name", "version",
     {{{"valuesFile", Holds::files}, {"valuesInline"}, {"additionalValuesFiles", Holds::files}}}},
    {umbrella_chart, "dependencies", {}, "name", "version"},
    {"Skaffold", "", {"remoteChart", "chartPath"}, "remoteChart", "version",
     {{{"valuesFiles", Holds::files}, {"setValues", Holds::parameters}}}},
    {"helmfile", "releases", {}, "chart", "version",
     {{{"values"}, {"set", Holds::parameters}}}, true},
    {"Ansible", "", {"chart_ref"}, "chart_ref", "chart_version",
     {{{"values_files", Holds::files}, {"values"}, {"release_values"}}}, true},
    {any_tool, "", {"chart"}, "chart", "version",  // Fleet, Pulumi
     {{{"values"}, {"valuesFiles", Holds::files}}}},
});
// clang-format on

// An empty cell of the table finds nothing.
const Value* find_key_path(const Value& mapping, std::string_view path) {
  return path.empty() ? nullptr : find_path(mapping, path);
}

const Way* way_of(const Value& mapping, std::string_view within) {
  const auto found = std::ranges::find_if(ways, [&](const Way& way) {
    const auto has = [&](std::string_view key) { return find_key_path(mapping, key) != nullptr; };
    return (!within.empty() && way.within == within) || std::ranges::any_of(way.marks, has);
  });
  return found == ways.end() ? nullptr : &*found;
}

std::string text_or(const Value& value, std::string_view path, std::string otherwise) {
  auto text = text_at(value, path);
  return text.empty() ? std::move(otherwise) : std::move(text);
}

Layer layer_below(Layer layer, std::string_view key) {
  layer.path.emplace_back(key);
  return layer;
}

LayerReference file_reference(std::string name, Holds holds) {
  if (holds != Holds::chart_files) return {By::file, std::move(name)};
  if (name.starts_with('$')) return {By::repository_file, name.substr(name.find('/') + 1)};
  return {name.starts_with('/') ? By::repository_file : By::chart_file, std::move(name)};
}

// Flux sets a value with a targetPath as --set does.
LayerReference object_reference(const Value& item) {
  const auto target = text_at(item, "targetPath");
  return {.by = By::entry,
          .name = text_at(item, "kind") + '/' + text_at(item, "name") + '/' +
                  text_or(item, "valuesKey", "values.yaml"),
          .layer = {.file = {}, .parameter = target},
          .is_optional = !target.empty() || text_at(item, "optional") == "true"};
}

void add_parameters(const Value& parameters, const Layer& here, ReleaseReference& release) {
  const auto add = [&release](Layer layer, std::string name) -> Layer& {
    layer.parameter = std::move(name);
    return release.layers.emplace_back(LayerReference{.layer = std::move(layer)}).layer;
  };
  for (const yaml::Member& member : parameters.members)
    add(layer_below(here, member.key), member.key);
  for (std::size_t i = 0; i < parameters.items.size(); ++i) {
    const Value& item = parameters.items[i];
    if (text_at(item, "name").empty() || find_member(item, "value") == nullptr) continue;
    add(layer_below(layer_below(here, std::to_string(i)), "value"), text_at(item, "name"))
        .is_string = text_at(item, "forceString") == "true";
  }
}

// The chart of a release may also be a directory, or be named by another object.
void read_chart(const Value& mapping, const Way& way, ReleaseReference& release) {
  release.chart = {text_at(mapping, way.chart), text_at(mapping, way.version)};
  release.source = text_at(mapping, "chartRef.name");
  release.directory = text_at(mapping, "chartPath");
  auto& name = release.chart.name;
  if (name.find('/') != name.npos) release.directory = name;
  if (name.starts_with('.') && !name.ends_with(".tgz")) release.chart = {};
  const auto address = text_at(mapping, "repoURL");
  if (!name.empty() || address.empty()) return;
  if (address.starts_with("oci://")) {
    name = address;
    return;
  }
  release.chart = {};  // in Git, the revision is not the chart's
  release.source = address + '/';
  release.directory = text_at(mapping, "path");
}

bool is_description_of_tempo(std::string_view description) {
  return description == "Grafana Tempo Single Binary Mode" ||
         description == "Grafana Tempo in MicroService mode";
}

class ReferenceReader {
 public:
  ReferenceReader(Texts& texts, FileFacts& facts, std::size_t document)
      : texts_(texts), facts_(facts), here_{.file = facts.file, .document = document} {}

  void read(const Value& value);

 private:
  [[nodiscard]] Place place_of(const Value& value) const {
    return {facts_.file, value.source ? texts_.place(value.source, value.text).line : 1,
            namespace_name_};
  }
  void visit(const Value& value, std::string_view within);
  void add_release(const Value& mapping, const Way& way);
  void add_layers(const Value& value, Holds holds, const Layer& here, ReleaseReference& release);
  void add_chart(ReleaseReference release);
  void add_entries(const Value& object, const std::string& section);
  void add_generated(const Value& generator, const std::string& kind);
  void read_kustomization(const Value& document);
  bool holds_tempo_values(const Value& value, Packing packing);

  Texts& texts_;
  FileFacts& facts_;
  Layer here_;
  std::string kind_;  // of the object that is being read
  std::string name_;
  std::string namespace_name_;
};

void ReferenceReader::read(const Value& value) {
  kind_ = text_at(value, "kind");
  name_ = text_at(value, "metadata.name");
  namespace_name_ = text_at(value, "metadata.namespace");
  if (kind_.ends_with("List") && find_member(value, "items") != nullptr) {
    const Layer list = layer_below(here_, "items");
    std::size_t number = 0;
    for (const Value& item : items_at(value, "items")) {
      here_ = layer_below(list, std::to_string(number++));
      read(item);
    }
  } else if (kind_ == "ConfigMap" || kind_ == "Secret") {
    for (const char* section : {"data", "stringData"}) add_entries(value, section);
  } else if (text_at(value, "apiVersion").starts_with("source.toolkit.fluxcd.io/")) {
    auto version = text_or(value, "spec.ref.semver", text_at(value, "spec.ref.tag"));
    if (kind_ == "OCIRepository" || kind_ == "HelmChart")
      facts_.sources.push_back({place_of(value),
                                name_,
                                {text_or(value, "spec.url", text_at(value, "spec.chart")),
                                 text_or(value, "spec.version", std::move(version))}});
  } else {
    read_kustomization(value);
    // A copy of one of Tempo's charts. Other charts may have the same name.
    const auto description = text_at(value, "description");
    const bool is_ours = text_at(value, "name") == tenants_chart;  // its values declare nothing
    if (is_ours || is_description_of_tempo(description))
      add_chart({.tool = "chart",
                 .place = place_of(value),
                 .chart = {text_at(value, "name"), text_at(value, "version")},
                 .is_complete = !is_ours});
    visit(value, {});
  }
}

void ReferenceReader::visit(const Value& value, std::string_view within) {
  const auto descend = [this](const Value& inner, std::string step, std::string_view list) {
    if (inner.kind == NodeKind::scalar) return;
    here_.path.push_back(std::move(step));
    visit(inner, list);
    here_.path.pop_back();
  };
  for (std::size_t i = 0; i < value.items.size(); ++i)
    descend(value.items[i], std::to_string(i), within);
  if (value.members.empty()) return;
  if (const Way* way = way_of(value, within)) add_release(value, *way);
  const auto kind = text_at(value, "kind");
  const std::string no_name;
  for (const yaml::Member& member : value.members) {
    if (member.key == "labels" || member.key == "matchLabels") continue;  // `chart` is a label, too
    const bool is_list = member.value.kind == NodeKind::sequence;
    descend(member.value, member.key, is_list ? member.key : member.key == "spec" ? kind : no_name);
  }
}

void ReferenceReader::add_release(const Value& mapping, const Way& way) {
  ReleaseReference release{
      .tool = way.tool, .place = place_of(mapping), .name = text_or(mapping, "name", name_)};
  read_chart(mapping, way, release);
  if (way.tool == umbrella_chart) {
    const auto repository = text_at(mapping, "repository");
    release.subchart = text_or(mapping, "alias", release.name);
    if (!repository.empty() && !repository.starts_with("file:")) add_chart(std::move(release));
    return;
  }
  for (const LayerKey& key : way.layers) {
    const Value* value = find_key_path(mapping, key.path);
    if (value == nullptr || find_key_path(mapping, key.unless) != nullptr) continue;
    Layer layer = here_;
    for (const auto step : names_in_path(key.path)) layer.path.emplace_back(step);
    layer.may_be_template = way.has_templates || kind_ == "ApplicationSet";
    add_layers(*value, key.holds, layer, release);
  }
  if (way.tool != any_tool || !release.layers.empty())
    facts_.releases.push_back(std::move(release));
}

void ReferenceReader::add_layers(const Value& value, Holds holds, const Layer& here,
                                 ReleaseReference& release) {
  if (holds == Holds::parameters) return add_parameters(value, here, release);
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const Value& item = value.items[i];
    if (holds == Holds::objects)
      release.layers.push_back(object_reference(item));
    else if (const auto name = text_at(item, ""); !name.empty() && name.find('\n') == name.npos)
      release.layers.push_back(file_reference(name, holds));
    else
      add_layers(item, holds, layer_below(here, std::to_string(i)), release);
  }
  if (value.kind == NodeKind::sequence || is_null(value)) return;
  if (holds != Holds::values)
    return release.layers.push_back(file_reference(text_at(value, ""), holds));
  release.layers.push_back({.layer = here});
  if (holds_tempo_values(value, Packing::none)) release.has_tempo_values = true;
}

// A chart is a release of its own values.yaml.
void ReferenceReader::add_chart(ReleaseReference release) {
  const auto file = name_of(facts_.file);
  if ((file != "Chart.yaml" && file != "requirements.yaml") || !is_in_table(release.chart.name))
    return;
  release.is_chart = true;
  release.layers.push_back({.by = By::file, .name = "values.yaml", .is_optional = true});
  facts_.releases.push_back(std::move(release));
}

bool ReferenceReader::holds_tempo_values(const Value& value, Packing packing) {
  if (!std::holds_alternative<std::string>(value.scalar)) return has_tempo_values(value);
  const auto documents = texts_.read_inside(value, packing);
  return documents && std::ranges::any_of(*documents, has_tempo_values);
}

void ReferenceReader::add_entries(const Value& object, const std::string& section) {
  const Value* data = find_member(object, section);
  if (data == nullptr) return;
  const bool is_packed = kind_ == "Secret" && section == "data";
  Layer layer = layer_below(here_, section);
  if (kind_ == "Secret")
    layer.holder = is_packed ? Layer::Holder::packed_secret : Layer::Holder::secret;
  for (const yaml::Member& member : data->members)
    facts_.entries.push_back(
        {.place = place_of(object),
         .object = kind_ + '/' + name_,
         .key = member.key,
         .layer = layer_below(layer, member.key),
         .overrides_path = overrides_path_in(member.value.source.text()),
         .has_tempo_values =
             member.key.find("values") != member.key.npos &&
             holds_tempo_values(member.value, is_packed ? Packing::base64 : Packing::none)});
}

void ReferenceReader::read_kustomization(const Value& document) {
  for (const Value& item : items_at(document, "configMapGenerator"))
    add_generated(item, "ConfigMap");
  for (const Value& item : items_at(document, "secretGenerator")) add_generated(item, "Secret");
  for (const Value& item : items_at(document, "images"))
    if (auto tag = text_at(item, "newTag"); !tag.empty())
      facts_.images.push_back({text_at(item, "name"), std::move(tag)});
}

// An item of `files` is "PATH" or "KEY=PATH".
void ReferenceReader::add_generated(const Value& generator, const std::string& kind) {
  for (const Value& item : items_at(generator, "files")) {
    const auto text = text_at(item, "");
    const auto equals = text.find('=');
    facts_.entries.push_back(
        {.place = place_of(item),
         .object = kind + '/' + text_at(generator, "name"),
         .key = equals == text.npos ? std::string(name_of(text)) : text.substr(0, equals),
         .generated_from = text.substr(equals + 1)});
  }
}

}  // namespace

bool has_tempo_values(const Value& values) {
  constexpr auto paths = std::to_array<std::string_view>(
      {"per_tenant_overrides", "global_overrides", "traces.otlp.grpc.enabled",
       "traces.otlp.http.enabled", "traces.jaeger", "storage.trace", "metricsGenerator",
       "tempoQuery", "tempo.structuredConfig", "tempo.receivers", "tempo.overrides"});
  return has_declaration(values) || names_tokens_passwords(values) ||
         std::ranges::any_of(paths,
                             [&](auto path) { return find_path(values, path) != nullptr; }) ||
         std::ranges::any_of(values.members, [](const yaml::Member& member) {
           return is_in_table(member.key) && has_tempo_values(member.value);
         });
}

std::string overrides_path_in(std::string_view config) {
  constexpr std::string_view key = "per_tenant_override_config:";
  const auto at = config.find(key);
  if (at == config.npos) return {};
  const auto before = config.substr(0, at);
  if (before.find('#', before.rfind('\n') + 1) != before.npos) return {};
  const auto rest = config.substr(at + key.size());
  return std::string(without_blanks_around(rest.substr(0, rest.find_first_of("\n#,}")), " \r\"'"));
}

void add_references(const Value& document, std::size_t number, Texts& texts, FileFacts& facts) {
  ReferenceReader(texts, facts, number).read(document);
}

}  // namespace tempo_admission::discovery
