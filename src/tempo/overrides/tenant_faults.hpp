// Explains what the strict reader found wrong in an overrides file. Knows nothing of good values.
#pragma once

#include <cstddef>

#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/strict/destination.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Reports a key that occurs twice, as written or as go-yaml v2 reads it.
void refuse_duplicate(Report& report, yaml::GoNode key, const Path& path);

// Reports a duplicate, or a fault that concerns YAML and not a field.
void refuse_structure(Report& report, const Fault& fault, const Path& path);

// For all tenants of one file. Borrows the settings and the report.
class TenantFaults {
 public:
  // Unknown names for which the nearest is searched, about 1e6 instructions each.
  static constexpr std::size_t max_searches = 30;

  TenantFaults(const OverridesSettings& settings, Report& report)
      : settings_(settings), report_(report) {}

  // Fault::Kind::unknown_field in this section; `format` is the file's.
  void refuse_name(const FieldSpec& section, Format format, const Fault& fault, const Path& path);
  // Fault::Kind::wrong_type in this field.
  void refuse_value(const FieldSpec& spec, const Fault& fault, const Path& path);

 private:
  const OverridesSettings& settings_;
  Report& report_;
  std::size_t unknown_names_ = 0;
};

}  // namespace tempo_admission::tempo
