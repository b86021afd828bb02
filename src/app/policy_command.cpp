#include "app/commands.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "app/chosen_policy.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/report/table.hpp"
#include "app/webhooks/configuration.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/effects.hpp"
#include "tempo_admission/policy/exceptions.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::app {
namespace {

std::string without_optional_webhooks(const policy::Policy& policy,
                                      const RegisteredConfigurations& registered) {
  const std::vector<std::string> missing = missing_optional_webhooks(policy, registered);
  return missing.empty() ? ""
                         : ", except the objects of these webhooks, which are missing: " +
                               joined(missing, ", ");
}

int print_unsent(const policy::Policy& policy, const std::string& file,
                 const RegisteredConfigurations& registered) {
  const auto unsent = policy::unsent_requests(policy, registered.webhooks);
  for (const std::string& line : describe_by_reason(unsent))
    print_line(file + ": not everything is sent to " + line);
  if (unsent.empty())
    print_line(file + ": sends everything that the policy judges" +
               without_optional_webhooks(policy, registered));
  return unsent.empty() ? exit_ok : exit_findings;
}

// Standard output holds nothing but the policy, so that it can be redirected to a file.
int print_merged(const Result<ReadyPolicy, Lines>& compiled) {
  if (!compiled) {
    report_failure(compiled.error());
    return exit_findings;
  }
  print_warnings(compiled->warnings);
  print_text(compiled->merged);
  return exit_ok;
}

void print_effects(const policy::Policy& policy, const ReadyPolicy& ready) {
  Table rows{{"", "rule: mode", "namespaces", "effect"}};
  for (const auto& [name, mode, namespaces, action, limit] : effects_of(policy, now_in_seconds()))
    rows.push_back({"", name + ": " + std::string(to_string(mode)), namespaces, action});
  print_document(table_as_text(std::move(rows)));
  if (!ready.exempt_namespaces.empty())
    print_line("Exempt namespaces: " + joined(ready.exempt_namespaces));
  if (const Lines users = exempt_users(policy); !users.empty())
    print_line("Exempt users: " + joined(users));
}

std::string origin_of_mode(const ChosenPolicy& chosen, const ReadyPolicy& ready) {
  const auto mode = webhook_mode(chosen, ready);
  if (!mode)
    return "No rule is stricter than the webhook's --mode, which is the chart's value 'mode'.";
  if (const policy::Mode lowered = effective_mode(ready.policy); lowered < *mode)
    return "The policy in these values lowers their mode to " + std::string(to_string(lowered)) +
           ", so nothing is patched or refused.";
  return "These values set " + std::string(to_string(*mode)) + " mode" +
         (mode == policy::Mode::enforce ? "." : ", so nothing is patched or refused.");
}

void print_outage(const WebhookState& webhook) {
  constexpr std::size_t max_named = 6;
  if (webhook.called.failing_closed.empty())
    print_line("An outage of the webhook refuses nothing: all writes then pass unchecked.");
  for (const auto& [resources, names] : webhook.called.failing_closed)
    print_line("An outage of the webhook refuses the " + resources + " that are sent to " +
               first_few(names, max_named) + '.');
}

void print_unsent_rules(const policy::Policy& policy, const WebhookState& webhook) {
  for (const std::string& line : webhook.unsent.lines)
    print_line("Not everything is sent to " + line);
  if (!webhook.unsent.left_out.empty())
    print_line("Some webhooks leave out these namespaces: " + joined(webhook.unsent.left_out) +
               '.');
  const bool is_narrowed = !webhook.selectors.empty() || !webhook.unsent.left_out.empty();
  if (!webhook.unsent.is_complete)
    print_line(
        "It is not known whether the webhook is registered for all that the rules select: a "
        "webhook "
        "configuration cannot be "
        "listed.");
  else if (webhook.unsent.lines.empty())
    print_line((!is_narrowed
                    ? "The webhook is registered for all that the rules select"
                    : "Apart from that, the webhook is registered for all that the rules select") +
               without_optional_webhooks(policy, {{}, {}, webhook.called.names}) + '.');
}

void print_namespace_modes(const policy::Policy& policy) {
  if (namespace_modes(policy).empty()) return;
  const auto print_mode = [&](const std::string& names, policy::Mode ceiling) {
    print_line("  " + names + ": " +
               std::string(to_string(under_ceiling(strictest_mode(policy), ceiling))));
  };
  print_line("The mode of each namespace, by the first line that matches:");
  for (const policy::NamespaceMode& entry : namespace_modes(policy))
    print_mode(joined(entry.namespaces), entry.mode);
  print_mode("all unlisted namespaces", ceiling_of_unlisted(policy));
}

void print_what_takes_effect(const ChosenPolicy& chosen, const ReadyPolicy& ready) {
  const policy::Policy capped = as_in_webhook(chosen, ready);
  const bool has_default_mode = ready.chart && !webhook_mode(chosen, ready);
  if (has_default_mode)
    print_line(
        "These values set no mode, so the chart will only audit. The rows show what 'mode: "
        "enforce' would do.");
  print_effects(capped, ready);
  if (chosen.installed)
    std::ranges::for_each(status_lines(*chosen.installed), print_line);
  else if (!has_default_mode)
    print_line(origin_of_mode(chosen, ready));
  print_namespace_modes(capped);
  if (chosen.installed) print_outage(*chosen.installed);
  print_narrowing_selectors(chosen, ready);
  if (!chosen.installed) return;
  print_unsent_rules(ready.policy, *chosen.installed);
  print_line(probe_line(*chosen.installed));
  std::ranges::for_each(problems_of(*chosen.installed), print_line);
}

Result<ChosenPolicy> read_policy_to_validate(const PolicyValidateCommand& command) {
  auto chosen = read_chosen_policy(command.policy, {}, command.prints ? Probing::off : Probing::on);
  if (!chosen) return chosen;
  for (const std::string& file : command.later_values) {
    auto text = read_policy_text(file);
    if (!text) return tl::unexpected(text.error());
    chosen->text.later_values.push_back(*std::move(text));
  }
  return chosen;
}

std::string names_of_files(const PolicyText& text) {
  std::string names = text.name;
  for (const PolicyText& later : text.later_values) names += " + " + later.name;
  return names;
}

}  // namespace

