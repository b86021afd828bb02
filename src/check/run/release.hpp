// The ConfigMaps of one release, which `check` sees together and a webhook one by one. Knows
// nothing of files or formats.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>
#include "check/input/subject.hpp"
#include "check/run/checker.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

// A file that was read, with its lines.
struct SourceFile {
  explicit SourceFile(std::string all) : text(std::move(all)) {}
  SourceFile(const SourceFile&) = delete;
  SourceFile& operator=(const SourceFile&) = delete;

  const std::string text;
  const LineIndex lines{text};
};

// Judges a ConfigMap of tenants once more, with a tempo.yaml under `key`, and adds the warnings
// that only both files show. Errors are those of one file, or of reading both at once, which no
// webhook does.
void add_warnings_of_both(Subject tenants, const std::string& key, const std::string& config,
                          Checker& checker, const LineIndex& lines, CheckResult& result);

// A release is what has one namespace and one label app.kubernetes.io/instance.
class Releases {
 public:
  // Keeps a ConfigMap that was judged; `result` is its place in the report. Ignores all others.
  void add(const Subject& subject, std::shared_ptr<const SourceFile> file, std::size_t result);
  // Adds those of another report, whose results follow after this many.
  void add(Releases others, std::size_t results_before);
  // Adds warnings to the results: what the tempo.yaml of a release says against its tenants, and
  // tenants that two of its ConfigMaps have.
  void check(Checker& checker, CheckReport& report) const;

 private:
  struct Member {
    Subject subject;
    std::shared_ptr<const SourceFile> file;
    std::size_t result = 0;
    std::map<std::string, std::string> data;
  };
  static void check_together(const std::vector<Member>& members, Checker& checker,
                             CheckReport& report);
  static void check_tenants(const std::vector<Member>& members, const policy::Policy& policy,
                            CheckReport& report);

  std::map<std::pair<std::string, std::string>, std::vector<Member>> members_;
};

}  // namespace tempo_admission::check
