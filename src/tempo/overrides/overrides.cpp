#include "tempo_admission/tempo/overrides.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "tempo/findings/messages.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/findings/version_search.hpp"
#include "tempo/overrides/file_checks.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/parse_cache.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoDocument;
using yaml::GoNode;
using yaml::GoOutcome;

// What is known before any field is decoded. Paths start at the tenant, without "overrides.".
Report report_of_reading(const GoDocument& document, const EnvExpansion& expansion,
                         std::size_t max_diagnostics) {
  Report report(max_diagnostics);
  constexpr std::string_view prefix = "overrides.";
  for (auto diagnostic : document.diagnostics()) {
    if (diagnostic.path.starts_with(prefix)) diagnostic.path.erase(0, prefix.size());
    if (diagnostic.code == code::yaml_duplicate_key.code)
      diagnostic.code = code::overrides_duplicate_key.code;
    report.add(std::move(diagnostic));
  }
  for (const auto& problem : expansion.problems) report_env_problem(problem, report);
  return report;
}

bool is_inside(std::string_view part, std::string_view whole) {
  const std::less_equal<> precedes;  // holds for pointers into different arrays, too
  return precedes(whole.data(), part.data()) &&
         precedes(part.data() + part.size(), whole.data() + whole.size());
}

// A block extends from the tenant's key to the next key on its level.
void cut_blocks(std::string_view text, GoNode root, std::vector<Tenant>& tenants) {
  std::vector<const char*> keys;
  keys.reserve(tenants.size() + root.size() + 1);
  for (std::size_t i = 0; i < root.size(); ++i)
    keys.push_back(root.entry(i).key.source().text_from().data());
  for (auto& tenant : tenants) {
    if (!is_inside(tenant.block, text)) tenant.block = text;
    keys.push_back(tenant.block.data());
  }
  keys.push_back(text.data() + text.size());
  if (!std::ranges::is_sorted(keys)) std::ranges::sort(keys);
  for (auto& tenant : tenants) {
    const auto end = std::upper_bound(keys.begin(), keys.end(), tenant.block.data());
    if (tenant.block.size() == text.size() || end == keys.end()) continue;
    const auto size = static_cast<std::size_t>(*end - tenant.block.data());
    tenant.block = without_blanks_behind(tenant.block.substr(0, size));
  }
}

// dskit, runtimeconfig/manager.go.
void check_gzip(const OverridesSettings& settings, Report& report) {
  constexpr auto unpacking = VersionSet::since(Version::v2_7);
  if (!settings.was_gzipped) return;
  report.versions().note_field(settings.version, unpacking);
  if (unpacking.contains(settings.version)) return;
  report.add(code::configmap_gzip_unsupported, {}, {}, [&] {
    return Message{"Tempo " + std::string(to_string(settings.version)) +
                       " cannot read gzip files, which need " + exact_name(unpacking.first()) +
                       " or later",
                   "store the file unpacked, under a key without .gz"};
  });
}

void check_file(std::string_view text, const GoDocument& document, Report& report) {
  if (document.more_documents())
    report.add(code::overrides_second_document, find_second_document(text), {}, [] {
      return Message{"Tempo reads only the first YAML document: the rest of the file has no effect",
                     "put everything into one document"};
    });
}

// What Tempo does not refuse was stopped by one of our limits.
bool is_complete(const GoDocument& document, const Effort& effort) {
  const auto& faults = document.diagnostics();
  return !effort.is_spent() && std::all_of(faults.begin(), faults.end(),
                                           [](const auto& fault) { return fault.tempo_rejects; });
}

std::optional<bool> verdict(const GoDocument& document, const Report& report,
                            const Effort& effort) {
  if (report.tempo_rejects()) return false;
  if (document.outcome() == GoOutcome::limited || effort.is_spent()) return std::nullopt;
  for (const auto* info : {&code::overrides_older_field, &code::yaml_too_deep})
    if (report.holds(info->code)) return std::nullopt;
  return true;
}

// Running pods keep the old file when this one does not load, so they never use its values.
void forget_later_deaths(OverridesJudgement& judgement) {
  const auto forget = [](auto& finding) {
    if (finding.tempo_fatal == Fatal::later) finding.tempo_fatal = Fatal::never;
  };
  std::for_each(judgement.diagnostics.begin(), judgement.diagnostics.end(), forget);
  std::for_each(judgement.unlisted.begin(), judgement.unlisted.end(), forget);
}

