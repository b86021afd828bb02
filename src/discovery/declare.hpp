// Hands an object to the reader for its kind.
#pragma once

#include "discovery/references.hpp"
#include "discovery/stores.hpp"
#include "discovery/trees.hpp"
#include "discovery/workloads.hpp"
#include "tempo_admission/helm/operator_files.hpp"

namespace tempo_admission::discovery {

// Adds what the object says about releases, their values and containers.
inline void declare(const Object& object, Documents& documents, Declarations& declared) {
  if (object.kind == "ConfigMap" || object.kind == "Secret")
    return declared.stores.push_back(store_of(object, documents));
  if (object.kind == "Service") return declared.services.push_back(service_of(object));
  if (helm::is_for_operator(*object.tree))
    return declared.resources.push_back({.place = object.origin.place,
                                         .tool = Tool::tempo_operator,
                                         .name = object.name,
                                         .gaps = object.origin.gaps,
                                         .build = object.origin.build});
  append(declared.containers, containers_in(object));
  add_references(object, documents, declared);
}

}  // namespace tempo_admission::discovery
