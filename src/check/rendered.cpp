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

// Rendering is repeated because the output of a chart or an overlay can declare further releases.
constexpr int max_render_rounds = 3;

void point_installation_at_declaration(const Render& render, Installation& installation) {
  installation.place = render.place;
  installation.render = render.place.text();
  discovery::ExposedServices& exposed = installation.exposed;
  exposed.is_output = true;
  exposed.place.file = render.place.file;
  exposed.place.line = render.place.line;
  for (discovery::ServiceEndpoint& endpoint : exposed.endpoints) endpoint.place = exposed.place;
}

class RenderingDiscovery {
 public:
  RenderingDiscovery(std::span<const FileFacts> facts, std::vector<std::string_view> files,
                     const discovery::ReadFile& read, std::string namespace_name,
                     RenderedFiles& rendered_files)
      : facts_(facts),
        read_(read),
        namespace_name_(std::move(namespace_name)),
        rendered_files_(rendered_files),
        survey_(discovery::survey(facts, files, read, Rendering::on, namespace_name_)),
        original_count_(survey_.installations.size()),
        files_(std::move(files)) {
    // Drop kustomizations, Compose projects and Jsonnet, since their output already reflects them.
    std::set<std::string_view> compose_files;
    for (const FileFacts& file_facts : facts)
      if (file_facts.is_compose) compose_files.insert(file_facts.file);
    std::erase_if(files_, [&](std::string_view file) {
      return discovery::is_kustomization(file) || compose_files.contains(file) ||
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
        const auto added = outputs[i].and_then(
            [&](RenderOutput& output) { return add_rendered_output(renders[i], output); });
        if (added) continue;
        for (const std::size_t index : renders[i].installations)
          survey_.installations[index].gaps.push_back(
              {{}, "not rendered: " + added.error().message, GapKind::file});
      }
    }
    remove_installations_replaced_by_output();
    return std::move(survey_);
  }

 private:
  // Searches one rendered output for installations. Of the user's own files, the search mainly
  // needs those that Docker Compose mounts and those that declare where charts come from.
  Survey discover_installations_in_output(FileFacts output) {
    std::vector<FileFacts> facts;
    for (const FileFacts& file_facts : facts_) {
      if (output.is_compose && file_facts.content > discovery::Content::manifests)
        facts.push_back({.file = file_facts.file, .content = file_facts.content});
      else if (!file_facts.declared.sources.empty())
        facts.push_back(
            {.file = file_facts.file, .declared = {.sources = file_facts.declared.sources}});
    }
    const FileFacts& output_facts = facts.emplace_back(std::move(output));
    auto files = output_facts.is_compose || !output_facts.declared.releases.empty()
                     ? files_
                     : decltype(files_)();
    files.push_back(output_facts.file);
    auto output_survey = discovery::survey(facts, std::move(files), read_,
                                           output_facts.is_compose ? Rendering::off : Rendering::on,
                                           namespace_name_);
    if (output_facts.is_compose)
      std::erase_if(output_survey.installations,
                    [](auto& installation) { return installation.tool != Tool::compose; });
    return output_survey;
  }

  Result<void> add_rendered_output(Render render, RenderOutput& output) {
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
    RenderedText& rendered =
        rendered_files_.rendered[name] = {std::move(render), std::move(output.text)};
    Survey output_survey = discover_installations_in_output(std::move(facts));
    // Output without Tempo is acceptable for the user's own chart, whose values may disable Tempo.
    if (output_survey.installations.empty() &&
        (rendered.render.covered.empty() || discovery::says_tempo(rendered.text)))
      return failure("the output has no container that is known to run Tempo");
    if (output.lacks_variables) carry_over_unresolved_variables(rendered.render);
    add_discovered_from_output(std::move(output_survey), rendered.render);
    return {};
  }

  void carry_over_unresolved_variables(Render& render) const {
    for (const std::size_t index : render.installations)
      for (const Gap& gap : survey_.installations[index].gaps)
        if (gap.kind == GapKind::variable) render.gaps.push_back(gap);
  }