// A key at the top may become a comment, and what is below it the whole document.
bool has_unknown_key(GoNode root) {
  for (std::size_t i = 0; root && i < root.size(); ++i)
    if (has_env_reference(root.entry(i).key)) return true;
  return false;
}

// What was found in fields may not be there.
std::optional<bool> uncertain(std::optional<bool> accepts, const EnvExpansion& expansion) {
  const bool is_unknown = expansion.may_change_structure || accepts == false;
  return is_unknown ? std::nullopt : accepts;
}

// Nothing that was read is certain: any of these tenants may be gone, and others there. Unless
// Tempo refuses the file anyway, what stops it may be gone as well.
void forget_tenants(OverridesJudgement& judgement) {
  judgement.hides_tenants = true;
  judgement.tenants.clear();
  for (auto& what : judgement.diagnostics) what.tenant = no_tenant;
  for (auto& finding : judgement.unlisted) finding.tenant = no_tenant;
  if (judgement.tempo_accepts == false) return;
  const auto forget = [](auto& finding) {
    finding.tempo_rejects = false;
    finding.tempo_fatal = Fatal::never;
  };
  std::for_each(judgement.diagnostics.begin(), judgement.diagnostics.end(), forget);
  std::for_each(judgement.unlisted.begin(), judgement.unlisted.end(), forget);
}

// Of several versions, only the newest one's edits are used.
OverridesJudgement judge_document(std::string_view text, const GoDocument& document,
                                  const EnvExpansion& expansion, const OverridesSettings& settings,
                                  Version newest) {
  Report report = report_of_reading(document, expansion, settings.max_diagnostics);
  report.judge_for(settings);
  OverridesJudgement judgement;
  check_gzip(settings, report);
  const bool is_refused_anyway = report.tempo_rejects();
  if (const auto root = document.root()) {
    read_tenants(root, settings, report, judgement);
    cut_blocks(text, root, judgement.tenants);
  }
  if (settings.yaml.effort->is_spent() && !report.holds(code::yaml_too_costly.code))
    report.add(yaml::too_costly(*settings.yaml.effort, {}));
  check_file(text, document, report);
  judgement.tempo_accepts = verdict(document, report, *settings.yaml.effort);
  judgement.is_complete &= is_complete(document, *settings.yaml.effort);
  const bool is_certain = !expansion.may_change_structure && !has_unknown_key(document.root());
  if (!is_certain && !is_refused_anyway)
    judgement.tempo_accepts = uncertain(judgement.tempo_accepts, expansion);
  judgement.tempo_runs =
      is_certain && report.tempo_ends() ? std::optional(false) : judgement.tempo_accepts;
  report.finish(text, judgement);
  if (settings.version == newest) add_format_edits(text, settings.max_diagnostics, judgement);
  if (judgement.tempo_accepts == false) forget_later_deaths(judgement);
  if (!is_certain) forget_tenants(judgement);
  judgement.node_count = document.document().node_count();
  return judgement;
}

// Adds the fields or keys with a path that `to` lacks.
template <class Item>
void add_new_paths(std::vector<Item>& from, std::vector<Item>& to) {
  if (std::ranges::equal(from, to, {}, &Item::path, &Item::path)) return;
  std::set<decltype(Item::path)> known;
  for (const auto& item : to) known.insert(item.path);
  for (auto& item : from)
    if (!known.contains(item.path)) to.push_back(std::move(item));
}

// The tenants are the same in every version, and only their fields differ.
void add_fields(std::vector<Tenant>& from, std::vector<Tenant>& to) {
  for (std::size_t i = 0; i < std::min(from.size(), to.size()); ++i) {
    add_new_paths(from[i].fields, to[i].fields);
    add_new_paths(from[i].placeholders, to[i].placeholders);
    add_new_paths(from[i].written_keys, to[i].written_keys);
  }
}

}  // namespace

const Field* Tenant::field(std::string_view path) const {
  for (const auto& field : fields)
    if (field.path == path) return &field;
  return nullptr;
}

const Field* Tenant::lifted_value_at(std::string_view path) const {
  for (const auto& field : unknown_fields)
    if (field.value.is_lifted && is_at_or_below(path, field.path)) return &field;
  return nullptr;
}

OverridesJudgement judge_overrides(std::string_view text, const OverridesSettings& given) {
  return judge_overrides_of_any(text, given, {});
}

// An overrides file as YAML, and in a cache what Tempos have made of it. Borrows the text.
struct OverridesDocument {
  struct Reading {
    OverridesSettings settings;
    std::vector<Version> others;
    SharedJudgement judgement;
  };

