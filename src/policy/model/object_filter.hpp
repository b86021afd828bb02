// Which objects a rule selects, by labels, names and the request. Knows nothing of what the rule
// requires.
#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/chart_range.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

using Globs = std::vector<std::string>;

// Returns true if any of the globs matches.
[[nodiscard]] bool matches_any(const Globs& globs, std::string_view text);

// Instructions that matches_any() takes at most.
struct GlobCost {
  std::uint64_t for_text = 0;
  std::uint64_t for_byte = 0;  // of the text
};
[[nodiscard]] GlobCost cost_of(const Globs& globs);

// Values of a label, or of an annotation.
struct LabelGlobs {
  std::string key;
  Globs values;
};

inline constexpr std::string_view name_label = "app.kubernetes.io/name";
inline constexpr std::string_view helm_chart_label = "helm.sh/chart";

struct ObjectFilter {
  kube::LabelSelector selector = {};
  Globs namespaces = {};                          // empty: every namespace
  Globs names = {};                               // empty: every name
  std::optional<kube::ChartRange> chart = {};     // on the label helm.sh/chart
  std::vector<LabelGlobs> skip_when_label = {};   // skip objects that have one of these values
  std::bitset<kube::operation_count> operations;  // by kube::Operation
  // The last requirement of `selector` is that the name label is tempo, or one of other values.
  bool asks_for_tempo = false;
  std::vector<kube::ChartRange> tempo_charts = {};  // their objects meet that requirement, too
  bool is_by_name = false;                          // the rule has names in place of a selector

  // These two keep `asks_for_tempo` true only while the selector has that requirement.
  void drop_name_requirement() {
    if (asks_for_tempo) selector.requirements.pop_back();
    asks_for_tempo = false;
    tempo_charts.clear();
  }
  void drop_selector() {
    drop_name_requirement();
    selector = {};
  }
};

// What every rule has.
struct Rule {
  std::string name;
  std::string reason;
  Mode mode = Mode::off;  // under the ceiling
  ObjectFilter filter;
};

// Returns the first requirement of the selector that neither the labels nor the chart meet, or
// null.
[[nodiscard]] const kube::SelectorRequirement* unmet_requirement(const ObjectFilter& filter,
                                                                 const kube::StringMap& labels);

// Why a rule does not select an object: the first of these that does not fit.
enum class Mismatch : std::uint8_t { none, chart, labels, namespace_name, name, skipped };

[[nodiscard]] Mismatch mismatch(const ObjectFilter& filter, const kube::Object& object,
                                const kube::AdmissionRequest& request);

// Returns true if the rule selects this object. Ignores the operation; see covers(). An object
// without a name is matched by its generateName.
[[nodiscard]] bool selects(const ObjectFilter& filter, const kube::Object& object,
                           const kube::AdmissionRequest& request);

// Returns true if the rule does not select this object, and would if its name label were tempo.
[[nodiscard]] bool lacks_only_the_name_label(const ObjectFilter& filter, const kube::Object& object,
                                             const kube::AdmissionRequest& request);

// Returns true if the labels or annotations have one of these values.
[[nodiscard]] bool has_any(const std::vector<LabelGlobs>& wanted, const kube::StringMap& present);

// Who makes a request: one of these users, or a member of one of these groups.
struct Users {
  Globs names = {};
  Globs groups = {};

  [[nodiscard]] bool empty() const { return names.empty() && groups.empty(); }
};

[[nodiscard]] bool is_made_by(const Users& users, const kube::AdmissionRequest& request);

// Requests of which nothing is judged, whatever the rules say.
struct Exemptions {
  Globs namespaces;
  Users users;
};

[[nodiscard]] bool is_exempt(const Exemptions& exempt, const kube::AdmissionRequest& request);

[[nodiscard]] inline bool covers(const ObjectFilter& filter, kube::Operation operation) {
  return filter.operations.test(static_cast<std::size_t>(operation));
}

// Globs match whole names: '*' any run of characters, '?' one code point, anything else itself.
// Takes at most length of the pattern times length of the text steps: only the last '*' is retried.
[[nodiscard]] bool matches_glob(std::string_view pattern, std::string_view text);

}  // namespace tempo_admission::policy
