// Reads distributor.receivers as the Collector's confmap does when the distributor starts: names
// are case-sensitive, a null is an empty block, and types are strict since Tempo 2.7.
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "tempo/config/rules/config_rule.hpp"
#include "tempo/config/running/receiver_fields.hpp"
#include "tempo/config/running/running_rule.hpp"
#include "tempo/findings/later_release.hpp"
#include "tempo/findings/messages.hpp"
#include "tempo/findings/path.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo/schema/field_value.hpp"
#include "tempo/strict/types/block_fields.hpp"
#include "tempo/values/values.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/yaml/go_document.hpp"
#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;
using yaml::NodeKind;

constexpr std::string_view distributor_fails_suffix = ": the distributor would not start";

bool matches_type_without_conversion(Shape shape, const yaml::Scalar& value) {
  const bool is_text = std::holds_alternative<std::string>(value);
  const bool is_boolean = std::holds_alternative<bool>(value);
  if (shape == Shape::flag) return is_boolean;
  if (shape == Shape::number || shape == Shape::duration) return !is_text && !is_boolean;
  return !is_boolean && (is_text || !go_float(value));  // for a list, a string is split at commas
}

// Returns whether the Collector accepts the scalar for a field of this type. Before Tempo 2.7, it
// converts scalars to the field's type. For those versions, a number field rejects here only the
// likely mistake: a size with a unit, such as "4MB".
bool scalar_fits_field_type(Shape shape, const yaml::Scalar& value, Version version) {
  const auto* text = std::get_if<std::string>(&value);
  if (text != nullptr && shape == Shape::duration) return parse_go_duration(*text).has_value();
  if (version >= Version::v2_7) return matches_type_without_conversion(shape, value);
  return text == nullptr || shape != Shape::number || text->find_first_of("GMKgmk") == text->npos;
}

// Returns whether the node has the type that `shape` requires. `node` must not be a YAML null.
bool node_fits_field_type(Shape shape, GoNode node, Version version) {
  if (shape == Shape::anything) return true;
  if (is_mapping_type(shape)) return node.kind() == NodeKind::mapping;
  if (node.kind() == NodeKind::scalar) return scalar_fits_field_type(shape, node.value(), version);
  return shape == Shape::list &&
         (node.kind() == NodeKind::sequence || (version < Version::v2_7 && node.size() == 0));
}

// The message does not quote the value, which may be a credential.
Message receiver_type_error_message(const ReceiverField& field) {
  const auto must_be = [&](std::string_view expected_type, std::string hint) {
    return Message{in_quotes(field.name) + " must be " + std::string(expected_type) +
                       std::string(distributor_fails_suffix),
                   std::move(hint)};
  };
  if (field.port != 0)
    return must_be("a mapping", "write endpoint: 0.0.0.0:" + std::to_string(field.port) + " in it");
  if (is_mapping_type(field.shape))
    return must_be("a mapping", "write 'key: value' lines below it");
  if (field.shape == Shape::number) return must_be("a number", "write it without quotes or a unit");
  if (field.shape == Shape::flag) return must_be("true or false", "write it without quotes");
  if (field.shape == Shape::duration) return must_be("a duration", "write a unit: h, m, s or ms");
  if (field.shape == Shape::list) return must_be("a list", "write [a, b]");
  return must_be("a string", field.name == "endpoint" ? "write HOST:PORT" : "write it in quotes");
}

// Returns the relative paths of the children of `block` that have a field called `name`. If there
// are none, returns those of the grandchildren that have it.
std::vector<std::string> find_blocks_with_field(std::string_view name, Shape block) {
  std::vector<std::string> children;
  std::vector<std::string> grandchildren;
  for (const auto& child : receiver_fields(block)) {
    if (child.shape == Shape::remote_sampling) continue;  // deprecated, and rarely intended
    if (find_receiver_field(child.shape, name) != nullptr) children.emplace_back(child.name);
    for (const auto& inner : receiver_fields(child.shape))
      if (find_receiver_field(inner.shape, name) != nullptr)
        grandchildren.push_back(std::string(child.name) + '.' + std::string(inner.name));
  }
  return children.empty() ? grandchildren : children;
}

class ReceiverReader {
 public:
  explicit ReceiverReader(const ConfigReading& reading) : reading_(reading) {}

