// Renders per_tenant_overrides for tests/go_yaml, which compares it with what Helm does.
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "answer_texts.hpp"
#include "helm/rendered.hpp"
#include "tempo_admission/base/line_index.hpp"

namespace tempo_admission::helm {
namespace {

constexpr char separator = '\x1e';

std::string as_string(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte > 0x20 && byte < 0x7F && c != '"' && c != '%') {
      out += c;
    } else {
      char escaped[4];
      std::snprintf(escaped, sizeof escaped, "%%%02X", byte);
      out += escaped;
    }
  }
  return out + '"';
}

std::string render(std::string_view text) {
  std::vector<std::string> files;
  while (true) {
    const auto end = text.find(separator);
    files.emplace_back(text.substr(0, end));
    if (end == std::string_view::npos) break;
    text.remove_prefix(end + 1);
  }
  const auto rendered = helm::rendered(files, {"tempo-distributed", "1.61.3"});
  if (!rendered) return "refused";
  // Helm refuses a template too; the program lists it as not judged, and reads the other files.
  for (const UnreadValue& value : rendered->unread)
    if (value.reason.starts_with("is a template")) return "refused";
  for (const TenantFile& file : rendered->files)
    if (file.path == "per_tenant_overrides") return as_string(file.text);
  return "none";
}

}  // namespace
}  // namespace tempo_admission::helm

int main() {
  std::ios::sync_with_stdio(false);
  tempo_admission::answer_texts(tempo_admission::helm::render);
}
