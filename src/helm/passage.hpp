// What becomes of a value between a values file and toYaml: Helm reads numbers as floats, and
// writes JSON that go-yaml reads again. Knows nothing of charts.
#pragma once

#include <set>
#include <tuple>

#include <string>
#include <string_view>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/texts.hpp"
#include "tempo_admission/yaml/text_origin.hpp"
#include "tempo_admission/yaml/value.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {

// Where the user wrote each key and value of a text that toYaml has made.
[[nodiscard]] yaml::TextOrigin origin_of(const yaml::WrittenValue& written, const Texts& texts);

class Passage {
 public:
  // `takes_text` may be null: then no field is known to take strings.
  explicit Passage(const Texts& texts, bool (*takes_text)(std::string_view) = nullptr)
      : texts_(texts), takes_text_(takes_text) {}

  // Changes the value as Helm does. Returns false if toYaml cannot write it and gives "" instead.
  // `field`: the path below the tenant; the mapping of tenants has none.
  [[nodiscard]] bool pass(yaml::Value& value, const std::string& field, int depth = 0);

  // The same for a mapping of tenants. Each change names its tenant.
  [[nodiscard]] bool pass_tenants(yaml::Value& tenants);
  // The same for the limits of one tenant; an empty name stands for limits that several share.
  [[nodiscard]] bool pass_limits(yaml::Member& limits, const std::string& tenant);
  // What was changed, each place once.
  [[nodiscard]] Diagnostics take_changes() { return std::move(changes_); }

 private:
  bool pass_member(yaml::Member& member, const std::string& field, int depth);
  bool pass_string(std::string& text, const yaml::Node& source, std::uint32_t number);
  bool refuse(const yaml::Node& source, std::uint32_t number);
  void pass_number(yaml::Value& value);
  void compare_key(const yaml::Member& member);
  void compare_text(const yaml::Value& value, const std::string& field);
  void add(Diagnostic change);

  const Texts& texts_;
  bool (*takes_text_)(std::string_view);
  std::string tenant_;  // whose limits are being passed
  Diagnostics changes_;
  std::set<std::tuple<Position, std::string>> known_;  // by code: aliases lead here again
};

}  // namespace tempo_admission::helm
