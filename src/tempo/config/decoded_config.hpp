// The types of tempo.yaml that do more than their kind says, for the strict reader: those of the
// table in types/, and the block of overrides, which has two forms. Knows nothing of wording.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/strict/strict_reader.hpp"
#include "tempo/strict/types/type_reader.hpp"
#include "tempo/values/values.hpp"

namespace tempo_admission::tempo {

// For one file.
class ConfigTypes : public TypeReaders {
 public:
  // Borrows the keys of the extensions that Tempo registers.
  explicit ConfigTypes(std::span<const std::string> extensions = {}) : extensions_(extensions) {}

  Answer read(const GoType& type, yaml::GoNode node, const Path& path, Decoding& decoding) override;
  void check(const GoType& type, yaml::GoNode node, const Path& path, Decoding& decoding) override;
  bool read_block(StrictReader& reader, const FieldRow& row, yaml::GoNode node,
                  const Path& path) override;
  [[nodiscard]] bool takes_string(const GoType& type) const override;
  [[nodiscard]] bool refuses_extension(const GoType& block, std::string_view key) const override;

  // The block of overrides has the flat form, or comes nearest to it.
  [[nodiscard]] bool has_legacy_overrides() const { return has_legacy_overrides_; }

 private:
  void ask(ReadOwnType type, Fault::Kind kind, yaml::GoNode node, const Path& path,
           Decoding& decoding);

  std::span<const std::string> extensions_;
  TenantRegexes regexes_;
  bool has_legacy_overrides_ = false;
};

}  // namespace tempo_admission::tempo
