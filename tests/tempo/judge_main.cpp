// Prints whether each known Tempo would load a file, for the comparison with Tempo's own decoding
// (tests/go_yaml). The files are tenants' overrides if the argument is "overrides", and otherwise
// tempo.yaml. Input: see answer_texts.hpp; output: see verdicts.hpp.
#include <string_view>

#include "answer_texts.hpp"
#include "tempo/verdicts.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace {

namespace tempo = tempo_admission::tempo;

template <class Settings>
void answer_with(const auto& judge) {
  tempo_admission::answer_texts([&](std::string_view file) {
    return tempo::verdicts(file, [&](std::string_view text, tempo::Version version) {
      Settings settings;
      settings.version = version;
      return judge(text, settings);
    });
  });
}

}  // namespace

int main(int argc, char** argv) {
  if (argc == 2 && std::string_view(argv[1]) == "overrides")
    answer_with<tempo::OverridesSettings>(
        [](auto text, const auto& settings) { return judge_overrides(text, settings); });
  else
    answer_with<tempo::ConfigSettings>(
        [](auto text, const auto& settings) { return judge_config(text, settings); });
}
