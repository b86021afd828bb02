#include "tempo_admission/discovery/layers.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "discovery/text/object.hpp"
#include "discovery/text/trees.hpp"
#include "discovery/text/variables.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::discovery {
namespace {

constexpr const char* sops_encrypted_reason = "encrypted with SOPS; check the decrypted file";
// Keys of the charts and their components whose contents never affect Tempo's settings.
constexpr std::string_view harmless_values =
    "ingress route resources persistence annotations podAnnotations labels podLabels nodeSelector "
    "tolerations affinity serviceAccount serviceMonitor env extraEnv extraEnvFrom service "
    "priorityClassName extraObjects";

// Keys that contain Tempo's settings. Everything below them matters, even a key that is also in
// `harmless_values`, such as a tenant named "ingress".
constexpr std::string_view settings_keys =
    "per_tenant_overrides overrides global_overrides structuredConfig config storage receivers";

bool is_irrelevant_to_tempo_settings(std::span<const std::string_view> path) {
  for (const std::string_view key : path) {
    if (is_listed(key, settings_keys)) return false;
    if (is_listed(key, harmless_values)) return true;
  }
  return false;
}

// Returns `text` as YAML, with the type that Helm's --set would infer. Only true, false, null and
// whole numbers are not strings, and "{a,b}" is a list.
std::string helm_set_value_to_yaml(std::string_view text) {
  if (text.starts_with('{') && text.ends_with('}') && !has_template(text)) {
    std::vector<std::string> items;
    for (const auto item : split(text.substr(1, text.size() - 2), ','))
      items.push_back(helm_set_value_to_yaml(item));
    return '[' + joined(items) + ']';
  }
  const auto word = lower_case(text);
  const auto digits = text.substr(text.starts_with('-') ? 1 : 0);
  const bool is_number = text == "0" || (!digits.empty() && text.front() != '0' &&
                                         std::ranges::all_of(digits, is_digit));
  return is_number || is_one_of(word, {"true", "false", "null"}) ? word : quote_for_yaml(text);
}

// Returns the YAML that a --set parameter stands for: "a.b\.c" gives "{'a': {'b.c': VALUE}}".
std::string parameter_to_yaml(const Layer& layer, std::string_view value) {
  std::vector<std::string> keys(1);
  bool is_escaped = false;
  for (const char c : layer.parameter) {
    if (c == '.' && !is_escaped)
      keys.emplace_back();
    else if (c != '\\' || is_escaped)
      keys.back() += c;
    is_escaped = c == '\\' && !is_escaped;
  }
  std::string text;
  for (const std::string& key : keys) text += '{' + quote_for_yaml(key) + ": ";
  return text + std::string(value) + std::string(keys.size(), '}');
}

std::string to_typed_yaml(std::string_view text, Layer::Typing typing) {
  const bool has_quotes =
      text.size() > 1 && text.find_first_of("'\"") == 0 && text.back() == text.front();
  if (typing == Layer::Typing::infer_unless_quoted && has_quotes)
    return quote_for_yaml(text.substr(1, text.size() - 2));
  return typing == Layer::Typing::string ? quote_for_yaml(text) : helm_set_value_to_yaml(text);
}

// Returns a --set or --set-string flag. `typed_yaml` is the result of to_typed_yaml() for `text`.
std::string format_set_flag(const std::string& name, std::string_view text,
                            std::string_view typed_yaml) {
  const bool is_string = typed_yaml.starts_with('"');
  std::string flag = (is_string ? "--set-string=" : "--set=") + name + '=';
  for (const char c : text) {
    if (c == '\\' || (is_string && (c == ',' || c == '{'))) flag += '\\';
    flag += c;
  }
  return flag;
}

// Returns the keys of an address as a dotted path, such as "spec.values". A trailing list index is
// dropped, so all layers in one list have the same path.
std::string dotted_path_of(const Address& address) {
  std::vector<std::string_view> keys;
  for (const Address::Step& step : address.steps)
    if (!step.patch) keys.push_back(step.key);
  if (!keys.empty() && parse_index(keys.back())) keys.pop_back();
  return joined(keys, ".");
}

void add_files(const Address& address, std::vector<std::string>& files) {
  if (!address.file.empty() && std::ranges::count(files, address.file) == 0)
    files.push_back(address.file);
  for (const Address::Step& step : address.steps)
    if (step.patch) add_files(*step.patch, files);
}

class LayerReader {
 public:
  LayerReader(const Release& release, Documents& documents)
      : release_(release),
        documents_(documents),
        texts_(documents.texts()),
        merged_{.values = {release}, .failures = {}} {}

