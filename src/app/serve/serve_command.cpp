#include "app/commands.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <thread>
#include <utility>

#include "app/cluster_access.hpp"
#include "app/flag_values.hpp"
#include "app/output.hpp"
#include "app/program_version.hpp"
#include "app/serve/admission_endpoint.hpp"
#include "app/serve/config_map_reader.hpp"
#include "app/serve/configuration.hpp"
#include "app/serve/control_loop.hpp"
#include "app/serve/heap.hpp"
#include "app/serve/read_counters.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {
namespace {

// Everything that `serve` starts with, validated before anything runs.
struct Prepared {
  server::Options options;
  ReadyPolicy policy;
  std::string policy_fingerprint;
  server::TlsIdentity identity;
  std::string certificate_fingerprint;
  client::ClusterAccess cluster;
};

Result<server::Options> server_options(const ServeCommand& command) {
  const auto listen = parse_listen_address(command.listen);
  if (!listen) return failure("--listen: " + listen.error().message);
  const auto health = parse_listen_address(command.health_listen);
  if (!health) return failure("--health-listen: " + health.error().message);
  const std::size_t processors = std::max(1U, std::thread::hardware_concurrency());
  return server::Options{*listen, *health, command.workers == 0 ? processors : command.workers,
                         command.limits};
}

// Sends nothing, so the server also starts while the API server is down.
Result<client::ClusterAccess> checked_access(const ServeCommand& command) {
  client::ClusterAccess access = command.cluster;
  if (!command.reads_config_maps && !command.records_events) return access;
  const auto api =
      keep_piped_token(access.token_file).and_then([&] { return client::ApiServer::open(access); });
  if (!api)
    return failure((command.reads_config_maps ? "--read-configmaps: " : "--events: ") +
                   api.error().message);
  return access;
}

tl::unexpected<Lines> one_line(const Error& error) {
  return tl::unexpected(Lines{error.message});
}

Result<Prepared, Lines> prepare(const ServeCommand& command) {
  if (command.tls_cert.empty() || command.tls_key.empty())
    return one_line({"serve needs --tls-cert and --tls-key"});
  const auto options = server_options(command);
  if (!options) return one_line(options.error());
  const auto policy_content = read_policy_content(command.policy);
  if (!policy_content) return one_line(policy_content.error());
  auto policy = compile_policy(policy_content->text, command.policy);
  if (!policy) return tl::unexpected(policy.error());
  apply_mode_of_values(command.policy, *policy);
  if (const auto offered = server::check_tls_profile(); !offered) return one_line(offered.error());
  const auto certificate_content = read_certificate_content(command);
  if (!certificate_content) return one_line(certificate_content.error());
  auto identity = server::TlsIdentity::from_pem(certificate_content->pem);
  if (!identity) return one_line({command.tls_cert + ": " + identity.error().message});
  const auto cluster = checked_access(command);
  if (!cluster) return one_line(cluster.error());
  return Prepared{*options,
                  *std::move(policy),
                  policy_content->fingerprint,
                  *std::move(identity),
                  certificate_content->fingerprint,
                  *cluster};
}

// Time to write the last lines; the reader may be gone.
constexpr std::chrono::seconds log_close_timeout{5};

// A core dump would contain the private key and the content of requests.
void forbid_core_dumps() {
  const rlimit none{0, 0};
  ::setrlimit(RLIMIT_CORE, &none);
}

// A file that extends nothing has only the rules that it lists, and audits unless it says
// otherwise.
void warn_of_idle_mode(Log& log, const PolicyChoice& choice, const ReadyPolicy& ready) {
  if (choice.ceiling < policy::Mode::warn || !ready.extends.empty()) return;
  const auto& rules = ready.policy.rules();
  if (rules.empty() ||
      std::ranges::any_of(rules, [](const auto& rule) { return rule.mode >= policy::Mode::warn; }))
    return;
  log.say(LogLevel::warn, "no rule warns or refuses",
          "--mode only lowers modes; add `extends: default` or a `mode` to the policy");
}

// Logs the effective configuration and the bound ports.
void log_start(Log& log, const ServeCommand& command, const Prepared& prepared,
               const server::Server& server) {
  for (const std::string& warning : command.adjusted_flags)
    log.say(LogLevel::warn, "flag value adjusted", warning);
  for (const std::string& warning : warnings_for_server(prepared.policy))
    log.say(LogLevel::warn, "policy warning", warning);
  warn_of_idle_mode(log, command.policy, prepared.policy);
  if (!log.wants(LogLevel::info)) return;
  TextBuffer text;
  JsonWriter line = begin_line(text, LogLevel::info, "serving");
  line.text("version", program_version);
  line.text("listen", prepared.options.listen.host).number("port", server.port());
  line.text("healthListen", prepared.options.health_listen.host);
  line.number("healthPort", server.health_port());
  line.number("workers", server.workers());
  line.text("policy", command.policy.source).text("policyHash", prepared.policy_fingerprint);
  line.text("ceiling", command.policy.ceiling ? to_string(*command.policy.ceiling) : "none");
  line.text("extends", prepared.policy.extends.empty() ? "none" : prepared.policy.extends);
  log_in_force(line, prepared.policy);
  line.text("certificateHash", prepared.certificate_fingerprint);
  line.boolean("clientCertificates", prepared.identity.asks_for_client_certificate());
  line.boolean("readsConfigMaps", command.reads_config_maps);
  line.boolean("recordsEvents", command.records_events);
  line.number("maxBodyBytes", command.limits.body_bytes);
  line.number("maxInFlightBytes", command.limits.in_flight_bytes);
  line.number("maxConnections", command.limits.connections);
  line.number("drainDelayMilliseconds",
              static_cast<std::uint64_t>(command.limits.drain_delay.count()));
  line.end_line();
  log.append(text.text());
}

server::Server::ApplicationFactory endpoint_factory(const policy::Policy& policy, Metrics& metrics,
                                                    Log& log, kube::JsonLimits json_limits,
                                                    ConfigMapReader* reader,
                                                    RefusalEvents* events) {
  const auto repeated = std::make_shared<RepeatedWarnings>();
  return [&policy, &metrics, &log, json_limits, reader, events, repeated](std::size_t worker) {
    return std::make_unique<AdmissionEndpoint>(
        worker, policy, metrics, DecisionLog(log.new_channel(), log.wants(LogLevel::info)),
        json_limits, reader, events, repeated);
  };
}

void note_start(const Prepared& prepared, Metrics& metrics, Readiness& readiness) {
  metrics.reload_succeeded(Reloadable::policy, prepared.policy_fingerprint);
  metrics.reload_succeeded(Reloadable::certificate, prepared.certificate_fingerprint);
  metrics.set_certificate(prepared.identity);
  readiness.set_certificate_end(prepared.identity.not_after());
}

int serve(const ServeCommand& command, const Prepared& prepared, Signals& signals, Log& log) {
  Metrics metrics(prepared.options.workers);
  ReadCounters reads;
  std::optional<ConfigMapReader> reader;
  if (command.reads_config_maps)
    reader.emplace(prepared.cluster, command.config_map_timeout, reads, log);
  std::optional<RefusalEvents> refusals;
  if (command.records_events) refusals.emplace(prepared.cluster, metrics.writes(), log);
  Readiness readiness(metrics, reads);
  ServerEvents events(log);
  note_start(prepared, metrics, readiness);

  const auto started = server::Server::start(
      prepared.options, prepared.identity,
      endpoint_factory(prepared.policy.policy, metrics, log, command.json_limits,
                       reader ? &*reader : nullptr, refusals ? &*refusals : nullptr),
      readiness, events);
  if (!started) return report_failure(started.error());
  signals.drain_on_first();
  server::Server& server = **started;
  metrics.set_sources([&server] { return server.counters(); },
                      [&log] { return log.dropped_lines(); });
  log_start(log, command, prepared, server);

  DirectoryWatch watch(watched_paths(command));
  RegistrationCheck registration(command.webhooks, metrics, log);
  registration.compare(prepared.policy.policy);
  Reloader reloader(command, {server, metrics, readiness, registration, log},
                    prepared.policy.policy, prepared.policy_fingerprint, prepared.identity,
                    prepared.certificate_fingerprint);
  const int code = run_control_loop({signals, watch, events, reloader, server, readiness, log},
                                    command.poll_interval);
  log.say(LogLevel::info, "stopped");
  return code;
}

}  // namespace

int run(const ServeCommand& command) {
  forbid_core_dumps();
  bound_retained_memory();
  Signals signals;
  const auto prepared = prepare(command);
  if (!prepared) return report_failure(prepared.error());
  const auto log = Log::open(command.log_file, parse_log_level(command.log_level));
  if (!log) return report_failure(log.error());
  const int code = serve(command, *prepared, signals, **log);
  if (!(*log)->close_within(log_close_timeout)) ::_exit(code);
  return code;
}

}  // namespace tempo_admission::app
