// An overrides file decoded as far as the names of its tenants: the strict reader's destination for
// the top of that file. Knows nothing of the values in a tenant.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "tempo/findings/report.hpp"
#include "tempo/strict/decoding.hpp"
#include "tempo/strict/destination.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// go-yaml v3 has counted the nodes, so DecodedFile pays for them before any is read.
inline constexpr Tariff tenants_tariff{.for_byte = 3, .doing = "reading the tenants"};

// Instructions. A short alias can bring a long string to every tenant, which copies it and searches
// it for credentials.
inline constexpr std::uint64_t for_kept_byte = 100;
inline constexpr std::uint64_t for_tenant_fault = 3000;

// Reports a key that occurs twice, as written or as go-yaml v2 reads it.
void refuse_duplicate(Report& report, yaml::GoNode key, const Path& path);

// Reports a duplicate, or a fault that concerns YAML and not a field.
void refuse_structure(Report& report, const Fault& fault, const Path& path);

// A tenant whose fields are not decoded yet.
struct RawTenant {
  yaml::GoNode key;
  yaml::GoNode block;
  bool is_null = false;       // of `block`
  bool is_marked = false;     // of `block`
  bool is_duplicate = false;  // of an earlier name
  bool is_emptied = false;    // by a later `overrides: null`, after Tempo has decoded it
};

// Tempo reads a whole file in one format.
enum class FileFormat : std::uint8_t { scoped, legacy, mixed };

// Borrows the document, the settings and the report.
class DecodedFile final : private Destination {
 public:
  // Reports what is wrong around the tenants. `root` is a mapping.
  DecodedFile(yaml::GoNode root, const OverridesSettings& settings, Report& report);

  // In the order in which Tempo decodes them.
  [[nodiscard]] const std::vector<RawTenant>& tenants() const { return tenants_; }
  // True if a reference at the top may become any tenants.
  [[nodiscard]] bool hides_tenants() const { return hides_tenants_; }
  // True if one of our limits ended the decoding.
  [[nodiscard]] bool is_cut_short() const { return is_cut_short_; }
  // The first call looks at the keys of all tenants.
  [[nodiscard]] FileFormat format();
  [[nodiscard]] bool is_flat() { return format() == FileFormat::legacy; }
  // What the tenants are decoded into. A file in both formats is read in both, to explain it.
  [[nodiscard]] Fields tenant_fields();

 private:
  void store(const Slot& slot, yaml::GoNode node, const yaml::GoView& view) override;
  void refuse(Fault&& fault, const Path& path) override;
  void leave_open(const Opening& opening, const Path& path) override;

  const OverridesSettings& settings_;
  Report& report_;
  yaml::GoNode root_;
  std::vector<RawTenant> tenants_;
  std::size_t emptied_ = 0;  // of `tenants_`, from the first
  std::optional<FileFormat> format_;
  bool hides_tenants_ = false;
  bool is_cut_short_ = false;
};

}  // namespace tempo_admission::tempo
