// Several files as one text, so that positions in all of them can be compared and mapped like those
// in one. Knows nothing of what the files hold.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

class JoinedFiles {
 public:
  struct File {
    std::string name;
    std::string text;
    std::uint32_t lines_before = 0;  // in the joined text
  };

  // The last line gets its end.
  void add(std::string name, std::string text);

  [[nodiscard]] const std::vector<File>& files() const { return files_; }
  [[nodiscard]] std::string joined() const;
  // Turns what is in the joined text into files and their own lines.
  void locate(CheckResult& result) const;
  [[nodiscard]] const File& file_at(std::uint32_t line) const;

 private:
  std::vector<File> files_;
  std::uint32_t lines_ = 0;
};

}  // namespace tempo_admission::check
