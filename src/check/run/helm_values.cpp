#include "check/run/helm_values.hpp"

#include <algorithm>
#include <deque>
#include <iterator>
#include <set>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "check/input/api_refusals.hpp"
#include "check/input/creation.hpp"
#include "check/input/joined_files.hpp"
#include "check/input/subject.hpp"
#include "check/run/open_gateways.hpp"
#include "check/run/release.hpp"
#include "check/run/shared_files.hpp"
#include "check/run/values_config.hpp"
#include "tempo_admission/base/utf16.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/helm/charts.hpp"
#include "tempo_admission/helm/operator_files.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/tenant_files.hpp"
#include "tempo_admission/tempo/config_contents.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using discovery::Installation;
using helm::TenantFile;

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

JoinedFiles join(const std::vector<NamedText>& texts) {
  JoinedFiles files;
  for (const auto& [name, text] : texts) files.add(name, as_utf8(text).value_or(text));
  return files;
}

// The resource has other names for limits, and people write those; `extraConfig` has Tempo's own.
ReportedFinding as_of_operator(ReportedFinding found, TenantFile::Kind kind) {
  auto& what = found.finding.what;
  what.edits.clear();
  what.no_edits_because.clear();
  found.edits_in_file.clear();
  if (kind != TenantFile::Kind::overrides) return found;
  if (what.path.ends_with("ingestion.max_bytes_per_trace")) {
    what.hint = "remove maxBytesPerTrace: tempo-operator writes it where Tempo refuses it";
    return found;
  }
  what.message = helm::in_words_of_operator(what.message);
  what.hint = helm::in_words_of_operator(what.hint);
  return found;
}

// Notes where the keys and values are written, and the lines of strings that hold files.
void note_lines(const yaml::Value& value, const discovery::Documents& documents,
                Judgement& judgement) {
  const auto [file, first, unused] = documents.place(value);
  const auto* text = std::get_if<std::string>(&value.scalar);
  const auto more = static_cast<std::uint32_t>(text ? std::ranges::count(*text, '\n') : 0);
  for (auto line = first; line <= first + more; ++line) judgement.lines->emplace(file, line);
  for (const yaml::Value& item : value.items) note_lines(item, documents, judgement);
  for (const yaml::Member& member : value.members) {
    const discovery::Place key = documents.place(member);
    judgement.lines->emplace(key.file, key.line);
    note_lines(member.value, documents, judgement);
  }
}

class ValuesCheck {
 public:
  ValuesCheck(const CheckOptions& options, const std::vector<NamedText>& texts, Checker& checker,
              Judged& judged)
      : options_(options),
        checker_(checker),
        judged_(judged),
        report_(judged.report),
        files_(join(texts)),
        text_(files_.joined()),
        lines_(text_) {
    for (const auto& file : files_.files()) {
      documents_.add(file.name, file.text, file.lines_before);
      if (is_encrypted(file.text) || discovery::may_have_commands(file.name))
        sealed_.insert(file.name);
    }
  }

  void judge_releases();
  void judge_resources();

 private:
  void judge_release(const Installation& installation, bool is_shared);
  void judge_files(const helm::TenantFiles& rendered);
  void add_texts(const helm::TenantFiles& rendered);
  void add_text(Installation installation, const TenantFile& file);
  Result<void> judge(const TenantFile& file);
  Result<CheckResult> check_as(const policy::ExampleObject& example, const TenantFile& file);
  void judge_beside_config(const Subject& tenants, const TenantFile& file, CheckResult& result);
  void add(CheckResult result, const TenantFile& file);
  void judge_config(std::span<const TenantFile> files);
  [[nodiscard]] const std::string& namespace_of(const TenantFile& file) const {
    return file.namespace_name.empty() ? options_.namespace_name : file.namespace_name;
  }
  void add_not_judged(const helm::UnreadValue& value);
  void add_notes(const helm::TenantFiles& rendered);
  void list(const Installation& installation, const helm::TenantFiles& rendered);
  void say_once(std::string text, std::vector<std::string>& list) {
    if (said_.insert(text).second) list.push_back(std::move(text));
  }

