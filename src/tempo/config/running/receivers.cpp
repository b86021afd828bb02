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

constexpr std::string_view no_distributor = ": the distributor would not start";

bool has_strict_type(Shape shape, const yaml::Scalar& value) {
  const bool is_text = std::holds_alternative<std::string>(value);
  const bool is_flag = std::holds_alternative<bool>(value);
  if (shape == Shape::flag) return is_flag;
  if (shape == Shape::number || shape == Shape::duration) return !is_text && !is_flag;
  return !is_flag && (is_text || !go_float(value));  // for a list, a string is split at commas
}

// Before 2.7, scalars are converted. Of the strings that are not numbers, only sizes are likely.
bool fits_scalar(Shape shape, const yaml::Scalar& value, Version version) {
  const auto* text = std::get_if<std::string>(&value);
  if (text != nullptr && shape == Shape::duration) return parse_go_duration(*text).has_value();
  if (version >= Version::v2_7) return has_strict_type(shape, value);
  return text == nullptr || shape != Shape::number || text->find_first_of("GMKgmk") == text->npos;
}

// `node` is not null.
bool fits_shape(Shape shape, GoNode node, Version version) {
  if (shape == Shape::anything) return true;
  if (is_block_shape(shape)) return node.kind() == NodeKind::mapping;
  if (node.kind() == NodeKind::scalar) return fits_scalar(shape, node.value(), version);
  return shape == Shape::list &&
         (node.kind() == NodeKind::sequence || (version < Version::v2_7 && node.size() == 0));
}

// It does not repeat the value, which may be a credential.
Message shape_words(const ReceiverField& field) {
  const auto words = [&](std::string_view wanted, std::string hint) {
    return Message{
        in_quotes(field.name) + " must be " + std::string(wanted) + std::string(no_distributor),
        std::move(hint)};
  };
  if (field.port != 0)
    return words("a mapping", "write endpoint: 0.0.0.0:" + std::to_string(field.port) + " in it");
  if (is_block_shape(field.shape)) return words("a mapping", "write 'key: value' lines below it");
  if (field.shape == Shape::number) return words("a number", "write it without quotes or a unit");
  if (field.shape == Shape::flag) return words("true or false", "write it without quotes");
  if (field.shape == Shape::duration) return words("a duration", "write a unit: h, m, s or ms");
  if (field.shape == Shape::list) return words("a list", "write [a, b]");
  return words("a string", field.name == "endpoint" ? "write HOST:PORT" : "write it in quotes");
}

// The blocks below `block` that have this field, as paths: the nearest ones only.
std::vector<std::string> blocks_with(std::string_view name, Shape block) {
  std::vector<std::string> children;
  std::vector<std::string> deeper;
  for (const auto& child : receiver_fields(block)) {
    if (child.shape == Shape::remote_sampling) continue;  // deprecated, and seldom meant
    if (find_receiver_field(child.shape, name) != nullptr) children.emplace_back(child.name);
    for (const auto& inner : receiver_fields(child.shape))
      if (find_receiver_field(inner.shape, name) != nullptr)
        deeper.push_back(std::string(child.name) + '.' + std::string(inner.name));
  }
  return children.empty() ? deeper : children;
}

class ReceiverReader {
 public:
  explicit ReceiverReader(const ConfigReading& reading) : reading_(reading) {}

  // The recursion is as deep as the table of fields.
  void read_block(Shape block, GoNode mapping, const Path& path) {
    const BlockFields fields(mapping);
    for (const auto& entry : fields.entries()) {
      constexpr std::uint64_t for_entry = 3'000;  // instructions
      if (!spend(for_entry + entry.key.as_string().size() + entry.value.view().size)) return;
      read_entry(block, entry, path);
    }
  }

  Receivers take() { return std::move(found_); }

 private:
  bool spend(std::uint64_t instructions) {
    if (reading_.settings().yaml.effort->spend(steps_of(instructions), "checking the receivers"))
      return true;
    found_.is_whole = false;
    return false;
  }

  void read_entry(Shape block, const yaml::GoEntry& entry, const Path& parent) {
    const auto key = entry.key.as_string();
    const Path path = parent.below(key);
    // A name may follow the type of a receiver: "otlp/2".
    const auto name = block == Shape::receivers ? key.substr(0, key.find('/')) : key;
    const auto* field = find_receiver_field(block, name);
    found_.reads_kafka |= block == Shape::receivers && name == "kafka";
    // To confmap, "a::b" is the field b of the block a.
    if (has_env_syntax(entry.key) || key.find("::") != std::string_view::npos)
      found_.is_whole = false;
    else if (field == nullptr)
      report_unknown(block, name, entry.key, path);
    else if (is_in_version(block, *field, entry.key, path))
      read_value(*field, entry, path);
  }

  void read_value(const ReceiverField& field, const yaml::GoEntry& entry, const Path& path) {
    const GoNode value = entry.value;
    if (has_env_syntax(value)) {
      found_.is_whole = found_.is_whole && !is_block_shape(field.shape);
      return;
    }
    if (!value.is_null() && !fits_shape(field.shape, value, reading_.version()))
      return refuse(code::config_invalid_receiver, value, path, [&] { return shape_words(field); });
    if (field.shape == Shape::duration) check_bare_duration(value, path, "", reading_);
    if (!is_block_shape(field.shape)) return;
    read_block(field.shape, value, path);
    if (field.port != 0) note_listener(field, entry, path);
    if (field.shape == Shape::otlp || field.shape == Shape::jaeger)
      check_protocols(field, entry, path);
  }

