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

constexpr const char* encrypted = "encrypted with SOPS; check the decrypted file";
// Keys of the charts and of their components below which nothing changes Tempo's settings.
constexpr std::string_view harmless_values =
    "ingress route resources persistence annotations podAnnotations labels podLabels nodeSelector "
    "tolerations affinity serviceAccount serviceMonitor env extraEnv extraEnvFrom service "
    "priorityClassName extraObjects";

// Below these, a key of that name is a tenant or a setting.
constexpr std::string_view keys_of_settings =
    "per_tenant_overrides overrides global_overrides structuredConfig config storage receivers";

bool is_harmless(std::span<const std::string_view> path) {
  for (const std::string_view key : path) {
    if (is_listed(key, keys_of_settings)) return false;
    if (is_listed(key, harmless_values)) return true;
  }
  return false;
}

// As YAML. To --set, only these words and whole numbers are not strings, and "{a,b}" is a list.
std::string typed_as_set(std::string_view text) {
  if (text.starts_with('{') && text.ends_with('}') && !has_template(text)) {
    std::vector<std::string> items;
    for (const auto item : split(text.substr(1, text.size() - 2), ','))
      items.push_back(typed_as_set(item));
    return '[' + joined(items) + ']';
  }
  const auto word = lower_case(text);
  const auto digits = text.substr(text.starts_with('-') ? 1 : 0);
  const bool is_number = text == "0" || (!digits.empty() && text.front() != '0' &&
                                         std::ranges::all_of(digits, is_digit));
  return is_number || is_one_of(word, {"true", "false", "null"}) ? word : quote_for_yaml(text);
}