  // Adds the installations that were found in a rendered output to the survey, together with any
  // releases in it that must be rendered next. All of them get the location of the user's original
  // declaration.
  void add_discovered_from_output(Survey output_survey, Render& render) {
    const Installation declared = survey_.installations[render.installations.front()];
    replaced_.insert(render.installations.begin(), render.installations.end());
    for (const std::size_t index : render.installations)
      survey_.installations[index].render = render.place.text();
    // Keep the references that the link checks need, such as a flag that sets a ring's cluster
    // label, or a Prometheus that Tempo may write to. Client addresses are skipped here, because
    // they are checked in the user's own files.
    for (const discovery::AddressReference& reference : output_survey.external_references.mentions)
      if (reference.use >= discovery::AddressUse::ring_flag)
        survey_.external_references.mentions.push_back(reference);
    rendered_files_.covered.insert(render.covered.begin(), render.covered.end());
    for (Render& next : output_survey.renders) {
      for (std::size_t& index : next.installations) index += survey_.installations.size();
      next.place = render.place;
      next.has_secrets |= render.has_secrets;
      next.gaps.insert(next.gaps.end(), render.gaps.begin(), render.gaps.end());
      std::erase_if(next.sources,
                    [this](auto& file) { return rendered_files_.rendered.contains(file); });
      next.sources.insert(next.sources.end(), render.sources.begin(), render.sources.end());
      survey_.renders.push_back(std::move(next));
    }
    for (Installation& installation : output_survey.installations) {
      point_installation_at_declaration(render, installation);
      installation.tool = declared.tool;
      // Tenant provisioning spans several releases, but this output shows only one. So keep what
      // was found in the user's files.
      if (declared.provisioning.is_used()) installation.provisioning = declared.provisioning;
      if (installation.tempo_version.empty()) installation.tempo_version = declared.tempo_version;
      installation.gaps.insert(installation.gaps.end(), render.gaps.begin(), render.gaps.end());
      installation.set_aside_unknown_tool_keys();
      for (const discovery::TempoFile& file : installation.files)
        if (file.object.empty())
          rendered_files_.covered.insert(render.sources.emplace_back(file.file));
      survey_.installations.push_back(std::move(installation));
    }
  }

  // Removes the installations whose rendered output is checked in their place. A Helm release is
  // kept as well, because findings about its values cannot be derived from the output. If a
  // kustomize build was not rendered, its files are still checked directly.
  void remove_installations_replaced_by_output() {
    const auto is_covered = [this](auto& installation) {
      return rendered_files_.covered.contains(installation.place.file);
    };
    std::erase_if(survey_.unread, is_covered);
    std::size_t index = 0;
    for (Installation& installation : std::exchange(survey_.installations, {})) {
      const bool is_part_of_output = index < original_count_ && !installation.recipe &&
                                     !installation.build && is_covered(installation);
      installation.is_rendered = replaced_.contains(index++);
      if (installation.is_rendered) installation.build.reset();
      if (installation.is_rendered ? installation.release.has_value() : !is_part_of_output)
        survey_.installations.push_back(std::move(installation));
    }
    for (const Installation& installation : survey_.installations)
      if (installation.build)
        for (const std::string& file : installation.build->files)
          rendered_files_.covered.erase(file);
  }

  std::span<const FileFacts> facts_;
  const discovery::ReadFile& read_;
  std::string namespace_name_;
  RenderedFiles& rendered_files_;
  Survey survey_;
  std::size_t original_count_;  // the number of installations found before rendering
  std::vector<std::string_view> files_;
  std::set<std::size_t> replaced_;
  std::map<std::string, int> addresses_;
};

}  // namespace

Survey discover_and_render_installations(std::span<const FileFacts> facts,
                                         std::vector<std::string_view> files,
                                         const discovery::ReadFile& read,
                                         const std::string& namespace_name, const RunRenders& run,
                                         RenderedFiles& rendered_files) {
  return RenderingDiscovery(facts, std::move(files), read, namespace_name, rendered_files).run(run);
}

}  // namespace tempo_admission::check
