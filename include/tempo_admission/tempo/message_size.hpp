// Checks that the gRPC message sizes in tempo.yaml allow the largest accepted trace to be read.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {

inline constexpr std::int64_t default_trace_bytes = 5'000'000;

// Returns a diagnostic if Tempo accepts traces that are too large for its gRPC messages.
// `trace_bytes` is the value of max_bytes_per_trace; it is reported only if it is above Tempo's
// default. `size_of` takes the path of a tempo.yaml field, and returns its number or nullopt.
[[nodiscard]] std::optional<Diagnostic> check_message_sizes(std::int64_t trace_bytes,
                                                            const auto& size_of) {
  if (trace_bytes <= default_trace_bytes) return std::nullopt;
  Diagnostic finding =
      diagnostic(code::config_message_size, {},
                 "a trace of " + std::to_string(trace_bytes) +
                     " bytes is accepted, but is above the gRPC message size and cannot be read");
  std::vector<std::string> quoted_fields;
  for (const std::string_view field :
       {"server.grpc_server_max_recv_msg_size", "server.grpc_server_max_send_msg_size",
        "querier.frontend_worker.grpc_client_config.max_send_msg_size"})
    if (size_of(field).value_or(trace_bytes) < trace_bytes)
      quoted_fields.push_back(in_quotes(finding.hint_paths.emplace_back(field)));
  if (quoted_fields.empty()) return std::nullopt;
  finding.hint = "raise " + joined(quoted_fields) + " above that limit";
  return finding;
}

}  // namespace tempo_admission::tempo
