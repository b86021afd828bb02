// Reads Compose services. Source: the Compose specification on interpolation, merging and
// `extends`. tests/e2e compares the results with the real Compose.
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
#include "tempo_admission/base/container_directory.hpp"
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

constexpr std::string_view known_service_keys =
    "image build command entrypoint volumes configs ports working_dir extends annotations attach "
    "cap_add cap_drop cgroup container_name cpus cpu_shares cpuset depends_on deploy develop dns "
    "dns_search domainname env_file environment expose external_links extra_hosts group_add "
    "healthcheck hostname init ipc labels links logging mem_limit mem_reservation memswap_limit "
    "mem_swappiness network_mode networks oom_kill_disable oom_score_adj pid pids_limit platform "
    "privileged profiles pull_policy read_only restart runtime scale secrets security_opt shm_size "
    "stdin_open stop_grace_period stop_signal sysctls tmpfs tty ulimits user userns_mode";
constexpr int max_extends = 16;

// Adds the "NAME=VALUE" lines of an env file to `variables`, and returns a fingerprint of each
// value.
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
        quote == '\'' ? ExpandedText{std::string(value)} : expand(value, variables);
    const std::string name(without_blanks_around(line.substr(0, equals)));
    environment[name] = helm::fingerprint_of(result);
    variables.defined[name] = unknown.empty() ? std::optional(std::move(result)) : std::nullopt;
  }
  return environment;
}

// Returns the variables that Compose interpolates. `text` is the contents of the project's .env
// file.
Variables read_project_variables(std::string_view text) {
  Variables variables{
      .has_braces = true, .has_bare_names = true, .unset = Variables::Unset::default_or_unknown};
  variables.defined["PWD"] = ".";
  read_env_file(text, variables);
  return variables;
}

// Splits a command string into words with shell quoting rules. Compose does this without running a
// shell.
std::vector<std::string> split_command_words(const std::string& text) {
  std::vector<std::string> words;
  for (const ShellCommand& command : parse_shell_commands(text)) append(words, command.words);
  return words;
}

// A Compose service, as merged from the definitions read so far.
struct ComposeService {
  std::string image = {};
  std::string dockerfile = {};  // a path; the file may not exist
  std::string context = {};
  std::string directory = {};
  std::string user = {};
  std::vector<std::string> health_check = {};  // empty if there is no health check
  Place health_check_place = {};
  std::optional<std::vector<std::string>> entrypoint = {};
  std::optional<std::vector<std::string>> command = {};
  std::map<std::string, Mount> mounts = {};             // by path
  std::map<std::string, FileSystem> file_systems = {};  // by path
  std::vector<std::string> secret_paths = {};
  std::vector<ExposedPort> ports = {};
  std::vector<Gap> gaps = {};
  helm::Environment environment = {};
  helm::Environment env_file_variables = {};  // `environment` overrides these

  void mount(const std::string& path, const std::string& base_directory,
             const std::string& source) {
    const bool is_in_repository = !source.empty() && source.find_first_of("/~$") != 0;
    mounts[normalize_path(path)] = {path, is_in_repository ? "" : "Volume/",
                                    is_in_repository ? base_directory + source : ""};
  }

  // Replaces the file system at `path`, however an earlier file has spelled that directory.
  FileSystem& set_mount_access_mode(const std::string& path, bool is_read_only) {
    const std::string mount_point = normalize_directory(path);
    return file_systems[mount_point] = {.path = mount_point,
                                        .access = is_read_only ? FileSystem::Access::read_only
                                                               : FileSystem::Access::writable};
  }
};

void apply_dockerfile_instruction(const std::string& verb, const std::vector<std::string>& words,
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

// Applies FROM, COPY, CMD and ENTRYPOINT from the Dockerfile's last stage. The service's own
// command, entrypoint and mounts take precedence.
void apply_dockerfile(std::string_view text, ComposeService& service) {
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
    if (!words.empty()) apply_dockerfile_instruction(verb, words, arguments, stage);
  }
  service.image = stage.image;
  if (!service.command && !service.entrypoint) service.command = stage.command;
  if (!service.entrypoint) service.entrypoint = stage.entrypoint;
  service.mounts.merge(stage.mounts);
}

