// The match conditions that webhooks get. They cannot fail on any object that the API server
// stores: nothing in them is dereferenced that may be null or absent, and their cost is bounded.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/chart_range.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {

using DataKeys = std::set<std::string, std::less<>>;

// The keys under which a rule for `keys` finds a file: each, and the same with ".gz".
[[nodiscard]] DataKeys data_keys_for(const std::vector<std::string>& keys);

// The new or the stored ConfigMap has one of the keys.
// nullopt: too many keys for one expression; send every ConfigMap instead.
[[nodiscard]] std::optional<std::string> key_condition(const DataKeys& keys);

// The keys of an expression that key_condition() wrote, however it was wrapped since; nullopt for
// any other expression.
[[nodiscard]] std::optional<DataKeys> keys_of_condition(std::string_view expression);

// The new or the stored object is of one of these charts, in any version.
[[nodiscard]] MatchCondition chart_condition(const std::vector<kube::ChartRange>& charts);

// The new ConfigMap has a tempo.yaml or `tempo` in its name, and is of none of these charts.
[[nodiscard]] std::vector<MatchCondition> unlabelled_conditions(
    const std::vector<kube::ChartRange>& charts);

// Compares two expressions, however they were wrapped.
[[nodiscard]] bool is_same_expression(std::string_view a, std::string_view b);

// These are true for whatever matches one of the globs, and perhaps for a few others.
[[nodiscard]] MatchCondition name_condition(const std::vector<std::string>& globs);
[[nodiscard]] MatchCondition namespace_condition(const std::vector<std::string>& globs);
// The name of a Service may be generated after its mutation, so this is also true without a name.
[[nodiscard]] MatchCondition service_name_condition(const std::vector<std::string>& globs);
// For the new or the stored object, in any version of the chart.
[[nodiscard]] MatchCondition own_chart_condition(const kube::ChartRange& chart);

// An expression for what the webhook's selectors and conditions let through, in parentheses.
// Exempt namespaces are not in it.
[[nodiscard]] std::string as_expression(const Webhook& webhook);

// The one condition of a webhook that stands for all of these.
[[nodiscard]] MatchCondition any_of_condition(const std::vector<Webhook>& webhooks);
// True if any_of_condition() has written the expression for this webhook, among others.
[[nodiscard]] bool has_alternative(std::string_view expression, const Webhook& webhook);

}  // namespace tempo_admission::policy
