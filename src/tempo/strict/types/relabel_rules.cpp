// A rule of write_relabel_configs, as the versions of Prometheus that check it at load do. Source:
// model/relabel/relabel.go of prometheus/prometheus.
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

// A classic label name in which $1, $name and ${name} refer to groups of the regex.
bool is_label_template(std::string_view text) {
  if (text.empty() || is_digit(text.front())) return false;
  while (!text.empty()) {
    const bool has_braces = text.starts_with("${");
    if (text.starts_with('$')) text.remove_prefix(has_braces ? 2 : 1);
    const auto word = std::ranges::find_if_not(text, is_word_character) - text.begin();
    text.remove_prefix(static_cast<std::size_t>(word));
    if (word == 0 || (has_braces && !text.starts_with('}'))) return false;
    if (has_braces) text.remove_prefix(1);
  }
  return true;
}

bool is_utf8_label(std::string_view text) {
  return !text.empty() && is_valid_utf8(text);
}

// What a version takes as the name of a label, by the action that writes the label.
struct LabelSyntax {
  bool (*of_replace)(std::string_view);  // labelmap too
  bool (*of_hashmod)(std::string_view);
  bool (*of_others)(std::string_view);
};

// What an action does not take beside its default.
struct Unwanted {
  std::string_view action;
  std::array<std::string_view, 5> fields;
};

constexpr auto unwanted_by_action = std::to_array<Unwanted>({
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

  [[nodiscard]] TypeFault fault(const LabelSyntax& syntax) const {
    if (action_.empty()) return at("action", "'action' is empty", "remove it to use replace");
    if (action_ == "hashmod" && !is_changed("modulus"))
      return at("modulus", "action hashmod requires a 'modulus' above 0", "for example modulus: 8");
    if (auto fault = label_fault(syntax)) return fault;
    const auto* const unwanted = std::ranges::find(unwanted_by_action, action_, &Unwanted::action);
    if (unwanted == unwanted_by_action.end()) return std::nullopt;
    for (const auto name : unwanted->fields)
      if (!name.empty() && is_changed(name))
        return at(name, "action " + action_ + " takes no '" + std::string(name) + "'", "remove it");
    return std::nullopt;
  }

 private:
  [[nodiscard]] TypeFault at(std::string_view name, std::string message, std::string hint) const {
    return ValueFault{fields_.place_of(name), std::move(message), std::move(hint)};
  }

  // True if the field differs from Prometheus's default. Any regex does, for it is another object.
  [[nodiscard]] bool is_changed(std::string_view name) const {
    const auto field = fields_.last(name);
    if (!field) return false;
    if (name == "source_labels") return !field.is_null();
    if (name == "modulus") return !field.is_null() && go_float(field.value()).value_or(1) >= 1;
    if (name == "separator") return fields_.text(name) != ";";
    if (name == "replacement") return fields_.text(name) != "$1";
    return name == "regex" || !fields_.text(name).empty();
  }

  [[nodiscard]] TypeFault label_fault(const LabelSyntax& syntax) const {
    if (action_ == "labelmap")
      return is_changed("replacement") ? name_fault("replacement", syntax.of_replace) : TypeFault();
    if (action_ == "replace") return name_fault("target_label", syntax.of_replace);
    if (action_ == "hashmod") return name_fault("target_label", syntax.of_hashmod);
    const bool has_target = action_.ends_with("case") || action_.ends_with("equal");
    return has_target ? name_fault("target_label", syntax.of_others) : TypeFault();
  }

  [[nodiscard]] TypeFault name_fault(std::string_view field,
                                     bool (*is_valid)(std::string_view)) const {
    const auto name = fields_.text(field);
    if (is_valid(name)) return std::nullopt;
    if (!name.empty()) return unexpected(fields_.last(field), classic_label_words, "");
    return at(field, "action " + action_ + " requires '" + std::string(field) + "'",
              "write the name of the label");
  }

  BlockFields fields_;
  std::string action_;
};

}  // namespace

TypeFault check_relabel_of_templates(GoNode node, TenantRegexes&) {
  return RelabelRule(node).fault({is_label_template, is_label_name, is_label_template});
}

TypeFault check_relabel_of_classic_names(GoNode node, TenantRegexes&) {
  return RelabelRule(node).fault({is_label_template, is_label_name, is_label_name});
}

TypeFault check_relabel_of_utf8_names(GoNode node, TenantRegexes&) {
  return RelabelRule(node).fault({is_utf8_label, is_utf8_label, is_utf8_label});
}

}  // namespace tempo_admission::tempo::own_types
