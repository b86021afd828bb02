// What the first step makes of the texts of any way in: what is judged, and the setup of each Tempo
// that reads it. It holds no finding of a rule.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "check/input/joined_files.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {

// A text that positions refer to: one file, or all files of Helm values, one after the other.
struct SourceText {
  SourceText(std::string file_name, std::string content)
      : file(std::move(file_name)), text(std::move(content)) {}
  explicit SourceText(JoinedFiles joined) : text(joined.joined()), parts(std::move(joined)) {}
  SourceText(const SourceText&) = delete;
  SourceText& operator=(const SourceText&) = delete;

  // The file that has this line of the text, and its own number there.
  [[nodiscard]] Place place_of(std::uint32_t line) const {
    if (!parts) return {file, line};
    const JoinedFiles::File& part = parts->file_at(line);
    return {part.name, line - part.lines_before};
  }

  const std::string file;  // empty if it has parts
  const std::string text;
  const LineIndex lines{text};
  const std::optional<JoinedFiles> parts;
  std::set<std::string> protected_files;  // the parts of which no line is shown or edited
};

// An object or a file, with the setup of one Tempo that reads it.
struct CheckInput {
  const Subject* subject = nullptr;
  policy::Setup setup = {};
  policy::Holder holder = {};
  std::string namespace_name = {};  // that a tool gives it; empty: the one that is written
  // What the webhook will know of that Tempo; nullopt if that is as much, or no webhook is asked.
  std::optional<policy::Setup> seen_by_webhook = {};
  std::set<std::string> replaced = {};  // keys whose text here is not the one that is read
  bool is_encrypted = false;            // where rules would read it
};

// Installations that read some files with equal settings, so those files are checked once.
struct InputGroup {
  // Several only if all are complete; none if nothing is known to read the subjects.
  std::vector<const discovery::Installation*> installations = {};
  std::vector<CheckInput> inputs = {};
  std::vector<Gap> gaps = {};
  const helm::TenantFiles* made = nullptr;  // what a chart or tempo-operator makes of the values
  bool is_secret = false;  // the subjects end up in a Secret, so none of their values is shown
  // The files and lines whose values count in this group; nullopt: all.
  std::optional<std::set<std::pair<std::string, std::uint32_t>>> lines = {};
};

// The groups of the same lines, whose equal findings are reported once.
struct Batch {
  enum class Kind : std::uint8_t {
    object,    // or an overrides file: one result, however many Tempos read it
    config,    // a tempo.yaml: a result for each way to read it
    values,    // a result for each file that a chart makes
    resources  // the same for tempo-operator, whose objects are batches of their own
  };

  Kind kind = Kind::object;
  const SourceText* source = nullptr;
  std::vector<InputGroup> groups = {};

  // Of an object or a tempo.yaml, which is the same in all groups.
  [[nodiscard]] const Subject& subject() const { return *groups.front().inputs.front().subject; }
};

// Owns the parsed values, from which the rendered files borrow.
struct ParsedValues {
  discovery::Documents documents;
  discovery::ValuesSurvey named;
  std::deque<helm::ReleaseValues> merged;
  std::deque<helm::TenantFiles> made;
};

// Borrows the installations of the options. It can be moved, because the elements of a deque stay
// where they are.
struct ResolvedInputs {
  ResolvedInputs() = default;
  ResolvedInputs(ResolvedInputs&&) noexcept(false) = default;  // Moving a deque may allocate.

  std::vector<Batch> batches;
  CheckRun initial_run;  // without results: what was read, assumed, and could not be followed

  std::deque<SourceText> sources;
  std::deque<ParsedValues> values;
  std::deque<Subject> subjects;
};

}  // namespace tempo_admission::check
