// Finds Helm releases and chart sources in one document, using the table of each tool's keys in
// tools.hpp.
#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "discovery/tools/application_set.hpp"
#include "discovery/tools/tools.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

using By = ValuesLayerReference::By;

// Like find_path(), but returns null for an empty path, which marks an unused field of a schema.
const Value* find_optional_path(const Value& mapping, std::string_view path) {
  return path.empty() ? nullptr : find_path(mapping, path);
}

// Returns the schema of the tool that declares a release in `mapping`, or null. `helm.values` alone
// identifies Argo CD, because a patch for an Application may contain nothing else.
const ReleaseSchema* find_release_schema(const Value& mapping, std::string_view parent,
                                         std::string_view kind) {
  if (kind.starts_with("Application") && find_path(mapping, "helm.values") != nullptr)
    return release_schemas.data();
  if (parent == "HelmChartConfig") parent = "HelmChart";
  const auto found = std::ranges::find_if(release_schemas, [&](const ReleaseSchema& schema) {
    const auto has_key = [&](std::string_view key) {
      return find_optional_path(mapping, key) != nullptr;
    };
    return (!parent.empty() && schema.parent == parent) ||
           std::ranges::any_of(schema.identifying_keys, has_key);
  });
  return found == release_schemas.end() ? nullptr : &*found;
}

std::string list_known_keys(const ReleaseSchema& schema) {
  std::string keys = joined(
      std::array{schema.harmless_keys, schema.chart, schema.version, schema.repository}, " ");
  for (const ValuesLayerKey& key : schema.layers) (keys += ' ') += key.path;
  return keys;
}

ValuesLayerReference make_values_file_reference(std::string name, ValuesSourceKind key_content) {
  if (key_content != ValuesSourceKind::chart_files) return {By::file, std::move(name)};
  if (name.starts_with('$')) return {By::repository_file, name.substr(name.find('/') + 1)};
  const bool is_default_values_file = name == "values.yaml";
  return {name.starts_with('/') ? By::repository_file : By::chart_file,
          std::move(name),
          {},
          is_default_values_file};
}

// Builds the layer for an item of Flux's `valuesFrom`. With `targetPath`, Flux sets a single value
// as --set does.
ValuesLayerReference parse_values_from_item(const Value& item) {
  return {.by = By::entry,
          .name = text_at(item, "kind") + '/' + text_at(item, "name") + '/' +
                  text_at_or(item, "valuesKey", "values.yaml"),
          .layer = {.address = {},
                    .parameter = text_at(item, "targetPath"),
                    .typing = Layer::Typing::infer_unless_quoted}};
}

Layer::Typing helm_parameter_typing_of(const Value& value, ValuesSourceKind key_content) {
  const bool is_text = std::holds_alternative<std::string>(value.scalar) &&
                       !is_listed(text_at(value, ""), "true false null");
  const bool is_string = key_content == ValuesSourceKind::strings ||
                         (key_content == ValuesSourceKind::typed && is_text);
  return is_string ? Layer::Typing::string : Layer::Typing::infer;
}

class HelmReleaseFinder {
 public:
  HelmReleaseFinder(const Object& object, Documents& documents, Declarations& declared)
      : object_(object),
        documents_(documents),
        declared_(declared),
        current_address_(object.address) {}

  void read() {
    const Value& value = *object_.tree;
    if (text_at(value, "apiVersion").starts_with("source.toolkit.fluxcd.io/")) {
      if (is_listed(object_.kind, "OCIRepository HelmChart HelmRepository"))
        declared_.sources.push_back(
            {object_.origin, object_.kind + '/' + object_.name, read_flux_source(value)});
      return;
    }
    // Recognizes a local copy of one of Tempo's charts. The description is checked, because other
    // charts may have the same name.
    if (text_at(value, "name") == helm::tenants_chart ||
        is_one_of(text_at(value, "description"),
                  {"Grafana Tempo Single Binary Mode", "Grafana Tempo in MicroService mode"}))
      add_chart({.tool = Tool::chart,
                 .origin = origin_of(value),
                 .name = text_at(value, "name"),
                 .chart = {text_at(value, "name"), text_at(value, "version")}});
    visit(value, {});
  }

 private:
  [[nodiscard]] Origin origin_of(const Value& value) const {
    Origin origin = object_.origin;
    if (Place place = documents_.place(value);
        place.file == origin.place.file && !object_.is_application_set_element)
      origin.place.line = place.line;
    return origin;
  }
  // Returns the text at `path`, with Flux's variables expanded.
  [[nodiscard]] std::string expanded_text_at(const Value& mapping, std::string_view path) const {
    auto text = path.empty() ? "" : text_at(mapping, path);
    return object_.origin.variables ? expand(text, *object_.origin.variables).text : text;
  }

