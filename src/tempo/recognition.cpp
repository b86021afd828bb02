#include "tempo_admission/tempo/recognition.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "tempo/findings/foreign_fields.hpp"
#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::tempo {
namespace {

// A key of tempo.yaml that the files of Loki and Mimir lack. An empty `key` is the block itself.
struct ConfigMark {
  std::string_view block;
  std::string_view key;
  int weight;  // 1 if the values of the chart tempo-distributed have it too
};
constexpr auto config_marks = std::to_array<ConfigMark>({
    {"storage", "trace", 1},
    {"overrides", "defaults", 1},
    {"overrides", "per_tenant_override_config", 1},
    {"distributor", "receivers", 2},
    {"compactor", "compaction", 2},
    {"ingester", "max_block_duration", 2},
    {"ingester", "trace_idle_period", 2},
    {"query_frontend", "search", 2},
    {"metrics_generator", "", 2},
    {"live_store", "", 2},
    {"backend_scheduler", "", 2},
    {"backend_worker", "", 2},
    {"stream_over_http_enabled", "", 2},
});

// Top-level keys of Loki, Mimir, Grafana and its agents, and then of Helm values. Keys in camel
// case need no entry.
constexpr std::array<std::string_view, 26> foreign_blocks = {"blocks_storage",
                                                             "common",
                                                             "configs",
                                                             "datasources",
                                                             "distributor_limits",
                                                             "frontend",
                                                             "ingester_limits",
                                                             "limits",
                                                             "limits_config",
                                                             "multi_kv_config",
                                                             "ruler",
                                                             "runtime_config",
                                                             "schema_config",
                                                             "scrape_configs",
                                                             "storage_config",
                                                             "store_gateway",
                                                             "config",
                                                             "gateway",
                                                             "global",
                                                             "global_overrides",
                                                             "memcached",
                                                             "minio",
                                                             "per_tenant_overrides",
                                                             "persistence",
                                                             "tempo",
                                                             "traces"};
// What Helm values have below the name of a component.
constexpr auto workload_keys = std::to_array<std::string_view>(
    {"autoscaling", "config", "persistence", "replicas", "resources", "service", "tolerations"});
// Limits of a tenant that Loki or Mimir have under the same name as Tempo.
constexpr auto shared_limits = std::to_array<std::string_view>(
    {"ingestion_artificial_delay", "ingestion_rate_strategy", "ingestion_tenant_shard_size"});

// No key of Tempo has a capital letter.
bool is_foreign_key(std::span<const std::string_view> foreign, std::string_view key) {
  return is_one_of(key, foreign) || std::ranges::any_of(key, is_upper);
}

// Counts the keys that speak for and against each kind of file.
class KeyTally {
 public:
  // `depth` is 0 at the top level, where `block` is the key itself.
  void count(std::string_view block, std::size_t depth, std::string_view key) {
    if (depth == 0) count_block(key);
    if (is_one_slip(block, "overrides"))
      count_in_overrides(depth, key);
    else if (depth == 1 && is_known_block_)
      foreign_ += is_foreign_key(workload_keys, key);
    if (depth > 1) return;
    for (const auto& mark : config_marks)
      if (mark.block == block && mark.key == (depth == 0 ? "" : key)) marks_ += mark.weight;
  }

  [[nodiscard]] Recognition result(Recognition::Kind expected) const {
    using enum Recognition::Kind;
    if (has_overrides_ && known_blocks_ == 1) {
      if (foreign_ > 0 || foreign_limits_ > own_limits_) return {};
      return {settings_ > 0 && tenants_ == 0 ? expected : overrides, own_limits_ > 0};
    }
    // One key that was pasted from the wrong example does not make it another product's file.
    if (marks_ > 2 * foreign_) return {config, true};
    return {foreign_ == 0 && known_blocks_ > unknown_blocks_ ? config : other, false};
  }

 private:
  // The fields of `overrides` in tempo.yaml that are not limits.
  static bool is_setting(std::string_view key) {
    return key == "defaults" || key.starts_with("per_tenant_override_") ||
           key == "user_configurable_overrides" || key == "enable_legacy_overrides";
  }

  // In whatever section, since that may be misspelled. Other products have no limits this deep.
  static bool is_scoped_limit(std::string_view key) {
    return key == "rate_limit_bytes" || key == "burst_size_bytes" || key == "block_retention" ||
           key == "max_traces_per_user" || key == "max_bytes_per_trace";
  }

  void count_in_overrides(std::size_t depth, std::string_view key) {
    if (depth == 1) ++(is_setting(key) ? settings_ : tenants_);
    if (depth == 2) count_limit(key);
    if (depth == 3 && is_scoped_limit(key)) ++own_limits_;
  }

  void count_block(std::string_view key) {
    if (is_one_slip(key, "overrides")) key = "overrides";
    is_known_block_ = config_fields().root().find_any(key) != nullptr;
    if (key == "overrides" && has_overrides_) return;
    ++(is_known_block_ ? known_blocks_ : unknown_blocks_);
    has_overrides_ = has_overrides_ || key == "overrides";
    foreign_ += is_foreign_key(foreign_blocks, key);
  }

