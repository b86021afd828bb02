#include "tempo_admission/check/rendered.hpp"

#include <cstddef>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::check {
namespace {

using discovery::FileFacts;
using discovery::Installation;
using discovery::Render;
using discovery::Rendering;
using discovery::Survey;
using discovery::Tool;

// A chart may print a release, and so may an overlay.
constexpr int max_render_rounds = 3;

void move_to_render(const Render& render, Installation& one) {
  one.place = render.place;
  one.render = render.place.text();
  discovery::ExposedServices& exposed = one.exposed;
  exposed.is_output = true;
  exposed.place.file = render.place.file;
  exposed.place.line = render.place.line;
  for (discovery::ServiceEndpoint& endpoint : exposed.endpoints) endpoint.place = exposed.place;
}

class RenderedSurvey {
 public:
  RenderedSurvey(std::span<const FileFacts> facts, std::vector<std::string_view> files,
                 const discovery::ReadFile& read, std::string namespace_name, RenderedFiles& made)
      : facts_(facts),
        read_(read),
        namespace_name_(std::move(namespace_name)),
        made_(made),
        survey_(discovery::survey(facts, files, read, Rendering::on, namespace_name_)),
        written_(survey_.installations.size()),
        files_(std::move(files)) {
    // The output has all that these say.
    std::set<std::string_view> projects;
    for (const FileFacts& one : facts)
      if (one.is_compose) projects.insert(one.file);
    std::erase_if(files_, [&](std::string_view file) {
      return discovery::is_kustomization(file) || projects.contains(file) ||
             file.ends_with(".jsonnet");
    });
  }

  Survey run(const RunRenders& run_renders) {
    for (int round = 0; round < max_render_rounds && !survey_.renders.empty(); ++round) {
      auto renders = std::exchange(survey_.renders, {});
      for (Render& render : renders) {
        render.address = render.place.text();
        if (const int count = ++addresses_[render.address]; count > 1)
          render.address += '#' + std::to_string(count);
      }
      auto outputs = run_renders(renders);
      for (std::size_t i = 0; i < renders.size(); ++i) {
        const auto added =
            outputs[i].and_then([&](RenderOutput& output) { return add(renders[i], output); });
        if (added) continue;
        for (const std::size_t number : renders[i].installations)
          survey_.installations[number].gaps.push_back(
              {{}, "not rendered: " + added.error().message, GapKind::file});
      }
    }
    remove_replaced();
    return std::move(survey_);
  }

 private:
  // The output is searched on its own, except for the files that Compose mounts and the sources of
  // charts.
  Survey survey_output(FileFacts output) {
    std::vector<FileFacts> facts;
    for (const FileFacts& one : facts_) {
      if (output.is_compose && one.content > discovery::Content::manifests)
        facts.push_back({.file = one.file, .content = one.content});
      else if (!one.declared.sources.empty())
        facts.push_back({.file = one.file, .declared = {.sources = one.declared.sources}});
    }
    const FileFacts& own = facts.emplace_back(std::move(output));
    auto files = own.is_compose || !own.declared.releases.empty() ? files_ : decltype(files_)();
    files.push_back(own.file);
    auto inner =
        discovery::survey(facts, std::move(files), read_,
                          own.is_compose ? Rendering::off : Rendering::on, namespace_name_);
    if (own.is_compose)
      std::erase_if(inner.installations, [](auto& one) { return one.tool != Tool::compose; });
    return inner;
  }

  Result<void> add(Render render, RenderOutput& output) {
    if (render.variables && !substitute_flux_variables(*render.variables, output.text))
      output.lacks_variables = true;
    const auto name = render.address + " (rendered)";
    FileFacts facts =
        discovery::examine_file({name, "output", output.text, discovery::Chosen::by_name});
    facts.has_post_build = output.lacks_variables;
    facts.corrections.clear();
    const bool is_usable =
        facts.is_compose || !facts.objects.empty() || !facts.declared.releases.empty();
    if (!is_usable) return failure("the output has no workload, ConfigMap or release");
    RenderedText& own = made_.rendered[name] = {std::move(render), std::move(output.text)};
    Survey inner = survey_output(std::move(facts));
    // The values of an environment may leave Tempo out of a chart of the user's own.
    if (inner.installations.empty() &&
        (own.render.covered.empty() || discovery::says_tempo(own.text)))
      return failure("the output has no container that is known to run Tempo");
    if (output.lacks_variables) keep_variable_gaps(own.render);
    adopt(std::move(inner), own.render);
    return {};
  }