  // Reads the chart of one of Flux's sources, which is an object or the `chart` of a HelmRelease.
  [[nodiscard]] helm::ChartVersion read_flux_source(const Value& source) const {
    const auto address = expanded_text_at(source, "spec.url");
    const auto version =
        expanded_text_at(source, find_path(source, "spec.version")      ? "spec.version"
                                 : find_path(source, "spec.ref.semver") ? "spec.ref.semver"
                                 : find_path(source, "spec.ref.tag")    ? "spec.ref.tag"
                                                                        : "spec.ref.digest");
    return {text_at_or(source, "spec.chart", address), version, address};
  }

  void visit(const Value& value, std::string_view parent) {
    const auto descend = [this](const Value& inner, const std::string& key, std::string_view list) {
      if (inner.kind == NodeKind::scalar) return;
      current_address_.steps.push_back({key});
      visit(inner, list);
      current_address_.steps.pop_back();
    };
    for (std::size_t i = 0; i < value.items.size(); ++i)
      descend(value.items[i], std::to_string(i), parent);
    if (value.members.empty()) return;
    const ReleaseSchema* schema = find_release_schema(value, parent, object_.kind);
    if (schema != nullptr) add_release(value, *schema);
    const auto kind = text_at(value, "kind");
    const std::string no_name;
    for (const Member& member : value.members) {
      // Skips keys that could be mistaken for a release: a label may be named `chart`, and a
      // release's `chart` block has a nested `chart` key.
      if (is_one_of(member.key, {"labels", "matchLabels"}) ||
          (schema != nullptr && member.key == "chart"))
        continue;
      const bool is_list = member.value.kind == NodeKind::sequence;
      descend(member.value, member.key,
              is_list                ? member.key
              : member.key == "spec" ? kind
                                     : no_name);
    }
  }

  // Reads the release's chart, which may also be a directory, or be specified by another object.
  void read_chart(const Value& mapping, const ReleaseSchema& schema,
                  ReleaseReference& release) const {
    const auto name = expanded_text_at(mapping, schema.chart);
    release.chart = {{},
                     expanded_text_at(mapping, schema.version),
                     expanded_text_at(mapping, schema.repository)};
    release.directory = name.find('/') == name.npos ? text_at(mapping, "chartPath") : name;
    set_chart_name(name, release);
    if (has_any_path(mapping, {"chart.spec.url", "chart.spec.ref"}))
      release.chart = read_flux_source(*find_member(mapping, "chart"));
    for (const Value& alias : items_at(*object_.tree, "repositories"))
      if (name.starts_with(text_at(alias, "name") + '/'))
        release.chart.address_of_alias = text_at(alias, "url");
    const auto reference = [&](const std::string& key, const std::string& kind) {
      const auto object = text_at(mapping, key + ".name");
      return object.empty() ? "" : text_at_or(mapping, key + ".kind", kind) + '/' + object;
    };
    release.source = reference("chartRef", "OCIRepository");
    release.repository = reference("chart.spec.sourceRef", "HelmRepository");
    release.source_namespace =
        text_at(mapping, "chartRef.namespace") + text_at(mapping, "chart.spec.sourceRef.namespace");
    const auto address = text_at(mapping, "repoURL");
    if (!name.empty() || address.empty()) return;
    if (address.starts_with("oci://")) return set_chart_name(address, release);
    release.chart = {};  // a Git revision is not a chart version
    release.source = address + '/';
    release.directory = text_at(mapping, "path");
  }

  void add_all_layers(const Value& mapping, const ReleaseSchema& schema,
                      ReleaseReference& release) {
    for (const ValuesLayerKey& key : schema.layers) {
      const Value* value = find_optional_path(mapping, key.path);
      if (value == nullptr || find_optional_path(mapping, key.superseded_by) != nullptr) continue;
      Address address = current_address_;
      for (const auto step : names_in_path(key.path)) address.steps.push_back({std::string(step)});
      add_layers(*value, key.key_content, address, release);
    }
    const bool is_literal = text_at(mapping, "disablePreProcess") == "true";  // This is Fleet's.
    for (ValuesLayerReference& reference : release.layers)
      reference.layer.variables =
          variables_for_layer(reference, is_literal ? Substitution::nothing : schema.substitution);
  }

