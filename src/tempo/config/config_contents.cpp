#include "tempo_admission/tempo/config_contents.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "tempo/config/config_document.hpp"
#include "tempo/config/config_findings.hpp"
#include "tempo/config/config_text.hpp"
#include "tempo/config/decoded_config.hpp"
#include "tempo/config/start/start_rule.hpp"
#include "tempo/env/env_template.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/strict/types/type_reader.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::string_view redacted = "<redacted>";
constexpr std::string_view forwarders_path = "distributor.forwarders";
constexpr std::string_view reading_values = "reading the values";

// Instructions per node and byte of a value that is only compared; rounded up.
constexpr std::uint64_t for_compared_node = 300;
constexpr std::uint64_t for_compared_byte = 110;  // searched for credentials
constexpr std::uint64_t for_compared_path = 30;
constexpr std::uint64_t for_zeroed_field = 3000;

// Deeper than any value that Tempo reads.
constexpr int max_compared_depth = 100;

// Types that read themselves and take nothing but words of their own.
bool has_closed_words(std::string_view type) {
  return is_one_of(type, {"backend.Encoding", "config.TLSVersion", "flagext.Bytes", "log.Level"});
}

bool is_safe(const FieldRow& row, const GoType& type, std::string_view path, GoNode node) {
  const auto text = node.as_string();
  if (text.empty() || text == row.default_value || is_known_name(path, text)) return true;
  if (!has_closed_words(type.name)) return false;
  TenantRegexes regexes;
  return !find_own_type(type.name)->read(node, regexes);
}

// What the file gives away of a value: a reference becomes its default, or "${}" if it has none.
std::string with_env_defaults(std::string_view text, Effort& effort) {
  const auto read = read_env_template(text, effort);
  if (!read || read->fault) return std::string(text);
  std::string known;
  std::vector<bool> is_replaced(read->parts.size());
  for (std::size_t i = 0; i < read->parts.size(); ++i) {
    const auto& part = read->parts[i];
    if (part.parent != EnvPart::no_parent && !is_replaced[part.parent]) continue;
    is_replaced[i] = is_one_of(part.function, {":-", ":=", "="});
    if (!is_replaced[i])
      known += part.is_reference ? "${}" : text.substr(part.begin, part.end - part.begin);
  }
  return known;
}

// Text beside a reference ("Bearer ${TOKEN}") is a credential only by its looks.
bool is_plain_credential(GoNode node, bool is_named, Effort& effort) {
  if (node.kind() != NodeKind::scalar || effort.is_spent()) return false;
  const auto text = has_env_syntax(node) ? with_env_defaults(node.as_string(), effort)
                                         : std::string(node.as_string());
  const bool is_written_out = !text.empty() && text.find("${") == text.npos;
  return (is_named && is_written_out) || looks_like_secret(text);
}

// What the name of a value says about it. headers: the value is a mapping of HTTP headers.
enum class Named : std::uint8_t { other, headers, credential };

// "remote_write_headers", "http_headers", "proxy_connect_header".
Named named_field(std::string_view name) {
  return name.ends_with("headers") || name.ends_with("header") ? Named::headers : Named::other;
}

// Prometheus writes a header of `http_headers` as {values: [...]}.
Named named_entry(std::string_view key, Named mapping) {
  if (mapping == Named::headers)
    return is_credential_header(key) ? Named::credential : Named::other;
  if (is_credential_name(key) || (mapping == Named::credential && key == "values"))
    return Named::credential;
  return named_field(key);
}

// Reads a value that is only compared: a digest that is equal for equal values, however they are
// written, and the credentials in it.
class OpaqueReader {
 public:
  OpaqueReader(std::string_view path, Effort& effort, std::vector<PlainCredential>& credentials)
      : path_(path), effort_(effort), credentials_(credentials) {}

