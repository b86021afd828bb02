#include "app/files/unused_policies.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <set>
#include <string>
#include <string_view>

#include "app/command.hpp"
#include "app/input_file.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/load_policy.hpp"

namespace tempo_admission::app {
namespace {

// Returns whether the file holds a valid policy that differs from the built-in one. The comparison
// filters out the values files of unrelated charts: those may have an empty `policy` key, which
// loads successfully as the built-in policy.
bool is_non_default_policy_file(const std::string& file) {
  PolicyChoice choice;
  choice.values = ValueFiles::left_out;
  const auto text = read_policy_text(file, FileKind::regular);
  if (!text) return false;
  const auto compiled = compile_policy(*text, choice);
  const auto built_in = compile_policy({file, "policy: {}"}, choice);
  return compiled && built_in && !policy::judge_alike(compiled->merged, built_in->merged);
}

}  // namespace

bool may_be_policy(std::string_view text) {
  constexpr std::array keys = {"preset:", "tenants:", "services:", "configs:", "retention:"};
  const auto contains = [text](std::string_view word) { return text.find(word) != text.npos; };
  return (contains("Policy") && contains("tempo-admission.io/v1alpha1")) ||
         (contains("policy:") && std::ranges::any_of(keys, contains));
}

Lines note_on_unused_policies(const std::set<std::string>& files) {
  constexpr std::size_t max_listed = 3;
  Lines policies;
  std::ranges::copy_if(files, std::back_inserter(policies), is_non_default_policy_file);
  if (policies.empty()) return {};
  return {"using the built-in policy, and not " + first_few(policies, max_listed) +
          "; to apply yours, add " +
          ShellCommand{"--policy", path_argument(policies.front())}.text()};
}

}  // namespace tempo_admission::app
