// Source: the Compose specification on interpolation, merging and `extends`. tests/e2e compares the
// results with Compose.
#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "discovery/text/file_names.hpp"
#include "discovery/text/object.hpp"
#include "discovery/text/repository.hpp"
#include "discovery/text/shell.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "discovery/tools/commands.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr std::string_view keys_of_service =
    "image build command entrypoint volumes configs ports working_dir extends annotations attach "
    "cap_add cap_drop cgroup container_name cpus cpu_shares cpuset depends_on deploy develop dns "
    "dns_search domainname env_file environment expose external_links extra_hosts group_add "
    "healthcheck hostname init ipc labels links logging mem_limit mem_reservation memswap_limit "
    "mem_swappiness network_mode networks oom_kill_disable oom_score_adj pid pids_limit platform "
    "privileged profiles pull_policy read_only restart runtime scale secrets security_opt shm_size "
    "stdin_open stop_grace_period stop_signal sysctls tmpfs tty ulimits user userns_mode";
constexpr int max_extends = 16;

// Defines the variables of the lines "NAME=VALUE", and returns their fingerprints.
helm::Environment read_env_file(std::string_view text, Variables& variables) {
  helm::Environment environment;
  while (!text.empty()) {
    auto line = without_blanks_around(take_line(text));
    if (line.starts_with("export ")) line.remove_prefix(line.find(' '));
    const auto equals = line.find_first_of("=:");
    if (line.starts_with('#') || equals == line.npos) continue;
    auto value = without_blanks_around(line.substr(equals + 1));
    const char quote = value.find_first_of("\"'") == 0 ? value.front() : '\0';
    value = quote ? value.substr(1, value.find(quote, 1) - 1)
                  : without_blanks_around(value.substr(0, value.find(" #")));
    auto [result, unknown] =
        quote == '\'' ? Expanded{std::string(value)} : expand(value, variables);
    const std::string name(without_blanks_around(line.substr(0, equals)));
    environment[name] = helm::fingerprint_of(result);
    variables.defined[name] = unknown.empty() ? std::optional(std::move(result)) : std::nullopt;
  }
  return environment;
}

// `text` is that of the project's .env file.
Variables variables_of_project(std::string_view text) {
  Variables variables{
      .has_braces = true, .has_bare_names = true, .unset = Variables::Unset::default_or_unknown};
  variables.defined["PWD"] = ".";
  read_env_file(text, variables);
  return variables;
}

// Compose splits a string as a shell would, but runs none.
std::vector<std::string> words_in(const std::string& text) {
  std::vector<std::string> words;
  for (const ShellCommand& command : parse_shell_commands(text)) append(words, command.words);
  return words;
}

// A service, after the definitions that were merged so far.
struct ComposeService {
  std::string image = {};
  std::string dockerfile = {};  // as a path, which need not lead to a file
  std::string context = {};
  std::string directory = {};
  std::string user = {};
  std::vector<std::string> health_check = {};  // empty: none
  Place health_check_place = {};
  std::optional<std::vector<std::string>> entrypoint = {};
  std::optional<std::vector<std::string>> command = {};
  std::map<std::string, Mount> mounts = {};             // by path
  std::map<std::string, FileSystem> file_systems = {};  // by path
  std::vector<std::string> secret_paths = {};
  std::vector<ExposedPort> ports = {};
  std::vector<Gap> gaps = {};
  helm::Environment environment = {};
  helm::Environment of_env_files = {};  // `environment` wins over these

  void mount(const std::string& path, const std::string& from, const std::string& source) {
    const bool is_here = !source.empty() && source.find_first_of("/~$") != 0;
    mounts[normalize_path(path)] = {path, is_here ? "" : "Volume/", is_here ? from + source : ""};
  }

  void set_access(const std::string& path, bool is_read_only) {
    file_systems[path] = {
        .path = path,
        .access = is_read_only ? FileSystem::Access::read_only : FileSystem::Access::writable};
  }
};

void add_instruction(const std::string& verb, const std::vector<std::string>& words,
                     Variables& arguments, ComposeService& stage) {
  const auto equals = words[0].find('=');
  if (verb == "arg" && equals != std::string::npos)
    arguments.defined[words[0].substr(0, equals)] = words[0].substr(equals + 1);
  if (verb == "from") stage = {.image = words[0], .context = stage.context};
  if (verb == "cmd" || verb == "entrypoint")
    (verb == "cmd" ? stage.command : stage.entrypoint) = words;
  if (verb != "copy" || words.size() < 2) return;
  const std::string& source = words.end()[-2];
  stage.mount(words.back() + (words.back().ends_with('/') ? std::string(name_of(source)) : ""),
              stage.context, source);
}

