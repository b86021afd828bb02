#include "app/tenants/limit_table.hpp"

#include <algorithm>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "app/command.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"
#include "app/settings/settings_report.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/tenant_limits.hpp"

namespace tempo_admission::app {
namespace {

using check::Limit;
using check::TenantLimits;

std::string to_compact_json(const nlohmann::json& value) {
  return escape_deceptive(value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

// Adds a note if there is no persistent volume, because the retention in the table would otherwise
// suggest that the traces are safe.
Lines installation_notes(const TenantLimits& limits) {
  Lines notes(limits.notes.begin(), limits.notes.end());
  if (limits.lacks_persistent_volume)
    notes.emplace_back(
        "the traces are on no persistent volume, so replacing the pod deletes them, whatever the "
        "retention");
  return notes;
}

std::string limit_json(const std::string& path, const Limit& limit) {
  TextBuffer out;
  JsonWriter json(out);
  json.key(path)
      .begin_object()
      .key("value")
      .raw(to_compact_json(limit.value))
      .text("from", to_string(limit.from));
  if (limit.place.line > 0) json.text("file", limit.place.file).number("line", limit.place.line);
  json.boolean("lost", !limit.uninherited_default.empty()).end_object();
  return out.take();
}

// Streams the output tenant by tenant. If a tenant shares a `Limit` object with the previous
// tenant, its JSON is reused.
void print_json(const std::vector<TenantLimits>& installations, const TenantsCommand& command) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_object();
  if (const auto settings = settings_as_json(command.settings); !settings.is_null())
    json.key("settings").raw(to_compact_json(settings));
  json.begin_list("installations");
  for (const TenantLimits& limits : installations) {
    const auto& [file, line, unused] = limits.installation.place;
    json.begin_object()
        .text("name", limits.installation.name)
        .text("file", file)
        .number("line", line);
    json.key("notes").raw(to_compact_json(installation_notes(limits))).begin_list("tenants");
    std::vector<std::pair<const Limit*, std::string>> encoded_limits(limits.omitted.size());
    for (const std::string& name : tenant_names_to_show(limits, command)) {
      json.begin_object().text("name", name);
      if (limits.tokens.contains(name))
        json.key("tokens").raw(to_compact_json(limits.tokens.at(name)));
      json.begin_object("fields");
      print_document(out.take());
      const auto& block = limits.tenants.at(limits.tenants.contains(name) ? name : "*");
      for (auto cached = encoded_limits.begin(); const auto& [path, omitted] : limits.omitted) {
        const Limit* limit = block.contains(path) ? &block.at(path) : &omitted;
        if (cached->first != limit) *cached = {limit, limit_json(path, *limit)};
        json.raw(cached++->second);
      }
      json.end_object().end_object();
    }
    json.end_list().end_object();
  }
  json.end_list().end_line();
  print_document(out.text());
}

constexpr std::string_view not_inherited = " (not inherited: ";

void print_rows(const std::vector<Lines>& rows, const TenantsCommand& command) {
  std::vector<std::size_t> widths(rows[0].size());
  for (const Lines& row : rows)
    for (std::size_t i = 0; i + 1 < row.size(); ++i)
      widths[i] = std::max(widths[i], std::min(row[i].size(), std::size_t{90}));
  const bool is_markdown = command.format == ReportFormat::markdown;
  const Colour colour = command.colour.value_or(colour_for_standard_output());
  TerminalText text(is_markdown ? Colour::never : colour);
  for (const Lines& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      const bool is_not_inherited = row[i].find(not_inherited) != std::string::npos;
      const std::string bold(std::size_t{2} * is_not_inherited, '*');
      const std::string padding(widths[i] - std::min(widths[i], row[i].size()), ' ');
      text.put(
          is_markdown ? "| " + bold + markdown_text(row[i]) + bold + ' ' : "  " + row[i] + padding,
          is_not_inherited ? Style::yellow : Style::plain);
    }
    text.put(is_markdown ? "|" : "").end_line();
    if (is_markdown && &row == &rows[0])
      text.put(joined(Lines(row.size() + 1, "|"), "---")).end_line();
  }
  print_document('\n' + text.take() + '\n');
}

std::string limit_cell(const Limit& limit) {
  return limit.uninherited_default.empty()
             ? limit.text
             : limit.text + std::string(not_inherited) + limit.uninherited_default + ')';
}

std::string format_access_tokens_cell(const TenantLimits& limits, const std::string& name) {
  if (!limits.tokens.contains(name)) return name == "*" ? "none" : "not declared";
  Lines texts;
  for (const auto& token : limits.tokens.at(name))
    texts.push_back(token.value("name", "") + " (" + joined(token.value("scopes", Lines())) +
                    "; expires " + token.value("expiration", "never") + ')');
  return texts.empty() ? "none" : joined(texts);
}

void print_note_if_tenant_unlisted(const TenantLimits& limits, const TenantsCommand& command) {
  if (command.tenant.empty() || limits.tenants.contains(command.tenant) ||
      limits.tokens.contains(command.tenant))
    return;
  const Lines names = tenant_names_to_show(limits, {});
  const auto suggestion =
      nearest_name(command.tenant, std::vector<std::string_view>(names.begin(), names.end()));
  print_text_or_markdown_line(
      "- ",
      "note: " + in_quotes(command.tenant) +
          " is not listed, so it gets what all other tenants get" +
          (suggestion ? "; did you mean " + in_quotes(*suggestion) + '?' : ""),
      command);
}

// Omits the line number for an object in a cluster, because the user has no file to look it up in.
std::string format_location(const Place& place, const TenantsCommand& command) {
  return command.reads_cluster ? check::display_file_name(place.file) : place.text();
}

void print_tables(const TenantLimits& limits, const TenantsCommand& command) {
  const std::string location = format_location(limits.installation.place, command);
  print_text_or_markdown_line("### ",
                              command.reads_cluster ? "The Tempo that includes " + location
                                                    : location + ' ' + limits.installation.name,
                              command);
  for (const std::string& note : installation_notes(limits))
    print_text_or_markdown_line("- ", "note: " + note, command);
  print_note_if_tenant_unlisted(limits, command);
  std::vector<Lines> rows = {{"tenant"}}, fields = {{"field", "value", "from", "place"}};
  for (const check::MainTenantLimit& column : check::main_limits)
    rows[0].emplace_back(column.title);
  if (limits.is_rate_per_distributor())
    *std::ranges::find(rows[0], "rate") += " for each distributor";
  if (!limits.tokens.empty()) rows[0].emplace_back("tokens");
  for (const std::string& name : tenant_names_to_show(limits, command)) {
    Lines& cells = rows.emplace_back(Lines{name});
    for (const check::MainTenantLimit& column : check::main_limits)
      cells.push_back(limit_cell(limits.of(name, column.path)));
    if (!limits.tokens.empty()) cells.push_back(format_access_tokens_cell(limits, name));
  }
  print_rows(rows, command);
  if (command.tenant.empty()) return;
  for (const auto& [path, omitted] : limits.omitted) {
    const Limit& limit = limits.of(command.tenant, path);
    fields.push_back({path, limit_cell(limit), std::string(to_string(limit.from)),
                      limit.place.line > 0 ? format_location(limit.place, command) : ""});
  }
  print_rows(fields, command);
}

}  // namespace

Lines tenant_names_to_show(const TenantLimits& limits, const TenantsCommand& command) {
  Lines names;
  for (const auto& [name, block] : limits.tenants) names.push_back(name);
  for (const auto& [name, tokens] : limits.tokens)
    if (!limits.tenants.contains(name)) names.push_back(name);
  std::ranges::stable_partition(names, [](const std::string& name) { return name != "*"; });
  return command.tenant.empty() ? names : Lines{command.tenant};
}

void print_text_or_markdown_line(const char* markdown_prefix, const std::string& text,
                                 const TenantsCommand& command) {
  print_line(command.format == ReportFormat::markdown ? markdown_prefix + markdown_text(text)
                                                      : text);
}

void print_limits(const std::vector<TenantLimits>& installations, const TenantsCommand& command) {
  if (command.format == ReportFormat::json) return print_json(installations, command);
  for (const TenantLimits& limits : installations) print_tables(limits, command);
}

}  // namespace tempo_admission::app
