#include "app/flag_values.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/fail_on.hpp"
#include "tempo_admission/base/ip_address.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/helm/charts.hpp"

namespace tempo_admission::app {
namespace {

struct Unit {
  std::string_view name;
  std::uint64_t factor;
};

constexpr Unit duration_units[] = {{"ms", 1}, {"s", 1'000}, {"m", 60'000}, {"h", 3'600'000}};
constexpr Unit count_units[] = {{"", 1}};
constexpr Unit byte_units[] = {{"", 1}, {"KiB", 1U << 10}, {"MiB", 1U << 20}, {"GiB", 1U << 30}};

// "16MiB" with the factor of its unit; nullopt if it is not a valid number or does not fit.
std::optional<std::uint64_t> parse_scaled(std::string_view text, std::span<const Unit> units) {
  std::uint64_t number = 0;
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{}) return std::nullopt;
  const std::string_view name(rest, static_cast<std::size_t>(text.data() + text.size() - rest));
  const auto unit = std::ranges::find(units, name, &Unit::name);
  if (unit == units.end() || number > std::numeric_limits<std::int64_t>::max() / unit->factor) {
    return std::nullopt;
  }
  return number * unit->factor;
}

// A count may also be written as C writes it: "+5", "0x10", and "-1" for the largest number.
std::optional<std::uint64_t> parse_count(const std::string& text) {
  if (const auto decimal = parse_scaled(text, count_units)) return decimal;
  char* end = nullptr;
  const std::uint64_t number = std::strtoull(text.c_str(), &end, 0);
  return text.empty() || *end != '\0' ? std::nullopt : std::optional(number);
}

// With the largest unit that divides it.
std::string spelled(std::uint64_t value, std::span<const Unit> units) {
  for (auto unit = units.rbegin(); unit != units.rend(); ++unit) {
    if (value >= unit->factor && value % unit->factor == 0)
      return std::to_string(value / unit->factor) + std::string(unit->name);
  }
  return std::to_string(value) + std::string(units.front().name);
}

// A kind of number: its units, how the help names it, and an example.
struct Scale {
  std::span<const Unit> units;
  const char* type_name;
  const char* example;
};

constexpr Scale durations{duration_units, "DURATION", "10s"};
constexpr Scale sizes{byte_units, "SIZE", "16MiB"};
constexpr Scale counts{count_units, "NUMBER", "10"};

CLI::Option* add_scaled(NumberFlags to, const std::string& flag, Scale scale,
                        std::uint64_t standard, Range range,
                        std::function<void(std::uint64_t)> store, const std::string& help) {
  const std::string bounds =
      spelled(range.min, scale.units) + " to " + spelled(range.max, scale.units);
  const auto parse = [=](const std::string& text) {
    const bool has_units = scale.units.size() > 1;
    const auto value = has_units ? parse_scaled(text, scale.units) : parse_count(text);
    if (!value) {
      throw CLI::ValidationError(
          flag, "'" + text + "' is not a valid value; write it as " + scale.example);
    }
    const std::uint64_t nearest = std::clamp(*value, range.min, range.max);
    if (nearest != *value)
      to.adjusted.push_back(flag + ' ' + text + " is outside the range " + bounds + "; using " +
                            spelled(nearest, scale.units));
    store(nearest);
  };
  return add_parsed(to.app, flag, scale.type_name, parse, help + " (" + bounds + ")")
      ->default_str(spelled(standard, scale.units));
}

void add_tempo_version(CLI::App& app, PolicyChoice& choice) {
  const auto parse = [&choice](const std::string& text) {
    const auto version = tempo::parse_version(text);
    if (!version) throw CLI::ValidationError("--tempo-version", version.error().message);
    choice.tempo_version = *version;
    choice.tempo_version_text = text;
  };
  add_parsed(
      app, "--tempo-version", "VERSION", parse,
      "Tempo version to check files for; it overrides the policy, the image and the version label");
}

// CLI11 2.4 silently drops a variable whose whole text fails its flag's check, even a valid list
// (App::_process_env). This reads such a variable as its flag, which throws if it is bad.
void read_dropped_twins(CLI::App& command) {
  for (CLI::Option* option : command.get_options()) {
    if (option->count() > 0 || option->get_envname().empty()) continue;
    const char* text = std::getenv(option->get_envname().c_str());
    if (text != nullptr && *text != '\0') option->add_result(text)->run_callback();
  }
}

}  // namespace

std::string environment_twin(const std::string& flag) {
  std::string name = "TEMPO_ADMISSION_";
  for (const char c : flag.substr(flag.find("--") + 2)) {
    name += c == '-' ? '_' : static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  }
  return name;
}

