#include "policy/model/value_template.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

using Kind = ValueTemplate::Piece::Kind;

// By Kind, after `text`.
constexpr std::array<std::string_view, 4> functions{"port", "label", "namespace", "name"};

std::string_view trimmed_action(std::string_view text) {
  return without_blanks_around(text, " \t");
}

// A string in double quotes (with \" and \\) or in backquotes (raw).
Result<std::string> parse_quoted(std::string_view text) {
  const auto bad = [&] { return failure("not a quoted string: " + std::string(text)); };
  if (text.size() < 2 || text.front() != text.back()) return bad();
  const auto inside = text.substr(1, text.size() - 2);
  if (text.front() == '`') {
    if (inside.find('`') != std::string_view::npos) return bad();
    return std::string(inside);
  }
  if (text.front() != '"') return bad();
  std::string value;
  for (std::size_t i = 0; i < inside.size(); ++i) {
    if (inside[i] == '"') return bad();
    if (inside[i] == '\\' && (++i == inside.size() || (inside[i] != '"' && inside[i] != '\\')))
      return bad();
    value += inside[i];
  }
  return value;
}

std::string unknown_function(std::string_view name) {
  std::string message = "unknown function '" + std::string(name) + "' in a template";
  if (const auto near = nearest_name(name, functions))
    return message + "; did you mean '" + std::string(*near) + "'?";
  return message + "; supported functions: " + joined(functions);
}

// Returns an empty list unless the text is one quoted name, or valid numbers of ports.
PortList parse_ports(std::string_view text) {
  if (auto name = parse_quoted(text); name && !name->empty()) return {.names = {*std::move(name)}};
  PortList ports;
  while (!text.empty()) {
    std::int64_t number = 0;
    const auto [rest, error] = std::from_chars(text.begin(), text.end(), number);
    if (number < 1 || number > max_port_number) return {};
    ports.numbers.push_back(number);
    text = trimmed_action({rest, text.end()});
  }
  return ports;
}

Result<ValueTemplate::Piece> parse_action(std::string_view action) {
  if (action.empty()) return failure("empty template: {{ }}");
  if (action.front() == '"' || action.front() == '`') {
    auto text = parse_quoted(action);
    if (!text) return tl::unexpected(text.error());
    return ValueTemplate::Piece{Kind::text, std::move(*text)};
  }
  const std::string name(action.substr(0, action.find_first_of(" \t\"`")));
  const auto* const function = std::ranges::find(functions, name);
  if (function == functions.end()) return failure(unknown_function(name));
  const auto kind = static_cast<Kind>(function - functions.begin() + 1);
  const auto rest = trimmed_action(action.substr(name.size()));
  const auto takes = "{{ " + std::string(action) + " }}: " + name + " takes ";
  if (kind == Kind::namespace_name || kind == Kind::name) {
    if (!rest.empty()) return failure(takes + "no argument");
    return ValueTemplate::Piece{kind, {}};
  }
  if (kind == Kind::port) {
    PortList ports = parse_ports(rest);
    if (!ports.empty()) return ValueTemplate::Piece{kind, {}, std::move(ports)};
    return failure(takes + "one quoted name, as in {{ port \"x\" }}, or numbers up to 65535");
  }
  auto argument = parse_quoted(rest).value_or("");
  if (argument.empty()) return failure(takes + "one quoted name, as in {{ " + name + " \"x\" }}");
  return ValueTemplate::Piece{kind, std::move(argument)};
}

void append(ValueTemplate& value, ValueTemplate::Piece piece) {
  const bool is_text = piece.kind == Kind::text;
  if (is_text && !value.pieces.empty() && value.pieces.back().kind == Kind::text)
    value.pieces.back().argument += piece.argument;
  else if (!is_text || !piece.argument.empty())
    value.pieces.push_back(std::move(piece));
}

// What Tempo's containers listen on, in older charts 3100; their Services may name it in
// targetPort. With any other Service port the number of the container may differ.
bool is_tempo_port(std::int64_t port) {
  return std::ranges::count(http_ports_of_tempo.numbers, port) > 0;
}

Result<const kube::ServicePort*> find_port(const PortList& wanted,
                                           const std::vector<kube::ServicePort>& ports) {
  if (const kube::ServicePort* port = wanted.first_in(ports)) return port;
  return failure(
      "the Service has no TCP port " +
      (wanted.names.empty() ? wanted.words() : "named " + in_quotes(wanted.names.front(), '"')));
}

std::string target_or_port(const kube::ServicePort* port) {
  return std::to_string(port->target_port.value_or(0) != 0 ? *port->target_port : port->port);
}

Result<std::string> non_empty(std::string_view value, std::string_view what) {
  if (value.empty()) return failure("the object has no " + std::string(what));
  return std::string(value);
}

Result<std::string> render_piece(const ValueTemplate::Piece& piece, const TemplateSource& source) {
  switch (piece.kind) {
    case Kind::text:
      return piece.argument;
    case Kind::port:
      if (source.needs_port_of_pods) return port_number(piece.ports, source.ports);
      return find_port(piece.ports, source.ports).map(target_or_port);
    case Kind::label:
      return non_empty(source.object.labels().find(piece.argument).value_or(""),
                       "label \"" + piece.argument + "\"");
    case Kind::namespace_name:
      return non_empty(source.namespace_name, "namespace");
    case Kind::name:
      return non_empty(source.name, "name yet (generateName)");
  }
  return failure("unknown piece");
}

}  // namespace

std::optional<std::string_view> ValueTemplate::literal() const {
  if (pieces.empty()) return std::string_view{};
  if (pieces.size() == 1 && pieces.front().kind == Kind::text) return pieces.front().argument;
  return std::nullopt;
}

Result<std::string> port_number(const PortList& wanted,
                                const std::vector<kube::ServicePort>& ports) {
  const auto found = find_port(wanted, ports);
  if (!found) return tl::unexpected(found.error());
  const kube::ServicePort& port = **found;
  if (port.target_name.empty() || is_tempo_port(port.port)) return target_or_port(&port);
  return failure("port \"" + std::string(port.name) + "\" has the targetPort \"" +
                 std::string(port.target_name) + "\", and only the pods know its number");
}

Result<ValueTemplate> parse_template(std::string_view text) {
  ValueTemplate value;
  while (!text.empty()) {
    const auto open = text.find("{{");
    append(value, {Kind::text, std::string(text.substr(0, open))});
    if (open == std::string_view::npos) break;
    text.remove_prefix(open + 2);
    const auto close = text.find("}}");
    if (close == std::string_view::npos) return failure("unclosed template: '{{' without '}}'");
    auto piece = parse_action(trimmed_action(text.substr(0, close)));
    if (!piece) return tl::unexpected(piece.error());
    append(value, std::move(*piece));
    text.remove_prefix(close + 2);
  }
  return value;
}

std::string with_namespace(const ValueTemplate& value, std::string_view name) {
  std::string text;
  for (const auto& piece : value.pieces)
    text += piece.kind == Kind::text ? std::string_view(piece.argument) : name;
  return text;
}

Result<std::string> render(const ValueTemplate& value, const TemplateSource& source) {
  std::string text;
  for (const auto& piece : value.pieces) {
    auto part = render_piece(piece, source);
    if (!part) return part;
    text += *part;
  }
  return text;
}

}  // namespace tempo_admission::policy
