#include "check/place/chart_words.hpp"

#include <string>
#include <string_view>
#include <utility>
#include "check/judge/gaps.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config_contents.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;

constexpr std::string_view without_key =
    "; this version of the chart has no key for it, except a whole 'config'";

// Whether a name that a hint quotes is a path from the top of tempo.yaml, and not the name of a
// field beside the one that the finding is about.
bool is_path(std::string_view name, const Diagnostic& what) {
  const auto is_known = [](std::string_view path) {
    return tempo::is_config_field(path) || tempo::is_config_section(path);
  };
  const auto dot = name.find('.');
  if (dot != std::string_view::npos)
    return name.starts_with("overrides.") || is_known(name.substr(0, name.find('.', dot + 1)));
  const auto block = what.path.substr(0, what.path.rfind('.') + 1);
  return is_known(name) && (block.empty() || !is_known(block + std::string(name)));
}

// For a hint that names no path, and whose finding is not at the key that it is about.
void add_own_key(Diagnostic& what, const TenantFile& file) {
  const bool needs_other_chart = what.tempo_rejects && what.code != code::config_dies_on_null.code;
  if (what.hint.empty() || needs_other_chart || !is_path(what.path, what)) return;
  const helm::ValuesKey key = file.key_of(what.path);
  if (key.is_switch) return;
  what.hint += key.path.empty() ? std::string(without_key)
                                : "; the key in the values is " + in_quotes(key.path);
}

}  // namespace

bool name_keys(Diagnostic& what, const TenantFile& file) {
  std::string& hint = what.hint;
  bool has_path = false;
  bool lacks_key = false;
  for (auto at = hint.find(" '"); at != std::string::npos; at = hint.find(" '", at + 1)) {
    const auto name = hint.substr(at + 2, hint.find('\'', at + 2) - at - 2);
    if (!is_path(name, what)) continue;
    has_path = true;
    const helm::ValuesKey key = file.key_of(name);
    if (key.is_switch) {
      hint = "set " + in_quotes(key.path) + " to true";
      return true;
    }
    lacks_key = lacks_key || key.path.empty();
    if (!key.path.empty()) hint.replace(at + 2, name.size(), key.path);
  }
  if (lacks_key) hint += without_key;
  return has_path;
}

void adapt_hint(Diagnostic& what, const TenantFile& file) {
  if (what.code == code::config_unexpanded_env.code && !file.tempo.how_to_expand.empty())
    what.hint = file.tempo.how_to_expand + ", unless your deployment tool replaces the variable";
  if (!file.key_of) return;
  if (what.code == code::config_dies_on_null.code) what.hint = "give this block its settings";
  if (!name_keys(what, file) &&
      (is_about_absence(what) || what.code == code::config_changed_default.code))
    add_own_key(what, file);
}

void move_to_key(Diagnostic& what, const TenantFile& file, std::string& advice) {
  const bool blames_tag = what.stops_tempo() && file.tempo.tag_position.known();
  what.position = blames_tag ? file.tempo.tag_position : Position();
  if (!what.stops_tempo() && file.key_of) what.position = file.key_of(what.path).position;
  if (!what.position.known()) what.position = file.position;
  if (what.tempo_rejects || (what.stops_tempo() && is_path(what.path, what)))
    what.message = "in the tempo.yaml of the chart: " + what.message;
  const bool is_charts_flag = file.tempo.chart == "tempo" && what.path == "-mem-ballast-size-mbs";
  if (what.tempo_rejects || is_charts_flag) what.hint = std::exchange(advice, {});
}

// The resource has other names for limits, and people write those; `extraConfig` has Tempo's own.
void word_for_operator(ReportedFinding& found, TenantFile::Kind kind) {
  auto& what = found.finding.what;
  what.edits.clear();
  what.no_edits_because.clear();
  found.edits_in_file.clear();
  if (kind != TenantFile::Kind::overrides) return;
  if (what.path.ends_with("ingestion.max_bytes_per_trace")) {
    what.hint = "remove maxBytesPerTrace: tempo-operator writes it where Tempo refuses it";
    return;
  }
  what.message = helm::in_words_of_operator(what.message);
  what.hint = helm::in_words_of_operator(what.hint);
}

}  // namespace tempo_admission::check
