#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "app/chosen_policy.hpp"
#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/commands.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/provision/outcome_events.hpp"
#include "app/provision/provision_output.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/provision/provision.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::app {
namespace {

// Limits each request to 20 seconds, so that one that hangs leaves time for the others.
client::Deadline request_deadline(client::Deadline end_of_run) {
  constexpr std::chrono::seconds longest_request{20};
  return std::min(end_of_run, std::chrono::steady_clock::now() + longest_request);
}

// Sleeps for `length` plus up to 50% jitter, which keeps two concurrent runs from colliding
// repeatedly. Returns false without sleeping if the sleep would pass the deadline.
bool sleep_with_jitter(client::Deadline deadline, std::chrono::milliseconds length) {
  std::random_device random;
  length += length * std::uniform_int_distribution(0, 50)(random) / 100;
  if (std::chrono::steady_clock::now() + length >= deadline) return false;
  std::this_thread::sleep_for(length);
  return true;
}

Result<provision::Send> open_admin_api(const ProvisionCommand& command, client::Deadline deadline) {
  if (command.settings.backend == provision::Backend::gateway) return provision::Send();
  if (command.admin_url.empty() || command.admin_token_file.empty())
    return failure("--backend admin-api needs --admin-url and --admin-token-file");
  const auto token = client::read_token_file(command.admin_token_file);
  if (!token) return tl::unexpected(token.error());
  auto http = client::HttpClient::open({.url = command.admin_url,
                                        .ca_file = command.admin_ca_file,
                                        .plain_http = command.cluster.plain_http});
  if (!http) return tl::unexpected(http.error());
  TextBuffer authorization;
  authorization.append("Basic ");
  append_base64(authorization, ':' + *token);
  return [server = std::make_shared<client::HttpClient>(*std::move(http)),
          header = authorization.take(), deadline](client::Request request) {
    request.headers.push_back({"Authorization", header});
    return server->send(request, request_deadline(deadline));
  };
}

std::map<std::string, std::string> string_map_at(const yaml::Value& object, std::string_view path) {
  std::map<std::string, std::string> strings;
  if (const yaml::Value* mapping = helm::find_path(object, path))
    for (const auto& member : mapping->members)
      strings[member.key] = helm::text_at(member.value, "");
  return strings;
}

// Reads the file that --declaration specifies. It contains either Kubernetes manifests with the
// tenants' ConfigMap, or a plain tenants.yaml. A plain file is wrapped in a ConfigMap with the
// label and key that the chart would use.
Result<provision::Proposal> read_proposed_tenant_declaration(const std::string& file,
                                                             const provision::Settings& settings) {
  const auto text = read_input(file);
  if (!text) return tl::unexpected(text.error());
  const std::string source_name = "--declaration " + file;
  helm::Texts texts;
  const auto documents = texts.read(*text, {});
  if (!documents) return failure(describe(source_name, documents.error()));
  if (helm::is_null(documents->front())) return failure(source_name + " is empty");
  if (!helm::is_object(documents->front()))
    return provision::Proposal{
        {{"tempo-admission.io/tenants", "true"}}, {}, {{"tenants.yaml", *text}}};
  std::vector<provision::Proposal> proposals;
  for (const yaml::Value& document : *documents)
    for (const yaml::Value* object : helm::objects_in(document))
      if (auto metadata = string_map_at(*object, "metadata");
          helm::text_at(*object, "kind") == "ConfigMap" &&
          metadata["name"] == settings.config_map &&
          (metadata["namespace"].empty() || metadata["namespace"] == settings.namespace_name))
        proposals.push_back({string_map_at(*object, "metadata.labels"),
                             string_map_at(*object, "metadata.annotations"),
                             string_map_at(*object, "data")});
  if (proposals.size() == 1) return proposals.front();
  return failure(source_name + " must have one ConfigMap " + settings.namespace_name + '/' +
                 settings.config_map + ", but has " + std::to_string(proposals.size()) +
                 "; render one release, with its name and --namespace");
}

void print_retry_note(const provision::Problem& problem) {
  print_notes({"waiting: " + problem_text(problem)});
}

bool has_lenient_and_apply_flags(const ProvisionCommand& command) {
  return command.is_lenient && command.applies;
}

int exit_code_of(const provision::Outcome& outcome, const ProvisionCommand& command) {
  if (has_lenient_and_apply_flags(command) &&
      std::ranges::all_of(outcome.problems, &provision::Problem::is_tolerable))
    return exit_ok;
  if (!outcome.could_read) return exit_cannot_run;
  return outcome.has_only_warnings() ? exit_ok : exit_findings;
}

int run_with_policy(const ProvisionCommand& command, const policy::Policy& policy,
                    const provision::Proposal* proposal) {
  const client::Deadline deadline = std::chrono::steady_clock::now() + command.timeout;
  auto admin_api = open_admin_api(command, deadline);
  if (!admin_api) return report_failure(admin_api.error());
  client::ClusterAccess access = command.cluster;
  const auto kubectl = prepare_cluster_access(
      access, command.applies ? CurrentContextFallback::refused : CurrentContextFallback::used,
      command.timeout);
  auto cluster = kubectl ? client::ApiServer::open(access) : tl::unexpected(kubectl.error());
  if (!cluster) return report_failure(cluster.error());

  const provision::Dependencies dependencies{
      .kubernetes =
          [&](client::Request request) {
            return cluster->send(std::move(request), request_deadline(deadline));
          },
      .admin_api = *std::move(admin_api),
      .now = now_in_seconds,
      .pause =
          [&](std::chrono::milliseconds length) { return sleep_with_jitter(deadline, length); },
      .audit = log_action,
      .on_read_retry = command.applies ? log_retry : print_retry_note,
      .announce_revocation = log_upcoming_revocation};
  const auto outcome = command.applies
                           ? provision::apply(command.settings, policy, dependencies)
                           : provision::plan(command.settings, policy, dependencies, proposal);
  if (has_lenient_and_apply_flags(command))
    write_outcome_events(outcome, command.settings, *cluster);
  if (command.applies)
    log_outcome(outcome);
  else if (command.format == ReportFormat::json)
    print_plan_json(outcome);
  else
    print_plan_text(outcome, command.declaration ? "store the declaration" : "add --apply");
  return exit_code_of(outcome, command);
}

}  // namespace

