// Splits the JSON of a Kubernetes list into its items while the JSON is still arriving.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::client {

// The largest JSON that is accepted for one object. etcd stores at most 1.5 MiB per object, and
// JSON escaping can turn one byte into six.
inline constexpr std::size_t object_limit_bytes = 10U << 20;

// Finds where each list item ends by tracking only brackets and strings. Invalid JSON is detected
// later, when the caller parses the items.
class ListSplitter {
 public:
  using Visitor = std::function<Result<void>(std::string_view item)>;

  // `visit` must outlive the splitter.
  explicit ListSplitter(const Visitor& visit) : visit_(visit) {}

  // Consumes the next chunk of JSON, and calls the visitor for each item that the chunk completes.
  [[nodiscard]] Result<void> add(std::string_view bytes);
  // Returns the JSON received so far, with the items removed.
  [[nodiscard]] const std::string& envelope() const { return envelope_; }

 private:
  void track_json_nesting(char c);
  [[nodiscard]] bool is_between_items() const { return depth_ == 2 && is_in_array_; }

  const Visitor& visit_;
  std::string envelope_;
  std::string item_;
  std::ptrdiff_t depth_ = 0;
  // Whether the value at depth 2 is an array. `items` is the only such array in a Kubernetes list.
  bool is_in_array_ = false;
  bool is_in_string_ = false;
  bool is_escaped_ = false;
};

}  // namespace tempo_admission::client