  void note_listener(const ReceiverField& field, const yaml::GoEntry& entry, const Path& path) {
    const BlockFields fields(entry.value);
    const bool is_off = fields.has("enabled") && !fields.flag("enabled");
    if (has_env_syntax(fields.last("enabled"))) found_.is_whole = false;
    if (is_off || fields.text("transport").starts_with("unix")) return;
    found_.listeners.push_back({path.text(), entry.key, fields.last("endpoint"), field.port});
  }

  void check_protocols(const ReceiverField& field, const yaml::GoEntry& entry, const Path& path) {
    const BlockFields fields(entry.value);
    if (!found_.is_whole || !fields.keys("protocols").empty()) return;
    const bool is_otlp = field.shape == Shape::otlp;
    const std::uint16_t grpc_port = is_otlp ? 4317 : 14250;
    const Listener empty{path.text(), entry.key, {}, grpc_port};
    constexpr auto refuses_empty_jaeger = VersionSet::before(Version::v2_9_3);
    if (is_otlp || !fields.keys().empty() || !refuses_empty_jaeger.contains(reading_.version()))
      return found_.without_protocols.push_back(empty);
    refuse(code::config_invalid_receiver, entry.key, path, [&] {
      return Message{"'jaeger' has no protocols" + std::string(no_distributor),
                     missing_protocols_hint(empty)};
    });
  }

  // If only some patches of a minor version lack the field, that is a warning.
  bool is_in_version(Shape block, const ReceiverField& field, GoNode key, const Path& path) {
    const auto version = reading_.version();
    const auto holds = field.versions.holds_for(version);
    if (holds == VersionSet::Holds::always) return true;
    const bool is_certain = holds == VersionSet::Holds::never;
    FindingInfo info = code_of(block);
    if (!is_certain) info.effect = Effect::warning;
    refuse(info, key, path, [&] {
      const auto* const what = block == Shape::receivers ? "no receiver " : "no field ";
      Message words{what + in_quotes(field.name) + " in Tempo " +
                        list_of(~field.versions & VersionSet::of(version)) +
                        std::string(no_distributor),
                    std::string(field.successor)};
      if (words.hint.empty()) words.hint = "remove it, or run Tempo " + list_of(field.versions);
      return words;
    });
    return !is_certain;
  }

  void report_unknown(Shape block, std::string_view name, GoNode key, const Path& path) {
    constexpr std::uint64_t for_hint = 60'000;  // instructions
    found_.is_whole = false;
    refuse(code_of(block), key, path, [&] {
      const auto* const what = block == Shape::receivers ? "unknown receiver " : "unknown field ";
      Message words{what + quoted_excerpt(key.as_string()) + std::string(no_distributor), ""};
      if (spend(for_hint)) advise(block, name, path, words);
      return words;
    });
  }

  void advise(Shape block, std::string_view name, const Path& path, Message& words) const {
    if (const auto places = blocks_with(name, block); !places.empty()) {
      words.hint = "move it into '" + joined(places, "' or '") + "'";
      if (places.size() == 1 && block != Shape::receivers)
        words.move = {path.text(), path.parent->text() + '.' + places[0] + '.' + std::string(name)};
      return;
    }
    std::vector<std::string_view> known;
    for (const auto& field : receiver_fields(block)) {
      if (!field.versions.contains(reading_.version())) continue;
      known.push_back(field.name);
      if (name.starts_with(std::string(field.name) + '_'))  // "tls_settings"
        words.hint = "did you mean " + in_quotes(field.name) + '?';
    }
    if (name == path.name) words.fix = nearest_fix(name, known);
    if (words.fix || words.hint.empty()) words.hint = did_you_mean(name, known);
  }

  static const FindingInfo& code_of(Shape block) {
    return block == Shape::receivers ? code::config_unknown_value : code::config_invalid_receiver;
  }

  template <class MakeMessage>
  void refuse(const FindingInfo& code, GoNode node, const Path& path, const MakeMessage& words) {
    found_.is_whole = false;
    reading_.report().add(code, position_of(node), path, words);
  }

  const ConfigReading& reading_;
  Receivers found_;
};

}  // namespace

std::string missing_protocols_hint(const Listener& empty) {
  return "write protocols: {grpc: {endpoint: 0.0.0.0:" + std::to_string(empty.default_port) +
         "}} in it";
}

Receivers read_receivers(const ConfigReading& reading) {
  const Path path{.name = "distributor.receivers"};
  ReceiverReader reader(reading);
  bool has_any = false;
  for (const auto map : reading.values().parts_of(path.name)) {
    has_any = has_any || map.size() > 0 || has_env_syntax(map);
    reader.read_block(Shape::receivers, map, path);
  }
  if (has_any) return reader.take();
  // modules/distributor/config.go, defaultReceivers.
  const std::string name(path.name);
  return {{{name, {}, {}, 4317}, {name, {}, {}, 14250}, {name, {}, {}, 14268}}};
}

}  // namespace tempo_admission::tempo
