// Describes what a rule selects, as far as an API server can tell, and builds the webhooks that
// send just that. Ports, types, users and versions of charts are tested later, in the review.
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

// Selects objects of one resource. An empty list restricts nothing.
struct Selection {
  std::string webhook;                // The webhook of this name sends the objects.
  const WebhookForm* form = nullptr;  // It is never null once the selection is built.
  Operations operations;
  std::vector<kube::SelectorRequirement> labels = {};  // They are sorted by in_order().
  Globs namespaces = {};
  Globs names = {};
  std::string chart = {};
  DataKeys keys = {};
  bool may_fail_closed = false;
  // This requirement among `labels` asks for Tempo's name. The objects of `tempo_charts` count as
  // meeting it too.
  std::optional<kube::SelectorRequirement> name_requirement = {};
  std::vector<kube::ChartRange> tempo_charts = {};
};

// Takes the labels, namespaces, names and charts from the filter.
[[nodiscard]] Selection narrowed(Selection selection, const ObjectFilter& filter);

// Returns "KEY OPERATOR VALUE,VALUE", which is how the chart holds a requirement.
[[nodiscard]] std::string requirement_text(const kube::SelectorRequirement& requirement);
// Sorts by requirement_text(), and removes repeats.
[[nodiscard]] std::vector<kube::SelectorRequirement> in_order(
    std::vector<kube::SelectorRequirement> requirements);

// Returns whether a selector can list these namespaces. Otherwise they need a match condition.
[[nodiscard]] bool are_plain_namespaces(const Globs& globs);
// Returns a selector for every namespace but those that are exempt by name.
[[nodiscard]] kube::LabelSelector judged_namespaces(const Model& model);

// The webhook has no operations if it would send nothing.
[[nodiscard]] Webhook webhook_for(const Model& model, const Selection& selection);

// Returns the same webhook for the objects that do not meet `name_requirement`, which must be one
// of its requirements.
[[nodiscard]] Webhook without_the_name_label(Webhook webhook,
                                             const kube::SelectorRequirement& name_requirement);

// A selector cannot say "this label or that one", so the objects that only their chart identifies
// get a second webhook.
[[nodiscard]] Webhook by_chart(Webhook webhook, const kube::SelectorRequirement& name_requirement,
                               const std::vector<kube::ChartRange>& charts);
[[nodiscard]] std::string by_chart_name(std::string name);

}  // namespace tempo_admission::policy
