#include "check/run/text_check.hpp"

#include <algorithm>
#include <iterator>
#include <memory>
#include <span>
#include <utility>

#include "check/input/api_refusals.hpp"
#include "check/input/subject.hpp"
#include "check/run/config_file.hpp"
#include "check/run/helm_values.hpp"
#include "check/run/hidden_errors.hpp"
#include "check/run/shared_files.hpp"
#include "check/run/unfinished_fixes.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/tenant_limits.hpp"

namespace tempo_admission::check {
namespace {

// A text that was read; its objects are judged when all texts are known.
struct ReadText {
  std::string file;
  std::shared_ptr<const SourceFile> source;
  std::vector<Subject> subjects = {};
};

ReadText without_subjects(NamedText input) {
  return {std::move(input.file), std::make_shared<const SourceFile>(std::move(input.text))};
}

Result<ReadText> with_subjects(ReadText read, Subjects subjects) {
  if (!subjects) return failure(describe(read.file, subjects.error()));
  read.subjects = *std::move(subjects);
  for (Subject& subject : read.subjects) subject.file = read.file;
  return read;
}

Result<ReadText> read_objects(const CheckOptions& options, NamedText input) {
  const ReadText read = without_subjects(std::move(input));
  return with_subjects(read,
                       read_manifests(read.source->text, read.source->lines, options.namespace_name,
                                      options.is_search ? Strays::skipped : Strays::refused));
}

// SOPS leaves keys, but nobody knows what their values will be. `name` is that of the result.
void leave_encrypted(const CheckOptions& options, const char* name, std::vector<NamedText>& texts,
                     CheckReport& report) {
  std::erase_if(texts, [&](const NamedText& one) {
    if (!is_encrypted(one.text)) return false;
    ++report.files;
    report.not_judged.push_back({.file = one.file,
                                 .kind = "ConfigMap",
                                 .namespace_name = options.namespace_name,
                                 .name = name,
                                 .key = {},
                                 .reason = "encrypted with SOPS; check the decrypted file",
                                 .written = Written::file});
    return true;
  });
}

Result<void> check_subjects(const ReadText& read, Written written, Checker& checker,
                            Judged& judged) {
  CheckReport& report = judged.report;
  ++report.files;
  for (const Subject& subject : read.subjects) {
    auto checked = checker.check(subject, read.source->lines);
    if (!checked) {
      return failure(read.file + ':' + std::to_string(subject.line) +
                     ": the webhook cannot process this object: " + checked.error().message);
    }
    ++report.objects;
    // A rule selects its own example unless the namespace is exempt or the selector contradicts
    // itself.
    if (!checked->result && written == Written::file)
      return failure(read.file +
                     ": the policy exempts this namespace, or its rule selects nothing");
    auto& [result, not_judged, monitoring_object] = *checked;
    if (!monitoring_object.empty()) judged.objects.add(std::move(monitoring_object));
    for (NotJudgedObject& object : not_judged)
      report.not_judged.emplace_back(std::move(object)).file = read.file;
    if (!result) continue;
    result->file = read.file;
    result->written = written;
    if (!result->keys.empty()) judged.releases.add(subject, read.source, report.results.size());
    report.results.push_back(*std::move(result));
  }
  return {};
}

Result<void> check_manifest_file(const CheckOptions& options, const ReadText& read,
                                 Checker& checker, Judged& judged) {
  // This is not a finding, because other files may have objects.
  if (read.subjects.empty()) judged.notes.push_back(read.file + ": has no Kubernetes object");
  auto checked = check_subjects(read, Written::object, checker, judged);
  if (checked && mentions_operator(read.source->text))
    check_operator_objects(options, {read.file, read.source->text}, checker, judged);
  return checked;
}

Result<void> check_overrides_file(const CheckOptions& options, const ReadText& file,
                                  Checker& checker, Judged& judged) {
  const std::string& text = file.source->text;
  auto read = with_subjects(
      file, read_overrides_file(text, checker.policy_in_use(), options.namespace_name));
  if (!read) return tl::unexpected(read.error());
  // This is not a finding, because tenants need not be in a ConfigMap.
  if (refuse_size(text.size(), {}))
    judged.notes.push_back(file.file + ": larger than 1 MiB; a ConfigMap holds it only gzipped");
  return check_subjects(*read, Written::file, checker, judged);
}

Result<void> check_config_file(const CheckOptions& options, const ReadText& read, Checker& checker,
                               Judged& judged) {
  CheckReport& report = judged.report;
  ++report.files;
  ++report.objects;
  std::vector<Judgement> judgements;
  const auto readings = checker.readings().of(read.file, {}, {}, {options.tempo});
  for (const Reading& reading : readings) {
    CheckOptions own = options;
    own.tempo = reading.flags;
    own.gaps = reading.gaps;
    own.is_config_map = reading.is_config_map;
    CheckResult result =
        check_config(own, checker.policy_in_use(), read.source->text, read.source->lines);
    result.file = read.file;
    soften(result, reading.gaps);
    if (std::ranges::any_of(readings, &Reading::is_secret)) hide_values(result);
    judgements.emplace_back(Judgement{reading.installations, reading.gaps})
        .results.push_back(std::move(result));
  }
  std::ranges::move(combined(std::move(judgements)), std::back_inserter(report.results));
  return {};
}

using FileCheck = Result<void> (*)(const CheckOptions&, const ReadText&, Checker&, Judged&);

void check_file(FileCheck check, const CheckOptions& options, const ReadText& file,
                Checker& checker, Judged& judged) {
  const auto first = judged.report.results.size();
  if (const auto checked = check(options, file, checker, judged); !checked)
    judged.failures.push_back(checked.error().message);
  note_unfinished_fixes(file.source->lines, std::span(judged.report.results).subspan(first));
}

void check_manifests(const CheckOptions& options, std::vector<NamedText> texts, Checker& checker,
                     Judged& judged) {
  std::vector<ReadText> files;
  for (NamedText& text : texts) {
    auto read = read_objects(options, std::move(text));
    if (!read) {
      judged.failures.push_back(read.error().message);
      continue;
    }
    for (const Subject& subject : read->subjects) checker.note_gateway(subject);
    files.push_back(*std::move(read));
  }
  for (const ReadText& file : files)
    check_file(check_manifest_file, options, file, checker, judged);
}

// `name` is also the flag for this kind of file.
void check_own_files(const char* name, FileCheck check, const CheckOptions& options,
                     std::vector<NamedText> texts, Checker& checker, Judged& judged) {
  using enum policy::TextFormat;
  const auto format = options.input == InputKind::config ? config : overrides;
  leave_encrypted(options, name, texts, judged.report);
  for (NamedText& one : texts) {
    // Manifests and Tempo's own files often have the same names, and each key would be a finding.
    const std::string lines = '\n' + one.text;
    if (lines.find("\napiVersion:") != lines.npos && lines.find("\nkind:") != lines.npos)
      judged.failures.push_back(one.file + ": is a Kubernetes manifest; leave out --" + name);
    else if (options.found != nullptr)
      for (const Reading& reading : checker.readings().of(one.file, {}, {}, {options.tempo}))
        add_found({{{one.file}}, format, reading.flags, one.text, one.file}, reading.installations,
                  *options.found);
    else
      check_file(check, options, without_subjects(std::move(one)), checker, judged);
  }
}

void check_values(const CheckOptions& options, std::vector<NamedText> texts, Checker& checker,
                  Judged& judged) {
  if (!options.installations.empty()) return check_helm_values(options, texts, checker, judged);
  leave_encrypted(options, "values", texts, judged.report);
  if (texts.empty()) return;
  check_helm_values(options, texts, checker, judged);
  note_hidden_errors(options, texts, checker, judged.report);
}

}  // namespace

void add(Judged others, Judged& judged) {
  const auto append = [](auto& to, auto& from) {
    to.insert(to.end(), std::make_move_iterator(from.begin()), std::make_move_iterator(from.end()));
  };
  judged.releases.add(std::move(others.releases), judged.report.results.size());
  judged.report.files += others.report.files;
  judged.report.objects += others.report.objects;
  append(judged.report.results, others.report.results);
  append(judged.report.not_judged, others.report.not_judged);
  append(judged.report.installations, others.report.installations);
  append(judged.failures, others.failures);
  append(judged.notes, others.notes);
  judged.objects.add(std::move(others.objects));
}

RenderedObjects note_objects(const CheckOptions& options, const std::vector<NamedText>& texts,
                             Checker& checker) {
  RenderedObjects objects;
  if (options.input != InputKind::manifests) return objects;
  for (const NamedText& text : texts) {
    const auto read = read_objects(options, text);
    if (!read) continue;  // whoever judges it says why
    for (const Subject& subject : read->subjects) {
      checker.note_gateway(subject);
      if (const auto* creation = std::get_if<Creation>(&subject.asked))
        objects.add(creation->object);
    }
  }
  return objects;
}

void check_texts(const CheckOptions& options, std::vector<NamedText> texts, Checker& checker,
                 Judged& judged) {
  switch (options.input) {
    case InputKind::manifests:
      return check_manifests(options, std::move(texts), checker, judged);
    case InputKind::overrides:
      return check_own_files("overrides", check_overrides_file, options, std::move(texts), checker,
                             judged);
    case InputKind::config:
      return check_own_files("config", check_config_file, options, std::move(texts), checker,
                             judged);
    case InputKind::helm_values:
      return check_values(options, std::move(texts), checker, judged);
  }
}

}  // namespace tempo_admission::check
