// These functions word who loses which traces by a change, and how to keep them.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include "policy/change/loss_causes.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Names the value after the change, for a suppression that confirms exactly this cause: "2d". The
// address of a store is only named by a digest, because no output repeats the strings of a file.
[[nodiscard]] std::string new_value_of(const LossCause& cause);
// Returns the same as new_value_of(), unless the storage moves. Then the digest covers only the
// first setting that differs. Suppressions accept either word, but findings print new_value_of().
[[nodiscard]] std::string word_of_setting(const LossCause& cause);

// Returns a text such as "14d", "unlimited" or "unknown".
[[nodiscard]] std::string retention_text(const Setting& retention);
// Returns the nanoseconds of such a text or of a Go duration, and nullopt for any other text.
[[nodiscard]] std::optional<std::int64_t> retention_in(std::string_view text);

// Returns one finding for one or more causes that differ only in their tenants. `writer` names the
// chart or the kind of resource that generates the files, and may be empty.
[[nodiscard]] Diagnostic describe_loss(std::span<const LossCause> causes, std::string_view writer);

// Returns such a finding without the values and names that the causes mark as hidden.
[[nodiscard]] Diagnostic describe_hidden_loss(std::span<const LossCause> causes,
                                              std::string_view writer,
                                              std::string_view namespace_name);

// Returns such a finding for a retention that is in a Secret: it names no tenant and no duration.
[[nodiscard]] Diagnostic describe_secret_retention(const LossCause& cause);

}  // namespace tempo_admission::policy