  // Stops where the effort is spent. That of an empty list or map is 0.
  std::uint64_t digest_of(GoNode node) {
    read(node, max_compared_depth, named_field(path_));
    return node.kind() != NodeKind::scalar && node.size() == 0 ? 0 : digest_;
  }

 private:
  // The items of a list have its name.
  void read(GoNode node, int depth, Named named) {
    const std::string_view text = node.as_string();
    const auto steps = steps_of(for_compared_node + text.size() * for_compared_byte);
    if (depth == 0 || !effort_.spend(steps, reading_values)) return;
    add(static_cast<std::size_t>(node.kind()));
    add(node.kind() == NodeKind::scalar ? std::hash<std::string_view>{}(text) : node.size());
    const bool is_mapping = node.kind() == NodeKind::mapping;
    for (std::size_t i = 0; i < node.size(); ++i) {
      const GoNode value = is_mapping ? node.entry(i).value : node.item(i);
      if (is_mapping) read(node.entry(i).key, depth - 1, Named::other);
      const Named below = is_mapping ? named_entry(node.entry(i).key.as_string(), named) : named;
      note(value, below == Named::credential);
      // A list of headers has items such as {key: X-Token, from_context: token}.
      const bool is_other_list = below == Named::headers && value.kind() == NodeKind::sequence;
      read(value, depth - 1, is_other_list ? Named::other : below);
    }
  }

  void note(GoNode value, bool is_named) {
    if (is_plain_credential(value, is_named, effort_))
      credentials_.push_back({std::string(path_), position_of(value)});
  }

  void add(std::size_t part) { digest_ = digest_ * 1'000'003 + part; }

  std::string_view path_;
  Effort& effort_;
  std::vector<PlainCredential>& credentials_;
  std::uint64_t digest_ = 0;
};

// A value that is compared, and never shown.
FieldValue hidden_value(decltype(FieldValue::value) held, Position position) {
  return {.value = std::move(held),
          .secret = true,
          .text = std::string(redacted),
          .position = position};
}

FieldType value_type_of(const GoType& type) {
  if (type.name == "model.Duration") return FieldType::prometheus_duration;
  if (type.name == "listtomap.ListToMap") return FieldType::strings;
  const auto* const own = find_own_type(type.name);
  return own != nullptr && own->read != nullptr ? FieldType::string : field_type(type);
}

// nullopt for a value that is only compared.
std::optional<FieldValue> typed_value(const GoType& type, GoNode node) {
  FieldSpec spec;
  spec.type = value_type_of(type);
  return read_value(spec, node);
}

std::optional<FieldValue> zero_of(const FieldRow& row) {
  const auto zero = [](auto held, std::string_view text) {
    return FieldValue{.value = std::move(held), .text = std::string(text), .position = {}};
  };
  if (row.default_value == "null") return std::nullopt;
  switch (value_type_of(config_fields().type_of(row))) {
    case FieldType::bool_:
      return zero(false, "false");
    case FieldType::int_:
      return zero(std::int64_t{0}, "0");
    case FieldType::uint32:
    case FieldType::uint64:
      return zero(std::uint64_t{0}, "0");
    case FieldType::float_:
      return zero(0.0, "0");
    case FieldType::go_duration:
    case FieldType::prometheus_duration:
      return zero(std::int64_t{0}, "0s");
    case FieldType::string:
      return zero(std::string(), "");
    default:
      return std::nullopt;
  }
}

void redact(const FieldRow& row, const GoType& type, std::string_view path, GoNode node,
            FieldValue& value) {
  const bool is_text = std::holds_alternative<std::string>(value.value);
  const bool is_list = std::holds_alternative<std::vector<std::string>>(value.value);
  if (!is_text && !is_list) return;
  value.secret = is_list ? !value.text.empty() : !is_safe(row, type, path, node);
  if (value.secret) value.text = redacted;
}