class ComposeProject {
 public:
  // A later file overrides the earlier ones.
  ComposeProject(std::vector<std::string> files, Repository& repository,
                 std::set<std::string>& extended)
      : files_(std::move(files)),
        directory_(directory_of(files_.front())),
        repository_(repository),
        documents_(repository.documents),
        extended_(extended),
        variables_(read_project_variables(
            documents_.text(repository.find_first_file(directory_, {".env"})).value_or(""))) {}

  // Builds the container for the Compose service `declared`, by merging its definitions from all of
  // the project's files. Returns nullopt if the service cannot be running Tempo.
  std::optional<Container> build_container(const Member& declared) {
    ComposeService service;
    for (const std::string& file : files_)
      merge_definition(file, declared.key, directory_, service, 0);
    const auto dockerfile = repository_.names.resolve(service.context + service.dockerfile, "");
    if (!service.dockerfile.empty())
      apply_dockerfile(documents_.text(dockerfile).value_or(""), service);
    const Place place = documents_.place(declared);
    defining_files_.insert(dockerfile);
    Container container{
        .tool = Tool::compose,
        .origin = {.place = place,
                   .gaps = std::move(service.gaps),
                   .build = std::make_shared<KustomizeOrComposeRecipe>(
                       KustomizeOrComposeRecipe{Renderer::compose, files_, defining_files_})},
        .name = declared.key,
        .reader = {place}};
    auto words = service.entrypoint.value_or(std::vector<std::string>());
    if (service.command) append(words, *service.command);
    if (!service.dockerfile.empty() && service.image.empty())
      container.origin.gaps.push_back(make_unsupported_key_gap(place, "build"));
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
    process.environment.merge(service.env_file_variables);
    for (const auto& [path, file_system] : service.file_systems)
      process.file_systems.push_back(file_system);
    process.mount_paths = std::move(service.secret_paths);
    for (auto& [path, mount] : service.mounts) {
      process.mount_paths->push_back(mount.path);
      container.reader.mounts.push_back(std::move(mount));
    }
    return container;
  }

 private:
  [[nodiscard]] std::string expanded_text_at(const Value& value, std::string_view path) const {
    return expand(text_at(value, path), variables_).text;
  }

  // Merges the definition of service `name` in `file` into `service`. Its paths are relative to
  // `base_directory`.
  void merge_definition(const std::string& file, const std::string& name,
                        const std::string& base_directory, ComposeService& service, int depth) {
    const Value* services = documents_.find({file, {}, {{"services"}}});
    if (!documents_.parsed(file))
      service.gaps.push_back({{file}, "is not valid YAML", GapKind::patch});
    const Value* definition = services == nullptr ? nullptr : find_member(*services, name);
    if (definition == nullptr) return;
    defining_files_.insert(file);
    if (const Value* base = find_member(*definition, "extends"))
      merge_base_service(*base, file, base_directory, service, depth);
    report_unsupported_keys(*definition, known_service_keys, documents_, service.gaps);
    for (const Member& member : definition->members) {
      if (is_one_of(member.value.source.tag(), {"!reset", "!override"}))
        service.gaps.push_back(make_unsupported_key_gap(documents_.place(member),
                                                        member.value.source.tag(), GapKind::patch));
      merge_key(member, base_directory, service);
      merge_tmpfs_and_read_only(member, service);
      if (member.key == "environment") merge_environment(member.value, service);
      if (member.key == "env_file") merge_env_files(member.value, base_directory, service);
    }
    for (const Value& config : items_at(*definition, "configs")) add_config(config, service);
    for (const Value& secret : items_at(*definition, "secrets")) {
      const auto target = expanded_text_at(secret, "target");
      service.secret_paths.push_back(target.starts_with('/') ? target : "/run/secrets");
    }
  }

  void merge_base_service(const Value& base, const std::string& file,
                          const std::string& base_directory, ComposeService& service, int depth) {
    const auto name = expanded_text_at(base, "service") + expanded_text_at(base, "");
    const auto path = expanded_text_at(base, "file");
    const auto other = path.empty() ? file : repository_.names.resolve(base_directory, path);
    if (other.empty() || depth == max_extends)
      return service.gaps.push_back(make_unsupported_key_gap(documents_.place(base), "extends"));
    if (other != file) extended_.insert(other + ':' + name);
    merge_definition(other, name, other == file ? base_directory : std::string(directory_of(other)),
                     service, depth + 1);
  }

