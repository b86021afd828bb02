#include "check/input/subject.hpp"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>
#include <variant>

#include "check/input/api_refusals.hpp"
#include "check/input/creation.hpp"
#include "check/input/entry.hpp"
#include "check/input/strings_only.hpp"
#include "tempo_admission/check/json_conversion.hpp"
#include "tempo_admission/yaml/node_count.hpp"

namespace tempo_admission::check {
namespace {

using yaml::Value;

constexpr std::string_view what_else =
    " (another kind of file? use --config, --overrides or --values)";
constexpr std::size_t max_list_depth = 8;
// The dump of a cluster may be far larger than one object.
constexpr yaml::Limits file_limits{256U << 20, 16'000'000, 10'000};

bool is_empty(const Value& document) {
  return document.kind == yaml::NodeKind::scalar &&
         std::holds_alternative<yaml::Null>(document.scalar);
}

bool is_review(const Value& object) {
  return text_of(object, "kind") == "AdmissionReview" &&
         text_of(object, "apiVersion").starts_with("admission.k8s.io/");
}

bool is_list(const Value& object) {
  const auto* const items = find_member(object, "items");
  return text_of(object, "kind").ends_with("List") && items != nullptr &&
         items->kind == yaml::NodeKind::sequence;
}

// By the path that findings about them have.
void add_annotations(Subject& subject, const yaml::Node& annotations) {
  if (!annotations || annotations.kind() != yaml::NodeKind::mapping) return;
  for (std::size_t i = 0; i < annotations.size(); ++i) {
    const yaml::Node key = annotations.entry(i).key;
    if (key.kind() == yaml::NodeKind::scalar)
      subject.keys["metadata.annotations[" + std::string(key.text()) + ']'] = key.written_at();
  }
}

void add_origins(Subject& subject, std::string_view kind, const yaml::Node& object,
                 const LineIndex& lines) {
  // The data of a Secret is base64: no position in it is one of the file.
  const bool is_secret = kind == "Secret";
  add_annotations(subject, find_value(find_value(object, "metadata"), "annotations"));
  const yaml::Node data = find_value(object, is_secret ? "stringData" : "data");
  if (!data || data.kind() != yaml::NodeKind::mapping) return;
  for (std::size_t index = 0; index < data.size(); ++index) {
    const yaml::Entry entry = data.entry(index);
    if (entry.key.kind() != yaml::NodeKind::scalar) continue;
    const std::string key(entry.key.text());
    subject.origins.erase(key);  // the last of two equal keys wins
    subject.keys[key] = entry.key.written_at();
    if (const auto origin = origin_of(entry.value, lines)) subject.origins[key] = *origin;
  }
}

Subject subject_of(Value object, const yaml::Node& node, Position start, const LineIndex& lines,
                   const std::string& namespace_name) {
  Subject subject;
  subject.line = start.line;
  if (is_review(object)) {
    subject.asked = json_text(object);
    return subject;
  }
  subject.refusals = correct_spelling(object, lines);
  const std::string kind = text_of(object, "kind");
  add_origins(subject, kind, node, lines);
  if (kind == "Service") subject.annotations = annotation_place(node, lines);
  std::ranges::move(make_strings(object, node, lines), std::back_inserter(subject.refusals));
  std::ranges::move(unquote_ports(object, lines), std::back_inserter(subject.refusals));
  if (auto error = refuse_size(data_bytes(object), start))
    subject.refusals.push_back(*std::move(error));
  subject.asked = creation_of(std::move(object), namespace_name);
  return subject;
}

// Adds the subjects of an object or a List, or replaces all by an error. `node` may be empty.
void add_object(Value object, const yaml::Node& node, const LineIndex& lines,
                const std::string& namespace_name, Subjects& subjects, std::size_t list_depth = 0) {
  const Position start = node ? node.position() : Position{1, 1};
  if (object.kind != yaml::NodeKind::mapping) {
    subjects = unreadable(start, "a Kubernetes object must be a mapping");
  } else if (text_of(object, "kind").empty() || text_of(object, "apiVersion").empty()) {
    subjects = unreadable(start, "a Kubernetes object must have an apiVersion and a kind" +
                                     std::string(find_member(object, "metadata") ? "" : what_else));
  } else if (list_depth > max_list_depth) {
    subjects = unreadable(start, "Lists are nested too deeply");
  } else if (is_list(object)) {
    const yaml::Node items = find_value(node, "items");
    auto& objects = find_member(object, "items")->items;
    for (std::size_t i = 0; i < objects.size() && subjects; ++i)
      add_object(std::move(objects[i]), items ? items.item(i) : yaml::Node(), lines, namespace_name,
                 subjects, list_depth + 1);
  } else {
    subjects->push_back(subject_of(std::move(object), node, start, lines, namespace_name));
  }
}

bool is_stray(const yaml::Node& root) {
  return !find_value(root, "metadata") &&
         !(find_value(root, "apiVersion") && find_value(root, "kind"));
}

bool looks_like_json(std::string_view text) {
  const auto first = text.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && (text[first] == '{' || text[first] == '[');
}

Subjects subjects_in(const std::string& text, const LineIndex& lines,
                     const std::string& namespace_name, Strays strays) {
  const auto documents = yaml::read_all(text, file_limits);
  Subjects subjects;
  if (!documents) {
    if (!looks_like_json(text)) return tl::unexpected(documents.error());
    // What libyaml cannot read of JSON: surrogate pairs, keys of more than 1024 bytes.
    const auto json = parse_json(text);
    if (!json)
      return tl::unexpected(json.error().position.known() ? json.error() : documents.error());
    add_object(value_of(*json), {}, lines, namespace_name, subjects);
    return subjects;
  }
  for (const yaml::Document& document : *documents) {
    const yaml::Node root = document.root();
    if (!subjects || !root || (strays == Strays::skipped && is_stray(root))) continue;
    auto object = value_of(root);
    if (!object) return tl::unexpected(object.error());
    if (!is_empty(*object)) add_object(*std::move(object), root, lines, namespace_name, subjects);
  }
  return subjects;
}

// If the file is an AdmissionReview, its bytes are passed on unchanged, as the server would see
// them.
void keep_very_bytes(std::vector<Subject>& subjects, const std::string& text) {
  if (subjects.size() != 1 || !looks_like_json(text)) return;
  if (!std::holds_alternative<std::string>(subjects.front().asked)) return;
  const auto body = parse_json(text);
  if (body && is_review(value_of(*body))) subjects.front().asked = text;  // not a List with one
}

}  // namespace

bool is_template(const Diagnostic& fault, const LineIndex& lines) {
  const auto line = fault.position.line;
  return fault.position.known() && line <= lines.line_count() &&
         lines.line(line).find("{{") != std::string_view::npos;
}

Subjects read_manifests(const std::string& text, const LineIndex& lines,
                        const std::string& namespace_name, Strays strays) {
  if (auto refusal = yaml::refusal_by_count(text, file_limits.max_nodes))
    return tl::unexpected(*std::move(refusal));
  Subjects subjects = subjects_in(text, lines, namespace_name, strays);
  if (subjects) keep_very_bytes(*subjects, text);
  return subjects.map_error([&](Diagnostic fault) {
    if (is_template(fault, lines))
      fault.message += " (an unrendered template? check what helm template prints)";
    return fault;
  });
}

}  // namespace tempo_admission::check
