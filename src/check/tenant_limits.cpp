#include "tempo_admission/check/tenant_limits.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <initializer_list>
#include <map>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "check/resolve/settled.hpp"
#include "tempo_admission/base/duration_text.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/installed.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/nearest.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/policy/unknown_values.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using policy::TextFormat;
using tempo::FieldValue;

// The setting that takes effect for a missing or zero value: the first that the version has, of
// the rows with a part of the field's path. An asterisk stands for that path. Source:
// modules/overrides/runtime_config_overrides.go, and the callers of its getters.
struct StandIn {
  std::string_view part, setting;
  tempo::Version since = tempo::Version::v2_4;
};
constexpr auto stand_ins = std::to_array<StandIn>({
    {"block_retention", "compactor.*"},
    {"block_retention", "backend_worker.*"},
    {"compaction_window", "compactor.*"},
    {"compaction_window", "backend_scheduler.provider.compaction.*"},
    {"max_attribute_bytes", "distributor.max_attribute_bytes"},
    {"cost_attribution.max_", "distributor.usage.*"},
    {"max_search_duration", "query_frontend.search.max_duration"},
    {"max_metrics_duration", "query_frontend.metrics.max_duration"},
    {"collection_interval", "metrics_generator.registry.collection_interval"},
    {"time_range_slack", "metrics_generator.metrics_ingestion_time_range_slack"},
    {".native_histogram_", "overrides.defaults.*"},
    {"span_name_sanitization", "overrides.defaults.*"},
    {".enable_", "*", tempo::Version::v2_8_3},
    {"dimension_mappings", "*", tempo::Version::v2_10},
    {"excluded_dimensions", "*", tempo::Version::v2_10},
    {".processor.", "*"},
});
// The processors fill these by default, with items that the table of fields does not have.
constexpr std::array filled_lists = {"histogram_buckets", "peer_attributes", "host_identifiers"};
constexpr const char* users_switch = "overrides.user_configurable_overrides.enabled";
// Parts of the paths of the generator's fields that user_configurable_overrides.go leaves alone.
constexpr std::array not_of_users = {"generator.max_", ".forwarder.", "ring_size", "_headers",
                                     "local_blocks"};

