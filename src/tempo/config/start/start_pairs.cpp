// Values that contradict each other, and those that must not be empty or missing.
#include <algorithm>
#include <string>

#include "tempo/config/start/start_flags.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using From = ConfigValue::From;

constexpr std::string_view backend_after = "query_frontend.search.query_backend_after";
constexpr std::string_view end_cutoff = "query_frontend.query_end_cutoff";
constexpr std::string_view ingesters_until = "query_frontend.search.query_ingesters_until";

// `lower` must not be above `upper`. A version without one of them has no such rule.
void check_order(StartReport& report, std::string_view lower, std::string_view upper) {
  const auto least = report.reading().duration(lower);
  const auto most = report.reading().duration(upper);
  if (!least || !most || *least <= *most) return;
  const auto at = report.first_written(backend_after, lower == backend_after ? upper : lower);
  if (at.empty()) return;
  const auto words = [](std::string_view path, std::int64_t value) {
    return quoted_excerpt(last_of(path)) + " (" + duration_text(value) + ')';
  };
  report.add(code::config_contradiction, at, report.written(at),
             {words(lower, *least) + " is above " + words(upper, *most) +
                  ": the query-frontend would not start",
              at == lower ? "write " + duration_text(*most) + " or less"
                          : "write " + duration_text(*least) + " or more"});
}

void check_query_windows(StartReport& report) {
  if (!report.scene().runs(module::query_frontend)) return;
  check_order(report, end_cutoff, backend_after);
  check_order(report, backend_after, ingesters_until);
}

// `server` is "server." or "internal_server.".
void check_source_ips(const std::string& server, StartReport& report) {
  const auto header_path = server + "log_source_ips_header";
  const auto regex_path = server + "log_source_ips_regex";
  const auto header = report.reading().text(header_path);
  const auto regex = report.reading().text(regex_path);
  const auto& at = regex.empty() ? header_path : regex_path;
  const auto value = report.written(at);
  if (value.row == nullptr) return;
  if (header.empty() != regex.empty())
    report.add(code::config_contradiction, at, value,
               {quoted_excerpt(last_of(at)) + " needs " +
                    quoted_excerpt(last_of(regex.empty() ? regex_path : header_path)) +
                    ": the server would not start",
                "write both, or remove the line"});
  else if (report.reading().report().regexes().fault_of(regex))
    report.add(code::config_contradiction, at, value,
               {"not a valid regular expression: the server would not start",
                "write one in Go's syntax, with a group for the address"});
}

void check_server(const std::string& server, StartReport& report) {
  check_source_ips(server, report);
  const auto& reading = report.reading();
  const auto http_path = server + "http_listen_port";
  const auto grpc_path = server + "grpc_listen_port";
  const auto http = reading.number(http_path);
  if (!http || http != reading.number(grpc_path) || *http == 0) return;
  if (reading.text(server + "http_listen_address") != reading.text(server + "grpc_listen_address"))
    return;
  const auto at = report.first_written(grpc_path, http_path);
  if (at.empty()) return;
  report.add(code::config_contradiction, at, report.written(at),
             {"HTTP and gRPC share port " + std::to_string(*http) + ": the server would not start",
              "write another port, such as " + std::string(*http == 9095 ? "3200" : "9095")});
}

struct Needed {
  std::string_view path;
  Modules modules;
  std::string_view what;
  StartCondition only_if = &StartScene::always;
};

constexpr auto needed_rows = std::to_array<Needed>({
    {"storage.trace.wal.path", module::store, "directory"},
    {"storage.trace.local.path", module::store, "directory", &StartScene::has_local_backend},
    {"live_store.wal.path", module::live_store, "directory"},
    {"live_store.shutdown_marker_dir", module::live_store, "directory"},
    {"metrics_generator.processor.host_info.metric_name", module::metrics_generator,
     "name of a metric", &StartScene::has_generator},
    {"metrics_generator.processor.host_info.host_identifiers", module::metrics_generator, "list",
     &StartScene::has_generator},
});

bool is_empty(const ConfigValue& value) {
  if (value.from == From::zero) return true;
  if (value.node.kind() == yaml::NodeKind::scalar) return value.node.as_string().empty();
  return value.node.size() == 0;
}

std::string needed_hint(const ConfigValue& value) {
  const auto given = value.row->default_value;
  if (given.empty() || given == "\"\"") return "write one, such as /var/tempo/blocks";
  if (given.find('\n') != std::string_view::npos) return "remove the line for the default";
  return "write " + std::string(given) + ", the default, or remove the line";
}

void check_needed(const Needed& row, StartReport& report) {
  const auto& scene = report.scene();
  if (!scene.runs(row.modules) || !(scene.*row.only_if)()) return;
  const auto value = report.written(row.path);
  if (value.row == nullptr || !is_empty(value)) return;
  report.add(code::config_empty_value, row.path, value,
             {"empty " + std::string(row.what) + ": the " +
                  std::string(scene.name_of(row.modules)) + " would not start",
              needed_hint(value)});
}

bool runs_in_parts(const StartReport& report) {
  return report.scene().runs_in_parts();
}

bool has_kafka(const StartReport& report) {
  return runs_in_parts(report) && report.scene().has_kafka();
}

// With any other target, Tempo skips a generator that has no directory.
bool runs_only_a_generator(const StartReport& report) {
  const auto targets = report.reading().targets();
  return std::any_of(targets.begin(), targets.end(),
                     [](auto target) { return target.starts_with("metrics-generator"); });
}

// Settings without a default. cmd/tempo/app/modules.go: initQuerier(), initGenerator();
// modules/distributor/config.go: Validate(), which asks pkg/ingest.
struct Missing {
  std::string_view path;
  Modules modules;
  bool (*is_needed)(const StartReport& report);
  std::string_view hint;
};

constexpr auto missing_rows = std::to_array<Missing>({
    {"querier.frontend_worker.frontend_address", module::querier, runs_in_parts,
     "write the address of the query-frontend, such as tempo-query-frontend-discovery:9095"},
    {"metrics_generator.storage.path", module::metrics_generator, runs_only_a_generator,
     "write a directory, such as /var/tempo/wal"},
    {"ingest.kafka.topic", module::distributor, has_kafka,
     "write the topic that distributors write to; only 'target: all' runs without Kafka"},
});

void check_missing(const Missing& row, StartReport& report) {
  const auto& reading = report.reading();
  if (!report.scene().runs(row.modules) || !row.is_needed(report)) return;
  if (!reading.text(row.path).empty() || is_left_to_flag(row.path, reading)) return;
  reading.report().add(
      code::config_empty_value, report.place_for(row.path), Path{.name = row.path}, [&] {
        return Message{quoted_excerpt(row.path) + " is not set: the " +
                           std::string(report.scene().name_of(row.modules)) + " would not start",
                       std::string(row.hint)};
      });
}

}  // namespace

void check_start_pairs(StartReport& report) {
  check_query_windows(report);
  check_server("server.", report);
  if (report.scene().has_internal_server()) check_server("internal_server.", report);
  for (const auto& row : needed_rows) check_needed(row, report);
  for (const auto& row : missing_rows) check_missing(row, report);
}

}  // namespace tempo_admission::tempo