// "ingestion_rate_limit_bytes" of the flat form has the path of the scoped one.
std::string path_of(const std::vector<std::string_view>& names) {
  const auto legacy = std::find(names.begin(), names.end(), legacy_overrides);
  if (legacy != names.end() && legacy + 1 != names.end())
    if (const auto* const spec = Schema::compiled_in().legacy().child(*(legacy + 1)))
      return std::string(defaults_prefix) + std::string(spec->path);
  std::string path;
  for (const auto name : names)
    if (!name.starts_with('<')) path.append(path.empty() ? "" : ".").append(name);
  return path;
}

// True for a section: a block whose fields are fields of the file. What is in a list or a map is
// not.
bool is_section(const FieldRow& row) {
  const GoType& type = config_fields().type_of(row);
  if (type.kind != GoKind::block) return false;
  const auto* const own = find_own_type(type.name);
  return own == nullptr || own->read == nullptr;
}

// Calls `visit` with each field and the names that lead to it. A row that is not wanted is skipped
// with all rows below it.
template <class IsWanted, class Visit>
void for_each_field(const IsWanted& is_wanted, const Visit& visit) {
  std::vector<std::string_view> names;
  const auto rows = config_fields().root().rows;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (is_wanted(rows[i])) {
      names.resize(rows[i].depth);
      names.push_back(rows[i].name);
      if (is_section(rows[i])) continue;
      visit(rows[i], names);
    }
    i += rows[i].below;
  }
}

// A file sets few of Tempo's fields, so most sections need no visit.
auto leads_to_one_of(const std::map<const FieldRow*, GoNode>& written) {
  return [&written](const FieldRow& row) {
    const auto next = written.lower_bound(&row);
    return next != written.end() && next->first <= &row + row.below;
  };
}

void add_forwarders(GoNode list, ConfigContents& contents) {
  if (list.kind() != NodeKind::sequence) return;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const GoNode name = BlockFields(list.item(i)).last("name");
    if (has_env_syntax(name))
      contents.hides_forwarders = true;
    else if (name)
      contents.forwarders.emplace(name.as_string());
  }
}

// True for the list and for its items, but not for what is in an item.
bool may_name_forwarder(const OpenPlace& place) {
  return place.path.starts_with(forwarders_path) &&
         place.path.find('.', forwarders_path.size()) == place.path.npos;
}

// By row, and so in the order of the table. A null takes away what was there.
std::map<const FieldRow*, GoNode> last_values(const std::vector<Stored>& stored) {
  std::map<const FieldRow*, GoNode> last;
  for (const auto& [row, node, is_null] : stored) {
    if (is_null) last.erase(last.lower_bound(row), last.upper_bound(row + row->below));
    if (!is_null) last[row] = node;
  }
  return last;
}

// nullptr also for what is in a list or a map.
const FieldRow* find_in(std::string_view path, Version version) {
  Fields fields = config_fields().root();
  while (true) {
    const auto dot = path.find('.');
    const FieldRow* const row = fields.find(path.substr(0, dot), version).row;
    if (row == nullptr || dot == path.npos) return row;
    if (!is_section(*row)) return nullptr;
    fields = Fields::of(*row);
    path.remove_prefix(dot + 1);
  }
}

// The newest version's.
const FieldRow* find_in_any(std::string_view path) {
  for (auto version = known_versions.rbegin(); version != known_versions.rend(); ++version)
    if (const auto* const row = find_in(path, *version)) return row;
  return nullptr;
}

// A map, or a list of blocks.
bool is_compared_only(const GoType& type) {
  const auto nearest = field_type(type);
  return nearest == FieldType::any || nearest == FieldType::sections ||
         nearest == FieldType::texts || nearest == FieldType::flags;
}

// Expansion would undo an escape a second time, so a value that has one is left out.
void add_default(std::string_view path, GoNode node, const ConfigSettings& settings,
                 ConfigContents& contents) {
  if (!settings.keeps_defaults || !path.starts_with(defaults_prefix)) return;
  const auto* const spec = Schema::compiled_in().find(path.substr(defaults_prefix.size()));
  const auto text = flow_text(node);
  if (spec != nullptr && (!settings.expand_env || text.find('\\') == text.npos))
    contents.defaults.try_emplace(std::string(spec->path), spec->legacy_path, text);
}

