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
#include "policy/change/loss_causes.hpp"
#include "policy/change/losses.hpp"
#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_text.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/neighbour.hpp"
#include "policy/judge/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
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
constexpr std::uint64_t for_effective_config = 2'000'000;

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

// One of Tempo's two files, and how to read it.
struct ObjectFile {
  const TextRule* rule = nullptr;  // null: no rule is for it, so nothing is known of it
  Readings* readings = nullptr;
  const ChosenVersion* version = nullptr;
  const ConfigMapText* text = nullptr;  // null: the object has none
};

// The first file of the rule that the object has.
ObjectFile file_under(const ConfigMapUnderRule* judged, Readings& readings,
                      ChosenVersion ConfigMapUnderRule::* version) {
  if (judged == nullptr) return {};
  ObjectFile file{&judged->rule, &readings, &(judged->*version)};
  for (const std::string& key : judged->rule.keys) {
    const auto& forms = readings.texts(key);
    if (forms.empty()) continue;
    file.text = &forms.front();
    break;
  }
  return file;
}

// Tempo's files before or after the update.
class ObjectFiles {
 public:
  ObjectFiles(ObjectFile config, ObjectFile tenants) : config_(config), tenants_(tenants) {}

  // The same with a file of another object.
  [[nodiscard]] ObjectFiles beside(const ObjectFile& other) const {
    return other.rule->format == TextFormat::config ? ObjectFiles(other, tenants_)
                                                    : ObjectFiles(config_, other);
  }

  [[nodiscard]] bool has_config() const { return config_.text != nullptr; }

  [[nodiscard]] bool is_same(const ObjectFiles& other) const {
    const auto are_same = [](const ConfigMapText* a, const ConfigMapText* b) {
      return a == nullptr || b == nullptr ? a == b : a->is_same(*b);
    };
    return are_same(config_.text, other.config_.text) &&
           are_same(tenants_.text, other.tenants_.text) && chosen().is_same_release(other.chosen());
  }

  [[nodiscard]] bool is_unreadable() const {
    return (has_config() && config() == nullptr) || !is_readable(tenants());
  }

  [[nodiscard]] bool is_refused() const {
    return tenants().tempo_accepts == false || (has_config() && is_config_refused());
  }

  [[nodiscard]] std::uint64_t instructions(const Model& model) const {
    std::uint64_t sum = has_config() ? for_effective_config : 0;
    const std::uint64_t for_weighing = cost_of(model.suppressions);
    for (const tempo::Tenant& tenant : tenants().tenants)
      sum += for_kept_tenant + for_weighing +
             (tenant.fields.size() + tenant.placeholders.size()) * for_kept_field;
    return sum;
  }

  [[nodiscard]] RetentionAndStorage state() const {
    tempo::ConfigSources files{.version = chosen().version,
                               .why_no_layers = has_config()
                                                    ? "the stored tempo.yaml cannot be read"
                                                    : "tempo.yaml is in another object"};
    if (const ReadConfig* read = has_config() ? config() : nullptr) {
      files.layers = {read->layer()};
      files.version = read->contents.version;
    }
    if (tenants_.rule != nullptr && is_readable(tenants())) {
      files.overrides = &tenants();
      files.overrides_name = key_of(TextFormat::overrides);
    }
    return retention_and_storage(std::move(files), unknown_setup);
  }

  [[nodiscard]] std::string_view key_of(TextFormat format) const {
    const ObjectFile& file = format == TextFormat::config ? config_ : tenants_;
    return file.text != nullptr ? file.text->key : file.rule->keys.front();
  }

 private:
  [[nodiscard]] const ChosenVersion& chosen() const {
    return *(config_.rule != nullptr ? config_ : tenants_).version;
  }

  [[nodiscard]] bool is_config_refused() const {
    return accepted_by_tempo(config_.readings->config(*config_.text, *config_.version)) == false;
  }

  // Null if nothing of it can be read.
  [[nodiscard]] const ReadConfig* config() const {
    if (config_.text->fault) return nullptr;
    Readings& readings = *config_.readings;
    const ReadConfig& read = readings.config_contents(*config_.text, *config_.version);
    const bool is_empty = read.as_tenant.fields.empty() && read.as_tenant.placeholders.empty();
    return readings.effort().is_spent() || (is_empty && is_config_refused()) ? nullptr : &read;
  }

  // Without the file, there are none.
  [[nodiscard]] const tempo::OverridesJudgement& tenants() const {
    static const auto none = [] {
      tempo::OverridesJudgement empty;
      empty.tempo_accepts = true;
      return empty;
    }();
    if (tenants_.text == nullptr) return none;
    return tenants_.readings->overrides(*tenants_.text, *tenants_.rule, *tenants_.version);
  }

  ObjectFile config_;
  ObjectFile tenants_;
};

// What keeps traces before and after the update. Causes borrow from it, so it stays where it is.
struct ComparedStates {
  ComparedStates(const ObjectFiles& stored, const ObjectFiles& updated)
      : before(stored.state()), after(updated.state()) {}

