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

bool is_mapping(const Value* value) {
  return value != nullptr && value->kind == yaml::NodeKind::mapping;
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

class ManifestReader {
 public:
  ManifestReader(const LineIndex& lines, const std::string& namespace_name)
      : lines_(lines), namespace_name_(namespace_name) {}

  Result<void, Diagnostic> add_document(const yaml::Node& root);
  Result<void, Diagnostic> add_object(Value object, const yaml::Node& node, std::size_t list_depth);
  [[nodiscard]] std::vector<Subject> take() { return std::move(subjects_); }

 private:
  Result<void, Diagnostic> add_items(Value& list, const yaml::Node& node, std::size_t list_depth);
  void add_origins(Subject& subject, std::string_view kind, const yaml::Node& object) const;

  const LineIndex& lines_;
  const std::string& namespace_name_;
  std::vector<Subject> subjects_;
};

Result<void, Diagnostic> ManifestReader::add_document(const yaml::Node& root) {
  if (!root) return {};
  auto object = value_of(root);
  if (!object) return tl::unexpected(object.error());
  if (object->kind == yaml::NodeKind::scalar && std::holds_alternative<yaml::Null>(object->scalar))
    return {};
  return add_object(*std::move(object), root, 0);
}

Result<void, Diagnostic> ManifestReader::add_object(Value object, const yaml::Node& node,
                                                    std::size_t list_depth) {
  const Position start = node ? node.position() : Position{1, 1};
  if (!is_mapping(&object)) return unreadable(start, "a Kubernetes object must be a mapping");
  if (text_of(object, "kind").empty() || text_of(object, "apiVersion").empty()) {
    return unreadable(start, "a Kubernetes object must have an apiVersion and a kind" +
                                 std::string(find_member(object, "metadata") ? "" : what_else));
  }
  if (list_depth > max_list_depth) return unreadable(start, "Lists are nested too deeply");
  if (is_list(object)) return add_items(object, node, list_depth);

  Subject subject;
  subject.line = start.line;
  if (is_review(object)) {
    subject.asked = json_text(object);
  } else {
    subject.refusals = correct_spelling(object, lines_);
    const std::string kind = text_of(object, "kind");
    add_origins(subject, kind, node);
    if (kind == "Service") subject.annotations = annotation_place(node, lines_);
    std::ranges::move(make_strings(object, node, lines_), std::back_inserter(subject.refusals));
    std::ranges::move(unquote_ports(object, lines_), std::back_inserter(subject.refusals));
    if (auto error = refuse_size(data_bytes(object), start))
      subject.refusals.push_back(*std::move(error));
    subject.asked = creation_of(std::move(object), namespace_name_);
  }
  subjects_.push_back(std::move(subject));
  return {};
}

Result<void, Diagnostic> ManifestReader::add_items(Value& list, const yaml::Node& node,
                                                   std::size_t list_depth) {
  const yaml::Node items = find_value(node, "items");
  auto& objects = find_member(list, "items")->items;
  for (std::size_t index = 0; index < objects.size(); ++index) {
    const yaml::Node item = items ? items.item(index) : yaml::Node();
    if (auto added = add_object(std::move(objects[index]), item, list_depth + 1); !added) {
      return added;
    }
  }
  return {};
}

void ManifestReader::add_origins(Subject& subject, std::string_view kind,
                                 const yaml::Node& object) const {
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
    if (const auto origin = origin_of(entry.value, lines_)) subject.origins[key] = *origin;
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

// What libyaml cannot read of JSON: surrogate pairs, keys of more than 1024 bytes.
Subjects read_json(const std::string& text, const LineIndex& lines,
                   const std::string& namespace_name, const Diagnostic& yaml_fault) {
  auto object = parse_json(text);
  if (!object) return tl::unexpected(object.error().position.known() ? object.error() : yaml_fault);
  ManifestReader reader(lines, namespace_name);
  if (auto added = reader.add_object(value_of(*object), {}, 0); !added) {
    return tl::unexpected(added.error());
  }
  return reader.take();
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
  const auto documents = yaml::read_all(text, file_limits);
  Subjects subjects;
  if (documents) {
    ManifestReader reader(lines, namespace_name);
    for (const yaml::Document& document : *documents) {
      if (strays == Strays::skipped && is_stray(document.root())) continue;
      if (auto added = reader.add_document(document.root()); !added) {
        subjects = tl::unexpected(added.error());
        break;
      }
    }
    if (subjects) subjects = reader.take();
  } else if (looks_like_json(text)) {
    subjects = read_json(text, lines, namespace_name, documents.error());
  } else {
    subjects = tl::unexpected(documents.error());
  }
  if (subjects) keep_very_bytes(*subjects, text);
  return subjects.map_error([&](Diagnostic fault) {
    if (is_template(fault, lines))
      fault.message += " (an unrendered template? check what helm template prints)";
    return fault;
  });
}

}  // namespace tempo_admission::check
