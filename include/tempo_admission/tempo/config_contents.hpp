// What a tempo.yaml sets, for policies that limit fields or record changes. Knows nothing of
// whether Tempo loads it: judge_config() says that. Pure: any thread may call these.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {

// A password, key or token that is written out, and not left to the environment as ${NAME}.
struct PlainCredential {
  std::string path;  // of the field; it may be deeper in a list or map
  Position position;

  [[nodiscard]] Diagnostic in_config_map() const;  // the finding, which does not show the value
};

struct ConfigContents {
  Version version = default_version;  // that reads the file in this way
  bool is_decoded = false;            // no field or value is known to make this Tempo refuse it
  bool is_beyond_limits = false;      // it was not parsed to its end, so nothing is listed
  // What the file sets, by path ("storage.trace.backend"), in the order of Tempo's own fields. Old
  // flat overrides have the paths of the scoped ones. Lists of blocks, maps and what is in them are
  // one field, whose value only tells whether two are equal. Text is secret, unless Tempo itself
  // has a name for it: FieldValue::text is "<redacted>". A value that the environment gives is its
  // text as written, and has_placeholder; without expand_env, so is other text with "${".
  std::vector<Field> fields;
  // What a null empties, in place of the field or of a block around it, with its config_zero():
  // the default is lost. A path that is also in `fields` was set again afterwards.
  std::vector<Field> zeroed;
  // As Tenant::placeholders: a reference may become any fields of the block at this path. Their
  // values are equal if the same fields come of the same environment.
  std::vector<Field> placeholders;
  std::set<std::string> forwarders;  // the names in distributor.forwarders
  bool hides_forwarders = false;     // the environment may give that list other names
  std::vector<PlainCredential> credentials;
  bool has_flat_defaults = false;  // Tempo refuses `overrides.defaults` beside them
  // By the path in a tenant: its flat name, if that differs, and the value as one line of YAML.
  std::map<std::string, std::pair<std::string, std::string>, std::less<>> defaults;
};

// Where this file sets a limit for all tenants: below `overrides.defaults`, or by its flat name.
[[nodiscard]] std::string path_of_default(std::string_view limit, const ConfigContents& contents);
// Returns the path below `overrides.defaults` for a flat default, as ConfigContents::fields has it.
// Other paths stay as they are.
[[nodiscard]] std::string scoped_config_path(std::string_view path);

// Of the tree that judge_config() judges. Empty if the file cannot be decoded; incomplete if the
// effort is spent. If older versions may run too (`others`, ascending), it is read as the newest of
// those that fit it best: a version that loads the file sees every field.
[[nodiscard]] ConfigContents config_contents(std::string_view text, const ConfigSettings& settings,
                                             const std::vector<Version>& others = {});

// What Tempo holds where the file does not set the field; nullopt if it has no default, or the
// version no such field.
[[nodiscard]] std::optional<Field> config_default(std::string_view path, Version version);

// What null makes of the field: Go's zero value. nullopt for a pointer, which stays unset, for a
// map or a list, and if no known version has the field.
[[nodiscard]] std::optional<FieldValue> config_zero(std::string_view path);

// Reads one value, or one item of a list, as a tempo.yaml would have it. Error: what the field
// takes instead.
[[nodiscard]] Result<FieldValue> read_config_text(std::string_view path, std::string_view scalar);

// True if some known version has the field; of a block of fields, is_config_section() is.
[[nodiscard]] bool is_config_field(std::string_view path);
[[nodiscard]] bool is_config_field(std::string_view path, Version version);
[[nodiscard]] bool is_config_section(std::string_view path);
// Of every known version, in the order of Tempo's own; not what is in lists and maps.
[[nodiscard]] std::vector<std::string> config_paths();

}  // namespace tempo_admission::tempo
