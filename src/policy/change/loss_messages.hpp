// These functions format the findings about a change that loses stored traces, such as "the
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

// A user confirms an intended loss with a suppression in the policy, whose field `newValue` holds
// the result of the change. That field accepts the result of either of the next two functions.

// Returns the new value of the cause's setting, such as "14d". A string such as a bucket's name may
// come from a credential, so it becomes a digest such as "storage-123456".
[[nodiscard]] std::string format_new_value_of_setting(const LossCause& cause);

// Returns the `newValue` that the finding suggests to the user. This is usually
// format_new_value_of_setting(). If the storage moves, it is one digest of the new bucket, prefix
// and endpoint, such as "place-123456", because a digest of the bucket alone would permit any
// prefix.
[[nodiscard]] std::string new_value_for_confirmation(const LossCause& cause);

// Returns that digest of the new location, or "" if the cause has none.
[[nodiscard]] std::string format_new_storage_location(const LossCause& cause);

// Returns a string such as "14d", "unlimited" or "unknown".
[[nodiscard]] std::string format_retention(const Setting& retention);
// Parses a retention such as "14d", "336h" or "unlimited" into nanoseconds. Returns nullopt if the
// string is not a valid retention.
[[nodiscard]] std::optional<std::int64_t> retention_in(std::string_view text);

// Returns one finding for one or more causes that differ only in their tenants. `chart_or_kind` is
// the Helm chart, or the kind of tempo-operator resource, that generates Tempo's files. It lets the
// hint mention the key that the user edits, and may be empty.
[[nodiscard]] Diagnostic describe_loss(std::span<const LossCause> causes,
                                       std::string_view chart_or_kind);

// Like describe_loss(), but omits the values and names that the causes mark as hidden. They come
// from a ConfigMap that the webhook fetched, and that the user may have no right to read.
[[nodiscard]] Diagnostic describe_loss_with_redactions(std::span<const LossCause> causes,
                                                       std::string_view chart_or_kind,
                                                       std::string_view namespace_name);

// Says that the change removes tenants which only the fetched ConfigMap has, and how to see which.
[[nodiscard]] Diagnostic describe_removal_of_fetched_entries(const LossCause& cause,
                                                             std::string_view namespace_name);

// Like describe_loss(), but for a retention that is in a Secret. Shows no tenant and no duration.
[[nodiscard]] Diagnostic describe_retention_loss_in_secret(const LossCause& cause);

}  // namespace tempo_admission::policy