  MergedValues run() {
    std::set<std::string> roots;
    for (const Layer& layer : release_.layers) {
      add_layer(layer);
      if (layer.parameter.empty()) roots.insert(dotted_path_of(layer.address));
    }
    helm::ReleaseValues& values = merged_.values;
    values.merged = helm::merge(std::move(layers_));
    if (roots.size() == 1 && !roots.begin()->empty()) values.root = *roots.begin() + '.';
    merged_.is_enabled = std::ranges::all_of(release_.conditions, [this](auto& condition) {
      return is_dependency_condition_met(condition);
    });
    if (const Value* subchart_values = find_path(values.merged, release_.subchart))
      report_unknown_variables_in_values(*subchart_values, {});
    return std::move(merged_);
  }

  [[nodiscard]] const std::vector<std::string>& flags() const { return flags_; }

 private:
  // Evaluates a dependency's `condition`, a comma-separated list of value paths. The first path
  // that holds a boolean decides. Source: Helm's pkg/chartutil/dependencies.go.
  [[nodiscard]] bool is_dependency_condition_met(std::string_view condition) const {
    for (const auto path : split(condition, ','))
      if (const Value* value = find_path(merged_.values.merged, without_blanks_around(path)))
        if (const bool* is_on = std::get_if<bool>(&value->scalar)) return *is_on;
    return true;
  }

  // Records why some values are unknown. Pass `parameter` if only that --set parameter is affected.
  void record_unknown_values(Place place, std::string reason, std::string_view parameter = {}) {
    merged_.gaps.push_back({.place = std::move(place),
                            .reason = std::move(reason),
                            .only_value = relative_to_subchart(value_path_of_parameter(parameter),
                                                               release_.subchart)});
  }

  void record_unreadable_values(Place place, std::string reason) {
    record_unknown_values(std::move(place), std::move(reason));
    merged_.gaps.back().has_unread_settings = true;
  }

  void add_layer(const Layer& layer) {
    const std::string& file = layer.address.file;
    const bool is_file = !layer.address.document && layer.address.steps.empty();
    merged_.values.is_secret |= layer.holder != Layer::Holder::plain && !layer.text;
    if (layer.text || (is_file && !layer.parameter.empty()))
      return add_text_layer(layer,
                            layer.text.value_or(std::string(documents_.text(file).value_or(""))),
                            documents_.position(file, std::max(layer.line, 1U)));
    if (is_file && is_unsupported_template(layer))
      return record_unreadable_values({file}, "is a template; render it first");
    if (const Documents::Parsed& parsed = documents_.parsed(file); !parsed) {
      if (documents_.text(file)) merged_.failures.push_back(describe(file, parsed.error()));
      return record_unreadable_values({file}, "its values cannot be read");
    }
    if (const Value* value = documents_.find(layer.address)) add_value(layer, *value);
  }

  // Returns whether the layer's file is a template that cannot be evaluated here. Variables in
  // Terraform's templates can be expanded, but loops and conditions cannot.
  bool is_unsupported_template(const Layer& layer) {
    const std::string& file = layer.address.file;
    const auto text = documents_.text(file).value_or("");
    if (!layer.variables || !layer.variables->has_braces) return is_template_file(file, documents_);
    return has_any_word(text, {"%{"}) ||
           (!documents_.parsed(file) && (has_template(text) || has_any_word(text, {"${"})));
  }

