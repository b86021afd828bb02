// The value of an annotation, with parts taken from the object:
//   {{ port "http" }}  {{ port 3200 }}  {{ namespace }}  {{ name }}  {{ label "k" }}  {{ "text" }}
// Knows nothing of rules or YAML.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/port_list.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

struct ValueTemplate {
  struct Piece {
    enum class Kind : std::uint8_t { text, port, label, namespace_name, name } kind = Kind::text;
    std::string argument;  // the text, or the label's key
    PortList ports = {};   // of a port: one name, or numbers
    friend bool operator==(const Piece&, const Piece&) = default;
  };
  std::vector<Piece> pieces;  // adjacent text is merged; none: the empty string

  // The whole value if it does not depend on the object, else nullopt.
  [[nodiscard]] std::optional<std::string_view> literal() const;
};

// Error: what is wrong with the braces, the function or the argument.
[[nodiscard]] Result<ValueTemplate> parse_template(std::string_view text);

// For a template whose only function is {{ namespace }}.
[[nodiscard]] std::string with_namespace(const ValueTemplate& value, std::string_view name);

// The input of render(); nothing is copied.
struct TemplateSource {
  std::string_view namespace_name;
  std::string_view name;
  const kube::Object& object;
  const std::vector<kube::ServicePort>& ports;
  bool needs_port_of_pods = false;  // whoever reads the value connects to the pods directly
};

// The number that pods listen on behind the first of the wanted ports: targetPort if it is a
// number, else port. Error: why it is not known.
[[nodiscard]] Result<std::string> port_number(const PortList& wanted,
                                              const std::vector<kube::ServicePort>& ports);

// A port renders as targetPort if that is a number, else as port; with `needs_port_of_pods`, as
// port_number(). Error: what the object lacks.
[[nodiscard]] Result<std::string> render(const ValueTemplate& value, const TemplateSource& source);

}  // namespace tempo_admission::policy
