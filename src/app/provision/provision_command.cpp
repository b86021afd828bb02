#include <algorithm>
#include <memory>
#include <random>
#include <thread>

#include "app/cluster_access.hpp"
#include "app/commands.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/provision/problem_events.hpp"
#include "app/provision/provision_output.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/provision/provision.hpp"

namespace tempo_admission::app {
namespace {

// One request that hangs must leave time for the others.
client::Deadline end_of_request(client::Deadline end_of_run) {
  constexpr std::chrono::seconds longest_request{20};
  return std::min(end_of_run, std::chrono::steady_clock::now() + longest_request);
}

// The random part keeps two runs from getting in each other's way again and again.
bool pause_before(client::Deadline deadline, std::chrono::milliseconds length) {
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
  TextBuffer login;
  login.append("Basic ");
  append_base64(login, ':' + *token);
  return [server = std::make_shared<client::HttpClient>(*std::move(http)), header = login.take(),
          deadline](client::Request request) {
    request.headers.push_back({"Authorization", header});
    return server->send(request, end_of_request(deadline));
  };
}

void note_waiting(const provision::Problem& problem) {
  print_notes({"waiting: " + problem_text(problem)});
}

bool is_lenient_run(const ProvisionCommand& command) {
  return command.is_lenient && command.applies;
}

int exit_code_of(const provision::Outcome& outcome, const ProvisionCommand& command) {
  if (is_lenient_run(command) &&
      std::ranges::all_of(outcome.problems, &provision::Problem::is_tolerable))
    return exit_ok;
  if (!outcome.could_read) return exit_cannot_run;
  return outcome.problems.empty() ? exit_ok : exit_findings;
}

int run_with(const ProvisionCommand& command, const policy::Policy& policy) {
  const client::Deadline deadline = std::chrono::steady_clock::now() + command.timeout;
  auto admin_api = open_admin_api(command, deadline);
  if (!admin_api) return report_failure(admin_api.error());
  client::ClusterAccess access = command.cluster;
  const auto kubectl = prepare_access(
      access, command.applies ? CurrentContext::refused : CurrentContext::used, command.timeout);
  auto cluster = kubectl ? client::ApiServer::open(access) : tl::unexpected(kubectl.error());
  if (!cluster) return report_failure(cluster.error());

  const provision::World world{
      .kubernetes =
          [&](client::Request request) {
            return cluster->send(std::move(request), end_of_request(deadline));
          },
      .admin_api = *std::move(admin_api),
      .now = now_in_seconds,
      .pause = [&](std::chrono::milliseconds length) { return pause_before(deadline, length); },
      .audit = log_action,
      .waiting = command.applies ? log_waiting : note_waiting,
      .announce = log_announcement};
  const auto outcome =
      (command.applies ? provision::apply : provision::plan)(command.settings, policy, world);
  if (is_lenient_run(command)) write_problem_events(outcome.problems, command.settings, *cluster);
  if (command.applies)
    log_outcome(outcome);
  else
    (command.format == ReportFormat::json ? print_plan_json : print_plan_text)(outcome);
  return exit_code_of(outcome, command);
}

}  // namespace

int run(const ProvisionCommand& command) {
  print_warnings(command.adjusted_flags);
  const auto loaded = load_chosen_policy(command.policy);
  if (loaded) {
    print_warnings(loaded->warnings);
    return run_with(command, loaded->policy);
  }
  // Taking access away needs no policy, so a broken one does not stop it.
  if (const auto built_in = load_chosen_policy({}); built_in && command.applies) {
    ProvisionCommand revoking = command;
    revoking.settings.only_revokes = true;
    run_with(revoking, built_in->policy);
  }
  return report_failure(loaded.error());
}

}  // namespace tempo_admission::app