  void count_limit(std::string_view key) {
    constexpr auto sections = std::to_array<std::string_view>(
        {"ingestion", "compaction", "metrics_generator", "cost_attribution"});
    if (Fields::of(*overrides_fields().root().first()).find_any(key) != nullptr)
      own_limits_ += !is_one_of(key, shared_limits);
    else if (find_foreign_field(key) != nullptr)
      ++foreign_limits_;
    else
      own_limits_ +=
          std::ranges::any_of(sections, [key](auto one) { return is_one_slip(key, one); });
  }

  int marks_ = 0;
  int foreign_ = 0;
  int known_blocks_ = 0;
  int unknown_blocks_ = 0;
  int settings_ = 0;
  int tenants_ = 0;
  int own_limits_ = 0;
  int foreign_limits_ = 0;
  bool has_overrides_ = false;
  bool is_known_block_ = false;  // the last top-level key
};

// Follows the nesting of keys by indentation and by braces, one line at a time.
class KeyOutline {
 public:
  void read(std::string_view line) {
    const auto column = line.find_first_not_of(" \t");
    if (column == line.npos) return;
    // A brace that is never closed must not hide the rest of the file.
    if (column == 0 && is_letter(line.front())) braces_ = 0;
    line.remove_prefix(column);
    if (braces_ == 0 && !read_block_key(line, column)) return;
    while (!line.empty() && line.front() != '#') read_flow_token(line);
  }

  [[nodiscard]] bool has_keys() const { return !path_.empty(); }
  [[nodiscard]] const KeyTally& tally() const { return tally_; }

 private:
  struct Key {
    std::size_t level;  // the column, or beyond all columns the number of open braces
    std::string_view name;
  };

  // Removes a plain or quoted word from a text that is not empty, and returns it without quotes.
  static std::string_view take_word(std::string_view& text) {
    const bool is_quoted = text.front() == '"' || text.front() == '\'';
    const auto end = is_quoted ? text.find(text.front(), 1) : text.find_first_of(" \r:,{}[]", 1);
    const auto word = text.substr(0, end).substr(is_quoted ? 1 : 0);
    text.remove_prefix(std::min(text.size(), word.size() + (is_quoted ? 2 : 0)));
    return word;
  }

  // Returns true if the rest of the line is in braces.
  bool read_block_key(std::string_view& line, std::size_t column) {
    if (line.starts_with('#') || line.starts_with("{{")) return false;
    if (line.starts_with('{')) return true;
    const auto word = take_word(line);
    // The keys of a list's items are nested in its dash, even if the list is not indented.
    if (word == "-") enter({2 * column + 1, word});
    // A blank may precede the colon, and a tenant's name may contain blanks.
    const bool is_tenant = word != "-" && !path_.empty() && path_[0].name == "overrides" &&
                           column > path_[0].level / 2;
    line.remove_prefix(
        std::min(line.size(), is_tenant ? line.find_first_of(":#") : line.find_first_not_of(' ')));
    if (!line.starts_with(':')) return false;
    enter({2 * column, word});
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(' ', 1)));
    if (line.starts_with('&')) line.remove_prefix(std::min(line.size(), line.find('{')));
    return line.starts_with('{');
  }

  void read_flow_token(std::string_view& line) {
    const char first = line.front();
    if (std::string_view(" \r:,{}[]").find(first) == line.npos) {
      const auto word = take_word(line);
      if (braces_ > 0 && line.starts_with(':')) enter({2 * max_recognition_bytes + braces_, word});
      return;
    }
    if (first == '{') ++braces_;
    if (first == '}' && braces_ > 0) --braces_;
    line.remove_prefix(1);
  }

  void enter(Key key) {
    while (!path_.empty() && path_.back().level >= key.level) path_.pop_back();
    path_.push_back(key);
    tally_.count(path_.front().name, path_.size() - 1, key.name);
  }

  std::vector<Key> path_;
  std::size_t braces_ = 0;
  KeyTally tally_;
};

}  // namespace

Recognition recognize(std::string_view text, Recognition::Kind expected) {
  if (text.starts_with(byte_order_mark)) text.remove_prefix(byte_order_mark.size());
  KeyOutline outline;
  std::size_t left = max_recognition_bytes;
  while (!text.empty() && left > 0 && !(text.starts_with("---") && outline.has_keys())) {
    auto line = std::string_view(
        text.begin(), std::ranges::find_if(text, [](char c) { return c == '\n' || c == '\r'; }));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (const auto first = line.find_first_not_of(" \t"); first == line.npos || line[first] == '#')
      continue;
    line = line.substr(line.starts_with("--- ") ? 4 : 0, left);
    outline.read(line);
    left -= line.size();
  }
  return outline.tally().result(expected);
}

}  // namespace tempo_admission::tempo
