#include "check/resolve/unjudged_parts.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/creation.hpp"
#include "check/input/request_reader.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rule_for_file.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::check {
namespace {

NotJudgedObject make_not_checked_entry(const kube::AdmissionRequest& request, std::uint32_t line,
                                       const std::string& key, const std::string& reason) {
  const auto display_name = [](std::string_view name) {
    return std::string(name.starts_with(encrypted_value) ? "<encrypted>" : name);
  };
  return {.file = {},
          .line = line,
          .kind = display_name(request.kind.kind),
          .namespace_name = display_name(request.namespace_name),
          .name = display_name(name_of(request)),
          .key = key,
          .reason = reason};
}

bool has_encrypted_value(const kube::JsonValue& value) {
  if (value.string_or_empty().starts_with(encrypted_value)) return true;
  for (const auto& [key, member] : value)
    if (key != "sops" && has_encrypted_value(member)) return true;
  return false;
}

// For a ConfigMap or Secret, returns the encrypted keys that rules would check. For another kind,
// returns the whole object if it may belong to Tempo.
std::vector<NotJudgedObject> find_sops_encrypted_contents(const policy::Policy& policy,
                                                          const policy::Question& question,
                                                          std::uint32_t line) {
  const kube::AdmissionRequest& request = question.request;
  const auto object = request.object.json();
  const std::string reason = "encrypted with SOPS; check the decrypted manifest";
  std::vector<NotJudgedObject> parts;
  for (const std::string& key : policy::judged_keys(policy, question)) {
    const auto is_encrypted_in = [&](auto map) { return has_encrypted_value(object[map][key]); };
    if (is_encrypted_in("data") || is_encrypted_in("stringData") || is_encrypted_in("binaryData"))
      parts.push_back(make_not_checked_entry(request, line, key, reason));
  }
  if (request.is_core("ConfigMap") || request.is_core("Secret")) return parts;
  const bool may_belong_to_tempo = is_labelled_tempo(request.object) ||
                                   request.kind.kind.starts_with(encrypted_value) ||
                                   !policy::decide(policy, question).rules.empty();
  if (may_belong_to_tempo) parts.push_back(make_not_checked_entry(request, line, {}, reason));
  return parts;
}

std::string format_rule_suggestion(const policy::Policy& policy,
                                   const kube::AdmissionRequest& request,
                                   const policy::NotJudged& file) {
  if (!file.under_other_key) return {};
  const auto rule =
      policy::suggest_rule_for_file(policy.model(), request, file.key, *file.under_other_key);
  return rule ? rule->advice + ":\n" + rule->item : "";
}

// Returns false for objects that cannot have anything to report, so that most need not be parsed.
bool may_have_unchecked_contents(const Subject& subject) {
  const auto* creation = std::get_if<Creation>(&subject.asked);
  return creation == nullptr || is_one_of(creation->kind, {"ConfigMap", "Secret", "Service"}) ||
         is_encrypted(creation->object);
}

}  // namespace

bool is_labelled_tempo(const kube::Object& object) {
  return object.labels().find("app.kubernetes.io/name") == "tempo";
}

UncheckedContents find_unchecked_contents(const policy::Policy& policy, const CheckInput& input,
                                          const policy::Terms& terms, RequestReader& reader) {
  const Subject& subject = *input.subject;
  if (!may_have_unchecked_contents(subject)) return {};
  auto request = reader.read(subject);
  if (!request) return {};  // the error is reported later, when the object is checked
  if (!input.namespace_name.empty()) request->namespace_name = input.namespace_name;
  const policy::Question question{.request = *request, .holder = input.holder, .terms = terms};
  if (has_encrypted_value(request->object.json()))
    if (auto parts = find_sops_encrypted_contents(policy, question, subject.line); !parts.empty())
      return {.parts = std::move(parts), .is_encrypted = true};
  UncheckedContents unjudged;
  for (const policy::NotJudged& part : policy::not_judged(policy, question)) {
    unjudged.parts.push_back(make_not_checked_entry(*request, subject.line, part.key, part.reason));
    unjudged.parts.back().lacks_rule = part.lacks_rule;
    if (terms.is_stored)
      unjudged.parts.back().hint = format_rule_suggestion(policy, *request, part);
  }
  if (auto explanation = policy::explain_why_no_rule_selects(policy, question))
    unjudged.unselected = {.file = {},
                           .line = subject.line,
                           .namespace_name = std::string(request->namespace_name),
                           .name = std::string(name_of(*request)),
                           .reason = std::move(explanation->reason),
                           .hint = std::move(explanation->hint)};
  return unjudged;
}

}  // namespace tempo_admission::check
