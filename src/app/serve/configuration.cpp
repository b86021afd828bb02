#include "app/serve/configuration.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include "app/input_file.hpp"
#include "tempo_admission/crypto/digest.hpp"

namespace tempo_admission::app {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_value_files = 1'000;

// Sorted by name; entries of a mounted volume such as "..data" are not values.
std::vector<fs::path> value_files(const std::string& directory) {
  std::vector<fs::path> files;
  std::error_code unreadable;
  for (const auto& entry : fs::directory_iterator(directory, unreadable)) {
    if (entry.path().filename().string().starts_with("..")) continue;
    if (entry.is_regular_file(unreadable)) files.push_back(entry.path());
    if (files.size() == max_value_files) break;
  }
  std::ranges::sort(files);
  return files;
}

}  // namespace

Result<PolicyContent> read_policy_content(const PolicyChoice& choice, FileKind kind) {
  auto text = read_policy_text(choice.source, kind);
  if (!text) return tl::unexpected(text.error());
  std::vector<std::string> parts{text->yaml};
  for (const fs::path& file : value_files(choice.values_dir)) {
    const auto value = read_input(file.string(), value_limit_bytes, FileKind::regular);
    parts.insert(parts.end(), {file.filename().string(), value ? *value : value.error().message});
  }
  return PolicyContent{*std::move(text), fingerprint_of(parts)};
}

Result<CertificateContent> read_certificate_content(const ServeCommand& command, FileKind kind) {
  CertificateContent content;
  const std::pair<const std::string&, std::string&> parts[] = {
      {command.tls_cert, content.pem.certificate},
      {command.tls_key, content.pem.key},
      {command.ca_cert, content.pem.ca},
      {command.client_ca, content.pem.client_ca}};
  std::vector<std::string> texts;
  for (const auto& [file, text] : parts) {
    if (file.empty()) continue;
    // One byte more than the server accepts, so that the server reports the error.
    auto read = read_input(file, server::pem_limit_bytes + 1, kind);
    if (!read) return tl::unexpected(read.error());
    text = *std::move(read);
    texts.push_back(text);
  }
  content.pem.client_names = command.client_names;
  content.fingerprint = fingerprint_of(texts);
  return content;
}

Lines warnings_for_server(const ReadyPolicy& ready) {
  Lines warnings = ready.warnings;
  if (ready.policy.rules().empty())
    warnings.emplace_back(std::string("the policy has no rules, so every write passes unchanged") +
                          (ready.extends.empty() ? " (add `extends: default`, or a rule)" : ""));
  return warnings;
}

std::vector<std::string> watched_paths(const ServeCommand& command) {
  std::vector<std::string> paths;
  for (const std::string& path :
       {command.tls_cert, command.tls_key, command.ca_cert, command.client_ca,
        command.policy.values_dir, command.policy.source, command.webhooks}) {
    if (!path.empty() && !path.starts_with("preset:")) paths.push_back(path);
  }
  return paths;
}

std::string fingerprint_of(const std::vector<std::string>& parts) {
  std::string content;
  for (const std::string& part : parts) content += std::to_string(part.size()) + ':' + part;
  return crypto::sha256_hex(content).substr(0, 16);
}

}  // namespace tempo_admission::app
