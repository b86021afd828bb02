#include <algorithm>
#include <set>
#include <utility>

#include "discovery/releases.hpp"
#include "discovery/trees.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/helm/charts.hpp"

namespace tempo_admission::discovery {
namespace {

bool has_kind(const std::vector<Value>& documents, Words kinds) {
  return std::ranges::any_of(documents, [&](const Value& document) {
    return std::ranges::any_of(helm::objects_in(document), [&](const Value* object) {
      return is_one_of(text_at(*object, "kind"), kinds);
    });
  });
}

// Empty if the file can be values, or can come with a release, as its Namespace does.
std::string why_not_values(const std::vector<Value>& documents, bool is_last_chance) {
  const Value& last = documents.back();
  if (is_object(last))
    return is_last_chance || has_kind(documents, {"ConfigMap", "Service"})
               ? ": is a Kubernetes manifest; leave out --values"
               : "";
  if (helm::is_tempo_config(last))
    return ": is a tempo.yaml, not Helm values; use --config instead of --values";
  return last.kind == NodeKind::mapping || is_null(last) ? ""
                                                         : ":1:1: Helm values must be a mapping";
}

bool may_hold_values(const std::vector<Value>& documents) {
  return has_kind(documents, {"Application", "ApplicationSet", "HelmRelease", "HelmChart",
                              "HelmChartConfig", "TempoStack", "TempoMonolithic"});
}

// The files that no release has `used` are the layers of one more.
std::vector<Layer> other_layers(std::span<const std::string> files,
                                const std::set<std::string>& used, Documents& documents,
                                std::vector<std::string>& failures) {
  std::vector<Layer> layers;
  bool has_values = !used.empty();
  for (const std::string& file : files) {
    const Documents::Parsed& parsed = documents.parsed(file);
    if (used.contains(file)) continue;
    if (is_template_file(file, documents)) {
      layers.push_back({.address = {file}});
    } else if (!parsed) {
      failures.push_back(describe(file, parsed.error()));
    } else if (may_hold_values(*parsed)) {
      has_values = true;
    } else if (const auto why =
                   why_not_values(*parsed, !has_values && layers.empty() && &file == &files.back());
               !why.empty()) {
      failures.push_back(file + why);
    } else if (!is_object(parsed->back())) {
      layers.push_back({.address = {file}});
    }
  }
  return layers;
}

}  // namespace

NamedValues survey_values(std::span<const std::string> files, Documents& documents) {
  std::vector<FileFacts> facts;
  for (const std::string& file : std::set(files.begin(), files.end()))
    facts.push_back(references_of(file, documents));
  Repository repository(facts, {files.begin(), files.end()}, documents);
  const Scopes scopes(repository);
  std::set<std::string> used;
  std::vector<Found> found = releases_in(scopes, repository, used);
  // Values may have anything, also what looks like a release of another chart.
  std::erase_if(found, [&](const Found& one) {
    const Value* last = documents.find({one.installation.place.file});
    return !one.is_tempos && last != nullptr && !is_object(*last);
  });
  used = scopes.built_files();
  for (Found& one : found) {
    one.installation.needs_rendering = false;
    if (!std::exchange(one.is_tempos, true)) one.installation.gaps.clear();
    used.insert(one.installation.place.file);
    for (const Layer& layer : one.installation.release->layers)
      if (documents.parsed(layer.address.file)) used.insert(layer.address.file);
  }
  NamedValues named;
  if (auto layers = other_layers(files, used, documents, named.failures); !layers.empty()) {
    Found others{
        {.place = {layers.front().address.file}, .tool = Tool::values, .release = Release()}};
    others.installation.release->layers = std::move(layers);
    found.insert(found.begin(), std::move(others));
  }
  std::vector<Gap> unread;
  finish(found, repository, unread);
  for (Found& one : found) named.installations.push_back(std::move(one.installation));
  return named;
}

}  // namespace tempo_admission::discovery
