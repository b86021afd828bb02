#include "check/place/chart_messages.hpp"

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

constexpr std::string_view no_key_hint =
    "this version of the chart has no key for it, so write the whole tempo.yaml in 'config'";

// Returns true if a finding's path is a field of tempo.yaml, as opposed to a flag, for example.
bool is_tempo_config_field_path(std::string_view path) {
  const auto first_two = path.substr(0, path.find('.', path.find('.') + 1));
  return path.starts_with("overrides.") || tempo::is_config_field(first_two) ||
         tempo::is_config_section(first_two);
}

// Returns true if Tempo rejects the file because of this finding, even if the finding was
// downgraded to a warning because some input is unknown.
bool makes_tempo_reject_file(const ReportedFinding& reported) {
  return reported.finding.what.tempo_rejects || reported.may_be_rejected;
}

bool may_stop_tempo(const ReportedFinding& reported) {
  return reported.finding.what.stops_tempo() || reported.may_stop_tempo;
}

// Returns true if a chart for Tempo 2 passes the ballast flag to Tempo 3. No Helm value can remove
// that flag.
bool is_ballast_flag_passed_to_tempo_3(const Diagnostic& diagnostic, const TenantFile& file) {
  const auto image = tempo::parse_version(file.tempo.image_tag);
  return diagnostic.path == "-mem-ballast-size-mbs" && image &&
         image->version >= tempo::Version::v3_0;
}

// Returns the key in the user's input that sets the tempo.yaml field at `path`. tempo-operator
// writes default limits in the legacy flat format. So if its resource has no dedicated field for a
// default, the lookup is repeated with the limit's flat name.
helm::ValuesKey find_values_key(std::string_view path, const TenantFile& file) {
  constexpr std::string_view defaults = "overrides.defaults.";
  helm::ValuesKey key = file.key_of(path);
  if (!file.is_of_operator || key.path != "spec.limits.global" || !path.starts_with(defaults))
    return key;
  tempo::ConfigContents flat;
  flat.has_flat_defaults = true;
  return file.key_of(tempo::path_of_default(path.substr(defaults.size()), flat));
}

// Appends to the hint which Helm key sets the field that the finding is about. Use it if the user
// has no other way to tell: the hint mentions no field, and the finding does not point at the key.
void append_values_key_to_hint(ReportedFinding& reported, const TenantFile& file) {
  Diagnostic& diagnostic = reported.finding.what;
  // These findings are fixed by changing the pod, not the field that they are about.
  if (is_one_of(diagnostic.code, {code::config_closed_port.code, code::config_unwritable_path.code,
                                  code::manifest_no_volume.code}))
    return;
  // The chart sets this receiver to null. Overriding it with null removes it in Helm 3, but not in
  // Helm 4.
  if (file.tempo.chart == "tempo" && diagnostic.path == "distributor.receivers.opencensus") {
    diagnostic.hint = "use chart 2.2.2 or later, which does not write this receiver";
    return;
  }
  const bool needs_other_chart =
      makes_tempo_reject_file(reported) && diagnostic.code != code::config_dies_on_null.code;
  if (hint_with_reasons(diagnostic).empty() || needs_other_chart ||
      !is_tempo_config_field_path(diagnostic.path) || diagnostic.path == "target")
    return;
  const helm::ValuesKey key = find_values_key(diagnostic.path, file);
  if (key.is_switch) return;
  end_hint_with(diagnostic, key.path.empty() ? std::string(no_key_hint)
                                             : "the key in the values is " + in_quotes(key.path));
}

}  // namespace

bool replace_hint_paths_with_keys(Diagnostic& diagnostic, const TenantFile& file) {
  std::string& hint = diagnostic.hint;
  bool has_path = false;
  bool lacks_key = false;
  for (const std::string& path : std::exchange(diagnostic.hint_paths, {})) {
    const std::string quoted = in_quotes(path);
    const auto offset = hint.find(quoted);
    if (offset == std::string::npos) continue;  // a later step has replaced the hint
    has_path = true;
    const helm::ValuesKey key = find_values_key(path, file);
    if (key.is_switch) {
      hint = "set " + in_quotes(key.path) + " to true";
      // Enabling the component would not make the unknown field valid.
      if (diagnostic.code == code::config_unknown_field.code)
        hint = "remove it: it belongs to a component that " + in_quotes(key.path) + " leaves off";
      return true;
    }
    if (key.path.empty())
      lacks_key = true;
    else
      hint.replace(offset, quoted.size(), in_quotes(key.path));
  }
  if (lacks_key) end_hint_with(diagnostic, no_key_hint);
  return has_path;
}

