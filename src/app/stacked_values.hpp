// Numbers the lines of several Helm values files consecutively, so that a line number also
// identifies its file.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::app {

class StackedValues {
 public:
  void add(const std::string& name, const std::string& text);

  // Returns the files' contents, each padded at the top with empty lines so that its line numbers
  // follow those of the previous file.
  [[nodiscard]] const std::vector<std::string>& texts() const { return texts_; }
  // Formats a diagnostic whose line number refers to texts(). The result shows the name of the
  // original file and the line number within that file.
  [[nodiscard]] std::string describe(Diagnostic diagnostic) const;

 private:
  std::vector<std::string> texts_;
  std::map<std::uint32_t, std::string> file_names_by_line_offset_;
};

}  // namespace tempo_admission::app
