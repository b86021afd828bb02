// Chooses the inputs of a slow property: a part in `make test`, and all of them with DRAWS=all,
// which runs every night.
#pragma once

#include <cstddef>
#include <cstdlib>
#include <string_view>

namespace tempo_admission {

inline bool draws_all() {
  const char* setting = std::getenv("DRAWS");
  return setting != nullptr && std::string_view(setting) == "all";
}

// Returns how many inputs to generate.
template <typename Count>
Count draws(Count quick, Count full) {
  return draws_all() ? full : quick;
}

// Takes every fourth input. Four samples with consecutive offsets take every input between them.
class Sample {
 public:
  explicit Sample(std::size_t offset = 0) : index_(offset) {}

  [[nodiscard]] bool skips_next() { return !takes_all_ && index_++ % 4 != 0; }

 private:
  bool takes_all_ = draws_all();
  std::size_t index_;
};

// The few recorded files of this size test the parser's limits. Those that are nested thousands of
// levels deep take longer to parse than the thousands of other files together. Their verdicts are
// still compared by day, for the newest Tempo.
inline bool is_too_slow_by_day(std::string_view recorded_file) {
  return recorded_file.size() > 10'000 && !draws_all();
}

}  // namespace tempo_admission
