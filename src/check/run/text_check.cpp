#include "check/run/text_check.hpp"

#include <iterator>
#include <memory>
#include <span>
#include <string_view>
#include <utility>

#include "check/input/api_refusals.hpp"
#include "check/input/subject.hpp"
#include "check/run/config_file.hpp"
#include "check/run/helm_values.hpp"
#include "check/run/hidden_errors.hpp"
#include "check/run/unfinished_fixes.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::check {
namespace {

Subjects read_subjects(const CheckOptions& options, const policy::Policy& policy,
                       const std::string& text, const LineIndex& lines) {
  switch (options.input) {
    case InputKind::overrides:
      return read_overrides_file(text, policy, options.namespace_name);
    case InputKind::helm_values:
    case InputKind::config:
    case InputKind::manifests:
      break;
  }
  return read_manifests(text, lines, options.namespace_name,
                        options.is_search ? Strays::skipped : Strays::refused);
}

// A rule selects its own example unless the namespace is exempt or the selector contradicts itself.
std::string not_selected(const std::string& file) {
  return file + ": the policy exempts this namespace, or its rule selects nothing";
}

void add(Checked checked, const std::string& file, Judged& judged) {
  CheckReport& report = judged.report;
  if (!checked.monitoring_object.empty()) judged.objects.add(std::move(checked.monitoring_object));
  for (NotJudgedObject& object : checked.not_judged) {
    object.file = file;
    report.not_judged.push_back(std::move(object));
  }
  if (!checked.result) return;
  checked.result->file = file;
  report.results.push_back(*std::move(checked.result));
}

// A text that was read; its objects are judged when all texts are known.
struct ReadText {
  std::string file;
  std::shared_ptr<const SourceFile> source;
  std::vector<Subject> subjects = {};
};

// Manifests and Tempo's own files often have the same names, and each key would be a finding.
bool is_manifest(std::string_view text) {
  return has_line_that_starts(text, "apiVersion:") && has_line_that_starts(text, "kind:");
}

// SOPS leaves keys, but nobody knows what their values will be.
void leave_encrypted(const CheckOptions& options, std::vector<NamedText>& texts,
                     CheckReport& report) {
  const char* name = "values";
  if (options.input == InputKind::overrides) name = "overrides";
  if (options.input == InputKind::config) name = "config";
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

Result<ReadText> read_text(const CheckOptions& options, NamedText input, const Checker& checker) {
  ReadText read{.file = std::move(input.file),
                .source = std::make_shared<const SourceFile>(std::move(input.text))};
  const char* const flag = options.input == InputKind::config ? "--config" : "--overrides";
  if (options.input != InputKind::manifests && is_manifest(read.source->text))
    return failure(read.file + ": is a Kubernetes manifest; leave out " + flag);
  if (options.input == InputKind::config) return read;
  const auto& [text, lines] = *read.source;
  auto subjects = read_subjects(options, checker.policy_in_use(), text, lines);
  if (!subjects) return failure(describe(read.file, subjects.error()));
  read.subjects = *std::move(subjects);
  for (Subject& subject : read.subjects) subject.file = read.file;
  return read;
}

void add_config(const CheckOptions& options, const ReadText& read, const Checker& checker,
                CheckReport& report) {
  ++report.files;
  ++report.objects;
  report.results.push_back(
      check_config(options, checker.policy_in_use(), read.source->text, read.source->lines));
  report.results.back().file = read.file;
}

// These are not findings: other files may have objects, and tenants need not be in a ConfigMap.
void note_size(const CheckOptions& options, const ReadText& read, std::vector<std::string>& notes) {
  if (read.subjects.empty()) notes.push_back(read.file + ": has no Kubernetes object");
  if (options.input == InputKind::overrides && refuse_size(read.source->text.size(), {}))
    notes.push_back(read.file + ": larger than 1 MiB; a ConfigMap holds it only gzipped");
}

Result<void> check_text(const CheckOptions& options, const ReadText& read, Checker& checker,
                        Judged& judged) {
  CheckReport& report = judged.report;
  if (options.input == InputKind::config) {
    add_config(options, read, checker, report);
    return {};
  }
  ++report.files;
  note_size(options, read, judged.notes);
  for (const Subject& subject : read.subjects) {
    auto checked = checker.check(subject, read.source->lines);
    if (!checked) {
      return failure(read.file + ':' + std::to_string(subject.line) +
                     ": the webhook cannot process this object: " + checked.error().message);
    }
    ++report.objects;
    if (!checked->result && options.input != InputKind::manifests)
      return failure(not_selected(read.file));
    if (options.input != InputKind::manifests) checked->result->written = Written::file;
    if (checked->result && !checked->result->keys.empty())
      judged.releases.add(subject, read.source, report.results.size());
    add(*std::move(checked), read.file, judged);
  }
  if (options.input == InputKind::manifests && mentions_operator(read.source->text))
    check_operator_objects(options, {read.file, read.source->text}, checker, judged);
  return {};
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
    const auto read = read_text(options, text, checker);
    if (!read) continue;  // whoever judges it says why
    for (const Subject& subject : read->subjects) {
      checker.note_processes(subject);
      if (const auto* creation = std::get_if<Creation>(&subject.asked))
        objects.add(creation->object);
    }
  }
  return objects;
}

void check_texts(const CheckOptions& options, std::vector<NamedText> texts, Checker& checker,
                 Judged& judged) {
  if (options.input != InputKind::manifests) leave_encrypted(options, texts, judged.report);
  if (texts.empty()) return;
  if (options.input == InputKind::helm_values) {
    check_helm_values(options, texts, checker, judged);
    return note_hidden_errors(options, texts, checker, judged.report);
  }
  std::vector<ReadText> files;
  for (NamedText& text : texts) {
    auto read = read_text(options, std::move(text), checker);
    if (!read) {
      judged.failures.push_back(read.error().message);
      continue;
    }
    for (const Subject& subject : read->subjects) checker.note_processes(subject);
    files.push_back(*std::move(read));
  }
  for (const ReadText& file : files) {
    const auto first = judged.report.results.size();
    if (const auto checked = check_text(options, file, checker, judged); !checked)
      judged.failures.push_back(checked.error().message);
    note_unfinished_fixes(file.source->lines, std::span(judged.report.results).subspan(first));
  }
}

}  // namespace tempo_admission::check
