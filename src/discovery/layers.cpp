#include "tempo_admission/discovery/layers.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <variant>

#include "discovery/file_names.hpp"
#include "discovery/helm_names.hpp"
#include "discovery/references.hpp"
#include "discovery/releases.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::discovery {
namespace {

using yaml::NodeKind;
using yaml::Value;

std::string single_quoted(std::string_view text) {
  std::string written = "'";
  for (const char c : text) written.append(c == '\'' ? 2 : 1, c);
  return written + '\'';
}

// As YAML. To --set, only these words and whole numbers are not strings, and "{a,b}" is a list.
std::string typed_as_set(std::string_view text) {
  if (text.starts_with('{') && text.ends_with('}')) {
    std::vector<std::string> items;
    for (text = text.substr(1, text.size() - 2); !text.empty();) {
      const auto item = text.substr(0, text.find(','));
      items.push_back(typed_as_set(item));
      text.remove_prefix(std::min(item.size() + 1, text.size()));
    }
    return '[' + joined(items) + ']';
  }
  const auto word = lower_case(text);
  const auto digits = text.substr(text.starts_with('-') ? 1 : 0);
  const bool is_number = text == "0" || (!digits.empty() && text.front() != '0' &&
                                         std::ranges::all_of(digits, is_digit));
  return is_number || word == "true" || word == "false" || word == "null" ? word
                                                                          : single_quoted(text);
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
  for (const std::string& key : keys) text += '{' + single_quoted(key) + ": ";
  return text + (layer.is_string ? single_quoted(value) : typed_as_set(value)) +
         std::string(keys.size(), '}');
}

bool has_template_below(const Value& value) {
  return (value.source && has_template(value.source.text())) ||
         std::ranges::any_of(value.items, has_template_below) ||
         std::ranges::any_of(value.members, has_template_below, &yaml::Member::value);
}

// The value at the end of a path, and the key or item that the path ends with.
struct Addressed {
  const Value* value = nullptr;
  yaml::Node written = {};
};

Addressed follow_path(const Value& document, const std::vector<std::string>& path) {
  Addressed at{&document, document.source};
  for (const std::string& step : path) {
    const auto& members = at.value->members;
    const auto member = std::ranges::find(members, step, &yaml::Member::key);
    std::size_t number = at.value->items.size();
    std::from_chars(step.data(), step.data() + step.size(), number);
    if (member != members.end())
      at = {&member->value, member->written};
    else if (number < at.value->items.size())
      at = {&at.value->items[number], at.value->items[number].source};
    else
      return {};
  }
  return at;
}

// The items of a list of layers have the path of the list.
std::string root_of(const Layer& layer) {
  std::span path(layer.path);
  if (!path.empty() && std::ranges::all_of(path.back(), is_digit))
    path = path.first(path.size() - 1);
  return path.empty() ? "" : joined(path, ".") + '.';
}

tl::unexpected<UnreadableFile> not_values(std::size_t file, std::string message,
                                          Position position = {}) {
  Diagnostic why;
  why.message = std::move(message);
  why.position = position;
  return tl::unexpected(UnreadableFile{file, std::move(why)});
}

Result<void, UnreadableFile> require_values(const Value& document, std::size_t file) {
  if (is_tempo_config(document))
    return not_values(file, "is a tempo.yaml, not Helm values; use --config instead of --values");
  if (document.kind != NodeKind::mapping && !is_null(document))
    return not_values(file, "Helm values must be a mapping", {1, 1});
  return {};
}

bool has_kind(const std::vector<Value>& documents, bool (*is_of_kind)(const Value&)) {
  return std::ranges::any_of(documents, [&](const Value& document) {
    return std::ranges::any_of(objects_in(document), [&](auto* one) { return is_of_kind(*one); });
  });
}

bool may_hold_values(const Value& object) {
  const auto kind = text_at(object, "kind");
  return kind.starts_with("Application") || kind == "HelmRelease" ||
         kind.starts_with("HelmChart") || is_for_operator(object);
}

bool is_judged_as_manifest(const Value& object) {
  const auto kind = text_at(object, "kind");
  return kind == "ConfigMap" || kind == "Service";
}

class LayerReader {
 public:
  LayerReader(std::span<const ValuesFile> files, Texts& texts) : files_(files), texts_(texts) {}

