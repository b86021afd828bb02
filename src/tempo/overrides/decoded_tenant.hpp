// One tenant as Tempo decodes it: the strict reader's destination for a tenant. What is wrong is
// reported, and of each field the value that counts in the end is kept. Knows nothing of rules.
#pragma once

#include <string_view>
#include <vector>

#include "tempo/findings/path.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/overrides/decoded_file.hpp"
#include "tempo/overrides/tenant_values.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo/strict/decoding.hpp"
#include "tempo/strict/destination.hpp"
#include "tempo/strict/strict_reader.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/tenant.hpp"

namespace tempo_admission::tempo {

// Reused for one tenant after the other. Borrows its arguments.
class DecodedTenant final : private Destination {
 public:
  DecodedTenant(const OverridesSettings& settings, DecodedFile& file, Report& report);

  // Forgets the previous tenant. Fills in the written keys, unread fields and placeholders.
  void decode(const RawTenant& raw, const Path& path, Tenant& tenant);

  // The fields that were given a value, even a wrong one, in schema order.
  [[nodiscard]] const std::vector<WrittenValue>& values() const { return values_; }
  [[nodiscard]] bool mentions(const FieldSpec& spec) const;
  // The first key that only the legacy format has; empty if there is none.
  [[nodiscard]] yaml::GoNode flat_key() const { return flat_key_; }
  // True if one of our limits ended the decoding, of this tenant and all that follow.
  [[nodiscard]] bool is_cut_short() const { return decoding_.is_over(); }

 private:
  void store(const Slot& slot, yaml::GoNode node, const yaml::GoView& view) override;
  void refuse(Fault&& fault, const Path& path) override;
  void leave_open(const Opening& opening, const Path& path) override;
  bool take_extension(const GoType& block, std::string_view key) override;

  void store_field(const FieldSpec& spec, const Slot& slot, yaml::GoNode node,
                   const yaml::GoView& view);
  void keep(const FieldSpec& spec, const FieldRow& row, yaml::GoNode node);
  void refuse_name(const FieldSpec& section, const Fault& fault, const Path& path);
  void note_unknown(const FieldSpec& section, const yaml::GoEntry& entry);
  void refuse_value(const FieldSpec& spec, const Fault& fault, const Path& path);
  void note_unread(const FieldSpec& spec, const Slot& slot, const Path& path);
  void keep_if_lifted(yaml::GoNode value, Position position, const Path& path);
  [[nodiscard]] bool charge_strings(yaml::GoNode value);

  const OverridesSettings& settings_;
  DecodedFile& file_;
  Report& report_;
  const Schema& schema_ = Schema::compiled_in();
  const FieldRow& row_;  // of all tenants
  Fields fields_;
  Decoding decoding_;
  StrictReader reader_;
  Tenant* tenant_ = nullptr;
  bool is_emptied_ = false;
  std::size_t unknown_names_ = 0;  // in all tenants
  std::vector<WrittenValue> values_;
  yaml::GoNode flat_key_;
  yaml::GoNode refused_list_;  // of the current field: one finding is enough for a list
};

}  // namespace tempo_admission::tempo
