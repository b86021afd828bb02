#include "tempo/env/env_findings.hpp"

#include <algorithm>

#include "tempo/findings/messages.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

Message bad_reference_words(const EnvProblem& problem) {
  constexpr std::string_view consequence = "; Tempo refuses the whole file";
  std::string hint =
      "use only letters, digits and '_' in a variable's name, as in ${TEAM_A_TOKEN}; write $${ for "
      "a literal ${";
  if (problem.is_in_comment) hint += "; comments are expanded, too";
  if (problem.reference == "${")
    return {"'${' must be followed by the name of a variable" + std::string(consequence), hint};
  // What follows the "${" may be a part of a password: no output repeats it.
  const std::string stop = problem.next.empty()
                               ? " that has no closing '}'"
                               : " with " + quoted_excerpt(problem.next) + " in its name";
  return {"'${' starts a reference" + stop + std::string(consequence), hint};
}

Message describe_problem(const EnvProblem& problem) {
  if (problem.code == &code::env_bad_reference) return bad_reference_words(problem);
  if (problem.code == &code::env_negative_length)
    return {"'" + problem.reference +
                ":...}' has a negative length: Tempo would crash when it expands it",
            "to cut off the end, use ${NAME%PATTERN}"};
  if (problem.code == &code::env_open_reference)
    return {"'" + problem.reference +
                "...' is not closed in this value: Tempo reads the following lines as part of it",
            "close it with '}' in the same value, or write $${ for a literal ${"};
  return {"after expansion this may contain YAML syntax that changes the rest of the file",
          "write the value itself, or a reference without quotes and brackets"};
}

}  // namespace

// "${NAME": what may be shown of a reference, whose arguments may be secrets.
std::string_view without_arguments(std::string_view reference) {
  constexpr std::size_t longest = 40;
  std::size_t end = std::min<std::size_t>(2, reference.size());
  while (end < reference.size() && end < longest &&
         (is_letter(reference[end]) || is_digit(reference[end]) || reference[end] == '_'))
    ++end;
  return reference.substr(0, end);
}

void report_env_problem(const EnvProblem& problem, Report& report) {
  report.add(*problem.code, problem.position, {}, [&] { return describe_problem(problem); });
}

}  // namespace tempo_admission::tempo
