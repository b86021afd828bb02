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
#include "check/resolve/listing.hpp"
#include "check/resolve/made_files.hpp"
#include "check/resolve/mounted_limits.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/utf16.hpp"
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

// A name is as good as any other string.
bool takes_text(std::string_view field) {
  const auto value = tempo::read_field_text(field, "name");
  return value && (std::holds_alternative<std::string>(value->value) ||
                   std::holds_alternative<std::vector<std::string>>(value->value));
}

bool has_field(std::string_view path, std::string_view version) {
  const auto parsed = tempo::parse_version(version);
  return parsed && tempo::is_config_field(path, parsed->version);
}

bool field_takes(std::string_view path, yaml::NodeKind kind, std::string_view version) {
  const auto parsed = tempo::parse_version(version);
  return parsed && tempo::field_accepts_kind(path, kind, parsed->version);
}

JoinedFiles join(const std::vector<NamedText>& texts) {
  JoinedFiles files;
  for (const auto& [name, text] : texts) files.add(name, as_utf8(text).value_or(text));
  return files;
}

// Notes where the keys and values are written, and the lines of strings that hold files.
void note_lines(const yaml::Value& value, const discovery::Documents& documents,
                InputGroup& group) {
  const auto [file, first, unused] = documents.place(value);
  const auto* text = std::get_if<std::string>(&value.scalar);
  const auto more = static_cast<std::uint32_t>(text ? std::ranges::count(*text, '\n') : 0);
  for (auto line = first; line <= first + more; ++line) group.lines->emplace(file, line);
  for (const yaml::Value& item : value.items) note_lines(item, documents, group);
  for (const yaml::Member& member : value.members) {
    const Place key = documents.place(member);
    group.lines->emplace(key.file, key.line);
    note_lines(member.value, documents, group);
  }
}

// A parameter whose value is not known still replaces the one that is written.
void forget_replaced(const Gap& gap, const std::string& subchart, yaml::Value& values) {
  if (gap.kind != GapKind::values || gap.only_value.empty()) return;
  const std::string path = subchart.empty() ? gap.only_value : subchart + '.' + gap.only_value;
  const auto names = names_in_path(path);
  yaml::Value* holder = &values;
  for (const std::string_view name : std::span(names).first(names.size() - 1)) {
    const auto member = std::ranges::find(holder->members, name, &yaml::Member::key);
    if (member == holder->members.end()) return;
    holder = &member->value;
  }
  std::erase_if(holder->members, [&](const yaml::Member& member) {
    return member.key == names.back() && member.value.kind == yaml::NodeKind::scalar;
  });
}

