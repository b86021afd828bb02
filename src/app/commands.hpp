// The commands. Each prints its result on standard output and errors on standard error, and returns
// an exit code (output.hpp). Main thread only.
#pragma once

#include "app/command.hpp"

namespace tempo_admission::app {

// Judges files as the webhook would, without a cluster.
[[nodiscard]] int run(CheckCommand command);

// Judges what a cluster stores, once or until a signal ends it.
[[nodiscard]] int run(const ScanCommand& command);

// Prints what each tenant gets, or what a change does to that.
[[nodiscard]] int run(TenantsCommand command);

// Validate and print policies without judging anything.
[[nodiscard]] int run(const PolicyValidateCommand& command);
[[nodiscard]] int run(const PolicyPrintCommand& command);
[[nodiscard]] int run(const PolicySchemaCommand& command);
// Holds a policy to files of tests, and prints the JSON Schema of those.
[[nodiscard]] int run(const PolicyTestCommand& command);
[[nodiscard]] int run(const TestsSchemaCommand& command);

// Prints the JSON Schema of a file that Tempo or its charts read.
[[nodiscard]] int run(const SchemaCommand& command);
// Prints the JSON Schema of .tempo-admission.yaml.
[[nodiscard]] int run(const SettingsSchemaCommand& command);
// Prints the webhook configurations that a policy needs.
[[nodiscard]] int run(const PolicyWebhooksCommand& command);

// Reads one AdmissionReview and prints exactly the bytes that the server would answer.
[[nodiscard]] int run(const ReviewCommand& command);

// The HTTPS admission webhook, from start to drain. Configuration errors end it before a port is
// opened, with one line each.
[[nodiscard]] int run(const ServeCommand& command);

// Prints or carries out what makes a back end match the declared tenants.
[[nodiscard]] int run(const ProvisionCommand& command);

// Asks the /readyz of a running server once, for images without a shell. exit_ok: it is ready.
[[nodiscard]] int run(const HealthCommand& command);

[[nodiscard]] int run(const VersionCommand& command);

// The program: runs a command line and returns its exit code. Call once, on the main thread.
[[nodiscard]] int run(int argc, const char* const* argv) noexcept;

// `check --explain`: prints what the finding with this code means, or a list for "all".
[[nodiscard]] int explain(const std::string& code, ReportFormat format);

}  // namespace tempo_admission::app