  Result<void, UnreadableFile> read_files();
  void add_release(Release release);
  // Those that the files declare, and one of all other values.
  Result<void, UnreadableFile> add_all_releases();
  AllValues take() { return std::move(all_); }
  void keep_objects();

 private:
  // Returns the files that declare the releases or have their values.
  std::set<std::string> add_declared_releases();
  void add_layer(const Layer& layer, ReleaseValues& values, std::vector<Value>& layers);
  void add_value(Addressed at, const Layer& layer, ReleaseValues& values,
                 std::vector<Value>& layers);
  void add_text(const Value& string, const Layer& layer, ReleaseValues& values,
                std::vector<Value>& layers);
  void leave_template(std::string path, Position position, bool is_secret) {
    all_.unread.push_back({std::move(path), position, "is a template; render it first", is_secret});
  }

  std::span<const ValuesFile> files_;
  Texts& texts_;
  std::vector<std::string> names_;  // distinct, also where a file is given twice
  std::map<std::string_view, std::size_t> numbers_;
  std::vector<std::vector<Value>> documents_;  // none of a template
  AllValues all_;
};

Result<void, UnreadableFile> LayerReader::read_files() {
  names_.reserve(files_.size());
  for (const auto& [text, lines_before, name] : files_) {
    const std::size_t number = names_.size();
    names_.emplace_back(numbers_.contains(name) ? '#' + std::to_string(number) : std::string(name));
    numbers_.emplace(names_.back(), number);
    auto documents = texts_.read(text, {.lines = lines_before});
    const bool is_template = has_template_ending(name)
                                 ? has_template(text) || text.find("${") != text.npos
                                 : !documents && has_template(text);
    if (is_template) leave_template(std::string(name_of(name)), {lines_before + 1, 1}, false);
    if (!documents && !is_template)
      return tl::unexpected(UnreadableFile{number, std::move(documents.error())});
    documents_.push_back(is_template ? std::vector<Value>() : *std::move(documents));
  }
  return {};
}

void LayerReader::add_text(const Value& string, const Layer& layer, ReleaseValues& values,
                           std::vector<Value>& layers) {
  const bool is_packed = layer.holder == Layer::Holder::packed_secret;
  auto documents = texts_.read_inside(string, is_packed ? Packing::base64 : Packing::none);
  if (documents) {
    if (documents->empty() || documents->back().kind != NodeKind::mapping) return;
    if (!values.ignored_document)
      values.ignored_document = texts_.ignored_document(documents->back());
    return layers.push_back(std::move(documents->back()));
  }
  values.release.is_complete = false;
  // Values of other charts are nobody's business here.
  const std::string_view text = string.source.text();
  const bool is_secret = layer.holder != Layer::Holder::plain;
  if (!is_in_table(base_name(values.release.chart.name)) && !is_secret &&
      text.find("overrides") == text.npos)
    return;
  const auto path = joined(layer.path, ".");
  if (has_template(text))
    return leave_template(path, texts_.place(string.source, string.text), is_secret);
  Diagnostic& why = all_.errors.emplace_back(std::move(documents.error()));
  why.severity = Severity::error;
  why.message =
      "the values in '" + path + "' cannot be read" + (is_secret ? "" : ": " + why.message);
}

void LayerReader::add_layer(const Layer& layer, ReleaseValues& values, std::vector<Value>& layers) {
  const auto number = numbers_.find(layer.file);
  if (number == numbers_.end() || layer.document >= documents_[number->second].size()) {
    values.release.is_complete = false;
    return;
  }
  const auto& documents = documents_[number->second];
  const auto [value, written] =
      follow_path(layer.path.empty() ? documents.back() : documents[layer.document], layer.path);
  if (value != nullptr && written) add_value({value, written}, layer, values, layers);
}

void LayerReader::add_value(Addressed at, const Layer& layer, ReleaseValues& values,
                            std::vector<Value>& layers) {
  const auto [value, written] = at;
  const bool is_secret = layer.holder != Layer::Holder::plain;
  const Position position = texts_.place(written, value->text);
  const bool is_encrypted = value->source.text().starts_with("ENC[");
  if (is_encrypted || (layer.may_be_template && has_template_below(*value))) {
    values.release.is_complete = false;
    leave_template(joined(layer.path, "."), position, is_secret);
    if (is_encrypted) all_.unread.back().reason = "encrypted with SOPS; check the decrypted file";
    return;
  }
  values.is_secret |= is_secret;
  if (!layer.parameter.empty()) {
    // An item of a list ("a[0].b") is not a layer: it changes the list that is there.
    if (is_secret || layer.parameter.find('[') != std::string::npos)
      values.release.is_complete = false;
    else
      layers.push_back(texts_.read_made(parameter_text(layer, value->source.text()), position));
  } else if (value->kind == NodeKind::mapping) {
    if (!values.ignored_document && layer.path.empty())
      values.ignored_document = texts_.ignored_document(*value);
    layers.push_back(*value);
  } else if (std::holds_alternative<std::string>(value->scalar)) {
    add_text(*value, layer, values, layers);
  }
}

void LayerReader::add_release(Release release) {
  ReleaseValues& values = all_.releases.emplace_back(ReleaseValues{std::move(release)});
  std::vector<Value> layers;
  std::set<std::string> roots;
  for (const Layer& layer : values.release.layers) {
    add_layer(layer, values, layers);
    if (layer.parameter.empty()) roots.insert(root_of(layer));
  }
  std::erase_if(layers, is_null);
  values.merged = merge(std::move(layers));
  if (roots.size() == 1) values.root = *roots.begin();
}

std::set<std::string> LayerReader::add_declared_releases() {
  std::vector<FileFacts> facts;
  for (std::size_t file = 0; file < files_.size(); ++file) {
    facts.push_back({.file = names_[file]});
    for (std::size_t number = 0; number < documents_[file].size(); ++number)
      add_references(documents_[file][number], number, texts_, facts.back());
  }
  std::set<std::string> used;
  for (FoundRelease& found : releases_in(facts, FileNames({names_.begin(), names_.end()}))) {
    // Values may have anything, also what looks like a release of another chart.
    const auto& documents = documents_[numbers_.at(found.place.file)];
    if (!found.is_tempos && !is_object(documents.back())) continue;
    used.insert(found.place.file);
    for (const Layer& layer : found.release.layers) used.insert(layer.file);
    for (const std::string& name : found.missing)
      if (found.is_tempos)
        all_.unread.push_back({name, {found.place.line, 1}, "is not among the files"});
    add_release(std::move(found.release));
  }
  return used;
}

// Files with other objects may come with a release, such as its Namespace.
Result<void, UnreadableFile> LayerReader::add_all_releases() {
  const auto used = add_declared_releases();
  Release others;
  bool has_values = !used.empty();
  for (std::size_t file = 0; file < files_.size(); ++file) {
    const auto& documents = documents_[file];
    if (used.contains(names_[file]) || documents.empty() || has_kind(documents, may_hold_values)) {
      has_values = true;
    } else if (const Value& last = documents.back(); !is_object(last)) {
      if (auto required = require_values(last, file); !required) return required;
      others.layers.push_back({names_[file]});
      has_values = true;
    } else if (has_kind(documents, is_judged_as_manifest) ||
               (!has_values && file + 1 == files_.size())) {
      return not_values(file, "is a Kubernetes manifest; leave out --values");
    }
  }
  if (others.layers.empty()) return {};
  add_release(std::move(others));
  std::ranges::rotate(all_.releases, std::prev(all_.releases.end()));
  return {};
}

void LayerReader::keep_objects() {
  for (auto& documents : documents_)
    for (Value& document : documents)
      if (is_object(document)) all_.objects.push_back(std::move(document));
}

}  // namespace

Result<AllValues, UnreadableFile> read_values(std::span<const ValuesFile> files, ReadFrom from,
                                              const std::optional<Release>& release, Texts& texts) {
  LayerReader reader(files, texts);
  auto read = reader.read_files();
  if (read && release) {
    reader.add_release(*release);
    return reader.take();
  }
  if (read && from == ReadFrom::values) read = reader.add_all_releases();
  if (!read) return tl::unexpected(std::move(read.error()));
  reader.keep_objects();
  return reader.take();
}

}  // namespace tempo_admission::discovery