  const CheckOptions& options_;
  Checker& checker_;
  Judged& judged_;
  CheckReport& report_;
  JoinedFiles files_;
  std::string text_;
  LineIndex lines_;
  discovery::Documents documents_;
  std::set<std::string> sealed_;  // files of which no line is shown or edited
  std::set<std::string> said_;
  std::deque<std::vector<discovery::Gap>> gaps_;  // of each judgement
  std::vector<Judgement> judgements_;             // the last is that of the current release
  bool has_tenants_ = false;                      // in the current release
  bool has_limits_ = false;                       // a tenant gets into a file of it
  const TenantFile* config_ = nullptr;            // its tempo.yaml, if all of that is known
  std::string_view likely_config_;                // its text, also if only a part is known
  bool is_secret_ = false;  // its values are in a Secret: nothing of them may be shown
  bool is_operators_ = false;
  std::string why_empty_ = "no tenants in these values: nothing to judge";
};

Result<CheckResult> ValuesCheck::check_as(const policy::ExampleObject& example,
                                          const TenantFile& file) {
  Subject subject;
  subject.line = file.position.line;
  auto object = config_map_of(example, file.path, file.text);
  if (const auto label = deciding_label(file); !label.empty())
    object["metadata"]["labels"][kube::version_label] = label;
  if (!file.backend.empty())
    object["metadata"]["annotations"][tempo::backend_annotation] = file.backend;
  subject.asked = creation_of(object, namespace_of(file));
  if (file.origin) subject.origins[example.key] = *file.origin;
  subject.changes = file.changes;
  subject.gaps = judgements_.back().gaps;
  if (auto error = refuse_size(file.text.size(), file.position);
      error && file.kind == TenantFile::Kind::overrides) {
    error->hint = "the chart renders these tenants into one ConfigMap; shorten them";
    subject.refusals.push_back(*std::move(error));
  }
  if (tempo::parse_version(file.tempo.image_tag)) subject.reader.image_tag = file.tempo.image_tag;
  if (!file.chart.empty() && !subject.reader.image_tag.empty())
    subject.version_label = file.tempo.of_chart;
  if (file.tempo.expands_env) subject.reader.expand_env = true;
  subject.reader.likely_expand_env = file.tempo.expands_env;
  subject.reader.config = likely_config_;
  subject.reader.is_config_secret = is_encrypted(likely_config_);
  auto checked = checker_.check(subject, lines_);
  if (!checked) return failure("the webhook cannot process it: " + checked.error().message);
  if (!checked->result)
    return failure("the policy exempts this namespace, or its rule selects nothing");
  judge_beside_config(subject, file, *checked->result);
  return *std::move(checked->result);
}

void ValuesCheck::judge_beside_config(const Subject& tenants, const TenantFile& file,
                                      CheckResult& result) {
  if (config_ == nullptr || file.kind != TenantFile::Kind::overrides || file.is_empty) return;
  const auto own = result.findings.size();
  for (const auto& config : example_objects(checker_.policy_in_use(), policy::TextFormat::config))
    add_warnings_of_both(tenants, config.key, config_->text, checker_, lines_, result);
  for (ReportedFinding& found : std::span(result.findings).subspan(own))
    name_keys(found.finding.what, *config_);
}

Result<void> ValuesCheck::judge(const TenantFile& file) {
  const auto format = file.kind == TenantFile::Kind::declared_tenants
                          ? policy::TextFormat::declared_tenants
                          : policy::TextFormat::overrides;
  const auto examples = example_objects(checker_.policy_in_use(), format);
  if (examples.empty()) return failure(nobody_judges(format).value().message);
  for (const auto& example : examples) {
    auto result = check_as(example, file);
    if (!result) return tl::unexpected(result.error());
    add(*std::move(result), file);
  }
  return {};
}

// Beside tenants or gaps, a file that the values leave as it is gets no result of its own.
void ValuesCheck::judge_config(std::span<const TenantFile> files) {
  const TenantFile& file = files.back();
  CheckOptions options = options_;
  options.gaps = judgements_.back().gaps;
  if (!has_limits_ && (file.is_exact || file.is_whole))
    options.tempo.files_without_tenants = {helm::overrides_paths.begin(),
                                           helm::overrides_paths.end()};
  auto result = check_config_of_values(std::move(options), checker_.policy_in_use(), files, lines_);
  const bool is_part = file.kind != TenantFile::Kind::config;
  const bool is_untouched =
      !file.origin && !file.is_written && (has_tenants_ || !judgements_.back().gaps.empty());
  if (result.findings.empty() && (is_part || is_untouched)) return;
  result.namespace_name = namespace_of(file);
  add(std::move(result), file);
}

