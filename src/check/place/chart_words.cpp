#include "check/place/chart_words.hpp"

#include <string>
#include <string_view>
#include <utility>
#include "check/judge/gaps.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;

constexpr std::string_view without_key =
    "this version of the chart has no key for it, so write the whole tempo.yaml in 'config'";

// Whether the path of a finding is one from the top of tempo.yaml, and not a flag or the like.
bool is_in_config(std::string_view path) {
  const auto first_two = path.substr(0, path.find('.', path.find('.') + 1));
  return path.starts_with("overrides.") || tempo::is_config_field(first_two) ||
         tempo::is_config_section(first_two);
}

// A gap changes how sure a finding is, and not whose text it is about.
bool is_rejection(const ReportedFinding& found) {
  return found.finding.what.tempo_rejects || found.may_be_rejected;
}

bool may_stop_tempo(const ReportedFinding& found) {
  return found.finding.what.stops_tempo() || found.may_stop_tempo;
}

// No value removes the flag that a chart for Tempo 2 passes.
bool is_ballast_for_tempo_3(const Diagnostic& finding, const TenantFile& file) {
  const auto image = tempo::parse_version(file.tempo.image_tag);
  return finding.path == "-mem-ballast-size-mbs" && image && image->version >= tempo::Version::v3_0;
}

// The operator writes flat defaults, so a default that it has no key for is set by its flat name.
helm::ValuesKey key_that_sets(std::string_view path, const TenantFile& file) {
  constexpr std::string_view defaults = "overrides.defaults.";
  helm::ValuesKey key = file.key_of(path);
  if (!file.is_of_operator || key.path != "spec.limits.global" || !path.starts_with(defaults))
    return key;
  tempo::ConfigContents flat;
  flat.has_flat_defaults = true;
  return file.key_of(tempo::path_of_default(path.substr(defaults.size()), flat));
}

// For a hint that names no path, and whose finding is not at the key that it is about.
void add_own_key(ReportedFinding& found, const TenantFile& file) {
  Diagnostic& what = found.finding.what;
  // The remedy for these is in the pod, not in the field that the finding is about.
  if (what.code == code::config_closed_port.code || what.code == code::config_unwritable_path.code)
    return;
  // The chart's own value is a null. Another null removes it in Helm 3, but keeps it in Helm 4.
  if (file.tempo.chart == "tempo" && what.path == "distributor.receivers.opencensus") {
    what.hint = "use chart 2.2.2 or later, which does not write this receiver";
    return;
  }
  const bool needs_other_chart = is_rejection(found) && what.code != code::config_dies_on_null.code;
  if (hint_with_reasons(what).empty() || needs_other_chart || !is_in_config(what.path) ||
      what.path == "target")
    return;
  const helm::ValuesKey key = key_that_sets(what.path, file);
  if (key.is_switch) return;
  end_hint_with(what, key.path.empty() ? std::string(without_key)
                                       : "the key in the values is " + in_quotes(key.path));
}

}  // namespace

bool replace_hint_paths_with_keys(Diagnostic& what, const TenantFile& file) {
  std::string& hint = what.hint;
  bool has_path = false;
  bool lacks_key = false;
  for (const std::string& path : std::exchange(what.hint_paths, {})) {
    const std::string quoted = in_quotes(path);
    const auto at = hint.find(quoted);
    if (at == std::string::npos) continue;  // a later step has replaced the hint
    has_path = true;
    const helm::ValuesKey key = key_that_sets(path, file);
    if (key.is_switch) {
      hint = "set " + in_quotes(key.path) + " to true";
      // The switch alone would leave the field where it is.
      if (what.code == code::config_unknown_field.code)
        hint = "remove it: it belongs to a component that " + in_quotes(key.path) + " leaves off";
      return true;
    }
    if (key.path.empty())
      lacks_key = true;
    else
      hint.replace(at, quoted.size(), in_quotes(key.path));
  }
  if (lacks_key) end_hint_with(what, without_key);
  return has_path;
}

