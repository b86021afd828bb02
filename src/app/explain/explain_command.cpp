// `check --explain`: what a finding means, from the catalog and its pages.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "app/commands.hpp"
#include "app/output.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/catalog/pages.hpp"

namespace tempo_admission::app {
namespace {

// People remember what follows the slash, so a code without one is compared with that part.
int unknown_code(const std::string& code) {
  const bool has_prefix = code.find('/') != std::string::npos;
  std::vector<std::string_view> names;
  for (const auto* info : all_findings())
    names.push_back(has_prefix ? info->code : info->code.substr(info->code.find('/') + 1));
  std::string text = "--explain: unknown code '" + code + "'";
  if (const auto nearest = nearest_name(code, names)) {
    const auto index = static_cast<std::size_t>(std::ranges::find(names, *nearest) - names.begin());
    text += "; did you mean '" + std::string(all_findings()[index]->code) + "'?";
  }
  return report_failure(Error{text});
}

// Tempo never reads declared tenants, so their findings are grouped by topic and not by effect.
std::string_view group_of(const FindingInfo& info) {
  if (info.code.starts_with("declared/")) return page_section(info).group;
  if (is_refused(info.effect)) return "refused";
  if (info.effect == Effect::fatal_start) return "start";
  if (info.effect == Effect::fatal_later) return "fatal";
  return info.effect == Effect::error ? "error" : "warning";
}

void print_all_as_json() {
  auto all = nlohmann::ordered_json::array();
  for (const auto* info : all_findings())
    all.push_back({{"code", info->code},
                   {"severity", severity_words(*info)},
                   {"meaning", info->meaning},
                   {"group", group_of(*info)},
                   {"page", page_link(*info)},
                   {"markdown", page_section(*info).shown()}});
  print_document(all.dump(2) + '\n');
}

void print_all() {
  for (const auto* info : all_findings())
    print_line(std::string(info->code) + ": " + severity_words(*info) + ": " +
               std::string(info->meaning));
}

}  // namespace

int explain(const std::string& code, ReportFormat format) {
  if (code == "all") {
    if (format == ReportFormat::json)
      print_all_as_json();
    else
      print_all();
    return exit_ok;
  }
  const auto* info = find_finding(code);
  if (info == nullptr) return unknown_code(code);
  print_document(page_section(*info).shown() + "\nFrom docs/" + page_link(*info) +
                 " in the source repository\n");
  return exit_ok;
}

}  // namespace tempo_admission::app
