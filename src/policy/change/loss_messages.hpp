// Says who loses what, and how to keep it.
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
// The same, but of new storage it names only the first setting that differs. Such a word is
// accepted, and not printed.
[[nodiscard]] std::string word_of_setting(const LossCause& cause);

// "14d", "unlimited" or "unknown".
[[nodiscard]] std::string retention_text(const Setting& retention);
// The nanoseconds of such a text, or of a Go duration; nullopt for any other.
[[nodiscard]] std::optional<std::int64_t> retention_in(std::string_view text);

// One finding for causes that differ only in their tenants; there must be one at least. `writer` is
// that of the Change.
[[nodiscard]] Diagnostic describe_loss(std::span<const LossCause> causes, std::string_view writer);

// The same for causes of which something is hidden. It shows only the rest.
[[nodiscard]] Diagnostic describe_hidden_loss(std::span<const LossCause> causes,
                                              std::string_view writer,
                                              std::string_view namespace_name);

// The same for a retention that is in a Secret: it names no tenant and no duration.
[[nodiscard]] Diagnostic describe_secret_retention(const LossCause& cause);

}  // namespace tempo_admission::policy
