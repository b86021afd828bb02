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
// nullopt: no keys, or too many for one expression; send every object instead.
[[nodiscard]] std::optional<std::string> key_condition(const DataKeys& keys);

// The keys of an expression that key_condition() of any release wrote, however it was wrapped
// since; nullopt for any other expression.
[[nodiscard]] std::optional<DataKeys> keys_of_condition(std::string_view expression);

// The new or the stored object is of one of these charts, in any version.
[[nodiscard]] MatchCondition chart_condition(const std::vector<kube::ChartRange>& charts);

// The new ConfigMap has a tempo.yaml or `tempo` in its name, and is of none of these charts.
[[nodiscard]] std::vector<MatchCondition> unlabelled_conditions(
    const std::vector<kube::ChartRange>& charts);

// These are true for whatever matches one of the globs, and perhaps for a few others. The name of a
// Service may be generated after its mutation, so the first is also true for one without a name.
[[nodiscard]] MatchCondition name_condition(std::string_view resource,
                                            const std::vector<std::string>& globs);
[[nodiscard]] MatchCondition namespace_condition(const std::vector<std::string>& globs);
// The new Secret holds a Helm release with one of these names, in which a dot matches only a dot.
// Its writer may also read the namespace's ConfigMaps, because a verdict reveals what is in them.
[[nodiscard]] MatchCondition release_condition(const std::vector<std::string>& globs);
// The write creates or deletes the object, or changes anything that a rule can refuse. It is false
// for an unchanged apply and for the removal of a finalizer or an owner.
[[nodiscard]] MatchCondition change_condition();
// These two are about the new or the stored object. The chart may have any version.
[[nodiscard]] MatchCondition own_chart_condition(const std::string& chart);
[[nodiscard]] std::string label_test(const std::string& key, const std::vector<std::string>& globs);

// Whether two expressions are the same, however they were wrapped, except that the first may have
// been written for more globs.
[[nodiscard]] bool includes_expression(std::string_view wider, std::string_view narrower);

}  // namespace tempo_admission::policy
