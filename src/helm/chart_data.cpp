#include "helm/chart_data.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include <algorithm>
#include <array>
#include <map>
#include <variant>
#include <vector>
#include "helm/value_trees.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/fnv.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/text_search.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/kube/chart_range.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/scalar.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

std::string_view embedded_text(std::string_view name);

namespace {

Value read_embedded_chart_data(const std::string& file) {
  Value data = yaml::to_value(yaml::read(embedded_text(file)).value().root()).value();
  clear_source_positions(data);
  return data;
}

bool is_chart_version_at_least(std::string_view label, const ChartRelease& release) {
  return is_in_range(label, joined(std::array{release.name, release.version}, " >="));
}

// The built-in data about one chart, from its two files in charts/.
struct BuiltInChartData {
  explicit BuiltInChartData(std::string_view chart)
      : name(chart),
        data(read_embedded_chart_data(std::string(chart) + ".yaml")),
        shapes(read_embedded_chart_data(std::string(chart) + ".shapes.yaml")) {
    for (const Member& tempo : members_at(data, "releases"))
      for (const Value& version : tempo.value.items)
        releases.push_back({.name = name, .version = string_of(&version), .tempo = tempo.key});
  }

  // Returns the entries whose keys are ranges of chart versions. These are all but `releases`.
  [[nodiscard]] std::span<const Member> ranges() const {
    return std::span(data.members).subspan(1);
  }

  [[nodiscard]] std::span<const ChartRelease> releases_up_to_version(std::string_view label) const {
    const auto is_reached = [label](const ChartRelease& release) {
      return is_chart_version_at_least(label, release);
    };
    return {releases.begin(), std::ranges::partition_point(releases, is_reached)};
  }

  std::string_view name;
  Value data;
  Value shapes;
  std::vector<ChartRelease> releases;  // oldest first; only names and versions are set
};

const std::array<BuiltInChartData, 2>& all_built_in_chart_data() {
  static const std::array charts{BuiltInChartData("tempo"), BuiltInChartData("tempo-distributed")};
  return charts;
}

const BuiltInChartData& built_in_chart_data_for(std::string_view name_or_label) {
  const auto& [single, distributed] = all_built_in_chart_data();
  return name_or_label.starts_with(distributed.name) ? distributed : single;
}

std::span<const ChartRelease> chart_releases_up_to_version(std::string_view label) {
  return built_in_chart_data_for(label).releases_up_to_version(label);
}

std::vector<std::string_view> strings_at(const Value& value, std::string_view path) {
  std::vector<std::string_view> strings;
  for (const Value& item : items_at(value, path)) strings.push_back(string_of(&item));
  return strings;
}

void apply_version_range_data(const Member& range, ChartRelease& release) {
  for (const Member& mapping : members_at(range.value, "keys"))
    for (const Value& key : mapping.value.items)
      release.keys[mapping.key].push_back(string_of(&key));
  for (const Member& group : members_at(range.value, "fields"))
    for (const Value& row : group.value.items)
      release.fields.push_back({string_of(&row.items[0]), &row.items[1], split(group.key, ' ')});
  for (const Member& container : members_at(range.value, "containers"))
    release.containers.push_back(
        {container.key, strings_at(container.value, "args"), strings_at(container.value, "tag"),
         strings_at(container.value, "if"), members_at(container.value, "flags")});
  for (const Member& default_value : members_at(range.value, "defaults"))
    make_member(release.defaults, default_value.key).value = default_value.value;
}

void add_required_value_types(const Member& range, ChartRelease& release) {
  for (const Member& section : range.value.members)
    for (const Member& group : section.value.members)
      for (const std::string_view path : strings_at(group.value, ""))
        release.shapes.push_back(
            {path, section.key == "lists", section.key != "blocks", group.key});
}

SharedRelease load_release_data(ChartRelease release) {
  const std::string label = release.label();
  const BuiltInChartData& chart = built_in_chart_data_for(release.name);
  for (const Member& range : chart.ranges())
    if (is_in_range(label, range.key)) apply_version_range_data(range, release);
  for (const Member& range : chart.shapes.members)
    if (is_in_range(label, range.key)) add_required_value_types(range, release);
  std::ranges::sort(release.fields, {}, [](const ChartField& field) {
    return std::tuple(-std::ranges::count(field.path, '.'), field.path, string_of(field.value));
  });
  std::ranges::sort(release.containers, {}, &ChartContainer::name);
  return std::make_shared<const ChartRelease>(std::move(release));
}

// Returns the FNV-1a hash of the text, ignoring whitespace.
std::int64_t template_digest(std::string_view text) {
  const auto is_significant = [](char c) { return !is_blank_or_break(c); };
  return fnv1a<std::uint32_t>(text | std::views::filter(is_significant));
}

// Returns the version that follows `sign` in a range such as "tempo >=1.8.0 <2.0.0", or "" if there
// is none.
std::string_view version_after_operator(std::string_view range, char sign) {
  const auto at = range.find(sign);
  if (at == std::string_view::npos) return {};
  range.remove_prefix(at + 1);
  return range.substr(0, range.find(' '));
}

}  // namespace

