#include "policy/load/rule_readers.hpp"

#include "policy/load/name_globs.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::policy {
namespace {

// The API server's bound for one object; a single value near it can never be added.
constexpr std::size_t max_value = kube::total_annotation_limit_bytes;

std::optional<InjectedValue> read_injected(const Location& location, const LoadOptions& options) {
  const Section section(location, {"fromFile"});
  const auto file_location = section.require("fromFile");
  auto file = file_location ? read_string(*file_location) : std::nullopt;
  if (!file) return std::nullopt;
  const auto fail = [&](const std::string& why) { return file_location->bad_value(why); };
  if (file->empty() || file->front() == '.' || file->find('/') != file->npos)
    return fail("must be the name of a file in the values directory, not a path");
  if (!options.read_value)
    return fail("'" + *file + "' cannot be read without a values directory (--values-dir)");
  auto value = options.read_value(*file);
  if (!value) return fail(value.error().message);
  if (value->size() > max_value) return fail("'" + *file + "' is larger than 256 KiB");
  return InjectedValue{std::move(*file), std::move(*value), options.knows_values};
}

std::optional<ValueTemplate> read_template(const Location& location) {
  const auto text = read_string(location);
  if (!text) return std::nullopt;
  if (text->size() > max_value) return location.bad_value("must be at most 256 KiB");
  auto value = parse_template(*text);
  if (!value) return location.error(code::policy_bad_template, value.error().message);
  return std::move(*value);
}

// The owner of a Service writes its annotations: what is required, he cannot opt out of.
std::vector<LabelGlobs> read_skip(const Location& location, bool is_required) {
  auto skip = read_value_globs(location, kube::check_annotation_key);
  if (!is_required) return skip;
  location.warning(code::policy_bad_value,
                   "skipWhenAnnotation has no effect with required: true or exact: true");
  return {};
}

std::vector<std::string> read_service_types(const Location& location) {
  const Words known{"ClusterIP", "NodePort", "LoadBalancer", "ExternalName"};
  std::vector<std::string> types;
  for (const auto& item : read_list(location))
    if (const auto type = read_choice(item, known)) types.emplace_back(known[*type]);
  if (location.is_empty_list()) location.bad_value("must contain at least one type");
  return types;
}

// A quoted number is a name, because a Service's port can have such a name.
PortList read_ports(const Location& location) {
  PortList ports;
  for (const Location& item : read_list(location)) {
    const bool is_number =
        item.is(yaml::NodeKind::scalar) &&
        std::holds_alternative<std::int64_t>(yaml::resolve(item.node).value_or(yaml::Null()));
    if (is_number) {
      ports.numbers.push_back(read_integer(item, 1, max_port_number).value_or(0));
    } else if (auto name = read_string(item)) {
      if (name->empty()) item.bad_value("must not be empty");
      warn_if_unmatchable(item, NameOf::port);
      ports.names.push_back(*std::move(name));
    }
  }
  return ports;
}

}  // namespace

std::vector<AnnotationRule> read_annotations(const Location& location, const LoadOptions& options) {
  std::vector<AnnotationRule> annotations;
  for (const auto& [key, key_location, value_location] : read_map(location)) {
    key_location.check(kube::check_annotation_key(key), code::policy_bad_annotation_key);
    if (value_location.is(yaml::NodeKind::mapping)) {
      if (auto value = read_injected(value_location, options))
        annotations.push_back({key, std::move(*value)});
    } else if (auto value = read_template(value_location)) {
      annotations.push_back({key, std::move(*value)});
    }
  }
  return annotations;
}

ServiceRule read_service_rule(const Location& location, const InheritedMode& inherited,
                              const LoadOptions& options) {
  ServiceRule rule;
  const Section section = read_rule(location,
                                    {"skipWhenAnnotation", "ports", "withoutPorts", "types",
                                     "headless", "required", "exact", "annotations"},
                                    inherited, rule);
  if (covers(rule.filter, kube::Operation::remove))
    section.find("operations")
        ->bad_value("must be CREATE or UPDATE: annotations cannot be added to a deleted Service");
  section.read_restriction("ports", "selects a Service with any ports", rule.ports, read_ports);
  section.read("withoutPorts", rule.without_ports, read_ports);
  section.read("types", rule.types, read_service_types);
  section.read("headless", rule.is_headless, read_bool);
  section.read("required", rule.required, read_bool);
  section.read("exact", rule.is_exact, read_bool);
  if (const auto skip = section.find("skipWhenAnnotation"))
    rule.skip_when_annotation = read_skip(*skip, rule.required || rule.is_exact);
  section.read("annotations", rule.annotations, read_annotations, options);
  if (rule.makes_demands() && rule.annotations.empty())
    section.find(rule.required ? "required" : "exact")
        ->warning(code::policy_no_effect,
                  "required and exact apply only to a rule's own annotations, and it has none",
                  "write the annotations in this rule; commonAnnotations are only added");
  return rule;
}

}  // namespace tempo_admission::policy