  // Records each unknown key of the release as a reason why it is only partly known. In an
  // ApplicationSet's list element, unknown keys are just inputs for the template. They are
  // therefore reported once, with the most severe `GapKind` among them.
  void report_unsupported_release_keys(const Value& mapping, const ReleaseSchema& schema,
                                       Origin& origin) const {
    const auto& steps = current_address_.steps;
    const bool is_application_set_element = object_.kind == "ApplicationSet" && steps.size() > 1 &&
                                            steps[steps.size() - 2].key == "elements";
    std::vector<Gap> gaps;
    report_unsupported_keys(mapping, list_known_keys(schema), documents_, gaps,
                            is_application_set_element ? GapKind::values : GapKind::assumed);
    if (!is_application_set_element || gaps.empty()) return append(origin.gaps, gaps);
    origin.gaps.push_back(
        {documents_.place(mapping),
         "the ApplicationSet's template is not evaluated for this element, and may change Tempo's "
         "settings",
         std::ranges::max_element(gaps, {}, &Gap::kind)->kind});
  }

  // A HelmChartConfig has a default too. From helm-controller 0.16.12 to 0.17.11, the API server
  // fills it in, and it then overrides the HelmChart's setting.
  [[nodiscard]] std::string k3s_failure_policy_of(const Value& spec) const {
    if (!text_at(*object_.tree, "apiVersion").starts_with("helm.cattle.io/")) return {};
    const bool has_default = object_.kind == "HelmChartConfig" || !text_at(spec, "chart").empty();
    return text_at_or(spec, "failurePolicy", has_default ? "reinstall" : "");
  }

  void add_release(const Value& mapping, const ReleaseSchema& schema) {
    if (text_at(mapping, "installed") == "false") return;
    ReleaseReference release{.tool = schema.tool,
                             .origin = origin_of(mapping),
                             .name = text_at_or(mapping, "name", object_.name)};
    read_chart(mapping, schema, release);
    release.release_name =
        text_at_or(mapping, "helm.releaseName", expanded_text_at(mapping, "releaseName"));
    release.target_namespace =
        expanded_text_at(mapping, "targetNamespace") + expanded_text_at(mapping, "namespace") +
        expanded_text_at(*object_.tree, object_.is_application_set_element
                                            ? "spec.template.spec.destination.namespace"
                                            : "spec.destination.namespace");
    if (schema.tool == Tool::k3s) release.failure_policy = k3s_failure_policy_of(mapping);
    report_unsupported_release_keys(mapping, schema, release.origin);
    for (const auto& [path, word] : schema.outer_settings)
      if (const Value* setting = find_optional_path(*object_.tree, path);
          setting && mentions(*setting, {word}))
        release.origin.gaps.push_back(make_unsupported_key_gap(documents_.place(*setting), path));
    if (schema.tool == Tool::umbrella_chart) {
      release.subchart = text_at_or(mapping, "alias", release.name);
      release.condition = text_at(mapping, "condition");
      return add_chart(std::move(release));
    }
    add_all_layers(mapping, schema, release);
    if (schema.tool != Tool::helm || !release.layers.empty() ||
        (installs_tempo(release.chart.name) && !release.chart.version.empty()))
      declared_.releases.push_back(std::move(release));
  }

  [[nodiscard]] std::shared_ptr<const Variables> variables_for_layer(
      const ValuesLayerReference& layer, Substitution substitution) const {
    const bool is_inline = layer.by == By::content;
    Variables variables;
    if (substitution == Substitution::references) variables.template_markers.emplace_back("ref+");
    if (is_inline && (substitution == Substitution::references ||
                      substitution == Substitution::templates || object_.kind == "ApplicationSet"))
      variables.template_markers.emplace_back("{{");
    variables.has_bare_names =
        substitution == Substitution::environment && !layer.layer.parameter.empty();
    variables.has_braces = variables.has_bare_names || substitution == Substitution::braces;
    if (variables.template_markers.empty() && !variables.has_braces)
      return object_.origin.variables;
    return std::make_shared<const Variables>(std::move(variables));
  }

  // Builds the layer for a --set parameter. The layer normally refers to the value by `address`. In
  // an ApplicationSet, `address` may lead only to a placeholder such as {{retention}}, so the layer
  // stores the substituted value instead.
  [[nodiscard]] Layer make_set_parameter_layer(const Value& value, ValuesSourceKind key_content,
                                               const Address& address,
                                               const std::string& name) const {
    Layer layer{.address = address,
                .parameter = name,
                .typing = helm_parameter_typing_of(value, key_content)};
    if (!object_.is_application_set_element || value.source) return layer;
    layer.address = {object_.origin.place.file};
    layer.text = text_at(value, "");
    layer.line = object_.origin.place.line;
    return layer;
  }

