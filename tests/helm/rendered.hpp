// Values as text, and what the charts make of them, for the tests of this room.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/helm/tenant_files.hpp"

namespace tempo_admission::helm {

using discovery::UnreadableFile;
using discovery::ValuesFile;

inline Result<TenantFiles, UnreadableFile> tenant_files(
    const std::vector<ValuesFile>& files, const Settings& settings,
    discovery::ReadFrom from = discovery::ReadFrom::values) {
  Texts texts;
  return discovery::read_values(files, from, std::nullopt, texts).map([&](const AllValues& all) {
    return tenant_files(all, texts, settings);
  });
}

// As `check` reads a tenant's fields, as far as the tests need them.
inline bool takes_text(std::string_view field) {
  return field.ends_with("dimensions") ||
         field.starts_with("metrics_generator.remote_write_headers.");
}

// The files, which must outlive the result, are one text after the other.
inline Result<TenantFiles, UnreadableFile> rendered(const std::vector<std::string>& files,
                                                    ChartVersion chart = {}) {
  std::vector<ValuesFile> values;
  std::uint32_t lines = 0;
  for (const std::string& file : files) {
    values.push_back({file, lines});
    lines += LineIndex(file).line_count() - 1;
  }
  return tenant_files(values, {.chart = std::move(chart), .takes_text = takes_text});
}

// "CODE line:column" of each change.
inline std::vector<std::string> changes_of(const TenantFile& file) {
  std::vector<std::string> all;
  for (const Diagnostic& change : file.changes)
    all.push_back(change.code + ' ' + std::to_string(change.position.line) + ':' +
                  std::to_string(change.position.column));
  return all;
}

}  // namespace tempo_admission::helm