// "FROM", "COPY", "CMD" and "ENTRYPOINT" of the last stage, where the service says nothing else.
void add_dockerfile(std::string_view text, ComposeService& service) {
  Variables arguments{
      .has_braces = true, .has_bare_names = true, .unset = Variables::Unset::default_or_unknown};
  ComposeService stage{.context = service.context};
  for (auto& [words, line] : parse_shell_commands(text)) {
    const auto verb = lower_case(words[0]);
    words.erase(words.begin());
    if (verb == "from") std::erase_if(words, [](auto& word) { return word.starts_with("--"); });
    for (std::string& word : words)
      word = expand(without_blanks_around(word, "[],"), arguments).text;
    std::erase(words, "");
    if (!words.empty()) add_instruction(verb, words, arguments, stage);
  }
  service.image = stage.image;
  if (!service.command && !service.entrypoint) service.command = stage.command;
  if (!service.entrypoint) service.entrypoint = stage.entrypoint;
  service.mounts.merge(stage.mounts);
}

class Project {
 public:
  // A later file overrides the earlier ones.
  Project(std::vector<std::string> files, Repository& repository, std::set<std::string>& extended)
      : files_(std::move(files)),
        directory_(directory_of(files_.front())),
        repository_(repository),
        documents_(repository.documents),
        extended_(extended),
        variables_(variables_of_project(
            documents_.text(repository.find_first_file(directory_, {".env"})).value_or(""))) {}

  // `declared` is one of its services in one of its files.
  std::optional<Container> container(const Member& declared) {
    ComposeService service;
    for (const std::string& file : files_) merge(file, declared.key, directory_, service, 0);
    const auto dockerfile = repository_.names.from(service.context + service.dockerfile, "");
    if (!service.dockerfile.empty())
      add_dockerfile(documents_.text(dockerfile).value_or(""), service);
    const Place place = documents_.place(declared);
    read_.insert(dockerfile);
    Container container{.tool = Tool::compose,
                        .origin = {.place = place,
                                   .gaps = std::move(service.gaps),
                                   .build = std::make_shared<BuildRecipe>(
                                       BuildRecipe{Renderer::compose, files_, read_})},
                        .name = declared.key,
                        .reader = {place}};
    auto words = service.entrypoint.value_or(std::vector<std::string>());
    if (service.command) append(words, *service.command);
    if (!service.dockerfile.empty() && service.image.empty())
      container.origin.gaps.push_back(unfollowed_key_gap(place, "build"));
    if (!set_image_and_command(container, declared.key, service.image, std::move(words))) return {};
    TempoContainer& process = container.reader.process;
    process.name = "the service " + in_quotes(declared.key);
    process.ports = std::move(service.ports);
    process.directory = service.directory;
    process.has_own_image = process.has_own_image || !service.dockerfile.empty();
    process.has_released_image = process.has_released_image && !process.has_own_image;
    process.user = service.user;
    if (!service.health_check.empty()) {
      process.probes = {{"healthcheck", service.health_check}};
      container.reader.probe_places.emplace("healthcheck", service.health_check_place);
    }
    process.environment = std::move(service.environment);
    process.environment.merge(service.of_env_files);
    for (const auto& [path, one] : service.file_systems) process.file_systems.push_back(one);
    process.mount_paths = std::move(service.secret_paths);
    for (auto& [path, mount] : service.mounts) {
      process.mount_paths->push_back(mount.path);
      container.reader.mounts.push_back(std::move(mount));
    }
    return container;
  }

 private:
  [[nodiscard]] std::string text_of(const Value& value, std::string_view path) const {
    return expand(text_at(value, path), variables_).text;
  }

