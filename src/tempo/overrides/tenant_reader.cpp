// Has each tenant of a file decoded, and checks it as a whole: its format, and what it lacks.
#include <algorithm>
#include <string>
#include <utility>

#include "tempo/env/env_findings.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/overrides/decoded_file.hpp"
#include "tempo/overrides/decoded_tenant.hpp"
#include "tempo/overrides/file_checks.hpp"
#include "tempo/overrides/tenant_values.hpp"
#include "tempo/rules/rate_limits.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

// "a is", "a and b are".
std::string subject_of(const std::vector<const FieldSpec*>& limits) {
  const std::string first(limits.front()->name);
  return first + (limits.size() == 1 ? " is" : " and " + std::string(limits.back()->name) + " are");
}

// The key with this name in a mapping, else `otherwise`.
GoNode key_of(GoNode block, std::string_view name, GoNode otherwise) {
  for (const auto& entry : entries_of(block))
    if (entry.key.as_string() == name) return entry.key;
  return otherwise;
}

// True if a key of the mapping has a hint of its own to become this field; `place` is what the
// field is called there, "" if it does not belong there.
bool holds_meant(GoNode mapping, const FieldSpec& spec, std::string_view place) {
  constexpr std::size_t max_keys = 100;
  if (mapping.kind() != NodeKind::mapping) return false;
  for (std::size_t i = 0; i < std::min(mapping.size(), max_keys); ++i) {
    const auto key = mapping.entry(i).key.as_string();
    const bool is_part = key.find('_') != key.npos && spec.name.starts_with(key);
    const bool is_near = is_one_slip(key, spec.name) || is_one_slip(key, spec.legacy_path);
    if (key != place && (is_part || is_near)) return true;
  }
  return false;
}

// True if the field is in another section, in the other format, or misspelled: to ask for it once
// more would have people write it twice.
bool is_written_otherwise(GoNode tenant, const FieldSpec& spec) {
  constexpr std::size_t max_sections = 20;
  if (holds_meant(tenant, spec, spec.legacy_path)) return true;
  for (std::size_t i = 0; i < std::min(tenant.size(), max_sections); ++i) {
    const auto section = tenant.entry(i);
    const bool is_own = section.key.as_string() == parent_of(spec.path);
    if (holds_meant(section.value, spec, is_own ? spec.name : "")) return true;
  }
  return false;
}

// An alias without a target reads as null; the yaml room has already reported it.
bool is_broken_alias(GoNode node, Report& report, const Path& path) {
  return node.source().is_alias() &&
         (report.locate(code::yaml_unknown_anchor, position_of(node), path) ||
          report.locate(code::yaml_alias_cycle, position_of(node), path));
}

// For one file.
class TenantReader {
 public:
  TenantReader(const OverridesSettings& settings, DecodedFile& file, Report& report)
      : settings_(settings), file_(file), report_(report), decoded_(settings, file, report) {}

  void read(const RawTenant& raw, Tenant& tenant);
  [[nodiscard]] bool is_cut_short() const { return decoded_.is_cut_short(); }

 private:
  void check_whole(const RawTenant& raw, const Tenant& tenant, const Path& path);
  void check_null(GoNode key, const Path& path);
  void check_reference(GoNode block, const Path& path);
  void check_format(const Tenant& tenant, const Path& path);
  void check_rate_limit(const RawTenant& raw, const Tenant& tenant, const Path& path);
  [[nodiscard]] std::string rate_limit_hint(const std::vector<const FieldSpec*>& missing) const;
  [[nodiscard]] const FieldSpec* stray_flat_field() const;
  [[nodiscard]] std::string left_out_fields(const Tenant& tenant) const;
  [[nodiscard]] bool is_reported(const FieldSpec& spec, GoNode block, const Tenant& tenant) const;
  [[nodiscard]] bool is_group_of_tenants(GoNode block, const Tenant& tenant) const;
  [[nodiscard]] bool has_new_key(const Tenant& tenant) const {
    return settings_.fit != Fit::older && !tenant.unknown_fields.empty();
  }
  [[nodiscard]] bool legacy_refused() const {
    return settings_.version >= Version::v3_0 && !settings_.legacy_overrides;
  }

  const OverridesSettings& settings_;
  DecodedFile& file_;
  Report& report_;
  DecodedTenant decoded_;
  bool deprecation_told_ = false;
  std::size_t repeated_bytes_ = 0;  // of the tenants that hints show in the scoped format
};

