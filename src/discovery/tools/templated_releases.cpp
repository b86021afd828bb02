#include "discovery/tools/templated_releases.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/trees.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {
namespace {

// Excludes HTTP URLs: "http://tempo" is a server's address, while "oci://registry/tempo" is a
// chart's.
bool is_tempo_chart_name(std::string_view text) {
  return !text.starts_with("http") && installs_tempo(text);
}

// Whether any key or string in the value is the name of one of Tempo's charts.
bool contains_tempo_chart_name(const Value& value) {
  const auto is_in_member = [](const Member& member) {
    return is_tempo_chart_name(member.key) || contains_tempo_chart_name(member.value);
  };
  return is_tempo_chart_name(text_at(value, "")) ||
         std::ranges::any_of(value.items, contains_tempo_chart_name) ||
         std::ranges::any_of(value.members, is_in_member);
}

// Returns whether a template expression may evaluate to the name of a Tempo chart. Only plain
// `.Values` paths are looked up. Any other expression, such as a loop variable or a helper, could
// yield any of the values.
bool may_evaluate_to_tempo_chart(const std::string& expression, const Value& values) {
  static const RE2 path_in_values(R"(\.Values\.([\w.]+))", RE2::Latin1);
  re2::StringPiece rest(expression);
  bool has_path = false;
  for (std::string path; RE2::FindAndConsume(&rest, path_in_values, &path);) {
    has_path = true;
    const Value* value = find_path(values, path);
    if (value != nullptr && contains_tempo_chart_name(*value)) return true;
  }
  return !has_path && contains_tempo_chart_name(values);
}

bool may_render_tempo_release(std::string_view text, const Value& values) {
  static const RE2 release_kind(R"(kind\W{1,5}(HelmRelease|HelmChart|Application|OCIRepository))",
                                RE2::Latin1);
  static const RE2 templated_chart(R"((?:[\s{,]chart: *|\burl: *["']?oci://)([^\n]*\{\{[^\n]*))",
                                   RE2::Latin1);
  static const RE2 templated_source(R"((?s)kind\W{1,5}OCIRepository.*?\burl: *([^\n]*\{\{[^\n]*))",
                                    RE2::Latin1);
  const re2::StringPiece whole(text.data(), text.size());
  if (!RE2::PartialMatch(whole, release_kind)) return false;
  for (const RE2* expression_pattern : {&templated_chart, &templated_source}) {
    re2::StringPiece rest = whole;
    for (std::string expression; RE2::FindAndConsume(&rest, *expression_pattern, &expression);)
      if (may_evaluate_to_tempo_chart(expression, values)) return true;
  }
  return false;
}

}  // namespace

std::optional<std::string_view> find_chart_for_values(std::string_view file,
                                                      const Repository& repository) {
  const auto is_chart = [&](std::string_view directory) {
    return !repository.find_first_file(directory, {"Chart.yaml"}).empty();
  };
  const auto directory = directory_of(file);
  if (is_chart(directory)) return directory;
  const auto name = name_of(directory.substr(0, directory.size() - 1));
  if (is_listed(name, "ci values env envs environments") && is_chart(parent_of(directory)))
    return parent_of(directory);
  return std::nullopt;
}

// It is enough to search `repository.facts`: a values file that mentions Tempo's chart contains the
// word "tempo", so the search has examined it.
std::set<std::string> find_release_templates(const Repository& repository) {
  std::set<std::string> templates;
  for (const FileFacts& facts : repository.facts) {
    const auto chart = find_chart_for_values(facts.file, repository);
    if (!chart || facts.has_commands || name_of(facts.file) == "Chart.yaml") continue;
    Documents scratch_documents = repository.documents.with_empty_cache();
    const Value& values = scratch_documents.root_value_of(facts.file);
    if (!contains_tempo_chart_name(values)) continue;
    for (const std::string_view name :
         repository.names.files_with_prefix(std::string(*chart) + "templates/")) {
      const std::string file(name);
      if (may_render_tempo_release(scratch_documents.text(file).value_or(""), values))
        templates.insert(file);
    }
  }
  return templates;
}

}  // namespace tempo_admission::discovery
