#include "tempo/findings/report.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "tempo/findings/later_release.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/member_contents.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/redactor.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/yaml/block_lines.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"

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

void redact_texts(Diagnostic& found, Redactor& redactor) {
  for_each_text(found, [&](std::string& text, Content content) {
    // A key may hold a credential, too: "password:hunter2" lacks a blank. Paths are compared
    // later, so they are not cut.
    if (content == Content::path)
      redact(text, text.size());
    else if (needs_redaction(content) && !text.empty())
      redactor.redact(text);
  });
}

std::uint64_t key_of(Position position) {
  return std::uint64_t{position.line} << 32U | position.column;
}

// `code` is the diagnostic's, from the catalog.
UnlistedFinding unlisted_form(const Diagnostic& what, std::string_view code) {
  return {.code = code,
          .position = what.position,
          .tenant = what.tenant,
          .severity = what.severity,
          .tempo_rejects = what.tempo_rejects,
          .tempo_fatal = what.tempo_fatal,
          .lift = what.lift};
}

UnlistedFinding unlisted_form(const FindingInfo& code, Position position, Lift lift) {
  return {.code = code.code,
          .position = position,
          .severity = severity_of(code.effect),
          .tempo_rejects = is_refused(code.effect),
          .tempo_fatal = fatal_of(code.effect),
          .lift = lift};
}

UnlistedFinding repeat_of(UnlistedFinding finding) {
  finding.is_repeat = true;
  return finding;
}

// These warnings are about a name too, such as that of a processor.
bool warns_of_unknown_name(std::string_view code) {
  return is_one_of(
      code, {code::overrides_unknown_processor.code, code::overrides_intrinsic_dimension.code,
             code::overrides_filter_policy.code, code::overrides_unchecked_value.code,
             code::config_ast_transformation.code});
}

}  // namespace

Message Message::quoting(std::initializer_list<std::string_view> values) && {
  for (const std::string_view value : values)
    if (!value.empty() && is_quoted_in_full(value) && !looks_like_secret(value))
      quoted_values.emplace_back(value);
  return std::move(*this);
}

std::pair<FindingInfo, Lift> Report::weigh(const FindingInfo& code, const Path& path) const {
  const Fit fit = process_ == nullptr ? Fit::exact : process_->fit;
  FindingInfo info = for_release(code, fit);
  const bool is_in_tenant = tenant_ != no_tenant;
  const bool has_path = is_in_tenant ? path.parent != nullptr : path.parent || !path.name.empty();
  if (fit < Fit::unknown || info.effect == Effect::warning || !has_path || !rests_on_records(info))
    return {info, Lift::impossible};
  if (!process_->is_lifted) return {info, Lift::possible};
  const std::string tenant = is_in_tenant ? path.root().text() : "";
  if (!process_->lifts(info.code, tenant,
                       path.text().substr(tenant.empty() ? 0 : tenant.size() + 1)))
    return {info, Lift::possible};
  info.effect = Effect::warning;
  return {info, Lift::applied};
}

// Removing a field that the running Tempo has would change what it does, such as turn TLS off.
void Report::word_for_later(const FindingInfo& code, Entry& entry) const {
  Diagnostic& what = entry.what;
  if (process_ == nullptr || !is_later(process_->fit)) return;
  const bool may_add_values = process_->fit != Fit::later_patch;
  if (code.new_name == NewName::none && !(may_add_values && warns_of_unknown_name(code.code)))
    return;
  if (may_add_values && what.detail == Detail::advises_removal) {
    what.message += "; yours may be a later one";
    what.hint = "keep it if your Tempo has it; the tag of its image says which version runs";
  } else if (code.new_name == NewName::field && what.severity == Severity::warning) {
    what.message += "; it may be new in your Tempo";
  } else {
    what.message += " (in Tempo " + exact_name(process_->version) + "; a later one may differ)";
  }
  if (std::exchange(entry.repair, {}).has_edit())
    what.no_edits_because = "this Tempo may accept it as it is";
}

