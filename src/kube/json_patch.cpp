#include "tempo_admission/kube/json_patch.hpp"

#include <algorithm>
#include <cstddef>

#include "tempo_admission/base/json_writer.hpp"

namespace tempo_admission::kube {
namespace {

void add_value(JsonWriter& json, const std::string& value) {
  json.text("value", value);
}

void add_value(JsonWriter& json, const std::map<std::string, std::string>& members) {
  json.begin_object("value");
  for (const auto& [key, value] : members) json.key(key).item(value);
  json.end_object();
}

}  // namespace

void append_escaped_pointer(std::string& pointer, std::string_view token) {
  const auto is_special = [](char c) { return c == '~' || c == '/'; };
  while (true) {
    const auto* special = std::find_if(token.begin(), token.end(), is_special);
    const auto plain = static_cast<std::size_t>(special - token.begin());
    pointer.append(token.substr(0, plain));
    if (plain == token.size()) return;
    pointer.append(*special == '~' ? "~0" : "~1");
    token.remove_prefix(plain + 1);
  }
}

std::string last_token(std::string_view pointer) {
  std::string token(pointer.substr(pointer.rfind('/') + 1));
  for (std::size_t at = 0; (at = token.find('~', at)) != std::string::npos; ++at)
    token.replace(at, 2, token.compare(at, 2, "~1") == 0 ? "/" : "~");
  return token;
}

std::string encode_patch(const std::vector<PatchOp>& patch) {
  TextBuffer out(128 * patch.size() + 2);
  JsonWriter json(out);
  json.begin_list();
  for (const auto& op : patch) {
    json.begin_object().text("op", "add").text("path", op.path);
    std::visit([&json](const auto& value) { add_value(json, value); }, op.value);
    json.end_object();
  }
  json.end_list();
  return out.take();
}

}  // namespace tempo_admission::kube
