#include "policy/load/rule_readers.hpp"

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/annotations.hpp"

namespace tempo_admission::policy {
namespace {

// The API server's bound for one object; a single value near it can never be added.
constexpr std::size_t max_value = kube::total_annotation_limit_bytes;

std::optional<InjectedValue> read_injected(const Location& location, const LoadOptions& options,
                                           LoadReport& report) {
  const Section section(location, {"fromFile"}, report);
  const auto file_location = section.require("fromFile");
  auto file = file_location ? read_string(*file_location, report) : std::nullopt;
  if (!file) return std::nullopt;
  const auto fail = [&](const std::string& why) {
    report.error(*file_location, code::policy_bad_value, why);
    return std::nullopt;
  };
  if (file->empty() || file->front() == '.' || file->find('/') != file->npos)
    return fail("must be the name of a file in the values directory, not a path");
  if (!options.read_value)
    return fail("'" + *file + "' cannot be read without a values directory (--values-dir)");
  auto value = options.read_value(*file);
  if (!value) return fail(value.error().message);
  if (value->size() > max_value) return fail("'" + *file + "' is larger than 256 KiB");
  return InjectedValue{std::move(*file), std::move(*value)};
}

std::optional<ValueTemplate> read_template(const Location& location, LoadReport& report) {
  const auto text = read_string(location, report);
  if (!text) return std::nullopt;
  if (text->size() > max_value) {
    report.error(location, code::policy_bad_value, "must be at most 256 KiB");
    return std::nullopt;
  }
  auto value = parse_template(*text);
  if (value) return std::move(*value);
  report.error(location, code::policy_bad_template, value.error().message);
  return std::nullopt;
}

// The owner of a Service writes its annotations: what is required, he cannot opt out of.
std::vector<LabelGlobs> read_skip(const Location& location, bool is_required, LoadReport& report) {
  auto skip = read_value_globs(location, kube::check_annotation_key, report);
  if (!is_required) return skip;
  report.warning(location, code::policy_bad_value,
                 "skipWhenAnnotation has no effect with required: true");
  return {};
}

}  // namespace

std::vector<AnnotationRule> read_annotations(const Location& location, const LoadOptions& options,
                                             LoadReport& report) {
  std::vector<AnnotationRule> annotations;
  for (const auto& [key, key_location, value_location] : read_map(location, report)) {
    if (const auto checked = kube::check_annotation_key(key); !checked)
      report.error(key_location, code::policy_bad_annotation_key, checked.error().message);
    if (value_location.node.kind() == yaml::NodeKind::mapping) {
      if (auto value = read_injected(value_location, options, report))
        annotations.push_back({key, std::move(*value)});
    } else if (auto value = read_template(value_location, report)) {
      annotations.push_back({key, std::move(*value)});
    }
  }
  return annotations;
}

ServiceRule read_service_rule(const Location& location, const InheritedMode& inherited,
                              const LoadOptions& options, LoadReport& report) {
  const Section section(
      location,
      {"name", "reason", "mode", "selector", "namespaces", "names", "chart", "operations",
       "skipWhenLabel", "skipWhenAnnotation", "ports", "withoutPorts", "required", "annotations"},
      report);
  ServiceRule rule;
  read_rule(section, inherited, {kube::Operation::create, kube::Operation::update}, rule);
  if (rule.filter.operations.test(static_cast<std::size_t>(kube::Operation::remove)))
    report.error(*section.find("operations"), code::policy_bad_value,
                 "must be CREATE or UPDATE: annotations cannot be added to a deleted Service");
  if (const auto ports = section.find("ports")) rule.ports = read_strings(*ports, report);
  if (const auto ports = section.find("withoutPorts"))
    rule.without_ports = read_strings(*ports, report);
  if (const auto required = section.find("required"))
    rule.required = read_bool(*required, report).value_or(false);
  if (const auto skip = section.find("skipWhenAnnotation"))
    rule.skip_when_annotation = read_skip(*skip, rule.required, report);
  if (const auto annotations = section.find("annotations"))
    rule.annotations = read_annotations(*annotations, options, report);
  return rule;
}

}  // namespace tempo_admission::policy
