// Values as text, and what the charts make of them, for the tests of this room.
#pragma once

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/helm/operator_files.hpp"
#include "tempo_admission/helm/tenant_files.hpp"

namespace tempo_admission::helm {

// As `check` reads a tenant's fields, as far as the tests need them.
inline bool takes_text(std::string_view field) {
  return field.ends_with("dimensions") ||
         field.starts_with("metrics_generator.remote_write_headers.");
}

template <class Item>
void move_all(std::vector<Item>& from, std::vector<Item>& to) {
  std::ranges::move(from, std::back_inserter(to));
}

inline void add_release(const discovery::Release& release, discovery::Documents& documents,
                        const Settings& settings, TenantFiles& all) {
  const auto merged = discovery::merge_values(release, documents);
  for (const Gap& gap : merged.gaps) all.unread.push_back({{}, {}, gap.reason});
  TenantFiles one = tenant_files(merged.values, documents.texts(), settings);
  move_all(one.files, all.files);
  move_all(one.configs, all.configs);
  move_all(one.unread, all.unread);
  for (const std::string& charts : one.assumed)
    if (std::ranges::count(all.assumed, charts) == 0) all.assumed.push_back(charts);
}

// The files are one text after the other, and are called "0", "1", ... Error: the first failure.
inline Result<TenantFiles> rendered(const std::vector<std::string>& files,
                                    ChartVersion chart = {}) {
  discovery::Documents documents;
  std::vector<std::string> names;
  std::uint32_t lines = 0;
  for (const std::string& file : files) {
    documents.add(names.emplace_back(std::to_string(names.size())), file, lines);
    lines += LineIndex(file).line_count() - 1;
  }
  const auto [installations, failures] = discovery::survey_values(names, documents);
  if (!failures.empty()) return failure(failures.front());
  TenantFiles all;
  const Settings settings{.chart = std::move(chart), .takes_text = takes_text};
  for (const auto& one : installations) add_release(*one.release, documents, settings, all);
  for (const std::string& name : names) {
    if (!documents.parsed(name)) continue;
    for (const yaml::Value& document : *documents.parsed(name))
      for (const yaml::Value* object : objects_in(document))
        if (is_for_operator(*object)) {
          TenantFiles made = operator_files(*object, documents.texts());
          move_all(made.files, all.files);
          move_all(made.configs, all.configs);
        }
  }
  return all;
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
