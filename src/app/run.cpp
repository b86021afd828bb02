#include "app/commands.hpp"

#include <exception>
#include <string>
#include <variant>

#include "app/chosen_policy.hpp"
#include "app/command.hpp"
#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/program_version.hpp"
#include "app/schema/json_schema.hpp"
#include "app/settings/settings.hpp"
#include "app/signals.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::app {
namespace {

int dispatch(int argc, const char* const* argv) {
  const auto command = parse_command_line(argc, argv);
  if (command) return std::visit([](const auto& chosen) { return run(chosen); }, *command);
  const CommandLineEnd& end = command.error();
  if (end.exit_code == exit_ok) {
    print_document(end.text);
    return exit_ok;
  }
  if (end.help.empty()) return report_failure({end.text, end.next_step});
  print_beside(end.help);
  return report_failure(Error{end.text});
}

}  // namespace

int run(int argc, const char* const* argv) noexcept {
  end_on_signals();
  reserve_standard_streams();
  try {
    return exit_code_after_output(dispatch(argc, argv));
  } catch (const std::exception& error) {
    return report_failure(Error{std::string("internal error: ") + error.what()});
  }
}

int run(const ReviewCommand& command) {
  auto loaded = load_chosen_policy(command.policy);
  if (!loaded) return report_failure(loaded.error());
  apply_mode_of_values(command.policy, *loaded);
  print_warnings(loaded->warnings);
  const auto body = read_input(command.file);
  if (!body) return report_failure(body.error());

  admission::Admitter admitter;
  const auto admission = admitter.admit(loaded->policy, command.phase.value(), {*body, 0}, nullptr,
                                        command.now.value_or(now_in_seconds()));
  print_document(admission.body);  // exactly the bytes of the server: no newline added
  if (admission.http_status == 200) return exit_ok;
  if (body->find("kind: ") != std::string::npos && !body->starts_with('{'))
    return report_failure(Error{command.file +
                                ": review takes an AdmissionReview in JSON; for YAML, run: " +
                                ShellCommand{"tempo-admission", "check", command.file}.text()});
  return report_failure(Error{command.file + ": the server would answer " +
                              std::to_string(admission.http_status) + ": " + admission.error});
}

int run(const SchemaCommand& command) {
  print_document(json_schema(command.file, command.version));
  return exit_ok;
}

int run(const SettingsSchemaCommand& /*command*/) {
  print_document(settings_schema());
  return exit_ok;
}

int run(const VersionCommand& /*command*/) {
  print_line("tempo-admission " + std::string(program_version));
  print_line("supports Tempo " + tempo::list_of(tempo::known_versions));
  if (const std::string commit = program_commit(); !commit.empty()) print_line("commit " + commit);
  return exit_ok;
}

}  // namespace tempo_admission::app
