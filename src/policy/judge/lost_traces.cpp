#include "policy/judge/lost_traces.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "policy/change/harms.hpp"
#include "policy/change/keeping.hpp"
#include "policy/change/losses.hpp"
#include "policy/change/read_keeping.hpp"
#include "policy/change/settings.hpp"
#include "policy/judge/config_map_text.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/readings.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/tenant.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::policy {
namespace {

// Upper bounds of the instructions to read and compare the retention of one tenant, to look at each
// of its fields, and to read tempo.yaml. A tenant that loses nothing takes about 900.
constexpr std::uint64_t for_kept_tenant = 6000;
constexpr std::uint64_t for_kept_field = 100;
constexpr std::uint64_t for_keeping = 2'000'000;

ConfigMapUnderRule* first_for(TextFormat format, std::span<ConfigMapUnderRule* const> judged) {
  const auto found = std::ranges::find_if(judged, [format](const ConfigMapUnderRule* one) {
    return one->rule.format == format && (one->was_selected || one->is_unlabelled);
  });
  return found == judged.end() ? nullptr : *found;
}

// The name of the chart in "tempo-distributed-3.3.0".
std::string_view chart_name_of(const kube::Object& object) {
  const std::string_view label = object.labels().find(helm_chart_label).value_or("");
  return label.substr(0, std::max<std::size_t>(label.find_first_of("0123456789"), 1) - 1);
}

// The first file of the rule that the object has.
const ConfigMapText* file_under(const ConfigMapUnderRule* judged, Readings& readings) {
  if (judged == nullptr) return nullptr;
  for (const std::string& key : judged->rule.keys) {
    const auto& forms = readings.texts(key);
    if (!forms.empty()) return &forms.front();
  }
  return nullptr;
}

// The stored or the new object.
class ObjectSide {
 public:
  using VersionOf = ChosenVersion ConfigMapUnderRule::*;

  ObjectSide(const ConfigMapUnderRule* of_config, const ConfigMapUnderRule* of_tenants,
             Readings& readings, VersionOf version)
      : of_config_(of_config),
        of_tenants_(of_tenants),
        readings_(readings),
        version_(version),
        config_(file_under(of_config, readings)),
        tenants_(file_under(of_tenants, readings)) {}

  [[nodiscard]] bool has_config() const { return config_ != nullptr; }

  [[nodiscard]] bool is_same(const ObjectSide& other) const {
    const auto are_same = [](const ConfigMapText* a, const ConfigMapText* b) {
      return a == nullptr || b == nullptr ? a == b : a->is_same(*b);
    };
    return are_same(config_, other.config_) && are_same(tenants_, other.tenants_) &&
           chosen().is_same_release(other.chosen());
  }

  [[nodiscard]] bool is_unreadable() const {
    return (config_ != nullptr && config() == nullptr) || !is_readable(tenants());
  }

  [[nodiscard]] bool is_refused() const {
    return tenants().tempo_accepts == false || (config_ != nullptr && is_config_refused());
  }

  [[nodiscard]] std::uint64_t instructions(const Model& model) const {
    std::uint64_t sum = config_ != nullptr ? for_keeping : 0;
    const std::uint64_t for_weighing = cost_of(model.suppressions);
    for (const tempo::Tenant& tenant : tenants().tenants)
      sum += for_kept_tenant + for_weighing +
             (tenant.fields.size() + tenant.placeholders.size()) * for_kept_field;
    return sum;
  }

  [[nodiscard]] Keeping keeping() const {
    std::vector<ConfigLayer> layers;
    tempo::Version version = chosen().version;
    if (const ReadConfig* read = config_ != nullptr ? config() : nullptr) {
      layers.push_back(
          {&read->as_tenant.fields, &read->contents.zeroed, &read->as_tenant.placeholders});
      version = read->contents.version;
    }
    const Settings settings(unknown_setup, std::move(layers), version,
                            config_ != nullptr ? "the stored tempo.yaml cannot be read"
                                               : "tempo.yaml is in another object");
    if (of_tenants_ == nullptr || !is_readable(tenants())) return read_keeping(settings, {});
    return read_keeping(settings, {&tenants(), key_of(TextFormat::overrides)});
  }