bool Report::has_place(const UnlistedFinding& finding) const {
  const bool repeats_little = repeats_ <= std::max(max_diagnostics_, max_repeats);
  if (finding.severity == Severity::warning) return warnings_ < max_diagnostics_ && repeats_little;
  // The first of each kind is always kept: a verdict must show its reason.
  const bool is_first = errors_ == 0 || (finding.tempo_rejects && !tempo_rejects_) ||
                        (finding.tempo_fatal != Fatal::never && !tempo_ends_);
  return is_first || (errors_ < std::max(max_diagnostics_, error_cap_) && repeats_little);
}

void Report::note_unlisted(const UnlistedFinding& finding) {
  tempo_rejects_ = tempo_rejects_ || finding.tempo_rejects;
  tempo_ends_ = tempo_ends_ || finding.tempo_fatal != Fatal::never;
  if (unlisted_.empty() || unlisted_.back().code != finding.code)
    unlisted_codes_.insert(finding.code);
  unlisted_.push_back(finding);
  unlisted_.back().tenant = tenant_;
}

bool Report::admit(const UnlistedFinding& finding) {
  if (has_place(finding)) return true;
  ++more_;
  note_unlisted(finding);
  return false;
}

// After many repeats, a finding with a known code and position is taken for one without its words.
bool Report::admit(const FindingInfo& code, Position position, Lift lift) {
  const auto unlisted = unlisted_form(code, position, lift);
  if (!admit(unlisted)) return false;
  if (repeats_ <= max_repeats || !index_of(code, position)) return true;
  ++repeats_;
  note_unlisted(repeat_of(unlisted));
  return false;
}

std::optional<std::size_t> Report::index_of(const FindingInfo& code, Position position) const {
  for (auto [entry, end] = by_position_.equal_range(key_of(position)); entry != end; ++entry)
    if (entries_[entry->second].code == code.code) return entry->second;
  return std::nullopt;
}

void Report::keep(const FindingInfo& code, Position position, std::string path, Message words,
                  Lift lift) {
  Entry entry{
      .what = diagnostic(code, position, std::move(words.message), words.hint, std::move(path)),
      .code = code.code,
      .repair = std::move(words)};
  entry.what.hint_paths = std::move(entry.repair.hint_paths);
  entry.what.offending_value = std::move(entry.repair.offending_value);
  entry.what.names_tenant = entry.repair.names_tenant;
  entry.what.quoted_values = std::move(entry.repair.quoted_values);
  if (entry.repair.fix) entry.what.correction = entry.repair.fix->replacement;
  entry.what.detail = entry.repair.detail;
  entry.what.impact = entry.repair.impact.value_or(code.impact);
  entry.what.lift = lift;
  word_for_later(code, entry);
  keep(std::move(entry));
}

void Report::add(Diagnostic diagnostic) {
  const auto* row = find_finding(diagnostic.code);
  const std::string_view code = row == nullptr ? std::string_view() : row->code;
  if (admit(unlisted_form(diagnostic, code))) keep({std::move(diagnostic), code, {}});
}

void Report::keep(Entry&& entry) {
  Diagnostic& what = entry.what;
  what.tenant = tenant_;
  what.part = part_;
  const auto [seen, is_new] =
      seen_.try_emplace(std::to_string(part_) + ':' + std::to_string(key_of(what.position)) + ':' +
                            what.code + ':' + what.*identity_,
                        tenant_);
  if (!is_new) {
    ++repeats_;
    if (std::exchange(seen->second, tenant_) != tenant_)
      note_unlisted(repeat_of(unlisted_form(what, entry.code)));
    return;
  }
  ++(what.severity == Severity::error ? errors_ : warnings_);
  tempo_rejects_ = tempo_rejects_ || what.tempo_rejects;
  tempo_ends_ = tempo_ends_ || what.tempo_fatal != Fatal::never;
  by_position_.emplace(key_of(what.position), entries_.size());
  entries_.push_back(std::move(entry));
}

