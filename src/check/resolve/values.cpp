#include "check/resolve/values.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/joined_files.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/chart_generated_files.hpp"
#include "check/resolve/listing.hpp"
#include "check/resolve/mounted_limits.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/links.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/operator_files.hpp"
#include "tempo_admission/helm/release.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/tenant_files.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/moved_fields.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Installation;

// Returns whether a tenant field accepts strings, by trying to decode the arbitrary string "name".
bool field_accepts_strings(std::string_view field) {
  const auto value = tempo::read_field_text(field, "name");
  return value && (std::holds_alternative<std::string>(value->value) ||
                   std::holds_alternative<std::vector<std::string>>(value->value));
}

bool tempo_has_field(std::string_view path, std::string_view version) {
  const auto parsed = tempo::parse_version(version);
  return parsed && tempo::is_config_field(path, parsed->version);
}

bool tempo_field_accepts(std::string_view path, yaml::NodeKind kind, std::string_view version) {
  const auto parsed = tempo::parse_version(version);
  return parsed && tempo::field_accepts_kind(path, kind, parsed->version);
}

JoinedFiles join_files(const std::vector<NamedText>& texts) {
  JoinedFiles files;
  for (const NamedText& values : texts) files.add(values.file, values.text);
  return files;
}

// Adds the lines of all keys and values in `value` to `group.lines`, including every line of a
// multi-line string.
void record_source_lines_of_values(const yaml::Value& value, const discovery::Documents& documents,
                                   InputGroup& group) {
  const auto [file, first_line, unused] = documents.place(value);
  const auto* text = std::get_if<std::string>(&value.scalar);
  const auto extra_lines = static_cast<std::uint32_t>(text ? std::ranges::count(*text, '\n') : 0);
  for (auto line = first_line; line <= first_line + extra_lines; ++line)
    group.lines->emplace(file, line);
  for (const yaml::Value& item : value.items) record_source_lines_of_values(item, documents, group);
  for (const yaml::Member& member : value.members) {
    const Place key = documents.place(member);
    group.lines->emplace(key.file, key.line);
    record_source_lines_of_values(member.value, documents, group);
  }
}

// If `gap` records a Helm parameter (as in --set) whose value is unknown, removes the scalar that
// the parameter overrides, because the value in the file no longer applies.
void remove_value_overridden_by_parameter(const Gap& gap, const std::string& subchart,
                                          yaml::Value& values) {
  if (gap.kind != GapKind::values || gap.only_value.empty()) return;
  const std::string path = subchart.empty() ? gap.only_value : subchart + '.' + gap.only_value;
  const auto names = names_in_path(path);
  yaml::Value* parent = &values;
  for (const std::string_view name : std::span(names).first(names.size() - 1)) {
    const auto member = std::ranges::find(parent->members, name, &yaml::Member::key);
    if (member == parent->members.end()) return;
    parent = &member->value;
  }
  std::erase_if(parent->members, [&](const yaml::Member& member) {
    return member.key == names.back() && member.value.kind == yaml::NodeKind::scalar;
  });
}

// Returns the value of the first annotation under a `service` or `serviceDiscovery` key, which is
// where Tempo's charts configure Services. Returns null if there is none.
const yaml::Value* find_service_annotation(const yaml::Value& values) {
  for (const yaml::Member& member : values.members) {
    const yaml::Value* annotations = find_member(member.value, "annotations");
    if (annotations != nullptr && !annotations->members.empty() &&
        is_one_of(member.key, {"service", "serviceDiscovery"}))
      return &annotations->members.front().value;
    if (const yaml::Value* nested = find_service_annotation(member.value)) return nested;
  }
  return nullptr;
}

class ValuesResolver {
 public:
  ValuesResolver(const policy::Policy& policy, const CheckOptions& options,
                 const std::vector<NamedText>& texts, ResolvedInputs& resolved)
      : policy_(policy),
        options_(options),
        resolved_(resolved),
        source_(resolved.sources.emplace_back(join_files(texts))),
        parsed_(resolved.values.emplace_back()) {
    for (const auto& file : files_.files()) {
      parsed_.documents.add(file.name, file.text, file.lines_before);
      if (is_encrypted(file.text) || discovery::may_have_commands(file.name))
        source_.protected_files.insert(file.name);
    }
  }

  void add_releases();
  void add_operator_resources();
  void finish(Batch::Kind kind) {
    resolved_.batches.push_back({.kind = kind, .source = &source_, .groups = std::move(groups_)});
  }

