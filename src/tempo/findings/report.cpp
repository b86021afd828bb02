#include "tempo/findings/report.hpp"

#include <algorithm>
#include <utility>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/yaml/block_lines.hpp"

namespace tempo_admission::tempo {
namespace {

// A mapping that many tenants share through an alias repeats its findings; after this many
// repetitions, they are only counted.
constexpr std::size_t max_repeats = 1000;

// Of an entry that has to move, or to become a comment.
void set_edits(std::vector<Edit> edits, Diagnostic& found) {
  found.edits = std::move(edits);
  found.no_edits_because =
      found.edits.empty() ? "it is in braces, has an anchor or merge key, or its new place is taken"
                          : "";
}

// A move may look at every line of the file. Only callers that lift the cap pay for all of them.
std::size_t max_moves(std::size_t max_diagnostics, const LineIndex& lines) {
  constexpr std::size_t lines_of_all_moves = 4'000'000;
  if (max_diagnostics > Report::max_errors) return max_diagnostics;
  return std::min(max_diagnostics, lines_of_all_moves / lines.line_count());
}

std::string identity(const Diagnostic& diagnostic) {
  return std::to_string(diagnostic.position.line) + ':' +
         std::to_string(diagnostic.position.column) + ':' + diagnostic.code + ':' +
         diagnostic.message;
}

std::uint64_t key_of(Position position) {
  return std::uint64_t{position.line} << 32U | position.column;
}

// `code` is a literal: it outlives the report and its diagnostics.
UnlistedFinding unlisted_form(const Diagnostic& diagnostic, std::string_view code) {
  return {.code = code,
          .position = diagnostic.position,
          .tempo_rejects = diagnostic.tempo_rejects,
          .tempo_fatal = diagnostic.tempo_fatal};
}

UnlistedFinding unlisted_form(const FindingInfo& code, Position position) {
  return {.code = code.code,
          .position = position,
          .tempo_rejects = is_refused(code.effect),
          .tempo_fatal = fatal_of(code.effect)};
}

UnlistedFinding repeat_of(UnlistedFinding finding) {
  finding.is_repeat = true;
  return finding;
}

}  // namespace

bool Report::has_place(Severity severity, bool refused, Fatal fatal) const {
  const bool repeats_little = repeats_ <= std::max(max_diagnostics_, max_repeats);
  if (severity == Severity::warning) return warnings_ < max_diagnostics_ && repeats_little;
  // The first of each kind is always kept: a verdict must show its reason.
  const bool is_first =
      errors_ == 0 || (refused && !tempo_rejects_) || (fatal != Fatal::never && !tempo_ends_);
  return is_first || (errors_ < std::max(max_diagnostics_, max_errors) && repeats_little);
}

void Report::note_unlisted(const UnlistedFinding& finding) {
  tempo_rejects_ = tempo_rejects_ || finding.tempo_rejects;
  tempo_ends_ = tempo_ends_ || finding.tempo_fatal != Fatal::never;
  if (unlisted_.empty() || unlisted_.back().code != finding.code)
    unlisted_codes_.insert(finding.code);
  unlisted_.push_back(finding);
  unlisted_.back().tenant = tenant_;
}

bool Report::admits(Severity severity, const UnlistedFinding& finding) {
  if (has_place(severity, finding.tempo_rejects, finding.tempo_fatal)) return true;
  ++more_;
  note_unlisted(finding);
  return false;
}

// After many repeats, a finding with a known code and position is taken for one without its words.
bool Report::admit(const FindingInfo& code, Position position) {
  const auto unlisted = unlisted_form(code, position);
  if (!admits(severity_of(code.effect), unlisted)) return false;
  if (repeats_ <= max_repeats || !index_of(code, position)) return true;
  ++repeats_;
  note_unlisted(repeat_of(unlisted));
  return false;
}

std::optional<std::size_t> Report::index_of(const FindingInfo& code, Position position) const {
  for (auto [entry, end] = by_position_.equal_range(key_of(position)); entry != end; ++entry)
    if (diagnostics_[entry->second].code == code.code) return entry->second;
  return std::nullopt;
}

void Report::keep_described(const FindingInfo& code, Position position, const Path& path,
                            Message words) {
  Diagnostic diagnostic{.code = std::string(code.code),
                        .severity = severity_of(code.effect),
                        .message = std::move(words.message),
                        .path = path.text(),
                        .position = position,
                        .hint = words.hint,
                        .tempo_rejects = is_refused(code.effect),
                        .tempo_fatal = fatal_of(code.effect),
                        .cause = code.cause};
  keep(std::move(diagnostic), unlisted_form(code, position), std::move(words));
}

void Report::add(Diagnostic diagnostic) {
  // Without a code it is a YAML error.
  const bool is_ours = diagnostic.code == code::overrides_duplicate_key.code;
  const auto unlisted =
      unlisted_form(diagnostic, is_ours ? code::overrides_duplicate_key.code : "");
  if (admits(diagnostic.severity, unlisted)) keep(std::move(diagnostic), unlisted);
}

void Report::keep(Diagnostic diagnostic, const UnlistedFinding& unlisted, Message repair) {
  const auto [seen, is_new] = seen_.try_emplace(identity(diagnostic), tenant_);
  if (!is_new) {
    ++repeats_;
    if (std::exchange(seen->second, tenant_) != tenant_) note_unlisted(repeat_of(unlisted));
    return;
  }
  ++(diagnostic.severity == Severity::error ? errors_ : warnings_);
  tempo_rejects_ = tempo_rejects_ || diagnostic.tempo_rejects;
  tempo_ends_ = tempo_ends_ || diagnostic.tempo_fatal != Fatal::never;
  by_position_.emplace(key_of(diagnostic.position), diagnostics_.size());
  origins_.push_back({tenant_, unlisted.code, std::move(repair)});
  diagnostics_.push_back(std::move(diagnostic));
}

bool Report::holds(std::string_view code) const {
  return unlisted_codes_.contains(code) ||
         std::ranges::find(diagnostics_, code, &Diagnostic::code) != diagnostics_.end();
}

bool Report::locate(const FindingInfo& code, Position position, const Path& path) {
  const auto index = index_of(code, position);
  if (!index) return false;
  diagnostics_[*index].path = path.text();
  origins_[*index].tenant = tenant_;
  return true;
}

void Report::make_edits(std::string_view text) {
  const bool has_edits =
      std::ranges::any_of(origins_, [](const Origin& origin) { return origin.repair.has_edit(); });
  if (!has_edits) return;
  const LineIndex lines(text);
  for (std::size_t i = 0; i < diagnostics_.size(); ++i) {
    const auto& fix = origins_[i].repair.fix;
    if (!fix) continue;
    if (auto edit = yaml::replace_scalar(lines, diagnostics_[i].position, *fix))
      diagnostics_[i].edits.push_back(*std::move(edit));
    else
      diagnostics_[i].no_edits_because = "it is an alias, or not written on one line";
  }
  move_or_comment_out(lines);
}

void Report::move_or_comment_out(const LineIndex& lines) {
  std::optional<yaml::BlockLines> blocks;
  std::vector<std::size_t> obsolete;
  std::vector<yaml::BlockLines::Obsolete> entries;
  std::size_t moves = 0;
  for (std::size_t i = 0; i < diagnostics_.size(); ++i) {
    const auto& [words, hint, fix, move, shows_secrets, is_obsolete] = origins_[i].repair;
    if (!move && !is_obsolete) continue;
    if (!blocks) blocks.emplace(lines);
    Diagnostic& found = diagnostics_[i];
    if (move && ++moves <= max_moves(max_diagnostics_, lines))
      set_edits(yaml::move_entry(lines, *blocks, found.position, *move), found);
    for (Edit& edit : found.edits) edit.may_have_secrets = shows_secrets;
    if (!is_obsolete || !found.edits.empty()) continue;
    obsolete.push_back(i);
    entries.push_back({found.position, hint});
  }
  if (entries.empty()) return;
  auto edits = blocks->comment_out(entries);
  for (std::size_t i = 0; i < obsolete.size(); ++i)
    set_edits(std::move(edits[i]), diagnostics_[obsolete[i]]);
}

Report::Listed Report::take(std::string_view text) {
  make_edits(text);
  const auto room = max_diagnostics_ - std::min(max_diagnostics_, errors_);
  std::vector<std::size_t> kept;
  std::size_t warnings = 0;
  for (std::size_t i = 0; i < diagnostics_.size(); ++i) {
    if (diagnostics_[i].severity == Severity::error || warnings++ < room) {
      kept.push_back(i);
      continue;
    }
    ++more_;
    unlisted_.push_back(unlisted_form(diagnostics_[i], origins_[i].code));
    unlisted_.back().tenant = origins_[i].tenant;
  }
  const auto position_of = [&](std::size_t i) { return diagnostics_[i].position; };
  if (!std::ranges::is_sorted(kept, {}, position_of))
    std::ranges::stable_sort(kept, {}, position_of);
  Listed listed;
  listed.diagnostics.reserve(kept.size());
  for (const auto i : kept) {
    Diagnostic& found = listed.diagnostics.emplace_back(std::move(diagnostics_[i]));
    redact(found.message);
    redact(found.hint);
    // A key may hold a credential, too: "password:hunter2" lacks a blank. Paths are compared later,
    // so they are not cut.
    redact(found.path, found.path.size());
    listed.tenants.push_back(origins_[i].tenant);
  }
  diagnostics_.clear();
  origins_.clear();
  by_position_.clear();
  return listed;
}

}  // namespace tempo_admission::tempo
