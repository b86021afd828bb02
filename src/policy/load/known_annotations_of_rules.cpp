// Checks the annotations that a policy would add to Services. It builds a Service with just those
// annotations, and runs the checks for real Services on it.
#include "policy/load/known_annotations_of_rules.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "policy/lint/annotation_lint.hpp"
#include "policy/model/model.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/value_template.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the annotation's value if it is literal text. Returns nullopt if the value contains a
// variable or comes from a mounted file.
std::optional<std::string_view> literal_value_of(const AnnotationRule& annotation) {
  const auto* value = std::get_if<ValueTemplate>(&annotation.value);
  return value != nullptr ? value->literal() : std::nullopt;
}

// Returns the JSON of a Service with these annotations. Each value that is not literal is replaced
// by the placeholder "example".
std::string build_service_json(const std::vector<AnnotationRule>& annotations) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_object().begin_object("metadata").begin_object("annotations");
  for (const AnnotationRule& annotation : annotations)
    json.key(annotation.key).item(literal_value_of(annotation).value_or("example"));
  json.end_object().end_object().end_object();
  return out.take();
}

}  // namespace

void warn_of_known_annotations(const Model& model, const std::vector<AnnotationRule>& annotations,
                               const Location& location) {
  kube::JsonReader reader;
  const std::string json = build_service_json(annotations);
  const kube::Object service(reader.read({json}).value_or(kube::JsonValue()));
  for (AnnotationFault& problem : lint_annotations(service, /*stored=*/kube::Object())) {
    const bool is_literal =
        literal_value_of(*std::ranges::find(annotations, problem.key, &AnnotationRule::key))
            .has_value();
    const bool is_deprecated = problem.info == &code::annotation_deprecated;
    const bool has_bad_value = problem.info == &code::annotation_bad_value;
    // Templates and values from files were replaced by the placeholder "example" above. A bad value
    // is therefore a real problem only if the value is literal.
    const bool is_certain = is_deprecated || (has_bad_value && is_literal);
    if (!is_certain) continue;
    const bool is_suppressed =
        std::ranges::count(model.suppressions, problem.info->code, &Suppression::code) > 0;
    if (!is_suppressed)
      location.warning(*problem.info, std::move(problem.message), std::move(problem.hint));
  }
}

}  // namespace tempo_admission::policy
