#include "check/run/helm_values.hpp"

#include <algorithm>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "check/input/api_refusals.hpp"
#include "check/input/creation.hpp"
#include "check/input/joined_files.hpp"
#include "check/input/subject.hpp"
#include "check/run/open_gateways.hpp"
#include "check/run/values_config.hpp"
#include "tempo_admission/base/utf16.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/tenant_files.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {
namespace {

using helm::TenantFile;

// A name is as good as any other string.
bool takes_text(std::string_view field) {
  const auto value = tempo::read_field_text(field, "name");
  return value && (std::holds_alternative<std::string>(value->value) ||
                   std::holds_alternative<std::vector<std::string>>(value->value));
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

// Of a Secret, reports may say where something is wrong, but not what is written there.
void hide_values(CheckResult& result) {
  result.kind = "Secret";
  const auto hide = [](ReportedFinding& found) {
    policy::forget_values(found.finding.what);
    found.excerpt = {};
    found.edits_in_file.clear();
  };
  for (ReportedFinding& found : result.findings) hide(found);
  for (SuppressedReport& suppressed : result.suppressed) hide(suppressed.reported);
}

class ValuesCheck {
 public:
  ValuesCheck(const CheckOptions& options, std::vector<NamedText> values, discovery::ReadFrom from,
              Checker& checker, Judged& judged)
      : options_(options),
        from_(from),
        checker_(checker),
        judged_(judged),
        report_(judged.report),
        texts_(std::move(values)) {}

  void run();

 private:
  // What can be read; the others are reported and left out.
  helm::TenantFiles render();
  Result<void> judge(const TenantFile& file, const LineIndex& lines);
  Result<CheckResult> check_as(const policy::ExampleObject& example, const TenantFile& file,
                               const LineIndex& lines);
  void add(CheckResult result, const TenantFile& file);
  void judge_config(std::span<const TenantFile> files, const LineIndex& lines);
  [[nodiscard]] const std::string& namespace_of(const TenantFile& file) const {
    return file.namespace_name.empty() ? options_.namespace_name : file.namespace_name;
  }
  void add_not_judged(const helm::UnreadValue& value);
  void note_what_was_assumed(const helm::TenantFiles& rendered);
  void note_empty_report(const helm::TenantFiles& rendered);
  void add_installation(const TenantFile& config);
  void fail(const Error& why) { judged_.failures.push_back(why.message); }

  const CheckOptions& options_;
  discovery::ReadFrom from_;
  Checker& checker_;
  Judged& judged_;
  CheckReport& report_;
  std::vector<NamedText> texts_;
  JoinedFiles files_;
  bool has_tenants_ = false;
};

helm::TenantFiles ValuesCheck::render() {
  helm::Settings settings{.chart = options_.chart,
                          .takes_text = takes_text,
                          .is_search = options_.is_search,
                          .is_alone = options_.is_search && !options_.release};
  if (options_.tempo.upgraded_from && options_.tempo.version)
    settings.upgrade_to = to_string(options_.tempo.version->version);
  while (!texts_.empty()) {
    files_ = join(texts_);
    std::vector<discovery::ValuesFile> values;
    for (const auto& file : files_.files())
      values.push_back({file.text, file.lines_before, file.name});
    helm::Texts texts;
    const auto rendered = discovery::read_values(values, from_, options_.release, texts);
    if (rendered) return helm::tenant_files(*rendered, texts, settings);
    const auto unreadable = texts_.begin() + static_cast<std::ptrdiff_t>(rendered.error().file);
    fail({describe(unreadable->file, rendered.error().why)});
    texts_.erase(unreadable);
  }
  return {};
}

Result<CheckResult> ValuesCheck::check_as(const policy::ExampleObject& example,
                                          const TenantFile& file, const LineIndex& lines) {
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
  if (auto error = refuse_size(file.text.size(), file.position);
      error && file.kind == TenantFile::Kind::overrides) {
    error->hint = "the chart renders these tenants into one ConfigMap; shorten them";
    subject.refusals.push_back(*std::move(error));
  }
  if (tempo::parse_version(file.tempo.image_tag)) subject.reader.image_tag = file.tempo.image_tag;
  if (file.tempo.expands_env) subject.reader.expand_env = true;
  subject.reader.likely_expand_env = file.tempo.expands_env;
  auto checked = checker_.check(subject, lines);
  if (!checked) return failure("the webhook cannot process it: " + checked.error().message);
  if (!checked->result)
    return failure("the policy exempts this namespace, or its rule selects nothing");
  return *std::move(checked->result);
}

Result<void> ValuesCheck::judge(const TenantFile& file, const LineIndex& lines) {
  const auto format = file.kind == TenantFile::Kind::declared_tenants
                          ? policy::TextFormat::declared_tenants
                          : policy::TextFormat::overrides;
  const auto examples = example_objects(checker_.policy_in_use(), format);
  if (examples.empty()) return failure(nobody_judges(format).value().message);
  for (const auto& example : examples) {
    auto result = check_as(example, file, lines);
    if (!result) return tl::unexpected(result.error());
    add(*std::move(result), file);
  }
  return {};
}

// Beside tenants, a file that the values leave as it is gets no result of its own.
void ValuesCheck::judge_config(std::span<const TenantFile> files, const LineIndex& lines) {
  const TenantFile& file = files.back();
  CheckOptions options = options_;
  if (!has_tenants_ && file.is_exact)  // where the two charts mount them
    options.tempo.files_without_tenants = {"/runtime-config/overrides.yaml",
                                           "/conf/overrides.yaml"};
  auto result = check_config_of_values(std::move(options), checker_.policy_in_use(), files, lines);
  const bool is_whole = file.kind == TenantFile::Kind::config;
  const bool is_untouched = !file.origin && !file.is_written && has_tenants_;
  if (result.findings.empty() && (!is_whole || is_untouched)) return;
  result.namespace_name = namespace_of(file);
  add(std::move(result), file);
}

// The resource is counted as an object already, and has fields of its own.
void ValuesCheck::add(CheckResult result, const TenantFile& file) {
  if (file.is_secret) hide_values(result);
  if (from_ == discovery::ReadFrom::operator_objects)
    for (ReportedFinding& found : result.findings)
      found = as_of_operator(std::move(found), file.kind);
  else
    ++report_.objects;
  result.written = Written::part_of_file;
  files_.locate(result);
  report_.results.push_back(std::move(result));
}

void ValuesCheck::add_not_judged(const helm::UnreadValue& value) {
  const auto& file = files_.file_at(value.position.line);
  report_.not_judged.push_back({.file = file.name,
                                .line = value.position.line - file.lines_before,
                                .kind = value.is_secret ? "Secret" : "ConfigMap",
                                .namespace_name = options_.namespace_name,
                                .name = value.path,
                                .key = {},
                                .reason = value.reason,
                                .written = Written::part_of_file});
}

void ValuesCheck::note_what_was_assumed(const helm::TenantFiles& rendered) {
  for (Diagnostic remark : rendered.remarks) {
    const auto& file = files_.file_at(remark.position.line);
    remark.position.line -= file.lines_before;
    auto& list = remark.severity == Severity::error ? judged_.failures : judged_.notes;
    list.push_back(describe(file.name, remark));
  }
  for (const std::string& charts : rendered.assumed)
    judged_.notes.push_back("read as values of " + charts + "; name another version with --chart");
}

// Where the chart's release is known, its tempo.yaml has a verdict, which says enough.
void ValuesCheck::note_empty_report(const helm::TenantFiles& rendered) {
  if (has_tenants_ || !judged_.failures.empty() || !report_.not_judged.empty()) return;
  if (rendered.configs.empty())
    judged_.notes.emplace_back("no tenants in these values: nothing to judge");
  else if (rendered.configs.back().back().chart.empty())
    judged_.notes.emplace_back(
        "no tenants in these values; to check their keys, name the chart's version with --chart");
}

void ValuesCheck::add_installation(const TenantFile& config) {
  const auto& file = files_.file_at(config.position.line);
  const auto label = deciding_label(config);
  report_.installations.push_back(
      {.place = {file.name, config.position.line - file.lines_before},
       .tool = "values",
       .tempo_version = label.empty() ? config.tempo.image_tag : label});
}

void ValuesCheck::run() {
  const auto rendered = render();
  const std::string text = files_.joined();
  const LineIndex lines(text);
  has_tenants_ = !rendered.files.empty();
  for (const TenantFile& file : rendered.files) {
    if (file.kind == TenantFile::Kind::config_part) {
      judge_config({&file, 1}, lines);
      continue;
    }
    if (const auto judged = judge(file, lines); !judged)
      fail({files_.file_at(file.position.line).name + ": " + judged.error().message});
  }
  if (from_ == discovery::ReadFrom::operator_objects) return;
  for (const helm::PossibleConfigs& files : rendered.configs) judge_config(files, lines);
  for (const TenantFile& gateway : rendered.open_gateways)
    add(result_of_open_gateway(gateway, namespace_of(gateway), lines), gateway);
  report_.files += texts_.size();
  for (const helm::UnreadValue& value : rendered.unread) add_not_judged(value);
  note_what_was_assumed(rendered);
  if (!rendered.configs.empty()) add_installation(rendered.configs.back().back());
  note_empty_report(rendered);
}

}  // namespace

void check_helm_values(const CheckOptions& options, std::vector<NamedText> values, Checker& checker,
                       Judged& judged) {
  ValuesCheck(options, std::move(values), discovery::ReadFrom::values, checker, judged).run();
}

void check_operator_objects(const CheckOptions& options, NamedText manifest, Checker& checker,
                            Judged& judged) {
  std::vector<NamedText> texts;
  texts.push_back(std::move(manifest));
  ValuesCheck(options, std::move(texts), discovery::ReadFrom::operator_objects, checker, judged)
      .run();
}

}  // namespace tempo_admission::check