  void add_value(const Layer& layer, const Value& value) {
    const Place place = documents_.place(value);
    const std::string raw_text(value.source ? value.source.text() : "");
    if (raw_text.starts_with("ENC[") || find_path(value, "sops.mac") != nullptr)
      return record_unknown_values(place, sops_encrypted_reason, layer.parameter);
    if (value.kind == NodeKind::scalar) return add_scalar(layer, value, raw_text);
    if (!layer.parameter.empty())
      return record_unknown_values(place, "a list as a parameter is not followed", layer.parameter);
    add_mapping_layer(
        layer, value,
        !layer.address.steps.empty() && layer.variables && layer.variables->drops_quotes);
  }

  void add_scalar(const Layer& layer, const Value& value, const std::string& raw_text) {
    const bool is_packed = layer.holder == Layer::Holder::packed_secret;
    if (!layer.parameter.empty())
      return add_text_layer(layer, is_packed ? decode_base64(raw_text).value_or("") : raw_text,
                            documents_.position(value));
    if (!std::holds_alternative<std::string>(value.scalar)) return;
    const Documents::Parsed& inner =
        documents_.parse_embedded(value, is_packed ? Packing::base64 : Packing::none);
    if (inner && !inner->empty()) return add_mapping_layer(layer, inner->back(), false);
    if (!inner) report_unparsable_values(layer, raw_text, documents_.place(value), inner.error());
  }

  // Reports a string that should hold values but is not valid YAML. The string is ignored if it
  // appears to belong to an unrelated chart.
  void report_unparsable_values(const Layer& layer, std::string_view text, const Place& place,
                                Diagnostic parse_error) {
    const bool is_secret = layer.holder != Layer::Holder::plain;
    if (!installs_tempo(release_.chart.name) && !is_secret && !has_any_word(text, {"overrides"}))
      return;
    const bool is_template =
        has_template(text) || (layer.variables && !expand(text, *layer.variables).unknown.empty());
    record_unreadable_values(
        place, is_template ? "is a template; render it first" : "its values cannot be read");
    if (is_template) return;
    const Place error_place = documents_.place(parse_error.position);
    parse_error.position.line = error_place.line;
    parse_error.message = "the values in " + in_quotes(dotted_path_of(layer.address)) +
                          " cannot be read" + (is_secret ? "" : ": " + parse_error.message);
    merged_.failures.push_back(describe(error_place.file, parse_error));
  }

  void add_text_layer(const Layer& layer, const std::string& text, Position start) {
    if (layer.parameter.empty()) {
      const Value value = texts_.read_made(text, start);
      if (value.kind != NodeKind::mapping)
        record_unreadable_values(documents_.place(start), "its values cannot be read");
      return add_mapping_layer(layer, value, false);
    }
    const auto value = expand_variables(text, layer);
    const auto typed_yaml = to_typed_yaml(value, layer.typing);
    // Secrets are never passed as flags, because other users of the machine can read a program's
    // arguments.
    const bool is_flag =
        layer.holder == Layer::Holder::plain && layer.typing != Layer::Typing::infer_unless_quoted;
    std::erase_if(flags_,
                  [&](auto& flag) { return has_any_word(flag, {'=' + layer.parameter + '='}); });
    if (is_flag) flags_.push_back(format_set_flag(layer.parameter, value, typed_yaml));
    // A parameter for a list item ("a[0].b") modifies the existing list, whereas a merged layer
    // would replace the whole list. So only parameters without an index become layers.
    const auto name = layer.parameter.substr(0, layer.parameter.find('['));
    if (name == layer.parameter)
      return layers_.push_back(texts_.read_parameter(parameter_to_yaml(layer, typed_yaml), start));
    if (is_irrelevant_to_tempo_settings(names_in_path(name))) return;
    record_unknown_values(
        documents_.place(start),
        "an item of a list, as in " + in_quotes(name + "[0]") + ", is not followed", name);
    if (is_flag && unknown_variables_.empty()) merged_.gaps.back().resolvable_by = Renderer::helm;
  }

