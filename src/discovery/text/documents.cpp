#include "tempo_admission/discovery/documents.hpp"

#include <iterator>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "discovery/text/trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/discovery/layer.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

void Documents::add(const std::string& file, std::string_view text, std::uint32_t lines_before) {
  files_.try_emplace(file, File{text, lines_before});
  file_names_.try_emplace(lines_before, file);
}

void Documents::clear_cache() {
  const auto has_text = [](const auto& file) { return file.second.text.has_value(); };
  const bool were_all_read =
      std::cmp_equal(std::ranges::count_if(files_, has_text), read_texts_.size());
  if (were_all_read) *this = with_empty_cache();
}

Documents::File& Documents::load_file(const std::string& name) {
  if (const auto cached = files_.find(name); cached != files_.end()) return cached->second;
  if (auto text = read_ ? read_(name) : std::nullopt) {
    add(name, read_texts_.emplace_back(replace_surrogate_escapes(*text).value_or(std::move(*text))),
        total_lines_);
    total_lines_ += LineIndex(read_texts_.back()).line_count();
  }
  return files_[name];
}

std::optional<std::string_view> Documents::text(const std::string& file) {
  return load_file(file).text;
}

const Documents::Parsed& Documents::parsed(const std::string& name) {
  File& file = load_file(name);
  if (file.parsed) return *file.parsed;
  if (file.text) return file.parsed.emplace(texts_.read(*file.text, {.lines = file.lines_before}));
  Diagnostic diagnostic;
  diagnostic.message = "cannot be read";
  return file.parsed.emplace(tl::unexpected(std::move(diagnostic)));
}

const Documents::Parsed& Documents::parse_embedded(const Value& string, Packing packing) {
  if (const auto cached = embedded_documents_.find(&string); cached != embedded_documents_.end())
    return cached->second;
  return embedded_documents_.emplace(&string, texts_.read_inside(string, packing)).first->second;
}

const Value* Documents::step(const Value& value, const Address::Step& step) {
  if (step.patch) {
    const Value* patch = find(*step.patch);
    return patch == nullptr ? nullptr : patched_value(value, *patch);
  }
  if (value.kind == NodeKind::mapping) return find_member(value, step.key);
  const bool is_string = std::holds_alternative<std::string>(value.scalar);
  if (is_string && !parse_embedded(value)) return nullptr;
  const auto& items = is_string ? *parse_embedded(value) : value.items;
  const auto index = parse_index(step.key);
  return index && *index < items.size() ? &items[*index] : nullptr;
}

const Value* Documents::find(const Address& address) {
  const Parsed& documents = parsed(address.file);
  if (!documents) return nullptr;
  const auto number = address.document.value_or(documents->size() - 1);
  const Value* value = number < documents->size() ? &(*documents)[number] : nullptr;
  for (const Address::Step& next_step : address.steps)
    if (value != nullptr) value = step(*value, next_step);
  return value;
}

const Value& Documents::root_value_of(const std::string& file) {
  static const Value none;
  const Value* top = find({file});
  return top == nullptr ? none : *top;
}

const Value* Documents::patched_value(const Value& object, const Value& patch) {
  const auto [cached, is_new] = patched_.try_emplace({&object, &patch});
  if (!is_new) return cached->second;
  if (auto result = apply_patch(object, patch)) cached->second = &keep_alive(*std::move(result));
  return cached->second;
}

Position Documents::position(const std::string& file, std::uint32_t line) {
  return {load_file(file).lines_before + line, 1};
}

Position Documents::position(const Value& value) const {
  return value.source ? texts_.place(value.source, value.text) : Position{1, 1};
}

Place Documents::place(Position position) const {
  const auto next = file_names_.lower_bound(position.line);
  if (next == file_names_.begin()) return {};
  const auto& [lines_before, file] = *std::prev(next);
  return {file, position.line - lines_before};
}

Place Documents::place(const Member& member) const {
  return member.written ? place(texts_.place(member)) : place(member.value);
}

}  // namespace tempo_admission::discovery
