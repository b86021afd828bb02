#include "tempo/env/env_findings.hpp"

#include <algorithm>
#include <array>

#include "tempo/findings/messages.hpp"
#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission::tempo {
namespace code {

constexpr FindingInfo bad_reference{
    .code = "env/bad-reference",
    .effect = Effect::refused,
    .meaning = "a malformed `${...}`: Tempo cannot expand the file, whatever the environment",
    .why = R"(
With `-config.expand-env`, Tempo replaces `${NAME}` in the whole file at once, and one malformed
reference keeps the whole file from loading. A name has letters, digits and `_`: `${TEAM-A_TOKEN}`
and `${A.B}` are not references, nor are `${}` and `${A` without a `}`. Write `$${` for a `${` that
is not meant as a reference.)",
    .bad = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator:
      remote_write_headers: {Authorization: "Bearer ${TEAM-A_TOKEN}"})"},
    .good = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator:
      remote_write_headers: {Authorization: "Bearer ${TEAM_A_TOKEN}"})"},
};

constexpr FindingInfo negative_length{
    .code = "env/negative-length",
    .effect = Effect::fatal_load,
    .meaning = "`${NAME:0:-1}`: Tempo crashes when it expands the file",
    .why = R"(
`${NAME:FROM:LENGTH}` with a negative length, or one so large that it overflows: Tempo slices a Go
string with it and panics, when it starts and when it reloads the file. A shell would count from the
end; here `${NAME%x}` takes an end off.)",
    .bad = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator: {trace_id_label_name: "${LABEL:0:-1}"})"},
    .good = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator: {trace_id_label_name: "${LABEL%_}"})"},
};

constexpr FindingInfo open_reference{
    .code = "env/open-reference",
    .effect = Effect::error,
    .meaning = "an unclosed `${...}`: Tempo reads what follows as part of it",
    .why = R"(
With `-config.expand-env`, Tempo replaces references in the whole file at once, after it has sorted
the keys. A reference that is not closed in its value continues through the following lines up to
the next `}`, and everything between is lost: limits, or whole tenants. What Tempo makes of the file
is unknown.)",
    .bad = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator: {trace_id_label_name: "${LABEL#"}
  "team-b":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator: {trace_id_label_name: "x}"})"},
    .good = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator: {trace_id_label_name: "${LABEL#x}"}
  "team-b":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000})"},
};

constexpr FindingInfo yaml_syntax{
    .code = "env/yaml-syntax",
    .effect = Effect::error,
    .meaning = "after expansion, a value may contain YAML syntax that changes the rest of the file",
    .why = R"(
Tempo reads the file as YAML once more after it has replaced `${NAME}`. A quote or bracket where a
value may then start (`${NAME:-"}`, `${NAME}"`) opens a string or list that ends in another line, and
what is between them is lost. So does a `\` that expansion takes from a string with control
characters. What Tempo makes of the file is unknown. The values of variables are not judged: a line
break or a quote in one has the same effect, so leave those out of Tempo's environment.)",
    .bad = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator: {trace_id_label_name: '${LABEL:-"}'})"},
    .good = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: 30000000, burst_size_bytes: 30000000}
    metrics_generator: {trace_id_label_name: '${LABEL:-trace_id}'})"},
};

constexpr FindingInfo whole_tenant{
    .code = "env/whole-tenant",
    .effect = Effect::error,
    .meaning =
        "a reference in place of a whole tenant: if it expands to nothing, running pods crash",
    .why = R"(
A tenant that is empty after expansion crashes every running component (see
`overrides/null-tenant`), and a variable that is not set expands to nothing. References are for the
values of fields.)",
    .bad = {"expand-env", R"(
overrides:
  "team-a": "${TEAM_A_LIMITS}")"},
    .good = {"expand-env", R"(
overrides:
  "team-a":
    ingestion: {rate_limit_bytes: "${TEAM_A_RATE}", burst_size_bytes: "${TEAM_A_BURST}"})"},
};

}  // namespace code

namespace {

Message bad_reference_words(const EnvProblem& problem) {
  constexpr std::string_view consequence = "; Tempo refuses the whole file";
  std::string hint =
      "a name has letters, digits and '_', as in ${TEAM_A_TOKEN}; write $${ for a ${ that is not a "
      "reference";
  if (problem.is_in_comment) hint += "; comments are expanded, too";
  if (problem.reference == "${")
    return {"'${' must be followed by the name of a variable" + std::string(consequence), hint};
  // What follows the "${" may be a part of a password: no output repeats it.
  const std::string stop = problem.next.empty()
                               ? " without an end"
                               : " with " + quoted_excerpt(problem.next) + " in its name";
  return {"'${' starts a reference" + stop + std::string(consequence), hint};
}

Message describe_problem(const EnvProblem& problem) {
  if (problem.code == &code::bad_reference) return bad_reference_words(problem);
  if (problem.code == &code::negative_length)
    return {
        "'" + problem.reference + ":...}' has a negative length: Tempo crashes when it expands it",
        "to cut off the end, use ${NAME%PATTERN}"};
  if (problem.code == &code::open_reference)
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

FindingList env_findings() {
  static constexpr std::array list = {&code::bad_reference, &code::negative_length,
                                      &code::open_reference, &code::yaml_syntax,
                                      &code::whole_tenant};
  return list;
}

}  // namespace tempo_admission::tempo
