// What `check` judges: one thing and where its object was written; and the readers of the files
// that people hand in.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "check/input/annotation_place.hpp"
#include "check/input/creation.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/example_object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/tempo_flags.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::check {

struct Subject {
  std::string file = {};   // that it is in
  std::uint32_t line = 1;  // in the file, where the object starts
  // The creation of an object, or the bytes of an AdmissionReview that the file is.
  std::variant<Creation, std::string> asked;
  std::map<std::string, yaml::TextOrigin>
      origins;  // by key of data; without an entry, positions are unknown
  // Where in the file the keys of data are, and annotations ("metadata.annotations[KEY]").
  std::map<std::string, Position> keys = {};
  // Of a Service: where its annotations are; nullopt if none can be written there.
  std::optional<AnnotationPlace> annotations = {};
  // Why the API server would refuse the object before any webhook is asked; positions in the file.
  std::vector<Diagnostic> refusals = {};
  // What Helm changes on the way from the file to the object; positions in the file.
  std::vector<Diagnostic> changes = {};
  policy::TempoFlags reader = {};  // of the Tempo that reads it, where no container is known
  std::span<const discovery::Gap> gaps = {};  // of that Tempo
  bool is_bare_file = false;                  // the object only stands for the file
  std::string version_label = {};  // that the chart will add, if the image decides in its place
};

// Error: why the file cannot be judged.
using Subjects = Result<std::vector<Subject>, Diagnostic>;

[[nodiscard]] inline tl::unexpected<Diagnostic> unreadable(Position position, std::string why) {
  return tl::unexpected(diagnostic(code::manifest_unreadable, position, std::move(why)));
}

// What becomes of a document that is not an object, and has no `metadata` either.
enum class Strays : bool { refused, skipped };

// Reads manifests, Lists and AdmissionReviews from one YAML or JSON file.
// `lines` indexes `text`. Empty documents are skipped, and each item of a List is a subject.
// `namespace_name` is used for objects without a namespace.
[[nodiscard]] Subjects read_manifests(const std::string& text, const LineIndex& lines,
                                      const std::string& namespace_name,
                                      Strays strays = Strays::refused);

// True if read_manifests() failed where another program would have filled in a value first.
[[nodiscard]] bool is_template(const Diagnostic& fault, const LineIndex& lines);

// How SOPS writes a value that it encrypted, and the checksum that it keeps in each file.
inline constexpr std::string_view encrypted_value = "ENC[AES256_GCM,";
[[nodiscard]] inline bool is_encrypted(std::string_view text) {
  return text.find(encrypted_value) != std::string_view::npos;
}

// Reads a per-tenant overrides file as the ConfigMaps that would contain it. Returns a subject for
// each example ConfigMap of the policy's rules for overrides.
[[nodiscard]] Subjects read_overrides_file(const std::string& text, const policy::Policy& policy,
                                           const std::string& namespace_name);

// The error if no rule of the policy applies to the format: a file named on the command line must
// not pass unjudged.
[[nodiscard]] tl::unexpected<Diagnostic> nobody_judges(policy::TextFormat format);

}  // namespace tempo_admission::check
