#include "app/scan/cluster_writer.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/serve/api_writes.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {

std::optional<std::string> ClusterWriter::write(WriteTarget kind, const std::string& action,
                                                client::Request request) {
  if (has_given_up_) {
    counters_.count(kind, WriteResult::dropped);
    ++unlisted_failures_;
    return std::nullopt;
  }
  const bool needs_object = request.method != "POST";
  ApiResponse response = api_.send(std::move(request), deadline_);
  const bool was_deleted = needs_object && response && response->status == 404;
  if (was_deleted || is_namespace_terminating(response)) return std::nullopt;
  const WriteResult result = classify_write_response(response);
  if (result == WriteResult::written) {
    counters_.count(kind, result);
    return std::move(response->body);
  }
  has_given_up_ = !response || result == WriteResult::throttled;
  record_failure(kind, result, "cannot " + action + ": " + describe_api_failure(response));
  return std::nullopt;
}

void ClusterWriter::record_failure(WriteTarget kind, WriteResult result, std::string message) {
  constexpr std::size_t max_listed = 10;
  counters_.count(kind, result);
  if (failures_.size() < max_listed)
    failures_.push_back(std::move(message));
  else
    ++unlisted_failures_;
}

std::vector<std::string> ClusterWriter::failures() const {
  std::vector<std::string> messages = failures_;
  if (unlisted_failures_ > 0)
    messages.push_back("the next scan tries " + counted(unlisted_failures_, "more write") +
                       " again");
  return messages;
}

}  // namespace tempo_admission::app
