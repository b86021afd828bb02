// What holds of a result when its installation is partial, and how a report relates the two.
#pragma once

#include <functional>

#include <span>
#include <string>
#include <string_view>
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

using Gaps = std::span<const discovery::Gap>;

// Whether more values could remove the finding, although all that is written stays.
[[nodiscard]] bool is_about_absence(const Diagnostic& what);

// Makes a warning without edits of it.
void demote(ReportedFinding& found);

// Removes the findings about values that hold a variable of a gap. One about the key of such a
// value is demoted. `text_of` returns the file that a finding's position is in.
void forget_variables(CheckResult& result, Gaps gaps,
                      const std::function<std::string_view(const policy::Finding&)>& text_of);

// Demotes the findings that the missing part may remove, and takes back Tempo's verdict unless an
// error is left that says it.
void soften(CheckResult& result, Gaps gaps);

// True if the result is about a file of the installation. A release has all that is judged with it.
[[nodiscard]] bool reads(const discovery::Installation& installation, const CheckResult& result);

// Gives each result the installation that reads it, and a Service the nearest one.
void note_installations(std::span<const discovery::Installation* const> installations,
                        CheckReport& report);

// Lists the installation, and each of the gaps as not judged. `namespace_name` is the default.
void list_installation(const discovery::Installation& installation, Gaps gaps,
                       const std::string& namespace_name, CheckReport& report);

}  // namespace tempo_admission::check
