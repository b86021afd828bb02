// Explains what Tempo would refuse so that the user can fix it: what is wrong, what is valid, what
// was probably meant. Knows nothing of positions.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/findings/later_release.hpp"
#include "tempo/findings/meant_field.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

enum class Part : std::uint8_t { whole, item };  // the value itself, or an item or entry of it

[[nodiscard]] Message wrong_type_message(const FieldSpec& spec, Part part, yaml::GoNode found);
// For a scalar that is too long to look at.
[[nodiscard]] Message long_value_message(yaml::GoNode found);
[[nodiscard]] Message duplicate_message(yaml::GoNode key);

// For a field that came with a later release than the one that is named `running`, or that went.
[[nodiscard]] Message later_field_message(std::string_view name, const std::string& running,
                                          Version first);
[[nodiscard]] Message removed_field_message(std::string_view name, Version version,
                                            std::string_view removed);

// True for a tenant in the scoped format, whatever it is called: sections, and the fields beside
// them.
[[nodiscard]] bool is_scoped_tenant(yaml::GoNode block);

// "did you mean ...?" with the nearest candidate, or the list of all candidates.
[[nodiscard]] std::string did_you_mean(std::string_view name,
                                       const std::vector<std::string_view>& candidates);

// The same as an edit: the nearest candidate in place of the name; nullopt if none is near.
[[nodiscard]] std::optional<yaml::ScalarFix> nearest_fix(
    std::string_view name, const std::vector<std::string_view>& candidates);

// What an unknown key is, and which field was probably meant.
struct UnknownField {
  const FindingInfo& code;
  // Costly, so it is called only for a finding that is listed. With a fix where a new name is all
  // that the key needs.
  std::function<Message()> words;
  VersionSet versions = {};  // that have a field of this name here
};

// The result borrows the key: use it at once.
[[nodiscard]] UnknownField explain_unknown(const UnknownKey& key);

// Returns false for an evident mistake: a removed field, a limit outside its section, or a typo.
[[nodiscard]] bool may_be_new_field(const UnknownKey& key, const UnknownField& unknown);

// What to do with an entry that belongs in another section, so that several can follow it:
// "move it into 'ingestion' as 'rate_limit_bytes'". `path` is that of its new place.
[[nodiscard]] std::string move_hint(std::string_view name, std::string_view path);

}  // namespace tempo_admission::tempo
