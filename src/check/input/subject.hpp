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
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::check {

// One of Tempo's files that is in no object. The subject's file or `made` owns the text.
struct LooseFile {
  policy::TextFormat format = policy::TextFormat::config;
  std::string key = {};           // that findings name, as if a ConfigMap held it
  std::string_view text = {};     // the bytes that Tempo gets
  std::string_view decoded = {};  // set only if those bytes have a byte order mark
};

// Something in Helm values that has findings, and gives Tempo nothing to read.
struct Remark {};

struct Subject {
  std::string file = {};   // that it is in
  std::uint32_t line = 1;  // in the file, where the object starts
  // The creation of an object, the bytes of an AdmissionReview that the file is, or no object.
  std::variant<Creation, std::string, LooseFile, Remark> asked;
  Written written = Written::object;
  std::string name = {};            // of the result, unless an object says it
  std::string namespace_name = {};  // the same
  // By the key of data; without an entry, positions are unknown.
  std::map<std::string, yaml::TextOrigin> origins = {};
  // Where in the file the keys of data are, and annotations ("metadata.annotations[KEY]").
  std::map<std::string, Position> keys = {};
  // Of a Service: where its annotations are; nullopt if none can be written there.
  std::optional<AnnotationPlace> annotations = {};
  // Why the API server would refuse the object before any webhook is asked; positions in the file.
  std::vector<Diagnostic> refusals = {};
  // What Helm changes on the way from the file to the object; positions in the file.
  std::vector<Diagnostic> changes = {};
  // The file as a chart or tempo-operator makes it. A tempo.yaml has one for each release that the
  // chart may be, oldest first.
  std::span<const helm::TenantFile> made = {};
  bool is_listed_if_clean = true;

  [[nodiscard]] bool is_object() const {
    return std::holds_alternative<Creation>(asked) || std::holds_alternative<std::string>(asked);
  }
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

}  // namespace tempo_admission::check
