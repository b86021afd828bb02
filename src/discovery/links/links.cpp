// Which installations an address names, and which rings may meet.
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include "discovery/installations/found.hpp"
#include "discovery/text/trees.hpp"

namespace tempo_admission::discovery {
namespace {

// Those around the key in the order, so that the work does not grow with the repository.
template <class Item>
auto around(const std::multimap<std::string, Item>& all, const std::string& key) {
  constexpr int neighbours = 32;  // on each side
  const auto at = all.lower_bound(key);
  return std::ranges::subrange(std::ranges::prev(at, neighbours, all.begin()),
                               std::ranges::next(at, neighbours, all.end()));
}

// Whether their paths part where people tell clusters apart: "clusters/a" and "clusters/b".
bool are_of_two_clusters(std::string_view a, std::string_view b) {
  constexpr std::string_view lists = "clusters cluster envs env environments overlays examples";
  constexpr std::string_view stages = "dev development test stage staging prod production";
  const auto first = split(directory_of(a), '/');
  const auto second = split(directory_of(b), '/');
  const auto [one, other] = std::ranges::mismatch(first, second);
  if (one == first.end() || other == second.end()) return false;
  return (one != first.begin() && is_listed(one[-1], lists)) ||
         (is_listed(*one, stages) && is_listed(*other, stages));
}

bool names_service(const Mention& mention, const Door& door) {
  const std::string& space = mention.place.namespace_name;
  return door.name == mention.name && door.kind != Door::Kind::compose &&
         (space == door.namespace_name || space.empty() ||
          (door.namespace_name.empty() && !mention.may_be_outside));
}

bool is_in_project(const Mention& mention, const Door& door,
                   const std::set<std::string>& projects) {
  return door.name == mention.name && door.kind == Door::Kind::compose &&
         projects.contains(std::string(directory_of(door.place.file)));
}

class Linker {
 public:
  Linker(Repository& repository, std::vector<Found>& found) {
    for (const FileFacts& facts : repository.facts)
      if (facts.is_compose) add_project(facts.file, repository.documents);
    Documents documents;  // forgotten after the installations of each file
    std::string file;
    for (Found& one : found) {
      if (std::exchange(file, one.declared.file) != one.declared.file)
        documents = repository.documents.without_files();
      add(one, documents);
    }
  }

  void add(Found& found, Documents& documents) {
    for (Mention& own : describe_doors(found, documents)) {
      Link link{own, found.doors};
      std::erase_if(link.doors, [&](const Door& door) { return !names_service(own, door); });
      if (own.use == Use::ring)
        rings_.emplace(found.installation.place.file, Ring{own, found.installation.place});
      else if (!link.doors.empty())
        links_.push_back(std::move(link));
    }
    for (const Door& door : found.doors) doors_.emplace(door.name + ' ' + door.place.file, &door);
  }

  // The nearest doors count. A file that Compose mounts reaches only the services of that project.
  void add(const Mention& mention) {
    const std::string& file = mention.place.file;
    const auto projects = mention.is_in_cluster ? std::set<std::string>() : projects_of(file);
    if (mention.use == Use::ring && projects.empty()) rings_.emplace(file, Ring{mention});
    has_ring_flag_ |= mention.use == Use::ring_flag;
    if (mention.use >= Use::ring) return;
    std::map<std::tuple<std::size_t, bool, bool>, std::vector<Door>> by_closeness;
    for (const auto& [key, door] : around(doors_, mention.name + ' ' + file)) {
      const std::string& home = door->place.file;
      if (projects.empty() ? names_service(mention, *door) && !are_of_two_clusters(file, home)
                           : is_in_project(mention, *door, projects))
        by_closeness[{closeness(home, file), home == file, door->is_known}].push_back(*door);
    }
    if (!by_closeness.empty()) links_.push_back({mention, by_closeness.rbegin()->second});
  }

  // Tempos that join the same name are one ring, or the same one in several clusters.
  std::vector<Link> links() && {
    for (const auto& [file, ring] : rings_) {
      if (has_ring_flag_ || !ring.tempo) continue;
      for (const auto& [home, other] : around(rings_, file)) {
        if (are_of_two_clusters(file, home) || (other.tempo && !is_second(ring, other))) continue;
        links_.push_back(
            {ring.mention,
             {{.name = other.mention.place.text(), .place = *ring.tempo, .is_known = true}}});
        break;
      }
    }
    return std::move(links_);
  }

 private:
  struct Ring {
    Mention mention;
    std::optional<Place> tempo = {};  // nullopt: it is Loki's or Mimir's
  };

  static bool is_second(const Ring& a, const Ring& b) {
    const auto& [one, other] = std::tie(a.tempo->namespace_name, b.tempo->namespace_name);
    return a.mention.name != b.mention.name || (one != other && !one.empty() && !other.empty() &&
                                                are_on_one_path(a.tempo->file, b.tempo->file));
  }

  void add_project(const std::string& file, Documents& documents) {
    const std::string directory(directory_of(file));
    const auto mount = [&](const std::string& path) {
      if (!path.empty()) mounted_[shortest_path(directory + path)].insert(directory);
    };
    mount(std::string(name_of(file)));
    const Value& project = documents.top_of(file);
    for (const Member& config : members_at(project, "configs"))
      mount(text_at(config.value, "file"));
    for (const Member& service : members_at(project, "services"))
      for (const Value& volume : items_at(service.value, "volumes"))
        if (const auto text = text_or(volume, "source", text_at(volume, "")); text.starts_with('.'))
          mount(text.substr(0, text.find(':')));
  }

  // The directories of the Compose files that mount the file.
  [[nodiscard]] std::set<std::string> projects_of(std::string_view file) const {
    for (; !file.empty(); file = parent_of(file))
      if (const auto found = mounted_.find(shortest_path(file)); found != mounted_.end())
        return found->second;
    return {};
  }

  std::map<std::string, std::set<std::string>> mounted_;
  std::multimap<std::string, const Door*> doors_;  // by "NAME FILE"
  std::multimap<std::string, Ring> rings_;         // by file
  bool has_ring_flag_ = false;
  std::vector<Link> links_;
};

}  // namespace

void conclude(std::vector<Found> found, const Scopes& scopes, Repository& repository,
              Survey& result) {
  finish(found, repository, result.unread);
  std::set<std::string> replaced;  // files with a text for which an overlay has another
  scopes.for_each(&Declarations::stores, [&](const Store& store, const Scope&) {
    for (const Entry& entry : store.entries)
      if (entry.is_replaced) replaced.insert({entry.place.file, repository.source_of(entry)});
  });
  Linker linker(repository, found);
  for (const FileFacts& facts : repository.facts)
    for (const Mention& mention : facts.mentions)
      if (!replaced.contains(facts.file)) linker.add(mention);
  result.links = std::move(linker).links();
  for (Found& one : found) result.installations.push_back(std::move(one.installation));
}

}  // namespace tempo_admission::discovery
