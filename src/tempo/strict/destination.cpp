#include "tempo/strict/destination.hpp"

#include "tempo/schema/field_value.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {

Diagnostic yaml_fault(const Fault& fault, const Path& path) {
  const auto finding = [&](const FindingInfo& info, const char* message, const char* hint) {
    return diagnostic(info, position_of(fault.node), message, hint, path.text());
  };
  switch (fault.kind) {
    case Fault::Kind::wrong_merge:
      return finding(code::yaml_merge, "'<<' must be a mapping or a list of mappings",
                     "write an alias of a mapping, or a list of them: <<: [*first, *second]");
    case Fault::Kind::wrong_tag:
      return finding(code::yaml_tag, "the value does not match its tag",
                     "remove the tag, or write a value that matches it");
    case Fault::Kind::wrong_key:
      return finding(
          code::yaml_complex_key, "a mapping or a list cannot be a key",
          "render the template if it is one, or quote a key that starts with '{' or '['");
    case Fault::Kind::cycle:
      return finding(code::yaml_alias_cycle, "this alias is inside the value it refers to",
                     "refer to a value that ends above this line");
    case Fault::Kind::too_many_aliases:
      return finding(code::yaml_alias_expansion, "aliases expand this file to many times its size",
                     "write the values out, or use fewer aliases");
    default:
      return finding(code::yaml_too_deep, "merge keys are nested too deeply to be read here",
                     "write the merged values out");
  }
}

}  // namespace tempo_admission::tempo
