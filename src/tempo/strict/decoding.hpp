// What go-yaml v2 keeps while it decodes one file: how much came from aliases, which aliases are
// being followed, whether anything went wrong. Knows nothing of fields.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tempo/findings/path.hpp"
#include "tempo/schema/field_table.hpp"
#include "tempo/strict/destination.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/yaml/alias_budget.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

// Equal for two keys that Go takes for the same. `unequal_keys` counts NaNs, which equal nothing.
[[nodiscard]] std::string go_key(yaml::GoNode key, GoKind kind, std::uint64_t& unequal_keys);

// What decoding is charged, in instructions, the work of its destination included.
struct Tariff {
  std::uint64_t for_node = 0;
  std::uint64_t for_byte = 0;  // of a scalar: each alias of a string reads it again
  std::string_view doing;      // as Effort::spend() takes it
};

// The price of a node covers a key or value of ordinary length.
[[nodiscard]] constexpr std::size_t unpaid_bytes(std::string_view text) {
  constexpr std::size_t paid = 40;
  return text.size() > paid ? text.size() - paid : 0;
}

// Borrows the destination and the effort. Not thread-safe.
class Decoding {
 public:
  static constexpr std::size_t max_merges = 500;  // one inside the other: each takes stack

  Decoding(Destination& destination, Effort& effort, Tariff tariff)
      : destination_(destination), effort_(effort), tariff_(tariff) {}

  // Counts a node, and follows it if it is an alias. False if decoding stops here; else call
  // leave() once the node is decoded.
  [[nodiscard]] bool enter(yaml::GoNode node, const yaml::GoView& view) {
    return step(node, view) && (!view.is_alias || enter_alias(node, view));
  }
  void leave(const yaml::GoView& view) {
    if (view.is_alias) aliases_.pop_back();
  }
  // False if the effort is spent.
  [[nodiscard]] bool charge(std::uint64_t instructions) {
    return effort_.spend(steps_of(instructions), tariff_.doing);
  }
  [[nodiscard]] bool charge_nodes(std::uint64_t count) { return charge(count * tariff_.for_node); }

  void refuse(Fault&& fault, const Path& path);
  // The same for a fault at which decoding ends.
  void give_up(Fault::Kind kind, yaml::GoNode node, const Path& path);
  [[nodiscard]] std::size_t fault_count() const { return fault_count_; }

  // go-yaml gave up, or the effort is spent.
  [[nodiscard]] bool is_over() const { return is_over_ || effort_.is_spent(); }
  [[nodiscard]] Destination& destination() { return destination_; }
  [[nodiscard]] Effort& effort() { return effort_; }
  std::uint64_t unequal_keys = 0;

 private:
  // One call of go-yaml's decoder.
  [[nodiscard]] bool step(yaml::GoNode node, const yaml::GoView& view) {
    if (is_over_ || !charge(tariff_.for_node + view.size * tariff_.for_byte)) return false;
    if (budget_.spend(1, !aliases_.empty())) return true;
    give_up(Fault::Kind::too_many_aliases, node, {});
    return false;
  }
  [[nodiscard]] bool enter_alias(yaml::GoNode alias, const yaml::GoView& view);
  [[nodiscard]] bool can_describe(std::string_view value);

  Destination& destination_;
  Effort& effort_;
  Tariff tariff_;
  yaml::AliasBudget budget_;
  std::vector<std::uint32_t> aliases_;
  std::size_t fault_count_ = 0;
  std::size_t described_bytes_ = 0;
  bool is_over_ = false;
};

// True if go-yaml v2 stores the scalar in this Go type. It must not be null, and must fit its tag.
[[nodiscard]] bool takes_scalar(GoKind kind, yaml::GoNode scalar);

// Decodes into Go's `any`. `node` was entered already. `path` is that of the field.
void read_any(yaml::GoNode node, Decoding& decoding, const Path& path);

}  // namespace tempo_admission::tempo