using Units = std::initializer_list<DurationUnit>;
const Units of_size = {{" MB", 1'000'000}, {" MiB", 1U << 20}, {" kB", 1'000}, {" B", 1}};
const Units of_go = {{"s", second}, {"ms", millisecond}, {"\u00b5s", microsecond}, {"ns", 1}};

// As Duration.String() of Go: "720h0m0s", "1.5s".
std::string go_duration_text(std::uint64_t size) {
  const auto fits = [size](const auto& one) { return size >= one.nanoseconds || size == 0; };
  const auto [name, unit] = *std::ranges::find_if(of_go, fits);
  std::string fraction = '.' + std::to_string(unit + (size % unit)).substr(1);
  fraction.erase(fraction.find_last_not_of(".0") + 1);
  return (size < hour ? "" : std::to_string(size / hour) + 'h') +
         (size < minute ? "" : std::to_string(size / minute % 60) + 'm') +
         std::to_string(size % minute / unit) + fraction + std::string(name);
}

// Writes the text in the largest unit that loses nothing.
void set_quantity(std::int64_t number, bool is_time, Limit& limit) {
  const auto bits = static_cast<std::uint64_t>(number), size = number < 0 ? 0 - bits : bits;
  const std::string sign = number < 0 ? "-" : "";
  limit.size = size;
  if (size > 0)
    limit.text =
        sign + (is_time ? in_largest_unit(size, units_for_people) : in_largest_unit(size, of_size));
  if (is_time) limit.value = sign + go_duration_text(size);
}

Limit limit_of(std::string_view path, const FieldValue& field, Limit::From from) {
  Limit limit{from, std::visit([](auto& one) { return nlohmann::json(one); }, field.value), {}};
  std::vector<std::string> texts;
  for (nlohmann::json& item : limit.value) {
    if (item.is_string() && !tempo::may_repeat(item.get<std::string>())) item = "<redacted>";
    texts.push_back(item.is_string() ? item.get<std::string>() : item.dump());
    if (path.ends_with("_buckets")) item = std::strtod(texts.back().c_str(), nullptr);
  }
  if (path.ends_with(".processors")) std::ranges::sort(texts);  // Tempo keeps them as a set
  limit.text = joined(texts);
  if (field.unit != FieldValue::Unit::none)
    set_quantity(limit.value, field.unit == FieldValue::Unit::duration, limit);
  if (limit.text.empty() || (limit.text == "0" && path.find(".max_") != path.npos))
    limit.text = "none";
  if (path.ends_with("rate_limit_bytes")) limit.text += "/s";
  return limit;
}

FieldValue zero_value(std::string_view path) {
  for (const char* text : {"[]", "''", "false", "0"})
    if (auto zero = tempo::read_field_text(path, text)) return *zero;
  return {.value = std::vector<std::string>(), .text = {}, .position = {}};
}

bool is_zero(std::string_view path, const Limit& limit) {
  return limit.value == 0 || limit.value == "0s" || limit.value == "" ||
         (limit.value == false && path.ends_with("client_server_prefix"));
}

// A text of a setup, and where it is written.
struct SourcedText {
  const policy::Text* text = nullptr;
  const TextSource* source = nullptr;

  [[nodiscard]] std::string_view bytes() const { return text->bytes; }
  [[nodiscard]] Place place_of(Position position) const {
    return source->place_of(*text, position);
  }
};

// What is in a Secret is not shown.
std::vector<SourcedText> texts_of(const Installed& one, TextFormat format) {
  std::vector<SourcedText> texts;
  for (std::size_t i = 0; i < one.sources.size(); ++i)
    if (const policy::Text& text = one.setup.texts[i];
        text.format == format && text.is_whole && !text.is_secret)
      texts.push_back({&text, &one.sources[i]});
  return texts;
}

// The parts of tempo.yaml that tempo-operator's resource gives; a later one wins.
std::vector<SourcedText> parts_of(const Installed& one) {
  std::vector<SourcedText> texts;
  if (one.installation.tool != discovery::Tool::tempo_operator) return texts;
  for (std::size_t i = 0; i < one.sources.size(); ++i)
    if (const policy::Text& text = one.setup.texts[i]; text.format == TextFormat::config)
      texts.push_back({&text, &one.sources[i]});
  return texts;
}

// A tempo.yaml as one version reads it. Without a file, no setting is known.
struct LimitSettings {
  const SourcedText* file;
  tempo::ConfigSettings process;
  const LimitSettings* below = nullptr;  // the part that this one is merged over
  tempo::ConfigContents contents = tempo::config_contents(file ? file->bytes() : "", process);

  // Whether a variable or a flag may set it. The name of a flag ends like that of its field.
  [[nodiscard]] bool is_open(const std::string& path) const {
    auto flag = path.ends_with("_strategy") ? "limit-strategy" : path.substr(path.rfind('.') + 1);
    std::ranges::replace(flag, '_', '-');
    for (const TempoContainer& container : process.containers)
      for (const std::string& argument : container.arguments)
        if (flag.find('-') != flag.npos && go_flag_name(argument).ends_with(flag)) return true;
    const auto is_around = [&](const tempo::Field& one) { return path.starts_with(one.path); };
    return file == nullptr || std::ranges::any_of(contents.placeholders, is_around);
  }

  // What holds if the file does not have the setting. `builtin` is Tempo's default.
  [[nodiscard]] Limit unwritten(const std::string& path, std::string_view field,
                                const FieldValue& builtin) const {
    if (below != nullptr) return below->at(path, field);
    // The operator may set anything else, but it has no default for the tenants' retention.
    const bool may_be_set =
        file && !file->text->is_whole && path != "overrides.defaults.compaction.block_retention";
    const bool is_filled = path == field && is_one_of(names_in_path(path).back(), filled_lists);
    if (may_be_set || is_filled || process.is_newer || process.is_older) return {};
    return limit_of(field, builtin, Limit::From::builtin);
  }

  // The setting at `path`, in the unit of the tenant's `field`.
  [[nodiscard]] Limit at(const std::string& path, std::string_view field = "forwarders") const {
    FieldValue value = zero_value(field);
    if (auto own = tempo::config_default(path, process.version)) value.value = own->value.value;
    Limit limit = unwritten(path, field, value);
    for (const auto* written : {&contents.zeroed, &contents.fields}) {
      const auto own = std::ranges::find(*written, path, &tempo::Field::path);
      if (own == written->end()) continue;
      // Of a map or a list of blocks, there is only a digest.
      if (own->value.has_placeholder || own->value.value.index() != value.value.index()) return {};
      value.value = own->value.value;
      limit = limit_of(field, value, Limit::From::defaults);
      limit.place = file->place_of(own->value.position);
    }
    return is_open(path) ? Limit() : limit;
  }

  [[nodiscard]] std::optional<Limit> stand_in(std::string_view field) const {
    const auto is_worker = [](auto& one) { return one.value_of("target") == "backend-worker"; };
    for (const auto& [part, setting, since] : stand_ins) {
      if (field.find(part) == field.npos) continue;
      if (!tempo::VersionSet::since(since).contains(process.version)) break;
      std::string path(setting);
      if (path.ends_with('*')) path.replace(path.size() - 1, 1, field);
      if (path.starts_with("compactor") && std::ranges::any_of(process.containers, is_worker))
        continue;
      if (tempo::is_config_field(path, process.version)) return at(path, field);
    }
    return std::nullopt;
  }
};

// What a tenant gets for one field.
struct Column {
  Limit others, omitted;  // without a block, and with one that omits the field
  bool ignores_block = false;
};
using Columns = std::map<std::string, Column>;

Column column_of(const LimitSettings& config, const std::string& path) {
  const auto has = [&path](const char* part) { return path.find(part) != path.npos; };
  const bool is_of_users = is_one_of(path, {"forwarders", "cost_attribution.dimensions"}) ||
                           (has("metrics_generator") && std::ranges::none_of(not_of_users, has));
  if (is_of_users && config.file && config.at(users_switch).value != false) return {{}, {}, true};
  const Limit others = config.at("overrides.defaults." + path, path);
  if (has("rate_strategy") || has("max_condition_groups")) return {others, others, true};
  const auto stand_in = config.stand_in(path);
  if (!stand_in) return {others, limit_of(path, zero_value(path), Limit::From::unset)};
  return {is_zero(path, others) || others.from == Limit::From::builtin ? *stand_in : others,
          *stand_in};
}

void add_columns(const LimitSettings& config, Columns& columns) {
  for (const std::string_view known : tempo::known_fields()) {
    const std::string path(known);
    if (!tempo::is_config_field("overrides.defaults." + path, config.process.version)) continue;
    const Column own = column_of(config, path);
    Column& agreed = columns.try_emplace(path, own).first->second;
    if (agreed.others.value != own.others.value) agreed.others = {};
    if (agreed.omitted.value != own.omitted.value) agreed.omitted = {};
  }
}

Limit written_limit(const tempo::Tenant& tenant, tempo::Field field, const Column& column) {
  if (column.ignores_block) return column.others;
  if (field.value.is_map)
    for (std::string& key : std::get<std::vector<std::string>>(field.value.value))
      if (const auto* entry = tenant.field(field.path + '.' + key)) key += ": " + entry->value.text;
  Limit limit = limit_of(field.path, field.value, {});
  if (is_zero(field.path, limit)) limit = column.omitted;
  if (!limit.value.is_null())
    limit.from = tenant.name == "*" ? Limit::From::wildcard : Limit::From::tenant;
  return limit;
}

Limits block_of(const tempo::Tenant& tenant, const Columns& columns, const SourcedText& file) {
  Limits block;
  std::vector<tempo::Field> open = tenant.placeholders;
  for (const tempo::Field& field : tenant.fields) {
    if (field.value.has_placeholder) open.push_back(field);
    if (!columns.contains(field.path)) continue;
    Limit& limit = block[field.path] = written_limit(tenant, field, columns.at(field.path));
    if (!columns.at(field.path).ignores_block) limit.place = file.place_of(field.value.position);
  }
  for (const tempo::Field& one : open)
    for (const auto& [path, column] : columns)
      if (path.starts_with(one.path) || one.path.starts_with(path + '.')) block[path] = {};
  return block;
}

// Works out what the tenants of one installation get.
class LimitResolver {
 public:
  LimitResolver(const policy::Policy& policy, const policy::Terms& terms, const Installed& one)
      : configs_(texts_of(one, TextFormat::config)),
        overrides_(texts_of(one, TextFormat::overrides)),
        parts_(parts_of(one)),
        result_{one.installation} {
    for (const Gap& gap : one.setup.gaps) add_gap(gap);
    is_unknown_ |= overrides_.size() > 1;
    const auto chosen = settled_setup(policy, terms, one).version.value();
    versions_ = chosen.others;
    versions_.push_back(chosen.version);
    process_.is_newer = chosen.is_newer;
    process_.later = chosen.later;
    process_.is_older = chosen.is_older;
    if (process_.may_be_later())
      result_.notes.insert("this Tempo " +
                           std::string(chosen.later == tempo::Later::perhaps ? "may be" : "is") +
                           " newer than " + exact_name(chosen.version) +
                           ": it may have more limits, and other defaults");
    process_.expand_env |= policy::expands_env(policy, one.setup, terms).value_or(false);
    process_.containers = one.setup.containers;
    for (const TempoContainer& container : process_.containers)
      process_.legacy_overrides |= container.enables("config.enable-legacy-overrides");
  }

  InstalledTenants resolve() && {
    Columns columns = read_configs();
    const tempo::OverridesJudgement file = read_tenants();
    for (auto& [path, column] : columns) {
      if (is_unknown_) column = {.others = {}, .omitted = {}, .ignores_block = true};
      if (is_open(path, nullptr, file)) column.others = column.omitted = {};
      result_.tenants["*"][path] = file.hides_tenants ? Limit() : column.others;
      result_.omitted[path] = limit_if_omitted(column);
    }
    for (const tempo::Tenant& tenant : file.tenants) {
      Limits& block = result_.tenants[tenant.name] = block_of(tenant, columns, overrides_.back());
      for (const auto& [path, column] : columns)
        if (is_open(path, &tenant, file)) block[path] = {};
    }
    return std::move(result_);
  }

 private:
  void add_gap(const Gap& gap) {
    result_.notes.insert(gap.reason);
    if (gap.lack == Lack::file) return;
    policy::UnknownValue value(gap.only_value);
    if (gap.lack == Lack::patch || gap.only_value.empty() || !value.is_understood()) {
      is_unknown_ = true;
      return;
    }
    open_.push_back(std::move(value));
    // A tool's variable is read as one of Tempo's, so that the rest of the file still loads.
    process_.expand_env |= gap.variable.starts_with("${");
  }

  // Whether an unknown value sets the field in this tenant's block, or without one outside of all.
  [[nodiscard]] bool is_open(const std::string& field, const tempo::Tenant* tenant,
                             const tempo::OverridesJudgement& file) const {
    return std::ranges::any_of(open_, [&](const policy::UnknownValue& value) {
      const auto has_it = [&](const tempo::Tenant& one) { return value.is_in_block_of(one.name); };
      return value.sets(field) &&
             (tenant ? has_it(*tenant) : std::ranges::none_of(file.tenants, has_it));
    });
  }

  static Limit limit_if_omitted(const Column& column) {
    Limit unset = column.omitted;
    if (unset.value.is_null()) return unset;
    unset.from = Limit::From::unset;
    const bool loses_default =
        column.others.from != Limit::From::unknown && column.others.value != unset.value;
    if (loses_default) unset.lost = column.others.text;
    return unset;
  }

  // Returns whether this version loads the file; null is a file that is not known.
  bool read_config(const SourcedText* file, Columns& columns) {
    if (file && tempo::judge_config(file->bytes(), process_).tempo_accepts == false) return false;
    std::deque<LimitSettings> layers{{file, process_}};
    for (const SourcedText& part : parts_ | std::views::drop(1))
      layers.push_back({&part, process_, &layers.back()});
    const LimitSettings& config = layers.back();
    add_columns(config, columns);
    process_.legacy_overrides |= config.at("overrides.enable_legacy_overrides").value == true;
    return true;
  }

  // Leaves the versions that load tempo.yaml.
  Columns read_configs() {
    Columns columns;
    for (const tempo::Version version : std::exchange(versions_, {})) {
      process_.version = version;
      bool loads =
          configs_.empty() && read_config(parts_.empty() ? nullptr : parts_.data(), columns);
      for (const SourcedText& file : configs_) loads |= read_config(&file, columns);
      if (loads) versions_.push_back(version);
    }
    if (configs_.empty()) result_.notes.insert("tempo.yaml is not known");
    if (versions_.empty()) add_columns({nullptr, process_}, columns);
    return columns;
  }

  // Returns the blocks that Tempo reads.
  tempo::OverridesJudgement read_tenants() {
    const bool loads_config = !versions_.empty();
    if (loads_config) process_.version = versions_.back();
    std::erase(versions_, process_.version);
    const std::string_view text = overrides_.empty() ? "overrides: {}" : overrides_.back().bytes();
    auto file = tempo::judge_overrides_of_any(text, {process_}, versions_);
    const bool runs = loads_config && file.tempo_runs != false && file.is_complete;
    if (!runs && !is_unknown_ && open_.empty())
      result_.notes.insert("Tempo does not run with these files; 'tempo-admission check' says why");
    is_unknown_ |= !runs;
    file.hides_tenants |= overrides_.empty() && parts_.empty();
    if (file.hides_tenants) result_.notes.insert("not all of the overrides file is known");
    return file;
  }

  const std::vector<SourcedText> configs_;  // tempo.yaml is one of them
  const std::vector<SourcedText> overrides_;
  const std::vector<SourcedText> parts_;
  std::vector<policy::UnknownValue> open_;
  InstalledTenants result_;
  tempo::ConfigSettings process_;
  std::vector<tempo::Version> versions_;  // that may run, ascending
  bool is_unknown_ = false;               // something may change any value
};

// A declaration does not name its Tempo, so the nearest one gets it.
void add_tokens(const Installed& found, std::vector<InstalledTenants>& all) {
  auto declared = tempo::read_written_objects(
      {{found.sources.front().key, found.setup.texts.front().bytes}}, {});
  const auto closeness = [&file = found.installation.place.file](const InstalledTenants& one) {
    return discovery::closeness(one.installation.place.file, file);
  };
  auto& tokens = std::ranges::max_element(all, {}, closeness)->tokens;
  for (const auto& [name, tenant] : declared.tenants)
    tokens.try_emplace(name, nlohmann::json::array());
  for (const auto& [name, token] : declared.tokens) {
    const auto& access = declared.access_policies[token.access_policy];
    if (!token.is_active || !access.is_active) continue;
    nlohmann::json facts = {{"name", name}, {"scopes", access.scopes}};
    if (!token.expiration.empty()) facts["expiration"] = token.expiration;
    for (const auto& realm : access.realms)
      if (declared.tenants[realm.tenant].is_active &&
          std::ranges::count(tokens[realm.tenant], facts) == 0)
        tokens[realm.tenant].push_back(facts);
  }
}

}  // namespace

std::vector<InstalledTenants> tenant_limits(const policy::Policy& policy,
                                            const policy::Terms& terms, const Assembled& all) {
  std::vector<InstalledTenants> tenants;
  for (const Installed& one : all.tempos)
    tenants.push_back(LimitResolver(policy, terms, one).resolve());
  for (const Installed& declaration : all.declarations) add_tokens(declaration, tenants);
  return tenants;
}

}  // namespace tempo_admission::check
