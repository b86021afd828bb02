#include "app/command.hpp"
#include "app/manual/help.hpp"
#include "app/serve_flags.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>

#include "app/flag_values.hpp"
#include "app/output.hpp"
#include "app/policy_flags.hpp"
#include "app/provision/provision_flags.hpp"
#include "app/usage.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/fixing.hpp"

namespace tempo_admission::app {
namespace {

// Without two states there is no change, and the run would pass whatever it loses.
void refuse_fail_on_loss(const ReportCommand& command, const std::string& needed) {
  if (command.fail_on.has(FailCause::loss))
    throw CLI::ValidationError("--fail-on", "'loss' needs " + needed);
}

constexpr const char* about =
    "An admission webhook for Grafana Tempo ('serve'). It annotates Services, and refuses\n"
    "writes that break your caps on tenants, stop Tempo or lose traces. In audit mode it only\n"
    "records what it would do. It also checks repositories ('check') and clusters ('scan'),\n"
    "and creates declared tenants ('provision').";

constexpr const char* footnote =
    "A flag can also be set by the environment variable beside it (TEMPO_ADMISSION_POLICY); the\n"
    "flag takes precedence. Exit codes: 0 success, 1 findings (check, scan, policy),\n"
    "not all provisioned (provision) or not ready (health), 2 could not run.";

constexpr const char* check_examples =
    "Examples:\n"
    "  tempo-admission check .                             # a repository\n"
    "  tempo-admission check tempo.yaml --tempo-version 3.1\n"
    "  helm template tempo CHART -f values.yaml | tempo-admission check -\n"
    "  tempo-admission check . --base ../main              # what a change breaks or loses\n"
    "  tempo-admission check . --upgrade 3.1               # what an upgrade breaks\n"
    "  tempo-admission check . --fix --diff                # what --fix would change\n\n";

// A flag that may be repeated, or have commas. Its long name comes last in `flag`.
CLI::Option* add_list(CLI::App& app, const std::string& flag, std::vector<std::string>& values,
                      const std::string& help) {
  auto* list = app.add_option(flag, values, help)->allow_extra_args(false)->delimiter(',');
  return list->envname(environment_twin(flag))->type_name("NAME");
}

// As with kubectl, -A wins over -n. It has no variable, which would then win over a flag.
void add_namespaces(CLI::App& sub, std::vector<std::string>& namespaces, const std::string& help) {
  add_list(sub, "-n,--namespace", namespaces, help);
  sub.add_flag_callback(
      "-A,--all-namespaces", [&namespaces] { namespaces.clear(); },
      "Read all namespaces, which is the default");
}

void add_input_kinds(CLI::App& sub, CheckCommand& check) {
  const auto overrides = add_setter(sub, "--overrides", check.options.input, InputKind::overrides,
                                    "Each FILE has runtime overrides, the limits of each tenant");
  const auto values = add_setter(
      sub, "--values", check.options.input, InputKind::helm_values,
      "The FILEs are Helm values, merged in their order, or objects that hold values for Argo CD, "
      "Flux or k3s");
  const auto config = add_setter(sub, "--config", check.options.input, InputKind::config,
                                 "Each FILE is a tempo.yaml, Tempo's own configuration");
  overrides->excludes(values)->excludes(config);
  values->excludes(config);
  add_list(sub, "--exclude", check.excluded, "Skip matching files and directories, repeatable")
      ->type_name("GLOB");
}

void add_no_settings(CLI::App& sub, CheckCommand& check) {
  add_setter(sub, "--no-settings", check.settings.is_ignored, true,
             "Ignore .tempo-admission.yaml, which holds a repository's policy, exclude, fail-on "
             "and tempo-version");
}

// A variable counts as its flag, unless it is empty.
GivenSettings given_settings(const CLI::App& sub) {
  return {.policy = sub.count("--policy") > 0,
          .excluded = sub.count("--exclude") > 0,
          .fail_on = sub.count("--fail-on") > 0,
          .tempo_version = sub.count("--tempo-version") > 0};
}

void add_settings(CLI::App& sub, CheckCommand& check) {
  add_no_settings(sub, check);
  add_text(sub, "--settings-base", check.settings.base,
           "Read fail-on and exclude from the .tempo-admission.yaml in this older copy of the "
           "repository; unlike --base, do not compare the files")
      ->type_name("DIRECTORY");
  add_setter(sub, "--show-settings", check.shows_settings, true,
             "Print the settings that apply to the FILEs, and stop");
}

// What Tempo's own command line says, which the file does not show.
void add_tempo_flags(CLI::App& sub, CheckCommand& check) {
  // A negative count is that of --expand-env=false.
  sub.add_flag_function(
         "--expand-env",
         [&check](std::int64_t count) { check.options.tempo.expand_env = count > 0; },
         "Tempo runs with -config.expand-env=true; default: as containers in the manifests do, "
         "else as the policy says")
      ->envname(environment_twin("--expand-env"));
  add_list(sub, "--target", check.options.tempo.targets,
           "Tempo's -target, repeatable; default: that of the containers in the manifests");
}

void add_render(CLI::App& sub, CheckCommand& check) {
  add_setter(sub, "--render", check.renders, true,
             "Run Helm, kustomize or Compose where the files alone do not show all of a Tempo's "
             "settings, and check the output; the tools may use the network");
  NumberFlags{sub, check.adjusted_flags}.duration("--render-timeout", check.render_timeout,
                                                  {std::chrono::seconds(1), std::chrono::hours(1)},
                                                  "Time limit for rendering one installation");
  add_text(sub, "--show-render", check.shown_render,
           "Print what --render makes of the installation at this place, and stop")
      ->needs("--render")
      ->type_name("FILE:LINE");
}

void add_fix_and_base(CLI::App& sub, CheckCommand& check) {
  const auto fix = add_setter(
      sub, "--fix", check.fix, FixMode::write,
      "Fix what can be fixed in the FILEs, and report what is left; standard input is printed with "
      "its changes");
  fix->excludes(sub.get_option("--endpoints"))->excludes(sub.get_option("--upgrade"));
  add_setter(sub, "--diff", check.fix, FixMode::diff,
             "With --fix: print the changes and write nothing")
      ->needs(fix);
  add_setter(sub, "--keep-defaults", check.options.tempo.keeps_defaults, true,
             "With --fix: copy the defaults of tempo.yaml into each tenant that lacks them, "
             "because tenants do not inherit defaults; this changes their limits")
      ->needs(fix);
  add_text(sub, "--base", check.base,
           "Report only what is new since this older copy of the files, and lost traces")
      ->excludes("--fix", "--upgrade", "--endpoints")
      ->type_name("DIRECTORY");
}

std::string is_version(const std::string& text) {
  const auto version = tempo::parse_version(text);
  return version ? std::string() : version.error().message;
}

std::string is_supported_version(const std::string& text) {
  const auto version = tempo::parse_version(text);
  if (!version || version->fit != tempo::Fit::older) return is_version(text);
  return "Tempo " + text + " is not known here; the oldest known one is " +
         std::string(to_string(tempo::known_versions.front()));
}

// The files are judged for the new version. What runs now is --tempo-version, else what labels and
// images say, else the version before.
void add_upgrade(CLI::App& sub, ReportCommand& check, const std::string& excluded) {
  add_parsed(
      sub, "--upgrade", "VERSION",
      [&check](const std::string& text) {
        check.plans_upgrade = true;
        check.upgrade_to = tempo::parse_version(text).value();
      },
      "Print what an upgrade to this version of Tempo breaks and changes, and what can be fixed "
      "for you")
      ->check(is_supported_version)
      ->excludes(sub.get_option(excluded));
}

void require_format_of_page(const std::string& flag, ReportFormat format) {
  if (format == ReportFormat::sarif || format == ReportFormat::junit ||
      format == ReportFormat::code_quality || format == ReportFormat::html)
    throw CLI::ValidationError(flag, "supports text, json and markdown");
}

void judge_for_upgrade(ReportCommand& check) {
  if (!check.plans_upgrade) return;
  require_format_of_page("--upgrade", check.format);
  const auto& now = check.policy.tempo_version;
  const tempo::ParsedVersion& goal = check.upgrade_to;
  auto before = now ? now->version : minor_of(goal.version);
  if (!now && !is_of_unknown_minor(goal.fit) && before != tempo::known_versions.front())
    before = *(std::ranges::find(tempo::known_versions, before) - 1);
  const tempo::Release running =
      now ? now->release : tempo::parse_version(exact_name(before))->release;
  if (running >= goal.release)
    throw CLI::ValidationError(
        "--upgrade", "must be newer than the Tempo that runs now (" + to_string(running) + ")");
  check.options.tempo.upgraded_from = before;
  check.options.tempo.max_findings = tempo::no_findings_cap;
  check.options.names_running_version = now.has_value();
  check.policy.tempo_version = check.upgrade_to;
}

// A selector with a misspelt key would select everything, and so call everything guarded.
void add_selector(CLI::App& sub, const std::string& flag, kube::LabelSelector& selector) {
  const auto store = [flag, &selector](const std::string& text) {
    kube::JsonReader reader;
    const auto json = reader.read({text}).value_or(kube::JsonValue());
    bool is_valid = json.is(kube::JsonType::object);
    for (const auto& [key, value] : json)
      is_valid &= value.is(kube::JsonType::null) ||
                  (value.is(kube::JsonType::object) && key == "matchLabels") ||
                  (value.is(kube::JsonType::array) && key == "matchExpressions");
    for (const auto& [index, one] : json["matchExpressions"])
      is_valid &= kube::parse_selector_operator(one["operator"].string_or_empty()).has_value();
    if (!is_valid) throw CLI::ValidationError(flag, "is not a valid label selector in JSON");
    selector = kube::read_label_selector(json);
  };
  sub.add_option_function<std::string>(flag, store,
                                       "The label selector of your webhook; Tempo's files that it "
                                       "does not match get the warning scan/unguarded")
      ->envname(environment_twin(flag))
      ->type_name("JSON");
}

void add_scan_writes(CLI::App& sub, ScanCommand& scan) {
  begin_group(sub, "What to write to the cluster");
  add_switch(
      sub, "--reports", [&scan] { scan.writes_reports = true; },
      "Keep a policy report for each checked object (wgpolicyk8s.io or openreports.io)");
  add_switch(
      sub, "--annotate", [&scan] { scan.webhook.annotates = true; },
      "Send an empty patch to each Service that lacks annotations, so that the webhook adds them");
}

void add_scan(CLI::App& sub, std::optional<Command>& chosen) {
  auto& scan = command_of<ScanCommand>(sub, chosen, [&sub](ScanCommand& all) {
    all.names_policy = sub.count("--policy") > 0;
    judge_for_upgrade(all);
    refuse_fail_on_loss(all, "check or tenants; scan compares nothing");
    if (all.plans_upgrade && (all.writes_reports || all.webhook.annotates))
      throw CLI::ValidationError("--upgrade", "only plans; leave out --reports and --annotate");
    if (all.webhook.annotates && all.skips_service_monitors)
      throw CLI::ValidationError("--annotate",
                                 "must see the ServiceMonitors; leave out --skip-service-monitors");
  });
  using std::chrono::milliseconds;
  constexpr std::chrono::hours week{7 * 24};
  const NumberFlags numbers{sub, scan.adjusted_flags};
  begin_group(sub, "What to read");
  add_cluster_flags(sub, scan.cluster);
  add_namespaces(sub, scan.namespaces, "Namespace to scan; repeatable; default all");
  sub.add_flag("--skip-service-monitors", scan.skips_service_monitors,
               "Do not list ServiceMonitors or PodMonitors, and so miss their scrapes")
      ->envname(environment_twin("--skip-service-monitors"));
  numbers.duration("--timeout", scan.timeout, {milliseconds(10), week}, "Time limit for one scan");
  begin_group(sub, "How to check it");
  add_policy_flags(sub, scan.policy);
  sub.get_option("--policy")->default_str("installed, or else preset:default");
  add_text(sub, "--own-namespace", scan.policy.own_namespace,
           "Namespace in which the webhook runs; its objects are exempt")
      ->type_name("NAME");
  add_selector(sub, "--namespace-selector", scan.webhook.namespaces);
  add_selector(sub, "--object-selector", scan.webhook.objects);
  using enum policy::Mode;
  add_choice<policy::Mode>(
      sub, "--webhook-mode", {{"audit", audit}, {"warn", warn}, {"enforce", enforce}, {"off", off}},
      [&scan](auto mode) { scan.webhook.mode = mode; },
      "The --mode of your webhook, for hints, the table of namespaces and --annotate");
  begin_group(sub, "Report");
  add_format(sub, scan.format);
  add_fail_on(sub, scan.fail_on);
  add_color(sub, scan.colour);
  add_scan_writes(sub, scan);
  begin_group(sub, "In the background");
  numbers.duration("--every", scan.every, {milliseconds(0), week},
                   "Pause between scans, which serve metrics and write Events; 0: scan once");
  numbers.duration("--event-renewal", scan.event_renewal, {milliseconds(10), week},
                   "Write a Warning Event again after this time, because Events expire");
  add_optional(sub, "--health-listen", "ADDRESS:PORT", scan.health_listen,
               "Address of /livez, /readyz and /metrics (plain HTTP)");
  add_text(sub, "--webhook-name", scan.registration,
           "Name of the webhook's two configurations; a gauge says whether they still exist")
      ->type_name("NAME");
  sub.footer(
      "Example:\n  tempo-admission scan --context staging -n tracing\n\n"
      "Exit codes: 0 clean, 1 findings, 2 the scan failed or is incomplete.");
  begin_group(sub, "Other tasks");
  add_upgrade(sub, scan, "--every");
}

void add_check(CLI::App& sub, std::optional<Command>& chosen) {
  const auto check = std::make_shared<CheckCommand>();
  sub.add_option(
         "FILE", check->files,
         "Manifests, tempo.yaml, overrides or Helm values, known by their content; - is standard\n"
         "input; directories are searched for Tempo's files; a pattern may have **; default: .")
      ->type_name("");
  when_parsed(sub, [check, &sub, &chosen] {
    check->settings.given = given_settings(sub);
    if (check->files.empty() && check->explain.empty()) check->files = {"."};
    if (check->lists_endpoints) require_format_of_page("--endpoints", check->format);
    if (check->renders && check->options.input != InputKind::manifests)
      throw CLI::ValidationError("--render", "leave out --values, --config and --overrides");
    judge_for_upgrade(*check);
    if (check->base.empty() && !check->plans_upgrade)
      refuse_fail_on_loss(*check, "--base or --upgrade");
    chosen = *check;
  });
  begin_group(sub, "What to read");
  add_input_kinds(sub, *check);
  add_optional(sub, "-n,--namespace", "NAME", check->options.namespace_name,
               "Namespace for manifests without one");
  const NumberFlags numbers{sub, check->adjusted_flags};
  numbers
      .count("--jobs", check->jobs, {0, 1'024},
             "Number of files to check at once; 0: one for each processor")
      ->check(is_not_negative);
  add_render(sub, *check);
  begin_group(sub, "How to check it");
  add_settings(sub, *check);
  add_policy_flags(sub, check->policy);
  add_tempo_flags(sub, *check);
  add_chart(sub, check->options.chart);
  add_phase(sub, check->options.phase,
            "Act only as the mutating or the validating webhook; default: both, in that order");
  add_now(sub, check->now);
  add_setter(sub, "--all-configmaps", check->policy.judges_all_config_maps, true,
             "Check each ConfigMap with a key such as overrides.yaml, whatever its labels");
  begin_group(sub, "Other tasks");
  add_text(sub, "--explain", check->explain,
           "Print what a finding means, with examples, and stop; all: the list of all codes")
      ->type_name("CODE|all");
  add_setter(sub, "--endpoints", check->lists_endpoints, true,
             "Print which ports of the Services serve metrics, and who scrapes them, instead of "
             "findings");
  add_upgrade(sub, *check, "--endpoints");
  add_fix_and_base(sub, *check);
  begin_group(sub, "Report");
  add_format(sub, check->format);
  add_fail_on(sub, check->fail_on);
  add_color(sub, check->colour);
  sub.add_flag("-q,--quiet", check->is_quiet,
               "Print findings and failures only: no summary, no notes, nothing that passes")
      ->envname(environment_twin("--quiet"));
  sub.footer(check_examples + sub.get_footer());
}

void add_tenants(CLI::App& sub, std::optional<Command>& chosen) {
  auto& tenants = command_of<TenantsCommand>(sub, chosen, [&sub](TenantsCommand& all) {
    all.settings.given = given_settings(sub);
    if (all.base.empty()) refuse_fail_on_loss(all, "--base");
  });
  tenants.fail_on = FailOn();
  tenants.files = {"."};
  tenants.scan.skips_service_monitors = true;
  auto* paths = sub.add_option("PATH", tenants.files,
                               "Files, directories or patterns to search for Tempo; default: .");
  add_input_kinds(sub, tenants);
  add_setter(sub, "--render", tenants.renders, true,
             "Run Helm, kustomize or Compose where the files alone do not say enough");
  add_text(sub, "--tenant", tenants.tenant, "Print every field of this tenant")->type_name("NAME");
  auto* base = add_text(sub, "--base", tenants.base,
                        "Print the changes since this older copy of the files, lost traces first");
  base->type_name("DIRECTORY");
  // It has no variable, because one that is set for check must not fail this command.
  add_fail_on(sub, tenants.fail_on)
      ->envname("")
      ->default_str("never")
      ->description(
          "With --base, what gives exit code 1; loss: a change that loses traces, or may");
  add_setter(sub, "--cluster", tenants.reads_cluster, true,
             "Read the objects that a cluster stores, not files")
      ->excludes(paths->type_name(""), base);
  add_namespaces(sub, tenants.scan.namespaces,
                 "With --cluster: a namespace to read; repeatable; default all");
  add_cluster_flags(sub, tenants.scan.cluster);
  add_no_settings(sub, tenants);
  add_policy_flags(sub, tenants.policy);
  add_tempo_flags(sub, tenants);
  add_chart(sub, tenants.options.chart);
  add_now(sub, tenants.now);
  add_choice<ReportFormat>(
      sub, "-o,--format",
      {{"text", ReportFormat::text},
       {"json", ReportFormat::json},
       {"markdown", ReportFormat::markdown}},
      [&tenants](ReportFormat format) { tenants.format = format; }, "Output format")
      ->default_str("text");
  add_color(sub, tenants.colour);
}

void add_review(CLI::App& sub, std::optional<Command>& chosen) {
  auto& review = command_of<ReviewCommand>(sub, chosen);
  sub.add_option("FILE", review.file, "The AdmissionReview; - is standard input")
      ->capture_default_str()
      ->type_name("");
  add_phase(sub, review.phase, "Answer as the mutating or the validating webhook")->required();
  add_now(sub, review.now);
  add_policy_flags(sub, review.policy);
}

// One command for each file, so that --help lists them.
void add_schema(CLI::App& sub, std::optional<Command>& chosen) {
  const auto add = [&](const char* name, SchemaOf file, const std::string& what) {
    CLI::App& command = *sub.add_subcommand(name, "Print the schema of " + what);
    auto& schema = command_of<SchemaCommand>(command, chosen);
    schema.file = file;
    const auto set = [&schema](auto& text) {
      schema.version = tempo::parse_version(text)->version;
    };
    add_parsed(command, "--tempo-version", "VERSION", set,
               "The version of Tempo that reads the file; default: " +
                   std::string(to_string(tempo::default_version)))
        ->check(is_version);
  };
  sub.require_subcommand(1);
  add("overrides", SchemaOf::overrides, "runtime overrides");
  add("config", SchemaOf::config, "tempo.yaml");
  add("values", SchemaOf::values, "the Helm values of Tempo's charts");
  command_of<TestsSchemaCommand>(
      *sub.add_subcommand("tests", "Print the schema of the files for policy test"), chosen);
  command_of<SettingsSchemaCommand>(
      *sub.add_subcommand("settings", "Print the schema of .tempo-admission.yaml"), chosen);
}

void add_health(CLI::App& sub, std::optional<Command>& chosen) {
  auto& health = command_of<HealthCommand>(sub, chosen);
  add_optional(sub, "--health-listen", "ADDRESS:PORT", health.health_listen,
               "The address that serve was given");
  sub.footer("Exit codes: 0 ready, 1 not ready, 2 no answer.");
}

// Texts that the command line writes about itself.
void add_completion(CLI::App& sub, std::optional<Command>& /*chosen*/) {
  sub.require_subcommand(1);
  for (const char* shell : {"bash", "zsh", "fish"})
    sub.add_subcommand(shell, std::string("Print the script for ") + shell);
  sub.footer("bash: source <(tempo-admission completion bash), in ~/.bashrc");
}

void add_help(CLI::App& sub, std::optional<Command>& /*chosen*/) {
  sub.add_option("COMMAND", "The command to describe, such as check or policy validate")
      ->expected(0, -1)
      ->allow_extra_args()
      ->type_name("");
}

std::optional<std::string> text_about(const CLI::App& app) {
  const CLI::App& sub = *app.get_subcommands().front();
  if (sub.get_name() == "man") return man_page(app);
  if (sub.get_name() != "completion") return std::nullopt;
  const std::string& shell = sub.get_subcommands().front()->get_name();
  return shell == "fish" ? fish_completion(app) : bash_completion(app, shell == "zsh");
}

// One row for each command: help, parsing and "did you mean" come from it. What a command does is
// run(), overloaded by the type that its flags fill in.
struct CommandRow {
  std::string_view name;
  std::string_view summary;
  void (*add_flags)(CLI::App& sub, std::optional<Command>& chosen);
  bool describes_other_commands = false;
};

constexpr std::array command_rows = {
    CommandRow{"serve", "Run the HTTPS admission webhook",
               [](auto& sub, auto& chosen) {
                 add_serve_flags(sub, command_of<ServeCommand>(sub, chosen));
               }},
    CommandRow{"check", "Find and check Tempo's settings in files or a repository", add_check},
    CommandRow{"scan", "Check the objects that a cluster stores", add_scan},
    CommandRow{"tenants", "Print the limits that each tenant gets", add_tenants},
    CommandRow{"review", "Answer one AdmissionReview exactly as the server would", add_review},
    CommandRow{"provision", "Create declared tenants, access policies and tokens", add_provision},
    CommandRow{"policy", "Validate, test and print policies", add_policy},
    CommandRow{"schema", "Print a JSON Schema for editors", add_schema},
    CommandRow{"health", "Ask a running server whether it is ready", add_health},
    CommandRow{"completion", "Print a script that completes commands and flags", add_completion,
               /*describes_other_commands=*/true},
    CommandRow{"man", "Print the manual page", [](auto&, auto&) {},
               /*describes_other_commands=*/true},
    CommandRow{"version", "Print the version",
               [](auto& sub, auto& chosen) { command_of<VersionCommand>(sub, chosen); }},
    CommandRow{"help", "Print the help of a command", add_help, /*describes_other_commands=*/true},
};

// Defining the flags of all commands takes as long as checking a small file. So a command that is
// named first is the only one with flags, unless it describes the others.
void add_commands(CLI::App& app, std::string_view first_word, std::optional<Command>& chosen) {
  const auto* const named = std::ranges::find(command_rows, first_word, &CommandRow::name);
  const bool needs_all_flags = named == command_rows.end() || named->describes_other_commands;
  for (const CommandRow& row : command_rows) {
    CLI::App& sub = *app.add_subcommand(std::string(row.name), std::string(row.summary));
    if (needs_all_flags || row.name == first_word) row.add_flags(sub, chosen);
  }
}

}  // namespace

Result<Command, CommandLineEnd> parse_command_line(int argc, const char* const* argv) {
  std::optional<Command> chosen;
  CLI::App app(about, "tempo-admission");
  app.footer(footnote);
  app.set_help_flag("-h,--help", "Print the help; -h has only the common flags");
  app.formatter(help_formatter());
  app.require_subcommand(0, 1);
  const CLI::Option* const version = app.add_flag("--version")->description("Print the version");
  app.failure_message(CLI::FailureMessage::simple);
  add_commands(app, argc > 1 ? argv[1] : "", chosen);
  try {
    app.parse(argc, argv);
  } catch (const CLI::CallForHelp& call) {
    if (is_one_of("--help", std::span(argv, static_cast<std::size_t>(argc))))
      return tl::unexpected(end_of(app, call));
    return tl::unexpected(CommandLineEnd{.exit_code = exit_ok, .text = short_help(app)});
  } catch (const CLI::ParseError& error) {
    return tl::unexpected(end_of(app, error));
  }
  if (version->count() > 0) return VersionCommand{};
  if (app.get_subcommands().empty()) return tl::unexpected(missing_command(app));
  if (app.got_subcommand("help")) return tl::unexpected(help_of(app));
  if (auto text = text_about(app))
    return tl::unexpected(CommandLineEnd{.exit_code = exit_ok, .text = *std::move(text)});
  return *std::move(chosen);
}

}  // namespace tempo_admission::app
