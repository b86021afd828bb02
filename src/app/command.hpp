// Parsed commands as plain values; defaults are those of --help. Knows nothing of flag names.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "app/fail_on.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/server/options.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::app {

// left_out: what a policy asks of objects does not depend on the values that it injects.
enum class ValueFiles : std::uint8_t { read, left_out };

// The time to judge for; nullopt: the clock's.
using GivenTime = std::optional<std::chrono::sys_seconds>;

// Which policy to use, and the flags that override it.
struct PolicyChoice {
  std::string source = "preset:default";  // a file, or "preset:NAME"
  std::optional<policy::Mode> ceiling;
  std::optional<tempo::ParsedVersion> tempo_version;
  std::string tempo_version_text;  // as written, for the warning about an unknown one
  std::string tempo_version_origin = "--tempo-version";  // for the same warning
  std::string values_dir;     // directory of fromFile entries; empty: not allowed
  std::string own_namespace;  // of the webhook itself: exempt, whatever the policy says
  ValueFiles values = ValueFiles::read;
  std::map<std::string, std::string> fetched_values = {};  // by file; they replace `values_dir`
  // Rules for tenants judge each ConfigMap that has their key, whatever its labels.
  bool judges_all_config_maps = false;
};

struct ReviewCommand {
  PolicyChoice policy;
  std::optional<kube::Phase> phase;  // the command line requires it
  GivenTime now;
  std::string file = "-";
};

using check::InputKind;

enum class ReportFormat : std::uint8_t { text, json, sarif, junit, code_quality, markdown, html };

// diff: print the changes, write nothing.
enum class FixMode : std::uint8_t { none, write, diff };

// What `check` and `scan` have in common.
struct ReportCommand {
  PolicyChoice policy;
  check::CheckOptions options;  // what the policy and the clock say is filled in later
  ReportFormat format = ReportFormat::text;
  FailOn fail_on = default_fail_on;
  std::optional<Colour> colour;  // nullopt: if standard output is a terminal
  bool plans_upgrade = false;    // print what breaks and changes instead of the report
  tempo::ParsedVersion upgrade_to;
  std::vector<std::string> adjusted_flags = {};  // a warning for each value outside its range
  bool lists_only_new = false;                   // the findings of a base are left out
};

// What flags or variables have set, which wins over a repository's settings.
struct GivenSettings {
  bool policy = false;
  bool excluded = false;
  bool fail_on = false;
  bool tempo_version = false;
};

// How a command uses .tempo-admission.yaml. apply_settings() fills in what follows `given`.
struct SettingsUse {
  bool is_ignored = false;
  std::string base;  // a directory that is the base for the settings only; empty: none
  GivenSettings given;
  std::string file;                  // empty: there is none
  std::vector<std::string> changes;  // of the file and its policy since the base, a sentence each
  std::vector<std::string> excluded_in_base;
  std::optional<tempo::ParsedVersion> tempo_version_in_base;
};