  void keep_variable_gaps(Render& render) const {
    for (const std::size_t number : render.installations)
      for (const Gap& gap : survey_.installations[number].gaps)
        if (gap.kind == GapKind::variable) render.gaps.push_back(gap);
  }

  // What the output has is listed where the user has declared it.
  void adopt(Survey inner, Render& render) {
    const Installation declared = survey_.installations[render.installations.front()];
    replaced_.insert(render.installations.begin(), render.installations.end());
    for (const std::size_t number : render.installations)
      survey_.installations[number].render = render.place.text();
    // A flag in the output may give a ring its label, and a Prometheus there may be written to.
    // Clients are judged where they are written.
    for (const discovery::AddressReference& reference : inner.external_references.mentions)
      if (reference.use >= discovery::AddressUse::ring_flag)
        survey_.external_references.mentions.push_back(reference);
    made_.covered.insert(render.covered.begin(), render.covered.end());
    for (Render& next : inner.renders) {
      for (std::size_t& number : next.installations) number += survey_.installations.size();
      next.place = render.place;
      next.has_secrets |= render.has_secrets;
      next.gaps.insert(next.gaps.end(), render.gaps.begin(), render.gaps.end());
      std::erase_if(next.sources, [this](auto& file) { return made_.rendered.contains(file); });
      next.sources.insert(next.sources.end(), render.sources.begin(), render.sources.end());
      survey_.renders.push_back(std::move(next));
    }
    for (Installation& one : inner.installations) {
      move_to_render(render, one);
      one.tool = declared.tool;
      // The output of one release does not show the others.
      if (declared.provisioning.is_used()) one.provisioning = declared.provisioning;
      if (one.tempo_version.empty()) one.tempo_version = declared.tempo_version;
      one.gaps.insert(one.gaps.end(), render.gaps.begin(), render.gaps.end());
      for (const discovery::TempoFile& file : one.files)
        if (file.object.empty()) made_.covered.insert(render.sources.emplace_back(file.file));
      survey_.installations.push_back(std::move(one));
    }
  }

  // A file of a build that was not rendered is still judged as it is written. A release stays for
  // the findings about its values, which no output can show.
  void remove_replaced() {
    const auto is_covered = [this](auto& one) { return made_.covered.contains(one.place.file); };
    std::erase_if(survey_.unread, is_covered);
    std::size_t number = 0;
    for (Installation& one : std::exchange(survey_.installations, {})) {
      const bool is_part = number < written_ && !one.recipe && !one.build && is_covered(one);
      one.is_rendered = replaced_.contains(number++);
      if (one.is_rendered) one.build.reset();
      if (one.is_rendered ? one.release.has_value() : !is_part)
        survey_.installations.push_back(std::move(one));
    }
    for (const Installation& one : survey_.installations)
      if (one.build)
        for (const std::string& file : one.build->files) made_.covered.erase(file);
  }

  std::span<const FileFacts> facts_;
  const discovery::ReadFile& read_;
  std::string namespace_name_;
  RenderedFiles& made_;
  Survey survey_;
  std::size_t written_;  // the number of installations that are not from an output
  std::vector<std::string_view> files_;
  std::set<std::size_t> replaced_;
  std::map<std::string, int> addresses_;
};

}  // namespace

Survey survey_with_rendering(std::span<const FileFacts> facts, std::vector<std::string_view> files,
                             const discovery::ReadFile& read, const std::string& namespace_name,
                             const RunRenders& run, RenderedFiles& made) {
  return RenderedSurvey(facts, std::move(files), read, namespace_name, made).run(run);
}

}  // namespace tempo_admission::check
