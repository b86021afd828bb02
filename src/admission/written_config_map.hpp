// Predicts a ConfigMap after Helm has written it.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// Returns the JSON of `planned`, with Helm's own label and the annotations that `patch` adds. The
// keys, labels and annotations that only `kept` has are included too. `kept` may be absent.
[[nodiscard]] std::string written_config_map(const kube::Object& planned, const kube::Object& kept,
                                             const std::vector<kube::PatchOp>& patch = {});

// The label that Helm adds does not count.
[[nodiscard]] bool have_same_labels(const kube::Object& left, const kube::Object& right);
[[nodiscard]] bool have_same_data_and_labels(const kube::Object& left, const kube::Object& right);

// Returns whether `stored` has a key in its data that `planned` lacks.
[[nodiscard]] bool has_unplanned_key(const kube::Object& stored, const kube::Object& planned);

// The same for keys, labels and annotations. Those that Helm or this webhook adds do not count.
[[nodiscard]] bool has_unplanned_entry(const kube::Object& stored, const kube::Object& planned);

}  // namespace tempo_admission::admission
