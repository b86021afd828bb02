// Reads the YAML file in which a user tests a policy. Each test has a write to the cluster and the
// expected answer.
//
// A Location is a YAML node with its path, and a Section is a mapping with a fixed set of keys.
// Both record errors in a shared report and continue parsing, so that the user sees all errors at
// once.
#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/load/rule_readers.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/policy_tests.hpp"
#include "tempo_admission/yaml/document.hpp"
#include "tempo_admission/yaml/kinds.hpp"

namespace tempo_admission::policy {
namespace {

std::string read_expected_code(const Location& location) {
  const auto name = read_string(location);
  if (!name || find_finding(*name) != nullptr) return name.value_or("");
  Words known_codes;
  for (const FindingInfo* info : all_findings()) known_codes.push_back(info->code);
  location.bad_value("unknown code " + in_quotes(*name) + did_you_mean(*name, known_codes));
  return std::string();
}

// Each item is either the code of a finding, or a mapping with the code and the path of a field.
std::vector<ExpectedError> read_expected_errors(const Location& location) {
  std::vector<ExpectedError> errors;
  for (const Location& item : read_list(location)) {
    if (!item.is(yaml::NodeKind::mapping)) {
      errors.push_back({.code = read_expected_code(item)});
      continue;
    }
    const Section section(item, {"code", "path"});
    ExpectedError& error = errors.emplace_back();
    if (const Location* name = section.require("code")) error.code = read_expected_code(*name);
    section.read("path", error.path, read_string);
  }
  return errors;
}

// Reads the annotations that a test expects. A key without a value means that the annotation must
// be absent. The usual reader of mappings rejects such a key, so this function walks the mapping
// itself.
std::map<std::string, std::optional<std::string>> read_expected_annotations(
    const Location& location) {
  std::map<std::string, std::optional<std::string>> annotations;
  if (!location.is(yaml::NodeKind::mapping)) {
    location.error(code::policy_wrong_type, "must be a mapping");
    return annotations;
  }
  for (std::size_t i = 0; i < location.node.size(); ++i) {
    const auto [key, value] = location.node.entry(i);
    const Location value_location{.node = value, .path = location.path, .report = location.report};
    const bool is_new_key =
        annotations
            .emplace(key.text(), is_left_empty(value) ? std::nullopt : read_string(value_location))
            .second;
    if (!is_new_key)
      value_location.error(code::policy_duplicate_key, "duplicate key " + in_quotes(key.text()));
  }
  return annotations;
}

// Reads a Kubernetes object, which must be of this `kind` if one is given. A test has the object
// inline or gives its file name; the callback `read_object` handles both. Returns an empty object
// if `location` is null or the object cannot be read.
TestObject read_test_object(const Location* location, const ReadObject& read_object,
                            const std::string& kind = std::string()) {
  if (location == nullptr) return TestObject();
  auto object = read_object(location->node);
  if (!object)
    location->bad_value(object.error().message);
  else if (!kind.empty() && object->kind != kind)
    location->bad_value("expected a " + kind + ", found a " + object->kind);
  return std::move(object).value_or(TestObject());
}

// Reads the write that a test makes. `object` alone is a creation, `oldObject` alone is a deletion,
// and both together are an update.
void read_tested_write(const Section& section, const ReadObject& read_object, PolicyTest& test) {
  if (section.find("oldObject") == nullptr) section.require("object");
  TestObject object = read_test_object(section.find("object"), read_object);
  test.old_object = read_test_object(section.find("oldObject"), read_object, object.kind).json;
  test.object = std::move(object.json);
  section.read("user", test.user, read_string);
  // `test.user` has a non-empty default. So if it is empty, the key is present and find() cannot
  // return null.
  if (test.user.empty()) section.find("user")->bad_value("must not be empty");
  section.read("groups", test.groups, read_strings);
  section.read("date", test.date, read_date);
  if (const Location* stored = section.find("configMaps")) {
    std::vector<std::string>& config_maps = test.config_maps.emplace();
    for (const Location& item : read_list(*stored))
      config_maps.push_back(read_test_object(&item, read_object, "ConfigMap").json);
  }
}

PolicyTest read_test(const Location& location, const ReadObject& read_object) {
  const Section section(location, {"name", "object", "oldObject", "user", "groups", "configMaps",
                                   "date", "denied", "annotations", "selected"});
  PolicyTest test;
  test.position = location.node.written_at();
  section.require("name");
  section.read("name", test.name, read_string);
  read_tested_write(section, read_object, test);
  section.read("denied", test.denied, read_expected_errors);
  section.read("annotations", test.annotations, read_expected_annotations);
  section.read("selected", test.is_selected, read_bool);
  if (!test.annotations.empty() && (!test.denied.empty() || section.find("object") == nullptr))
    section.find("annotations")
        ->bad_value("a refusal or a deletion stores no annotations", "remove the key");
  return test;
}

}  // namespace

Result<PolicyTests, Diagnostics> load_policy_tests(std::string_view yaml,
                                                   const ReadObject& read_object) {
  const auto document = yaml::read(yaml);
  if (!document) return tl::unexpected(Diagnostics{document.error()});
  if (!document->root() || document->more_documents())
    return tl::unexpected(
        Diagnostics{diagnostic(code::policy_bad_value, {.line = 1, .column = 1},
                               "expected one YAML document with the key 'tests'")});
  LoadReport report;
  const Section section(Location{.node = document->root(), .path = "", .report = &report},
                        {"mode", "tests"});
  PolicyTests file;
  if (const Location* mode = section.find("mode")) {
    file.mode = static_cast<Mode>(read_mode(*mode).value_or(0));
    file.mode_position = mode->node.written_at();
  }
  if (const Location* tests = section.require("tests")) {
    if (tests->is_empty_list()) tests->bad_value("must contain at least one test");
    for (const Location& item : read_list(*tests))
      file.tests.push_back(read_test(item, read_object));
  }
  if (report.errors.empty()) return file;
  std::ranges::stable_sort(report.errors, {}, &Diagnostic::position);
  return tl::unexpected(std::move(report.errors));
}

}  // namespace tempo_admission::policy
