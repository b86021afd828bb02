#include "discovery/object.hpp"

#include <utility>

#include "discovery/trees.hpp"

namespace tempo_admission::discovery {
namespace {

void add_objects(const Value& tree, const Address& address, const Documents& documents,
                 std::vector<Object>& objects) {
  auto kind = text_at(tree, "kind");
  if (kind.ends_with("List") && find_member(tree, "items") != nullptr) {
    std::size_t number = 0;
    for (const Value& item : items_at(tree, "items"))
      add_objects(item, address.below("items").below(std::to_string(number++)), documents, objects);
    return;
  }
  Place place{address.file, documents.place(tree).line, text_at(tree, "metadata.namespace")};
  objects.push_back({.tree = &tree,
                     .address = address,
                     .origin = {std::move(place)},
                     .kind = std::move(kind),
                     .name = text_at(tree, "metadata.name"),
                     .first_namespace = text_at(tree, "metadata.namespace"),
                     .manifests = {{&tree, address}}});
}

}  // namespace

std::vector<Object> objects_of(const std::string& file, Documents& documents) {
  std::vector<Object> objects;
  const Documents::Parsed& parsed = documents.parsed(file);
  for (std::size_t number = 0; parsed && number < parsed->size(); ++number)
    add_objects((*parsed)[number], {file, number}, documents, objects);
  return objects;
}

std::string release_label_of(const Value& object) {
  const auto name = label_at(object, "app.kubernetes.io/name");
  const auto instance = label_at(object, "app.kubernetes.io/instance");
  return name.empty() || instance.empty() ? "" : name + '/' + instance;
}

}  // namespace tempo_admission::discovery
