// Describes which objects a rule of the policy selects, and builds the entries of a webhook
// configuration that make the API server send those objects. A rule can also select by ports,
// types, users and versions of charts, but this program tests those itself once it has the request.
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

using Operations = std::bitset<kube::operation_count>;

// Selects objects of one resource. An empty list or string restricts nothing.
struct Selection {
  std::string webhook;  // The name of the webhook that sends the objects.
  // The settings that all webhooks for this kind of rule share, such as the resource "configmaps".
  // Never null once the selection is built.
  const WebhookForm* form = nullptr;
  Operations operations;
  std::vector<kube::SelectorRequirement> labels = {};  // Sorted, without duplicates.
  Globs namespaces = {};
  Globs names = {};
  std::string chart = {};  // An object's label helm.sh/chart must refer to this chart.
  DataKeys keys = {};      // A ConfigMap or Secret must have one of these keys, such as tempo.yaml.
  // If this is true, the webhook gets `failurePolicy: Fail` when the user asks for --fail-closed.
  bool may_fail_closed = false;

  // If the rule is for Tempo's objects, this is a copy of the entry in `labels` that requires
  // app.kubernetes.io/name=tempo.
  std::optional<kube::SelectorRequirement> name_requirement = {};
  // An object from one of these charts counts as Tempo's even without app.kubernetes.io/name=tempo.
  std::vector<kube::ChartRange> tempo_charts = {};
};

// Returns `selection` with the labels, namespaces, names and charts of a rule's filter filled in.
[[nodiscard]] Selection narrowed(Selection selection, const ObjectFilter& filter);

// Returns "KEY OPERATOR VALUE,VALUE". This program's own Helm chart builds the same webhooks, and
// its templates write a requirement in the same way.
[[nodiscard]] std::string requirement_text(const kube::SelectorRequirement& requirement);
// Sorts the requirements by requirement_text(), and removes duplicates.
[[nodiscard]] std::vector<kube::SelectorRequirement> sorted_requirements(
    std::vector<kube::SelectorRequirement> requirements);

// Returns whether all globs are literal names, which a namespace selector can list. A glob such as
// "team-*" needs a match condition instead.
[[nodiscard]] bool are_literal_namespace_names(const Globs& globs);
// Returns a selector for every namespace but those that the policy (`model`) exempts by name.
[[nodiscard]] kube::LabelSelector judged_namespaces(const Model& model);

// Returns the webhook that sends the selected objects. It has no operations if it would send
// nothing, for example because all selected namespaces are exempt.
[[nodiscard]] Webhook webhook_for(const Model& model, const Selection& selection);

// Returns a copy of the webhook for the objects that lack app.kubernetes.io/name=tempo. It negates
// `name_requirement`, which the webhook's object selector must contain.
[[nodiscard]] Webhook without_the_name_label(Webhook webhook,
                                             const kube::SelectorRequirement& name_requirement);

// Returns a second webhook, for the objects that come from one of Tempo's `charts` but lack
// app.kubernetes.io/name=tempo. One webhook cannot select both these and the labelled objects,
// because a selector has no "or".
[[nodiscard]] Webhook by_chart(Webhook webhook, const kube::SelectorRequirement& name_requirement,
                               const std::vector<kube::ChartRange>& charts);
// Returns the name that by_chart() gives to the second webhook: "config.tempo-admission.io" becomes
// "config-by-chart.tempo-admission.io".
[[nodiscard]] std::string by_chart_name(std::string name);

}  // namespace tempo_admission::policy
