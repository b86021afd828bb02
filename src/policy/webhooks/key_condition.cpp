#include "policy/webhooks/key_condition.hpp"

#include "policy/judge/config_map_text.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t max_expression = 16U << 10;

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

std::string written(const DataKeys& keys) {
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

std::string without_spaces(std::string_view text) {
  std::string rest(text);
  std::erase_if(rest, is_blank_or_break);
  return rest;
}

}  // namespace

DataKeys data_keys_for(const std::vector<std::string>& keys) {
  const auto all = with_twins(keys);
  return {all.begin(), all.end()};
}

std::optional<std::string> key_condition(const DataKeys& keys) {
  auto expression = written(keys);
  if (expression.size() > max_expression) return std::nullopt;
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
  if (keys.empty() || !is_same_expression(written(keys), expression)) return std::nullopt;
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

MatchCondition name_condition(const std::vector<std::string>& globs) {
  std::string pattern;
  for (const std::string& glob : globs) {
    if (!pattern.empty()) pattern += '|';
    for (const char c : glob) {
      pattern += is_letter_or_digit(c) || c == '-' ? c : '.';
      if (c == '*') pattern += c;
    }
  }
  return {"has-the-name",
          "(object != null ? object : oldObject).metadata.?name.orValue('').matches('^(" + pattern +
              ")$')"};
}

bool is_same_expression(std::string_view a, std::string_view b) {
  return without_spaces(a) == without_spaces(b);
}

}  // namespace tempo_admission::policy