void TenantReader::read(const RawTenant& raw, Tenant& tenant) {
  tenant.name = std::string(raw.key.as_string());
  const auto unpaid =
      unpaid_bytes(tenant.name) * for_kept_byte + (raw.is_duplicate ? for_tenant_fault : 0);
  if (unpaid > 0) settings_.yaml.effort->spend(steps_of(unpaid), tenants_tariff.doing);
  tenant.position = position_of(raw.key);
  tenant.block = raw.key.source().text_from();
  tenant.is_null = raw.is_null;
  tenant.name_has_placeholder = settings_.expand_env && has_env_reference(raw.key);
  const Path path{.name = tenant.name};
  if (raw.is_duplicate) refuse_duplicate(report_, raw.key, path);
  if (!tenant.name_has_placeholder) check_tenant_name(raw.key, raw.block, report_, path);
  if (raw.is_null) {
    if (!raw.is_emptied && !is_broken_alias(raw.block, report_, path)) check_null(raw.key, path);
    return;
  }
  if (raw.is_marked) check_reference(raw.block, path);
  decoded_.decode(raw, path, tenant);
  if (!raw.is_emptied) add_values(decoded_.values(), settings_, LimitsOf::tenant, tenant, report_);
  if (!is_cut_short()) check_whole(raw, tenant, path);
}

void TenantReader::check_whole(const RawTenant& raw, const Tenant& tenant, const Path& path) {
  if (!raw.is_emptied) check_rate_limit(raw, tenant, path);
  const bool is_flat = decoded_.flat_key() && file_.is_flat();
  check_fatal_pairs(tenant, settings_.version, is_flat ? Format::legacy : Format::scoped,
                    LimitsOf::tenant, path, report_);
  check_format(tenant, path);
}

void TenantReader::check_reference(GoNode block, const Path& path) {
  report_.add(code::env_whole_tenant, position_of(block), path, [&] {
    return Message{
        "tenant " + quoted_excerpt(path.text()) +
            " is only a ${...} variable: if it expands to nothing, running pods would crash",
        "write the tenant's fields here, and use variables only for their values"}
        .naming(path.text());
  });
}

// Tempo 2.4 has no validator to crash in: it loads a scoped file, and crashes when it collects the
// metrics of the limits.
void TenantReader::check_null(GoNode key, const Path& path) {
  const bool is_loaded =
      report_.versions().decides(settings_.version, VersionSet::before(Version::v2_5)) &&
      file_.format() == FileFormat::scoped;
  FindingInfo info = code::overrides_null_tenant;
  if (is_loaded) info.effect = Effect::fatal_later;
  report_.add(info, position_of(key), path, [&] {
    return Message{"tenant " + quoted_excerpt(key.as_string()) +
                       " is empty: running pods would crash " +
                       (is_loaded ? "at the next scrape of /metrics" : "when they reload this"),
                   "add limits or remove the line; `{}` does not help: every span would be refused"}
        .naming(key.as_string());
  });
}

// What the tenant's scoped form would lack: nobody should paste it.
std::string TenantReader::left_out_fields(const Tenant& tenant) const {
  std::string names;
  for (const auto& value : decoded_.values())
    if (tenant.field(value.spec->path) == nullptr)
      names += (names.empty() ? "" : ", ") + std::string(value.spec->path);
  return names;
}

// Returns the tenant's only field with a flat name, if the file also has scoped fields, or null.
const FieldSpec* TenantReader::stray_flat_field() const {
  const auto is_flat = [](const WrittenValue& value) { return value.spec->is_flat; };
  const auto& values = decoded_.values();
  if (file_.format() != FileFormat::mixed || std::ranges::count_if(values, is_flat) != 1)
    return nullptr;
  const FieldSpec* spec = std::ranges::find_if(values, is_flat)->spec;
  return spec->name == decoded_.flat_key().as_string() ? spec : nullptr;
}

// Tempo reads a file in one format. 3.0 refuses the legacy one unless it is enabled.
void TenantReader::check_format(const Tenant& tenant, const Path& path) {
  const auto key = decoded_.flat_key();
  if (!key) return;
  const auto add = [&](const FindingInfo& code, const std::string& message, const auto& hint) {
    report_.add(code, position_of(key), path.below(key.as_string()),
                [&] { return Message{message, hint()}; });
  };
  const auto version = std::string(to_string(settings_.version));
  const auto pasteable = [&] {
    if (const FieldSpec* stray = stray_flat_field()) return move_hint(stray->name, stray->path);
    const auto unread = left_out_fields(tenant);
    // Nothing but the name would be `{}`, which refuses every span.
    if (!unread.empty() || tenant.fields.empty())
      return "fix " + (unread.empty() ? "its values" : unread) + ", then write the scoped format";
    // Hints are searched for credentials, which is too slow for a second copy of a large file.
    constexpr std::size_t max_repeated_bytes = 128U << 10;
    if (repeated_bytes_ > max_repeated_bytes) return std::string("write it in the scoped format");
    const auto form = scoped_form(tenant);
    repeated_bytes_ += form.size();
    return "write it in the scoped format:\n" + form;
  };
  const auto belongs = [&](const std::string& consequence) {
    return quoted_excerpt(key.as_string()) + " belongs to the legacy format, " + consequence;
  };
  constexpr auto with_switch = VersionSet::since(Version::v3_0);
  report_.versions().decides(settings_.version, with_switch);
  if (legacy_refused() && report_.versions().stops(settings_.version, with_switch))
    return add(code::overrides_legacy_format, belongs("which Tempo " + version + " refuses"),
               pasteable);
  if (file_.format() == FileFormat::mixed)
    return add(code::overrides_mixed_formats,
               belongs("but this file also has scoped fields: Tempo reads a file in one format"),
               pasteable);
  // The scoped format came with 2.3.
  if (settings_.fit == Fit::older || std::exchange(deprecation_told_, true)) return;
  add(code::overrides_legacy_deprecated, belongs("which Tempo 3.0 refuses by default"), [&] {
    return "write all tenants in the scoped format at once; for this one, " + pasteable();
  });
}

