// The table of endpoints, for the README of a chart, for programs and for people.
#include <nlohmann/json.hpp>

#include "app/report/json_parts.hpp"
#include "app/report/report.hpp"
#include "app/report/table.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

Table rows_of(const std::vector<Endpoint>& endpoints) {
  Table rows{{"Service", "port", "path", "scheme", "scraped by"}};
  for (const Endpoint& one : endpoints) {
    std::string port = one.port == 0 ? "" : std::to_string(one.port);
    if (!one.port_name.empty()) port += " (" + one.port_name + ')';
    const auto who = one.scraped_by.empty() ? "nobody: " + one.reason : joined(one.scraped_by);
    rows.push_back({one.service, port, one.path, one.scheme, who});
  }
  return rows;
}

std::string as_json(const std::vector<Endpoint>& endpoints) {
  OrderedJson list = OrderedJson::array();
  for (const Endpoint& endpoint : endpoints)
    list.push_back({{"namespace", endpoint.namespace_name},
                    {"service", endpoint.service},
                    {"port", or_null(endpoint.port)},
                    {"portName", or_null(endpoint.port_name)},
                    {"path", or_null(endpoint.path)},
                    {"scheme", or_null(endpoint.scheme)},
                    {"scrapedBy", endpoint.scraped_by},
                    {"reason", or_null(endpoint.reason)}});
  return json_part({{"endpoints", std::move(list)}}, 0) + '\n';
}

}  // namespace

std::string write_endpoints(const std::vector<Endpoint>& endpoints, ReportFormat format) {
  if (format == ReportFormat::json) return as_json(endpoints);
  return format == ReportFormat::markdown ? table_as_markdown(rows_of(endpoints))
                                          : table_as_text(rows_of(endpoints));
}

}  // namespace tempo_admission::app
