// Filter policies, which Tempo compiles only when it uses them: one that does not compile stops the
// tenant's metrics. Source: pkg/spanfilter.
#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>

#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::array<std::string_view, 3> match_names = {"include", "include_any", "exclude"};
constexpr std::array<std::string_view, 6> span_kinds = {
    "SPAN_KIND_UNSPECIFIED", "SPAN_KIND_INTERNAL", "SPAN_KIND_SERVER",
    "SPAN_KIND_CLIENT",      "SPAN_KIND_PRODUCER", "SPAN_KIND_CONSUMER"};
constexpr std::array<std::string_view, 3> span_statuses = {"STATUS_CODE_UNSET", "STATUS_CODE_OK",
                                                           "STATUS_CODE_ERROR"};

bool is_given(GoNode node) {
  return node && !(node.kind() == NodeKind::scalar && node.is_null());
}

std::string_view text_of(GoNode node) {
  return node && node.kind() == NodeKind::scalar ? node.as_string() : std::string_view();
}

enum class MatchType : unsigned char { strict, regex };

// Of `kind` or `status`.
std::span<const std::string_view> values_of_intrinsic(std::string_view name) {
  if (name == "kind") return span_kinds;
  return span_statuses;
}

// True if the value is written for the intrinsic: "SPAN_KIND_SERVER", or as a pattern ".*SERVER".
bool suits_intrinsic(std::string_view name, std::string_view value, MatchType type) {
  return std::ranges::any_of(values_of_intrinsic(name), [&](std::string_view known) {
    const auto last_word = known.substr(known.rfind('_') + 1);
    return type == MatchType::regex ? value.find(last_word) != std::string_view::npos
                                    : value == known;
  });
}

class PolicyCheck {
 public:
  explicit PolicyCheck(const Reading& reading) : reading_(reading) {}

  void check(GoNode policy, const Path& path) const {
    bool any = false;
    for (const auto name : match_names) {
      const auto match = value_at(policy, name);
      if (!is_given(match)) continue;
      any = true;
      if (match.kind() == NodeKind::mapping) check_match(match, path.below(name));
    }
    if (!any)
      warn(policy, path, "a filter policy must include or exclude something",
           "for example {include: {match_type: strict, attributes: [{key: span.http.method, value: "
           "GET}]}}");
  }

 private:
  void warn(GoNode at, const Path& path, const std::string& message, const std::string& hint,
            std::string_view quoted_value = {}) const {
    if (has_env_reference(at)) return;
    reading_.report.add(code::overrides_filter_policy, position_of(at), path,
                        [&] { return Message{message, hint}.quoting({quoted_value}); });
  }

  void check_match(GoNode match, const Path& path) const {
    const auto type = value_at(match, "match_type");
    const bool regex = text_of(type) == "regex";
    if (!regex && text_of(type) != "strict")
      warn(type ? type : match, path.below("match_type"),
           "a filter policy's match_type must be strict or regex", "write match_type: strict");
    const auto attributes = value_at(match, "attributes");
    if (!attributes || attributes.kind() != NodeKind::sequence) return;
    const auto attributes_path = path.below("attributes");
    for (std::size_t i = 0; i < attributes.size(); ++i)
      check_attribute(attributes.item(i), regex ? MatchType::regex : MatchType::strict,
                      attributes_path.at(i));
  }

  void check_attribute(GoNode attribute, MatchType type, const Path& path) const {
    const auto key = value_at(attribute, "key");
    const auto value = value_at(attribute, "value");
    const auto name = text_of(key);
    const bool intrinsic = is_intrinsic(name);
    if (name == "span.kind" || name == "span.status")
      warn_of_attribute(key, value, type, path.below("key"));
    if (!intrinsic && !is_scoped(name))
      warn(key ? key : attribute, path.below("key"),
           "a filter policy cannot match on " + quoted_excerpt(name),
           "write span.NAME or resource.NAME, or one of kind, name and status", name);
    if (type == MatchType::regex)
      check_regex(value ? value : attribute, path.below("value"));
    else if (intrinsic)
      check_intrinsic_value(name, value ? value : attribute, path.below("value"));
  }

  // Changing only the key is safe only if the value suits it: else the policy may not compile.
  void warn_of_attribute(GoNode key, GoNode value, MatchType type, const Path& path) const {
    constexpr std::string_view scope = "span.";
    const auto name = text_of(key);
    const std::string intrinsic(name.substr(scope.size()));
    reading_.report.add(code::overrides_filter_intrinsic, position_of(key), path, [&] {
      Message words =
          Message{quoted_excerpt(name) + " is an attribute, not the " + intrinsic + " of a span",
                  "write key: " + intrinsic}
              .quoting({name});
      if (suits_intrinsic(intrinsic, text_of(value), type))
        words.fix = yaml::ScalarFix{std::string(key.source().text()), intrinsic};
      else
        words.hint += intrinsic == "kind" ? " and a value such as SPAN_KIND_SERVER"
                                          : " and a value such as STATUS_CODE_ERROR";
      return words;
    });
  }

  static bool is_intrinsic(std::string_view name) {
    if (name.starts_with("span:")) name.remove_prefix(5);
    return name == "kind" || name == "name" || name == "status";
  }

  static bool is_scoped(std::string_view name) {
    for (const std::string_view scope : {"span.", "resource."})
      if (name.starts_with(scope)) return name.size() > scope.size();
    return false;
  }

  void check_regex(GoNode value, const Path& path) const {
    if (has_env_reference(value)) return;
    const bool is_text = value.kind() == NodeKind::scalar;
    const auto fault = is_text ? reading_.report.regexes().fault_of(text_of(value))
                               : std::optional<std::string>("it must be a string");
    reading_.report.regexes().charge(*reading_.settings.yaml.effort);
    if (!fault) return;
    reading_.report.add(code::overrides_filter_regex, position_of(value), path, [&] {
      return Message{"not a valid regular expression: " + *fault,
                     "use RE2 syntax (no lookaround, no backreferences), in single quotes to keep "
                     "backslashes"};
    });
  }

  void check_intrinsic_value(std::string_view name, GoNode value, const Path& path) const {
    const auto text = text_of(value);
    if (name.ends_with("kind") && !is_one_of(text, span_kinds))
      warn(value, path, quoted_excerpt(text) + " is not a span kind",
           "write a kind such as SPAN_KIND_SERVER", text);
    if (name.ends_with("status") && !is_one_of(text, span_statuses))
      warn(value, path, quoted_excerpt(text) + " is not a span status",
           "write STATUS_CODE_UNSET, STATUS_CODE_OK or STATUS_CODE_ERROR", text);
  }

  const Reading& reading_;
};

void check_policies(const Reading& reading) {
  const PolicyCheck check(reading);
  for (std::size_t i = 0; i < reading.node.size(); ++i)
    check.check(reading.node.item(i), reading.path.at(i));
}

}  // namespace

const std::vector<FieldRule>& filter_policy_rules() {
  static const std::vector<FieldRule> rules = {
      {"metrics_generator.processor.service_graphs.filter_policies", check_policies},
      {"metrics_generator.processor.span_metrics.filter_policies", check_policies},
  };
  return rules;
}

}  // namespace tempo_admission::tempo
