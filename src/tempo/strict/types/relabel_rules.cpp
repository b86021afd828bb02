// Validates a rule of write_relabel_configs, like the Prometheus versions that check it at load
// time. Source: model/relabel/relabel.go of prometheus/prometheus.
#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "tempo/strict/types/block_fields.hpp"
#include "tempo/strict/types/go_texts.hpp"
#include "tempo/strict/types/own_types.hpp"
#include "tempo/strict/types/type_reader.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo::own_types {
namespace {

using yaml::GoNode;

bool is_word_character(char c) {
  return is_letter(c) || is_digit(c) || c == '_';
}

// Returns whether `text` is a classic (ASCII) Prometheus label name. It may also refer to regex
// groups as $1, $name or ${name}.
bool is_label_name_with_regex_groups(std::string_view text) {
  if (text.empty() || is_digit(text.front())) return false;
  while (!text.empty()) {
    const bool has_braces = text.starts_with("${");
    if (text.starts_with('$')) text.remove_prefix(has_braces ? 2 : 1);
    const auto word_length = std::ranges::find_if_not(text, is_word_character) - text.begin();
    text.remove_prefix(static_cast<std::size_t>(word_length));
    if (word_length == 0 || (has_braces && !text.starts_with('}'))) return false;
    if (has_braces) text.remove_prefix(1);
  }
  return true;
}

bool is_utf8_label(std::string_view text) {
  return !text.empty() && is_valid_utf8(text);
}

// The validators that one Prometheus version applies to a label name, for each relabel action.
struct LabelSyntax {
  bool (*for_replace)(std::string_view);  // also used for labelmap
  bool (*for_hashmod)(std::string_view);
  bool (*for_other_actions)(std::string_view);
};

// The fields that must keep their default values for an action.
struct ForbiddenRelabelFields {
  std::string_view action;
  std::array<std::string_view, 5> fields;
};

constexpr auto forbidden_relabel_fields = std::to_array<ForbiddenRelabelFields>({
    {"lowercase", {"replacement"}},
    {"uppercase", {"replacement"}},
    {"keepequal", {"replacement", "regex", "modulus", "separator"}},
    {"dropequal", {"replacement", "regex", "modulus", "separator"}},
    {"labeldrop", {"source_labels", "target_label", "modulus", "separator", "replacement"}},
    {"labelkeep", {"source_labels", "target_label", "modulus", "separator", "replacement"}},
});

class RelabelRule {
 public:
  explicit RelabelRule(GoNode node)
      : fields_(node),
        action_(fields_.last("action") ? go_lower_case(fields_.text("action")) : "replace") {}

  [[nodiscard]] TypeFault find_error(const LabelSyntax& syntax) const {
    if (action_.empty()) return error_at("action", "'action' is empty", "remove it to use replace");
    if (action_ == "hashmod" && !differs_from_default("modulus"))
      return error_at("modulus", "action hashmod requires a 'modulus' above 0",
                      "for example modulus: 8");
    if (auto error = find_label_error(syntax)) return error;
    const auto* const forbidden =
        std::ranges::find(forbidden_relabel_fields, action_, &ForbiddenRelabelFields::action);
    if (forbidden == forbidden_relabel_fields.end()) return std::nullopt;
    for (const auto name : forbidden->fields)
      if (!name.empty() && differs_from_default(name))
        return error_at(name, "action " + action_ + " takes no '" + std::string(name) + "'",
                        "remove it");
    return std::nullopt;
  }

 private:
  [[nodiscard]] TypeFault error_at(std::string_view name, std::string message,
                                   std::string hint) const {
    return ValueFault{fields_.place_of(name), std::move(message), std::move(hint)};
  }

  // Any explicit regex counts as different from the default, because Prometheus compares the regex
  // objects by identity.
  [[nodiscard]] bool differs_from_default(std::string_view name) const {
    const auto field = fields_.last(name);
    if (!field) return false;
    if (name == "source_labels") return !field.is_null();
    if (name == "modulus") return !field.is_null() && go_float(field.value()).value_or(1) >= 1;
    if (name == "separator") return fields_.text(name) != ";";
    if (name == "replacement") return fields_.text(name) != "$1";
    return name == "regex" || !fields_.text(name).empty();
  }

  [[nodiscard]] TypeFault find_label_error(const LabelSyntax& syntax) const {
    if (action_ == "labelmap")
      return differs_from_default("replacement")
                 ? check_label_field("replacement", syntax.for_replace)
                 : TypeFault();
    if (action_ == "replace") return check_label_field("target_label", syntax.for_replace);
    if (action_ == "hashmod") return check_label_field("target_label", syntax.for_hashmod);
    const bool has_target = action_.ends_with("case") || action_.ends_with("equal");
    return has_target ? check_label_field("target_label", syntax.for_other_actions) : TypeFault();
  }

  [[nodiscard]] TypeFault check_label_field(std::string_view field,
                                            bool (*is_valid)(std::string_view)) const {
    const auto name = fields_.text(field);
    if (is_valid(name)) return std::nullopt;
    if (!name.empty()) return unexpected(fields_.last(field), classic_label_words, "");
    return error_at(field, "action " + action_ + " requires '" + std::string(field) + "'",
                    "write the name of the label");
  }

  BlockFields fields_;
  std::string action_;
};

}  // namespace

TypeFault check_relabel_of_templates(GoNode node, TenantRegexes&) {
  return RelabelRule(node).find_error(
      {is_label_name_with_regex_groups, is_label_name, is_label_name_with_regex_groups});
}

TypeFault check_relabel_of_classic_names(GoNode node, TenantRegexes&) {
  return RelabelRule(node).find_error(
      {is_label_name_with_regex_groups, is_label_name, is_label_name});
}

TypeFault check_relabel_of_utf8_names(GoNode node, TenantRegexes&) {
  return RelabelRule(node).find_error({is_utf8_label, is_utf8_label, is_utf8_label});
}

}  // namespace tempo_admission::tempo::own_types
