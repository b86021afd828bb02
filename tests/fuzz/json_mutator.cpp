// Mutates one string of a JSON text, three times out of four, and else its bytes. A change of
// bytes rarely leaves JSON valid, so few such inputs get past the parser.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <nlohmann/json_fwd.hpp>
#include <random>
#include <string>
#include <vector>

// NOLINTBEGIN(readability-identifier-naming): libFuzzer chooses these names.
extern "C" std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size, std::size_t max_size);

namespace {

void collect_strings(nlohmann::json& value, std::vector<std::string*>& strings) {
  if (value.is_string()) strings.push_back(value.get_ptr<std::string*>());
  if (!value.is_structured()) return;
  for (nlohmann::json& child : value) collect_strings(child, strings);
}

void mutate(std::string& text) {
  constexpr std::size_t max_added_bytes = 64;
  std::vector<std::uint8_t> bytes(text.begin(), text.end());
  bytes.resize(text.size() + max_added_bytes);
  bytes.resize(LLVMFuzzerMutate(bytes.data(), text.size(), bytes.size()));
  text.assign(bytes.begin(), bytes.end());
}

}  // namespace

extern "C" std::size_t LLVMFuzzerCustomMutator(std::uint8_t* data, std::size_t size,
                                               std::size_t max_size, unsigned seed) {
  std::minstd_rand random(seed);
  auto document = nlohmann::json::parse(data, data + size, nullptr, /*allow_exceptions=*/false);
  std::vector<std::string*> strings;
  collect_strings(document, strings);
  if (strings.empty() || random() % 4 == 0) return LLVMFuzzerMutate(data, size, max_size);
  mutate(*strings[random() % strings.size()]);
  const std::string text = document.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  if (text.size() > max_size) return LLVMFuzzerMutate(data, size, max_size);
  std::ranges::copy(text, data);
  return text.size();
}
// NOLINTEND(readability-identifier-naming)
