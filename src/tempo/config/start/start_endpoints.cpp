// Object stores that their client cannot open: an empty block, or an address that minio-go refuses.
#include <string>

#include "tempo/config/start/start_flags.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

// A block that names a backend, and has the settings of each one.
struct Storage {
  std::string_view prefix;
  Modules modules;
  StartCondition only_if;
};

constexpr auto storages = std::to_array<Storage>({
    {"storage.trace.", module::store, &StartScene::always},
    {"overrides.user_configurable_overrides.client.", module::overrides,
     &StartScene::has_user_overrides},
});

void check_backend_block(const Storage& row, std::string_view backend, StartReport& report) {
  if (backend != "local" && backend != "s3" && backend != "gcs" && backend != "azure") return;
  const auto path = std::string(row.prefix).append(backend);
  const auto value = report.written(path);
  if (value.from != ConfigValue::From::zero) return;
  report.add(code::config_empty_value, path, value,
             {quoted_excerpt(backend) + " is empty: the " +
                  std::string(report.scene().name_of(row.modules)) + " would not start",
              ""});
}

void check_endpoint(const Storage& row, StartReport& report) {
  const auto& scene = report.scene();
  if (!scene.runs(row.modules) || !(scene.*row.only_if)()) return;
  const std::string backend_path = report.reading().in_form(row.prefix) + "backend";
  if (is_left_to_flag(backend_path, report.reading())) return;
  const auto backend = report.reading().text(backend_path);
  check_backend_block(row, backend, report);
  if (backend != "s3") return;
  const auto path = std::string(row.prefix) + "s3.endpoint";
  const auto value = report.written(path);
  if (value.from != ConfigValue::From::file) return;
  const auto endpoint = value.node.as_string();
  // A single slash at the end does not count as a path.
  const auto slash = endpoint.find('/');
  if (slash == std::string_view::npos || slash + 1 == endpoint.size()) return;
  Message words{"the S3 endpoint must be a host, not a URL: the " +
                    std::string(scene.name_of(row.modules)) + " would not start",
                "write the host only, for example s3.eu-central-1.amazonaws.com"};
  if (endpoint.starts_with("http://")) words.hint += ", and insecure: true";
  report.add(code::config_endpoint, path, value, words);
}

}  // namespace

void check_start_endpoints(StartReport& report) {
  for (const auto& row : storages) check_endpoint(row, report);
}

}  // namespace tempo_admission::tempo