  // Returns the words of a command, which is either a single string or a list.
  [[nodiscard]] std::vector<std::string> command_words(const Value& command) const {
    auto words = split_command_words(expanded_text_at(command, ""));
    for (const Value& item : command.items) words.push_back(expanded_text_at(item, ""));
    return words;
  }

  // `build` is either the context's path, or a mapping with a `context` key.
  void merge_build(const Value& build, const std::string& base_directory,
                   ComposeService& service) const {
    service.context = base_directory + "./" + expanded_text_at(build, "context") +
                      expanded_text_at(build, "") + '/';
    service.dockerfile = text_at_or(build, "dockerfile", "Dockerfile");
    report_unsupported_keys(build, "context dockerfile", documents_, service.gaps, GapKind::values);
  }

  // Merges a `healthcheck`. Its `test` is either a script, which Docker runs with /bin/sh, or a
  // list that starts with CMD, CMD-SHELL or NONE.
  void merge_health_check(const Member& member, ComposeService& service) const {
    const Value& check = member.value;
    std::vector<std::string> words;
    if (auto script = expanded_text_at(check, "test"); !script.empty())
      words = {"CMD-SHELL", script};
    for (const Value& item : items_at(check, "test")) words.push_back(expanded_text_at(item, ""));
    if (expanded_text_at(check, "disable") == "true") words = {"NONE"};
    if (words.empty()) return;
    service.health_check.clear();
    service.health_check_place = documents_.place(member);
    if (words[0] == "CMD-SHELL") service.health_check = {"/bin/sh", "-c"};
    if (words[0].starts_with("CMD"))
      service.health_check.insert(service.health_check.end(), words.begin() + 1, words.end());
  }

  void merge_key(const Member& member, const std::string& base_directory,
                 ComposeService& service) const {
    const std::string& key = member.key;
    const Value& value = member.value;
    if (key == "image") service.image = expanded_text_at(value, "");
    if (key == "working_dir") service.directory = expanded_text_at(value, "");
    if (key == "user") service.user = expanded_text_at(value, "");
    if (key == "healthcheck") merge_health_check(member, service);
    if (key == "command") service.command = command_words(value);
    if (key == "entrypoint") service.entrypoint = command_words(value);
    if (key == "build") merge_build(value, base_directory, service);
    if (key == "volumes")
      for (const Value& volume : value.items) add_volume(volume, base_directory, service);
    if (key == "ports")
      for (const Value& port : value.items) add_port(port, service);
  }

  // `environment` is a mapping, or a list of "NAME=VALUE". A name without a value takes its value
  // from the project's variables.
  void merge_environment(const Value& environment, ComposeService& service) const {
    const auto project_value = [this](const std::string& name) {
      return expand("${" + name + '}', variables_).text;
    };
    for (const Member& variable : environment.members)
      service.environment[variable.key] =
          helm::fingerprint_of(is_null(variable.value) ? project_value(variable.key)
                                                       : expanded_text_at(variable.value, ""));
    for (const Value& item : environment.items) {
      const auto text = expanded_text_at(item, "");
      const auto name = text.substr(0, text.find('='));
      service.environment[name] =
          helm::fingerprint_of(name == text ? project_value(name) : text.substr(name.size() + 1));
    }
  }

  // `env_file` is a path, or a list whose items are paths or mappings with a `path` key. Later
  // files override earlier ones.
  void merge_env_files(const Value& env_file, const std::string& base_directory,
                       ComposeService& service) const {
    const bool is_single_path = env_file.kind == NodeKind::scalar;
    Variables variables = variables_;
    for (const Value& item : is_single_path ? std::span(&env_file, 1) : std::span(env_file.items)) {
      const auto path = expanded_text_at(item, "path") + expanded_text_at(item, "");
      const auto text = documents_.text(repository_.names.resolve(base_directory, path));
      if (!text) service.env_file_variables[helm::any_variable] += normalize_path(path) + '\n';
      for (auto& [name, value] : read_env_file(text.value_or(""), variables))
        service.env_file_variables[name] = std::move(value);
    }
  }

