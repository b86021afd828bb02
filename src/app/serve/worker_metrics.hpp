// What one worker counts: counters that only its thread writes and any thread may read. Knows
// labels, but no names of metrics.
#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <tuple>
#include <vector>

#include "app/serve/outcome.hpp"
#include "app/serve/stage_clock.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/server/totals.hpp"

namespace tempo_admission::app {

class Histogram {
 public:
  // Upper bounds in microseconds: most answers take tens of them, deadlines are seconds.
  static constexpr std::array<std::uint32_t, 14> bounds{50,      100,     250,     500,      1'000,
                                                        2'500,   5'000,   10'000,  25'000,   50'000,
                                                        100'000, 250'000, 500'000, 1'000'000};

  void observe(std::chrono::nanoseconds duration);
  [[nodiscard]] std::uint64_t in_bucket(std::size_t index) const { return buckets_[index].value(); }
  [[nodiscard]] std::chrono::nanoseconds sum() const {
    return std::chrono::nanoseconds(static_cast<std::int64_t>(sum_nanoseconds_.value()));
  }

 private:
  std::array<server::Counter, bounds.size() + 1> buckets_;  // the last: above every bound
  server::Counter sum_nanoseconds_;
};

inline constexpr std::size_t phase_count = 2;
inline constexpr std::array<std::string_view, 5> kind_names{"Service", "ConfigMap", "other",
                                                            "workload", "operator"};
inline constexpr std::array<std::string_view, 3> answer_names{"false", "true", "unknown"};

using Labels = std::vector<std::pair<std::string_view, std::string_view>>;

// A label whose values are numbered from 0.
struct NumberedLabel {
  std::string_view name;
  std::size_t values;
  std::string_view (*text)(std::size_t value);
};

template <class Enum>
std::string_view enum_text(std::size_t value) {
  return to_string(static_cast<Enum>(value));
}

inline constexpr NumberedLabel phase_label{"phase", phase_count, enum_text<kube::Phase>};
inline constexpr auto answer_text = [](std::size_t value) { return answer_names[value]; };
inline constexpr auto request_labels = std::to_array<NumberedLabel>(
    {phase_label,
     {"kind", kind_names.size(), [](std::size_t value) { return kind_names[value]; }},
     {"operation", kube::operation_count, enum_text<kube::Operation>},
     {"outcome", outcome_names.size(), enum_text<Outcome>},
     {"dry_run", 2, answer_text}});
// The verdict on the files of one kind in an object: does Tempo load them, and run with them?
inline constexpr auto verdict_labels = std::to_array<NumberedLabel>(
    {phase_label,
     {"file", policy::text_format_names.size(), enum_text<policy::TextFormat>},
     {"accepts", answer_names.size(), answer_text},
     {"runs", answer_names.size(), answer_text}});
// An update with a finding about lost traces, and whether it was let through.
inline constexpr std::array<std::string_view, 2> loss_codes{code::change_loses_traces.code,
                                                            code::change_not_known.code};
inline constexpr auto loss_labels = std::to_array<NumberedLabel>(
    {{"code", loss_codes.size(), [](std::size_t value) { return loss_codes[value]; }},
     {"allowed", 2, answer_text}});

// A counter for each combination of values of the labels, which are the digits of its index.
template <const auto& labels>
struct LabelledCounters {
  static constexpr std::size_t size =
      std::apply([](auto... label) { return (label.values * ...); }, labels);
  std::array<server::Counter, size> cells;

  // Takes one value for each label.
  void add(auto... values) {
    std::size_t index = 0;
    std::size_t label = 0;
    ((index = index * labels[label++].values + static_cast<std::size_t>(values)), ...);
    cells[index].add();
  }

  [[nodiscard]] static Labels labels_of(std::size_t index) {
    Labels texts(labels.size());
    for (std::size_t at = labels.size(); at-- > 0; index /= labels[at].values)
      texts[at] = {labels[at].name, labels[at].text(index % labels[at].values)};
    return texts;
  }
};

// Counters of one rule, by the mode that applied, the phase and the outcome.
using OutcomeCounters = std::array<server::Counter, outcome_names.size()>;
using RuleCounters = std::array<std::array<OutcomeCounters, phase_count>, policy::mode_count>;

struct WorkerMetrics {
  LabelledCounters<request_labels> requests;
  std::array<std::array<Histogram, 4>, phase_count> stages;  // decode, decide, encode, and in all
  LabelledCounters<verdict_labels> tempo_verdicts;  // only of objects with a file that Tempo reads
  LabelledCounters<loss_labels> losses;             // without dry runs and what the policy confirms
  std::array<server::Counter, phase_count> suppressed;  // findings that the policy has turned off
  server::Counter malformed;                            // HTTP 400: not an AdmissionReview
  server::Counter failed;                               // HTTP 500: an error of ours

  void count(kube::Phase phase, const admission::Admission& admission, const StageTimes& times);
};

// One worker's counters for the rules of one policy, in policy order.
using RuleTable = std::vector<RuleCounters>;

void count_rules(RuleTable& table, kube::Phase phase, const policy::Decision& decision);

}  // namespace tempo_admission::app