  // Paths in the definition are from the directory `from`.
  void merge(const std::string& file, const std::string& name, const std::string& from,
             ComposeService& service, int depth) {
    const Value* all = documents_.find({file, {}, {{"services"}}});
    if (!documents_.parsed(file))
      service.gaps.push_back({{file}, "is not valid YAML", GapKind::patch});
    const Value* written = all == nullptr ? nullptr : find_member(*all, name);
    if (written == nullptr) return;
    read_.insert(file);
    if (const Value* base = find_member(*written, "extends"))
      extend(*base, file, from, service, depth);
    add_gaps_for_unknown_keys(*written, keys_of_service, documents_, service.gaps);
    for (const Member& member : written->members) {
      if (is_one_of(member.value.source.tag(), {"!reset", "!override"}))
        service.gaps.push_back(unfollowed_key_gap(documents_.place(member),
                                                  member.value.source.tag(), GapKind::patch));
      merge_key(member, from, service);
      merge_file_systems(member, service);
      if (member.key == "environment") merge_environment(member.value, service);
      if (member.key == "env_file") merge_env_files(member.value, from, service);
    }
    for (const Value& config : items_at(*written, "configs")) add_config(config, service);
    for (const Value& secret : items_at(*written, "secrets")) {
      const auto target = text_of(secret, "target");
      service.secret_paths.push_back(target.starts_with('/') ? target : "/run/secrets");
    }
  }

  void extend(const Value& base, const std::string& file, const std::string& from,
              ComposeService& service, int depth) {
    const auto name = text_of(base, "service") + text_of(base, "");
    const auto path = text_of(base, "file");
    const auto other = path.empty() ? file : repository_.names.from(from, path);
    if (other.empty() || depth == max_extends)
      return service.gaps.push_back(unfollowed_key_gap(documents_.place(base), "extends"));
    if (other != file) extended_.insert(other + ':' + name);
    merge(other, name, other == file ? from : std::string(directory_of(other)), service, depth + 1);
  }

  // A command is one string, or a list of its words.
  [[nodiscard]] std::vector<std::string> words_of(const Value& command) const {
    auto words = words_in(text_of(command, ""));
    for (const Value& item : command.items) words.push_back(text_of(item, ""));
    return words;
  }

  // `build` is the path of the context, or a mapping that has it.
  void merge_build(const Value& build, const std::string& from, ComposeService& service) const {
    service.context = from + "./" + text_of(build, "context") + text_of(build, "") + '/';
    service.dockerfile = text_at_or(build, "dockerfile", "Dockerfile");
    add_gaps_for_unknown_keys(build, "context dockerfile", documents_, service.gaps);
  }

  // `test` is a script, or a list that starts with CMD, CMD-SHELL or NONE. Docker gives a script to
  // /bin/sh.
  void merge_health_check(const Member& member, ComposeService& service) const {
    const Value& check = member.value;
    std::vector<std::string> words;
    if (auto script = text_of(check, "test"); !script.empty()) words = {"CMD-SHELL", script};
    for (const Value& item : items_at(check, "test")) words.push_back(text_of(item, ""));
    if (text_of(check, "disable") == "true") words = {"NONE"};
    if (words.empty()) return;
    service.health_check.clear();
    service.health_check_place = documents_.place(member);
    if (words[0] == "CMD-SHELL") service.health_check = {"/bin/sh", "-c"};
    if (words[0].starts_with("CMD"))
      service.health_check.insert(service.health_check.end(), words.begin() + 1, words.end());
  }

  void merge_key(const Member& member, const std::string& from, ComposeService& service) const {
    const std::string& key = member.key;
    const Value& value = member.value;
    if (key == "image") service.image = text_of(value, "");
    if (key == "working_dir") service.directory = text_of(value, "");
    if (key == "user") service.user = text_of(value, "");
    if (key == "healthcheck") merge_health_check(member, service);
    if (key == "command") service.command = words_of(value);
    if (key == "entrypoint") service.entrypoint = words_of(value);
    if (key == "build") merge_build(value, from, service);
    if (key == "volumes")
      for (const Value& volume : value.items) add_volume(volume, from, service);
    if (key == "ports")
      for (const Value& port : value.items) add_port(port, service);
  }

  // `environment` is a mapping, or a list of "NAME=VALUE". A name without a value gets that of the
  // project's variable.
  void merge_environment(const Value& written, ComposeService& service) const {
    const auto passed_on = [this](const std::string& name) {
      return expand("${" + name + '}', variables_).text;
    };
    for (const Member& one : written.members)
      service.environment[one.key] =
          helm::fingerprint_of(is_null(one.value) ? passed_on(one.key) : text_of(one.value, ""));
    for (const Value& item : written.items) {
      const auto text = text_of(item, "");
      const auto name = text.substr(0, text.find('='));
      service.environment[name] =
          helm::fingerprint_of(name == text ? passed_on(name) : text.substr(name.size() + 1));
    }
  }