bool is_flat_default(std::string_view path, const std::vector<std::string_view>& names) {
  return path.starts_with(defaults_prefix) && is_one_of(legacy_overrides, names);
}

FieldValue opaque_value(std::uint64_t digest, GoNode node, const std::vector<GoNode>& lifted) {
  return std::ranges::count(lifted, node) > 0
             ? lifted_value(std::to_string(digest), position_of(node))
             : hidden_value(digest, position_of(node));
}

void add_fields(const std::vector<Stored>& stored, const std::vector<GoNode>& lifted,
                const ConfigSettings& settings, ConfigContents& contents) {
  Effort& effort = *settings.yaml.effort;
  const auto values = last_values(stored);
  for_each_field(leads_to_one_of(values), [&](const FieldRow& row,
                                              const std::vector<std::string_view>& names) {
    const auto found = values.find(&row);
    if (found == values.end() || effort.is_spent()) return;
    const GoType& type = config_fields().type_of(row);
    auto path = path_of(names);
    contents.has_flat_defaults |= is_flat_default(path, names);
    const GoNode node = found->second;
    auto value = has_env_reference(node)
                     ? hidden_value(std::string(node.as_string()), position_of(node))
                     : typed_value(type, node);
    if (value) {
      if (!effort.spend(steps_of(node.as_string().size() * for_compared_byte), reading_values))
        return;
      redact(row, type, path, node, *value);
      if (value->secret && is_plain_credential(node, type.is_secret(), effort))
        contents.credentials.push_back({path, position_of(node)});
    } else {
      OpaqueReader reader_of_value(path, effort, contents.credentials);
      value = opaque_value(reader_of_value.digest_of(node), node, lifted);
    }
    // Without the flag, it is text that its author meant to be expanded.
    value->has_placeholder =
        settings.expand_env ? has_env_reference(node) || has_open_item(node) : has_env_syntax(node);
    if (path == forwarders_path && !effort.is_spent()) add_forwarders(node, contents);
    add_default(path, node, settings, contents);
    contents.fields.push_back({std::move(path), *std::move(value)});
  });
}

void add_zeroed(const std::vector<Stored>& stored, Effort& effort, ConfigContents& contents) {
  std::map<const FieldRow*, GoNode> nulls;
  for (const auto& [row, node, is_null] : stored) {
    if (!is_null) continue;
    if (!effort.spend(steps_of((row->below + 1U) * for_zeroed_field), reading_values)) return;
    for (const auto* below = row; below <= row + row->below; ++below) nulls[below] = node;
  }
  for_each_field(leads_to_one_of(nulls),
                 [&](const FieldRow& row, const std::vector<std::string_view>& names) {
                   const auto null = nulls.find(&row);
                   if (null == nulls.end() || !row.known_to(contents.version)) return;
                   auto zero = zero_of(row);
                   if (!zero) return;
                   zero->position = position_of(null->second);
                   contents.zeroed.push_back({path_of(names), *std::move(zero)});
                 });
}

std::uint64_t digest_of_text(std::string_view text) {
  return std::hash<std::string_view>{}(text);
}

Field open_field(std::string path, Position position, std::uint64_t digest) {
  Field field{std::move(path), hidden_value(digest, position)};
  field.value.has_placeholder = true;
  return field;
}

// What is in a field, such as a list or a map, is a part of its value.
bool is_in_field(std::string_view path, const std::vector<Field>& fields) {
  return std::any_of(fields.begin(), fields.end(), [&](const Field& field) {
    const bool is_longer = path.size() > field.path.size();
    return path.starts_with(field.path) &&
           (!is_longer || path[field.path.size()] == '.' || path[field.path.size()] == '[');
  });
}