void when_parsed(CLI::App& command, std::function<void()> finish) {
  command.parse_complete_callback([&command, finish = std::move(finish)] {
    read_dropped_twins(command);
    finish();
  });
}

CLI::Option* add_text(CLI::App& app, const std::string& flag, std::string& value,
                      const std::string& help) {
  return app.add_option(flag, value, help)->envname(environment_twin(flag));
}

CLI::Option* add_switch(CLI::App& app, const std::string& flag, std::function<void()> turn_on,
                        const std::string& help) {
  return app.add_flag_callback(flag, std::move(turn_on), help)->envname(environment_twin(flag));
}

CLI::Option* add_parsed(CLI::App& app, const std::string& flag, const std::string& type_name,
                        const std::function<void(const std::string&)>& parse,
                        const std::string& help) {
  return app.add_option_function<std::string>(flag, parse, help)
      ->envname(environment_twin(flag))
      ->type_name(type_name);
}

CLI::Option* NumberFlags::duration(const std::string& flag, std::chrono::milliseconds& value,
                                   DurationRange range, const std::string& help) const {
  const auto store = [&value](std::uint64_t milliseconds) {
    value = std::chrono::milliseconds(static_cast<std::int64_t>(milliseconds));
  };
  const auto in_ms = [](std::chrono::milliseconds time) {
    return static_cast<std::uint64_t>(time.count());
  };
  return add_scaled(*this, flag, durations, in_ms(value), {in_ms(range.min), in_ms(range.max)},
                    store, help);
}

CLI::Option* NumberFlags::bytes(const std::string& flag, std::size_t& value, Range range,
                                const std::string& help) const {
  const auto store = [&value](std::uint64_t number) { value = number; };
  return add_scaled(*this, flag, sizes, value, range, store, help);
}

CLI::Option* NumberFlags::count(const std::string& flag, std::size_t& value, Range range,
                                const std::string& help) const {
  const auto store = [&value](std::uint64_t number) { value = number; };
  return add_scaled(*this, flag, counts, value, range, store, help);
}

CLI::Option* add_phase(CLI::App& app, std::optional<kube::Phase>& phase, const std::string& help) {
  const auto store = [&phase](kube::Phase chosen) { phase = chosen; };
  return add_choice<kube::Phase>(
      app, "--phase", {{"mutate", kube::Phase::mutate}, {"validate", kube::Phase::validate}}, store,
      help);
}

CLI::Option* add_format(CLI::App& app, ReportFormat& format) {
  return add_choice<ReportFormat>(
             app, "-o,--format",
             {{"text", ReportFormat::text},
              {"json", ReportFormat::json},
              {"sarif", ReportFormat::sarif},
              {"junit", ReportFormat::junit},
              {"code-quality", ReportFormat::code_quality},
              {"markdown", ReportFormat::markdown},
              {"html", ReportFormat::html}},
             [&format](ReportFormat chosen) { format = chosen; },
             "Format of the report; code-quality is GitLab's")
      ->default_str("text");
}

CLI::Option* add_webhook_output(CLI::App& app, WebhookOutput& output) {
  return add_choice<WebhookOutput>(
             app, "-o,--output",
             {{"manifests", WebhookOutput::manifests}, {"helm", WebhookOutput::helm}},
             [&output](WebhookOutput chosen) { output = chosen; },
             "Manifests, or the same webhooks as Helm values")
      ->default_str("manifests");
}

CLI::Option* add_chart(CLI::App& app, helm::ChartVersion& chart) {
  const auto parse = [&chart](const std::string& text) {
    const auto at = text.find('@');
    chart = {text.substr(0, at), at == std::string::npos ? "" : text.substr(at + 1)};
    if (!helm::is_in_table(chart.name))
      throw CLI::ValidationError(
          "--chart", "unknown chart '" + chart.name +
                         "'; write tempo-distributed@4.7.0, tempo@3.2.2 or tempo-tenants");
  };
  return add_parsed(app, "--chart", "NAME[@VERSION]", parse,
                    "The chart that Helm values are for, where no file says which");
}

CLI::Option* add_now(CLI::App& app, GivenTime& now) {
  const auto parse = [&now](const std::string& text) {
    now = parse_rfc3339(text);
    if (!now) now = parse_date(text);
    if (!now)
      throw CLI::ValidationError("--now", "'" + text + "' is not a valid time; write it like " +
                                              "YYYY-MM-DD or YYYY-MM-DDThh:mm:ssZ");
  };
  return add_parsed(
      app, "--now", "TIME", parse,
      "Check the expiry of tokens and suppressions as if it were this time; default: now");
}

