#include "admission/literal_variables.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::admission {
namespace {

using Literals = std::map<std::string_view, std::string_view>;  // an empty value is not known

constexpr std::size_t max_reference_bytes = 128;
constexpr std::size_t max_references = 1000;  // in one text

bool is_plain_word(std::string_view value) {
  const auto is_plain = [](char c) {
    return is_letter_or_digit(c) || std::string_view("-_./").find(c) != std::string_view::npos;
  };
  return value.size() <= max_reference_bytes && std::ranges::all_of(value, is_plain);
}

bool names_config_file(kube::JsonValue container) {
  for (const char* list : {"command", "args"})
    for (const auto& [index, argument] : container[list])
      if (argument.string_or_empty().find("config.file") != std::string_view::npos) return true;
  return false;
}

// The last entry of a name wins. With several containers that may be Tempo, no value is known.
Literals literals_of(const kube::Object& workload) {
  Literals literals;
  std::size_t tempos = 0;
  for (const auto& [index, container] : workload.json()["spec"]["template"]["spec"]["containers"]) {
    if (!names_config_file(container)) continue;
    if (++tempos > 1) return {};
    for (const auto& [number, variable] : container["env"]) {
      const std::string_view value = variable["value"].string_or_empty();
      literals[variable["name"].string_or_empty()] = is_plain_word(value) ? value : "";
    }
  }
  return literals;
}

// The value for what a reference encloses, "NAME" or "NAME:-DEFAULT". It is empty if it is not
// known.
std::string_view literal_for(std::string_view inside, const Literals& literals) {
  const bool has_nested_reference = inside.find('$') != inside.npos;
  if (inside.empty() || has_nested_reference) return {};
  const auto literal = literals.find(inside.substr(0, inside.find(":-")));
  return literal == literals.end() ? std::string_view() : literal->second;
}

// Replaces each reference whose value is known. A reference starts with `open` and ends with
// `close`.
std::string with_literals(std::string_view text, std::string_view open, char close,
                          const Literals& literals) {
  std::string filled;
  for (std::size_t count = 0; count < max_references; ++count) {
    const auto start = text.find(open);
    if (start == text.npos) break;
    filled += text.substr(0, start);
    text.remove_prefix(start + open.size());
    const auto end = text.substr(0, max_reference_bytes).find(close);
    const bool is_escaped = filled.ends_with('$');
    std::string_view value;
    if (end != text.npos && !is_escaped) value = literal_for(text.substr(0, end), literals);
    if (value.empty()) {
      filled += open;
    } else {
      filled += value;
      text.remove_prefix(end + 1);
    }
  }
  return filled.append(text);
}

}  // namespace

void fill_in_literal_variables(const kube::Object& workload, policy::Setup& setup) {
  const Literals literals = literals_of(workload);
  if (literals.empty()) return;
  for (TempoContainer& container : setup.containers)
    for (std::string& argument : container.arguments)
      argument = with_literals(argument, "$(", ')', literals);
  if (setup.expand_env != true) return;
  for (policy::Text& text : setup.texts)
    text.bytes = with_literals(text.bytes, "${", '}', literals);
}

}  // namespace tempo_admission::admission
