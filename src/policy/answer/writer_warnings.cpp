// This file chooses the warnings that kubectl or Helm prints to the writer of an object. To keep
// them few, it leaves out a warning that the writer got for an earlier write, or will get when
// Tempo's workload is written.
#include "policy/answer/writer_warnings.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/answer/answer.hpp"
#include "policy/answer/refusal_note.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the finding is worth a warning only when its file changes. For most findings, the
// policy's rules already leave out what the stored object has too. These three kinds could
// otherwise come back on every write.
bool warns_once_per_file(const Finding& finding) {
  const bool is_selected_by_no_rule = finding.evidence.has(Evidence::unlabelled);
  const bool depends_on_tempo_version = finding.what.is_of_some_versions;
  return is_selected_by_no_rule || depends_on_tempo_version ||
         finding.what.code == code::configmap_plaintext_credential.code;
}

// Returns whether the write is allowed, and changes the finding's file or Tempo's version label.
bool stores_a_new_file(const kube::AdmissionRequest& request, const Decision& decision,
                       const Finding& finding) {
  const auto version_of = [](const kube::Object& object) {
    return object.labels().find(kube::version_label);
  };
  return decision.allowed && (changes_key(request, finding.key) ||
                              version_of(request.object) != version_of(request.old_object));
}

// A finding in tempo.yaml may hold only for some versions of Tempo. Returns whether it can wait for
// the review of the workload, whose image tells the version. Findings in the overrides cannot wait,
// because Tempo reloads that file without a rollout.
bool is_left_to_workload(const Model& model, const Question& question, const Finding& finding) {
  const auto rule = std::ranges::find(model.texts, finding.rule, &TextRule::name);
  return finding.what.is_of_some_versions && !finding.evidence.has(Evidence::unlabelled) &&
         rule != model.texts.end() && rule->format == TextFormat::config &&
         question.request.is_core("ConfigMap") && reviews_mounted_files(model, question);
}

// Returns the numbers of the unchanged lines that contain a ${VARIABLE}. `key` names the file in
// the object's data. A line is unchanged if the stored file has the same text anywhere.
std::set<std::uint32_t> unchanged_variables(const kube::AdmissionRequest& request,
                                            const std::string& key) {
  const auto has_variable = [](std::string_view line) { return line.find("${") != line.npos; };
  std::multiset<std::string_view> stored_lines;
  for (auto text = request.old_object.data().find(key).value_or(""); !text.empty();)
    if (const std::string_view line = take_line(text); has_variable(line))
      stored_lines.insert(line);
  std::set<std::uint32_t> line_numbers;
  auto text = request.object.data().find(key).value_or("");
  for (std::uint32_t number = 1; !text.empty() && !stored_lines.empty(); ++number)
    if (const std::string_view line = take_line(text);
        has_variable(line) && stored_lines.extract(line))
      line_numbers.insert(number);
  return line_numbers;
}

// Tempo expands variables only with the flag -config.expand-env, so some findings depend on that
// flag. This drops such a finding if its line has a variable and is unchanged. The writer was
// warned when the line was first stored.
void drop_unchanged_variables(const kube::AdmissionRequest& request,
                              std::vector<Finding>& findings) {
  std::map<std::string, std::set<std::uint32_t>> lines_by_key;
  std::erase_if(findings, [&](const Finding& finding) {
    const bool depends_on_expansion = finding.evidence.has(Evidence::one_reading);
    if (!depends_on_expansion) return false;
    const auto [lines, is_first] = lines_by_key.try_emplace(finding.key);
    if (is_first) lines->second = unchanged_variables(request, finding.key);
    return lines->second.contains(finding.what.position.line);
  });
}

// Returns the findings to warn of. A finding that refuses the write is in the denial instead.
std::vector<Finding> worth_a_warning(const Model& model, const Question& question,
                                     const Decision& decision) {
  const kube::AdmissionRequest& request = question.request;
  const bool holds_files = request.is_core("ConfigMap") || request.is_core("Secret");
  std::vector<Finding> kept;
  std::ranges::copy_if(decision.findings, std::back_inserter(kept), [&](const Finding& finding) {
    const bool is_repeat = holds_files && warns_once_per_file(finding) &&
                           !stores_a_new_file(request, decision, finding);
    return !denies(finding) && !is_repeat && !is_left_to_workload(model, question, finding);
  });
  drop_unchanged_variables(request, kept);
  return kept;
}

// Returns a warning for each loss of traces that passes because the user has confirmed it. If there
// is such a loss and tempo.yaml changes, the advice to restart the pods follows.
std::vector<std::string> warnings_of_confirmed_losses(const Policy& policy,
                                                      const Question& question,
                                                      const Decision& decision,
                                                      std::string_view object_name) {
  std::vector<std::string> warnings = confirmed_losses(decision, object_name);
  if (auto advice = restart_advice(policy, question, decision); advice && !warnings.empty())
    warnings.push_back(*std::move(advice));
  return warnings;
}

}  // namespace

// Returns the warnings about the outcome of the write, and then the warnings about its findings. If
// the write is refused for losing traces, `owners_command` may have a kubectl command. The
// namespace's owners run that command to confirm the loss as intended.
std::vector<std::string> warnings_for_writer(const Policy& policy, const Question& question,
                                             const Decision& decision,
                                             const std::string& owners_command) {
  const kube::AdmissionRequest& request = question.request;
  const std::string_view name =
      request.name.empty() ? request.object.generate_name() : request.name;
  if (request.is_core("Service")) return caller_warnings(decision.findings, name);
  std::vector<std::string> warnings;
  if (decision.allowed) {
    // A Helm hook may try out a change on a copy of the ConfigMap. Such a copy loses no traces.
    if (!decision.is_of_copy)
      warnings = warnings_of_confirmed_losses(policy, question, decision, name);
  } else if (policy.model().has_strict_updates) {
    // Under the policy's `strictUpdates`, a refused ConfigMap may get its workloads refused too.
    // Helm may print only the last denial, but prints every warning. So the denial is repeated as a
    // warning.
    warnings = denial_as_warnings(decision.findings, request.name, owners_command);
  }
  std::ranges::move(caller_warnings(worth_a_warning(policy.model(), question, decision), name),
                    std::back_inserter(warnings));
  return warnings;
}

}  // namespace tempo_admission::policy
