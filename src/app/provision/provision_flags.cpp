#include "app/provision/provision_flags.hpp"

#include <chrono>
#include <memory>
#include <optional>

#include "app/command.hpp"
#include "app/flag_values.hpp"
#include "app/manual/help.hpp"
#include "tempo_admission/provision/dependencies.hpp"

namespace tempo_admission::app {
namespace {

void add_backend_flags(CLI::App& sub, ProvisionCommand& command) {
  using provision::Backend;
  begin_group(sub, "Where to provision");
  add_choice<Backend>(
      sub, "--backend", {{"gateway", Backend::gateway}, {"admin-api", Backend::admin_api}},
      [&command](Backend backend) { command.settings.backend = backend; },
      "The nginx gateway of Tempo's chart, or the admin API of Grafana Enterprise Traces")
      ->required();
  add_text(sub, "--password-secret", command.settings.password_secret,
           "For the gateway: the Secret with its password file")
      ->capture_default_str()
      ->type_name("NAME");
  add_text(sub, "--admin-url", command.admin_url, "URL of the admin API, without /admin/api/v3")
      ->type_name("URL");
  add_text(sub, "--admin-token-file", command.admin_token_file, "A token with the scope admin")
      ->type_name("FILE");
  add_text(sub, "--admin-ca-file", command.admin_ca_file, "CA certificates of the admin API, PEM")
      ->type_name("FILE");
}

}  // namespace

void add_provision(CLI::App& sub, std::optional<Command>& chosen_command) {
  const auto command = std::make_shared<ProvisionCommand>();
  command->policy.values = ValueFiles::left_out;
  when_parsed(sub, [command, &chosen_command] { chosen_command = *command; });
  begin_group(sub, "What to read");
  sub.add_option("-n,--namespace", command->settings.namespace_name, "Namespace of the ConfigMap")
      ->envname(environment_twin("--namespace"))
      ->required()
      ->type_name("NAME");
  add_text(sub, "--config-map", command->settings.config_map,
           "The ConfigMap that declares the tenants, access policies and tokens")
      ->required()
      ->type_name("NAME");
  add_parsed(
      sub, "--declaration", "FILE",
      [command](const std::string& file) { command->declaration = file; },
      "Print the plan for this file (tenants.yaml, or the output of helm template) instead of the "
      "stored ConfigMap; - is standard input");
  add_text(sub, "--policy", command->policy.source, "Policy that the declaration must meet")
      ->capture_default_str()
      ->type_name("FILE|preset:NAME");
  add_cluster_flags(sub, command->cluster);
  add_backend_flags(sub, *command);
  begin_group(sub, "How to run");
  sub.add_flag("--apply", command->applies,
               "Carry out the plan, and print a JSON line for each action; outside a pod, this "
               "needs --context or --kube-url")
      ->envname(environment_twin("--apply"));
  sub.add_flag("--lenient", command->is_lenient,
               "With --apply: write Events about problems and expiring tokens, and exit 0 if the "
               "problems only keep single tenants or tokens from getting access")
      ->envname(environment_twin("--lenient"));
  sub.add_flag("--rollback", command->settings.is_rollback,
               "With --lenient: also exit 0 if the policy keeps tokens from being issued, because "
               "a failed rollback locks a Helm release")
      ->envname(environment_twin("--rollback"));
  add_choice<ReportFormat>(
      sub, "-o,--format", {{"text", ReportFormat::text}, {"json", ReportFormat::json}},
      [command](ReportFormat format) { command->format = format; }, "Format of the plan")
      ->default_str("text");
  NumberFlags{sub, command->adjusted_flags}.duration(
      "--timeout", command->timeout, {std::chrono::seconds(1), std::chrono::hours(24)},
      "Deadline of the whole run, which waits for servers that are not ready");
  sub.footer(
      "Example, which prints the plan for the current context:\n"
      "  tempo-admission provision --backend gateway -n tracing \\\n"
      "    --config-map tenants-tempo-tenants\n\n"
      "Exit codes: 0 success, 1 an error in the declaration or a problem with an object, 2 could\n"
      "not run or could not read from a server.");
}

}  // namespace tempo_admission::app