// The resource is counted as an object already, and has fields of its own.
void ValuesCheck::add(CheckResult result, const TenantFile& file) {
  soften(result, judgements_.back().gaps);
  if (is_secret_) hide_values(result);
  result.written = Written::part_of_file;
  files_.locate(result);
  for (ReportedFinding& found : result.findings) {
    if (is_operators_) found = as_of_operator(std::move(found), file.kind);
    if (!sealed_.contains(file_of(result, found))) continue;
    found.excerpt = {};
    found.edits_in_file.clear();
  }
  judgements_.back().results.push_back(std::move(result));
}

void ValuesCheck::add_not_judged(const helm::UnreadValue& value) {
  const auto& file = files_.file_at(value.position.line);
  report_.not_judged.push_back({.file = file.name,
                                .line = value.position.line - file.lines_before,
                                .kind = is_secret_ ? "Secret" : "ConfigMap",
                                .namespace_name = options_.namespace_name,
                                .name = value.path,
                                .key = {},
                                .reason = value.reason,
                                .written = Written::part_of_file});
}

// In a search, the list of installations shows what is not known of each.
void ValuesCheck::add_notes(const helm::TenantFiles& rendered) {
  for (Diagnostic remark : rendered.remarks) {
    const auto& file = files_.file_at(remark.position.line);
    remark.position.line -= file.lines_before;
    say_once(describe(file.name, remark), judged_.notes);
  }
  if (!options_.installations.empty()) return;
  for (const std::string& charts : rendered.assumed)
    say_once("read as values of " + charts + "; name another version with --chart", judged_.notes);
  // Where the chart's release is known, its tempo.yaml has a verdict, which says enough.
  if (has_tenants_ || (!rendered.configs.empty() && !rendered.configs.back().back().chart.empty()))
    why_empty_.clear();
  else if (!rendered.configs.empty() && !why_empty_.empty())
    why_empty_ =
        "no tenants in these values; to check their keys, name the chart's version with --chart";
}

// The chart and the values say which Tempo it is.
void ValuesCheck::list(const Installation& installation, const helm::TenantFiles& rendered) {
  list_installation(installation, judgements_.back().gaps, options_.namespace_name, report_);
  ListedInstallation& listed = report_.installations.back();
  if (!rendered.unread.empty()) listed.is_complete = false;
  for (const helm::UnreadValue& value : rendered.unread) add_not_judged(value);
  if (rendered.configs.empty()) {
    if (options_.installations.empty()) report_.installations.pop_back();
    return;
  }
  const TenantFile& config = rendered.configs.back().back();
  const auto label = deciding_label(config);
  listed.tempo_version = label.empty() ? config.tempo.image_tag : label;
}

void ValuesCheck::add_text(Installation installation, const TenantFile& file) {
  using enum policy::TextFormat;
  constexpr std::array formats = {overrides, declared_tenants, config};  // by the kind of file
  const auto kind = static_cast<std::size_t>(file.kind);
  // Tenants below a key that the chart ignores make a file without any.
  if (kind >= formats.size() || (!file.origin && file.text == "overrides: {}\n")) return;
  if (is_operators_) installation.place = {files_.files()[0].name, file.position.line};
  if (is_secret_) installation.gaps.push_back({{}, "values are in a Secret"});
  if (formats.at(kind) == config && !file.is_exact && !file.chart.empty())
    installation.gaps.push_back({{}, "the chart's tempo.yaml is not known"});
  FoundText found{std::move(installation), formats.at(kind), {}, file.text, {}, file.origin};
  found.flags.image_tag = deciding_label(file).empty() ? file.tempo.image_tag : file.tempo.of_chart;
  found.flags.containers = file.tempo.containers;
  found.flags.likely_expand_env = file.tempo.some_expand_env;
  for (const auto& one : files_.files()) found.files[one.lines_before] = one.name;
  options_.found->push_back(std::move(found));
}

void ValuesCheck::add_texts(const helm::TenantFiles& rendered) {
  Installation known = is_operators_ ? Installation() : *judgements_.back().installations.front();
  known.gaps.assign(judgements_.back().gaps.begin(), judgements_.back().gaps.end());
  for (const auto& one : rendered.unread) known.gaps.push_back({{}, one.path + ": " + one.reason});
  options_.found->push_back({known});
  for (const auto& files : rendered.configs)
    for (const TenantFile& file : files) add_text(known, file);
  for (const TenantFile& file : rendered.files) add_text(known, file);
}

