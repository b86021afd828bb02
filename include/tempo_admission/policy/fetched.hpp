// These types hold the stored ConfigMaps that the review of a write may use beside its own object.
// They know nothing of how those are read from the API server.
#pragma once

#include <functional>
#include <map>
#include <string>

namespace tempo_admission::policy {

// Any pod can send a review to the webhook, even one that has no right to read this ConfigMap. An
// answer must therefore quote nothing of `json`.
struct FetchedConfigMap {
  std::string json = {};     // This is empty if the ConfigMap could not be read.
  std::string failure = {};  // This says why not, as the end of a sentence: "it does not exist".
  bool is_absent = false;    // The API server has said that there is none.
  bool is_too_large = false;
};

struct Fetched {
  bool is_allowed = false;  // The webhook may read ConfigMaps at all.
  // The keys are the names of ConfigMaps in the namespace of the request.
  std::map<std::string, FetchedConfigMap, std::less<>> config_maps = {};
};

inline const Fetched nothing_fetched;

}  // namespace tempo_admission::policy
