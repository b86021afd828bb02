// Finds the keys that templates inside a user's values may read.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

class KeysReadByTemplates {
 public:
  explicit KeysReadByTemplates(const yaml::Value& values) { add(values); }

  // Returns whether a template reads the key at this path, or a key above or below it.
  [[nodiscard]] bool may_read(std::string_view key) const;

 private:
  void add(std::string_view text);
  void add(const yaml::Value& value);

  std::set<std::string, std::less<>> paths_;
};

[[nodiscard]] inline bool is_read_by_template(const yaml::Value& values, std::string_view path) {
  return KeysReadByTemplates(values).may_read(path);
}

}  // namespace tempo_admission::helm
