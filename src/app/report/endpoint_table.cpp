// The table of endpoints, for the README of a chart, for programs and for people.
#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "app/report/json_parts.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;
using Row = std::array<std::string, 5>;

std::vector<Row> rows_of(const std::vector<Endpoint>& endpoints) {
  std::vector<Row> rows{{"Service", "port", "path", "scheme", "scraped by"}};
  for (const Endpoint& one : endpoints) {
    std::string port = one.port == 0 ? "" : std::to_string(one.port);
    if (!one.port_name.empty()) port += " (" + one.port_name + ')';
    const auto who = one.scraped_by.empty() ? "nobody: " + one.reason : joined(one.scraped_by);
    rows.push_back({one.service, port, one.path, one.scheme, who});
    for (std::string& cell : rows.back()) cell = one_terminal_line(cell);
  }
  return rows;
}

std::string as_markdown(const std::vector<Endpoint>& endpoints) {
  std::string text;
  const auto rows = rows_of(endpoints);
  for (const Row& row : rows) {
    text += '|';
    for (const std::string& cell : row)
      text += ' ' + markdown_text(cell) + (cell.empty() ? "|" : " |");
    text += '\n';
    if (&row == &rows.front()) text += "| --- | --- | --- | --- | --- |\n";
  }
  return text;
}

std::string as_text(const std::vector<Endpoint>& endpoints) {
  const auto rows = rows_of(endpoints);
  std::array<std::size_t, std::tuple_size_v<Row>> widths{};
  for (const Row& row : rows)
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  std::string text;
  for (const Row& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i)
      line += row[i] + std::string(widths[i] - row[i].size() + 2, ' ');
    text += line.substr(0, line.find_last_not_of(' ') + 1) + '\n';
  }
  return text;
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
  return format == ReportFormat::markdown ? as_markdown(endpoints) : as_text(endpoints);
}

}  // namespace tempo_admission::app
