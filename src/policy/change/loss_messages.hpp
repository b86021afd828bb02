// These functions word the findings about a change that loses stored traces, such as "shop:
// retention 30d -> 14d; traces older than 14d are deleted". A LossCause is one setting whose change
// loses traces.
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

// A user confirms an intended loss with a suppression whose `newValue` names the result of the
// change. Returns the `newValue` that a finding offers, such as "14d". A move of the storage gets a
// digest of the whole new place, such as "place-123456": a file's strings may hold credentials, and
// must never be printed.
[[nodiscard]] std::string new_value_of(const LossCause& cause);

// Returns the `newValue` for the cause's one setting, which a suppression may have instead. It
// differs from new_value_of() only for a move of the storage, which can change several settings at
// once: "storage-123456" covers just the first of them, such as the bucket.
[[nodiscard]] std::string new_value_of_setting(const LossCause& cause);

// Returns a text such as "14d", "unlimited" or "unknown".
[[nodiscard]] std::string retention_text(const Setting& retention);
// Returns the nanoseconds of such a text or of a Go duration, and nullopt for any other text.
[[nodiscard]] std::optional<std::int64_t> retention_in(std::string_view text);

// Returns one finding for one or more causes that differ only in their tenants. `chart_or_kind`
// names the Helm chart, or the kind of tempo-operator's resource, that generates Tempo's files. It
// lets the hint name the key that the user edits, and may be empty.
[[nodiscard]] Diagnostic describe_loss(std::span<const LossCause> causes,
                                       std::string_view chart_or_kind);

// Returns such a finding without the values and names that the causes mark as hidden. Those come
// from a ConfigMap that the webhook fetched, and that the user may have no right to read.
[[nodiscard]] Diagnostic describe_hidden_loss(std::span<const LossCause> causes,
                                              std::string_view chart_or_kind,
                                              std::string_view namespace_name);

// Returns such a finding for a retention that is in a Secret: it names no tenant and no duration.
[[nodiscard]] Diagnostic describe_secret_retention(const LossCause& cause);

}  // namespace tempo_admission::policy
