// The words and units that flags accept, as CLI11 options. Knows nothing of which flags exist. Each
// function writes to its reference while CLI11 parses, so it must outlive `app`.
#pragma once

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/command.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/server/options.hpp"

namespace tempo_admission::app {

// The environment variable of a flag: --tls-cert is TEMPO_ADMISSION_TLS_CERT.
[[nodiscard]] std::string environment_twin(const std::string& flag);

// Calls `finish` once the command's flags and their variables are read. A bad variable is refused
// as its flag is, and the variables of other commands are ignored.
void when_parsed(CLI::App& command, std::function<void()> finish);

CLI::Option* add_text(CLI::App& app, const std::string& flag, std::string& value,
                      const std::string& help);

// A flag without a value.
CLI::Option* add_switch(CLI::App& app, const std::string& flag, std::function<void()> turn_on,
                        const std::string& help);
// The command lives as long as `sub`.
template <class T>
T& command_of(
    CLI::App& sub, std::optional<Command>& chosen,
    const std::function<void(T&)>& finish = [](T&) {}) {
  const auto command = std::make_shared<T>();
  when_parsed(sub, [command, &chosen, finish] {
    finish(*command);
    chosen = *command;
  });
  return *command;
}

// A flag without a value, which gives `target` this one.
template <class T>
CLI::Option* add_setter(CLI::App& app, const char* flag, T& target, T value, const char* help) {
  return add_switch(app, flag, [&target, value] { target = value; }, help);
}

// A flag whose default is what `text` has now.
inline void add_optional(CLI::App& app, const char* flag, const char* type, std::string& text,
                         const char* help) {
  add_text(app, flag, text, help)->capture_default_str()->type_name(type);
}

// A flag whose value `parse` reads and stores; it throws CLI::ValidationError.
CLI::Option* add_parsed(CLI::App& app, const std::string& flag, const std::string& type_name,
                        const std::function<void(const std::string&)>& parse,
                        const std::string& help);

// A flag that takes one of these words.
template <class T>
CLI::Option* add_choice(CLI::App& app, const std::string& flag,
                        const std::vector<std::pair<std::string, T>>& choices,
                        std::function<void(T)> store, const std::string& help) {
  std::vector<std::string> names;
  for (const auto& choice : choices) names.push_back(choice.first);
  const auto pick = [=](const std::string& name) {
    store(std::ranges::find(choices, name, &std::pair<std::string, T>::first)->second);
  };
  return add_parsed(app, flag, joined(names, "|"), pick, help)
      ->check(CLI::IsMember(names).description(""));
}

// Both ends are allowed, and the help states them.
struct Range {
  std::uint64_t min;
  std::uint64_t max;
};
struct DurationRange {
  std::chrono::milliseconds min;
  std::chrono::milliseconds max;
};

// Adds flags that take a number. A value outside its range is replaced by the nearest one inside,
// and a line in `adjusted` reports that: a deployment must not stop starting over a tuning flag.
struct NumberFlags {
  CLI::App& app;
  std::vector<std::string>& adjusted;

  // "10s", "500ms", "2m", "1h".
  CLI::Option* duration(const std::string& flag, std::chrono::milliseconds& value,
                        DurationRange range, const std::string& help) const;
  // "65536", "64KiB", "16MiB".
  CLI::Option* bytes(const std::string& flag, std::size_t& value, Range range,
                     const std::string& help) const;
  // "100", "0x64"; a negative number asks for no limit, and so for the end of the range.
  CLI::Option* count(const std::string& flag, std::size_t& value, Range range,
                     const std::string& help) const;
};

// A check for a number of threads, which is not a limit that could be lifted.
[[nodiscard]] std::string is_not_negative(const std::string& text);

CLI::Option* add_phase(CLI::App& app, std::optional<kube::Phase>& phase, const std::string& help);
CLI::Option* add_format(CLI::App& app, ReportFormat& format);
CLI::Option* add_color(CLI::App& app, std::optional<Colour>& colour);
CLI::Option* add_webhook_output(CLI::App& app, WebhookOutput& output);
// "tempo-distributed@2.26.2": of one of the charts that are known.
CLI::Option* add_chart(CLI::App& app, helm::ChartVersion& chart);
// A timestamp of RFC 3339, or a date: its first second in UTC.
CLI::Option* add_now(CLI::App& app, GivenTime& now);
CLI::Option* add_fail_on(CLI::App& app, FailOn& fail_on);

// --policy, --mode, --tempo-version, --values-dir: common to all commands that load a policy.
void add_policy_flags(CLI::App& app, PolicyChoice& choice);

// --context, --kubeconfig, --kube-* and --allow-plain-http: how to reach the API server.
void add_cluster_flags(CLI::App& app, client::ClusterAccess& access);
// The same without the flags for kubectl.
void add_api_server_flags(CLI::App& app, client::ClusterAccess& access);

// "0.0.0.0:8443", "[::1]:8443" or ":8443", which is "[::]:8443". The port follows the last colon,
// so the brackets are optional. Error: one line.
[[nodiscard]] Result<server::Address> parse_listen_address(std::string_view text);

}  // namespace tempo_admission::app
