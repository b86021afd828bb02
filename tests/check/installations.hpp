// The installations that discovery finds in some manifests, for the options of a test.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/survey.hpp"

namespace tempo_admission::check {

class InstallationsIn {
 public:
  explicit InstallationsIn(const std::vector<NamedText>& texts) {
    std::vector<discovery::FileFacts> facts;
    for (const NamedText& text : texts)
      facts.push_back(look_at(text, {}, discovery::Chosen::by_name).value());
    found_ = discovery::survey(facts, {}, [&](const std::string& file) {
      const auto found = std::ranges::find(texts, file, &NamedText::file);
      return found == texts.end() ? std::nullopt : std::optional(found->text);
    });
    for (const discovery::Installation& one : found_.installations) all.push_back(&one);
  }

  [[nodiscard]] const discovery::Survey& survey() const { return found_; }

  std::vector<const discovery::Installation*> all;

 private:
  discovery::Survey found_;
};

}  // namespace tempo_admission::check
