// Rules about the values of a tempo.yaml that Tempo loads: what its own check warns of. Knows
// nothing of how values are read.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/config/config_values.hpp"
#include "tempo/findings/quoting.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {

// The values as Go holds them, and what the file does not show. Borrows everything. A path that the
// version does not know has none; nullopt also for a value that Tempo could not have stored.
class ConfigReading {
 public:
  ConfigReading(const ConfigValues& values, const ConfigSettings& settings, Report& report)
      : values_(values), settings_(settings), report_(report) {}

  [[nodiscard]] const ConfigValues& values() const { return values_; }
  [[nodiscard]] Report& report() const { return report_; }
  [[nodiscard]] Version version() const { return values_.version(); }
  [[nodiscard]] const ConfigSettings& settings() const { return settings_; }
  // What runs with this file: what the workloads say, else the file's own target.
  [[nodiscard]] std::vector<std::string_view> targets() const;
  // Of a field of `overrides` that has one name in both forms: the path for the form of this file.
  // Other paths stay as they are.
  [[nodiscard]] std::string in_form(std::string_view path) const;
  // The overrides have the flat form, and this Tempo does not start with it.
  [[nodiscard]] bool has_disabled_overrides() const;

  [[nodiscard]] std::optional<std::int64_t> duration(std::string_view path) const;  // nanoseconds
  [[nodiscard]] std::optional<std::int64_t> number(std::string_view path) const;
  [[nodiscard]] bool flag(std::string_view path) const;              // false if no value
  [[nodiscard]] std::string_view text(std::string_view path) const;  // "" if no value
  // Of a list or a map: empty unless the file has one.
  [[nodiscard]] yaml::GoNode node(std::string_view path) const;
  // The items of a list, after the effort has paid this many instructions for each. Empty if the
  // file has no list there, or if the effort is spent.
  [[nodiscard]] std::vector<yaml::GoNode> items(std::string_view path, std::uint64_t cost) const;
  // The default of a number.
  [[nodiscard]] std::optional<std::int64_t> default_number(std::string_view path) const;

  // Reports at the first of these paths that the file names.
  void warn(const FindingInfo& code, std::initializer_list<std::string_view> paths,
            const Message& message) const;

 private:
  const ConfigValues& values_;
  const ConfigSettings& settings_;
  Report& report_;
};

// The -target of the container, else that of the file.
[[nodiscard]] std::string_view target_of(const TempoContainer& container,
                                         const ConfigReading& reading);

// The flat form of the overrides is a block of its own in the table of fields, not in the file.
[[nodiscard]] std::string path_in_file(std::string_view path);

// The rules, by subject. They report only at fields that the file names: the defaults are fine.
void check_storage_values(const ConfigReading& reading);
void check_component_values(const ConfigReading& reading);
void check_columns(const ConfigReading& reading);
void check_fatal_defaults(const ConfigReading& reading);

// Reports durations that are numbers without a unit. The file must be one that Tempo loads.
void check_bare_durations(const std::vector<Stored>& stored, const ConfigReading& reading);
// The same for one value. The unit of the default, if there is one, is the first guess.
void check_bare_duration(yaml::GoNode node, const Path& path, std::string_view default_value,
                         const ConfigReading& reading);
// Gives other findings about such a number its hint: theirs take the nanoseconds for intended.
void advise_units_first(Diagnostics& diagnostics);

// Reports for the defaults, in either format, what the same values would get in a tenant.
void check_default_limits(const ConfigReading& reading);

// Runs every rule. The file must be one that Tempo loads.
void check_config_values(const ConfigReading& reading);

// Reports defaults that differ from those of settings().upgraded_from, if that is set. The file may
// be one that Tempo refuses.
void check_changed_defaults(const ConfigReading& reading);

}  // namespace tempo_admission::tempo