struct CheckCommand : ReportCommand {
  SettingsUse settings;
  bool shows_settings = false;  // then no file is judged
  bool is_quiet = false;
  std::string base;  // a directory with the files before a change; empty: none
  GivenTime now;
  FixMode fix = FixMode::none;
  bool lists_endpoints = false;       // print the table of endpoints instead of the report
  std::vector<std::string> files;     // "-": standard input; also directories and patterns
  std::vector<std::string> excluded;  // patterns of files that are left out
  std::size_t jobs = 0;               // threads; 0: one for each processor
  std::string explain;                // a finding's code, or "all"; then no file is read
  bool renders = false;
  std::chrono::milliseconds render_timeout{120'000};
  std::string shown_render;  // "FILE:LINE" of an installation; then nothing is judged
};

struct ScanCommand : ReportCommand {
  check::InstalledWebhook webhook;
  client::ClusterAccess cluster;
  std::vector<std::string> namespaces;  // none, or an empty name: all
  bool names_policy = false;            // if not, the installed policy is preferred
  bool skips_service_monitors = false;
  bool writes_reports = false;
  std::chrono::milliseconds timeout{300'000};
  std::chrono::milliseconds every{0};  // 0: once
  std::chrono::milliseconds event_renewal{1'800'000};
  std::string health_listen = "[::]:8080";
  std::string registration;  // the name of the webhook configurations to watch; empty: none
};

struct TenantsCommand : CheckCommand {
  ScanCommand scan;  // how to reach the cluster
  bool reads_cluster = false;
  std::string tenant;  // empty: all
};

struct PolicyValidateCommand {
  PolicyChoice policy;                    // source is a file
  std::vector<std::string> later_values;  // files to merge into it
  std::string webhooks;                   // a file with webhook configurations; empty: not compared
  bool prints = false;                    // the policy, merged with the preset that it extends
};
struct PolicyTestCommand {
  PolicyChoice policy;
  std::vector<std::string> files;
  GivenTime now;
  bool requires_coverage = false;
};

struct TestsSchemaCommand {};

struct PolicyPrintCommand {
  std::string preset = "default";
};
struct PolicySchemaCommand {};

enum class WebhookOutput : std::uint8_t { manifests, helm };
enum class NoAnswer : std::uint8_t { fail_open, fail_closed };

struct PolicyWebhooksCommand {
  PolicyChoice policy;
  std::string namespace_name = "tempo-admission";
  std::string service = "tempo-admission";
  std::string ca_bundle;  // a PEM file; empty: something else fills it in
  NoAnswer no_answer = NoAnswer::fail_open;
  bool records_events = false;
  WebhookOutput output = WebhookOutput::manifests;
};

// The files that schemas describe.
enum class SchemaOf : std::uint8_t { overrides, config, values };
struct SchemaCommand {
  SchemaOf file = SchemaOf::overrides;
  tempo::Version version = tempo::default_version;
};

struct SettingsSchemaCommand {};

struct ProvisionCommand {
  PolicyChoice policy;
  provision::Settings settings;
  client::ClusterAccess cluster;           // its plain_http also holds for the admin API
  std::optional<std::string> declaration;  // a file to plan for, instead of the stored ConfigMap
  std::string admin_url;
  std::string admin_token_file;
  std::string admin_ca_file;
  bool applies = false;
  bool is_lenient = false;
  ReportFormat format = ReportFormat::text;  // of the plan
  std::chrono::milliseconds timeout{240'000};
  std::vector<std::string> adjusted_flags = {};  // a warning for each value outside its range
};

struct VersionCommand {};

struct HealthCommand {
  std::string health_listen = "127.0.0.1:8080";
};

struct ServeCommand {
  PolicyChoice policy;
  std::string tls_cert;
  std::string tls_key;
  std::string ca_cert;                    // must have signed tls_cert; empty: not checked
  std::string client_ca;                  // empty: callers need no certificate
  std::vector<std::string> client_names;  // of callers; empty: all that client_ca signed
  std::string listen = "[::]:8443";
  std::string health_listen = "[::]:8080";
  std::string webhooks;  // a copy of the registered configurations; empty: not compared
  std::string log_level = "info";
  std::string log_file;     // empty: standard error
  std::size_t workers = 0;  // 0: one per processor
  std::chrono::milliseconds poll_interval{10'000};
  bool reads_config_maps = false;
  bool records_events = false;
  client::ClusterAccess cluster;  // never through kubectl
  std::chrono::milliseconds config_map_timeout{15'000};
  server::Limits limits;
  kube::JsonLimits json_limits;
  std::vector<std::string> adjusted_flags = {};  // a warning for each value outside its range
};

using Command =
    std::variant<ServeCommand, CheckCommand, ScanCommand, TenantsCommand, ProvisionCommand,
                 ReviewCommand, PolicyValidateCommand, PolicyTestCommand, TestsSchemaCommand,
                 PolicyPrintCommand, PolicySchemaCommand, PolicyWebhooksCommand, SchemaCommand,
                 SettingsSchemaCommand, VersionCommand, HealthCommand>;

// Nothing to run: the command line asks about itself (exit 0), or is invalid (exit 2).
struct CommandLineEnd {
  int exit_code = 0;
  std::string text;  // what was asked for if exit_code is 0, else one line that says what is wrong
  std::string next_step = {};  // a further line, for an invalid command line
  std::string help = {};       // printed before `text` if no command was named
};

// A flag takes precedence over its environment variable. Never prints and never exits.
[[nodiscard]] Result<Command, CommandLineEnd> parse_command_line(int argc, const char* const* argv);

}  // namespace tempo_admission::app