int run(const PolicyValidateCommand& command) {
  auto chosen = read_policy_to_validate(command);
  if (!chosen) return report_failure(chosen.error());
  auto& [text, choice, installed] = *chosen;
  RegisteredConfigurations registered;
  if (!command.webhooks.empty()) {
    auto read = read_registered_webhooks(command.webhooks);
    if (!read) return report_failure(read.error());
    registered = *std::move(read);
    choice.own_namespace = registered.own_namespace;
  }
  const auto compiled = compile_policy(text, choice);
  if (command.prints) return print_merged(compiled);
  if (!compiled) {
    for (const std::string& line : compiled.error()) print_line(line);
    return exit_findings;
  }
  for (const std::string& warning : compiled->warnings) print_line("warning: " + warning);
  for (const std::string& line : policy::expired_suppressions(compiled->policy, now_in_seconds()))
    print_line("warning: " + line);
  const WebhookTarget usual{"tempo-admission", "tempo-admission", {}};
  if (const auto warning = too_large_to_apply(policy::webhooks_for(compiled->policy), usual,
                                              compiled->merged.size()))
    print_line("warning: " + *warning);
  print_line(names_of_files(text) + ": valid, " + counted(compiled->policy.rules().size(), "rule"));
  print_what_takes_effect(*chosen, *compiled);
  if (command.webhooks.empty()) return exit_ok;
  return print_unsent(compiled->policy, command.webhooks, registered);
}

int run(const PolicyPrintCommand& command) {
  const auto text = read_policy_text("preset:" + command.preset);
  if (!text) return report_failure(text.error());
  print_document(text->yaml);
  return exit_ok;
}

int run(const PolicySchemaCommand& /*command*/) {
  print_document(policy::policy_schema());
  return exit_ok;
}

}  // namespace tempo_admission::app