  // `tmpfs` is "PATH:OPTIONS", or a list of them.
  void merge_tmpfs_and_read_only(const Member& member, ComposeService& service) const {
    const auto text = expanded_text_at(member.value, "");
    if (member.key == "read_only") service.set_mount_access_mode("/", text == "true");
    if (member.key != "tmpfs") return;
    for (const Value& item : text.empty() ? member.value.items : std::span(&member.value, 1)) {
      const auto mount = expanded_text_at(item, "");
      service.set_mount_access_mode(mount.substr(0, mount.find(':')), false);
    }
  }

  // Adds a volume, which is "SOURCE:TARGET:MODE" or a mapping. Only a source that starts with a
  // dot, or a `bind` source, is treated as a path.
  void add_volume(const Value& volume, const std::string& base_directory,
                  ComposeService& service) const {
    const auto text = expanded_text_at(volume, "");
    const auto parts = split(text, ':');
    const auto source =
        parts.size() > 1 ? std::string(parts[0]) : expanded_text_at(volume, "source");
    const bool is_path = source.starts_with('.') || text_at(volume, "type") == "bind";
    const auto target =
        parts.empty() ? expanded_text_at(volume, "target") : std::string(parts[parts.size() > 1]);
    service.mount(target, base_directory, is_path ? source : "");
    FileSystem& mounted = service.set_mount_access_mode(
        target, parts.size() > 2 ? is_one_of("ro", split(parts[2], ','))
                                 : expanded_text_at(volume, "read_only") == "true");
    mounted.volume = describe_storage(source);
    const bool is_copied =
        text_at(volume, "type") != "tmpfs" && !mentions(volume, {"nocopy", "subpath"});
    if (is_copied && !is_path && is_docker_created_local_volume(source) &&
        !may_change_volume_owner(source))
      mounted.owner = FileSystem::Owner::as_in_image;
  }

  // Returns whether Docker creates the volume itself, with the default local driver. An anonymous
  // volume has an empty `source`.
  [[nodiscard]] bool is_docker_created_local_volume(const std::string& source) const {
    return !source.starts_with('.') && source.find_first_of("/~$") == std::string::npos &&
           std::ranges::none_of(files_, [&](const std::string& file) {
             const Value* defined = documents_.find({file, {}, {{"volumes"}, {source}}});
             return defined != nullptr && (has_any_path(*defined, {"external", "driver_opts"}) ||
                                           text_at_or(*defined, "driver", "local") != "local");
           });
  }

  // Returns whether some service may change the volume's owner. Every program other than Tempo that
  // mounts the volume writable counts, because it could run chown from a script.
  [[nodiscard]] bool may_change_volume_owner(const std::string& source) const {
    const auto is_writable_mount = [&](const Value& volume) {
      const auto text = expanded_text_at(volume, "");
      return text_at_or(volume, "source", text.substr(0, text.find(':'))) == source &&
             !text.ends_with(":ro") && expanded_text_at(volume, "read_only") != "true";
    };
    for (const std::string& file : files_)
      for (const Member& service : members_at(documents_.root_value_of(file), "services")) {
        const bool changes_owner = mentions(service.value, {"chown", "chmod"});
        const bool is_other_program = has_any_path(service.value, {"image", "build"}) &&
                                      !mentions(service.value, {"config.file"});
        if (changes_owner && has_any_path(service.value, {"extends", "volumes_from"})) return true;
        if ((changes_owner || is_other_program) &&
            std::ranges::any_of(items_at(service.value, "volumes"), is_writable_mount))
          return true;
      }
    return false;
  }

  // Returns a string that identifies the persistent storage, such as "volume 'data'". Returns an
  // empty string for anonymous and in-memory volumes.
  [[nodiscard]] std::string describe_storage(const std::string& source) const {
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
      if (auto custom_name = expanded_text_at(*defined, "name"); !custom_name.empty())
        name = std::move(custom_name);
    }
    return "volume " + in_quotes(name);
  }

  // Adds a port, which is a number, "HOST:CONTAINER/PROTOCOL" or a mapping. Only the first port of
  // a range is used.
  void add_port(const Value& port, ComposeService& service) const {
    const auto text = expanded_text_at(port, "target") + expanded_text_at(port, "");
    const auto last = text.substr(text.rfind(':') + 1);
    if (const auto number = parse_index(last.substr(0, last.find_first_of("-/"))))
      service.ports.push_back({static_cast<std::int64_t>(*number), "a published port"});
  }

  void add_config(const Value& config, ComposeService& service) const {
    const auto name = text_at(config, "source") + text_at(config, "");
    std::string source;
    for (const std::string& file : files_)
      if (const Value* defined = documents_.find({file, {}, {{"configs"}, {name}}}))
        source = expanded_text_at(*defined, "file");
    const auto target = expanded_text_at(config, "target");
    service.mount(target.empty() ? '/' + name : target, directory_, source);
  }

  std::vector<std::string> files_;
  std::string directory_;
  Repository& repository_;
  Documents& documents_;
  std::set<std::string>& extended_;  // "FILE:SERVICE"
  Variables variables_;
  std::set<std::string> defining_files_;  // the files that define the current service
};