  void add_parameters(const Value& value, ValuesSourceKind key_content, const Address& address,
                      const std::string& name, ReleaseReference& release) {
    if (!name.empty() && value.kind != NodeKind::mapping)
      return release.layers.push_back(
          {.layer = make_set_parameter_layer(value, key_content, address, name)});
    for (const Member& member : value.members)
      add_parameters(member.value, key_content, address.child(member.key),
                     name.empty() ? member.key : name + '.' + member.key, release);
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      const Value& item = value.items[i];
      std::vector<Gap> gaps;
      report_unsupported_keys(item, "name value forceString", documents_, gaps, GapKind::values);
      for (Gap& gap : gaps) gap.only_value = value_path_of_parameter(text_at(item, "name"));
      append(release.origin.gaps, gaps);
      const Value* item_value = find_member(item, "value");
      if (item_value == nullptr || text_at(item, "name").empty()) continue;
      add_parameters(
          *item_value,
          text_at(item, "forceString") == "true" ? ValuesSourceKind::strings : key_content,
          address.child(std::to_string(i)).child("value"), text_at(item, "name"), release);
    }
  }

  void add_layers(const Value& value, ValuesSourceKind key_content, const Address& address,
                  ReleaseReference& release) {
    if (key_content >= ValuesSourceKind::parameters)
      return add_parameters(value, key_content, address, {}, release);
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      const Value& item = value.items[i];
      if (key_content == ValuesSourceKind::objects)
        release.layers.push_back(parse_values_from_item(item));
      else if (const auto name = text_at(item, ""); !name.empty() && name.find('\n') == name.npos)
        release.layers.push_back(make_values_file_reference(name, key_content));
      else
        add_layers(item, key_content, address.child(std::to_string(i)), release);
    }
    if (value.kind == NodeKind::sequence || is_null(value)) return;
    if (key_content > ValuesSourceKind::patch)
      return release.layers.push_back(make_values_file_reference(text_at(value, ""), key_content));
    release.layers.push_back(
        {.layer = {.address = address, .is_patch = key_content == ValuesSourceKind::patch}});
    if (contains_tempo_values(value, Packing::none, documents_)) release.has_tempo_values = true;
  }

  // Records a chart or dependency from Chart.yaml as a release whose only layer is values.yaml.
  // Records only charts that install Tempo, and dependencies in a local directory, whose contents
  // are not known yet.
  void add_chart(ReleaseReference release) {
    const std::string& repository = release.chart.repository;
    if (!is_listed(name_of(object_.origin.place.file), "Chart.yaml requirements.yaml")) return;
    if (release.tool != Tool::chart && (repository.empty() || repository.starts_with("file://")))
      release.directory = repository.empty() ? "charts/" + release.name : repository.substr(7);
    else if (!installs_tempo(release.chart.name))
      return;
    release.is_chart = true;
    release.layers.push_back({.by = By::file, .name = "values.yaml", .is_optional = true});
    declared_.releases.push_back(std::move(release));
  }

  const Object& object_;
  Documents& documents_;
  Declarations& declared_;
  Address current_address_;
};

}  // namespace

bool has_tempo_values(const Value& values) {
  const auto has_path = [&](std::string_view path) { return has_any_path(values, {path}); };
  const auto is_tempo_subchart = [](const yaml::Member& member) {
    return installs_tempo(member.key) && has_tempo_values(member.value);
  };
  return helm::has_declaration(values) || helm::names_tokens_passwords(values) ||
         std::ranges::any_of(tempo_only_value_paths, has_path) ||
         std::ranges::any_of(values.members, is_tempo_subchart);
}

bool contains_tempo_values(const Value& value, Packing packing, Documents& documents) {
  if (!std::holds_alternative<std::string>(value.scalar)) return has_tempo_values(value);
  const Documents::Parsed& inner = documents.parse_embedded(value, packing);
  return inner && std::ranges::any_of(*inner, has_tempo_values);
}

bool installs_tempo(std::string_view chart) {
  return helm::is_in_table(helm::base_name(chart)) || helm::base_name(chart) == "lgtm-distributed";
}

void set_chart_name(const std::string& name, ReleaseReference& release) {
  const auto tag =
      name.starts_with("oci://") ? name.find_first_of(":@", name.rfind('/')) : name.npos;
  if (tag != name.npos)
    release.chart.version = name.substr(tag + 1, name.find('@', tag + 1) - tag - 1);
  if (name.starts_with('.') && !name.ends_with(".tgz"))
    release.directory = name;
  else
    release.chart.name = name.substr(0, tag);
  if (!name.empty() && !release.chart.repository.empty() && !name.starts_with('.'))
    release.directory.clear();
}

void add_releases_and_chart_sources(const Object& object, Documents& documents,
                                    Declarations& declared) {
  const std::vector<Object> applications = expand_application_set(object, documents);
  if (applications.empty()) HelmReleaseFinder(object, documents, declared).read();
  for (const Object& application : applications)
    HelmReleaseFinder(application, documents, declared).read();
}

}  // namespace tempo_admission::discovery
