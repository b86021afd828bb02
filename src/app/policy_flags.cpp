#include "app/policy_flags.hpp"

#include <CLI/App.hpp>
#include <optional>

#include "app/command.hpp"
#include "app/flag_values.hpp"

namespace tempo_admission::app {
namespace {

void add_policy_webhooks_subcommand(CLI::App& policy, std::optional<Command>& chosen_command) {
  CLI::App& sub =
      *policy.add_subcommand("webhooks", "Print the webhook configurations for a policy");
  auto& webhooks = command_of<PolicyWebhooksCommand>(sub, chosen_command);
  add_optional(sub, "--policy", "FILE", webhooks.policy.source, "A file, or preset:NAME");
  add_optional(sub, "--namespace", "NAME", webhooks.namespace_name,
               "Namespace in which the webhook runs; its objects are exempt");
  add_optional(sub, "--service", "NAME", webhooks.service, "Service that the API server calls");
  add_text(sub, "--ca-bundle", webhooks.ca_bundle, "CA certificates of the webhook, PEM")
      ->type_name("FILE");
  const auto fail_open_flag =
      add_setter(sub, "--fail-open", webhooks.no_answer, NoAnswer::fail_open,
                 "Allow objects if the webhook does not answer (the default)");
  const auto fail_closed_flag =
      add_setter(sub, "--fail-closed", webhooks.no_answer, NoAnswer::fail_closed,
                 "Refuse Tempo's files if the webhook does not answer; Services always pass");
  fail_open_flag->excludes(fail_closed_flag);
  add_switch(
      sub, "--events", [&webhooks] { webhooks.records_events = true; },
      "Declare the side effect of serve --events");
  add_webhook_output(sub, webhooks.output);
}

void add_values_dir_flag(CLI::App& sub, PolicyChoice& policy) {
  add_text(sub, "--values-dir", policy.values_dir,
           "Directory of the files that fromFile names in the policy")
      ->type_name("DIR");
}

void add_policy_test_subcommand(CLI::App& policy, std::optional<Command>& chosen_command) {
  CLI::App& sub = *policy.add_subcommand(
      "test", "Test a policy with example objects and their expected results");
  auto& test = command_of<PolicyTestCommand>(sub, chosen_command);
  sub.add_option("TESTS", test.files, "Files of tests; 'schema tests' describes them")
      ->required()
      ->type_name("");
  add_text(sub, "--policy", test.policy.source,
           "Policy file, chart values, preset:NAME, or installed for the webhook's")
      ->required()
      ->type_name("FILE");
  add_values_dir_flag(sub, test.policy);
  add_setter(sub, "--require-coverage", test.requires_coverage, true,
             "Also fail if no test covers one of your rules, limits or protections");
  add_now(sub, test.now);
}

}  // namespace

void add_policy(CLI::App& sub, std::optional<Command>& chosen_command) {
  sub.require_subcommand(1);
  const auto add = [&](auto name, auto help) -> auto& { return *sub.add_subcommand(name, help); };
  CLI::App& validate_app =
      add("validate", "Report what is wrong with a policy, and what it enforces");
  auto& validate = command_of<PolicyValidateCommand>(validate_app, chosen_command);
  validate_app
      .add_option("FILE", validate.policy.source,
                  "A policy file, chart values, preset:NAME, or installed for the webhook's")
      ->required()
      ->type_name("");
  validate_app
      .add_option("VALUES", validate.later_values,
                  "Further files of chart values, merged as Helm merges them")
      ->type_name("");
  add_values_dir_flag(validate_app, validate.policy);
  add_text(validate_app, "--webhooks", validate.webhooks,
           "Your webhook configurations; also report what the policy covers and they miss")
      ->type_name("FILE");
  validate_app
      .add_flag("--print", validate.prints, "Print the policy, merged with what it extends")
      ->envname(environment_twin("--print"))
      ->excludes("--webhooks");

  add_policy_test_subcommand(sub, chosen_command);
  add_policy_webhooks_subcommand(sub, chosen_command);
  command_of<PolicyPrintCommand>(add("default", "Print the built-in default policy"),
                                 chosen_command);
  CLI::App& preset_app = add("preset", "Print a built-in policy");
  auto& preset = command_of<PolicyPrintCommand>(preset_app, chosen_command).preset;
  preset_app.add_option("NAME", preset, "Its name: default or scrape-gossip-ring")
      ->required()
      ->type_name("");
  command_of<PolicySchemaCommand>(add("schema", "Print the JSON Schema of policy files"),
                                  chosen_command);
}

}  // namespace tempo_admission::app