  void add_mapping_layer(const Layer& layer, Value mapping, bool drops_quotes) {
    if (mapping.kind != NodeKind::mapping) return;
    if (!merged_.values.ignored_document)
      merged_.values.ignored_document = texts_.ignored_document(mapping);
    if (mentions(mapping, {"ENC[AES"}))
      merged_.gaps.push_back(
          {documents_.place(mapping), sops_encrypted_reason, GapKind::variable, "ENC["});
    if (layer.variables) expand_variables_in_tree(mapping, layer, drops_quotes);
    if (!layer.is_patch) return layers_.push_back(std::move(mapping));
    const Value earlier_layers = helm::merge(std::exchange(layers_, {}));
    layers_.push_back(apply_patch(earlier_layers, mapping).value_or(mapping));
  }

  std::string expand_variables(std::string_view text, const Layer& layer) {
    if (!layer.variables) return std::string(text);
    ExpandedText result = expand(text, *layer.variables);
    unknown_variables_.insert(result.unknown.begin(), result.unknown.end());
    return std::move(result.text);
  }

  // Expands the variables in all keys and strings of `value`. The deployment tool does this before
  // the YAML is parsed, so an unquoted `${PORT}` can become a number.
  void expand_variables_in_tree(Value& value, const Layer& layer, bool drops_quotes) {
    for (Value& item : value.items) expand_variables_in_tree(item, layer, drops_quotes);
    for (Member& member : value.members) {
      member.key = expand_variables(member.key, layer);
      expand_variables_in_tree(member.value, layer, drops_quotes);
    }
    auto* text = std::get_if<std::string>(&value.scalar);
    if (text == nullptr) return;
    const auto result = expand_variables(*text, layer);
    if (result == *text) return;
    *text = result;
    const auto style = value.source.style();
    const bool is_block = style >= yaml::ScalarStyle::literal;
    const bool has_no_quotes = style == yaml::ScalarStyle::plain || (drops_quotes && !is_block);
    if (!has_no_quotes) return;
    const Value retyped = texts_.read_made("a: " + result, documents_.position(value));
    if (retyped.members.size() == 1 && retyped.members[0].value.kind == NodeKind::scalar)
      value.scalar = retyped.members[0].value.scalar;
  }

  // Reports the variables in the merged values that could not be expanded. Skips keys that cannot
  // affect Tempo's settings.
  void report_unknown_variables_in_values(const Value& value, std::string_view key) {
    if (unknown_variables_.empty() || is_irrelevant_to_tempo_settings(path_)) return;
    const auto* text = std::get_if<std::string>(&value.scalar);
    const Variables all_syntaxes{.has_braces = true,
                                 .has_parentheses = true,
                                 .has_bare_names = true,
                                 .template_markers = {"{{", "ref+"}};
    for (const std::string& variable :
         expand(std::string(key) + ' ' + (text ? *text : ""), all_syntaxes).unknown) {
      if (!unknown_variables_.contains(variable)) continue;
      Gap& gap =
          merged_.gaps.emplace_back(make_unknown_variable_gap(documents_.place(value), variable));
      if (key.find(variable) == std::string_view::npos) gap.only_value = joined(path_, ".");
      if (key == "tag") gap.kind = GapKind::patch;  // the tag selects the Tempo version
    }
    for (const Value& item : value.items) report_unknown_variables_in_values(item, {});
    for (const Member& member : value.members) {
      report_unknown_variables_in_values(member.value, path_.emplace_back(member.key));
      path_.pop_back();
    }
  }

  const Release& release_;
  Documents& documents_;
  helm::Texts& texts_;
  MergedValues merged_;
  std::vector<Value> layers_;
  std::vector<std::string> flags_;
  std::vector<std::string_view> path_;  // the current path while searching for unknown variables
  std::set<std::string> unknown_variables_;  // as spelled in the values, such as "${NAME}"
};

}  // namespace

MergedValues merge_values(const Release& release, Documents& documents) {
  return LayerReader(release, documents).run();
}

std::vector<std::string> build_set_flags(const Release& release, Documents& documents) {
  LayerReader reader(release, documents);
  reader.run();
  return reader.flags();
}

std::vector<std::string> files_of(const Release& release) {
  std::vector<std::string> files;
  for (const Layer& layer : release.layers) add_files(layer.address, files);
  return files;
}

}  // namespace tempo_admission::discovery