  // `env_file` is a path, or a list of paths and of mappings that have one. A later file wins.
  void merge_env_files(const Value& written, const std::string& from,
                       ComposeService& service) const {
    const bool is_one = written.kind == NodeKind::scalar;
    Variables variables = variables_;
    for (const Value& item : is_one ? std::span(&written, 1) : std::span(written.items)) {
      const auto path = text_of(item, "path") + text_of(item, "");
      const auto text = documents_.text(repository_.names.from(from, path));
      if (!text) service.of_env_files[helm::any_variable] += normalize_path(path) + '\n';
      for (auto& [name, value] : read_env_file(text.value_or(""), variables))
        service.of_env_files[name] = std::move(value);
    }
  }

  // `tmpfs` is "PATH:OPTIONS", or a list of them.
  void merge_file_systems(const Member& member, ComposeService& service) const {
    const auto text = text_of(member.value, "");
    if (member.key == "read_only") service.set_access("/", text == "true");
    if (member.key != "tmpfs") return;
    for (const Value& one : text.empty() ? member.value.items : std::span(&member.value, 1)) {
      const auto mount = text_of(one, "");
      service.set_access(mount.substr(0, mount.find(':')), false);
    }
  }

  // A volume is "SOURCE:TARGET:MODE" or a mapping. A source without a dot names a volume.
  void add_volume(const Value& volume, const std::string& from, ComposeService& service) const {
    const auto text = text_of(volume, "");
    const auto parts = split(text, ':');
    const auto source = parts.size() > 1 ? std::string(parts[0]) : text_of(volume, "source");
    const bool is_path = source.starts_with('.') || text_at(volume, "type") == "bind";
    const auto target =
        parts.empty() ? text_of(volume, "target") : std::string(parts[parts.size() > 1]);
    service.mount(target, from, is_path ? source : "");
    service.set_access(target, parts.size() > 2 ? is_one_of("ro", split(parts[2], ','))
                                                : text_of(volume, "read_only") == "true");
    service.file_systems[target].volume = storage_named(source);
    const bool is_copied =
        text_at(volume, "type") != "tmpfs" && !mentions(volume, {"nocopy", "subpath"});
    if (is_copied && !is_path && is_plain_volume(source) && !may_be_prepared(source))
      service.file_systems[target].owner = FileSystem::Owner::as_in_image;
  }

  // Whether Docker makes it anew, with its own driver. An anonymous volume has no source.
  [[nodiscard]] bool is_plain_volume(const std::string& source) const {
    return !source.starts_with('.') && source.find_first_of("/~$") == std::string::npos &&
           std::ranges::none_of(files_, [&](const std::string& file) {
             const Value* defined = documents_.find({file, {}, {{"volumes"}, {source}}});
             return defined != nullptr && (has_any_path(*defined, {"external", "driver_opts"}) ||
                                           text_at_or(*defined, "driver", "local") != "local");
           });
  }

  // Any other program that can write to the volume may run chown, if only in a script.
  [[nodiscard]] bool may_be_prepared(const std::string& source) const {
    const auto is_written = [&](const Value& volume) {
      const auto text = text_of(volume, "");
      return text_at_or(volume, "source", text.substr(0, text.find(':'))) == source &&
             !text.ends_with(":ro") && text_of(volume, "read_only") != "true";
    };
    for (const std::string& file : files_)
      for (const Member& one : members_at(documents_.root_value_of(file), "services")) {
        const bool changes_owner = mentions(one.value, {"chown", "chmod"});
        const bool is_other =
            has_any_path(one.value, {"image", "build"}) && !mentions(one.value, {"config.file"});
        if (changes_owner && has_any_path(one.value, {"extends", "volumes_from"})) return true;
        if ((changes_owner || is_other) &&
            std::ranges::any_of(items_at(one.value, "volumes"), is_written))
          return true;
      }
    return false;
  }

  // As FileSystem::volume has it. Anonymous volumes and those in memory have no source.
  [[nodiscard]] std::string storage_named(const std::string& source) const {
    if (source.empty()) return {};
    if (source.starts_with('.') || source.find_first_of("/~") != std::string::npos) {
      const auto path = normalize_path(source);
      return "directory " + in_quotes(path.empty() ? "." : path);
    }
    std::string name = source;
    for (const std::string& file : files_) {
      const Value* defined = documents_.find({file, {}, {{"volumes"}, {source}}});
      if (defined == nullptr) continue;
      if (text_at(*defined, "driver_opts.type") == "tmpfs") return {};
      if (auto own = text_of(*defined, "name"); !own.empty()) name = std::move(own);
    }
    return "volume " + in_quotes(name);
  }

