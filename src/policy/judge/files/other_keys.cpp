#include "policy/judge/files/other_keys.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/judge/review.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/rule_for_file.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/recognition.hpp"

namespace tempo_admission::policy {
namespace {

// The search for Tempo's files under unusual keys is not charged to the CPU budget, so these two
// maximums bound it. Both are listed in docs/limits.md.
constexpr std::size_t max_other_keys = 16;
constexpr std::size_t max_other_file_bytes = 8U << 10;

std::optional<TextFormat> recognize_file_format(std::string_view text) {
  using Kind = tempo::Recognition::Kind;
  const tempo::Recognition recognition = tempo::recognize(text.substr(0, max_other_file_bytes));
  if (recognition.kind == Kind::overrides) return TextFormat::overrides;
  if (recognition.kind == Kind::config && recognition.is_evident) return TextFormat::config;
  return std::nullopt;
}

bool is_unused_duplicate_file(const FileUnderUncheckedKey& file,
                              const kube::AdmissionRequest& request) {
  const auto config = request.object.data().find("tempo.yaml");
  if (file.format == TextFormat::config) return config.has_value();
  // The file is unused only if the ConfigMap also has an overrides.yaml. Otherwise Tempo may read
  // this file even if tempo.yaml does not mention it, because a volume's `items` can rename it.
  const bool is_referenced_by_config =
      config && config->find('/' + std::string(file.key)) != std::string_view::npos;
  return !is_referenced_by_config && request.object.data().contains("overrides.yaml");
}

}  // namespace

std::vector<FileUnderUncheckedKey> files_under_other_keys(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  std::vector<FileUnderUncheckedKey> files;
  if (!request.is_core("ConfigMap") || review.holder.is_known_to_be_read_by_tempo()) return files;
  std::size_t other_keys = 0;
  for (const auto& [key, value] : request.object.data().entries()) {
    if (is_one_of(key, {"tempo.yaml", "overrides.yaml"})) continue;
    if (++other_keys > max_other_keys) break;
    if (request.old_object.data().find(key) == value.string()) continue;
    const auto format = recognize_file_format(value.string_or_empty());
    if (format && !is_unused_duplicate_file({key, *format}, request) &&
        is_file_under_unexpected_key(review.model, request, key, *format))
      files.push_back({key, *format});
  }
  return files;
}

void note_files_under_other_keys(const Review& review, ReviewResult& result) {
  const auto reports_the_move = [](const Finding& finding) {
    return finding.what.code == code::configmap_leaves_rule.code;
  };
  if (result.rules.empty() || review.is_of_copy ||
      std::ranges::any_of(result.findings, reports_the_move))
    return;
  for (const auto& [key, format] : files_under_other_keys(review)) {
    if (!review.has_writer()) {
      if (result.tempo_accepts != false) result.tempo_accepts.reset();
      if (result.tempo_runs != false) result.tempo_runs.reset();
      result.loaded_by = {};
      return;
    }
    const RuleHit& strictest = *std::ranges::max_element(result.rules, {}, &RuleHit::mode);
    const std::string content =
        format == TextFormat::config ? "Tempo's configuration" : "the tenants";
    Diagnostic warning =
        diagnostic(code::configmap_other_key, Position(),
                   "no rule checks " + content + " under this key", advice_for_other_key);
    warning.advises_scan = true;
    review.collector().add({.rule = review.model.rule_names[strictest.rule].name,
                            .mode = strictest.mode,
                            .key = std::string(key),
                            .what = std::move(warning),
                            .evidence = {Evidence::advice}},
                           result);
  }
}

}  // namespace tempo_admission::policy
