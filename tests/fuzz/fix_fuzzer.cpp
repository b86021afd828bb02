// Any bytes as an overrides file or a tempo.yaml that `check --fix` corrects.
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

#include "check/fix/fix.hpp"
#include "fuzz/invariant.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/fixing.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::check {
namespace {

using fuzz::expect;

std::pair<std::optional<bool>, Diagnostics> findings_in(const std::string& text) {
  if (text.starts_with("overrides")) {
    tempo::OverridesSettings settings;
    settings.max_diagnostics = tempo::no_findings_cap;
    auto judgement = tempo::judge_overrides(text, settings);
    return {judgement.tempo_accepts, std::move(judgement.diagnostics)};
  }
  auto judgement = tempo::judge_config(text, {});
  return {judgement.tempo_accepts, std::move(judgement.diagnostics)};
}

CheckRun judge(const std::vector<NamedText>& texts) {
  CheckRun judged;
  CheckResult& result = judged.report.results.emplace_back();
  auto [accepts, diagnostics] = findings_in(texts.front().text);
  result.tempo_accepts = accepts;
  for (Diagnostic& diagnostic : diagnostics) {
    ReportedFinding& found = result.findings.emplace_back();
    found.edits_in_file.assign(diagnostic.edits.begin(), diagnostic.edits.end());
    found.finding.what = std::move(diagnostic);
  }
  return judged;
}

}  // namespace
}  // namespace tempo_admission::check

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace tempo_admission::check;
  namespace fuzz = tempo_admission::fuzz;
  const std::string text(reinterpret_cast<const char*>(data), size);
  const Fixed once = fix({{"", text}}, judge);
  const std::string& fixed = once.texts.front().text;
  const auto accepts = once.judged.report.results.front().tempo_accepts;
  fuzz::expect((once.count == 0) == (fixed == text), "a text without edits is the same");
  fuzz::expect(once.count == 0 || accepts != false || findings_in(text).first != true,
               "Tempo loads what it loaded before");
  if (once.count > 0) {
    const Fixed twice = fix({{"", fixed}}, judge);
    fuzz::expect(twice.texts.front().text == fixed, "a second run changes nothing");
  }
  fuzz::planted_bug(once.count > 1 && accepts == true);
  return fuzz::kept_if_nearly_good(once.judged.report.results.front().findings.size());
}