  RetentionAndStorage before;
  RetentionAndStorage after;
};

std::uint64_t steps_to_compare_sides(const ObjectFiles& before, const ObjectFiles& after,
                                     const Model& model) {
  return steps_of(before.instructions(model) + after.instructions(model));
}

// Finds the causes of an update, which borrow from it.
class UpdateComparison {
 public:
  UpdateComparison(const ConfigMapUnderRule& judged, const ObjectFiles& before,
                   const ObjectFiles& after)
      : review_(judged.review), readings_(judged.readings), before_(before), after_(after) {}

  [[nodiscard]] std::vector<LossCause> causes() {
    const auto steps = steps_to_compare_sides(before_, after_, review_.model);
    if (!readings_.before.effort().spend(steps, "looking for lost traces"))
      return {unknown_cause(LossCause::Kind::unseen_blocks, unread_)};
    std::vector<LossCause> causes = loss_causes_between(alone_.before, alone_.after);
    if (!std::ranges::all_of(causes, &LossCause::is_certain) && review_.neighbour != nullptr)
      causes = with_neighbour(std::move(causes));
    for (LossCause& cause : causes) cause.hidden = fetched_parts_of(cause);
    return causes;
  }

 private:
  std::vector<LossCause> with_neighbour(std::vector<LossCause> alone) {
    Neighbour& neighbour = *review_.neighbour;
    NeighbourFile& file = file_.emplace(review_, readings_.after);
    const ObjectFile other{&neighbour.rule, &file.readings, &file.version, file.text};
    const ObjectFiles before = before_.beside(other);
    const ObjectFiles after = after_.beside(other);
    if (file.text == nullptr || after.is_unreadable() ||
        !neighbour.effort.spend(steps_to_compare_sides(before, after, review_.model),
                                "looking for lost traces")) {
      neighbour.is_missed = true;
      return alone;
    }
    const ComparedStates& both = beside_.emplace(before, after);
    return joined_with_neighbour(std::move(alone), loss_causes_between(both.before, both.after));
  }

  [[nodiscard]] LossCause::Hidden fetched_parts_of(const LossCause& cause) const {
    if (!review_.is_of_copy && !cause.rests_on_neighbour) return {};
    const bool is_in_request =
        alone_.after.block_of(cause.tenant) != nullptr ||
        (!review_.is_of_copy && alone_.before.block_of(cause.tenant) != nullptr);
    // Only the settings of tempo.yaml have a field.
    const bool is_in_own_file = cause.after->field.empty() != after_.has_config();
    return {.before = true,
            .after = cause.rests_on_neighbour && !is_in_own_file,
            .tenant = !cause.tenant.empty() && !is_in_request};
  }

  const Review& review_;
  ReviewReadings& readings_;
  const ObjectFiles& before_;
  const ObjectFiles& after_;
  const Setting unread_{.missing = "the files are too large to compare"};
  const ComparedStates alone_{before_, after_};
  std::optional<NeighbourFile> file_;
  std::optional<ComparedStates> beside_;
};

// If the new file cannot be read, running pods go on with what they have, and no new one starts.
bool may_lose(const ObjectFiles& before, const ObjectFiles& after) {
  return !before.is_same(after) && !after.is_unreadable() &&
         before.has_config() == after.has_config();
}

void add_loss(Loss loss, std::string_view key, ConfigMapUnderRule& judged) {
  Finding& finding = loss.finding;
  finding.rule = judged.rule.name;
  finding.key = key;
  // A guess at whose object this is must not refuse anything.
  if (judged.is_unlabelled) finding.mode = under_ceiling(finding.mode, Mode::warn);
  judged.findings.collector().add(std::move(finding), judged.decision, loss.handling);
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
  const auto side = [&](Readings& object, auto version) {
    return ObjectFiles(file_under(of_config, object, version),
                       file_under(of_tenants, object, version));
  };
  const ObjectFiles before = side(readings.before, &ConfigMapUnderRule::stored_version);
  const ObjectFiles after = side(readings.after, &ConfigMapUnderRule::new_version);
  if (!may_lose(before, after)) return;
  UpdateComparison comparison(*any, before, after);
  std::vector<LossCause> causes = comparison.causes();
  if (after.is_refused()) mark_uncertain(causes, new_file_is_refused);
  const ChangeContext context{any->request.namespace_name, chart_name_of(any->request.object),
                              any->review.now};
  for (Loss& loss : losses_of(any->model, context, std::move(causes))) {
    ConfigMapUnderRule* own = loss.file == TextFormat::config ? of_config : of_tenants;
    if (own == nullptr) loss.finding.what.position = {};  // it is in the neighbour
    ConfigMapUnderRule& rule = own != nullptr ? *own : *any;
    add_loss(std::move(loss), after.key_of(rule.rule.format), rule);
  }
}

}  // namespace tempo_admission::policy
