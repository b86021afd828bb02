#include "check/resolve/resolve.hpp"

#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "check/input/api_refusals.hpp"
#include "check/input/creation.hpp"
#include "check/input/request_reader.hpp"
#include "check/input/subject.hpp"
#include "check/resolve/loose_file.hpp"
#include "check/resolve/resolved.hpp"
#include "check/resolve/setups.hpp"
#include "check/resolve/unjudged_parts.hpp"
#include "check/resolve/values.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/reach.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::check {
namespace {

using policy::TextFormat;

// Detects a Kubernetes manifest that the user passed as a tempo.yaml or overrides file. The mistake
// is easy, because the file names are often the same. Without this test, every key of the manifest
// would be reported as an error.
bool is_manifest(const std::string& text) {
  const std::string lines = '\n' + text;
  return lines.find("\napiVersion:") != lines.npos && lines.find("\nkind:") != lines.npos;
}

class Resolver {
 public:
  Resolver(const policy::Policy& policy, const CheckOptions& options, ResolvedInputs& resolved)
      : policy_(policy), options_(options), setups_(options), resolved_(resolved) {}

  void add_manifests(std::vector<NamedText> texts) {
    for (NamedText& text : texts) add_manifest_file(store_source(std::move(text)));
  }

  void add_loose_files(TextFormat format, std::vector<NamedText> texts) {
    const std::string name(to_string(format));  // also the name of the command-line flag
    skip_encrypted_files(name, texts);
    for (NamedText& text : texts) {
      if (is_manifest(text.text))
        run_.failures.push_back(text.file + ": is a Kubernetes manifest; leave out --" + name);
      else
        add_loose_file(format, store_source(std::move(text)));
    }
  }

  // Adds Helm values files. Encrypted files are reported here only if the user listed the files.
  // After a directory search, the installations have already recorded them as unreadable.
  void add_values(std::vector<NamedText> texts) {
    if (options_.installations.empty()) skip_encrypted_files("values", texts);
    if (!texts.empty() || !options_.installations.empty())
      resolve_helm_values(policy_, options_, texts, resolved_);
  }

  void report_unchecked_contents() {
    for (Batch& batch : resolved_.batches)
      for (InputGroup& group : batch.groups)
        for (CheckInput& input : group.inputs) report_unchecked_contents(*batch.source, input);
    if (resolved_.subjects.size() == 1 && !options_.is_search && !options_.tempo.is_stored)
      explain_rules_not_matching_service(resolved_.subjects.front());
  }

 private:
  void explain_rules_not_matching_service(const Subject& subject) {
    const auto* creation = std::get_if<Creation>(&subject.asked);
    if (creation == nullptr || creation->kind != "Service") return;
    if (const auto request = reader_.read(subject))
      run_.report.missed_rules = policy::explain_unmatched_user_rules(policy_, *request);
  }

  // Reports the contents of one object that no rule will check. An object that several
  // installations read has one input for each, and is reported only for the first.
  void report_unchecked_contents(const SourceText& source, CheckInput& input) {
    if (!input.subject->is_object()) return;
    UncheckedContents unjudged = find_unchecked_contents(policy_, input, options_.tempo, reader_);
    input.is_encrypted = unjudged.is_encrypted;
    if (std::exchange(last_reported_subject_, input.subject) == input.subject) return;
    for (NotJudgedObject& part : unjudged.parts) {
      const Place place = source.place_of(part.line);
      part.file = place.file;
      part.line = place.line;
      run_.report.not_judged.push_back(std::move(part));
    }
    if (!unjudged.unselected) return;
    const Place place = source.place_of(unjudged.unselected->line);
    unjudged.unselected->file = place.file;
    unjudged.unselected->line = place.line;
    run_.report.unselected.push_back(*std::move(unjudged.unselected));
  }

  const SourceText& store_source(NamedText text) {
    return resolved_.sources.emplace_back(std::move(text));
  }

