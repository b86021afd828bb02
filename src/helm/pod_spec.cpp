// Source: Container, EnvVar, EnvFromSource and VolumeSource in Kubernetes' core/v1.
#include "tempo_admission/helm/pod_spec.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/fnv.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/go_number.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {
namespace {

// The keys of a `volumes` item other than persistent volume sources: `name`, and the sources whose
// files are deleted with the pod.
constexpr auto non_persistent_volume_keys =
    std::to_array<std::string_view>({"name", "emptyDir", "ephemeral", "configMap", "secret",
                                     "projected", "downwardAPI", "gitRepo", "image"});

// The fields that distinguish two volumes of the same type. None of them holds a credential.
constexpr auto volume_identity_fields = std::to_array<std::string_view>(
    {"server", "path", "driver", "volumeID", "pdName", "diskName", "shareName", "volumePath", "iqn",
     "pool", "image", "volumeAttributes.bucketName", "volumeAttributes.shareName",
     "volumeAttributes.containerName"});

// Like text_at(), but returns a string's current value rather than its source text, because a tool
// may have substituted variables in it.
std::string current_scalar_text_at(const Value& value, std::string_view path) {
  const Value* found = find_path(value, path);
  return is_text(found) ? std::string(string_of(found)) : text_at(value, path);
}

// Concatenates all keys and scalars in order, for fingerprinting.
std::string flatten_to_text(const Value& value) {
  std::string text = current_scalar_text_at(value, "");
  for (const Member& member : value.members)
    text += member.key + '{' + flatten_to_text(member.value) + '}';
  return text;
}

// Stores in `variable` the object and key that a `configMapRef`, `secretRef`, `configMapKeyRef` or
// `secretKeyRef` refers to. For any other source, such as `fieldRef`, only a hash is stored.
void read_config_map_or_secret_ref(const Value& source, const TextSubstitution& substitute,
                                   DeclaredVariable& variable) {
  for (const Member& member : source.members) {
    const bool is_secret = member.key.starts_with("secret");
    if (!is_secret && !member.key.starts_with("configMap")) continue;
    variable.object = (is_secret ? "Secret/" : "ConfigMap/") +
                      substitute(current_scalar_text_at(member.value, "name"));
    variable.key = substitute(current_scalar_text_at(member.value, "key"));
  }
  variable.fingerprint =
      fingerprint_of(variable.object.empty() ? substitute(flatten_to_text(source))
                                             : variable.object + '/' + variable.key);
}

std::vector<std::string> variables_used_in(std::string_view value) {
  std::vector<std::string> names;
  for (auto at = value.find("$("); at != std::string_view::npos; at = value.find("$(")) {
    value.remove_prefix(at + 2);
    names.emplace_back(value.substr(0, value.find_first_of("$)")));
  }
  return names;
}

bool is_short_word_without_yaml_syntax(std::string_view value) {
  constexpr std::size_t max_bytes = 128;
  const auto is_plain = [](char c) {
    return is_letter_or_digit(c) || std::string_view("-_./").find(c) != std::string_view::npos;
  };
  return value.size() <= max_bytes && std::ranges::all_of(value, is_plain);
}

DeclaredVariable parse_env_item(const Value& item, const TextSubstitution& substitute) {
  DeclaredVariable variable{.name = substitute(current_scalar_text_at(item, "name"))};
  if (const Value* source = find_member(item, "valueFrom"); is_true(source)) {
    read_config_map_or_secret_ref(*source, substitute, variable);
    return variable;
  }
  const std::string value = substitute(current_scalar_text_at(item, "value"));
  variable.fingerprint = fingerprint_of(value);
  variable.uses = variables_used_in(value);
  if (is_short_word_without_yaml_syntax(value)) variable.literal = value;
  return variable;
}

// Returns the hash of the variable's value, or "" if the variable is certainly unset.
std::string variable_fingerprint(const std::string& name, const Environment& environment) {
  auto found = environment.find(name);
  if (found == environment.end()) found = environment.find(any_variable);
  return found == environment.end() ? std::string() : found->second;
}

void add_env_from_variables(const DeclaredVariable& source, const Environment& data,
                            TempoContainer& container) {
  Environment& environment = container.environment;
  for (const auto& [key, fingerprint] : data) {
    if (key != any_variable) {
      environment[source.name + key] = fingerprint;
      continue;
    }
    std::string& wildcard = environment[any_variable];
    wildcard = fingerprint_of(wildcard + source.name + source.fingerprint + fingerprint);
    container.env_from.push_back({.is_secret = source.object.starts_with("Secret/"),
                                  .prefix = source.name,
                                  .fingerprint = source.fingerprint + fingerprint});
  }
}

void add_env_variable(const DeclaredVariable& variable, const Environment& data,
                      Environment& environment) {
  const auto entry = data.find(variable.key);
  std::string fingerprint = entry == data.end() ? variable.fingerprint : entry->second;
  for (const std::string& used : variable.uses)
    fingerprint = fingerprint_of(fingerprint + variable_fingerprint(used, environment));
  environment[variable.name] = std::move(fingerprint);
}

}  // namespace

std::string fingerprint_of(std::string_view text) {
  const auto hash = fnv1a<std::uint64_t>(text);
  std::string digits;
  for (int shift = 0; shift < 64; shift += 4) digits += "0123456789abcdef"[(hash >> shift) & 15U];
  return digits;
}

std::vector<DeclaredVariable> declared_variables(std::span<const Value> env_from,
                                                 std::span<const Value> env,
                                                 const TextSubstitution& substitute) {
  std::vector<DeclaredVariable> declared;
  for (const Value& item : env_from) {
    declared.push_back(
        {.is_env_from = true, .name = substitute(current_scalar_text_at(item, "prefix"))});
    read_config_map_or_secret_ref(item, substitute, declared.back());
  }
  for (const Value& item : env) declared.push_back(parse_env_item(item, substitute));
  return declared;
}