void ValuesCheck::judge_files(const helm::TenantFiles& rendered) {
  if (options_.found != nullptr) return add_texts(rendered);
  has_tenants_ = !rendered.files.empty();
  has_limits_ = !std::ranges::all_of(rendered.files, &TenantFile::is_empty);
  config_ = rendered.configs.size() == 1 ? &rendered.configs.front().back() : nullptr;
  likely_config_ = config_ == nullptr ? std::string_view() : config_->text;
  if (config_ != nullptr && (config_->kind != TenantFile::Kind::config || !config_->is_whole))
    config_ = nullptr;
  for (const TenantFile& file : rendered.files) {
    if (file.kind == TenantFile::Kind::config_part)
      judge_config({&file, 1});
    else if (const auto judged = judge(file); !judged)
      say_once(files_.file_at(file.position.line).name + ": " + judged.error().message,
               judged_.failures);
  }
  for (const helm::PossibleConfigs& files : rendered.configs) judge_config(files);
  for (const TenantFile& gateway : rendered.open_gateways)
    add(result_of_open_gateway(gateway, namespace_of(gateway), lines_), gateway);
}

void ValuesCheck::judge_release(const Installation& installation, bool is_shared) {
  auto [values, is_enabled, gaps, failures] = merge_values(*installation.release, documents_);
  for (std::string& failure : failures) say_once(std::move(failure), judged_.failures);
  if (!is_enabled && gaps.empty() && installation.gaps.empty()) return;
  gaps.insert(gaps.begin(), installation.gaps.begin(), installation.gaps.end());
  // Values that a search finds on their own may be one file of several.
  values.release.is_complete =
      gaps.empty() && !(options_.is_search && installation.tool == discovery::Tool::values);
  is_secret_ = values.is_secret;
  values.start = documents_.position(installation.place.file, installation.place.line);
  Judgement& judgement =
      judgements_.emplace_back(Judgement{{&installation}, gaps_.emplace_back(std::move(gaps))});
  if (is_shared) {
    judgement.lines.emplace();
    note_lines(values.merged, documents_, judgement);
  }
  helm::Settings settings{.chart = options_.chart,
                          .takes_text = takes_text,
                          .has_field = has_field,
                          .is_search = options_.is_search,
                          .image_tag = installation.tempo_version};
  if (options_.tempo.upgraded_from && options_.tempo.version)
    settings.upgrade_to = to_string(options_.tempo.version->version);
  const auto rendered = helm::tenant_files(values, documents_.texts(), settings);
  judge_files(rendered);
  add_notes(rendered);
  list(installation, rendered);
}

void ValuesCheck::judge_releases() {
  std::vector<const Installation*> releases(options_.installations.begin(),
                                            options_.installations.end());
  discovery::NamedValues named;
  if (releases.empty()) {
    std::vector<std::string> names;
    for (const auto& file : files_.files()) names.push_back(file.name);
    named = discovery::survey_values(names, documents_);
    for (const std::string& failure : named.failures) say_once(failure, judged_.failures);
    for (const Installation& one : named.installations) releases.push_back(&one);
  }
  for (const Installation* one : releases) judge_release(*one, releases.size() > 1);
  if (options_.installations.empty()) judge_resources();
  const auto known = report_.results.size();
  std::ranges::move(combined(std::move(judgements_)), std::back_inserter(report_.results));
  report_.objects += report_.results.size() - known;
  report_.files += files_.files().size() - named.failures.size();
  if (options_.installations.empty() && !why_empty_.empty() && judged_.failures.empty() &&
      report_.not_judged.empty())
    judged_.notes.push_back(why_empty_);
}

void ValuesCheck::judge_resources() {
  helm::TenantFiles made;
  for (const auto& file : files_.files())
    if (const auto& parsed = documents_.parsed(file.name))
      for (const yaml::Value& document : *parsed)
        for (const yaml::Value* object : helm::objects_in(document))
          if (helm::is_for_operator(*object))
            std::ranges::move(helm::operator_files(*object, documents_.texts()),
                              std::back_inserter(made.files));
  if (made.files.empty()) return;
  is_operators_ = true;
  is_secret_ = false;
  why_empty_.clear();
  judgements_.emplace_back();
  judge_files(made);
  if (options_.input == InputKind::manifests)
    std::ranges::move(judgements_.back().results, std::back_inserter(report_.results));
}

}  // namespace

void check_helm_values(const CheckOptions& options, const std::vector<NamedText>& values,
                       Checker& checker, Judged& judged) {
  ValuesCheck(options, values, checker, judged).judge_releases();
}

void check_operator_objects(const CheckOptions& options, const NamedText& manifest,
                            Checker& checker, Judged& judged) {
  ValuesCheck(options, {manifest}, checker, judged).judge_resources();
}

}  // namespace tempo_admission::check
