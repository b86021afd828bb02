// What go-yaml v2 keeps while it decodes one file: how much came from aliases, which aliases are
// being followed, what went wrong. Knows nothing of types.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo/schema/field_table.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/yaml/alias_budget.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::tempo {

struct Fault {
  enum class Kind : std::uint8_t {
    unknown_field,
    duplicate_field,
    duplicate_key,  // of a map
    wrong_type,
    refused_block,  // by the type of the block, which checks itself
    wrong_merge,    // "<<" with something else than mappings
    wrong_tag,
    wrong_key,  // a list or a mapping as the key of a map
    cycle,      // an alias inside the value that it refers to
    too_many_aliases,
    too_deep  // a limit of ours: what go-yaml would say is unknown
  };
  Kind kind = Kind::wrong_type;
  yaml::GoNode node;             // the key, of a field or key; else the value
  std::string path = {};         // of the field
  const GoType* type = nullptr;  // that the value should have
  Fields fields = {};            // of the block that lacks the field
  yaml::GoNode mapping = {};     // that has the unknown field
  yaml::GoNode value = {};       // of an unknown field
  std::string message = {};      // where the type says what it takes
  std::string hint = {};
};

// A marked string, which nobody can read yet, in a place where it decides on more than a value.
struct OpenPlace {
  yaml::GoNode node;
  std::string path = {};        // of the block that may get any fields by it; "": the whole file
  bool is_whole_block = false;  // and not a key, which brings a value of its own
};

// The keys of one Go map so far, as Go compares them.
[[nodiscard]] std::string go_key(yaml::GoNode key, GoKind kind, std::uint64_t& unequal_keys);

class Decoding {
 public:
  static constexpr std::size_t max_merges = 500;  // one inside the other: each takes stack
  static constexpr std::size_t max_open = 100;    // with one more, the whole file is

  explicit Decoding(Effort& effort) : effort_(effort) {}

  // Counts one call of go-yaml's decoder. False if decoding stops here.
  [[nodiscard]] bool step(yaml::GoNode node);
  // Before and after the value of an alias is decoded. False if it leads into itself.
  [[nodiscard]] bool enter_alias(yaml::GoNode alias);
  void leave_alias() { aliases_.pop_back(); }

  // Keeps every fault, because any may decide the verdict. The effort bounds their number and size.
  void add(Fault fault);
  [[nodiscard]] std::size_t fault_count() const { return faults_.size(); }
  [[nodiscard]] std::vector<Fault> take_faults() { return std::move(faults_); }
  // Puts aside what was found after `count` faults; they no longer count. Nothing once decoding
  // is over: the reason for that must be reported.
  [[nodiscard]] std::vector<Fault> put_aside(std::size_t count);
  void bring_back(std::vector<Fault> faults);

  void leave_open(OpenPlace place);
  [[nodiscard]] const std::vector<OpenPlace>& left_open() const { return open_; }

  // go-yaml gave up, or the effort is spent.
  [[nodiscard]] bool is_over() const { return is_over_ || effort_.is_spent(); }
  void stop() { is_over_ = true; }
  [[nodiscard]] Effort& effort() { return effort_; }
  std::uint64_t unequal_keys = 0;

 private:
  Effort& effort_;
  yaml::AliasBudget budget_;
  std::vector<std::uint32_t> aliases_;
  std::vector<Fault> faults_;
  std::vector<OpenPlace> open_;
  bool is_over_ = false;
};

// True if go-yaml v2 stores the scalar in this Go type. It must not be null, and must fit its tag.
[[nodiscard]] bool takes_scalar(GoKind kind, yaml::GoNode scalar);

// `node` was counted already, and its alias entered. `path` is that of the field.
void read_any(yaml::GoNode node, Decoding& decoding, const std::string& path);

}  // namespace tempo_admission::tempo
