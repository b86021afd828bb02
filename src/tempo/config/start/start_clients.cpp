// Reports settings with which Tempo fails to create its Kafka or Redis client. Sources: Validate()
// in pkg/ingest/config.go, which a distributor that writes to Kafka calls, and NewRedisClient() in
// pkg/cache.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "tempo/config/config_values.hpp"
#include "tempo/config/rules/cache_clients.hpp"
#include "tempo/config/start/start_flags.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/config/start/start_scene.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/modules.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr const char* sasl_credentials_hint =
    "set both, or remove the line; the flag -ingest.sasl-password can take the password from a "
    "Secret";

// Checks the settings of one Kafka or Redis client. `modules` are the Tempo modules that create the
// client, and `versions` are the releases that refuse invalid settings.
struct ClientChecker {
  const ClientBlock& block;
  Modules modules;
  VersionSet versions;
  StartReport& report;

  [[nodiscard]] bool is_overridden_by_flag(std::string_view name) const {
    return is_left_to_flag(block.path + '.' + std::string(name), report.reading());
  }
  [[nodiscard]] bool may_be_set(std::string_view name) const {
    return !block.fields.text(name).empty() || is_overridden_by_flag(name);
  }

  // Reports that the field `name` contradicts another. A field with a variable is not reported,
  // because the variable may be empty.
  void report_conflict(std::string_view name, const std::string& problem,
                       const std::string& hint) const {
    const auto node = block.fields.last(name);
    if (!node || has_env_syntax(node)) return;
    report.add_for(
        versions, code::config_contradiction, block.path + '.' + std::string(name),
        {ConfigValue::From::file, node, {}},
        {problem + ": the " + std::string(report.scene().name_of(modules)) + " would not start",
         hint});
  }

  void check_both_or_neither_set(std::string_view first, std::string_view second) const {
    if (block.fields.given({first, second}) != 1 || is_overridden_by_flag(first) ||
        is_overridden_by_flag(second))
      return;
    report_conflict(block.fields.text(first).empty() ? second : first,
                    in_quotes(first) + " and " + in_quotes(second) + " must be set together",
                    "write both, or remove the line");
  }

  // Source: GetTLSConfig() in dskit.
  void check_tls() const {
    if (!block.fields.flag("tls_enabled") || is_overridden_by_flag("tls_enabled")) return;
    check_both_or_neither_set("tls_cert_path", "tls_key_path");
    check_tls_names(block, modules, versions, report);
  }
};

// A SASL mechanism that takes its credentials from exactly one of `fields`.
struct SaslSources {
  std::string_view mechanism;
  std::array<std::string_view, 3> fields;
};

constexpr auto sasl_sources = std::to_array<SaslSources>({
    {"OAUTHBEARER",
     {"sasl_oauthbearer_token", "sasl_oauthbearer_file_path", "sasl_oauthbearer_http_socket_path"}},
    {"AWS_MSK_IAM",
     {"sasl_msk_iam_access_key", "sasl_msk_iam_file_path", "sasl_msk_iam_http_socket_path"}},
});

void check_sasl(const ClientChecker& kafka) {
  constexpr std::string_view field = "sasl_mechanism";
  const BlockFields& fields = kafka.block.fields;
  if (kafka.is_overridden_by_flag(field)) return;
  const auto mechanism = fields.text(field);
  if (mechanism.starts_with("SCRAM-") &&
      !(kafka.may_be_set("sasl_username") && kafka.may_be_set("sasl_password")))
    kafka.report_conflict(field, "SCRAM needs 'sasl_username' and 'sasl_password'",
                          sasl_credentials_hint);
  if (mechanism == "AWS_MSK_IAM")
    kafka.check_both_or_neither_set("sasl_msk_iam_access_key", "sasl_msk_iam_secret_key");
  const auto* const row = std::ranges::find(sasl_sources, mechanism, &SaslSources::mechanism);
  if (row == sasl_sources.end()) return;
  const auto may_be_set = [&](std::string_view name) { return kafka.may_be_set(name); };
  const auto is_literal = [&](std::string_view name) {
    return may_be_set(name) && !kafka.is_overridden_by_flag(name) &&
           !has_env_syntax(fields.last(name));
  };
  if (std::ranges::none_of(row->fields, may_be_set) ||
      std::ranges::count_if(row->fields, is_literal) > 1)
    kafka.report_conflict(field,
                          std::string(mechanism) + " needs exactly one source of credentials",
                          "write one of " + joined(row->fields));
}

void report_at_either_field(std::string_view first, std::string_view second, const Message& message,
                            StartReport& report) {
  if (const auto path = report.first_written(first, second); !path.empty())
    report.add(code::config_contradiction, path, report.written(path), message);
}

// PLAIN is the only SASL mechanism up to Tempo 3.0.
void check_plain_sasl(StartReport& report) {
  constexpr std::string_view user = "ingest.kafka.sasl_username";
  constexpr std::string_view password = "ingest.kafka.sasl_password";
  const auto& reading = report.reading();
  constexpr std::string_view mechanism = "ingest.kafka.sasl_mechanism";
  if (!is_one_of(reading.text(mechanism), {"", "PLAIN"}) || is_left_to_flag(mechanism, reading) ||
      reading.text(user).empty() == reading.text(password).empty() ||
      is_left_to_flag(reading.text(user).empty() ? user : password, reading))
    return;
  report_at_either_field(
      user, password,
      {"'sasl_username' and 'sasl_password' must be set together: the distributor would not start",
       sasl_credentials_hint},
      report);
}

void check_consumer_lags(StartReport& report) {
  constexpr std::string_view target_lag = "ingest.kafka.target_consumer_lag_at_startup";
  constexpr std::string_view max_lag = "ingest.kafka.max_consumer_lag_at_startup";
  const auto target = report.reading().duration(target_lag);
  const auto maximum = report.reading().duration(max_lag);
  if (!target || !maximum || (*target <= *maximum && (*target == 0) == (*maximum == 0))) return;
  report_at_either_field(max_lag, target_lag,
                         {"'max_consumer_lag_at_startup' (" + duration_text(*maximum) +
                              ") does not fit 'target_consumer_lag_at_startup' (" +
                              duration_text(*target) + "): the distributor would not start",
                          "write a maximum that is not below the target, or 0s for both"},
                         report);
}

void check_kafka(StartReport& report) {
  check_plain_sasl(report);
  check_consumer_lags(report);
  constexpr std::string_view path = "ingest.kafka";
  const auto node = report.reading().node(path);
  if (!node) return;
  const ClientBlock block{std::string(path), BlockFields(node)};
  const ClientChecker kafka{block, module::distributor, since_3_1, report};
  check_sasl(kafka);
  kafka.check_tls();
}

}  // namespace

void check_start_clients(StartReport& report) {
  const StartScene& scene = report.scene();
  if (scene.runs(module::distributor) && scene.has_kafka()) check_kafka(report);
  if (!scene.runs(module::store) || !since_3_1.contains(report.reading().version())) return;
  for (const ClientBlock& redis : cache_clients(report.reading(), "redis"))
    ClientChecker{redis, module::store, since_3_1, report}.check_tls();
}

}  // namespace tempo_admission::tempo