std::string find_main_compose_file(const std::string& file, const Repository& repository) {
  return repository.find_first_file(
      directory_of(file),
      {"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"});
}

// Returns the Compose files that together define the service. A file with a non-standard name is
// normally a separate project. If it only modifies a service of the main file, the two are
// combined, as in `-f MAIN -f FILE`.
std::vector<std::string> find_project_files(const std::string& file, const Member& service,
                                            Repository& repository) {
  const auto main = find_main_compose_file(file, repository);
  const auto overrides = repository.find_first_file(
      directory_of(file), {"compose.override.yml", "compose.override.yaml",
                           "docker-compose.override.yml", "docker-compose.override.yaml"});
  if (main.empty()) return {file};
  if (file == main || file == overrides)
    return overrides.empty() ? std::vector{main} : std::vector{main, overrides};
  const auto has_key = [&](std::string_view key) {
    return find_member(service.value, key) != nullptr;
  };
  const bool is_complete = has_key("extends") || ((has_key("image") || has_key("build")) &&
                                                  has_key("volumes") && has_key("command"));
  const bool is_in_main = repository.documents.find({main, {}, {{"services"}, {service.key}}});
  return is_in_main && !is_complete ? std::vector{main, file} : std::vector{file};
}

// Handles Compose's `include`. An included file is read as a separate project, which is inaccurate
// if the including `file` supplies variables or further files. In that case, its containers are
// marked as only partly known.
void mark_included_containers_partial(const std::string& file, Repository& repository,
                                      std::vector<Container>& containers) {
  const auto directory = directory_of(file);
  for (const Value& item : items_at(repository.documents.root_value_of(file), "include")) {
    // The result is unused: resolve() records a missing hidden file, so that the search reads it
    // later.
    std::ignore = repository.names.resolve(directory, text_at_or(item, "path", text_at(item, "")));
    for (const Value& path : items_at(item, "path"))
      std::ignore = repository.names.resolve(directory, text_at(path, ""));
    const bool has_extra_inputs =
        mentions(item, {"env_file", "project_directory"}) || !items_at(item, "path").empty();
    for (Container& container : containers) {
      const std::string& container_file = container.origin.place.file;
      const bool has_other_variables =
          directory_of(container_file) != directory &&
          !repository.find_first_file(directory, {".env"}).empty() &&
          has_any_word(*repository.documents.text(container_file), {"$"});
      if (!(has_extra_inputs || has_other_variables) || !mentions(item, {name_of(container_file)}))
        continue;
      container.origin.gaps.push_back(
          make_unsupported_key_gap(repository.documents.place(item), "include", GapKind::patch));
      container.origin.build = std::make_shared<KustomizeOrComposeRecipe>(
          KustomizeOrComposeRecipe{Renderer::compose, {file}});
    }
  }
}

}  // namespace

std::vector<Container> find_compose_containers(std::span<const std::string> files,
                                               Repository& repository) {
  std::vector<Container> containers;
  std::set<std::string> extended;
  std::set<std::string> seen;
  for (const std::string& file : files) {
    for (const Member& service : members_at(repository.documents.root_value_of(file), "services")) {
      auto project = find_project_files(file, service, repository);
      if (!seen.insert(joined(project) + ':' + service.key).second) continue;
      if (auto container =
              ComposeProject(std::move(project), repository, extended).build_container(service))
        containers.push_back(*std::move(container));
    }
  }
  for (const std::string& file : files)
    mark_included_containers_partial(file, repository, containers);
  std::erase_if(containers, [&](const Container& container) {
    const auto& file = container.origin.place.file;
    return extended.contains(file + ':' + container.name) &&
           file != find_main_compose_file(file, repository);
  });
  return containers;
}

}  // namespace tempo_admission::discovery
