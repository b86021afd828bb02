#include "tempo/declared/checks.hpp"

#include <map>
#include <string>

#include "tempo/findings/path.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::Node;
using yaml::NodeKind;

struct KindWords {
  std::string name;
  std::string hint;  // how to write one
};

KindWords in_words(NodeKind kind) {
  if (kind == NodeKind::scalar) return {"a single value", "write a string"};
  if (kind == NodeKind::sequence) return {"a list", "start each item with \"- \""};
  return {"a mapping", "write \"field: value\", for example \"name: team-a\""};
}

constexpr std::size_t max_null_bytes = std::string_view("null").size();
constexpr int max_generation = 999'999'999;

bool is_null(Node node) {
  if (!node || node.kind() != NodeKind::scalar) return !node;
  if (node.text().size() > max_null_bytes) return false;
  const auto value = yaml::resolve(node);
  return value && std::holds_alternative<yaml::Null>(*value);
}

// A string, or a timestamp, which needs no quotes.
bool is_text(Node node) {
  const auto value = yaml::resolve(node);
  return value && (std::holds_alternative<std::string>(*value) ||
                   std::holds_alternative<yaml::Timestamp>(*value));
}

class PartReader {
 public:
  PartReader(std::size_t part, DeclaredReport& report, Declaration& declaration)
      : part_(part), report_(report), declaration_(declaration) {}

  void read(Node root) {
    const Path path;
    const auto top = fields(root, path, {"tenants", "access_policies", "tokens"});
    each(top, "tenants", [&](Node node, const Path& at) { read_tenant(node, at); });
    each(top, "access_policies", [&](Node node, const Path& at) { read_access_policy(node, at); });
    each(top, "tokens", [&](Node node, const Path& at) { read_token(node, at); });
  }

 private:
  // The known fields of a mapping.
  struct Block {
    Node node;
    const Path& path;
    std::map<std::string_view, Node> values = {};

    // Empty if it is absent or null.
    Node operator[](std::string_view name) const {
      return values.contains(name) ? values.at(name) : Node();
    }
  };

  void read_tenant(Node node, const Path& path) {
    const auto tenant =
        fields(node, path, {"name", "display_name", "status", "cluster", "secretNamespace"});
    declaration_.tenants.push_back({required_text(tenant, "name"), text(tenant, "display_name"),
                                    text(tenant, "status"), text(tenant, "cluster"),
                                    text(tenant, "secretNamespace")});
  }

  void read_access_policy(Node node, const Path& path) {
    const auto block = fields(node, path, {"name", "display_name", "status", "realms", "scopes"});
    DeclaredAccessPolicy policy{
        required_text(block, "name"), text(block, "display_name"), text(block, "status"), {}, {}};
    each(block, "realms",
         [&](Node realm, const Path& at) { policy.realms.push_back(read_realm(realm, at)); });
    each(block, "scopes", [&](Node scope, const Path& at) {
      if (auto written = text(scope, at)) policy.scopes.push_back(*std::move(written));
    });
    for (const std::string_view name : {"realms", "scopes"})
      if (const Node list = block[name];
          !list || (list.kind() == NodeKind::sequence && list.size() == 0))
        report_missing(block, name);
    declaration_.access_policies.push_back(std::move(policy));
  }

  DeclaredRealm read_realm(Node node, const Path& path) {
    const auto block = fields(node, path, {"tenant", "cluster", "label_policies"});
    DeclaredRealm realm{required_text(block, "tenant"), text(block, "cluster"), {}};
    each(block, "label_policies", [&](Node label_policy, const Path& at) {
      if (auto written = required_text(fields(label_policy, at, {"selector"}), "selector"))
        realm.selectors.push_back(*std::move(written));
    });
    return realm;
  }

  void read_token(Node node, const Path& path) {
    const auto token = fields(node, path,
                              {"name", "display_name", "status", "access_policy", "expiration",
                               "secretNamespace", "rotation"});
    const Path below = path.below("rotation");
    const auto rotation = fields(token["rotation"], below, {"generation", "oldValueUntil"});
    declaration_.tokens.push_back({.location = location(node.written_at(), path),
                                   .name = required_text(token, "name"),
                                   .display_name = text(token, "display_name"),
                                   .status = text(token, "status"),
                                   .access_policy = required_text(token, "access_policy"),
                                   .has_expiration = token["expiration"] || !has_fields(node),
                                   .expiration = text(token, "expiration"),
                                   .secret_namespace = text(token, "secretNamespace"),
                                   .generation = generation_in(rotation),
                                   .old_value_until = required_text(rotation, "oldValueUntil")});
  }

  int generation_in(const Block& rotation) {
    const Node node = rotation["generation"];
    if (!node) report_missing(rotation, "generation");
    if (!node || !expect(NodeKind::scalar, node, rotation.path.below("generation"))) return 1;
    const auto value = yaml::resolve(node);
    const auto* const number = value ? std::get_if<std::int64_t>(&*value) : nullptr;
    if (number != nullptr && *number > 1 && *number <= max_generation)
      return static_cast<int>(*number);
    report_.add(code::declared_wrong_type,
                location(node.written_at(), rotation.path.below("generation")),
                "generation must be a whole number from 2 to " + std::to_string(max_generation),
                "write 2 for the first rotation, and a higher number for each later one");
    return 1;
  }