std::string is_not_negative(const std::string& text) {
  return text.find('-') == std::string::npos ? "" : "'" + text + "' must not be negative";
}

CLI::Option* add_color(CLI::App& app, std::optional<Colour>& colour) {
  return add_choice<std::optional<Colour>>(
             app, "--color",
             {{"auto", std::nullopt}, {"always", Colour::always}, {"never", Colour::never}},
             [&colour](std::optional<Colour> chosen) { colour = chosen; },
             "When to color the text report; auto: on a terminal, unless NO_COLOR is set")
      ->default_str("auto");
}

CLI::Option* add_fail_on(CLI::App& app, FailOn& fail_on) {
  const std::string of_loss =
      app.get_option_no_throw("--base") == nullptr
          ? ""
          : "; loss: also a change that may lose traces (needs --base or --upgrade)";
  const auto names = fail_on_names();
  const std::vector<std::string> known(names.begin(), names.end());
  const auto store = [&fail_on](const std::vector<std::string>& given) {
    fail_on = FailOn();
    for (const auto& [word, causes] : fail_on_words)
      if (std::ranges::count(given, word) > 0) fail_on.add(causes);
    if (std::ranges::count(given, "never") > 0 && !fail_on.is_never())
      throw CLI::ValidationError("--fail-on", "'never' cannot be combined with another word");
  };
  return app
      .add_option_function<std::vector<std::string>>(
          "--fail-on", store,
          "What gives exit code 1; a list with commas, such as warning,not-judged. Errors and "
          "outages always do, except with 'error' (only errors) and 'never'. not-judged: also a "
          "file or object that could not be checked" +
              of_loss)
      ->allow_extra_args(false)
      ->delimiter(',')
      ->check(CLI::IsMember(known).description(""))
      ->envname(environment_twin("--fail-on"))
      ->type_name(joined(known, "|"))
      ->default_str("outage");
}

void add_policy_flags(CLI::App& app, PolicyChoice& choice) {
  add_text(app, "--policy", choice.source,
           app.get_name() == "serve"
               ? "Policy file, chart values, or preset:NAME"
               : "Policy file, chart values, preset:NAME, or installed for the webhook's")
      ->capture_default_str()
      ->type_name("FILE|preset:NAME");
  add_choice<policy::Mode>(
      app, "--mode",
      {{"enforce", policy::Mode::enforce},
       {"warn", policy::Mode::warn},
       {"audit", policy::Mode::audit},
       {"off", policy::Mode::off}},
      [&choice](policy::Mode mode) { choice.ceiling = mode; },
      "Lower the policy's rules to at most this mode: enforce refuses and patches, warn only "
      "warns, audit only logs");
  add_tempo_version(app, choice);
  add_text(app, "--values-dir", choice.values_dir,
           "Directory of the files that fromFile names in the policy; not for Helm values")
      ->type_name("DIR");
}

void add_cluster_flags(CLI::App& app, client::ClusterAccess& access) {
  add_text(app, "--context", access.context,
           "Context of kubectl; default: the current one, or in a pod its service account")
      ->type_name("NAME");
  add_text(app, "--kubeconfig", access.kubeconfig, "Kubeconfig file; default: that of kubectl")
      ->type_name("FILE");
  add_api_server_flags(app, access);
}

void add_api_server_flags(CLI::App& app, client::ClusterAccess& access) {
  add_text(app, "--kube-url", access.url, "URL of the API server, to connect without kubectl")
      ->type_name("URL");
  add_text(app, "--kube-token-file", access.token_file,
           "Bearer token for the API server; read for each request, or once from a pipe")
      ->type_name("FILE");
  add_text(app, "--kube-ca-file", access.ca_file, "CA certificates of the API server, PEM")
      ->type_name("FILE");
  add_switch(
      app, "--allow-plain-http", [&access] { access.plain_http = client::PlainHttp::allowed; },
      "Allow http:// URLs; tokens are then not encrypted");
}

Result<server::Address> parse_listen_address(std::string_view text) {
  const auto colon = text.rfind(':');
  const auto port =
      colon == text.npos ? std::nullopt : parse_scaled(text.substr(colon + 1), count_units);
  std::string_view host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  const bool is_any = host.empty();
  const auto without_zone = host.substr(0, host.find('%'));
  if (!port || *port > UINT16_MAX || !(is_any || is_ipv4(host) || is_ipv6(without_zone)))
    return failure("'" + std::string(text) +
                   "' must be ADDRESS:PORT, like 0.0.0.0:8443 or [::]:8443");
  return server::Address{is_any ? "::" : std::string(host), static_cast<std::uint16_t>(*port)};
}

}  // namespace tempo_admission::app
