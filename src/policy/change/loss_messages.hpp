// These functions word the findings about a change that loses stored traces, such as "the
// retention of tenant 'shop' would fall from 30d to 14d". A LossCause is one way in which the
// change loses traces, and points to the old and the new value of a setting.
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

// A user confirms an intended loss with a suppression in the policy. Its field `newValue` names the
// result of the change. The results of both functions below are accepted there.

// Returns the new value of the cause's setting, such as "14d". A string such as a bucket's name may
// come from a credential, so it becomes a digest such as "storage-123456".
[[nodiscard]] std::string new_value_of_setting(const LossCause& cause);

// Returns the `newValue` that the finding suggests to the user. This is new_value_of_setting(),
// unless the storage moves. A move may change the bucket, prefix and endpoint at once, and a digest
// of the bucket alone would permit any prefix. So a move gets one digest of the whole new place,
// such as "place-123456".
[[nodiscard]] std::string suggested_new_value(const LossCause& cause);

// Returns a text such as "14d", "unlimited" or "unknown".
[[nodiscard]] std::string format_retention(const Setting& retention);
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
