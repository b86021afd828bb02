#include "admission/reading_cost.hpp"

#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::admission {
namespace {

using helm::Packing;

// Parses a manifest and the YAML in its long strings only to charge the cost to an Effort, which is
// a budget of work.
class TrialReader {
 public:
  explicit TrialReader(Effort& effort) : effort_(effort), texts_(effort) {}

  void read(std::string_view manifest) { look_into(texts_.read(manifest, /*origin=*/{})); }

 private:
  // helm::Texts refuses strings that are nested too deeply, which ends the recursion.
  void look_into(const Result<std::vector<yaml::Value>, Diagnostic>& documents) {
    if (!documents) return;
    for (const yaml::Value& document : *documents) look_into(document, Packing::none);
  }

  void look_into(const yaml::Value& value, Packing packing) {
    if (effort_.is_spent()) return;
    for (const yaml::Value& item : value.items) look_into(item, packing);
    for (const yaml::Member& member : value.members)
      look_into(member.value, member.key == "binaryData" ? Packing::base64 : packing);
    if (value.kind == yaml::NodeKind::scalar && value.source &&
        value.source.text().size() >= least_costly_bytes)
      look_into(texts_.read_inside(value, packing));
  }

  const Effort& effort_;
  helm::Texts texts_;
};

}  // namespace

bool pay_for_reading(std::string_view manifest, Effort& effort) {
  TrialReader(effort).read(manifest);
  return !effort.is_spent();
}

}  // namespace tempo_admission::admission