  OverridesDocument(std::string_view written, const TempoProcess& process)
      : text(written),
        document(yaml::read_as_go(text, process.yaml)),
        expansion(process.expand_env ? expand_env(document, text, *process.yaml.effort)
                                     : EnvExpansion{}) {}

  [[nodiscard]] OverridesJudgement judge(const OverridesSettings& given,
                                         const std::vector<Version>& others) const;

  std::string_view text;
  GoDocument document;
  EnvExpansion expansion;
  std::vector<Reading> readings;
};

OverridesJudgement OverridesDocument::judge(const OverridesSettings& given,
                                            const std::vector<Version>& others) const {
  OverridesSettings settings = given;
  auto newest = judge_document(text, document, expansion, settings, given.version);
  if (others.empty()) return newest;
  if (is_later(settings.fit)) newest.versions.same_findings = {};
  // Only the newest version may stand for a later one.
  settings.fit = std::min(settings.fit, Fit::unknown);
  OverridesJudgement older;
  const auto read = [&](Version version, Depth /*depth*/) -> FileResult& {
    settings.version = version;
    return older = judge_document(text, document, expansion, settings, given.version);
  };
  search_versions(given.version, others, newest, read,
                  [&] { add_fields(older.tenants, newest.tenants); });
  return newest;
}

OverridesJudgement judge_overrides_of_any(std::string_view text, const OverridesSettings& given,
                                          const std::vector<Version>& others) {
  Effort own(yaml::ample_steps(text.size()));
  OverridesSettings settings = given;
  if (settings.yaml.effort == nullptr) settings.yaml.effort = &own;
  return OverridesDocument(text, settings).judge(settings, others);
}

SharedJudgement shared_judgement(std::string_view text, const OverridesSettings& settings,
                                 const std::vector<Version>& others) {
  if (settings.cache == nullptr)
    return std::make_shared<OverridesJudgement>(judge_overrides_of_any(text, settings, others));
  const auto tempo_of = [](const OverridesSettings& one) {
    return std::tie(one.version, one.fit, one.expand_env, one.legacy_overrides, one.extensions,
                    one.max_diagnostics, one.replication_factor, one.forwarders, one.was_gzipped);
  };
  ParseCache::File& file = settings.cache->file_of(text, settings.expand_env);
  if (!file.as_overrides)
    file.as_overrides = std::make_shared<OverridesDocument>(file.text, settings);
  auto& readings = file.as_overrides->readings;
  for (const auto& known : readings)
    if (tempo_of(known.settings) == tempo_of(settings) && known.others == others)
      return known.judgement;
  readings.push_back(
      {settings, others,
       std::make_shared<OverridesJudgement>(file.as_overrides->judge(settings, others))});
  return readings.back().judgement;
}

SharedJudgement read_tenants_of(std::string_view text, const TempoProcess& process,
                                const std::vector<Version>& others) {
  for (const bool expands_env : {true, false}) {
    const auto file =
        process.cache ? process.cache->file_of(text, expands_env).as_overrides : nullptr;
    if (!file) continue;
    for (const auto& known : file->readings)
      if (known.settings.version == process.version && known.others == others &&
          known.judgement->tempo_accepts != false)
        return known.judgement;
  }
  // The cache cannot compare what two readings lift, so it keeps only those that decide a write.
  if (process.is_lifted)
    return std::make_shared<OverridesJudgement>(judge_overrides_of_any(text, {process}, others));
  return shared_judgement(text, {process}, others);
}

bool is_known_field(std::string_view scoped_path) {
  const auto& schema = Schema::compiled_in();
  if (const auto* spec = schema.find(scoped_path)) return spec->type != FieldType::section;
  return !scoped_path.ends_with('.') && schema.find_map_of(scoped_path) != nullptr;
}

bool is_known_section(std::string_view scoped_path) {
  const auto* spec = Schema::compiled_in().find(scoped_path);
  return spec != nullptr && spec->type == FieldType::section && !scoped_path.empty();
}

bool is_header_path(std::string_view scoped_path) {
  constexpr std::string_view headers = "metrics_generator.remote_write_headers.";
  return scoped_path.starts_with(headers);
}

std::vector<std::string_view> known_fields() {
  std::vector<std::string_view> paths;
  for (const auto* row : Schema::compiled_in().rows())
    if (row->path.find("[]") == std::string_view::npos) paths.push_back(row->path);
  return paths;
}

}  // namespace tempo_admission::tempo