  Block fields(Node mapping, const Path& path, std::initializer_list<std::string_view> names) {
    Block block{mapping, path};
    if (is_null(mapping) || !expect(NodeKind::mapping, mapping, path)) return block;
    for (std::size_t i = 0; i < mapping.size(); ++i) {
      const auto [key, value] = mapping.entry(i);
      const auto name = key.text();
      if (!is_one_of(name, names))  // a key that is a credential must not appear in a path
        report_unknown({key, value}, looks_like_secret(name) ? path : path.below(name), names,
                       mapping);
      else if (!is_null(value))
        block.values[name] = value;
    }
    return block;
  }

  void report_unknown(const yaml::Entry& entry, const Path& path,
                      std::span<const std::string_view> names, Node siblings) {
    const auto name = entry.key.text();
    const bool is_secret = has_credential_word(name, WordUse::declared_field);
    if (is_secret && !is_null(entry.value)) {
      report_.add(
          code::declared_secret_in_clear, location(entry.value.written_at(), path),
          quoted_or_redacted(name) +
              " contains a plaintext credential, readable by anyone who can read ConfigMaps",
          secret_hint);
      return;
    }
    if (!report_.admits(code::declared_unknown_field)) return;
    const auto hint = unknown_field_hint(name, names);
    report_.add(code::declared_unknown_field, location(entry.key.written_at(), path).about(name),
                "unknown field " + quoted_or_redacted(name),
                hint.value_or("supported fields: " + joined(names)),
                rename_of(name, names, siblings),
                hint ? Detail::none : Detail::lists_supported_fields);
  }

  // The nearest field, unless the mapping has it already. Large mappings are not searched.
  static std::optional<yaml::ScalarFix> rename_of(std::string_view name,
                                                  std::span<const std::string_view> names,
                                                  Node mapping) {
    constexpr std::size_t max_entries = 100;
    const auto nearest = nearest_name(name, names);
    if (!nearest || mapping.size() > max_entries || looks_like_secret(name)) return std::nullopt;
    for (std::size_t i = 0; i < mapping.size(); ++i)
      if (mapping.entry(i).key.text() == *nearest) return std::nullopt;
    return yaml::ScalarFix{std::string(name), std::string(*nearest)};
  }

  static std::optional<yaml::ScalarFix> in_quotes(std::string_view text) {
    if (text.find_first_of("\"\\") != std::string_view::npos) return std::nullopt;
    return yaml::ScalarFix{std::string(text), '"' + std::string(text) + '"'};
  }

  static std::optional<std::string> unknown_field_hint(std::string_view name,
                                                       std::span<const std::string_view> names) {
    if (name == "created_at") return "remove it: the admin API sets it";
    if (name == "tenantsByName") return "it is a value of the chart: render it with helm template";
    if (name == "<<") return "merge keys are not supported here: write the fields out";
    if (const auto nearest = nearest_name(name, names))
      return "did you mean '" + std::string(*nearest) + "'?";
    return std::nullopt;
  }

  template <class Read>
  void each(const Block& block, std::string_view name, Read&& read) {
    const Node list = block[name];
    const Path path = block.path.below(name);
    if (!list || !expect(NodeKind::sequence, list, path)) return;
    for (std::size_t i = 0; i < list.size(); ++i) read(list.item(i), path.at(i));
  }

  std::optional<LocatedText> text(Node node, const Path& path) {
    if (!node || !expect(NodeKind::scalar, node, path)) return std::nullopt;
    const Location where = location(node.written_at(), path);
    if (node.text().find("{{") != std::string_view::npos) {
      report_.add(code::declared_unrendered_template, where, "unrendered template",
                  "render it before it reaches the cluster, or write the value");
      return std::nullopt;
    }
    if (!is_text(node)) {
      report_.add(code::declared_wrong_type, where.about(node.text()).quoting(node.text()),
                  "YAML does not read " + quoted_or_redacted(node.text()) + " as a string",
                  "quote it", in_quotes(node.text()));
      return std::nullopt;
    }
    return LocatedText{node.text(), where.about(node.text())};
  }

  std::optional<LocatedText> text(const Block& block, std::string_view name) {
    return text(block[name], block.path.below(name));
  }

  std::optional<LocatedText> required_text(const Block& block, std::string_view name) {
    if (!block[name]) report_missing(block, name);
    return text(block, name);
  }

  // At the block. If that is not a mapping, it has already been reported.
  void report_missing(const Block& block, std::string_view name) {
    if (!block.node || !has_fields(block.node)) return;
    report_.add(code::declared_missing_field,
                location(block.node.written_at(), block.path.below(name)).about(name),
                "required field '" + std::string(name) + "' is missing or empty");
  }

  static bool has_fields(Node node) { return is_null(node) || node.kind() == NodeKind::mapping; }

  bool expect(NodeKind kind, Node node, const Path& path) {
    if (node.kind() == kind) return true;
    report_.add(code::declared_wrong_type,
                location(node.written_at(), path).about(in_words(kind).name),
                "expected " + in_words(kind).name + ", found " + in_words(node.kind()).name,
                in_words(kind).hint);
    return false;
  }

  [[nodiscard]] Location location(Position position, const Path& path) const {
    return {part_, path.text(), position};
  }

  std::size_t part_;
  DeclaredReport& report_;
  Declaration& declaration_;
};

}  // namespace

void read_declared(const yaml::Document& document, std::size_t part, DeclaredReport& report,
                   Declaration& declaration) {
  PartReader(part, report, declaration).read(document.root());
}

}  // namespace tempo_admission::tempo