  [[nodiscard]] std::string_view key_of(TextFormat format) const {
    const bool is_config = format == TextFormat::config;
    const ConfigMapText* text = is_config ? config_ : tenants_;
    return text != nullptr ? text->key : (is_config ? of_config_ : of_tenants_)->rule.keys.front();
  }

 private:
  [[nodiscard]] const ChosenVersion& chosen() const {
    return (of_config_ != nullptr ? of_config_ : of_tenants_)->*version_;
  }

  [[nodiscard]] bool is_config_refused() const {
    return accepted_by_tempo(readings_.config(*config_, of_config_->*version_)) == false;
  }

  // Null if nothing of it can be read.
  [[nodiscard]] const ReadConfig* config() const {
    if (config_->fault) return nullptr;
    const ReadConfig& read = readings_.config_contents(*config_, of_config_->*version_);
    const bool is_empty = read.as_tenant.fields.empty() && read.as_tenant.placeholders.empty();
    return readings_.effort().is_spent() || (is_empty && is_config_refused()) ? nullptr : &read;
  }

  // Without the file, there are none.
  [[nodiscard]] const tempo::OverridesJudgement& tenants() const {
    static const auto none = [] {
      tempo::OverridesJudgement empty;
      empty.tempo_accepts = true;
      return empty;
    }();
    if (tenants_ == nullptr) return none;
    return readings_.overrides(*tenants_, of_tenants_->rule, of_tenants_->*version_);
  }

  const ConfigMapUnderRule* of_config_;
  const ConfigMapUnderRule* of_tenants_;
  Readings& readings_;
  VersionOf version_;
  const ConfigMapText* config_;
  const ConfigMapText* tenants_;
};

// If the new file cannot be read, running pods go on with what they have, and no new one starts.
bool may_lose(const ObjectSide& before, const ObjectSide& after) {
  return !before.is_same(after) && !after.is_unreadable() &&
         before.has_config() == after.has_config();
}

void add_loss(Loss loss, std::string_view key, ConfigMapUnderRule& judged) {
  Finding& finding = loss.finding;
  finding.rule = judged.rule.name;
  finding.key = key;
  // A guess at whose object this is must not refuse anything.
  if (judged.is_unlabelled) finding.mode = under_ceiling(finding.mode, Mode::warn);
  Decision& part = judged.decision;
  if (loss.confirmed_by == nullptr) return part.findings.push_back(std::move(finding));
  part.suppressed.push_back({std::move(finding), loss.confirmed_by->reason});
  ++part.suppressed_count;
}

}  // namespace

void note_lost_traces(std::span<ConfigMapUnderRule* const> judged) {
  ConfigMapUnderRule* of_config = first_for(TextFormat::config, judged);
  ConfigMapUnderRule* of_tenants = first_for(TextFormat::overrides, judged);
  ConfigMapUnderRule* any = of_config != nullptr ? of_config : of_tenants;
  if (any == nullptr || any->request.operation != kube::Operation::update ||
      any->model.loss_mode == Mode::off)
    return;
  ReviewReadings& readings = any->readings;
  const ObjectSide before(of_config, of_tenants, readings.before,
                          &ConfigMapUnderRule::stored_version);
  const ObjectSide after(of_config, of_tenants, readings.after, &ConfigMapUnderRule::new_version);
  if (!may_lose(before, after)) return;
  const Keeping kept = before.keeping();
  const Keeping keeps = after.keeping();
  const Setting unread{.missing = "the files are too large to compare"};
  const auto steps = steps_of(before.instructions(any->model) + after.instructions(any->model));
  std::vector<Harm> harms{unknown_harm(Harm::To::unseen_blocks, unread)};
  if (readings.before.effort().spend(steps, "looking for lost traces"))
    harms = harms_between(kept, keeps);
  if (after.is_refused()) doubt_all(harms, new_file_is_refused);
  const Occasion occasion{any->request.namespace_name, chart_name_of(any->request.object),
                          any->review.now};
  for (Loss& loss : losses_of(any->model, occasion, std::move(harms))) {
    ConfigMapUnderRule* own = loss.file == TextFormat::config ? of_config : of_tenants;
    ConfigMapUnderRule& rule = own != nullptr ? *own : *any;
    add_loss(std::move(loss), after.key_of(rule.rule.format), rule);
  }
}

}  // namespace tempo_admission::policy
