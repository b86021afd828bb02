#include "app/scan/recent_writes.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "app/cluster_access.hpp"
#include "app/command.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/refusal_event_fields.hpp"
#include "app/report/cluster_report.hpp"
#include "app/scan/cluster_scan.hpp"
#include "app/serve/refusals.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::app {
namespace {

bool is_refusal_event(const kube::Object& event) {
  return event.json()["source"]["component"].string() == refusal_event::component &&
         is_one_of(event.json()["reason"].string_or_empty(),
                   {refusal_event::refused, refusal_event::would_refuse});
}

// Returns a group for each violation that the Event lists. Anyone can forge such an Event, so the
// length of names and the number of violations are capped, as the webhook itself caps them.
std::set<RecentRefusedWrites::Group> parse_violations_in_event(const kube::Object& event) {
  const kube::JsonValue object = event.json()["involvedObject"];
  RecentRefusedWrites::Group group;
  group.namespace_name = event.namespace_name();
  group.kind = sanitize_name(object["kind"].string_or_empty());
  group.name = sanitize_name(object["name"].string_or_empty());
  group.user = sanitize_name(event.annotations().find(refusal_event::user_annotation).value_or(""));
  group.reason = event.json()["reason"].string_or_empty();

  const std::string_view violations =
      event.annotations().find(refusal_event::violations_annotation).value_or("[]");
  kube::JsonReader reader;
  std::set<RecentRefusedWrites::Group> groups;
  for (const auto& [i, violation] : reader.read({violations}).value_or(kube::JsonValue())) {
    group.tenant = sanitize_name(violation["tenant"].string_or_empty());
    group.code = sanitize_name(violation["code"].string_or_empty());
    groups.insert(group);
    if (groups.size() == refusal_event::max_violations) break;
  }
  if (groups.empty()) groups.insert(std::move(group));
  return groups;
}

void count_event(const kube::Object& event, RecentRefusedWrites& writes) {
  const auto time = parse_rfc3339(event.json()["lastTimestamp"].string_or_empty());
  if (!time || !is_refusal_event(event)) return;
  writes.oldest = std::min(writes.oldest.value_or(*time), *time);
  for (const RecentRefusedWrites::Group& group : parse_violations_in_event(event)) {
    RecentRefusedWrites::EventCount& tally = writes.groups[group];
    ++tally.events;
    tally.last = std::max(tally.last, *time);
  }
}

}  // namespace

RecentRefusedWrites list_recent_refused_writes(client::ApiServer& api, const ScanCommand& command,
                                               const WebhookState& webhook) {
  constexpr check::StoredKind events{"", "Event", "events"};
  const std::string query =
      "?fieldSelector=" +
      client::percent_encoded("source=" + std::string(refusal_event::component));
  const client::Deadline deadline = client::Deadline::clock::now() + command.timeout;
  RecentRefusedWrites writes;
  kube::JsonReader reader;
  std::set<std::string> seen_uids;  // A paginated list that restarts returns some Events twice.
  const auto visit = [&](std::string_view json) -> Result<void> {
    const kube::Object event(reader.read({json}).value_or(kube::JsonValue()));
    if (seen_uids.emplace(event.metadata()["uid"].string_or_empty()).second)
      count_event(event, writes);
    return {};
  };
  for (const std::string& name : scanned_namespaces(command)) {
    const auto last_response = api.list(collection_path(events, name) + query, visit, deadline);
    if (!last_response || !last_response->is_success())
      writes.why_unknown = describe_list_failure(events, last_response, deadline);
  }
  if (writes.groups.empty() && writes.why_unknown.empty() && !webhook.records_events)
    writes.why_unknown = "the webhook records no Events; set the chart's events.enabled";
  return writes;
}

}  // namespace tempo_admission::app
