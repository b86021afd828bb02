#include "tempo/strict/types/type_reader.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/types/own_types.hpp"

namespace tempo_admission::tempo {
namespace {

using namespace own_types;

// Sorted by name.
constexpr std::array rows = {
    OwnType{"azuread.AzureADConfig", nullptr, check_azuread},
    OwnType{"backend.Encoding", read_encoding},
    OwnType{"config.OAuth2", nullptr, check_oauth2},
    OwnType{"config.RemoteWriteConfig", nullptr, check_remote_write},
    OwnType{"config.Secret", read_secret},
    OwnType{"config.TLSConfig", nullptr, check_tls},
    OwnType{"config.TLSVersion", read_tls_version},
    OwnType{"config.URL", read_url},
    OwnType{"flagext.Bytes", read_byte_size},
    OwnType{"flagext.Secret", read_secret},
    OwnType{"flagext.StringSliceCSV", read_text},
    OwnType{"flagext.StringSliceCSVMulti", read_text_or_texts},
    OwnType{"flagext.URLValue", read_url},
    OwnType{"listtomap.ListToMap", read_texts},
    OwnType{"log.Level", read_log_level},
    OwnType{"map[spanmetrics.Subprocessor]bool", read_subprocessors},
    OwnType{"model.Duration", read_prometheus_duration},
    OwnType{"model.LabelName", read_label_name},
    OwnType{"model.LabelNames", read_label_names},
    OwnType{"relabel.Action", read_relabel_action},
    OwnType{"relabel.Regexp", read_relabel_regex},
    OwnType{"sigv4.SigV4Config", nullptr, check_sigv4},
    OwnType{"time.Time", read_time},
};

static_assert(std::is_sorted(rows.begin(), rows.end(), [](const OwnType& a, const OwnType& b) {
  return a.go_type < b.go_type;
}));

}  // namespace

const OwnType* find_own_type(std::string_view go_type) {
  if (go_type.starts_with('*')) go_type.remove_prefix(1);
  const auto* const found = std::lower_bound(
      rows.begin(), rows.end(), go_type,
      [](const OwnType& row, std::string_view name) { return row.go_type < name; });
  return found != rows.end() && found->go_type == go_type ? found : nullptr;
}

OwnTypes::OwnTypes() : types_(config_fields().types().data()) {
  static const auto of_each = [] {
    std::vector<const OwnType*> own;
    for (const auto& type : config_fields().types()) own.push_back(find_own_type(type.name));
    return own;
  }();
  own_ = of_each;
}

}  // namespace tempo_admission::tempo
