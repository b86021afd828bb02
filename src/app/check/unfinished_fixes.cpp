#include "app/check/unfinished_fixes.hpp"

#include <array>
#include <cstdint>

#include "app/manifest_findings.hpp"

namespace tempo_admission::app {
namespace code {

constexpr FindingInfo manifest_unfinished_fix{
    .code = "manifest/unfinished-fix",
    .effect = Effect::warning,
    .meaning = "`check`: a setting that `--fix` commented out and left to you",
    .why = R"(
Tempo loads the file, but uses its defaults in place of the setting: without `compactor`, for one,
blocks are deleted after 14 days. Do what the comment says, then delete it. Until then it is an
error for `check --fix`.)",
    .bad = {{}, R"(
apiVersion: v1
kind: ConfigMap
metadata:
  name: tempo-config
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}
data:
  tempo.yaml: |
    storage: {trace: {backend: local, local: {path: /var/tempo}}}
    # tempo-admission: remove the block; write its 'compaction' in ...
    # compactor: {compaction: {block_retention: 2160h}})"},
    .good = {{}, R"(
apiVersion: v1
kind: ConfigMap
metadata:
  name: tempo-config
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}
data:
  tempo.yaml: |
    storage: {trace: {backend: local, local: {path: /var/tempo}}}
    backend_scheduler: {provider: {compaction: {compaction: {block_retention: 2160h}}}}
    backend_worker: {compaction: {block_retention: 2160h}})"},
};

}  // namespace code

namespace {

ReportedFinding unfinished_fix_at(Position marker) {
  ReportedFinding found;
  found.finding.rule = "check";
  found.finding.mode = policy::Mode::warn;
  auto& what = found.finding.what;
  what.code = code::manifest_unfinished_fix.code;
  what.severity = Severity::warning;
  what.message = "--fix commented out a setting here, so it no longer applies";
  what.hint = "do what the comment says, then delete it";
  found.in_file = marker;
  return found;
}

}  // namespace

void note_unfinished_fixes(const LineIndex& file, std::span<CheckResult> results) {
  if (results.empty()) return;
  for (std::uint32_t number = 1; number <= file.line_count(); ++number) {
    const auto line = file.line(number);
    const auto indent = line.find(fix_marker);
    if (indent == line.npos || indent != line.find_first_not_of(' ')) continue;
    const Position marker{number, static_cast<std::uint32_t>(indent) + 1};
    while (results.size() > 1 && results[1].line <= marker.line) results = results.subspan(1);
    results.front().findings.push_back(unfinished_fix_at(marker));
  }
}

FindingList unfinished_fix_findings() {
  static constexpr std::array list = {&code::manifest_unfinished_fix};
  return list;
}

}  // namespace tempo_admission::app
