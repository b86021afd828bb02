// Gives several files of values one range of line numbers, so that a line tells its file.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::app {

class StackedValues {
 public:
  void add(const std::string& name, const std::string& bytes);

  // Each starts with as many empty lines as the files before it have lines.
  [[nodiscard]] const std::vector<std::string>& texts() const { return texts_; }
  // Returns the line for a diagnostic of those texts, with the name and the position of its file.
  [[nodiscard]] std::string describe(Diagnostic problem) const;

 private:
  std::vector<std::string> texts_;
  std::map<std::uint32_t, std::string> names_by_lines_before_;
};

}  // namespace tempo_admission::app