  // A port is a number, "HOST:CONTAINER/PROTOCOL" or a mapping. Of a range, the first one counts.
  void add_port(const Value& port, ComposeService& service) const {
    const auto text = text_of(port, "target") + text_of(port, "");
    const auto last = text.substr(text.rfind(':') + 1);
    if (const auto number = parse_index(last.substr(0, last.find_first_of("-/"))))
      service.ports.push_back({static_cast<std::int64_t>(*number), "a published port"});
  }

  void add_config(const Value& config, ComposeService& service) const {
    const auto name = text_at(config, "source") + text_at(config, "");
    std::string source;
    for (const std::string& file : files_)
      if (const Value* defined = documents_.find({file, {}, {{"configs"}, {name}}}))
        source = text_of(*defined, "file");
    const auto target = text_of(config, "target");
    service.mount(target.empty() ? '/' + name : target, directory_, source);
  }

  std::vector<std::string> files_;
  std::string directory_;
  Repository& repository_;
  Documents& documents_;
  std::set<std::string>& extended_;  // "FILE:SERVICE"
  Variables variables_;
  std::set<std::string> read_;  // the files that define the service
};

std::string main_file_beside(const std::string& file, const Repository& repository) {
  return repository.find_first_file(
      directory_of(file),
      {"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"});
}

// A file of another name that only changes a service of the main file is used with it: -f MAIN -f
// FILE. Otherwise it is a project of its own.
std::vector<std::string> files_of_project(const std::string& file, const Member& service,
                                          Repository& repository) {
  const auto main = main_file_beside(file, repository);
  const auto overrides = repository.find_first_file(
      directory_of(file), {"compose.override.yml", "compose.override.yaml",
                           "docker-compose.override.yml", "docker-compose.override.yaml"});
  if (main.empty()) return {file};
  if (file == main || file == overrides)
    return overrides.empty() ? std::vector{main} : std::vector{main, overrides};
  const auto has = [&](std::string_view key) { return find_member(service.value, key) != nullptr; };
  const bool is_whole =
      has("extends") || ((has("image") || has("build")) && has("volumes") && has("command"));
  const bool is_in_main = repository.documents.find({main, {}, {{"services"}, {service.key}}});
  return is_in_main && !is_whole ? std::vector{main, file} : std::vector{file};
}

// An included file is a project of its own, unless the including one has variables or files for it.
void note_includes(const std::string& file, Repository& repository,
                   std::vector<Container>& containers) {
  const auto here = directory_of(file);
  for (const Value& item : items_at(repository.documents.root_value_of(file), "include")) {
    // Looking a hidden file up makes the search read it.
    std::ignore = repository.names.from(here, text_at_or(item, "path", text_at(item, "")));
    for (const Value& path : items_at(item, "path"))
      std::ignore = repository.names.from(here, text_at(path, ""));
    const bool has_more =
        mentions(item, {"env_file", "project_directory"}) || !items_at(item, "path").empty();
    for (Container& container : containers) {
      const std::string& own = container.origin.place.file;
      const bool has_other_variables = directory_of(own) != here &&
                                       !repository.find_first_file(here, {".env"}).empty() &&
                                       has_any_word(*repository.documents.text(own), {"$"});
      if (!(has_more || has_other_variables) || !mentions(item, {name_of(own)})) continue;
      container.origin.gaps.push_back(
          unfollowed_key_gap(repository.documents.place(item), "include", GapKind::patch));
      container.origin.build =
          std::make_shared<BuildRecipe>(BuildRecipe{Renderer::compose, {file}});
    }
  }
}

}  // namespace

std::vector<Container> find_compose_containers(std::span<const std::string> files,
                                               Repository& repository) {
  std::vector<Container> containers;
  std::set<std::string> extended;
  std::set<std::string> done;
  for (const std::string& file : files) {
    for (const Member& service : members_at(repository.documents.root_value_of(file), "services")) {
      auto project = files_of_project(file, service, repository);
      if (!done.insert(joined(project) + ':' + service.key).second) continue;
      if (auto container = Project(std::move(project), repository, extended).container(service))
        containers.push_back(*std::move(container));
    }
  }
  for (const std::string& file : files) note_includes(file, repository, containers);
  std::erase_if(containers, [&](const Container& container) {
    const auto& file = container.origin.place.file;
    return extended.contains(file + ':' + container.name) &&
           file != main_file_beside(file, repository);
  });
  return containers;
}

}  // namespace tempo_admission::discovery
