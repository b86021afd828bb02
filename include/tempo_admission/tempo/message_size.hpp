// The settings of tempo.yaml that bound the size of a trace on its way to a reader. Pure.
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

// `size_of` returns the number in such a field, or nullopt. Tempo's default limit is never
// reported.
[[nodiscard]] std::optional<Diagnostic> check_message_sizes(std::int64_t trace_bytes,
                                                            const auto& size_of) {
  if (trace_bytes <= default_trace_bytes) return std::nullopt;
  Diagnostic what =
      diagnostic(code::config_message_size, {},
                 "a trace of " + std::to_string(trace_bytes) +
                     " bytes is accepted, but is above the gRPC message size and cannot be read");
  std::vector<std::string> quoted;
  for (const std::string_view field :
       {"server.grpc_server_max_recv_msg_size", "server.grpc_server_max_send_msg_size",
        "querier.frontend_worker.grpc_client_config.max_send_msg_size"})
    if (size_of(field).value_or(trace_bytes) < trace_bytes)
      quoted.push_back(in_quotes(what.hint_paths.emplace_back(field)));
  if (quoted.empty()) return std::nullopt;
  what.hint = "raise " + joined(quoted) + " above that limit";
  return what;
}

}  // namespace tempo_admission::tempo
