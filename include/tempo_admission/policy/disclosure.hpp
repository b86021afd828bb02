// Decides what a finding may show. No reader may see a credential, and some readers may not see the
// file that a finding is about. A finding for such a reader is built from the members that are
// allowed, so whatever else a rule has put into it stays behind.
#pragma once

#include <span>
#include <string_view>
#include <tuple>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/member_contents.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission {

template <>
inline constexpr auto members_of<policy::LossDetails> = std::tuple{
    Member{&policy::LossDetails::confirmation, Content::snippet},
    Member{&policy::LossDetails::owners_entry, Content::snippet},
    Member{&policy::LossDetails::expired_confirmations, Content::fact},
    Member{&policy::LossDetails::losing_tenants, Content::message},
};

template <>
inline constexpr auto members_of<policy::AnnotationDetails> = std::tuple{
    Member{&policy::AnnotationDetails::missing, Content::snippet},
    Member{&policy::AnnotationDetails::update, Content::snippet},
    Member{&policy::AnnotationDetails::keys_to_remove, Content::fact},
};

template <>
inline constexpr auto members_of<policy::Finding> = std::tuple{
    Member{&policy::Finding::rule, Content::fact},
    Member{&policy::Finding::mode, Content::fact},
    Member{&policy::Finding::key, Content::fact},
    Member{&policy::Finding::what, Content::members},
    Member{&policy::Finding::evidence, Content::fact},
    Member{&policy::Finding::omitted, Content::fact},
    Member{&policy::Finding::step, Content::fact},
    Member{&policy::Finding::broken_limit, Content::fact},
    Member{&policy::Finding::rule_to_add, Content::fact},
    Member{&policy::Finding::excuse, Content::fact},
    Member{&policy::Finding::reason_of_rule, Content::reason},
    Member{&policy::Finding::loss, Content::members},
    Member{&policy::Finding::annotation, Content::members},
};

namespace policy {

// Removes credentials from all that a denial, a warning, the audit record, the log or a report may
// repeat.
void redact_credentials(Finding& finding);
void redact_credentials(std::span<Finding> findings);

// Leaves only the scheme and the host of each URL that the diagnostic quotes from a file. Returns
// whether anything has changed.
bool redact_quoted_urls(Diagnostic& diagnostic);

// For a file in a Secret. The code's meaning replaces the message. The position stays, and so do
// those names in the path that are Tempo's.
[[nodiscard]] Finding hidden_for_secret(const Finding& finding);

// For a finding about a preflight copy that may quote the fetched ConfigMap `original`.
[[nodiscard]] Finding hidden_for_original(const Finding& finding, std::string_view original);

// For a warning about both of Tempo's files, if tempo.yaml was fetched from another ConfigMap. The
// place stays, because it is in the overrides. The hint may be empty.
[[nodiscard]] Diagnostic hidden_for_fetched_config(const Diagnostic& warning);

// The same if the overrides were fetched. A tenant in `config_map` is identified only by its line.
[[nodiscard]] Diagnostic hidden_for_fetched_overrides(const Diagnostic& warning,
                                                      std::string_view config_map);

// For a finding about the defaults in tempo.yaml, if the user writes only the overrides.
[[nodiscard]] Finding hidden_for_writer_of_overrides(const Finding& finding);

}  // namespace policy
}  // namespace tempo_admission