void adapt_hint_to_chart(ReportedFinding& reported, const TenantFile& file) {
  Diagnostic& diagnostic = reported.finding.what;
  if (diagnostic.code == code::config_unexpanded_env.code && !file.tempo.how_to_expand.empty())
    diagnostic.hint =
        file.tempo.how_to_expand + ", unless your deployment tool replaces the variable";
  if (diagnostic.code == code::manifest_memory_ballast.code && !file.is_of_operator)
    diagnostic.hint = file.tempo.how_to_drop_ballast;
  if (!file.key_of || diagnostic.detail == Detail::advises_replicas) return;
  if (diagnostic.code == code::config_dies_on_null.code)
    diagnostic.hint = "give this block its settings";
  if (!replace_hint_paths_with_keys(diagnostic, file) &&
      (is_about_absence(diagnostic) || diagnostic.code == code::config_changed_default.code))
    append_values_key_to_hint(reported, file);
}

std::string describe_chart_or_operator(const TenantFile& file) {
  return file.is_of_operator ? "the operator" : "the chart";
}

void point_finding_at_helm_key(ReportedFinding& reported, const TenantFile& file,
                               std::string& advice) {
  Diagnostic& diagnostic = reported.finding.what;
  const bool stops_tempo = may_stop_tempo(reported);
  const bool blames_tag = stops_tempo && file.tempo.tag_position.known();
  diagnostic.position = blames_tag ? file.tempo.tag_position : Position();
  if (!stops_tempo && file.key_of) diagnostic.position = file.key_of(diagnostic.path).position;
  if (!diagnostic.position.known()) diagnostic.position = file.position;
  if (makes_tempo_reject_file(reported) ||
      (stops_tempo && is_tempo_config_field_path(diagnostic.path)))
    diagnostic.message.insert(0, "in the tempo.yaml of " + describe_chart_or_operator(file) + ": ");
  if (makes_tempo_reject_file(reported) || is_ballast_flag_passed_to_tempo_3(diagnostic, file))
    diagnostic.hint = std::exchange(advice, {});
}

// The automatic fix for lost defaults is removed, because it would write to a Helm key that other
// tenants may inherit.
void reword_for_tenants_chart_limits(ReportedFinding& reported) {
  Diagnostic& diagnostic = reported.finding.what;
  if (diagnostic.code != code::configmap_defaults_lost.code) return;
  diagnostic.hint = "repeat them in limits.common, or in the tenant's limits";
  diagnostic.edits.clear();
  diagnostic.no_edits_because.clear();
  reported.edits_in_file.clear();
}

// The chart turns each entry of the Helm value `tenantsByName` into an item of `tenants`, and the
// rules check that item. This sets `written_path` to the path that the user wrote.
void reword_for_declared_tenants(ReportedFinding& reported, const TenantFile& file) {
  Diagnostic& diagnostic = reported.finding.what;
  for (const std::string& start :
       {diagnostic.path.substr(0, diagnostic.path.find('.')), diagnostic.path})
    if (const auto entry = file.written_paths.find(start); entry != file.written_paths.end())
      reported.written_path = entry->second + diagnostic.path.substr(start.size());
  if (diagnostic.detail == Detail::lists_supported_fields &&
      diagnostic.path.starts_with("tenants["))
    diagnostic.hint +=
        "; in tenantsByName also expiration, limits, and write and read, which take a token's "
        "fields, such as rotation";
}

// A TempoStack or TempoMonolithic has its own field names for tenant limits, so messages about the
// overrides file are translated to those. Messages about tempo.yaml are not, because `extraConfig`
// uses Tempo's names.
void reword_for_operator(ReportedFinding& reported, const TenantFile& file) {
  auto& diagnostic = reported.finding.what;
  diagnostic.edits.clear();
  diagnostic.no_edits_because.clear();
  reported.edits_in_file.clear();
  if (file.kind != TenantFile::Kind::overrides) {
    if (diagnostic.detail == Detail::belongs_in_defaults)
      diagnostic.hint =
          "the operator writes spec.limits.global, spec.size and the generator's processors as "
          "flat limits; write those in spec.extraConfig.tempo.overrides flat too, without "
          "'defaults'";
    if (is_tempo_config_field_path(diagnostic.path))
      reported.written_path = find_values_key(diagnostic.path, file).path;
    return;
  }
  if (diagnostic.code == code::configmap_defaults_lost.code)
    diagnostic.hint = "repeat them in spec.limits.perTenant, as far as it has such fields";
  if (diagnostic.code == code::configmap_single_tenant.code) {
    diagnostic.hint = "declare the tenants in spec.tenants, or name this one single-tenant";
    return;
  }
  if (diagnostic.path.ends_with("ingestion.max_bytes_per_trace")) {
    diagnostic.hint = "remove maxBytesPerTrace: tempo-operator writes it where Tempo refuses it";
    return;
  }
  diagnostic.message = helm::in_words_of_operator(diagnostic.message);
  diagnostic.hint = helm::in_words_of_operator(diagnostic.hint);
}

}  // namespace tempo_admission::check
