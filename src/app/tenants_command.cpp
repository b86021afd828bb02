#include "app/commands.hpp"

#include <filesystem>

#include "app/cluster_access.hpp"
#include "app/files/input_groups.hpp"
#include "app/output.hpp"
#include "app/report/json_parts.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"
#include "app/scan/cluster_scan.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/tenant_limits.hpp"

namespace tempo_admission::app {
namespace {

using check::InstalledTenants;
using check::Limit;
using Installed = std::vector<InstalledTenants>;
using Facts = nlohmann::ordered_json;

// The columns of the table, and their fields.
const Lines main_titles = {"rate", "burst", "live traces", "trace size", "retention", "processors"};
constexpr auto main_paths = std::to_array<std::string_view>(
    {"ingestion.rate_limit_bytes", "ingestion.burst_size_bytes", "ingestion.max_traces_per_user",
     "global.max_bytes_per_trace", "compaction.block_retention", "metrics_generator.processors"});

// What was read of the installations.
struct Parts {
  std::vector<check::Installed> all;
  Lines failures;
};

Parts read_cluster(const TenantsCommand& command, const ReadyPolicy& policy) {
  ScanCommand scan = command.scan;
  static_cast<ReportCommand&>(scan) = command;
  scan.options.wants_parts = true;
  const auto kubectl = prepare_access(scan.cluster, CurrentContext::used, scan.timeout);
  auto api = kubectl ? client::ApiServer::open(scan.cluster) : tl::unexpected(kubectl.error());
  if (!api) return {{}, {api.error().message}};
  auto scanned = scan_cluster(*api, scan, policy);
  return {std::move(scanned.parts), std::move(scanned.failures)};
}

Parts read_files(const TenantsCommand& command, const policy::Policy& policy) {
  const Inputs inputs = find_inputs(command, 1);
  Parts parts{.all = {}, .failures = inputs.failures};
  for (const auto& one : inputs.plan.installations)
    if (!one.is_rendered) parts.all.push_back({one});
  for (const check::Group& group : inputs.plan.groups) {
    // What a chart has made of a Secret's values stays unknown, like the Secret.
    const auto made = inputs.plan.rendered.find(group.files.front());
    if (made != inputs.plan.rendered.end() && made->second.render.has_secrets) continue;
    auto run = check::resolve_all(policy, check::options_for(group, command.options),
                                  read(group.files, inputs, parts.failures));
    std::ranges::move(run.failures, std::back_inserter(parts.failures));
    std::ranges::move(run.parts, std::back_inserter(parts.all));
    for (const auto& one : run.report.not_judged)
      if (one.installation.empty()) print_warnings({one.file + ": " + one.reason});
  }
  return parts;
}

Result<Installed, Lines> read_tenants(TenantsCommand command, const ReadyPolicy& policy) {
  policy::Terms& terms = command.options.tempo;
  terms.version = command.policy.tempo_version;
  Parts parts =
      command.reads_cluster ? read_cluster(command, policy) : read_files(command, policy.policy);
  if (!parts.failures.empty()) return tl::unexpected(parts.failures);
  return check::tenant_limits(policy.policy, terms,
                              check::assemble(policy.policy, terms, std::move(parts.all)));
}

const Limit& limit_in(const InstalledTenants& one, const std::string& name, std::string_view path) {
  const auto& block = one.tenants.at(one.tenants.contains(name) ? name : "*");
  const auto own = block.find(path);
  return (own != block.end() ? own : one.omitted.find(path))->second;
}

// The tenants that have a block or are declared, with "*" last.
Lines names_in(const InstalledTenants& one, const TenantsCommand& command) {
  Lines names;
  for (const auto& [name, block] : one.tenants) names.push_back(name);
  for (const auto& [name, tokens] : one.tokens)
    if (!one.tenants.contains(name)) names.push_back(name);
  std::ranges::stable_partition(names, [](const std::string& name) { return name != "*"; });
  return command.tenant.empty() ? names : Lines{command.tenant};
}

std::string one_line_of(const nlohmann::json& value) {
  return escape_deceptive(value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

std::string limit_json(const std::string& path, const Limit& limit) {
  TextBuffer out;
  JsonWriter json(out);
  json.key(path)
      .begin_object()
      .key("value")
      .raw(one_line_of(limit.value))
      .text("from", to_string(limit.from));
  if (limit.place.line > 0) json.text("file", limit.place.file).number("line", limit.place.line);
  json.boolean("lost", !limit.lost.empty()).end_object();
  return out.take();
}

// It is printed tenant by tenant, and a value that the tenant before has too is not encoded again.
void print_json(const Installed& all, const TenantsCommand& command) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_object().begin_list("installations");
  for (const InstalledTenants& one : all) {
    const auto& [file, line, unused] = one.installation.place;
    json.begin_object().text("name", one.installation.name).text("file", file).number("line", line);
    json.key("notes").raw(one_line_of(one.notes)).begin_list("tenants");
    std::vector<std::pair<const Limit*, std::string>> last(one.omitted.size());
    for (const std::string& name : names_in(one, command)) {
      json.begin_object().text("name", name);
      if (one.tokens.contains(name)) json.key("tokens").raw(one_line_of(one.tokens.at(name)));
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
      const bool is_lost = row[i].find(" (lost: ") != std::string::npos;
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

void print_item(const char* mark, const std::string& text, const TenantsCommand& command) {
  print_line(command.format == ReportFormat::markdown ? mark + markdown_text(text) : text);
}

std::string cell_of(const Limit& limit) {
  return limit.lost.empty() ? limit.text : limit.text + " (lost: " + limit.lost + ')';
}

std::string tokens_cell(const InstalledTenants& one, const std::string& name) {
  if (!one.tokens.contains(name)) return name == "*" ? "none" : "not declared";
  Lines texts;
  for (const auto& token : one.tokens.at(name))
    texts.push_back(token.value("name", "") + " (" + joined(token.value("scopes", Lines())) +
                    "; expires " + token.value("expiration", "never") + ')');
  return texts.empty() ? "none" : joined(texts);
}

void print_tables(const InstalledTenants& one, const TenantsCommand& command) {
  print_item("### ", one.installation.place.text() + ' ' + one.installation.name, command);
  for (const std::string& note : one.notes) print_item("- ", "note: " + note, command);
  std::vector<Lines> rows = {{"tenant"}}, fields = {{"field", "value", "from", "place"}};
  rows[0].insert(rows[0].end(), main_titles.begin(), main_titles.end());
  if (!one.tokens.empty()) rows[0].emplace_back("tokens");
  for (const std::string& name : names_in(one, command)) {
    Lines& cells = rows.emplace_back(Lines{name});
    for (const auto path : main_paths) cells.push_back(cell_of(limit_in(one, name, path)));
    if (!one.tokens.empty()) cells.push_back(tokens_cell(one, name));
  }
  print_rows(rows, command);
  if (command.tenant.empty()) return;
  for (const auto& [path, omitted] : one.omitted) {
    const Limit& limit = limit_in(one, command.tenant, path);
    fields.push_back({path, cell_of(limit), std::string(to_string(limit.from)),
                      limit.place.line > 0 ? limit.place.text() : ""});
  }
  print_rows(fields, command);
}

void add_changes(const InstalledTenants& before, const InstalledTenants& after,
                 const std::string& name, std::vector<Facts>& changes) {
  for (const auto& [path, omitted] : after.omitted) {
    if (!before.omitted.contains(path)) continue;
    const Limit &old = limit_in(before, name, path), &now = limit_in(after, name, path);
    if (old.text == now.text) continue;
    const auto column = std::size_t(std::ranges::find(main_paths, path) - main_paths.begin());
    const std::string title = column < main_titles.size() ? main_titles[column] : path;
    const bool deletes =
        path == "compaction.block_retention" && now.size > 0 && now.size < old.size;
    Facts change = {{"tenant", name}, {"field", path}, {"before", old.value}, {"after", now.value}};
    change.update({{"installation", after.installation.place.text()}, {"deletes", deletes}});
    change["message"] = name + ": " + title + ' ' + old.text + " \u2192 " + now.text +
                        (deletes ? ", traces older than that are deleted" : "");
    changes.push_back(std::move(change));
  }
}

void warn_of_notes(const InstalledTenants& one) {
  for (const auto& note : one.notes) print_warnings({one.installation.place.text() + ": " + note});
}

bool is_known(const InstalledTenants& one) {
  return std::ranges::any_of(
      one.omitted, [](const auto& field) { return field.second.from != Limit::From::unknown; });
}

// An installation is that of the same name whose file is in the same place below `root`.
std::vector<Facts> changes_of(const Installed& before, const Installed& after,
                              const std::string& root, const TenantsCommand& command) {
  const auto identity = [](const InstalledTenants& one, const std::string& top) {
    const auto& [file, line, space] = one.installation.place;
    return std::tuple(std::filesystem::proximate(file, top), space, one.installation.name);
  };
  std::vector<Facts> changes;
  const auto add_whole = [&changes](const InstalledTenants& one, const char* message) {
    const auto place = one.installation.place.text();
    changes.push_back({{"installation", place}, {"deletes", false}, {"message", message}});
  };
  std::set<const InstalledTenants*> kept;
  for (const InstalledTenants& now : after) {
    const auto old = std::ranges::find_if(before, [&, own = identity(now, root)](const auto& one) {
      return before.size() * after.size() == 1 || identity(one, command.base) == own;
    });
    if (old == before.end()) {
      add_whole(now, "the installation is new");
      continue;
    }
    kept.insert(&*old);
    warn_of_notes(*old);
    warn_of_notes(now);
    if (is_known(*old) != is_known(now)) {
      add_whole(
          now, is_known(now) ? "the limits of the base are not known" : "the limits are not known");
      continue;
    }
    std::set<std::string> names;
    for (const auto* one : {&*old, &now})
      for (const std::string& name : names_in(*one, command))
        if (names.insert(name).second) add_changes(*old, now, name, changes);
  }
  for (const InstalledTenants& old : before)
    if (!kept.contains(&old)) add_whole(old, "the installation is gone");
  std::ranges::stable_partition(changes, [](const Facts& one) { return one["deletes"] == true; });
  return changes;
}

// The paths are looked up in the base. If it has none of them, it stands for the first one.
int print_changes(const Installed& now, const TenantsCommand& command, const ReadyPolicy& policy) {
  TenantsCommand base = command;
  for (std::string& file : base.files) file = command.base + '/' + file;
  std::erase_if(base.files, [](const auto& file) { return !std::filesystem::exists(file); });
  const std::string root = base.files.empty() ? command.files[0] : ".";
  if (base.files.empty()) base.files = {command.base};
  const auto before = read_tenants(base, policy);
  if (!before) return report_failure(before.error());
  const auto changes = changes_of(*before, now, root, command);
  if (command.format == ReportFormat::json) {
    print_document(json_part({{"changes", changes}}, 0) + '\n');
    return exit_ok;
  }
  for (const Facts& one : changes) {
    const auto place =
        now.size() > 1 || !one.contains("tenant") ? " (" + one.value("installation", "") + ')' : "";
    print_item("- ", one.value("message", "") + place, command);
  }
  if (changes.empty()) print_line("no known limit changes");
  return exit_ok;
}

}  // namespace

int run(const TenantsCommand& command) {
  const auto policy = load_chosen_policy(command.policy);
  const auto all = policy ? read_tenants(command, *policy) : tl::unexpected(policy.error());
  if (!all) return report_failure(all.error());
  if (all->empty()) print_warnings({"no installation of Tempo was found"});
  if (!command.base.empty()) return print_changes(*all, command, *policy);
  if (command.format == ReportFormat::json)
    print_json(*all, command);
  else
    for (const InstalledTenants& one : *all) print_tables(one, command);
  return exit_ok;
}

}  // namespace tempo_admission::app
