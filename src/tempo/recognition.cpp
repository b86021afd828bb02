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

// A key that identifies a tempo.yaml, because Loki and Mimir lack it. It is `key` inside the
// top-level `block`, or just `block` if `key` is empty.
struct DistinctiveKey {
  std::string_view block;
  std::string_view key;
  // How strongly the key suggests a tempo.yaml. It is 2, or only 1 if the values of the
  // tempo-distributed chart have the same key.
  int weight;
};
constexpr auto distinctive_keys = std::to_array<DistinctiveKey>({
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

// Top-level keys of Loki, Mimir, Grafana and its agents, followed by those of Helm values. Keys in
// camel case are recognized without being listed.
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
// Keys that Helm values have below the name of a component.
constexpr auto workload_keys = std::to_array<std::string_view>(
    {"autoscaling", "config", "persistence", "replicas", "resources", "service", "tolerations"});
// Tenant limits that have the same name in Loki or Mimir as in Tempo.
constexpr auto shared_limits = std::to_array<std::string_view>(
    {"ingestion_artificial_delay", "ingestion_rate_strategy", "ingestion_tenant_shard_size"});

// Returns whether the key suggests a file of another product, or Helm values. Besides
// `foreign_keys`, that is any key with a capital letter, because Tempo has none.
bool is_key_of_another_product(std::span<const std::string_view> foreign_keys,
                               std::string_view key) {
  return is_one_of(key, foreign_keys) || std::ranges::any_of(key, is_upper);
}

// Counts the keys that are evidence for or against each kind of file.
class KeyEvidenceCounter {
 public:
  // Counts `key`, which is `depth` levels below the top-level key `block`. At depth 0, `key` is
  // `block` itself.
  void count(std::string_view block, std::size_t depth, std::string_view key) {
    if (depth == 0) count_top_level_key(key);
    if (is_one_slip(block, "overrides"))
      count_key_under_overrides(depth, key);
    else if (depth == 1 && is_known_block_)
      foreign_keys_ += is_key_of_another_product(workload_keys, key);
    if (depth > 1) return;
    for (const auto& distinctive : distinctive_keys)
      if (distinctive.block == block && distinctive.key == (depth == 0 ? "" : key))
        tempo_key_score_ += distinctive.weight;
  }

  [[nodiscard]] Recognition result(Recognition::Kind expected) const {
    using enum Recognition::Kind;
    if (has_overrides_ && known_blocks_ == 1) {
      if (foreign_keys_ > 0 || foreign_limits_ > tempo_limits_) return {};
      return {overrides_settings_ > 0 && tenants_ == 0 ? expected : overrides, tempo_limits_ > 0};
    }
    // Tolerate a few keys of other products, which may have been pasted from the wrong example.
    if (tempo_key_score_ > 2 * foreign_keys_) return {config, true};
    return {foreign_keys_ == 0 && known_blocks_ > unknown_blocks_ ? config : other, false};
  }

 private:
  // Returns whether `key` is a general setting in the `overrides` block of tempo.yaml, as opposed
  // to a tenant's name or limit.
  static bool is_overrides_setting(std::string_view key) {
    return key == "defaults" || key.starts_with("per_tenant_override_") ||
           key == "user_configurable_overrides" || key == "enable_legacy_overrides";
  }

  // Returns whether `key` is one of Tempo's common tenant limits, such as the last key in
  // `ingestion.rate_limit_bytes`. The section name is not compared, because it may be misspelled.
  // Other products do not nest their limits this deeply.
  static bool is_nested_tenant_limit_name(std::string_view key) {
    return key == "rate_limit_bytes" || key == "burst_size_bytes" || key == "block_retention" ||
           key == "max_traces_per_user" || key == "max_bytes_per_trace";
  }

  void count_key_under_overrides(std::size_t depth, std::string_view key) {
    if (depth == 1) ++(is_overrides_setting(key) ? overrides_settings_ : tenants_);
    if (depth == 2) count_tenant_limit_key(key);
    if (depth == 3 && is_nested_tenant_limit_name(key)) ++tempo_limits_;
  }

  void count_top_level_key(std::string_view key) {
    if (is_one_slip(key, "overrides")) key = "overrides";
    is_known_block_ = config_fields().root().find_any(key) != nullptr;
    if (key == "overrides" && has_overrides_) return;
    ++(is_known_block_ ? known_blocks_ : unknown_blocks_);
    has_overrides_ = has_overrides_ || key == "overrides";
    foreign_keys_ += is_key_of_another_product(foreign_blocks, key);
  }

  void count_tenant_limit_key(std::string_view key) {
    constexpr auto sections = std::to_array<std::string_view>(
        {"ingestion", "compaction", "metrics_generator", "cost_attribution"});
    if (Fields::of(*overrides_fields().root().first()).find_any(key) != nullptr)
      tempo_limits_ += !is_one_of(key, shared_limits);
    else if (find_foreign_field(key) != nullptr)
      ++foreign_limits_;
    else
      tempo_limits_ +=
          std::ranges::any_of(sections, [key](auto section) { return is_one_slip(key, section); });
  }

  int tempo_key_score_ = 0;
  int foreign_keys_ = 0;
  int known_blocks_ = 0;
  int unknown_blocks_ = 0;
  int overrides_settings_ = 0;
  int tenants_ = 0;
  int tempo_limits_ = 0;
  int foreign_limits_ = 0;
  bool has_overrides_ = false;
  bool is_known_block_ = false;  // whether tempo.yaml has the most recent top-level key
};

// Follows the nesting of keys by indentation and by braces, one line at a time.
class YamlKeyScanner {
 public:
  void read(std::string_view line) {
    const auto column = line.find_first_not_of(" \t");
    if (column == line.npos) return;
    // A brace that is never closed must not hide the rest of the file.
    if (column == 0 && is_letter(line.front())) open_braces_ = 0;
    line.remove_prefix(column);
    if (open_braces_ == 0 && !read_block_key(line, column)) return;
    while (!line.empty() && line.front() != '#') read_flow_token(line);
  }

  [[nodiscard]] bool has_keys() const { return !path_.empty(); }
  [[nodiscard]] const KeyEvidenceCounter& tally() const { return tally_; }

 private:
  struct Key {
    // Grows with the nesting depth. It is based on the column, and is higher still for a key in
    // braces.
    std::size_t level;
    std::string_view name;
  };

  // Removes the first plain or quoted word from the non-empty `text`, and returns it without
  // quotes.
  static std::string_view take_word(std::string_view& text) {
    const bool is_quoted = text.front() == '"' || text.front() == '\'';
    const auto end = is_quoted ? text.find(text.front(), 1) : text.find_first_of(" \r:,{}[]", 1);
    const auto word = text.substr(0, end).substr(is_quoted ? 1 : 0);
    text.remove_prefix(std::min(text.size(), word.size() + (is_quoted ? 2 : 0)));
    return word;
  }

  // Consumes a block-style key, if any. Returns true if the rest of the line is a flow mapping.
  bool read_block_key(std::string_view& line, std::size_t column) {
    if (line.starts_with('#') || line.starts_with("{{")) return false;
    if (line.starts_with('{')) return true;
    const auto word = take_word(line);
    // A dash counts as a nesting level, even if the list is not indented.
    if (word == "-") push_key({2 * column + 1, word});
    // A blank may precede the colon, and a tenant's name may contain blanks.
    const bool is_tenant = word != "-" && !path_.empty() && path_[0].name == "overrides" &&
                           column > path_[0].level / 2;
    line.remove_prefix(
        std::min(line.size(), is_tenant ? line.find_first_of(":#") : line.find_first_not_of(' ')));
    if (!line.starts_with(':')) return false;
    push_key({2 * column, word});
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(' ', 1)));
    if (line.starts_with('&')) line.remove_prefix(std::min(line.size(), line.find('{')));
    return line.starts_with('{');
  }

  void read_flow_token(std::string_view& line) {
    const char first = line.front();
    if (std::string_view(" \r:,{}[]").find(first) == line.npos) {
      const auto word = take_word(line);
      if (open_braces_ > 0 && line.starts_with(':'))
        push_key({2 * max_recognition_bytes + open_braces_, word});
      return;
    }
    if (first == '{') ++open_braces_;
    if (first == '}' && open_braces_ > 0) --open_braces_;
    line.remove_prefix(1);
  }

  void push_key(Key key) {
    while (!path_.empty() && path_.back().level >= key.level) path_.pop_back();
    path_.push_back(key);
    tally_.count(path_.front().name, path_.size() - 1, key.name);
  }

  std::vector<Key> path_;
  std::size_t open_braces_ = 0;
  KeyEvidenceCounter tally_;
};

}  // namespace

Recognition recognize(std::string_view text, Recognition::Kind expected) {
  if (text.starts_with(byte_order_mark)) text.remove_prefix(byte_order_mark.size());
  YamlKeyScanner outline;
  std::size_t bytes_left = max_recognition_bytes;
  while (!text.empty() && bytes_left > 0 && !(text.starts_with("---") && outline.has_keys())) {
    auto line = std::string_view(
        text.begin(), std::ranges::find_if(text, [](char c) { return c == '\n' || c == '\r'; }));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (const auto first = line.find_first_not_of(" \t"); first == line.npos || line[first] == '#')
      continue;
    line = line.substr(line.starts_with("--- ") ? 4 : 0, bytes_left);
    outline.read(line);
    bytes_left -= line.size();
  }
  return outline.tally().result(expected);
}

}  // namespace tempo_admission::tempo
