// Chooses the inputs of a slow property: a part in `make test`, and all of them with DRAWS=all,
// which runs every night.
#pragma once

#include <cstddef>
#include <cstdlib>
#include <string_view>

namespace tempo_admission {

// Takes every fourth input. Four samples with consecutive offsets take every input between them.
class Sample {
 public:
  explicit Sample(std::size_t offset = 0) : index_(offset) {}

  [[nodiscard]] bool skips_next() { return !takes_all_ && index_++ % 4 != 0; }

 private:
  static bool is_asked_for_all() {
    const char* draws = std::getenv("DRAWS");
    return draws != nullptr && std::string_view(draws) == "all";
  }

  bool takes_all_ = is_asked_for_all();
  std::size_t index_;
};

}  // namespace tempo_admission