 private:
  // Returns true if a directory search found the releases, and false if the user listed values
  // files on the command line.
  [[nodiscard]] bool are_releases_from_directory_search() const {
    return !options_.installations.empty();
  }
  [[nodiscard]] std::vector<const Installation*> find_releases();
  [[nodiscard]] std::vector<const yaml::Value*> find_operator_resources();
  [[nodiscard]] helm::Settings build_helm_settings(const Installation& installation,
                                                   const yaml::Value& values) const;
  [[nodiscard]] helm::OperatorContext build_operator_context(const yaml::Value& resource) const;
  [[nodiscard]] std::vector<Gap> find_patch_gaps(const yaml::Value& resource) const;
  [[nodiscard]] helm::TenantFiles generate_files(const Installation& installation,
                                                 const helm::ReleaseValues& values);
  void render_release_from_values(const Installation& installation, bool shares_files,
                                  std::vector<RenderedRelease>& rendered_releases);
  void handle_unpinned_chart(const Installation& installation, helm::ChartVersion& chart,
                             std::vector<Gap>& gaps);
  void report_unchecked_service_annotations(const yaml::Value& values);
  void add_release(RenderedRelease release);
  void add_input_group_per_image(const InputGroup& base_group, const helm::TenantFiles& generated);
  void report_unread_value(const helm::UnreadValue& value, const InputGroup& group);
  void add_chart_version_notes(const helm::TenantFiles& generated);
  void report_assumed_tempo_version(const helm::TenantFiles& generated);
  [[nodiscard]] bool is_chart_guessed(const Installation& installation,
                                      const helm::TenantFiles& generated) const;
  void add_release_to_report(const InputGroup& group, const helm::TenantFiles& generated);
  void add_message_once(std::string message, std::vector<std::string>& messages) {
    if (seen_messages_.insert(message).second) messages.push_back(std::move(message));
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  ResolvedInputs& resolved_;
  CheckRun& run_ = resolved_.initial_run;
  SourceText& source_;
  const JoinedFiles& files_ = *source_.parts;
  ParsedValues& parsed_;
  std::vector<InputGroup> groups_;
  std::set<std::string> seen_messages_;
  std::string empty_input_note_ = "no tenants in these values: nothing to judge";
};

std::vector<const Installation*> ValuesResolver::find_releases() {
  if (are_releases_from_directory_search())
    return {options_.installations.begin(), options_.installations.end()};
  std::vector<std::string> names;
  for (const auto& file : files_.files()) names.push_back(file.name);
  parsed_.survey = discovery::survey_values(names, parsed_.documents);
  for (const std::string& failure : parsed_.survey.failures)
    add_message_once(failure, run_.failures);
  std::vector<const Installation*> installations;
  for (const Installation& installation : parsed_.survey.installations)
    installations.push_back(&installation);
  return installations;
}

void ValuesResolver::add_releases() {
  const std::vector<const Installation*> installations = find_releases();
  std::vector<RenderedRelease> rendered_releases;
  for (const Installation* installation : installations)
    render_release_from_values(*installation, installations.size() > 1, rendered_releases);
  move_overrides_to_releases_that_mount_them(rendered_releases, source_);
  for (RenderedRelease& release : rendered_releases) add_release(std::move(release));
  run_.report.files += files_.files().size() - parsed_.survey.failures.size();
  if (are_releases_from_directory_search()) return;
  add_operator_resources();
  if (!empty_input_note_.empty() && run_.failures.empty() && run_.report.not_judged.empty())
    run_.notes.push_back(empty_input_note_);
}

helm::Settings ValuesResolver::build_helm_settings(const Installation& installation,
                                                   const yaml::Value& values) const {
  helm::Settings settings{.chart = options_.chart,
                          .takes_text = field_accepts_strings,
                          .has_field = tempo_has_field,
                          .field_takes = tempo_field_accepts,
                          .is_search = options_.is_search,
                          .image_tag = installation.tempo_version};
  // In a directory search, --chart applies only to files that may be values for a Tempo chart. So
  // it is ignored for a file that declares tenants for the tempo-tenants chart.
  const bool is_declaration = helm::has_short_form(values) && helm::has_form_of_declaration(values);
  if (is_declaration && are_releases_from_directory_search()) settings.chart = {};
  if (options_.tempo.upgraded_from && options_.tempo.version)
    settings.upgrade_to = to_string(options_.tempo.version->version);
  return settings;
}

// Both sides of a comparison get the same guess about the chart, because the defaults of two charts
// would look like a loss. Only values that are clearly for the other chart get a new guess.
helm::TenantFiles ValuesResolver::generate_files(const Installation& installation,
                                                 const helm::ReleaseValues& values) {
  helm::Settings settings = build_helm_settings(installation, values.merged);
  helm::TenantFiles generated = helm::tenant_files(values, parsed_.documents.texts(), settings);
  if (!options_.chart_guessed_in_base || !is_chart_guessed(installation, generated))
    return generated;
  const std::string earlier = options_.chart_guessed_in_base(installation.place.file);
  const helm::TenantFile& config = generated.newest_config();
  const bool is_subchart = config.path != values.root + "tempo.yaml";
  if (earlier.empty() || earlier == config.tempo.chart || is_subchart ||
      helm::fits_other_chart(values.merged, earlier))
    return generated;
  settings.chart.name = earlier;
  settings.is_chart_guessed = true;
  return helm::tenant_files(values, parsed_.documents.texts(), settings);
}

void ValuesResolver::render_release_from_values(const Installation& installation, bool shares_files,
                                                std::vector<RenderedRelease>& rendered_releases) {
  discovery::MergedValues merged = merge_values(*installation.release, parsed_.documents);
  for (std::string& failure : merged.failures) add_message_once(std::move(failure), run_.failures);
  InputGroup group{.installations = {&installation},
                   .gaps = installation.gaps,
                   .is_secret = merged.values.is_secret};
  std::ranges::copy(merged.gaps, std::back_inserter(group.gaps));
  if (!merged.is_enabled && group.gaps.empty()) return;
  helm::ReleaseValues& values = parsed_.merged.emplace_back(std::move(merged.values));
  handle_unpinned_chart(installation, values.release.chart, group.gaps);
  // A values file that no release refers to may be only one of several that Helm merges.
  const bool may_be_a_layer = options_.is_search && installation.tool == discovery::Tool::values;
  const auto is_about_file = [](const Gap& gap) { return gap.kind == GapKind::file; };
  values.release.is_complete = std::ranges::all_of(group.gaps, is_about_file) && !may_be_a_layer;
  for (const Gap& gap : group.gaps)
    remove_value_overridden_by_parameter(gap, values.release.subchart, values.merged);
  values.start = parsed_.documents.position(installation.place.file, installation.place.line);
  if (shares_files) {
    group.lines.emplace();
    record_source_lines_of_values(values.merged, parsed_.documents, group);
  }
  helm::TenantFiles& generated =
      parsed_.generated.emplace_back(generate_files(installation, values));
  if (merged.is_enabled && are_releases_from_directory_search())
    run_.exposed_services[&installation] =
        discovery::find_release_services({.installation = installation,
                                          .values = values,
                                          .values_gaps = merged.gaps,
                                          .rendered_files = generated},
                                         parsed_.documents);
  if (!installation.is_rendered && !generated.configs.empty())
    report_unchecked_service_annotations(values.merged);
  rendered_releases.push_back({std::move(group), &generated});
}

// Records a release whose chart has no version, unless Helm has rendered it or --chart names the
// version. If the newest release is to be assumed, selects it and says so in a gap.
void ValuesResolver::handle_unpinned_chart(const Installation& installation,
                                           helm::ChartVersion& chart, std::vector<Gap>& gaps) {
  const bool is_named_by_user = helm::label_of(options_.chart) &&
                                helm::base_name(options_.chart.name) == helm::base_name(chart.name);
  if (installation.is_rendered || is_named_by_user ||
      !helm::is_unpinned_in_current_repository(chart))
    return;
  run_.unpinned_releases.insert(installation.place.text());
  if (!options_.assumes_newest_charts) return;
  chart.version = "*";
  const std::string label = helm::label_of(chart).value_or("");
  gaps.push_back({.place = installation.place,
                  .reason = "the chart has no version, so the newest release is assumed, " +
                            label.substr(0, label.find(helm::or_later)) +
                            " or later; pin the version that 'helm list' shows",
                  .kind = helm::chosen_release(chart) ? GapKind::file : GapKind::values});
}

void ValuesResolver::report_unchecked_service_annotations(const yaml::Value& values) {
  if (const yaml::Value* annotation = find_service_annotation(values))
    add_message_once(
        parsed_.documents.place(*annotation).text() +
            ": the annotations of Services are not checked in Helm values; --render checks them",
        run_.notes);
}

void ValuesResolver::add_release(RenderedRelease release) {
  InputGroup& group = release.group;
  const helm::TenantFiles& generated = *release.generated;
  if (group.installations.front()->is_rendered) {
    add_helm_value_diagnostics(generated, options_, resolved_,
                               groups_.emplace_back(std::move(group)));
    return;
  }
  add_input_group_per_image(group, generated);
  add_chart_version_notes(generated);
  report_assumed_tempo_version(generated);
  add_release_to_report(group, generated);
}

// Adds one group for each image, because different Tempo versions read the same files differently.
void ValuesResolver::add_input_group_per_image(const InputGroup& base_group,
                                               const helm::TenantFiles& generated) {
  const auto add = [&](const helm::TenantFiles& files) {
    add_chart_generated_files(files, policy_, options_, resolved_,
                              groups_.emplace_back(base_group));
  };
  std::vector<helm::TenantFiles> by_image = helm::split_by_image(generated);
  if (by_image.empty()) add(generated);
  for (helm::TenantFiles& files : by_image) add(parsed_.generated.emplace_back(std::move(files)));
}

std::vector<const yaml::Value*> ValuesResolver::find_operator_resources() {
  std::vector<const yaml::Value*> resources;
  for (const auto& file : files_.files())
    if (const auto& parsed = parsed_.documents.parsed(file.name))
      for (const yaml::Value& document : *parsed)
        for (const yaml::Value* object : helm::objects_in(document))
          if (helm::is_for_operator(*object) && !helm::kind_of_resource(*object).empty())
            resources.push_back(object);
  return resources;
}

helm::OperatorContext ValuesResolver::build_operator_context(const yaml::Value& resource) const {
  helm::OperatorContext context{helm::tempo_of_resource(resource)};
  const std::string place = parsed_.documents.place(resource).text();
  for (const Installation* installation : options_.installations)
    if (installation->place.text() == place)
      context = {.tempo_version = installation->tempo_version,
                 .storage = installation->storage_data};
  const auto chosen =
      policy::choose_config_versions(policy_, {.image_tag = context.tempo_version}, options_.tempo,
                                     {}, helm::text_at(resource, "metadata.namespace"))
          .front();
  const tempo::Version oldest =
      chosen.other_versions.empty() ? chosen.version : chosen.other_versions.front();
  context.runs_tempo_3 = oldest >= tempo::Version::v3_0;
  return context;
}

// A resource is checked once for all overlays. Its contents are in doubt only if each overlay has a
// patch that may change them.
std::vector<Gap> ValuesResolver::find_patch_gaps(const yaml::Value& resource) const {
  const std::string place = parsed_.documents.place(resource).text();
  std::vector<Gap> gaps;
  for (const Installation* installation : options_.installations) {
    if (installation->place.text() != place) continue;
    const auto patch = std::ranges::find(installation->gaps, GapKind::patch, &Gap::kind);
    if (patch == installation->gaps.end()) return {};
    gaps.push_back(*patch);
  }
  return gaps;
}

void ValuesResolver::add_operator_resources() {
  for (const yaml::Value* resource : find_operator_resources()) {
    add_input_group_per_image(
        {.gaps = find_patch_gaps(*resource),
         .resource_name = helm::text_at(*resource, "metadata.name")},
        parsed_.generated.emplace_back(helm::operator_files(*resource, parsed_.documents.texts(),
                                                            build_operator_context(*resource))));
    empty_input_note_.clear();
  }
}

void ValuesResolver::report_unread_value(const helm::UnreadValue& value, const InputGroup& group) {
  const Place place = source_.place_of(value.position.line);
  run_.report.not_judged.push_back({.file = place.file,
                                    .line = place.line,
                                    .kind = group.is_secret ? "Secret" : "ConfigMap",
                                    .namespace_name = options_.namespace_name,
                                    .name = value.path,
                                    .key = {},
                                    .reason = value.reason,
                                    .written = Written::part_of_file});
}

// Adds notes about the chart version that was assumed for values files on the command line.
// Releases from a directory search need no notes, because the report's list of installations
// already shows what is unknown about them.
void ValuesResolver::add_chart_version_notes(const helm::TenantFiles& generated) {
  if (are_releases_from_directory_search()) return;
  for (const std::string& charts : generated.assumed)
    add_message_once("read as values of " + charts + "; name another version with --chart",
                     run_.notes);
  // The note "nothing to judge" is dropped if anything was checked. If the chart version is known,
  // at least the generated tempo.yaml was.
  const bool knows_release = !generated.configs.empty() && !generated.newest_config().chart.empty();
  if (!generated.files.empty() || !generated.objects.empty() || knows_release)
    empty_input_note_.clear();
  else if (!generated.configs.empty() && !empty_input_note_.empty())
    empty_input_note_ =
        "no tenants in these values; to check their keys, name the chart's version with --chart";
}

// Adds a note if an image tag is not a version, because the chart's default Tempo version is then
// assumed. No note is needed if the user has specified the version.
void ValuesResolver::report_assumed_tempo_version(const helm::TenantFiles& generated) {
  if (generated.configs.empty()) return;
  const helm::TenantFile& config = generated.newest_config();
  const auto image = std::ranges::find_if(config.tempo.images, [](const helm::Image& candidate) {
    return candidate.position.known() && !tempo::parse_version(candidate.tag);
  });
  if (config.chart.empty() || image == config.tempo.images.end()) return;
  const auto is_explicit = [](const policy::ChosenVersion& chosen) {
    return chosen.from == policy::VersionSource::flag || chosen.from == policy::VersionSource::rule;
  };
  if (std::ranges::all_of(policy::choose_config_versions(policy_, {}, options_.tempo), is_explicit))
    return;
  add_message_once(source_.place_of(image->position.line).text() +
                       ": the image's tag is not a version, so the chart's Tempo " +
                       config.tempo.of_chart +
                       " is assumed; name the version with tempo.version in the policy, or with "
                       "--tempo-version",
                   run_.notes);
}

// Returns whether the chart of a release from a directory search was guessed from the keys in its
// values. With --values this is always false, because a note reports the guess instead.
bool ValuesResolver::is_chart_guessed(const Installation& installation,
                                      const helm::TenantFiles& generated) const {
  return are_releases_from_directory_search() && !generated.configs.empty() &&
         options_.chart.name.empty() && !helm::is_in_table(installation.chart.name);
}

// Returns the chart name to suggest to the user. A chart directory such as charts/tempo, as in
// Grafana's repository, is the best evidence. Otherwise the chart is guessed from the keys in the
// values.
std::string chart_to_suggest(const Installation& installation, const helm::TenantFiles& generated) {
  constexpr std::string_view folder = "charts/";
  const std::string path = installation.release ? installation.release->chart_directory : "";
  std::string name(helm::base_name(path));
  if (path.ends_with(std::string(folder) + name) && helm::is_in_table(name)) return name;
  return std::string(generated.configs.front().back().tempo.chart);
}

// Adds the release to the report's list of installations, with the reasons why it is only partly
// checked, and with the Tempo version that follows from its chart and values.
void ValuesResolver::add_release_to_report(const InputGroup& group,
                                           const helm::TenantFiles& generated) {
  CheckReport& report = run_.report;
  std::vector<Gap> gaps = group.gaps;
  if (gaps.empty() && is_chart_guessed(*group.installations.front(), generated))
    gaps.push_back({{},
                    "its chart is a guess, so its keys are not checked; pass --chart, or add a "
                    "comment such as '# tempo-admission/chart: " +
                        chart_to_suggest(*group.installations.front(), generated) + "@VERSION'",
                    GapKind::file});
  // handle_unpinned_chart() has said which release is assumed for a chart without a version.
  if (!generated.configs.empty() && !generated.newest_config().assumptions.release.empty() &&
      !run_.unpinned_releases.contains(group.installations.front()->place.text()))
    gaps.push_back({{}, generated.newest_config().assumptions.describe(), GapKind::assumed});
  add_installation_to_report(*group.installations.front(), gaps, options_.namespace_name, report);
  ListedInstallation& listed_installation = report.installations.back();
  listed_installation.is_complete &= generated.unread.empty();
  listed_installation.may_hide_settings |= !generated.unread.empty();
  for (const helm::UnreadValue& value : generated.unread) report_unread_value(value, group);
  if (generated.configs.empty()) {
    if (!are_releases_from_directory_search() || generated.has_tenants_chart)
      report.installations.pop_back();
    return;
  }
  const helm::TenantFile& config = generated.newest_config();
  const auto label = effective_version_label(config);
  listed_installation.tempo_version = label.empty() ? config.tempo.image_tag : label;
}

}  // namespace

void resolve_helm_values(const policy::Policy& policy, const CheckOptions& options,
                         const std::vector<NamedText>& values, ResolvedInputs& resolved) {
  ValuesResolver resolver(policy, options, values, resolved);
  resolver.add_releases();
  resolver.finish(Batch::Kind::values);
}

void resolve_operator_resources(const policy::Policy& policy, const CheckOptions& options,
                                const NamedText& manifest, ResolvedInputs& resolved) {
  ValuesResolver resolver(policy, options, {manifest}, resolved);
  resolver.add_operator_resources();
  resolver.finish(Batch::Kind::resources);
}

}  // namespace tempo_admission::check