  // Checks the entries of `mapping`. The recursion is bounded, because it follows the built-in
  // table of receiver fields.
  void read_block(Shape block, GoNode mapping, const Path& path) {
    const BlockFields fields(mapping);
    for (const auto& entry : fields.entries()) {
      constexpr std::uint64_t cost_per_entry = 3'000;  // instructions
      if (!charge_budget(cost_per_entry + entry.key.as_string().size() + entry.value.view().size))
        return;
      read_entry(block, entry, path);
    }
  }

  Receivers take() { return std::move(receivers_); }

 private:
  bool charge_budget(std::uint64_t instructions) {
    if (reading_.settings().yaml.effort->spend(steps_of(instructions), "checking the receivers"))
      return true;
    receivers_.is_whole = false;
    return false;
  }

  void read_entry(Shape block, const yaml::GoEntry& entry, const Path& parent) {
    const auto key = entry.key.as_string();
    const Path path = parent.below(key);
    // A receiver's key may have an instance name after its type, as in "otlp/2".
    const auto name = block == Shape::receivers ? key.substr(0, key.find('/')) : key;
    const auto* field = find_receiver_field(block, name);
    receivers_.reads_kafka |= block == Shape::receivers && name == "kafka";
    // confmap reads the key "a::b" as the field b inside a.
    if (has_env_syntax(entry.key) || key.find("::") != std::string_view::npos)
      receivers_.is_whole = false;
    else if (field == nullptr)
      report_unknown(block, name, entry.key, path);
    else if (check_field_exists_in_version(block, *field, entry.key, path))
      read_value(*field, entry, path);
  }

  void read_value(const ReceiverField& field, const yaml::GoEntry& entry, const Path& path) {
    const GoNode value = entry.value;
    if (has_env_syntax(value)) {
      receivers_.is_whole = receivers_.is_whole && !is_mapping_type(field.shape);
      return;
    }
    if (!value.is_null() && !node_fits_field_type(field.shape, value, reading_.version()))
      return report_error(code::config_invalid_receiver, value, path,
                          [&] { return receiver_type_error_message(field); });
    if (field.shape == Shape::duration) check_bare_duration(value, path, "", reading_);
    if (!is_mapping_type(field.shape)) return;
    read_block(field.shape, value, path);
    if (field.port != 0) record_listener(field, entry, path);
    if (field.shape == Shape::otlp || field.shape == Shape::jaeger)
      check_protocols(field, entry, path);
  }

  void record_listener(const ReceiverField& field, const yaml::GoEntry& entry, const Path& path) {
    const BlockFields fields(entry.value);
    const bool is_off = fields.has("enabled") && !fields.flag("enabled");
    if (has_env_syntax(fields.last("enabled"))) receivers_.is_whole = false;
    if (is_off || fields.text("transport").starts_with("unix")) return;
    receivers_.listeners.push_back({path.text(), entry.key, fields.last("endpoint"), field.port});
  }

  void check_protocols(const ReceiverField& field, const yaml::GoEntry& entry, const Path& path) {
    const BlockFields fields(entry.value);
    if (!receivers_.is_whole || !fields.keys("protocols").empty()) return;
    const bool is_otlp = field.shape == Shape::otlp;
    const std::uint16_t grpc_port = is_otlp ? 4317 : 14250;
    const Listener receiver{path.text(), entry.key, {}, grpc_port};
    constexpr auto refuses_empty_jaeger = VersionSet::before(Version::v2_9_3);
    if (is_otlp || !fields.keys().empty() || !refuses_empty_jaeger.contains(reading_.version()))
      return receivers_.without_protocols.push_back(receiver);
    report_error(code::config_invalid_receiver, entry.key, path, [&] {
      return Message{"'jaeger' has no protocols" + std::string(distributor_fails_suffix),
                     missing_protocols_hint(receiver)};
    });
  }

