// A Kubernetes object, or another document, as it is written or as kustomize has changed it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "discovery/trees.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {

struct Object {
  // The object as it was first written, or one of its merge patches.
  struct Manifest {
    const yaml::Value* tree = nullptr;
    Address address;
    bool is_in_file = true;  // false: in a string
  };
  const yaml::Value* tree = nullptr;
  Address address = {};
  Origin origin = {};
  std::string kind = {};
  std::string name = {};  // without prefix and suffix
  std::string first_namespace = {};
  std::vector<Manifest> manifests = {};
  std::vector<Entry> generated = {};               // they win over the keys in `tree`
  std::map<std::string, std::string> labels = {};  // that kustomize adds
};

// The documents of a file, with the items of Lists in their place. None if it is not valid YAML.
[[nodiscard]] std::vector<Object> objects_of(const std::string& file, Documents& documents);

// "NAME/INSTANCE" of the labels app.kubernetes.io/name and instance; empty if one is missing.
[[nodiscard]] std::string release_label_of(const yaml::Value& object);

// Whether a patch of the objects that a chart renders may change what Tempo reads, or how.
[[nodiscard]] bool may_change_tempo(const Value& patch);

// The gap that a key or a flag leaves which is not understood.
[[nodiscard]] Gap unfollowed(Place place, std::string_view key, Lack lack = Lack::values);

// Adds a gap for each key of the mapping that is not among the `known` ones. A known key is "key",
// "key.inner" if only some keys below it are known, or "key=value" if only that value is.
void note_unknown_keys(const Value& mapping, std::string_view known, const Documents& documents,
                       std::vector<Gap>& gaps);

// Adds what the object says about releases, their values and containers.
void declare(const Object& object, Documents& documents, Declarations& declared);

}  // namespace tempo_admission::discovery
