// The answer of a scan's report. Every format takes it from here, and it claims only
// what the scan has observed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"

namespace tempo_admission::app {

struct Verdict {
  enum class Answer : std::uint8_t { yes, no, unknown };

  std::string question;
  Answer answer = Answer::unknown;
  Lines reasons = {};  // in sentences, the most urgent first

  [[nodiscard]] std::string_view answer_label() const;
  [[nodiscard]] std::string headline() const {
    return question + ' ' + std::string(answer_label()) + '.';
  }
};

// Whether the installed webhook enforces every rule and limit in all scanned namespaces.
[[nodiscard]] bool enforces_everything(const ClusterReport& report);

// The answer is yes only if the webhook has answered as it is installed, the scan is complete, and
// every namespace is ready or exempt. An outage is always named, but is no reason not to enforce.
[[nodiscard]] Verdict verdict_of(const ClusterReport& report);

// Why the webhook should not enforce in a namespace; empty if it is ready or exempt.
[[nodiscard]] std::string why_not_ready(const check::NamespaceReadiness& row);

// The names of the report's objects and files with which Tempo does not start.
[[nodiscard]] Lines obstacles_to_restart(const check::CheckReport& report);
// "Tempo cannot restart with ..."; there must be an obstacle.
[[nodiscard]] std::string cannot_restart_line(const Lines& obstacles);

// The outages of a report, apart from the obstacles to a restart.
class Outages {
 public:
  void add(const check::CheckReport& report);
  // A sentence for each of the first few causes, and one for the rest.
  [[nodiscard]] Lines lines() const;

 private:
  Lines causes_;
};

}  // namespace tempo_admission::app