  void add_manifest_file(const SourceText& source) {
    auto subjects = read_manifests(source.text, source.lines, options_.namespace_name,
                                   options_.is_search ? Strays::skipped : Strays::refused);
    if (!subjects) return run_.failures.push_back(describe(source.file, subjects.error()));
    ++run_.report.files;
    // A file without objects gets only a note, not a finding, because other files may have objects.
    if (subjects->empty()) run_.notes.push_back(source.file + ": has no Kubernetes object");
    for (Subject& subject : *subjects) add_batch(Batch::Kind::object, source, std::move(subject));
    if (mentions_operator(source.text))
      resolve_operator_resources(policy_, options_, {source.file, source.text}, resolved_);
  }

  void add_loose_file(TextFormat format, const SourceText& source) {
    LooseFile file = make_loose_file(policy_, format, source.text);
    if (!source.original.empty()) file.decoded = std::exchange(file.text, source.original);
    ++run_.report.files;
    const bool is_config = format == TextFormat::config;
    // An oversized file gets only a note, not a finding, because it may be deployed without a
    // ConfigMap.
    if (!is_config && refuse_size(file.text.size(), {}))
      run_.notes.push_back(source.file + ": larger than 1 MiB; a ConfigMap holds it only gzipped");
    Subject subject{.asked = file,
                    .written = Written::file,
                    .name = std::string(to_string(format)),
                    .namespace_name = options_.namespace_name,
                    .origins = {{file.key, yaml::TextOrigin()}}};  // positions need no translation
    Batch& batch = add_batch(is_config ? Batch::Kind::config : Batch::Kind::object, source,
                             std::move(subject));
    for (InputGroup& group : batch.groups) set_standalone_file_source(file, group.inputs.front());
  }

  void set_standalone_file_source(const LooseFile& file, CheckInput& input) const {
    policy::Holder& holder = input.holder;
    if (holder.is == policy::Holder::Is::object) holder.is = policy::Holder::Is::file;
    holder.keys = {{file.format, file.key}};
    holder.has_namespace = !input.namespace_name.empty() || options_.has_explicit_namespace();
    // If no container is known to read this tempo.yaml, assume that -config.expand-env is off, so
    // that any ${VAR} in the file is reported.
    if (file.format == TextFormat::config && !input.setup.likely_expand_env)
      input.setup.likely_expand_env = false;
  }

  Batch& add_batch(Batch::Kind kind, const SourceText& source, Subject subject) {
    subject.file = source.file;
    const Subject& stored_subject = resolved_.subjects.emplace_back(std::move(subject));
    return resolved_.batches.emplace_back(
        Batch{.kind = kind, .source = &source, .groups = setups_.input_groups_for(stored_subject)});
  }

  // Removes the files that SOPS encrypted from `texts`, because only their keys are readable.
  // Reports each as not checked, with `name` as its object name.
  void skip_encrypted_files(const std::string& name, std::vector<NamedText>& texts) {
    std::erase_if(texts, [&](const NamedText& file) {
      if (!is_encrypted(file.text)) return false;
      ++run_.report.files;
      run_.report.not_judged.push_back({.file = file.file,
                                        .kind = "ConfigMap",
                                        .namespace_name = options_.namespace_name,
                                        .name = name,
                                        .key = {},
                                        .reason = "encrypted with SOPS; check the decrypted file",
                                        .written = Written::file});
      return true;
    });
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  const SetupIndex setups_;
  ResolvedInputs& resolved_;
  CheckRun& run_ = resolved_.initial_run;
  RequestReader reader_;
  const Subject* last_reported_subject_ = nullptr;
};

}  // namespace

ResolvedInputs resolve(const policy::Policy& policy, const CheckOptions& options,
                       std::vector<NamedText> texts) {
  ResolvedInputs resolved;
  Resolver resolver(policy, options, resolved);
  switch (options.input) {
    case InputKind::manifests:
      resolver.add_manifests(std::move(texts));
      break;
    case InputKind::overrides:
      resolver.add_loose_files(TextFormat::overrides, std::move(texts));
      break;
    case InputKind::config:
      resolver.add_loose_files(TextFormat::config, std::move(texts));
      break;
    case InputKind::helm_values:
      resolver.add_values(std::move(texts));
      break;
  }
  resolver.report_unchecked_contents();
  return resolved;
}

}  // namespace tempo_admission::check