int run(const ProvisionCommand& parsed_command) {
  ProvisionCommand command = parsed_command;
  if (command.declaration && command.applies)
    return report_failure(
        Error{"--declaration cannot be used with --apply: that would bypass the webhook"});
  if (command.settings.backend == provision::Backend::gateway)
    if (const auto supported = crypto::check_password_hash_support(); !supported)
      return report_failure(supported.error());
  const auto proposal =
      command.declaration ? read_proposed_tenant_declaration(*command.declaration, command.settings)
                          : provision::Proposal();
  if (!proposal) return report_failure(proposal.error());
  print_warnings(command.adjusted_flags);
  if (const auto token_saved = keep_piped_token(command.cluster.token_file); !token_saved)
    return report_failure(token_saved.error());
  const auto loaded = load_chosen_policy(command.policy, command.cluster);
  if (loaded) {
    print_warnings(loaded->warnings);
    return run_with_policy(command, loaded->policy, command.declaration ? &*proposal : nullptr);
  }
  // Revoking access does not need the policy, so it goes ahead even if the policy does not load.
  if (const auto built_in = load_chosen_policy({}); built_in && command.applies) {
    ProvisionCommand revoking = command;
    revoking.settings.is_revoke_only = true;
    run_with_policy(revoking, built_in->policy, nullptr);
  }
  return report_failure(loaded.error());
}

}  // namespace tempo_admission::app
