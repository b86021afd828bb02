#include "policy/judge/files/config_map_text.hpp"

#include <algorithm>

#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/gzip.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view packed_suffix = ".gz";

Diagnostic gzip_fault(GzipFault fault, std::size_t max_bytes, const Effort& effort) {
  if (fault == GzipFault::too_costly) return yaml::too_costly(effort, {});
  if (fault == GzipFault::too_large)
    return diagnostic(code::configmap_unpacks_too_large, {},
                      "the data unpacks to more than " + std::to_string(max_bytes) + " bytes",
                      "make it smaller, or raise textLimits.bytes in the policy");
  return diagnostic(code::configmap_not_gzip, {}, "the key ends in .gz, but its data is not gzip",
                    "write the output of: gzip -c overrides.yaml | base64");
}

// Instructions per byte of base64, rounded up.
constexpr std::uint64_t for_byte = 40;
// The same to read a tiny text, by every version that may run.
constexpr std::uint64_t for_other_text = 50'000;

// Looks at the start of the text before it has it read: nothing but blanks and comments there.
bool holds_no_document(std::string_view text, const yaml::Limits& allowance) {
  auto at = text.find_first_not_of(all_blanks);
  while (at != text.npos && text[at] == '#')
    at = text.find_first_not_of(all_blanks, text.find('\n', at));
  if (at < text.size() && static_cast<unsigned char>(text[at]) < 0x80) return false;
  const auto document = yaml::read(text, allowance);
  return document && !document->root();
}

void unpack(ConfigMapText& found, const yaml::Limits& allowance) {
  const std::size_t max_bytes = allowance.max_bytes;
  auto text = gunzip(found.text(), max_bytes, *allowance.effort);
  if (text)
    found.content = std::move(*text);
  else
    found.fault = gzip_fault(text.error(), max_bytes, *allowance.effort);
}

void decode(ConfigMapText& found, const yaml::Limits& allowance) {
  Effort& effort = *allowance.effort;
  if (!effort.spend(steps_of(found.written.size() * for_byte), "unpacking it")) {
    found.fault = yaml::too_costly(effort, {});
    return;
  }
  auto bytes = decode_base64(found.written);
  if (bytes)
    found.content = std::move(*bytes);
  else
    found.fault = diagnostic(code::configmap_not_base64, {}, "binaryData must be base64", "");
}

std::optional<ConfigMapText> find_text(const kube::Object& config_map, const std::string& key,
                                       const yaml::Limits& allowance) {
  ConfigMapText found{.key = key, .written = {}, .content = std::string_view{}, .fault = {}};
  if (const auto text = config_map.data().find(key)) {
    found.written = *text;
    found.content = *text;
  } else if (const auto base64 = config_map.binary_data().find(key)) {
    found.written = *base64;
    decode(found, allowance);
  } else {
    return std::nullopt;
  }
  if (found.fault || !key.ends_with(packed_suffix)) return found;
  unpack(found, allowance);
  if (!found.fault && holds_no_document(found.text(), allowance)) {
    found.fault = diagnostic(code::configmap_empty_gzip, {},
                             "the gzip file contains no YAML, which Tempo refuses",
                             "write overrides: {}, or leave out the .gz key");
  }
  return found;
}

// Neither base64 nor gzip: nobody can read it.
bool is_not_a_file(const Diagnostic& fault) {
  return fault.code == code::configmap_not_base64.code ||
         fault.code == code::configmap_not_gzip.code;
}

bool is_gzip(std::string_view bytes) {
  constexpr std::string_view magic = "\x1f\x8b";
  return bytes.starts_with(magic);
}

}  // namespace

std::string_view ConfigMapText::text() const {
  return std::visit([](const auto& bytes) { return std::string_view(bytes); }, content);
}

bool ConfigMapText::is_same(const ConfigMapText& other) const {
  if (fault || other.fault) return key == other.key && written == other.written;
  return text() == other.text();
}

std::vector<std::string> with_twins(const std::vector<std::string>& keys) {
  std::vector<std::string> all;
  for (const auto& key : keys) {
    all.push_back(key);
    if (!key.ends_with(packed_suffix)) all.push_back(key + std::string(packed_suffix));
  }
  return all;
}

std::vector<ConfigMapText> find_texts(const kube::Object& config_map, const std::string& key,
                                      const yaml::Limits& allowance) {
  std::vector<ConfigMapText> texts;
  for (const auto& form : with_twins({key}))
    if (auto found = find_text(config_map, form, allowance)) texts.push_back(std::move(*found));
  return texts;
}

std::vector<ConfigMapText> find_other_texts(const kube::Object& config_map,
                                            const std::vector<std::string>& keys,
                                            const yaml::Limits& allowance) {
  std::vector<ConfigMapText> texts;
  const auto add = [&](const kube::StringMap& map, bool is_base64) {
    for (const auto& [key, value] : map.entries()) {
      if (std::find(keys.begin(), keys.end(), key) != keys.end()) continue;
      if (!allowance.effort->spend(steps_of(for_other_text), "reading the other keys")) return;
      const auto written = value.string_or_empty();
      ConfigMapText found{
          .key = std::string(key), .written = written, .content = written, .fault = {}};
      if (is_base64) decode(found, allowance);
      if (!found.fault && is_gzip(found.text())) unpack(found, allowance);
      if (!found.fault || !is_not_a_file(*found.fault)) texts.push_back(std::move(found));
    }
  };
  add(config_map.data(), false);
  add(config_map.binary_data(), true);
  return texts;
}

bool holds_key(const kube::Object& config_map, const std::string& key) {
  const auto data = config_map.data();
  const auto binary = config_map.binary_data();
  const auto packed = key + std::string(packed_suffix);
  return data.contains(key) || binary.contains(key) || data.contains(packed) ||
         binary.contains(packed);
}

}  // namespace tempo_admission::policy