bool Report::holds(std::string_view code) const {
  return unlisted_codes_.contains(code) ||
         std::ranges::find(entries_, code, &Entry::code) != entries_.end();
}

bool Report::locate(const FindingInfo& code, Position position, const Path& path) {
  const auto index = index_of(code, position);
  if (!index) return false;
  entries_[*index].what.path = path.text();
  entries_[*index].what.tenant = tenant_;
  entries_[*index].what.names_tenant =
      code.code == code::overrides_duplicate_key.code && path.parent == nullptr;
  return true;
}

void Report::make_edits(std::span<const std::string_view> parts) {
  std::map<std::uint32_t, std::vector<Entry*>> by_part;
  for (Entry& entry : entries_)
    if (entry.repair.has_edit()) by_part[entry.what.part].push_back(&entry);
  for (const auto& [part, entries] : by_part) {
    const LineIndex lines(parts[part]);
    for (Entry* entry : entries) {
      if (!entry->repair.fix) continue;
      if (auto edit = yaml::replace_scalar(lines, entry->what.position, *entry->repair.fix))
        entry->what.edits.push_back(*std::move(edit));
      else
        entry->what.no_edits_because = "it is an alias, or not written on one line";
    }
    edit_entries(lines, entries);
  }
}

void Report::edit_entries(const LineIndex& lines, const std::vector<Entry*>& entries) const {
  std::optional<yaml::BlockLines> blocks;
  std::vector<Diagnostic*> obsolete;
  std::vector<yaml::BlockLines::Obsolete> comments;
  std::size_t moves = 0;
  for (Entry* entry : entries) {
    const Message& repair = entry->repair;
    if (!repair.edits_entries()) continue;
    if (!blocks) blocks.emplace(lines);
    Diagnostic& found = entry->what;
    if (repair.move && ++moves <= max_moves(max_diagnostics_, lines))
      set_edits(yaml::move_entry(lines, *blocks, found.position, *repair.move), found);
    for (Edit& edit : found.edits) edit.may_have_secrets = repair.shows_secrets;
    if (!repair.new_entry.empty())
      set_edits(yaml::add_entry(lines, *blocks, found.position, repair.new_entry), found);
    if (!repair.is_obsolete || !found.edits.empty()) continue;
    obsolete.push_back(&found);
    comments.push_back({found.position, repair.hint});
  }
  if (comments.empty()) return;
  auto edits = blocks->comment_out(comments);
  for (std::size_t i = 0; i < obsolete.size(); ++i) set_edits(std::move(edits[i]), *obsolete[i]);
}

void Report::finish(std::span<const std::string_view> parts, FileResult& result) {
  result.versions = versions_;
  if (may_reject_ && result.tempo_accepts == true) result.tempo_accepts.reset();
  if (may_stop_ && result.tempo_runs == true) result.tempo_runs.reset();
  make_edits(parts);
  const auto room = max_diagnostics_ - std::min(max_diagnostics_, errors_);
  std::vector<Diagnostic*> kept;
  std::size_t warnings = 0;
  for (Entry& entry : entries_) {
    if (entry.what.severity == Severity::error || warnings++ < room)
      kept.push_back(&entry.what);
    else
      unlisted_.push_back(unlisted_form(entry.what, entry.code));
  }
  const auto place = [](const Diagnostic* what) { return std::pair(what->part, what->position); };
  if (!std::ranges::is_sorted(kept, {}, place)) std::ranges::stable_sort(kept, {}, place);
  result.diagnostics.reserve(kept.size());
  Redactor redactor;
  for (Diagnostic* found : kept) {
    redact_texts(*found, redactor);
    result.diagnostics.push_back(std::move(*found));
  }
  result.more_diagnostics = more_ + entries_.size() - kept.size();
  result.unlisted = std::move(unlisted_);
}

}  // namespace tempo_admission::tempo