void add_variables(std::span<const DeclaredVariable> declared, const ObjectDataLookup& lookup_data,
                   TempoContainer& container) {
  for (const DeclaredVariable& variable : declared) {
    const Environment data = variable.object.empty() ? Environment() : lookup_data(variable.object);
    if (variable.is_env_from)
      add_env_from_variables(variable, data, container);
    else
      add_env_variable(variable, data, container.environment);
    container.literal_variables.erase(variable.name);
    if (!variable.literal.empty()) container.literal_variables[variable.name] = variable.literal;
  }
}

void add_probe(const Value& parent, const std::string& path, std::vector<Probe>& probes) {
  Probe probe{.key = path, .words = {}};
  for (const Value& word : items_at(parent, path + ".exec.command"))
    probe.words.push_back(current_scalar_text_at(word, ""));
  if (!probe.words.empty()) probes.push_back(std::move(probe));
}

ProbedPort::Scheme http_scheme_at(const Value& parent, const std::string& path) {
  const std::string scheme = text_at(parent, path + ".scheme");
  if (scheme == "HTTPS") return ProbedPort::Scheme::https;
  return scheme.empty() || scheme == "HTTP" ? ProbedPort::Scheme::http : ProbedPort::Scheme::none;
}

std::optional<ProbedPort> find_probed_port(
    const Value& parent, std::string_view path,
    const std::multimap<std::string, std::int64_t>& named_ports) {
  if (!path.ends_with("Probe")) return std::nullopt;
  for (const Member& action : members_at(parent, path)) {
    const Value* port = find_member(action.value, "port");
    if (port == nullptr || !text_at(action.value, "host").empty()) continue;
    const auto* number = std::get_if<std::int64_t>(&port->scalar);
    if (const auto named_port = named_ports.find(text_at(*port, ""));
        number == nullptr && named_port != named_ports.end())
      number = &named_port->second;
    if (number == nullptr) continue;
    return ProbedPort{
        .number = *number,
        .probe = std::string(path.substr(path.rfind('.') + 1)),
        .scheme = action.key == "httpGet" ? http_scheme_at(parent, std::string(path) + ".httpGet")
                                          : ProbedPort::Scheme::none,
        .path = text_at(action.value, "path"),
        .is_declared = std::ranges::count(named_ports | std::views::values, *number) > 0};
  }
  return std::nullopt;
}

bool is_released_image(std::string_view repository, std::string_view tag) {
  const bool is_release = tag.find('.') != std::string_view::npos &&
                          tag.find_first_not_of("v0123456789.-rc") == std::string_view::npos;
  return ('/' + std::string(repository)).ends_with("/grafana/tempo") &&
         (is_release || tag.empty() || tag == "latest");
}

FileSystem::Owner owner_of_new_persistent_volume(std::string_view name, std::string_view fs_group,
                                                 std::span<const Value> init_containers) {
  for (const Value& container : init_containers)
    for (const Value& mount : items_at(container, "volumeMounts"))
      if (text_at(mount, "name") == name && text_at(mount, "readOnly") != "true")
        return FileSystem::Owner::unknown;
  return fs_group.empty() ? FileSystem::Owner::root : FileSystem::Owner::unknown;
}

std::string describe_persistent_volume(const Value& volume) {
  for (const Member& source : volume.members) {
    if (is_one_of(source.key, non_persistent_volume_keys) || is_null(source.value)) continue;
    if (source.key == "persistentVolumeClaim")
      return "claim " + in_quotes(current_scalar_text_at(source.value, "claimName"));
    std::vector<std::string> names;
    for (const std::string_view field : volume_identity_fields)
      if (auto name = current_scalar_text_at(source.value, field); !name.empty())
        names.push_back(std::move(name));
    return source.key + " volume " +
           in_quotes(names.empty() ? current_scalar_text_at(volume, "name") : joined(names, ":"));
  }
  return {};
}

std::string claim_of_template(std::string_view name, std::string_view stateful_set) {
  return "claim " + in_quotes(std::string(name) + '-' + std::string(stateful_set) + "-0");
}

std::string sub_path_of(const Value& mount) {
  return current_scalar_text_at(mount, "subPath") + current_scalar_text_at(mount, "subPathExpr");
}

bool asks_for_injection(std::string_view key, std::string_view value) {
  return key.find("inject") != std::string_view::npos && value != "false" && value != "disabled";
}

bool asks_for_injection(const yaml::Value& settings) {
  return std::ranges::any_of(settings.members, [](const yaml::Member& member) {
    return asks_for_injection(member.key, text_at(member.value, "")) ||
           asks_for_injection(member.value);
  });
}

std::optional<double> memory_limit_in_bytes(std::string_view quantity) {
  static const std::map<std::string_view, double> factors = {
      {"m", 1e-3}, {"", 1},        {"k", 1e3},     {"M", 1e6},     {"G", 1e9},
      {"T", 1e12}, {"Ki", 0x1p10}, {"Mi", 0x1p20}, {"Gi", 0x1p30}, {"Ti", 0x1p40}};
  const auto digits = quantity.substr(0, quantity.find_last_of("0123456789") + 1);
  const double number = yaml::parse_go_float(digits).value_or(0);
  const auto factor = factors.find(quantity.substr(digits.size()));
  if (number <= 0 || factor == factors.end()) return std::nullopt;
  return number * factor->second;
}

}  // namespace tempo_admission::helm