// The first value of an annotation below a key by which Tempo's charts name a Service; null if
// there is none.
const yaml::Value* service_annotations_in(const yaml::Value& values) {
  for (const yaml::Member& member : values.members) {
    const yaml::Value* own = find_member(member.value, "annotations");
    if (own != nullptr && !own->members.empty() &&
        is_one_of(member.key, {"service", "serviceDiscovery"}))
      return &own->members.front().value;
    if (const yaml::Value* below = service_annotations_in(member.value)) return below;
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
        source_(resolved.sources.emplace_back(join(texts))),
        read_(resolved.values.emplace_back()) {
    for (const auto& file : files_.files()) {
      read_.documents.add(file.name, file.text, file.lines_before);
      if (is_encrypted(file.text) || discovery::may_have_commands(file.name))
        source_.protected_files.insert(file.name);
    }
  }

  void add_releases();
  void add_resources();
  void finish(Batch::Kind kind) {
    resolved_.batches.push_back({.kind = kind, .source = &source_, .groups = std::move(groups_)});
  }

 private:
  // Otherwise the user has named the files, and they say themselves which releases they are.
  [[nodiscard]] bool are_releases_discovered() const { return !options_.installations.empty(); }
  [[nodiscard]] std::vector<const Installation*> releases();
  [[nodiscard]] std::vector<const yaml::Value*> resources();
  [[nodiscard]] helm::Settings settings_for(const Installation& installation,
                                            const yaml::Value& values) const;
  [[nodiscard]] helm::OperatorContext context_of(const yaml::Value& resource) const;
  void apply_chart(const Installation& installation, bool is_shared,
                   std::vector<RenderedRelease>& all);
  void note_service_annotations(const yaml::Value& values);
  void add_release(RenderedRelease release);
  void add_groups(const InputGroup& empty, const helm::TenantFiles& made);
  void add_not_judged(const helm::UnreadValue& value, const InputGroup& group);
  void add_notes(const helm::TenantFiles& made);
  void note_assumed_tempo(const helm::TenantFiles& made);
  [[nodiscard]] bool is_chart_guessed(const Installation& installation,
                                      const helm::TenantFiles& made) const;
  void list(const InputGroup& group, const helm::TenantFiles& made);
  void say_once(std::string text, std::vector<std::string>& list) {
    if (said_.insert(text).second) list.push_back(std::move(text));
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  ResolvedInputs& resolved_;
  CheckRun& known_ = resolved_.initial_run;
  SourceText& source_;
  const JoinedFiles& files_ = *source_.parts;
  ParsedValues& read_;
  std::vector<InputGroup> groups_;
  std::set<std::string> said_;
  std::string why_empty_ = "no tenants in these values: nothing to judge";
};

std::vector<const Installation*> ValuesResolver::releases() {
  if (are_releases_discovered())
    return {options_.installations.begin(), options_.installations.end()};
  std::vector<std::string> names;
  for (const auto& file : files_.files()) names.push_back(file.name);
  read_.named = discovery::survey_values(names, read_.documents);
  for (const std::string& failure : read_.named.failures) say_once(failure, known_.failures);
  std::vector<const Installation*> all;
  for (const Installation& one : read_.named.installations) all.push_back(&one);
  return all;
}

void ValuesResolver::add_releases() {
  const std::vector<const Installation*> all = releases();
  std::vector<RenderedRelease> made;
  for (const Installation* one : all) apply_chart(*one, all.size() > 1, made);
  move_limits_to_mounting_releases(made, source_);
  for (RenderedRelease& release : made) add_release(std::move(release));
  known_.report.files += files_.files().size() - read_.named.failures.size();
  if (are_releases_discovered()) return;
  add_resources();
  if (!why_empty_.empty() && known_.failures.empty() && known_.report.not_judged.empty())
    known_.notes.push_back(why_empty_);
}

helm::Settings ValuesResolver::settings_for(const Installation& installation,
                                            const yaml::Value& values) const {
  helm::Settings settings{.chart = options_.chart,
                          .takes_text = takes_text,
                          .has_field = has_field,
                          .field_takes = field_takes,
                          .is_search = options_.is_search,
                          .image_tag = installation.tempo_version};
  // Without --values, --chart is for the files that may be values of Tempo, and this one is not.
  const bool is_declaration = helm::has_short_form(values) && helm::has_form_of_declaration(values);
  if (is_declaration && are_releases_discovered()) settings.chart = {};
  if (options_.tempo.upgraded_from && options_.tempo.version)
    settings.upgrade_to = to_string(options_.tempo.version->version);
  return settings;
}

void ValuesResolver::apply_chart(const Installation& installation, bool is_shared,
                                 std::vector<RenderedRelease>& all) {
  discovery::MergedValues merged = merge_values(*installation.release, read_.documents);
  for (std::string& failure : merged.failures) say_once(std::move(failure), known_.failures);
  InputGroup group{.installations = {&installation},
                   .gaps = installation.gaps,
                   .is_secret = merged.values.is_secret};
  std::ranges::copy(merged.gaps, std::back_inserter(group.gaps));
  if (!merged.is_enabled && group.gaps.empty()) return;
  helm::ReleaseValues& values = read_.merged.emplace_back(std::move(merged.values));
  // Values that a search finds on their own may be one file of several.
  const bool may_be_a_layer = options_.is_search && installation.tool == discovery::Tool::values;
  const auto is_about_file = [](const Gap& gap) { return gap.kind == GapKind::file; };
  values.release.is_complete = std::ranges::all_of(group.gaps, is_about_file) && !may_be_a_layer;
  for (const Gap& gap : group.gaps) forget_replaced(gap, values.release.subchart, values.merged);
  values.start = read_.documents.position(installation.place.file, installation.place.line);
  if (is_shared) {
    group.lines.emplace();
    note_lines(values.merged, read_.documents, group);
  }
  helm::TenantFiles& made = read_.made.emplace_back(helm::tenant_files(
      values, read_.documents.texts(), settings_for(installation, values.merged)));
  if (merged.is_enabled && are_releases_discovered())
    known_.exposed_services[&installation] = discovery::find_release_services(
        {.installation = installation, .values = values, .values_gaps = merged.gaps, .made = made},
        read_.documents);
  if (!installation.is_rendered && !made.configs.empty()) note_service_annotations(values.merged);
  all.push_back({std::move(group), &made});
}

void ValuesResolver::note_service_annotations(const yaml::Value& values) {
  if (const yaml::Value* found = service_annotations_in(values))
    say_once(
        read_.documents.place(*found).text() +
            ": the annotations of Services are not checked in Helm values; --render checks them",
        known_.notes);
}

void ValuesResolver::add_release(RenderedRelease release) {
  InputGroup& group = release.group;
  const helm::TenantFiles& made = *release.made;
  if (group.installations.front()->is_rendered) {
    add_helm_value_diagnostics(made, options_, resolved_, groups_.emplace_back(std::move(group)));
    return;
  }
  add_groups(group, made);
  add_notes(made);
  note_assumed_tempo(made);
  list(group, made);
}

// Components with different images read the same files differently.
void ValuesResolver::add_groups(const InputGroup& empty, const helm::TenantFiles& made) {
  const auto add = [&](const helm::TenantFiles& files) {
    add_chart_generated_files(files, policy_, options_, resolved_, groups_.emplace_back(empty));
  };
  std::vector<helm::TenantFiles> by_image = helm::split_by_image(made);
  if (by_image.empty()) add(made);
  for (helm::TenantFiles& files : by_image) add(read_.made.emplace_back(std::move(files)));
}

std::vector<const yaml::Value*> ValuesResolver::resources() {
  std::vector<const yaml::Value*> all;
  for (const auto& file : files_.files())
    if (const auto& parsed = read_.documents.parsed(file.name))
      for (const yaml::Value& document : *parsed)
        for (const yaml::Value* object : helm::objects_in(document))
          if (helm::is_for_operator(*object) && !helm::kind_of_resource(*object).empty())
            all.push_back(object);
  return all;
}

helm::OperatorContext ValuesResolver::context_of(const yaml::Value& resource) const {
  helm::OperatorContext context{helm::tempo_of_resource(resource)};
  const std::string place = read_.documents.place(resource).text();
  for (const Installation* one : options_.installations)
    if (one->place.text() == place)
      context = {.tempo_version = one->tempo_version, .storage = one->storage_data};
  const auto chosen =
      policy::choose_config_versions(policy_, {.image_tag = context.tempo_version}, options_.tempo,
                                     {}, helm::text_at(resource, "metadata.namespace"))
          .front();
  const tempo::Version oldest =
      chosen.other_versions.empty() ? chosen.version : chosen.other_versions.front();
  context.runs_tempo_3 = oldest >= tempo::Version::v3_0;
  return context;
}

void ValuesResolver::add_resources() {
  for (const yaml::Value* resource : resources()) {
    add_groups({}, read_.made.emplace_back(helm::operator_files(*resource, read_.documents.texts(),
                                                                context_of(*resource))));
    why_empty_.clear();
  }
}

void ValuesResolver::add_not_judged(const helm::UnreadValue& value, const InputGroup& group) {
  const Place place = source_.place_of(value.position.line);
  known_.report.not_judged.push_back({.file = place.file,
                                      .line = place.line,
                                      .kind = group.is_secret ? "Secret" : "ConfigMap",
                                      .namespace_name = options_.namespace_name,
                                      .name = value.path,
                                      .key = {},
                                      .reason = value.reason,
                                      .written = Written::part_of_file});
}

// In a search, the list of installations shows what is not known of each.
void ValuesResolver::add_notes(const helm::TenantFiles& made) {
  if (are_releases_discovered()) return;
  for (const std::string& charts : made.assumed)
    say_once("read as values of " + charts + "; name another version with --chart", known_.notes);
  // Where the chart's release is known, its tempo.yaml has a verdict, which says enough.
  const bool knows_release = !made.configs.empty() && !made.newest_config().chart.empty();
  if (!made.files.empty() || !made.objects.empty() || knows_release)
    why_empty_.clear();
  else if (!made.configs.empty() && !why_empty_.empty())
    why_empty_ =
        "no tenants in these values; to check their keys, name the chart's version with --chart";
}

// A tag that is not a version counts as the chart's Tempo, unless the user has named another.
void ValuesResolver::note_assumed_tempo(const helm::TenantFiles& made) {
  if (made.configs.empty()) return;
  const helm::TenantFile& config = made.newest_config();
  const auto image = std::ranges::find_if(config.tempo.images, [](const helm::Image& one) {
    return one.position.known() && !tempo::parse_version(one.tag);
  });
  if (config.chart.empty() || image == config.tempo.images.end()) return;
  const auto is_named = [](const policy::ChosenVersion& chosen) {
    return chosen.from == policy::VersionSource::flag || chosen.from == policy::VersionSource::rule;
  };
  if (std::ranges::all_of(policy::choose_config_versions(policy_, {}, options_.tempo), is_named))
    return;
  say_once(source_.place_of(image->position.line).text() +
               ": the image's tag is not a version, so the chart's Tempo " + config.tempo.of_chart +
               " is assumed; name the version with tempo.version in the policy, or with "
               "--tempo-version",
           known_.notes);
}

// With --values, a note says the same.
bool ValuesResolver::is_chart_guessed(const Installation& installation,
                                      const helm::TenantFiles& made) const {
  return are_releases_discovered() && !made.configs.empty() && options_.chart.name.empty() &&
         !helm::is_in_table(installation.chart.name);
}

// Grafana's repository keeps each chart in charts/NAME. Such a path says more about the chart than
// the keys of the values do, because one stray key can decide that guess.
std::string chart_to_suggest(const Installation& installation, const helm::TenantFiles& made) {
  constexpr std::string_view folder = "charts/";
  const std::string path = installation.release ? installation.release->chart_directory : "";
  std::string name(helm::base_name(path));
  if (path.ends_with(std::string(folder) + name) && helm::is_in_table(name)) return name;
  return std::string(made.configs.front().back().tempo.chart);
}

// The chart and the values say which Tempo it is.
void ValuesResolver::list(const InputGroup& group, const helm::TenantFiles& made) {
  CheckReport& report = known_.report;
  std::vector<Gap> gaps = group.gaps;
  if (gaps.empty() && is_chart_guessed(*group.installations.front(), made))
    gaps.push_back({{},
                    "its chart is a guess, so its keys are not checked; pass --chart, or add a "
                    "comment such as '# tempo-admission/chart: " +
                        chart_to_suggest(*group.installations.front(), made) + "@VERSION'",
                    GapKind::file});
  if (gaps.empty() && !made.configs.empty() && helm::is_after_records(made.newest_config().chart))
    gaps.push_back({{},
                    "the templates of this chart's release are not known here, so new keys are not "
                    "checked; try --render",
                    GapKind::file});
  add_installation_to_report(*group.installations.front(), gaps, options_.namespace_name, report);
  ListedInstallation& listed = report.installations.back();
  if (!made.unread.empty()) listed.is_complete = false;
  for (const helm::UnreadValue& value : made.unread) add_not_judged(value, group);
  if (made.configs.empty()) {
    if (!are_releases_discovered() || made.has_tenants_chart) report.installations.pop_back();
    return;
  }
  const helm::TenantFile& config = made.newest_config();
  const auto label = effective_version_label(config);
  listed.tempo_version = label.empty() ? config.tempo.image_tag : label;
}

}  // namespace

void resolve_values(const policy::Policy& policy, const CheckOptions& options,
                    const std::vector<NamedText>& values, ResolvedInputs& resolved) {
  ValuesResolver resolver(policy, options, values, resolved);
  resolver.add_releases();
  resolver.finish(Batch::Kind::values);
}

void resolve_operator_resources(const policy::Policy& policy, const CheckOptions& options,
                                const NamedText& manifest, ResolvedInputs& resolved) {
  ValuesResolver resolver(policy, options, {manifest}, resolved);
  resolver.add_resources();
  resolver.finish(Batch::Kind::resources);
}

}  // namespace tempo_admission::check