// What a key or a default brings along may be anywhere in the file: such places are equal only
// while `text` is.
void add_open_places(const std::vector<OpenPlace>& places, std::string_view text, Effort& effort,
                     ConfigContents& contents) {
  if (places.empty()) return;
  const auto of_file = digest_of_text(text);
  for (const auto& place : places) {
    const auto written = place.node.as_string();
    const auto steps = steps_of(contents.fields.size() * for_compared_path + written.size());
    if (!effort.spend(steps, reading_values)) return;
    if (may_name_forwarder(place)) contents.hides_forwarders = true;
    if (is_in_field(place.path, contents.fields)) continue;
    const auto digest = place.is_whole_block ? digest_of_text(written) : of_file;
    contents.placeholders.push_back(open_field(place.path, position_of(place.node), digest));
  }
}

void relocate(const ConfigText& expanded, ConfigContents& contents) {
  for (auto* fields : {&contents.fields, &contents.zeroed, &contents.placeholders})
    for (auto& field : *fields) field.value.position = expanded.in_original(field.value.position);
  for (auto& credential : contents.credentials)
    credential.position = expanded.in_original(credential.position);
}

std::optional<FieldValue> read_one(const GoType& type, const std::string& text) {
  const auto document = yaml::read_as_go_v2(text);
  const auto root = document.root();
  if (!root || root.kind() != NodeKind::mapping || root.size() != 1) return std::nullopt;
  const auto node = root.entry(0).value;
  return node && !node.is_null() ? typed_value(type, node) : std::nullopt;
}

// As the version that finds the fewest faults; that version goes to `contents`. Nothing is kept of
// a decoding that go-yaml gives up on, as on an alias bomb.
DecodedConfig decode_as_nearest(GoNode root, const std::vector<GoNode>& leaving,
                                ConfigSettings settings, std::vector<Version> versions,
                                ConfigContents& contents) {
  versions.push_back(settings.version);
  DecodedConfig best;
  std::size_t fewest = SIZE_MAX;
  while (!versions.empty() && fewest > 0) {
    settings.version = versions.back();
    versions.pop_back();
    auto decoded = decode_config(root, leaving, settings);
    std::erase_if(versions, [&](Version other) { return decoded.decoded_alike.contains(other); });
    if (decoded.is_cut_short || decoded.faults.size() >= fewest) continue;
    fewest = decoded.faults.size();
    best = std::move(decoded);
    contents.version = settings.version;
  }
  contents.is_decoded = fewest == 0 && !root.is_null();
  if (best.faults.empty() || !(is_later(settings.fit) || settings.is_lifted)) return best;
  // The faults may be new names, or be lifted by the policy.
  settings.version = contents.version;
  Report report(0, 0);
  report.judge_for(settings);
  report_faults(best.faults, settings, report);
  contents.is_decoded = !report.tempo_rejects();
  return best;
}

// Returns the values whose wrong type the policy lifts. In place of a section, such a value may set
// any of its fields, so it is added to the open places too.
std::vector<GoNode> take_lifted_values(const ConfigSettings& settings, DecodedConfig& config) {
  std::vector<GoNode> lifted;
  for (const ConfigFault& fault : config.faults) {
    if (fault.kind != Fault::Kind::wrong_type || lifted.size() == DecodedConfig::max_open ||
        !settings.lifts(code::config_wrong_type.code, {}, fault.path))
      continue;
    lifted.push_back(fault.node);
    if (is_config_section(fault.path)) config.open.push_back({{.node = fault.node}, fault.path});
  }
  return lifted;
}

}  // namespace