// It names no value, because only the policy's rules know the defaults and the allowed values.
std::string TenantReader::rate_limit_hint(const std::vector<const FieldSpec*>& missing) const {
  const bool is_flat = file_.is_flat() && !legacy_refused();
  std::vector<std::string> names;
  for (const auto* spec : missing)
    names.push_back(in_quotes(is_flat ? spec->legacy_path : spec->path));
  return "set " + joined(names, " and ") + " above 0";
}

// Such a block stops the tenants that have none of their own.
bool is_closed_wildcard(const Tenant& tenant) {
  return tenant.name == "*" &&
         std::ranges::all_of(required_rate_limits(), [&](const FieldSpec* spec) {
           const Field* field = tenant.field(spec->path);
           return field != nullptr && !is_positive(field);
         });
}

std::string why_spans_are_refused(const Tenant& tenant,
                                  const std::vector<const FieldSpec*>& missing) {
  const bool has_burst = is_positive(tenant.field(burst_size_path));
  const bool has_zero = std::ranges::any_of(
      missing, [&](const FieldSpec* spec) { return tenant.field(spec->path) != nullptr; });
  return subject_of(missing) + (has_zero ? " not above 0" : " not set") + ", so " +
         describe_refusal(has_burst) + "; tenants do not inherit defaults";
}

// A key that looks like a misplaced rate has an error of its own, unless it may be a new one.
bool TenantReader::is_reported(const FieldSpec& spec, GoNode block, const Tenant& tenant) const {
  return decoded_.mentions(spec) || tenant.lifted_value_at(spec.path) != nullptr ||
         (!has_new_key(tenant) && is_written_otherwise(block, spec));
}

// Such a block has a finding of its own, and a rate would not repair it.
bool TenantReader::is_group_of_tenants(GoNode block, const Tenant& tenant) const {
  return !has_new_key(tenant) && holds_tenants(block);
}

// A tenant replaces the defaults as a whole: a rate limit that is not set is 0.
void TenantReader::check_rate_limit(const RawTenant& raw, const Tenant& tenant, const Path& path) {
  const GoNode block = raw.block;
  if (block.kind() != NodeKind::mapping) return;
  std::vector<const FieldSpec*> missing;
  const Field* zero = nullptr;  // the first that is set to 0
  for (const auto* spec : required_rate_limits()) {
    const auto* field = tenant.field(spec->path);
    if (field != nullptr ? is_positive(field) : is_reported(*spec, block, tenant)) continue;
    if (zero == nullptr) zero = field;
    missing.push_back(spec);
  }
  if (missing.empty() || is_group_of_tenants(block, tenant)) return;
  const bool stops_others = is_closed_wildcard(tenant);
  if (stops_others && file_.tenants().size() > 1) return;
  const auto section = key_of(block, "ingestion", raw.key);
  const auto position = zero != nullptr ? zero->value.position : position_of(section);
  const auto words = [&] {
    return Message{why_spans_are_refused(tenant, missing),
                   stops_others
                       ? "give each tenant that may send spans an entry of its own, with a rate"
                       : rate_limit_hint(missing)}
        .with(outage_if(!is_stopped_on_purpose(tenant)));
  };
  report_.add(code::overrides_no_rate_limit, position, path, words);
}

}  // namespace

void read_tenants(GoNode root, const OverridesSettings& settings, Report& report,
                  OverridesJudgement& judgement) {
  DecodedFile file(root, settings, report);
  TenantReader reader(settings, file, report);
  judgement.hides_tenants = file.hides_tenants();
  auto& tenants = judgement.tenants;
  tenants.reserve(file.tenants().size());
  for (const auto& raw : file.tenants()) {
    if (settings.yaml.effort->is_spent()) break;
    // Emptied tenants come first, and their findings belong to no tenant.
    if (!raw.is_emptied) report.set_tenant(static_cast<std::uint32_t>(tenants.size()));
    reader.read(raw, tenants.emplace_back());
    if (tenants.back().name_has_placeholder) judgement.hides_tenants = true;
    if (raw.is_emptied) tenants.pop_back();
  }
  report.set_tenant(no_tenant);
  judgement.is_complete = !file.is_cut_short() && !reader.is_cut_short();
}

}  // namespace tempo_admission::tempo
