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
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// The policy's rules select objects by their labels. An object without those labels still gets
// warnings if its files look like Tempo's.
bool is_in_unlabelled_object(const Finding& finding) {
  return finding.evidence.has(Evidence::unlabelled);
}

// Returns whether an unchanged file could get this warning again on every write. Other warnings do
// not repeat, because the rules omit them if the stored object has the same problem.
bool may_repeat_on_every_write(const Finding& finding) {
  const bool depends_on_tempo_version = finding.what.is_of_some_versions;
  return is_in_unlabelled_object(finding) || depends_on_tempo_version ||
         finding.what.code == code::configmap_plaintext_credential.code;
}

// Returns whether Helm may hide this denial from the user, so that it must be repeated as warnings.
//
// Helm continues after a refused update. If it then fails to create an object, it prints only that
// later error and the warnings. This happens if a new tempo.yaml or a file
// for a new version is refused: a new component is then refused too, because it would not start
// with the stored file. kubectl prints every error. tests/e2e/test_refusals_in_clients.py shows
// both.
bool may_helm_hide_denial(const Model& model, const Question& question, const Decision& decision) {
  const kube::AdmissionRequest& request = question.request;
  const bool updates_files = request.operation == kube::Operation::update &&
                             (request.is_core("ConfigMap") || request.is_core("Secret"));
  const bool is_by_kubectl =
      request.options["fieldManager"].string_or_empty().starts_with("kubectl");
  return updates_files && !is_by_kubectl &&
         (changes_tempo_yaml(model, question, decision) || changes_version_label(request));
}

// Returns whether the write changes the finding's file, or the label with Tempo's version.
bool changes_file_or_version(const kube::AdmissionRequest& request, const Finding& finding) {
  return changes_key(request, finding.key) || changes_version_label(request);
}

// Returns whether the finding applies only to some versions of Tempo, and can wait for the review
// of the workload, whose image shows the version.
bool is_deferred_to_workload_review(const Model& model, const Question& question,
                                    const Finding& finding) {
  if (!finding.what.is_of_some_versions) return false;
  // Do not wait if the ConfigMap lacks the labels that rules select by. Its workload may lack them
  // too, and is then never reviewed.
  if (is_in_unlabelled_object(finding)) return false;
  // Only findings in tempo.yaml can wait. Tempo reloads the tenants' overrides while it runs, so no
  // write of the workload follows them.
  const auto rule = std::ranges::find(model.texts, finding.rule, &TextRule::name);
  const bool is_in_tempo_yaml = rule != model.texts.end() && rule->format == TextFormat::config;
  return is_in_tempo_yaml && question.request.is_core("ConfigMap") &&
         webhook_checks_mounted_config_maps(model, question);
}

// Returns the numbers of the unchanged lines that contain a ${VARIABLE}. `key` is the file's key in
// the object's data. A line is unchanged if the stored file has the same line anywhere.
std::set<std::uint32_t> find_unchanged_variable_lines(const kube::AdmissionRequest& request,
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

// Drops the findings about a ${VARIABLE} in a line that the write does not change. The user was
// warned when the line was first stored. This concerns only findings that depend on whether Tempo
// runs with -config.expand-env.
void drop_findings_on_unchanged_variables(const kube::AdmissionRequest& request,
                                          std::vector<Finding>& findings) {
  std::map<std::string, std::set<std::uint32_t>> lines_by_key;
  std::erase_if(findings, [&](const Finding& finding) {
    const bool depends_on_expansion = finding.evidence.has(Evidence::one_reading);
    if (!depends_on_expansion) return false;
    const auto [lines, is_first] = lines_by_key.try_emplace(finding.key);
    if (is_first) lines->second = find_unchanged_variable_lines(request, finding.key);
    return lines->second.contains(finding.what.position.line);
  });
}

// Returns the findings to report as warnings. A finding that refuses the write is in the denial
// instead.
std::vector<Finding> select_findings_for_warnings(const Model& model, const Question& question,
                                                  const Decision& decision) {
  const kube::AdmissionRequest& request = question.request;
  const bool holds_files = request.is_core("ConfigMap") || request.is_core("Secret");
  std::vector<Finding> selected;
  std::ranges::copy_if(
      decision.findings, std::back_inserter(selected), [&](const Finding& finding) {
        if (denies(finding) || is_deferred_to_workload_review(model, question, finding))
          return false;
        // Warn only once, when the change is stored. After a refusal, the retry gets the warning.
        if (holds_files && may_repeat_on_every_write(finding))
          return decision.allowed && changes_file_or_version(request, finding);
        return true;
      });
  drop_findings_on_unchanged_variables(request, selected);
  return selected;
}

// Returns a warning for each loss of traces that passes because the user has confirmed it. If there
// is such a loss and tempo.yaml changes, the advice to restart the pods follows.
std::vector<std::string> build_confirmed_loss_warnings(const Policy& policy,
                                                       const Question& question,
                                                       const Decision& decision,
                                                       std::string_view object_name) {
  std::vector<std::string> warnings = confirmed_losses(decision, object_name);
  if (auto advice = restart_advice(policy, question, decision); advice && !warnings.empty())
    warnings.push_back(*std::move(advice));
  return warnings;
}

}  // namespace

// Returns the warnings about the outcome of the write, and then the warnings about its findings.
// `owners_command` is the kubectl command that confirms a refused loss of traces, or "".
std::vector<std::string> warnings_for_writer(const Policy& policy, const Question& question,
                                             const Decision& decision,
                                             const std::string& owners_command) {
  const kube::AdmissionRequest& request = question.request;
  const std::string_view name =
      request.name.empty() ? request.object.generate_name() : request.name;
  const auto format_warnings = [&](const std::vector<Finding>& findings) {
    return caller_warnings(findings, name, request.object);
  };
  // A Service holds none of Tempo's files, so its findings need no filtering.
  if (request.is_core("Service")) return format_warnings(decision.findings);

  std::vector<std::string> warnings;
  if (decision.allowed) {
    // A Helm hook may try out a change on a copy of the ConfigMap. Such a copy loses no traces.
    if (!decision.is_of_copy)
      warnings = build_confirmed_loss_warnings(policy, question, decision, name);
  } else if (may_helm_hide_denial(policy.model(), question, decision)) {
    warnings = denial_as_warnings(decision.findings, request.name, owners_command);
    if (auto advice = rollback_advice(request)) warnings.push_back(*std::move(advice));
  }
  std::ranges::move(
      format_warnings(select_findings_for_warnings(policy.model(), question, decision)),
      std::back_inserter(warnings));
  return warnings;
}

}  // namespace tempo_admission::policy
