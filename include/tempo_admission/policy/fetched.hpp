// Some reviews need more than the object in the request. For example, a Deployment is checked with
// the ConfigMaps that it mounts. The webhook fetches such ConfigMaps from the API server, and hands
// them to the rules in these types.
#pragma once

#include <functional>
#include <map>
#include <string>

namespace tempo_admission::policy {

// Holds one ConfigMap, or the reason why it could not be fetched.
struct FetchedConfigMap {
  // The whole ConfigMap, or "" after a failure. The webhook's response must never quote it, because
  // any pod can call the webhook, even without the right to read this ConfigMap.
  std::string json = {};
  // After a failure, this gives the reason as the end of a sentence, such as "it does not exist".
  std::string failure = {};
  bool is_absent = false;     // The fetch failed because the ConfigMap does not exist.
  bool is_too_large = false;  // The fetch failed because of a limit on size.
};

// Holds all ConfigMaps that were fetched for one review.
struct Fetched {
  bool may_read_config_maps = false;
  // The keys are the names of ConfigMaps in the namespace of the request.
  std::map<std::string, FetchedConfigMap, std::less<>> config_maps = {};
};

inline const Fetched nothing_fetched;

}  // namespace tempo_admission::policy
