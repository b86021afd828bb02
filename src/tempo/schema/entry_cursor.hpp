// Lets a rule look at the entries of a mapping that was decoded: its own, then those that "<<"
// merges. Knows nothing of what the entries were decoded into.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

class EntryCursor {
 public:
  // `before` are the mappings that filled the same Go map earlier, in their order.
  explicit EntryCursor(yaml::GoNode mapping, std::span<const yaml::GoNode> before = {});

  // In the reverse of the order in which v2 merges: where sources disagree, the first one wins.
  // nullptr after the last entry; valid until the next call.
  [[nodiscard]] const yaml::GoEntry* next();

 private:
  void merge(yaml::GoNode value);

  yaml::GoEntry entry_;
  yaml::GoNode mapping_;
  std::size_t size_;
  std::size_t index_ = 0;
  std::vector<yaml::GoNode> merged_;  // still to come, the next one last
};

}  // namespace tempo_admission::tempo
