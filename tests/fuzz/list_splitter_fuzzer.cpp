// Any bytes as a Kubernetes list: how they arrive changes nothing, and the items of a valid list
// are those that a JSON parser finds.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "client/list_splitter.hpp"
#include "fuzz/invariant.hpp"

namespace tempo_admission::client {
namespace {

using fuzz::expect;
using Json = nlohmann::ordered_json;

struct Pieces {
  std::vector<std::string> items;
  std::string envelope;
  bool operator==(const Pieces&) const = default;
};

Pieces split(std::string_view text, std::size_t step) {
  Pieces pieces;
  const ListSplitter::Visitor keep = [&pieces](std::string_view item) {
    pieces.items.emplace_back(item);
    return Result<void>();
  };
  ListSplitter splitter(keep);
  for (std::size_t at = 0; at < text.size(); at += step)
    expect(splitter.add(text.substr(at, step)).has_value(), "a small list is not refused");
  pieces.envelope = splitter.envelope();
  return pieces;
}

// A list has one array, and its items are objects.
bool is_list(const Json& list) {
  return list.is_object() && list.contains("items") && list["items"].is_array() &&
         std::ranges::count_if(list, &Json::is_array) == 1 &&
         std::ranges::all_of(list["items"], &Json::is_object);
}

void check(std::string_view text) {
  const Pieces whole = split(text, text.size());
  expect(whole == split(text, 1), "the size of the pieces does not matter");
  Json list = Json::parse(text, nullptr, false);
  if (!is_list(list)) return;
  // Writing it again removes duplicate keys, which an API server does not send.
  const Pieces pieces = split(list.dump(1), 1 + (text.size() % 7));
  Json items = Json::array();
  for (const std::string& item : pieces.items) items.push_back(Json::parse(item, nullptr, false));
  expect(items == list["items"], "each item is visited once, whole and in order");
  list["items"].clear();
  expect(Json::parse(pieces.envelope, nullptr, false) == list, "the envelope is all the rest");
  fuzz::reached(items.size());
  fuzz::planted_bug(items.size() > 1 && pieces.items.back().find("]}") == std::string::npos);
}

}  // namespace
}  // namespace tempo_admission::client

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  // The parser of the comparison recurses, so the depth is bounded by the size.
  constexpr std::size_t limit_bytes = 2000;
  if (size > limit_bytes) return -1;
  tempo_admission::client::check(std::string(data, data + size));
  return 0;
}
