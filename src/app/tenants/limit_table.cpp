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

// The retention in the table would suggest that the traces are safe, so a missing volume gets a
// note.
Lines notes_of(const TenantLimits& limits) {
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

// It is printed tenant by tenant, and a value that the tenant before has too is not encoded again.
void print_json(const std::vector<TenantLimits>& all, const TenantsCommand& command) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_object();
  if (const auto settings = settings_as_json(command.settings); !settings.is_null())
    json.key("settings").raw(to_compact_json(settings));
  json.begin_list("installations");
  for (const TenantLimits& one : all) {
    const auto& [file, line, unused] = one.installation.place;
    json.begin_object().text("name", one.installation.name).text("file", file).number("line", line);
    json.key("notes").raw(to_compact_json(notes_of(one))).begin_list("tenants");
    std::vector<std::pair<const Limit*, std::string>> last(one.omitted.size());
    for (const std::string& name : names_in(one, command)) {
      json.begin_object().text("name", name);
      if (one.tokens.contains(name)) json.key("tokens").raw(to_compact_json(one.tokens.at(name)));
      json.begin_object("fields");
      print_document(out.take());
      const auto& block = one.tenants.at(one.tenants.contains(name) ? name : "*");
      for (auto known = last.begin(); const auto& [path, omitted] : one.omitted) {
        const Limit* limit = block.contains(path) ? &block.at(path) : &omitted;
        if (known->first != limit) *known = {limit, limit_json(path, *limit)};
        json.raw(known++->second);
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
  const bool is_page = command.format == ReportFormat::markdown;
  const Colour colour = command.colour.value_or(colour_for_standard_output());
  TerminalText text(is_page ? Colour::never : colour);
  for (const Lines& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      const bool is_lost = row[i].find(not_inherited) != std::string::npos;
      const std::string bold(std::size_t{2} * is_lost, '*');
      const std::string gap(widths[i] - std::min(widths[i], row[i].size()), ' ');
      text.put(is_page ? "| " + bold + markdown_text(row[i]) + bold + ' ' : "  " + row[i] + gap,
               is_lost ? Style::yellow : Style::plain);
    }
    text.put(is_page ? "|" : "").end_line();
    if (is_page && &row == &rows[0]) text.put(joined(Lines(row.size() + 1, "|"), "---")).end_line();
  }
  print_document('\n' + text.take() + '\n');
}

std::string cell_of(const Limit& limit) {
  return limit.uninherited_default.empty()
             ? limit.text
             : limit.text + std::string(not_inherited) + limit.uninherited_default + ')';
}

std::string tokens_cell(const TenantLimits& one, const std::string& name) {
  if (!one.tokens.contains(name)) return name == "*" ? "none" : "not declared";
  Lines texts;
  for (const auto& token : one.tokens.at(name))
    texts.push_back(token.value("name", "") + " (" + joined(token.value("scopes", Lines())) +
                    "; expires " + token.value("expiration", "never") + ')');
  return texts.empty() ? "none" : joined(texts);
}

void print_note_if_tenant_unlisted(const TenantLimits& one, const TenantsCommand& command) {
  if (command.tenant.empty() || one.tenants.contains(command.tenant) ||
      one.tokens.contains(command.tenant))
    return;
  const Lines names = names_in(one, {});
  const auto near =
      nearest_name(command.tenant, std::vector<std::string_view>(names.begin(), names.end()));
  print_item("- ",
             "note: " + in_quotes(command.tenant) +
                 " is not listed, so it gets what all other tenants get" +
                 (near ? "; did you mean " + in_quotes(*near) + '?' : ""),
             command);
}

// A stored object has no lines that a user could look up.
std::string format_location(const Place& place, const TenantsCommand& command) {
  return command.reads_cluster ? check::display_file_name(place.file) : place.text();
}

void print_tables(const TenantLimits& one, const TenantsCommand& command) {
  const std::string place = format_location(one.installation.place, command);
  print_item("### ",
             command.reads_cluster ? "The Tempo that includes " + place
                                   : place + ' ' + one.installation.name,
             command);
  for (const std::string& note : notes_of(one)) print_item("- ", "note: " + note, command);
  print_note_if_tenant_unlisted(one, command);
  std::vector<Lines> rows = {{"tenant"}}, fields = {{"field", "value", "from", "place"}};
  for (const check::MainLimit& column : check::main_limits) rows[0].emplace_back(column.title);
  if (one.is_rate_per_distributor()) *std::ranges::find(rows[0], "rate") += " for each distributor";
  if (!one.tokens.empty()) rows[0].emplace_back("tokens");
  for (const std::string& name : names_in(one, command)) {
    Lines& cells = rows.emplace_back(Lines{name});
    for (const check::MainLimit& column : check::main_limits)
      cells.push_back(cell_of(one.of(name, column.path)));
    if (!one.tokens.empty()) cells.push_back(tokens_cell(one, name));
  }
  print_rows(rows, command);
  if (command.tenant.empty()) return;
  for (const auto& [path, omitted] : one.omitted) {
    const Limit& limit = one.of(command.tenant, path);
    fields.push_back({path, cell_of(limit), std::string(to_string(limit.from)),
                      limit.place.line > 0 ? format_location(limit.place, command) : ""});
  }
  print_rows(fields, command);
}

}  // namespace

Lines names_in(const TenantLimits& one, const TenantsCommand& command) {
  Lines names;
  for (const auto& [name, block] : one.tenants) names.push_back(name);
  for (const auto& [name, tokens] : one.tokens)
    if (!one.tenants.contains(name)) names.push_back(name);
  std::ranges::stable_partition(names, [](const std::string& name) { return name != "*"; });
  return command.tenant.empty() ? names : Lines{command.tenant};
}

void print_item(const char* mark, const std::string& text, const TenantsCommand& command) {
  print_line(command.format == ReportFormat::markdown ? mark + markdown_text(text) : text);
}

void print_limits(const std::vector<TenantLimits>& all, const TenantsCommand& command) {
  if (command.format == ReportFormat::json) return print_json(all, command);
  for (const TenantLimits& one : all) print_tables(one, command);
}

}  // namespace tempo_admission::app
