// The readers behind the table of own types, by subject. Sources: grafana/dskit (flagext, log),
// prometheus/common (config, model), prometheus/prometheus (config, relabel, azuread),
// prometheus/sigv4, and what Tempo was seen to accept. They decode with go-yaml v2.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tempo/strict/types/type_reader.hpp"

namespace tempo_admission::tempo::own_types {

using TypeFault = std::optional<ValueFault>;

// Scalars that are decoded as a Go string and then parsed.
TypeFault read_byte_size(yaml::GoNode node, TenantRegexes&);              // flagext.Bytes
TypeFault read_encoding(yaml::GoNode node, TenantRegexes&);               // backend.Encoding
TypeFault read_label_name(yaml::GoNode node, TenantRegexes&);             // model.LabelName
TypeFault read_log_level(yaml::GoNode node, TenantRegexes&);              // log.Level
TypeFault read_prometheus_duration(yaml::GoNode node, TenantRegexes&);    // model.Duration
TypeFault read_relabel_action(yaml::GoNode node, TenantRegexes&);         // relabel.Action
TypeFault read_relabel_regex(yaml::GoNode node, TenantRegexes& regexes);  // relabel.Regexp
TypeFault read_secret(yaml::GoNode node, TenantRegexes&);  // config.Secret, flagext.Secret
TypeFault read_text(yaml::GoNode node, TenantRegexes&);    // flagext.StringSliceCSV
TypeFault read_time(yaml::GoNode node, TenantRegexes&);    // time.Time, which is not asked for null
TypeFault read_tls_version(yaml::GoNode node, TenantRegexes&);  // config.TLSVersion
TypeFault read_url(yaml::GoNode node, TenantRegexes&);          // config.URL, flagext.URLValue

// Lists and maps.
TypeFault read_label_names(yaml::GoNode node, TenantRegexes&);    // model.LabelNames
TypeFault read_texts(yaml::GoNode node, TenantRegexes&);          // listtomap.ListToMap
TypeFault read_text_or_texts(yaml::GoNode node, TenantRegexes&);  // flagext.StringSliceCSVMulti
TypeFault read_subprocessors(yaml::GoNode node,
                             TenantRegexes&);  // map[spanmetrics.Subprocessor]bool

// Blocks that validate what was decoded.
TypeFault check_azuread(yaml::GoNode node, TenantRegexes&);       // azuread.AzureADConfig
TypeFault check_oauth2(yaml::GoNode node, TenantRegexes&);        // config.OAuth2
TypeFault check_remote_write(yaml::GoNode node, TenantRegexes&);  // config.RemoteWriteConfig
TypeFault check_sigv4(yaml::GoNode node, TenantRegexes&);         // sigv4.SigV4Config
TypeFault check_tls(yaml::GoNode node, TenantRegexes&);           // config.TLSConfig

// The same types in older versions of their libraries.
TypeFault read_classic_label_name(yaml::GoNode node, TenantRegexes&);
TypeFault read_classic_label_names(yaml::GoNode node, TenantRegexes&);
TypeFault read_regex_with_python_groups(yaml::GoNode node, TenantRegexes& regexes);
TypeFault check_azuread_with_client_id(yaml::GoNode node, TenantRegexes&);
TypeFault check_remote_write_with_oauth2_secret(yaml::GoNode node, TenantRegexes&);
// relabel.Config, by what `target_label` may be.
TypeFault check_relabel_of_templates(yaml::GoNode node, TenantRegexes&);
TypeFault check_relabel_of_classic_names(yaml::GoNode node, TenantRegexes&);
TypeFault check_relabel_of_utf8_names(yaml::GoNode node, TenantRegexes&);

inline constexpr std::string_view classic_label_words =
    "a label name of letters, digits and '_' that does not start with a digit";

// "expected `wanted`, found 'text'".
TypeFault unexpected(yaml::GoNode node, std::string_view wanted, std::string hint);

}  // namespace tempo_admission::tempo::own_types
