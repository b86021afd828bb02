#include "tempo/config/decoded_config.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string_view>
#include <utility>

#include "tempo/schema/tempo_fields.hpp"
#include "tempo/strict/decoding.hpp"
#include "tempo/strict/strict_reader.hpp"
#include "tempo_admission/base/nearest_name.hpp"

namespace tempo_admission::tempo {
namespace {

using yaml::GoNode;

// Instructions, rounded up.
constexpr Tariff config_tariff{
    .for_node = 1'100, .for_byte = 30, .doing = "reading the configuration"};
constexpr std::uint64_t for_described_fault = 20'000;
constexpr std::uint64_t for_counted_fault = 8'000;
constexpr std::uint64_t for_path_byte = 50;      // more than it costs: it bounds memory
constexpr std::size_t described_faults = 2'000;  // about what a report describes, with repetitions

// A key that the form does not have, not even misspelled or in another version.
bool is_foreign(const Fault& fault) {
  if (fault.kind != Fault::Kind::unknown_field) return false;
  const auto name = fault.node.as_string();
  for (const auto* row = fault.fields.first(); row != nullptr; row = fault.fields.next(*row))
    if (!row->name.starts_with('<') && is_one_slip(name, row->name)) return false;
  return true;
}

// Which of the two forms the author meant: the one with `defaults`, else the one that has more of
// the keys. A wrong value says nothing about the form.
bool is_nearer(const std::vector<ConfigFault>& scoped, const std::vector<ConfigFault>& legacy) {
  const auto is_defaults = [](const Fault& fault) {
    return fault.kind == Fault::Kind::unknown_field && fault.node.as_string() == "defaults";
  };
  if (std::any_of(legacy.begin(), legacy.end(), is_defaults)) return true;
  const auto of_scoped = std::count_if(scoped.begin(), scoped.end(), is_foreign);
  const auto of_legacy = std::count_if(legacy.begin(), legacy.end(), is_foreign);
  return of_scoped == of_legacy ? scoped.size() <= legacy.size() : of_scoped < of_legacy;
}

// Removes what follows the first `count` items, and returns it.
template <class Item>
std::vector<Item> split_off(std::vector<Item>& items, std::size_t count) {
  const auto first = items.begin() + static_cast<std::ptrdiff_t>(count);
  std::vector<Item> rest(std::make_move_iterator(first), std::make_move_iterator(items.end()));
  items.resize(count);
  return rest;
}

class ConfigDestination final : public Destination {
 public:
  explicit ConfigDestination(const ConfigSettings& settings)
      : settings_(settings), decoding_(*this, *settings.yaml.effort, config_tariff) {}

  DecodedConfig read(GoNode root) {
    StrictReader(config_fields(), settings_.version, decoding_).read_root(root);
    config_.is_cut_short = decoding_.is_over();
    return std::move(config_);
  }

  void store(const Slot& slot, GoNode node, const yaml::GoView& view) override {
    if (!slot.is_in_collection) config_.stored.push_back({slot.row, node, view.is_null});
    note_type(slot);
  }

  void refuse(Fault&& fault, const Path& path) override {
    if (fault.kind == Fault::Kind::unknown_field)
      note_alike(~fault.fields.versions_with(fault.node.as_string()));
    else if (fault.slot.row != nullptr && fault.slot.type != nullptr)
      note_type(fault.slot);
    auto& faults = config_.faults;
    const auto for_fault =
        faults.size() < described_faults ? for_described_fault : for_counted_fault;
    faults.push_back({std::move(fault), path.text()});
    decoding_.effort().spend(steps_of(for_fault + faults.back().path.size() * for_path_byte),
                             "describing what is wrong");
  }

  void leave_open(const Opening& opening, const Path& path) override {
    auto& open = config_.open;
    if (open.size() < DecodedConfig::max_open)
      open.push_back({opening, path.text()});
    else if (open.size() == DecodedConfig::max_open)
      open.push_back({{.node = opening.node}, {}});
  }

  bool take_extension(const GoType& block, std::string_view key) override {
    const auto& known = settings_.extensions;
    return block.name != "overrides.Overrides" || std::ranges::find(known, key) != known.end();
  }

  bool read_block(StrictReader& reader, const Slot& slot, GoNode node, const Path& path) override {
    if (slot.type->name != "overrides.Config") return false;
    read_overrides(reader, slot, node, path);
    return true;
  }

 private:
  void read_overrides(StrictReader& reader, const Slot& slot, GoNode node, const Path& path);
  void note_alike(VersionSet versions) { config_.decoded_alike = config_.decoded_alike & versions; }
  // Another version may have another type for the field, whether this one takes the value or not.
  void note_type(const Slot& slot) {
    const OwnType* const own = own_types_.find(*slot.type, settings_.version);
    note_alike(own == nullptr ? slot.row->versions : slot.row->versions & own->versions);
  }

  const ConfigSettings& settings_;
  OwnTypes own_types_;
  Decoding decoding_;
  DecodedConfig config_;
};

// Tempo tries the scoped form, then the flat one, and refuses the block if both fail.
void ConfigDestination::read_overrides(StrictReader& reader, const Slot& slot, GoNode node,
                                       const Path& path) {
  const auto faults = config_.faults.size();
  const auto stored = config_.stored.size();
  // Once decoding is over, the reason for that must be reported.
  const auto is_settled = [&] { return config_.faults.size() == faults || decoding_.is_over(); };
  const Fields fields = Fields::of(*slot.row);
  reader.read_as_block(fields, slot, node, path);
  if (is_settled()) return;
  auto scoped = split_off(config_.faults, faults);
  const auto of_scoped = split_off(config_.stored, stored);
  const Fields flat = Fields::of(*fields.find_any(legacy_overrides));
  reader.share_maps(fields, flat);
  reader.read_as_block(flat, slot, node, path);
  config_.has_legacy_overrides = true;
  if (is_settled()) return;
  auto legacy = split_off(config_.faults, faults);
  config_.has_legacy_overrides = !is_nearer(scoped, legacy);
  std::ranges::move(config_.has_legacy_overrides ? legacy : scoped,
                    std::back_inserter(config_.faults));
  if (config_.has_legacy_overrides) return;
  config_.stored.resize(stored);
  config_.stored.insert(config_.stored.end(), of_scoped.begin(), of_scoped.end());
}

}  // namespace

DecodedConfig decode_config(GoNode root, std::span<const GoNode> leaving,
                            const ConfigSettings& settings) {
  ConfigDestination destination(settings);
  for (const auto& string : leaving) destination.leave_open({.node = string}, {});
  return destination.read(root);
}

}  // namespace tempo_admission::tempo
