// Strings that must be one of a few: backends, codecs, versions, networks.
#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using From = ConfigValue::From;
using Names = std::span<const std::string_view>;

constexpr auto backends = std::to_array<std::string_view>({"local", "s3", "gcs", "azure"});
constexpr auto block_versions = std::to_array<std::string_view>(
    {"vParquet3", "vParquet4", "vParquet5", "vParquet5-preview2", "vParquet2", "v2"});
constexpr auto codecs = std::to_array<std::string_view>({"push-bytes", "otlp"});
constexpr auto limiters = std::to_array<std::string_view>({"series", "entity"});
constexpr auto ring_modes = std::to_array<std::string_view>({"partition", "generator"});
constexpr auto networks =
    std::to_array<std::string_view>({"tcp", "tcp4", "tcp6", "unix", "unixpacket"});
constexpr auto tls_versions = std::to_array<std::string_view>(
    {"VersionTLS12", "VersionTLS13", "VersionTLS10", "VersionTLS11"});
constexpr auto stores =
    std::to_array<std::string_view>({"memberlist", "consul", "etcd", "inmemory", "multi"});
constexpr auto kafka_compressions =
    std::to_array<std::string_view>({"none", "gzip", "snappy", "lz4", "zstd"});
constexpr auto sasl_mechanisms = std::to_array<std::string_view>(
    {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER", "AWS_MSK_IAM"});
constexpr auto client_auths = std::to_array<std::string_view>(
    {"NoClientCert", "RequestClientCert", "RequireAnyClientCert", "RequireClientCert",
     "VerifyClientCertIfGiven", "RequireAndVerifyClientCert"});
// Those of Go's crypto/tls, the insecure ones at the end.
constexpr auto cipher_suites = std::to_array<std::string_view>({
    "TLS_AES_128_GCM_SHA256",
    "TLS_AES_256_GCM_SHA384",
    "TLS_CHACHA20_POLY1305_SHA256",
    "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
    "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
    "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
    "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
    "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
    "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
    "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
    "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
    "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
    "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
    "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
    "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
    "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
    "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
    "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
    "TLS_RSA_WITH_AES_128_CBC_SHA",
    "TLS_RSA_WITH_AES_128_CBC_SHA256",
    "TLS_RSA_WITH_AES_128_GCM_SHA256",
    "TLS_RSA_WITH_AES_256_CBC_SHA",
    "TLS_RSA_WITH_AES_256_GCM_SHA384",
    "TLS_RSA_WITH_RC4_128_SHA",
});

enum class Form : std::uint8_t {
  required,
  optional,      // may be empty
  any_case,      // optional; case and the blanks around it do not count
  list,          // optional, comma-separated, without blanks
  list_of_words  // the same, blanks do not count
};

struct NameRow {
  std::string_view path;
  Modules modules;
  std::string_view what;
  Names names;
  Form form;
  StartCondition only_if = &StartScene::always;
  VersionSet versions = VersionSet::all();  // that check the name
};

constexpr Modules gossipers = module::distributor | module::ingester | module::querier |
                              module::metrics_generator | module::live_store;

constexpr auto name_rows = std::to_array<NameRow>({
    {"storage.trace.backend", module::store, "storage backend", backends, Form::required},
    {"storage.trace.block.version", module::store, "block version", block_versions, Form::required},
    {"storage.trace.wal.version", module::store, "block version", block_versions, Form::optional},
    {"metrics_generator.traces_storage.version", module::metrics_generator, "block version",
     block_versions, Form::required, &StartScene::checks_traces_wal},
    {"metrics_generator.traces_query_storage.version", module::metrics_generator, "block version",
     block_versions, Form::required, &StartScene::checks_query_wal},
    {"block_builder.block.version", module::block_builder, "block version", block_versions,
     Form::required},
    {"overrides.user_configurable_overrides.client.backend", module::overrides, "storage backend",
     backends, Form::required, &StartScene::has_user_overrides},
    {"metrics_generator.codec", module::metrics_generator, "codec", codecs, Form::required,
     &StartScene::has_generator},
    {"metrics_generator.limiter_type", module::metrics_generator, "limiter type", limiters,
     Form::required, &StartScene::has_generator},
    {"metrics_generator.ring_mode", module::metrics_generator, "ring mode", ring_modes,
     Form::required, &StartScene::has_generator},
    // The servers, of which the internal one is off unless the file turns it on.
    {"server.http_listen_network", module::server, "network", networks, Form::optional},
    {"server.grpc_listen_network", module::server, "network", networks, Form::optional},
    {"server.tls_min_version", module::server, "TLS version", tls_versions, Form::optional},
    {"server.tls_cipher_suites", module::server, "cipher suite", cipher_suites, Form::list},
    {"internal_server.http_listen_network", module::server, "network", networks, Form::optional,
     &StartScene::has_internal_server},
    {"internal_server.grpc_listen_network", module::server, "network", networks, Form::optional,
     &StartScene::has_internal_server},
    {"internal_server.tls_min_version", module::server, "TLS version", tls_versions, Form::optional,
     &StartScene::has_internal_server},
    {"internal_server.tls_cipher_suites", module::server, "cipher suite", cipher_suites, Form::list,
     &StartScene::has_internal_server},
    // Rings.
    {"ingester.lifecycler.ring.kvstore.store",
     module::distributor | module::ingester | module::querier, "store of the ring", stores,
     Form::required, &StartScene::has_rings},
    {"metrics_generator.ring.kvstore.store", module::metrics_generator, "store of the ring", stores,
     Form::required, &StartScene::has_shared_generator_ring},
    {"live_store.ring.kvstore.store", module::live_store, "store of the ring", stores,
     Form::required, &StartScene::has_rings},
    {"live_store.partition_ring.kvstore.store", module::live_store, "store of the ring", stores,
     Form::required, &StartScene::has_rings},
    {"compactor.ring.kvstore.store", module::compactor, "store of the ring", stores,
     Form::optional},
    {"backend_worker.ring.kvstore.store", module::backend_worker, "store of the ring", stores,
     Form::optional, &StartScene::has_rings},
    {"distributor.ring.kvstore.store", module::distributor, "store of the ring", stores,
     Form::required, &StartScene::has_global_rates},
    {"memberlist.tls_min_version", gossipers, "TLS version", tls_versions, Form::optional,
     &StartScene::has_memberlist_tls},
    {"memberlist.tls_cipher_suites", gossipers, "cipher suite", cipher_suites, Form::list_of_words,
     &StartScene::has_memberlist_tls},
    // Kafka.
    {"ingest.kafka.producer_compression", module::distributor, "compression", kafka_compressions,
     Form::any_case, &StartScene::has_kafka, since_3_1},
    {"ingest.kafka.sasl_mechanism", module::distributor, "SASL mechanism", sasl_mechanisms,
     Form::optional, &StartScene::has_kafka, since_3_1},
});

// Names that only some versions take; they take all other names of a row.
struct LimitedName {
  std::string_view name;
  VersionSet versions;
};

// tempodb/encoding/versioned.go, and ValidateConfig() of tempodb/encoding/common.
constexpr auto limited_names = std::to_array<LimitedName>({
    {"v2", VersionSet::before(Version::v3_0)},
    {"vParquet2", VersionSet::before(Version::v2_9)},
    {"vParquet3", VersionSet::before(Version::v3_1)},
    {"vParquet4", VersionSet::since(Version::v2_5)},
    {"vParquet5-preview2", VersionSet::of(Version::v2_9)},
    {"vParquet5", VersionSet::since(Version::v2_10)},
});

VersionSet versions_taking(std::string_view name) {
  const auto* const limited = std::ranges::find(limited_names, name, &LimitedName::name);
  return limited == limited_names.end() ? VersionSet::all() : limited->versions;
}

// The first name of a comma-separated list that is not known; nullopt if all are.
std::optional<std::string_view> unknown_item(std::string_view list, const NameRow& row) {
  while (true) {
    const auto comma = list.find(',');
    auto name = list.substr(0, comma);
    if (row.form == Form::list_of_words) name = without_blanks_around(name, " ");
    if (!is_one_of(name, row.names)) return name;
    if (comma == std::string_view::npos) return std::nullopt;
    list.remove_prefix(comma + 1);
  }
}

std::optional<std::string_view> unknown_name(std::string_view text, const NameRow& row,
                                             Version version) {
  if (row.form == Form::any_case) {
    const auto name = lower_case(without_blanks_around(text));
    return name.empty() || is_one_of(name, row.names) ? std::nullopt : std::optional(text);
  }
  if (text.empty() && row.form != Form::required) return std::nullopt;
  if (row.form == Form::list || row.form == Form::list_of_words) return unknown_item(text, row);
  // Tempo 2.9 starts with any preview of a block version.
  const auto name = text.starts_with("vParquet5-preview") ? "vParquet5-preview2" : text;
  const bool is_known = is_one_of(name, row.names) && versions_taking(name).contains(version);
  return is_known ? std::nullopt : std::optional(text);
}

void report_name(const NameRow& row, std::string_view name, const ConfigValue& value,
                 StartReport& report) {
  const Version version = report.reading().version();
  std::vector<std::string_view> candidates(row.names.begin(), row.names.end());
  std::erase_if(candidates, [&](auto one) { return !versions_taking(one).contains(version); });
  const std::string consequence =
      ": the " + std::string(report.scene().name_of(row.modules)) + " would not start";
  const std::string what(row.what);
  Message words =
      Message{name.empty() ? "empty " + what + consequence
                           : "unknown " + what + ' ' + quoted_or_redacted(name) + consequence,
              did_you_mean(name, candidates)}
          .quoting({name});
  if (is_one_of(name, row.names)) report.note_stop(~versions_taking(name));
  if (is_one_of(name, row.names))
    return report.add(
        about_name(code::config_unknown_value, !is_gone(versions_taking(name), version)), row.path,
        value,
        Message{"Tempo " + std::string(to_string(version)) + " has no " + what + ' ' +
                    quoted_or_redacted(name) + consequence,
                "remove the line to use the default; this value is valid in Tempo " +
                    list_of(versions_taking(name))}
            .quoting({name}));
  const bool is_whole = row.form == Form::required || row.form == Form::optional;
  if (is_whole && !name.empty()) words.fix = nearest_fix(name, candidates);
  report.add_for(row.versions,
                 about_name(code::config_unknown_value, may_be_new_name(name, row.names)), row.path,
                 value, words);
}

void check_value(const NameRow& row, const ConfigValue& value, StartReport& report) {
  if (value.from == From::file && value.node.kind() != yaml::NodeKind::scalar) return;
  const auto text = value.from == From::zero ? std::string_view() : value.node.as_string();
  if (const auto name = unknown_name(text, row, report.reading().version()))
    report_name(row, *name, value, report);
}

void check_row(const NameRow& row, StartReport& report) {
  const auto& scene = report.scene();
  if (!scene.runs(row.modules) || !(scene.*row.only_if)()) return;
  if (const auto value = report.written(row.path); value.row != nullptr)
    check_value(row, value, report);
}

std::vector<std::string_view> targets_of(Version version) {
  std::vector<std::string_view> known = {
      "all",          "distributor",       "ingester",          "querier",        "compactor",
      "live-store",   "metrics-generator", "backend-scheduler", "backend-worker", "query-frontend",
      "block-builder"};
  std::erase_if(known, [&](auto target) { return !is_target(target, version); });
  return known;
}

std::string target_hint(std::string_view name, Version version) {
  if (!is_target(name)) return did_you_mean(name, targets_of(version));
  const auto successor = successor_of_target(name);
  if (successor == "all")
    return "removed in 3.0; run all instead, with one replica, or the components apart";
  if (!successor.empty()) return "removed in 3.0; run " + std::string(successor) + " instead";
  return "it is a target of Tempo " + list_of(versions_with_target(name));
}

bool may_be_new_target(std::string_view name, Version version) {
  return !is_gone(versions_with_target(name), version) &&
         may_be_new_name(name, targets_of(version));
}

void check_target(StartReport& report) {
  const auto value = report.written("target");
  if (value.row == nullptr) return;
  const auto version = report.reading().version();
  const auto name = value.from == From::zero ? std::string_view() : value.node.as_string();
  if (is_target(name, version)) return;
  report.note_stop(~versions_with_target(name));
  Message words =
      Message{(name.empty() ? "empty target" : "unknown target " + quoted_or_redacted(name)) +
                  ": Tempo would not start",
              target_hint(name, version)}
          .quoting({name});
  if (!name.empty() && !is_target(name)) words.fix = nearest_fix(name, targets_of(version));
  report.add(about_name(code::config_unknown_value, may_be_new_target(name, version)), "target",
             value, words);
}

// Of the workloads, which win over the file's own. One finding for all of them: they have one
// place.
void check_target_flags(StartReport& report) {
  const auto& reading = report.reading();
  std::string unknown;
  std::string hints;
  bool may_be_new = true;
  for (const std::string& target : reading.settings().targets) {
    if (is_target(target, reading.version())) continue;
    may_be_new = may_be_new && may_be_new_target(target, reading.version());
    unknown += (unknown.empty() ? "" : ", ") + quoted_excerpt(target);
    hints += (hints.empty() ? "" : "; ") + quoted_excerpt(target) + ": " +
             target_hint(target, reading.version());
  }
  if (unknown.empty()) return;
  reading.report().add(
      about_name(code::config_unknown_value, may_be_new), report.place_for("target"),
      Path{.name = "target"}, [&] {
        return Message{"a workload would not start because its -target is unknown: " + unknown,
                       hints};
      });
}

// A server without a certificate and its key does not use TLS, and reads nothing of it.
void check_client_auth(const std::string& tls, StartReport& report) {
  const auto& reading = report.reading();
  if (reading.text(tls + ".cert").empty() && reading.text(tls + ".cert_file").empty()) return;
  if (reading.text(tls + ".key_file").empty() &&
      reading.values().at(tls + ".key").from != From::file)
    return;
  const auto path = tls + ".client_auth_type";
  check_row({path, module::server, "client authentication", client_auths, Form::optional}, report);
}

}  // namespace

void check_start_names(StartReport& report) {
  if (report.reading().settings().targets.empty())
    check_target(report);
  else
    check_target_flags(report);
  for (const auto& row : name_rows) check_row(row, report);
  check_client_auth("server.http_tls_config", report);
  check_client_auth("server.grpc_tls_config", report);
  if (!report.scene().has_internal_server()) return;
  check_client_auth("internal_server.http_tls_config", report);
  check_client_auth("internal_server.grpc_tls_config", report);
}

void check_tls_names(const ClientBlock& client, Modules modules, VersionSet versions,
                     StartReport& report) {
  const auto check = [&](std::string_view name, std::string_view what, Names names, Form form) {
    const auto node = client.fields.last(name);
    if (!client.fields.has(name) || has_env_syntax(node)) return;
    const std::string path = client.path + '.' + std::string(name);
    check_value({path, modules, what, names, form, &StartScene::always, versions},
                {From::file, node, {}}, report);
  };
  check("tls_min_version", "TLS version", tls_versions, Form::optional);
  check("tls_cipher_suites", "cipher suite", cipher_suites, Form::list_of_words);
}

bool is_known_name(std::string_view path, std::string_view text) {
  if (path == "target") return is_target(text);
  return std::any_of(name_rows.begin(), name_rows.end(), [&](const NameRow& row) {
    return row.path == path_in_file(path) && is_one_of(text, row.names);
  });
}

}  // namespace tempo_admission::tempo
