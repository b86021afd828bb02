// What a rule selects, as far as an API server can tell, and the webhooks that send just that.
// Ports, types, users and versions of charts are left to the engine.
#pragma once

#include <bitset>
#include <optional>
#include <string>
#include <vector>

#include "policy/judge/text_kinds.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/webhooks/key_condition.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/chart_range.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {

inline constexpr const char* namespace_name_label = "kubernetes.io/metadata.name";

using Operations = std::bitset<kube::operation_count>;

// The objects of one resource. An empty list restricts nothing.
struct Selection {
  std::string webhook;                // the name of the webhook that sends them
  const WebhookForm* form = nullptr;  // never null
  Operations operations;
  std::vector<kube::SelectorRequirement> labels = {};  // as in_order() returns them
  Globs namespaces = {};
  Globs names = {};
  std::string chart = {};
  DataKeys keys = {};
  bool may_fail_closed = false;
  // The one of `labels` that asks for Tempo's name. The objects of `tempo_charts` meet it too.
  std::optional<kube::SelectorRequirement> name_requirement = {};
  std::vector<kube::ChartRange> tempo_charts = {};
};

// Takes the labels, namespaces, names and charts from the filter.
[[nodiscard]] Selection narrowed(Selection selection, const ObjectFilter& filter);

// "KEY OPERATOR VALUE,VALUE", which is how the chart holds a requirement.
[[nodiscard]] std::string requirement_text(const kube::SelectorRequirement& requirement);
// Sorts by requirement_text(), and removes repeats.
[[nodiscard]] std::vector<kube::SelectorRequirement> in_order(
    std::vector<kube::SelectorRequirement> requirements);

// Whether a selector can list them. Otherwise they need a match condition.
[[nodiscard]] bool are_plain_namespaces(const Globs& globs);
// Every namespace but those that are exempt by name.
[[nodiscard]] kube::LabelSelector judged_namespaces(const Model& model);

// The webhook has no operations if it would send nothing.
[[nodiscard]] Webhook webhook_for(const Model& model, const Selection& selection);

// The same webhook for the objects that do not meet this one of its requirements.
[[nodiscard]] Webhook without_the_name_label(Webhook webhook,
                                             const kube::SelectorRequirement& wanted);

// A selector cannot say "this label or that one", so the objects that only their chart identifies
// get a second webhook.
[[nodiscard]] Webhook by_chart(Webhook webhook, const kube::SelectorRequirement& wanted,
                               const std::vector<kube::ChartRange>& charts);
[[nodiscard]] std::string by_chart_name(std::string name);

}  // namespace tempo_admission::policy
