// Measures the cost of parsing a manifest by parsing it once as a trial, which stops when its work
// budget runs out. The parsed values are discarded.
#include "admission/parsing_cost.hpp"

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

// Returns whether the value is a string with room for enough YAML aliases to be costly.
bool is_long_string(const yaml::Value& value) {
  return value.kind == yaml::NodeKind::scalar && value.source &&
         value.source.text().size() >= long_string_bytes;
}

// Parses a manifest, and recursively parses each of its long strings as YAML.
class ParsingCostMeter {
 public:
  explicit ParsingCostMeter(Effort& effort) : effort_(effort), parser_(effort) {}

  void parse(std::string_view manifest) { visit_documents(parser_.read(manifest, /*origin=*/{})); }

 private:
  void visit_documents(const Result<std::vector<yaml::Value>, Diagnostic>& documents) {
    // The parser fails on input that is not YAML. It also fails on a string that is nested in too
    // many other strings, which bounds the recursion.
    if (!documents) return;
    for (const yaml::Value& document : *documents)
      parse_long_strings_as_yaml(document, Packing::none);
  }

  // Parses each long string inside `value` as YAML. `packing` specifies whether the strings must be
  // decoded from base64 first.
  void parse_long_strings_as_yaml(const yaml::Value& value, Packing packing) {
    if (effort_.is_spent()) return;
    for (const yaml::Value& item : value.items) parse_long_strings_as_yaml(item, packing);
    for (const yaml::Member& member : value.members)
      parse_long_strings_as_yaml(member.value,
                                 member.key == "binaryData" ? Packing::base64 : packing);
    if (is_long_string(value)) visit_documents(parser_.read_inside(value, packing));
  }

  const Effort& effort_;
  helm::Texts parser_;  // Charges all its work to the same Effort as `effort_`.
};

}  // namespace

bool try_parse_within_budget(std::string_view manifest, Effort& effort) {
  ParsingCostMeter(effort).parse(manifest);
  return !effort.is_spent();
}

}  // namespace tempo_admission::admission
