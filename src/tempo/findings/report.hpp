// Collects the findings about one file: in file order, capped, without duplicates. Knows nothing of
// what is wrong.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <initializer_list>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "tempo/findings/path.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"
#include "tempo_admission/yaml/scalar_edit.hpp"

namespace tempo_admission::tempo {

// What is wrong, and how to fix it.
struct Message {
  std::string message;
  std::string hint;
  std::optional<yaml::ScalarFix> fix = std::nullopt;  // of the scalar at the finding's position
  // Where the entry belongs whose key this is: paths from the tenant, or from the top of
  // tempo.yaml.
  std::optional<yaml::Move> move = std::nullopt;
  bool shows_secrets = true;  // of `move`: nobody knows what the entry's values are
  // Tempo has no place for the entry whose key this is: it can become a comment, with the hint.
  bool is_obsolete = false;
  std::string new_entry = {};                // "name: value", for the mapping whose key this is
  std::vector<std::string> hint_paths = {};  // as in Diagnostic
  Detail detail = Detail::none;
  std::optional<Impact> impact = std::nullopt;  // in place of that in the code's row
  std::string offending_value = {};             // as in Diagnostic
  bool names_tenant = false;                    // as in Diagnostic
  std::vector<std::string> quoted_values = {};  // as in Diagnostic

  // For a hint that quotes these fields of tempo.yaml with their whole paths. An empty path is
  // none.
  [[nodiscard]] Message about(std::initializer_list<std::string_view> paths) && {
    for (const std::string_view path : paths)
      if (!path.empty()) hint_paths.emplace_back(path);
    return std::move(*this);
  }
  // For a message that has quoted_excerpt() or quoted_or_redacted() of these values of the file.
  [[nodiscard]] Message quoting(std::initializer_list<std::string_view> values) &&;
  // For a message that has quoted_excerpt() of its tenant's name.
  [[nodiscard]] Message naming(std::string_view tenant) && {
    names_tenant = is_quoted_in_full(tenant);
    return std::move(*this);
  }
  [[nodiscard]] Message with(Impact of_case) && {
    impact = of_case;
    return std::move(*this);
  }
  [[nodiscard]] bool edits_entries() const { return move || is_obsolete || !new_entry.empty(); }
  [[nodiscard]] bool has_edit() const { return fix || edits_entries(); }
};

// Not thread-safe: one report per judgement.
class Report {
 public:
  // The usual cap on errors, which bounds work and memory on hostile files.
  static constexpr std::size_t max_errors = 1000;

  // Errors are kept beyond max_diagnostics, up to `error_cap`. Two findings are duplicates if they
  // have the same position, code and `identity`.
  explicit Report(std::size_t max_diagnostics, std::size_t error_cap = max_errors,
                  std::string Diagnostic::* identity = &Diagnostic::message)
      : max_diagnostics_(max_diagnostics), error_cap_(error_cap), identity_(identity) {}

  // Weighs all further findings for this Tempo, which must outlive the report. If the records do
  // not cover it, an error may become a warning (see later_release.hpp), or the policy may lift it.
  void judge_for(const TempoProcess& process) { process_ = &process; }

  // `make_message` returns the Message and is called only if the finding will be kept.
  template <class MakeMessage>
  void add(const FindingInfo& code, Position position, const Path& path,
           MakeMessage&& make_message) {
    const auto [info, lift] = weigh(code, path);
    may_stop_ = may_stop_ || (code.stops_tempo() && !info.stops_tempo());
    may_reject_ = may_reject_ || (is_refused(code.effect) && !info.stops_tempo());
    if (admit(info, position, lift)) keep(info, position, path.text(), make_message(), lift);
  }
  // Returns whether add() would report that the finding stops this Tempo.
  [[nodiscard]] bool stops_tempo(const FindingInfo& code, const Path& path) const {
    return weigh(code, path).first.stops_tempo();
  }
  // The last two steps of add(). If admit() returns false, it has noted the finding as unlisted.
  [[nodiscard]] bool admit(const FindingInfo& code, Position position,
                           Lift lift = Lift::impossible);
  void keep(const FindingInfo& code, Position position, std::string path, Message words,
            Lift lift = Lift::impossible);

  // True if a finding has this code, listed or not.
  [[nodiscard]] bool holds(std::string_view code) const;

  // Sets path and tenant of a finding that another room reported without them; false if there is
  // none at this position.
  [[nodiscard]] bool locate(const FindingInfo& code, Position position, const Path& path);

  // Adds a complete finding. The same finding at the same position is listed once; if an alias
  // repeats it for another tenant, it is noted as unlisted.
  void add(Diagnostic diagnostic);

  // Assigns all further findings to this tenant, by its index in the file.
  void set_tenant(std::uint32_t index) { tenant_ = index; }
  // Assigns all further findings to this one of the texts that finish() gets.
  void set_part(std::size_t index) { part_ = static_cast<std::uint32_t>(index); }

  [[nodiscard]] VersionNotes& versions() { return versions_; }

  // The regular expression budget is shared by the whole file, as the report is.
  [[nodiscard]] TenantRegexes& regexes() { return regexes_; }

  [[nodiscard]] bool tempo_rejects() const { return tempo_rejects_; }
  [[nodiscard]] bool tempo_ends() const { return tempo_ends_; }
  [[nodiscard]] std::size_t more() const { return more_; }

  // Moves the findings to `result`, with their edits of the text; add none afterwards. Warnings are
  // dropped before errors. Set the verdict of `result` first.
  void finish(std::span<const std::string_view> parts, FileResult& result);
  void finish(std::string_view text, FileResult& result) { finish({&text, 1}, result); }

 private:
  struct Entry {
    Diagnostic what;
    std::string_view code;  // from the catalog, so it outlives the report
    Message repair;         // of its words, only the hint of an obsolete entry is used
  };

  [[nodiscard]] std::optional<std::size_t> index_of(const FindingInfo& code,
                                                    Position position) const;
  [[nodiscard]] std::pair<FindingInfo, Lift> weigh(const FindingInfo& code, const Path& path) const;
  void word_for_later(const FindingInfo& code, Entry& entry) const;
  void make_edits(std::span<const std::string_view> parts);
  void edit_entries(const LineIndex& lines, const std::vector<Entry*>& entries) const;
  [[nodiscard]] bool has_place(const UnlistedFinding& finding) const;
  bool admit(const UnlistedFinding& finding);
  void note_unlisted(const UnlistedFinding& finding);
  // Lists a finding that was admitted, unless it is listed already.
  void keep(Entry&& entry);

  std::size_t max_diagnostics_;
  std::size_t error_cap_;
  std::string Diagnostic::* identity_;
  TenantRegexes regexes_;
  bool tempo_rejects_ = false;
  bool tempo_ends_ = false;
  const TempoProcess* process_ = nullptr;
  // The recorded release rejects the file, or stops, for a reason that this Tempo may not share.
  bool may_reject_ = false;
  bool may_stop_ = false;
  VersionNotes versions_;
  std::size_t more_ = 0;
  std::size_t errors_ = 0;
  std::size_t warnings_ = 0;
  std::size_t repeats_ = 0;
  std::uint32_t tenant_ = no_tenant;
  std::uint32_t part_ = 0;
  std::unordered_map<std::string, std::uint32_t> seen_;              // with the last tenant of each
  std::unordered_multimap<std::uint64_t, std::size_t> by_position_;  // of entries_
  std::deque<Entry> entries_;
  std::vector<UnlistedFinding> unlisted_;
  std::set<std::string_view> unlisted_codes_;
};

}  // namespace tempo_admission::tempo