ConfigContents config_contents(std::string_view text, const ConfigSettings& given,
                               const std::vector<Version>& others) {
  Effort own(yaml::ample_steps(text.size()));
  ConfigSettings settings = given;
  if (settings.yaml.effort == nullptr) settings.yaml.effort = &own;
  const auto file = parse_config(text, settings);
  const ConfigText& expanded = file->expanded;
  ConfigContents contents;
  contents.version = settings.version;
  if (const auto position = expanded.unknown_from()) {
    contents.placeholders.push_back(open_field({}, *position, digest_of_text(text)));
    return contents;
  }
  const GoNode root = file->tree.root();
  contents.is_beyond_limits = file->tree.outcome() == yaml::GoOutcome::limited;
  if (!root || file->tree.outcome() != yaml::GoOutcome::accepted) return contents;
  auto best = decode_as_nearest(root, file->leaving, settings, others, contents);
  add_fields(best.stored, take_lifted_values(settings, best), settings, contents);
  add_zeroed(best.stored, *settings.yaml.effort, contents);
  add_open_places(best.open, text, *settings.yaml.effort, contents);
  relocate(expanded, contents);
  return contents;
}

std::string path_of_default(std::string_view limit, const ConfigContents& contents) {
  const auto* const spec = Schema::compiled_in().find(limit);
  if (!contents.has_flat_defaults || spec == nullptr)
    return std::string(defaults_prefix).append(limit);
  return "overrides." + std::string(spec->legacy_path.empty() ? limit : spec->legacy_path);
}

std::string scoped_config_path(std::string_view path) {
  const auto* const spec = parent_of(path) == "overrides"
                               ? Schema::compiled_in().legacy().child(last_of(path))
                               : nullptr;
  return spec == nullptr ? std::string(path) : std::string(defaults_prefix).append(spec->path);
}

std::optional<Field> config_default(std::string_view path, Version version) {
  const auto* const row = find_in(path, version);
  if (row == nullptr || row->default_value.empty()) return std::nullopt;
  const GoType& type = config_fields().type_of(*row);
  auto value = read_one(type, "value: " + std::string(row->default_value) + "\n");
  if (!value) return std::nullopt;
  value->position = {};
  return Field{std::string(path), *std::move(value)};
}

std::optional<FieldValue> config_zero(std::string_view path) {
  const auto* const row = find_in_any(path);
  return row == nullptr ? std::nullopt : zero_of(*row);
}

Result<FieldValue> read_config_text(std::string_view path, std::string_view scalar) {
  const auto* const row = find_in_any(path);
  if (row == nullptr) return failure("no known version of Tempo has this field");
  const GoType& type = config_fields().type_of(*row);
  for (const auto& text :
       {"value: " + std::string(scalar) + "\n", "value: [" + std::string(scalar) + "]\n"})
    if (auto value = read_one(type, text)) return *std::move(value);
  return failure(is_compared_only(type) ? "only required and forbidden apply to this field"
                                        : "expected a value of the type " + std::string(type.name));
}

bool is_config_field(std::string_view path) {
  const auto* const row = find_in_any(path);
  return row != nullptr && !is_section(*row);
}

bool is_config_field(std::string_view path, Version version) {
  const auto* const row = find_in(path, version);
  return row != nullptr && !is_section(*row);
}

Diagnostic PlainCredential::in_config_map() const {
  return diagnostic(
      code::configmap_plaintext_credential, position,
      "plaintext credential in '" + path + "', readable by anyone who can read ConfigMaps",
      "write ${NAME} and run Tempo with -config.expand-env=true, name a file, or use workload "
      "identity",
      path);
}

bool is_config_section(std::string_view path) {
  const auto* const row = find_in_any(path);
  return row != nullptr && is_section(*row);
}

std::vector<std::string> config_paths() {
  std::vector<std::string> paths;
  const auto every_row = [](const FieldRow& /*row*/) { return true; };
  for_each_field(
      every_row, [&](const FieldRow& /*row*/, const std::vector<std::string_view>& names) {
        const bool is_named = std::none_of(names.begin(), names.end(), [](std::string_view name) {
          return name.starts_with('<');
        });
        if (is_named) paths.push_back(path_of(names));
      });
  paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
  return paths;
}

}  // namespace tempo_admission::tempo
