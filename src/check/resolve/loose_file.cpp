#include "check/resolve/loose_file.hpp"

#include <string>
#include <string_view>
#include "tempo_admission/policy/assumptions.hpp"

namespace tempo_admission::check {

LooseFile loose_file(const policy::Policy& policy, policy::TextFormat format,
                     std::string_view text) {
  if (format == policy::TextFormat::config) return {format, std::string(config_key), text};
  const auto keys = policy::keys_for(policy, format);
  return {format, keys.empty() ? std::string(to_string(format)) + ".yaml" : keys.front(), text};
}

}  // namespace tempo_admission::check