// "{'a': {'b.c': VALUE}}" of "a.b\.c".
std::string parameter_text(const Layer& layer, std::string_view value) {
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

std::string typed(std::string_view text, Layer::Typing typing) {
  const bool has_quotes =
      text.size() > 1 && text.find_first_of("'\"") == 0 && text.back() == text.front();
  if (typing == Layer::Typing::infer_unless_quoted && has_quotes)
    return quote_for_yaml(text.substr(1, text.size() - 2));
  return typing == Layer::Typing::string ? quote_for_yaml(text) : typed_as_set(text);
}

// `type` is what typed() makes of the text.
std::string set_flag(const std::string& name, std::string_view text, std::string_view type) {
  const bool is_string = type.starts_with('"');
  std::string flag = (is_string ? "--set-string=" : "--set=") + name + '=';
  for (const char c : text) {
    if (c == '\\' || (is_string && (c == ',' || c == '{'))) flag += '\\';
    flag += c;
  }
  return flag;
}

// "spec.values"; the items of a list of layers have the path of the list.
std::string path_of(const Address& address) {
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
      if (layer.parameter.empty()) roots.insert(path_of(layer.address));
    }
    helm::ReleaseValues& values = merged_.values;
    values.merged = helm::merge(std::move(layers_));
    if (roots.size() == 1 && !roots.begin()->empty()) values.root = *roots.begin() + '.';
    merged_.is_enabled =
        std::ranges::all_of(release_.conditions, [this](auto& one) { return holds(one); });
    if (const Value* own = find_path(values.merged, release_.subchart)) note_unknown(*own, {});
    return std::move(merged_);
  }

  [[nodiscard]] const std::vector<std::string>& flags() const { return flags_; }

 private:
  // The first of its paths that has a boolean decides. Source: pkg/chartutil/dependencies.go.
  [[nodiscard]] bool holds(std::string_view condition) const {
    for (const auto path : split(condition, ','))
      if (const Value* value = find_path(merged_.values.merged, without_blanks_around(path)))
        if (const bool* is_on = std::get_if<bool>(&value->scalar)) return *is_on;
    return true;
  }

  // `parameter` is the name of the one value that is missing, if only one is.
  void add_gap(Place place, std::string reason, std::string_view parameter = {}) {
    merged_.gaps.push_back({.place = std::move(place),
                            .reason = std::move(reason),
                            .only_value = relative_to_subchart(value_path_of_parameter(parameter),
                                                               release_.subchart)});
  }

  void add_unread_text(Place place, std::string reason) {
    add_gap(std::move(place), std::move(reason));
    merged_.gaps.back().has_unread_settings = true;
  }

  void add_layer(const Layer& layer) {
    const std::string& file = layer.address.file;
    const bool is_file = !layer.address.document && layer.address.steps.empty();
    merged_.values.is_secret |= layer.holder != Layer::Holder::plain && !layer.text;
    if (layer.text || (is_file && !layer.parameter.empty()))
      return add_text(layer, layer.text.value_or(std::string(documents_.text(file).value_or(""))),
                      documents_.position(file, std::max(layer.line, 1U)));
    if (is_file && is_unread_template(layer))
      return add_unread_text({file}, "is a template; render it first");
    if (const Documents::Parsed& parsed = documents_.parsed(file); !parsed) {
      if (documents_.text(file)) merged_.failures.push_back(describe(file, parsed.error()));
      return add_unread_text({file}, "its values cannot be read");
    }
    if (const Value* value = documents_.find(layer.address)) add_value(layer, *value);
  }

  // The variables of Terraform's templates can be filled in, but no loop or condition is run.
  bool is_unread_template(const Layer& layer) {
    const std::string& file = layer.address.file;
    const auto text = documents_.text(file).value_or("");
    if (!layer.variables || !layer.variables->has_braces) return is_template_file(file, documents_);
    return has_any_word(text, {"%{"}) ||
           (!documents_.parsed(file) && (has_template(text) || has_any_word(text, {"${"})));
  }

  void add_value(const Layer& layer, const Value& value) {
    const Place place = documents_.place(value);
    const std::string written(value.source ? value.source.text() : "");
    if (written.starts_with("ENC[") || find_path(value, "sops.mac") != nullptr)
      return add_gap(place, encrypted, layer.parameter);
    if (value.kind == NodeKind::scalar) return add_scalar(layer, value, written);
    if (!layer.parameter.empty())
      return add_gap(place, "a list as a parameter is not followed", layer.parameter);
    add_mapping(layer, value,
                !layer.address.steps.empty() && layer.variables && layer.variables->drops_quotes);
  }

  void add_scalar(const Layer& layer, const Value& value, const std::string& written) {
    const bool is_packed = layer.holder == Layer::Holder::packed_secret;
    if (!layer.parameter.empty())
      return add_text(layer, is_packed ? decode_base64(written).value_or("") : written,
                      documents_.position(value));
    if (!std::holds_alternative<std::string>(value.scalar)) return;
    const Documents::Parsed& inner =
        documents_.inside(value, is_packed ? Packing::base64 : Packing::none);
    if (inner && !inner->empty()) return add_mapping(layer, inner->back(), false);
    if (!inner) refuse_string(layer, written, documents_.place(value), inner.error());
  }

  // Values of other charts are nobody's business here.
  void refuse_string(const Layer& layer, std::string_view text, const Place& place,
                     Diagnostic why) {
    const bool is_secret = layer.holder != Layer::Holder::plain;
    if (!installs_tempo(release_.chart.name) && !is_secret && !has_any_word(text, {"overrides"}))
      return;
    const bool is_template =
        has_template(text) || (layer.variables && !expand(text, *layer.variables).unknown.empty());
    add_unread_text(place,
                    is_template ? "is a template; render it first" : "its values cannot be read");
    if (is_template) return;
    const Place at = documents_.place(why.position);
    why.position.line = at.line;
    why.message = "the values in " + in_quotes(path_of(layer.address)) + " cannot be read" +
                  (is_secret ? "" : ": " + why.message);
    merged_.failures.push_back(describe(at.file, why));
  }

  void add_text(const Layer& layer, const std::string& text, Position start) {
    if (layer.parameter.empty()) {
      const Value value = texts_.read_made(text, start);
      if (value.kind != NodeKind::mapping)
        add_unread_text(documents_.place(start), "its values cannot be read");
      return add_mapping(layer, value, false);
    }
    const auto value = filled(text, layer);
    const auto type = typed(value, layer.typing);
    // Other users of the machine can read a program's arguments.
    const bool is_flag =
        layer.holder == Layer::Holder::plain && layer.typing != Layer::Typing::infer_unless_quoted;
    std::erase_if(flags_,
                  [&](auto& flag) { return has_any_word(flag, {'=' + layer.parameter + '='}); });
    if (is_flag) flags_.push_back(set_flag(layer.parameter, value, type));
    // An item of a list ("a[0].b") is not a layer: it changes the list that is there.
    const auto name = layer.parameter.substr(0, layer.parameter.find('['));
    if (name == layer.parameter)
      return layers_.push_back(texts_.read_parameter(parameter_text(layer, type), start));
    if (is_harmless(names_in_path(name))) return;
    add_gap(documents_.place(start),
            "an item of a list, as in " + in_quotes(name + "[0]") + ", is not followed", name);
    if (is_flag && unknown_.empty()) merged_.gaps.back().resolvable_by = Renderer::helm;
  }

  void add_mapping(const Layer& layer, Value mapping, bool drops_quotes) {
    if (mapping.kind != NodeKind::mapping) return;
    if (!merged_.values.ignored_document)
      merged_.values.ignored_document = texts_.ignored_document(mapping);
    if (mentions(mapping, {"ENC[AES"}))
      merged_.gaps.push_back({documents_.place(mapping), encrypted, GapKind::variable, "ENC["});
    if (layer.variables) fill(mapping, layer, drops_quotes);
    if (!layer.is_patch) return layers_.push_back(std::move(mapping));
    const Value lower = helm::merge(std::exchange(layers_, {}));
    layers_.push_back(apply_patch(lower, mapping).value_or(mapping));
  }

  std::string filled(std::string_view text, const Layer& layer) {
    if (!layer.variables) return std::string(text);
    Expanded result = expand(text, *layer.variables);
    unknown_.insert(result.unknown.begin(), result.unknown.end());
    return std::move(result.text);
  }

  // The tool replaces text, so a value without quotes gets the type of what it then says.
  void fill(Value& value, const Layer& layer, bool drops_quotes) {
    for (Value& item : value.items) fill(item, layer, drops_quotes);
    for (Member& member : value.members) {
      member.key = filled(member.key, layer);
      fill(member.value, layer, drops_quotes);
    }
    auto* text = std::get_if<std::string>(&value.scalar);
    if (text == nullptr) return;
    const auto result = filled(*text, layer);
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

  // Only a variable that is still there after the merge, and may change a setting, leaves a gap.
  void note_unknown(const Value& value, std::string_view key) {
    if (unknown_.empty() || is_harmless(path_)) return;
    const auto* text = std::get_if<std::string>(&value.scalar);
    const Variables any{.has_braces = true,
                        .has_parentheses = true,
                        .has_bare_names = true,
                        .marks = {"{{", "ref+"}};
    for (const std::string& variable :
         expand(std::string(key) + ' ' + (text ? *text : ""), any).unknown) {
      if (!unknown_.contains(variable)) continue;
      Gap& gap = merged_.gaps.emplace_back(variable_gap(documents_.place(value), variable));
      if (key.find(variable) == std::string_view::npos) gap.only_value = joined(path_, ".");
      if (key == "tag") gap.kind = GapKind::patch;  // it decides which Tempo runs
    }
    for (const Value& item : value.items) note_unknown(item, {});
    for (const Member& member : value.members) {
      note_unknown(member.value, path_.emplace_back(member.key));
      path_.pop_back();
    }
  }

  const Release& release_;
  Documents& documents_;
  helm::Texts& texts_;
  MergedValues merged_;
  std::vector<Value> layers_;
  std::vector<std::string> flags_;
  std::vector<std::string_view> path_;  // of the value that note_unknown() is at
  std::set<std::string> unknown_;       // variables, as they are written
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
