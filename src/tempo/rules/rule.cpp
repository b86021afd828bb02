#include "tempo/rules/rule.hpp"

#include <cstdlib>

namespace tempo_admission::tempo {

void check_rules(const FieldSpec& spec, const Reading& reading) {
  static const auto by_order = [] {
    const auto& schema = Schema::compiled_in();
    std::vector<std::vector<void (*)(const Reading&)>> checks(schema.rows().size());
    for (const auto* rules : {&validator_rules(), &limit_rules(), &generator_rules(),
                              &filter_policy_rules(), &header_rules(), &dedicated_column_rules()})
      for (const auto& rule : *rules) {
        const auto* field = schema.find(rule.path);
        if (field == nullptr) std::abort();  // a rule for a field that no version has
        checks[field->order].push_back(rule.check);
      }
    return checks;
  }();
  for (const auto check : by_order[spec.order]) check(reading);
}

}  // namespace tempo_admission::tempo
