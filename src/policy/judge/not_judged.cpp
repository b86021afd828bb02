#include "tempo_admission/policy/not_judged.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "policy/judge/config_map_text.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/judge/unlabelled.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

constexpr auto file_names =
    std::to_array<std::string_view>({"overrides.yaml", "overrides.yml", "tempo.yaml", "tempo.yml"});
constexpr std::string_view tempo = "tempo";
constexpr std::string_view exempt = "the policy exempts this namespace or user";

std::string named(const std::string& rule) {
  return "rule '" + rule + "'";
}

std::string need_of(const kube::SelectorRequirement& wanted) {
  switch (wanted.op) {
    case kube::SelectorOperator::in:
      return "needs the label " + wanted.key + ": " + joined(wanted.values, " or ");
    case kube::SelectorOperator::not_in:
      return "is not for the label " + wanted.key + ": " + joined(wanted.values, " or ");
    case kube::SelectorOperator::exists:
      return "needs the label " + wanted.key;
    case kube::SelectorOperator::does_not_exist:
      break;
  }
  return "is not for the label " + wanted.key;
}

// What keeps a rule from the object, as the rest of a sentence about the rule; empty if nothing
// does.
std::string obstacle(const ObjectFilter& filter, Mode mode, const kube::AdmissionRequest& request) {
  if (mode == Mode::off) return "is off";
  if (!covers(filter, request.operation)) return "is not for this operation";
  switch (mismatch(filter, request.object, request)) {
    case Mismatch::none:
      return {};
    case Mismatch::labels:
      return need_of(*unmet_requirement(filter, request.object.labels()));
    case Mismatch::namespace_name:
      return "is for other namespaces";
    case Mismatch::name:
      return "is for other names";
    case Mismatch::chart:
      return "is for other charts, or other versions of this one";
    case Mismatch::skipped:
      break;
  }
  return "skips it for its labels (skipWhenLabel)";
}

std::string_view without_gz(std::string_view key) {
  constexpr std::string_view packed = ".gz";
  if (key.ends_with(packed)) key.remove_suffix(packed.size());
  return key;
}

// The reason of the first rule for this key, or that there is no such rule. nullopt if one judges
// it.
std::optional<std::string> why_not(const Model& model, std::string_view key,
                                   const kube::AdmissionRequest& request) {
  std::optional<std::string> why;
  if (is_exempt(model.exempt, request)) return std::string(exempt);
  Effort effort(model.text_steps);
  Readings readings(model, request.object, effort);
  for (const auto& rule : model.texts) {
    if (std::find(rule.keys.begin(), rule.keys.end(), key) == rule.keys.end()) continue;
    const auto reason =
        request.is_core("Secret") && kind_of(rule.format).secrets_webhook.name == nullptr
            ? "is for ConfigMaps, and this is a Secret"
            : obstacle(rule.filter, rule.mode, request);
    const bool is_on = rule.mode != Mode::off && covers(rule.filter, request.operation);
    if (reason.empty() || (is_on && is_unlabelled_under(model, rule, request, readings)))
      return std::nullopt;
    if (!why) why = named(rule.name) + ' ' + reason;
  }
  return why ? why : "no rule covers this key";
}

bool is_known_key(const Model& model, std::string_view key) {
  const auto has_key = [key](const TextRule& rule) { return is_one_of(key, rule.keys); };
  return is_one_of(key, file_names) || std::ranges::any_of(model.texts, has_key);
}

bool looks_like_tempos(const kube::Object& object) {
  if (object.labels().find("helm.sh/chart").value_or("").starts_with("tempo-")) return true;
  for (const auto label : {"app.kubernetes.io/name", "app.kubernetes.io/part-of", "app"})
    if (object.labels().find(label).value_or("").find(tempo) != std::string_view::npos) return true;
  return object.name().find(tempo) != std::string_view::npos ||
         object.generate_name().find(tempo) != std::string_view::npos;
}

// A file of tenants under a name of its own.
bool holds_tenants(std::string_view key, std::string_view text) {
  const bool is_yaml = key.ends_with(".yaml") || key.ends_with(".yml");
  return is_yaml && (text.starts_with("overrides:") || text.find("\noverrides:") != text.npos);
}

// Charts can keep the same files in a Secret.
bool holds_files(const kube::AdmissionRequest& request) {
  return request.sub_resource.empty() &&
         (request.is_core("ConfigMap") || request.is_core("Secret"));
}

}  // namespace

std::vector<NotJudged> not_judged(const Policy& policy, const kube::AdmissionRequest& request) {
  const Model& model = policy.model();
  std::vector<NotJudged> found;
  if (!holds_files(request) || is_of_other_product(request.object)) return found;
  const bool is_tempos = looks_like_tempos(request.object);
  for (const auto& map : {request.object.data(), request.object.binary_data()}) {
    for (const auto& [key, value] : map.entries()) {
      const auto name = without_gz(key);
      const bool is_file =
          is_known_key(model, name) || (is_tempos && holds_tenants(key, value.string_or_empty()));
      if (!is_file || holds_data_source(request.object, key)) continue;
      if (!is_tempos && is_foreign_file(value.string_or_empty(), "overrides:")) continue;
      if (auto why = why_not(model, name, request))
        found.push_back({std::string(key), *std::move(why)});
    }
  }
  return found;
}

NotJudged unguarded(const Policy& policy, const kube::AdmissionRequest& request,
                    const std::string& key) {
  NotJudged found{key, "no rule covers this key"};
  for (const auto& rule : policy.model().texts) {
    if (std::ranges::count(rule.keys, without_gz(key)) == 0) continue;
    const auto reason = obstacle(rule.filter, rule.mode, request);
    // A tempo.yaml gets its warnings without labels, too.
    if (reason.empty() || (rule.mode == Mode::warn && rule.format == TextFormat::config)) return {};
    if (!found.labels.empty()) continue;
    found.reason = named(rule.name) + ' ' + reason;
    for (const auto& wanted : rule.filter.selector.requirements)
      if (reason.starts_with("needs") && wanted.op == kube::SelectorOperator::in &&
          !matches({{wanted}}, request.object.labels()))
        found.labels += ' ' + wanted.key + '=' + wanted.values.front();
  }
  return found;
}

std::vector<std::string> judged_keys(const Policy& policy, const kube::AdmissionRequest& request) {
  std::vector<std::string> keys;
  if (!holds_files(request)) return keys;
  for (const auto& map : {request.object.data(), request.object.binary_data()})
    for (const auto& [key, value] : map.entries())
      if (!why_not(policy.model(), without_gz(key), request) &&
          !holds_data_source(request.object, key))
        keys.emplace_back(key);
  return keys;
}

}  // namespace tempo_admission::policy
