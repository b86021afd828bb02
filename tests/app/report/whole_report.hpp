// A report in each format, written at once.
#pragma once

#include <memory>
#include <string>

#include "app/report/report.hpp"

namespace tempo_admission::app {

inline std::string written_by(std::unique_ptr<ReportWriter> writer, const CheckReport& report) {
  const std::string text = writer->add(report);
  return text + writer->end();
}

inline std::string write_text(const CheckReport& report, Colour colour) {
  return written_by(text_writer(colour, Listed::all), report);
}
inline std::string write_json(const CheckReport& report) {
  return written_by(json_writer(), report);
}
inline std::string write_sarif(const CheckReport& report) {
  return written_by(sarif_writer({FailCause::error}), report);
}
inline std::string write_junit(const CheckReport& report, FailOn fail_on) {
  return written_by(junit_writer(fail_on), report);
}
inline std::string write_code_quality(const CheckReport& report) {
  return written_by(code_quality_writer({FailCause::error}), report);
}
inline std::string write_markdown(const CheckReport& report) {
  return written_by(markdown_writer({FailCause::error}), report);
}

}  // namespace tempo_admission::app
