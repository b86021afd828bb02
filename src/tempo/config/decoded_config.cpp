#include "tempo/config/decoded_config.hpp"

#include <algorithm>
#include <utility>

#include "tempo/schema/tempo_fields.hpp"
#include "tempo_admission/base/nearest_name.hpp"

namespace tempo_admission::tempo {

using yaml::GoNode;

namespace {

constexpr std::string_view overrides_type = "overrides.Config";
constexpr std::string_view limits_type = "overrides.Overrides";

// By the place of a type in the table; computed once.
const OwnType* own_type_of(const GoType& type) {
  static const auto found = [] {
    std::vector<const OwnType*> own;
    for (const auto& known : config_fields().types()) own.push_back(find_own_type(known.name));
    return own;
  }();
  const auto types = config_fields().types();
  const bool is_in_table = &type >= types.data() && &type < types.data() + types.size();
  return is_in_table ? found[config_fields().place_of(type)] : nullptr;
}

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
bool is_nearer(const std::vector<Fault>& scoped, const std::vector<Fault>& legacy) {
  const auto is_defaults = [](const Fault& fault) {
    return fault.kind == Fault::Kind::unknown_field && fault.node.as_string() == "defaults";
  };
  if (std::any_of(legacy.begin(), legacy.end(), is_defaults)) return true;
  const auto of_scoped = std::count_if(scoped.begin(), scoped.end(), is_foreign);
  const auto of_legacy = std::count_if(legacy.begin(), legacy.end(), is_foreign);
  return of_scoped == of_legacy ? scoped.size() <= legacy.size() : of_scoped < of_legacy;
}

// Types that read themselves follow merge keys without a budget, so the decoder follows them first.
bool has_sound_merges(GoNode mapping, const Path& path, Decoding& decoding) {
  const auto faults = decoding.fault_count();
  for (std::size_t i = 0; i < mapping.size(); ++i) {
    if (!mapping.entry(i).key.is_merge_key()) continue;
    read_any(mapping, decoding, path.text());
    break;
  }
  return decoding.fault_count() == faults && !decoding.is_over();
}

}  // namespace

void ConfigTypes::ask(ReadOwnType type, Fault::Kind kind, GoNode node, const Path& path,
                      Decoding& decoding) {
  // Instructions, measured with callgrind, rounded up: a block is asked for dozens of fields.
  const std::uint64_t for_asking = node.kind() == yaml::NodeKind::mapping ? 6'000 : 1'000;
  if (!decoding.effort().spend(steps_of(for_asking), "reading the configuration")) return;
  auto refused = type(node, regexes_);
  regexes_.charge(decoding.effort());
  // What a variable holds is not known.
  if (!refused || refused->node.is_marked()) return;
  decoding.add({.kind = kind,
                .node = refused->node ? refused->node : node,
                .path = path.text(),
                .message = std::move(refused->message),
                .hint = std::move(refused->hint)});
}

TypeReaders::Answer ConfigTypes::read(const GoType& type, GoNode node, const Path& path,
                                      Decoding& decoding) {
  const OwnType* own = own_type_of(type);
  if (own == nullptr || own->read == nullptr) return Answer::by_kind;
  if (type.kind == GoKind::map && node.kind() == yaml::NodeKind::mapping &&
      !has_sound_merges(node, path, decoding))
    return Answer::read;
  ask(own->read, Fault::Kind::wrong_type, node, path, decoding);
  return Answer::read;
}

void ConfigTypes::check(const GoType& type, GoNode node, const Path& path, Decoding& decoding) {
  const OwnType* own = own_type_of(type);
  if (own != nullptr && own->check_block != nullptr && !decoding.is_over())
    ask(own->check_block, Fault::Kind::refused_block, node, path, decoding);
}

bool ConfigTypes::takes_string(const GoType& type) const {
  const OwnType* own = own_type_of(type);
  return own != nullptr && own->read != nullptr;
}

bool ConfigTypes::refuses_extension(const GoType& block, std::string_view key) const {
  return block.name == limits_type &&
         std::find(extensions_.begin(), extensions_.end(), key) == extensions_.end();
}

// Tempo tries the scoped form, then the flat one, and refuses the block if both fail.
bool ConfigTypes::read_block(StrictReader& reader, const FieldRow& row, GoNode node,
                             const Path& path) {
  if (config_fields().type_of(row).name != overrides_type) return false;
  const Fields fields = Fields::of(row);
  Decoding& decoding = reader.decoding();
  const auto faults = decoding.fault_count();
  const auto stored = reader.stored().size();
  reader.read_as_block(fields, config_fields().type_of(row), node, path);
  if (decoding.fault_count() == faults || decoding.is_over()) return true;
  auto scoped = decoding.put_aside(faults);
  const auto of_scoped = reader.take_stored(stored);
  const Fields flat = Fields::of(*fields.find_any(legacy_overrides));
  reader.share_maps(fields, flat);
  reader.read_as_block(flat, legacy_overrides_type(), node, path);
  has_legacy_overrides_ = decoding.fault_count() == faults;
  if (has_legacy_overrides_) return true;
  auto legacy = decoding.put_aside(faults);
  has_legacy_overrides_ = !is_nearer(scoped, legacy);
  decoding.bring_back(has_legacy_overrides_ ? std::move(legacy) : std::move(scoped));
  if (has_legacy_overrides_) return true;
  reader.take_stored(stored);
  reader.store_again(of_scoped);
  return true;
}

}  // namespace tempo_admission::tempo
