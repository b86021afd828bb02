#include "app/report/unannotated_services.hpp"

#include <algorithm>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/pending_annotations.hpp"
#include "app/report/report.hpp"
#include "app/report/table.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

using Installed = check::UsedPolicy::Installed;

// The way in which the user can get a Service annotated.
enum class AnnotationMethod : std::uint8_t {
  scan,                    // Run `scan --annotate`.
  kubectl,                 // --annotate needs to read the installed webhook, which failed.
  kubectl_without_labels,  // --annotate skips a Service that lacks Tempo's labels.
  none                     // The API server does not send the Service to the webhook.
};

// Services are listed together if they belong to the same Helm release and need the same advice.
struct ServiceGroupKey {
  std::string namespace_name;
  std::string release;
  AnnotationMethod method = AnnotationMethod::scan;
  bool is_enforced = false;  // The installed webhook would add the annotations today.

  std::strong_ordering operator<=>(const ServiceGroupKey&) const = default;
};
using Groups = std::map<ServiceGroupKey, PendingAnnotations>;

// A sentence, and the command that it introduces. The command may be empty.
struct Advice {
  std::string sentence;
  std::string command = {};
};

AnnotationMethod choose_annotation_method(const CheckResult& service, const ClusterReport& report) {
  if (service.is_unguarded) return AnnotationMethod::none;
  if (report.scan.policy.installed == Installed::unknown) return AnnotationMethod::kubectl;
  return service.lacks_tempo_labels ? AnnotationMethod::kubectl_without_labels
                                    : AnnotationMethod::scan;
}

bool is_webhook_enforcing(const ClusterReport& report, const ScanCommand& command) {
  const Installed installed = report.scan.policy.installed;
  if (installed == Installed::unknown) return command.webhook.mode == policy::Mode::enforce;
  return installed == Installed::same && report.webhook &&
         report.webhook->mode == policy::Mode::enforce;
}

Groups group_unannotated_services(const ClusterReport& report, const ScanCommand& command) {
  const auto has_enforced_rule = [](const ReportedFinding& reported) {
    return !is_fixed_by_webhook_patch(reported) || reported.finding.mode == policy::Mode::enforce;
  };
  Groups groups;
  for (const CheckResult& result : report.scan.report.results) {
    if (std::ranges::none_of(result.findings, is_fixed_by_webhook_patch)) continue;
    groups[{.namespace_name = result.namespace_name,
            .release = report.scan.references.at(result.file).release,
            .method = choose_annotation_method(result, report),
            .is_enforced = is_webhook_enforcing(report, command) &&
                           std::ranges::all_of(result.findings, has_enforced_rule)}]
        .add(result);
  }
  return groups;
}

std::string group_heading(const ServiceGroupKey& key, const PendingAnnotations& services) {
  return services.heading(key.release.empty() ? "in " + key.namespace_name
                                              : "of " + key.namespace_name + '/' + key.release);
}

std::string sentence_introducing_annotate_command(bool is_enforced) {
  return is_enforced ? "To add them, run:" : "To add them once this policy enforces, run:";
}

std::string empty_patch_command(const ServiceGroupKey& key, const PendingAnnotations& services,
                                const ScanCommand& command) {
  ShellCommand patch =
      kubectl_command_for(command.cluster).add({"-n", key.namespace_name, "patch", "service"});
  for (const std::string& name : services.names()) patch.add({name});
  return patch.add({"--type=json"}).add_assignment("--patch", "[]").text();
}

// Returns whether `scan --annotate` would annotate any of the Services today.
bool would_scan_annotate_any_service(const Groups& groups) {
  return std::ranges::any_of(groups, [](const Groups::value_type& group) {
    return group.first.method == AnnotationMethod::scan && group.first.is_enforced;
  });
}

// Returns the single `scan --annotate` command that covers all groups with AnnotationMethod::scan,
// or nullopt if there is no such group.
std::optional<Advice> advice_to_run_scan_annotate(const Groups& groups, bool annotates_today,
                                                  const ClusterReport& report) {
  const auto is_for_scan = [](const Groups::value_type& group) {
    return group.first.method == AnnotationMethod::scan;
  };
  if (std::ranges::none_of(groups, is_for_scan)) return std::nullopt;
  return Advice{sentence_introducing_annotate_command(annotates_today), report.annotate_command};
}

// Returns the advice that this group needs in addition to advice_to_run_scan_annotate(), or nullopt
// if it needs none.
std::optional<Advice> group_specific_advice(const Groups::value_type& group, bool annotates_today,
                                            const ScanCommand& command) {
  const auto& [key, services] = group;
  switch (key.method) {
    case AnnotationMethod::none:
      return Advice{"No command adds them, because the webhook's selectors leave these out."};
    case AnnotationMethod::kubectl:
      return Advice{sentence_introducing_annotate_command(key.is_enforced),
                    empty_patch_command(key, services, command)};
    case AnnotationMethod::kubectl_without_labels:
      return Advice{"--annotate skips a Service without Tempo's name or chart label. " +
                        sentence_introducing_annotate_command(key.is_enforced),
                    empty_patch_command(key, services, command)};
    case AnnotationMethod::scan:
      break;
  }
  if (key.is_enforced || !annotates_today) return std::nullopt;
  return Advice{"--annotate adds these only once this policy enforces them."};
}

void write_advice(TerminalText& text, const Advice& advice, const std::string& indent) {
  text.put(indent + advice.sentence).end_line();
  if (!advice.command.empty()) text.put(indent + "  " + advice.command).end_line();
}

// The command is an indented code block. In a fenced block, backticks in the command could end the
// block early.
std::string advice_as_markdown(const std::optional<Advice>& advice) {
  if (!advice) return {};
  return markdown_text(advice->sentence) + "\n\n" +
         (advice->command.empty() ? "" : "    " + one_terminal_line(advice->command) + "\n\n");
}

}  // namespace

std::string unannotated_services_as_text(const ClusterReport& report, const ScanCommand& command) {
  const Groups groups = group_unannotated_services(report, command);
  const bool annotates_today = would_scan_annotate_any_service(groups);
  TerminalText text(command.colour.value_or(colour_for_standard_output()));
  for (const auto& group : groups) {
    text.put(group_heading(group.first, group.second), Style::bold).put(":").end_line();
    group.second.write_groups(text);
    if (const auto advice = group_specific_advice(group, annotates_today, command))
      write_advice(text, *advice, "  ");
  }
  if (const auto advice = advice_to_run_scan_annotate(groups, annotates_today, report))
    write_advice(text, *advice, "");
  if (!groups.empty()) text.end_line();
  return text.take();
}

std::string unannotated_services_as_markdown(const ClusterReport& report,
                                             const ScanCommand& command) {
  const Groups groups = group_unannotated_services(report, command);
  const bool annotates_today = would_scan_annotate_any_service(groups);
  std::string text;
  for (const auto& group : groups) {
    text += markdown_text(group_heading(group.first, group.second)) + ":\n\n";
    text += table_as_markdown(group.second.table()) + '\n';
    text += advice_as_markdown(group_specific_advice(group, annotates_today, command));
  }
  return text + advice_as_markdown(advice_to_run_scan_annotate(groups, annotates_today, report));
}

}  // namespace tempo_admission::app
