#include "policy/webhooks/key_condition.hpp"

#include <algorithm>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_expression = 16U << 10;
constexpr std::string_view pattern_opening = ".matches('^(";
constexpr std::string_view pattern_closing = ")$')";

// On DELETE `object` is null, on CREATE `oldObject` is.
std::string has_any(std::string_view object, const DataKeys& keys) {
  std::string any;
  for (const std::string_view map : {"data", "binaryData"})
    for (const auto& key : keys) {
      any += any.empty() ? "" : " ||\n  ";
      any.append("'").append(key).append("' in ").append(object).append(".?").append(map);
      any += ".orValue({})";
    }
  return "(" + std::string(object) + " != null && (\n  " + any + "))";
}

// Releases up to a05ec20c wrote this.
std::string one_test_for_each_key(const DataKeys& keys) {
  return has_any("object", keys) + " ||\n" + has_any("oldObject", keys);
}

// The digit that starts the version tells the chart tempo from tempo-vulture.
std::string is_of_charts(const std::string& object, const std::vector<kube::ChartRange>& charts) {
  std::set<std::string_view> names;
  for (const auto& range : charts) names.insert(range.chart);
  return "(" + object + " != null && " + object +
         ".metadata.?labels[?'helm.sh/chart'].orValue('')\n  .matches('^(" + joined(names, "|") +
         ")-v?[0-9]+([._]|$)'))";
}

// `dot` is the pattern for a dot in a glob.
std::string matches_one_of(const std::vector<std::string>& globs, std::string_view dot = ".") {
  std::vector<std::string> patterns;
  for (const std::string& glob : globs) {
    std::string& pattern = patterns.emplace_back();
    for (const char c : glob) {
      if (c == '.')
        pattern += dot;
      else
        pattern += is_letter_or_digit(c) || c == '-' ? c : '.';
      if (c == '*') pattern += c;
    }
  }
  return std::string(pattern_opening) + joined(patterns, "|") + std::string(pattern_closing);
}

// `test` is about the variable o.
std::string for_either_object(const std::string& test) {
  return "[object, oldObject].exists(o, o != null &&\n  " + test + ')';
}

std::string label_of(std::string_view key) {
  return "o.metadata.?labels[?'" + std::string(key) + "']";
}

// The keys and values of labels have no character that needs an escape.
std::string list_literal(const auto& values) {
  return "['" + joined(values, "', '") + "']";
}

std::string has_one_of(const DataKeys& keys) {
  return list_literal(keys) + ".exists(k, " +
         for_either_object("(k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))") + ')';
}

std::string without_spaces(std::string_view text) {
  std::string rest(text);
  std::erase_if(rest, is_blank_or_break);
  return rest;
}

bool is_same_expression(std::string_view a, std::string_view b) {
  return without_spaces(a) == without_spaces(b);
}

// An expression, apart from the alternatives of the pattern that matches_one_of() has written.
struct AroundPattern {
  std::string rest;
  std::set<std::string> alternatives = {};
};

AroundPattern split_at_pattern(std::string_view expression) {
  AroundPattern parts{without_spaces(expression)};
  const auto opening = parts.rest.find(pattern_opening);
  const auto end = parts.rest.find(pattern_closing, opening);
  if (end == std::string::npos) return parts;
  const auto start = opening + pattern_opening.size();
  for (auto at = start; at <= end;) {
    const auto bar = std::min(parts.rest.find('|', at), end);
    parts.alternatives.insert(parts.rest.substr(at, bar - at));
    at = bar + 1;
  }
  parts.rest.erase(start, end - start);
  return parts;
}

}  // namespace

DataKeys data_keys_for(const std::vector<std::string>& keys) {
  const auto all = with_twins(keys);
  return {all.begin(), all.end()};
}

std::optional<std::string> key_condition(const DataKeys& keys) {
  auto expression = has_one_of(keys);
  if (keys.empty() || expression.size() > max_expression) return std::nullopt;
  return expression;
}

std::optional<DataKeys> keys_of_condition(std::string_view expression) {
  if (expression.size() > 2 * max_expression) return std::nullopt;
  DataKeys keys;
  auto rest = expression;
  while (true) {
    const auto open = rest.find('\'');
    if (open == rest.npos) break;
    const auto close = rest.find('\'', open + 1);
    if (close == rest.npos) return std::nullopt;
    keys.emplace(rest.substr(open + 1, close - open - 1));
    rest.remove_prefix(close + 1);
  }
  if (keys.empty() || (!is_same_expression(has_one_of(keys), expression) &&
                       !is_same_expression(one_test_for_each_key(keys), expression)))
    return std::nullopt;
  return keys;
}

MatchCondition chart_condition(const std::vector<kube::ChartRange>& charts) {
  return {"is-of-a-tempo-chart",
          is_of_charts("object", charts) + " ||\n" + is_of_charts("oldObject", charts)};
}

std::vector<MatchCondition> unlabelled_conditions(const std::vector<kube::ChartRange>& charts) {
  std::vector<MatchCondition> conditions{
      {"may-be-tempos",
       "(object != null && object.metadata.?name.orValue('').contains('tempo')) ||\n" +
           has_any("object", data_keys_for({"tempo.yaml"}))}};
  if (!charts.empty())
    conditions.push_back({"is-of-no-tempo-chart", "!" + is_of_charts("object", charts)});
  return conditions;
}

MatchCondition name_condition(std::string_view resource, const std::vector<std::string>& globs) {
  const std::string has_no_name =
      resource == "services" ? "object.metadata.?name.orValue('') == '' ||\n" : "";
  return {"has-the-name", has_no_name +
                              "(object != null ? object : oldObject).metadata.?name.orValue('')" +
                              matches_one_of(globs)};
}

MatchCondition namespace_condition(const std::vector<std::string>& globs) {
  return {"is-in-the-namespace", "request.namespace" + matches_one_of(globs)};
}

// The API server evaluates every condition of a webhook. Only `&&` spares it the authorization of
// unrelated releases.
MatchCondition release_condition(const std::vector<std::string>& globs) {
  return {"is-a-listed-release",
          "object.metadata.?labels[?'name'].orValue('')" + matches_one_of(globs, "[.]") +
              " &&\nauthorizer.group('').resource('configmaps').namespace(request.namespace)"
              ".check('get').allowed()"};
}

MatchCondition change_condition() {
  return {"changes-the-object",
          "object == null || oldObject == null ||\n"
          "object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||\n"
          "object.?immutable != oldObject.?immutable ||\n"
          "object.metadata.?labels != oldObject.metadata.?labels ||\n"
          "object.metadata.?annotations != oldObject.metadata.?annotations ||\n"
          "object.metadata.?ownerReferences.orValue([]).exists(r,\n"
          "  !(r in oldObject.metadata.?ownerReferences.orValue([])))"};
}

MatchCondition own_chart_condition(const std::string& chart) {
  return {"is-of-the-chart", for_either_object(label_of(helm_chart_label) + ".orValue('')" +
                                               matches_one_of({chart + "-*"}))};
}

std::string label_test(const std::string& key, const std::vector<std::string>& globs) {
  return for_either_object(label_of(key) + ".hasValue() && " + label_of(key) + ".value()" +
                           matches_one_of(globs));
}

bool includes_expression(std::string_view wider, std::string_view narrower) {
  const AroundPattern all = split_at_pattern(wider);
  const AroundPattern some = split_at_pattern(narrower);
  return all.rest == some.rest && std::ranges::includes(all.alternatives, some.alternatives);
}

}  // namespace tempo_admission::policy
