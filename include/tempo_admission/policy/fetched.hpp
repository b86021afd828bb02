// The stored ConfigMaps that a review may use beside its own object. Knows nothing of how they are
// read from the API server.
#pragma once

#include <functional>
#include <map>
#include <string>

namespace tempo_admission::policy {

// Any pod can send a review, so an answer quotes nothing of `json`.
struct FetchedConfigMap {
  std::string json = {};     // empty if it could not be read
  std::string failure = {};  // why not, as the end of a sentence: "it does not exist"
  bool is_absent = false;    // the API server has said that there is none
  bool is_too_large = false;
};

struct Fetched {
  bool is_allowed = false;  // the server may read ConfigMaps at all
  // By name. They are in the namespace of the request.
  std::map<std::string, FetchedConfigMap, std::less<>> config_maps = {};
};

inline const Fetched nothing_fetched;

}  // namespace tempo_admission::policy