  // Reports a field that this Tempo version lacks. The version may stand for several patch
  // releases; if only some of them lack the field, the finding is a warning. Returns whether the
  // field may exist.
  bool check_field_exists_in_version(Shape block, const ReceiverField& field, GoNode key,
                                     const Path& path) {
    const auto version = reading_.version();
    const auto holds = field.versions.holds_for(version);
    if (holds == VersionSet::Holds::always) return true;
    const bool is_certain = holds == VersionSet::Holds::never;
    FindingInfo info =
        finding_for_unknown_key(block, is_certain && !is_gone(field.versions, version));
    if (!is_certain) info.effect = Effect::warning;
    report_error(info, key, path, [&] {
      const auto* const prefix = block == Shape::receivers ? "no receiver " : "no field ";
      Message message{prefix + in_quotes(field.name) + " in Tempo " +
                          list_of(~field.versions & VersionSet::of(version)) +
                          std::string(distributor_fails_suffix),
                      std::string(field.removal_hint)};
      if (message.hint.empty()) message.hint = "remove it, or run Tempo " + list_of(field.versions);
      return message;
    });
    return !is_certain;
  }

  void report_unknown(Shape block, std::string_view name, GoNode key, const Path& path) {
    constexpr std::uint64_t cost_per_hint = 60'000;  // instructions
    receivers_.is_whole = false;
    const bool may_be_new = is_later(reading_.settings().fit) && charge_budget(cost_per_hint) &&
                            find_blocks_with_field(name, block).empty() &&
                            may_be_new_name(name, names_in(block));
    report_error(finding_for_unknown_key(block, may_be_new), key, path, [&] {
      const auto* const prefix = block == Shape::receivers ? "unknown receiver " : "unknown field ";
      Message message{
          prefix + quoted_excerpt(key.as_string()) + std::string(distributor_fails_suffix), ""};
      if (charge_budget(cost_per_hint)) add_unknown_field_hint(block, name, path, message);
      return message;
    });
  }

  void add_unknown_field_hint(Shape block, std::string_view name, const Path& path,
                              Message& message) const {
    if (const auto destinations = find_blocks_with_field(name, block); !destinations.empty()) {
      message.hint = "move it into '" + joined(destinations, "' or '") + "'";
      if (destinations.size() == 1 && block != Shape::receivers)
        message.move = {path.text(),
                        path.parent->text() + '.' + destinations[0] + '.' + std::string(name)};
      return;
    }
    const auto known_names = names_in(block);
    for (const std::string_view known : known_names)
      if (name.starts_with(std::string(known) + '_'))  // "tls_settings"
        message.hint = "did you mean " + in_quotes(known) + '?';
    if (name == path.name) message.fix = nearest_fix(name, known_names);
    if (message.fix || message.hint.empty()) message.hint = did_you_mean(name, known_names);
  }

  [[nodiscard]] std::vector<std::string_view> names_in(Shape block) const {
    std::vector<std::string_view> names;
    for (const auto& field : receiver_fields(block))
      if (field.versions.contains(reading_.version())) names.push_back(field.name);
    return names;
  }

  static FindingInfo finding_for_unknown_key(Shape block, bool may_be_new) {
    return block == Shape::receivers
               ? about_name(code::config_unknown_value, may_be_new)
               : about_name(code::config_invalid_receiver, may_be_new, NewName::field);
  }

  template <class MakeMessage>
  void report_error(const FindingInfo& code, GoNode node, const Path& path,
                    const MakeMessage& make_message) {
    receivers_.is_whole = false;
    reading_.report().add(code, position_of(node), path, make_message);
  }

  const ConfigReading& reading_;
  Receivers receivers_;
};

}  // namespace

std::string missing_protocols_hint(const Listener& receiver) {
  return "write protocols: {grpc: {endpoint: 0.0.0.0:" + std::to_string(receiver.default_port) +
         "}} in it";
}

Receivers read_receivers(const ConfigReading& reading) {
  const Path path{.name = "distributor.receivers"};
  ReceiverReader reader(reading);
  bool has_receivers = false;
  for (const auto map : reading.values().parts_of(path.name)) {
    has_receivers = has_receivers || map.size() > 0 || has_env_syntax(map);
    reader.read_block(Shape::receivers, map, path);
  }
  if (has_receivers) return reader.take();
  // Tempo falls back to defaultReceivers in modules/distributor/config.go.
  const std::string name(path.name);
  return {{{name, {}, {}, 4317}, {name, {}, {}, 14250}, {name, {}, {}, 14268}}};
}

}  // namespace tempo_admission::tempo