void adapt_hint_to_chart(ReportedFinding& found, const TenantFile& file) {
  Diagnostic& what = found.finding.what;
  if (what.code == code::config_unexpanded_env.code && !file.tempo.how_to_expand.empty())
    what.hint = file.tempo.how_to_expand + ", unless your deployment tool replaces the variable";
  if (what.code == code::manifest_memory_ballast.code && !file.is_of_operator)
    what.hint = file.tempo.how_to_drop_ballast;
  if (!file.key_of || what.detail == Detail::advises_replicas) return;
  if (what.code == code::config_dies_on_null.code) what.hint = "give this block its settings";
  if (!replace_hint_paths_with_keys(what, file) &&
      (is_about_absence(what) || what.code == code::config_changed_default.code))
    add_own_key(found, file);
}

std::string maker_of(const TenantFile& file) {
  return file.is_of_operator ? "the operator" : "the chart";
}

void move_to_values_key(ReportedFinding& found, const TenantFile& file, std::string& advice) {
  Diagnostic& what = found.finding.what;
  const bool stops_tempo = may_stop_tempo(found);
  const bool blames_tag = stops_tempo && file.tempo.tag_position.known();
  what.position = blames_tag ? file.tempo.tag_position : Position();
  if (!stops_tempo && file.key_of) what.position = file.key_of(what.path).position;
  if (!what.position.known()) what.position = file.position;
  if (is_rejection(found) || (stops_tempo && is_in_config(what.path)))
    what.message.insert(0, "in the tempo.yaml of " + maker_of(file) + ": ");
  if (is_rejection(found) || is_ballast_for_tempo_3(what, file))
    what.hint = std::exchange(advice, {});
}

// The key below which a default would be written may be one that other tenants inherit.
void reword_for_tenant_limits(ReportedFinding& found) {
  Diagnostic& what = found.finding.what;
  if (what.code != code::configmap_defaults_lost.code) return;
  what.hint = "repeat them in limits.common, or in the tenant's limits";
  what.edits.clear();
  what.no_edits_because.clear();
  found.edits_in_file.clear();
}

// An entry of tenantsByName is judged as the item of `tenants` that the chart makes of it.
void reword_for_declared_tenants(ReportedFinding& found, const TenantFile& file) {
  Diagnostic& what = found.finding.what;
  for (const std::string& start : {what.path.substr(0, what.path.find('.')), what.path})
    if (const auto written = file.written_paths.find(start); written != file.written_paths.end())
      found.written_path = written->second + what.path.substr(start.size());
  if (what.detail == Detail::lists_supported_fields && what.path.starts_with("tenants["))
    what.hint +=
        "; in tenantsByName also expiration, limits, and write and read, which take a token's "
        "fields, such as rotation";
}

// The resource has other names for limits, and people write those; `extraConfig` has Tempo's own.
void reword_for_operator(ReportedFinding& found, const TenantFile& file) {
  auto& what = found.finding.what;
  what.edits.clear();
  what.no_edits_because.clear();
  found.edits_in_file.clear();
  if (file.kind != TenantFile::Kind::overrides) {
    if (what.detail == Detail::belongs_in_defaults)
      what.hint =
          "the operator writes spec.limits.global, spec.size and the generator's processors as "
          "flat limits; write those in spec.extraConfig.tempo.overrides flat too, without "
          "'defaults'";
    if (is_in_config(what.path)) found.written_path = key_that_sets(what.path, file).path;
    return;
  }
  if (what.code == code::configmap_defaults_lost.code)
    what.hint = "repeat them in spec.limits.perTenant, as far as it has such fields";
  if (what.code == code::configmap_single_tenant.code) {
    what.hint = "declare the tenants in spec.tenants, or name this one single-tenant";
    return;
  }
  if (what.path.ends_with("ingestion.max_bytes_per_trace")) {
    what.hint = "remove maxBytesPerTrace: tempo-operator writes it where Tempo refuses it";
    return;
  }
  what.message = helm::in_words_of_operator(what.message);
  what.hint = helm::in_words_of_operator(what.hint);
}

}  // namespace tempo_admission::check