bool ChartRelease::ignores(std::string_view parent, std::string_view key) const {
  const auto found = keys.find(parent);
  return found != keys.end() && !is_one_of(key, found->second);
}

bool ChartRelease::reads(std::string_view path) const {
  const auto dot = path.rfind('.');
  if (dot == std::string_view::npos) return !ignores("", path);
  return !ignores(path.substr(0, dot), path.substr(dot + 1)) && reads(path.substr(0, dot));
}

std::optional<std::int64_t> ChartRelease::default_http_port() const {
  const Value* port = find_path(
      defaults, name == "tempo" ? "tempo.server.http_listen_port" : "server.httpListenPort");
  if (port == nullptr) return std::nullopt;
  return std::get<std::int64_t>(port->scalar);
}

bool is_in_range(std::string_view label, std::string_view range) {
  return kube::matches(kube::parse_chart_range(range).value(), label);
}

SharedRelease nearest_release(std::string_view label) {
  if (const auto releases = chart_releases_up_to_version(label); !releases.empty())
    return load_release_data(releases.back());
  ChartRelease oldest = built_in_chart_data_for(label).releases.front();
  oldest.tempo = tempo_before_records;
  return load_release_data(std::move(oldest));
}

SharedRelease operator_release(std::string_view section) {
  static const Value data = read_embedded_chart_data("tempo-operator.yaml");
  static const Value keys = read_embedded_chart_data("tempo-operator.keys.yaml");
  static const auto releases = [] {
    std::map<std::string_view, SharedRelease> by_section;
    for (const std::string_view name : {"TempoStack", "TempoMonolithic", "tenant"}) {
      ChartRelease release{name, string_of(find_member(data, "version")),
                           string_of(find_member(data, "tempo"))};
      if (const Member* kind_keys = member_at(keys, name)) {
        apply_version_range_data(*kind_keys, release);
        apply_version_range_data(*member_at(data, "both"), release);
      }
      apply_version_range_data(*member_at(data, name), release);
      by_section[name] = std::make_shared<const ChartRelease>(std::move(release));
    }
    return by_section;
  }();
  return releases.at(section);
}

bool is_recorded(std::string_view label) {
  const auto releases = chart_releases_up_to_version(label);
  return !releases.empty() && releases.back().label() == label;
}

bool has_nearest_record(std::string_view label) {
  return !chart_releases_up_to_version(label).empty();
}

bool is_at_end_of_records(std::string_view label) {
  return is_chart_version_at_least(label, known_releases(label).back());
}

std::string tempo_of(std::string_view label) {
  const auto earlier = chart_releases_up_to_version(label);
  if (earlier.empty()) return std::string(tempo_before_records);
  const bool may_be_later = is_at_end_of_records(label) && !is_recorded(label);
  return std::string(earlier.back().tempo) + (may_be_later ? " or later" : "");
}

std::span<const ChartRelease> known_releases(std::string_view name) {
  return built_in_chart_data_for(name).releases;
}

std::span<const SharedRelease> newest_releases() {
  static const std::vector<SharedRelease> newest = [] {
    std::vector<ChartRelease> selected;
    for (const BuiltInChartData& chart : all_built_in_chart_data())
      for (const ChartRelease& release : chart.releases) {
        if (!selected.empty() && selected.back().name == release.name &&
            selected.back().tempo_minor() == release.tempo_minor())
          selected.pop_back();
        selected.push_back(release);
      }
    std::vector<SharedRelease> loaded(selected.size());
    std::ranges::transform(selected, loaded.begin(), load_release_data);
    return loaded;
  }();
  return newest;
}

const ChartRelease& listed_release_for(std::string_view name, std::string_view minor) {
  const auto newest_first = known_releases(name) | std::views::reverse;
  const auto match = std::ranges::find(newest_first, minor, &ChartRelease::tempo_minor);
  return match == newest_first.end() ? newest_first.front() : *match;
}

SharedRelease find_release_for_tempo(std::string_view name, std::string_view minor) {
  return load_release_data(listed_release_for(name, minor));
}

SharedRelease find_release_with_template(std::string_view name, std::string_view config) {
  const yaml::Scalar digest = template_digest(config);
  for (const Member& range : std::views::reverse(built_in_chart_data_for(name).ranges()))
    for (const Member& template_entry : members_at(range.value, "templates"))
      if (template_entry.value.scalar == digest)
        return nearest_release(std::string(name) + '-' +
                               std::string(version_after_operator(range.key, '=')));
  return nullptr;
}

std::optional<std::string> describe_versions_reading_key(const ChartRelease& release,
                                                         std::string_view parent,
                                                         std::string_view key) {
  for (const Member& range : std::views::reverse(built_in_chart_data_for(release.name).ranges()))
    for (const Member& mapping : members_at(range.value, "keys")) {
      if (mapping.key != parent || !is_one_of(key, strings_at(mapping.value, ""))) continue;
      const bool is_past = is_in_range(release.label(), range.key.substr(0, range.key.find(" <")));
      return (is_past ? "before " : "since ") +
             std::string(version_after_operator(range.key, is_past ? '<' : '='));
    }
  return std::nullopt;
}

}  // namespace tempo_admission::helm
