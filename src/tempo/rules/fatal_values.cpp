// Values that crash a running pod minutes after the reload, at the tenant's next spans or the next
// tick. Each entry names the place in Tempo's source (2.4.2 to 3.0.3) that panics.
#include "tempo/rules/fatal_values.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>

#include "tempo/findings/messages.hpp"
#include "tempo/rules/rule.hpp"
#include "tempo/schema/schema.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

// sync.WaitGroup counts goroutines in a signed 32-bit integer.
constexpr std::int64_t max_workers = (std::int64_t{1} << 31) - 1;

// What no distributor gives one tenant: 8 GiB. A channel allocates its 8 bytes for each request at
// once, and each goroutine starts with a stack of 2 KiB.
constexpr std::int64_t affordable_bytes = std::int64_t{8} << 30;
constexpr std::int64_t affordable_queue = affordable_bytes / 8;
constexpr std::int64_t affordable_workers = affordable_bytes / 2048;

struct FatalValue {
  std::string_view path;
  bool (*is_fatal)(std::int64_t value);
  std::string_view consequence;  // follows the value
  std::string_view hint;
};

// Of the rows of one field, the first that applies counts.
constexpr std::array fatal_values = {
    // modules/generator/registry/job.go: time.NewTicker(interval)
    FatalValue{"metrics_generator.collection_interval",
               [](std::int64_t interval) { return interval < 0; },
               "would make the metrics-generator panic: non-positive interval for NewTicker",
               "write 15s to 5m, or remove the line to use Tempo's default"},
    // modules/distributor/queue/queue.go, New(): make(chan T, size)
    FatalValue{"metrics_generator.forwarder.queue_size",
               [](std::int64_t size) { return size < 0 || size > longest_channel; },
               "would crash distributors within a minute, and every push of this tenant would fail "
               "(makechan: size out of range)",
               "write a number such as 100, or remove the line to use Tempo's default"},
    FatalValue{
        "metrics_generator.forwarder.queue_size",
        [](std::int64_t size) { return size >= affordable_queue; },
        "would make distributors allocate 8 GiB or more at once for this tenant and crash (out "
        "of memory)",
        "write a number such as 100, or remove the line to use Tempo's default"},
    // modules/distributor/queue/queue.go, StartWorkers(): wg.Add(1) for each worker
    FatalValue{
        "metrics_generator.forwarder.workers",
        [](std::int64_t workers) { return workers > max_workers; },
        "would crash distributors: they start goroutines until they run out of memory or panic "
        "(negative WaitGroup counter)",
        "write a number such as 2, or remove the line to use Tempo's default"},
    FatalValue{
        "metrics_generator.forwarder.workers",
        [](std::int64_t workers) { return workers >= affordable_workers; },
        "would make distributors start goroutines with 8 GiB of stacks or more and crash (out of "
        "memory)",
        "write a number such as 2, or remove the line to use Tempo's default"},
    // tempodb/blockselector, windowForTime(): t.Unix() / int64(window / time.Second)
    FatalValue{"compaction.compaction_window",
               [](std::int64_t window) { return window > 0 && window < second; },
               "would make compaction of this tenant's blocks panic (integer divide by zero)",
               "write 1s or more, for example 1h, or remove the line to use Tempo's default"},
};

constexpr std::string_view histogram_mode = "metrics_generator.generate_native_histograms";

// modules/generator/registry/native_histogram.go passes the name to ObserveWithExemplar() of the
// Prometheus client, which panics on a reserved name, and on more than 128 characters of name and
// trace ID together. Later versions count native histograms without that client unless classic ones
// are enabled as well.
constexpr std::string_view trace_id_label = "metrics_generator.trace_id_label_name";
constexpr std::string_view reserved_prefix = "__";
constexpr std::size_t trace_id_characters = 32;
constexpr std::size_t max_label_characters = 128 - trace_id_characters;

// The same file passes them to NewHistogram(), which panics unless each is larger than the one
// before. Before 2.9 it does so for native histograms alone, too. Since 2.10 it refuses such a
// tenant, but still loads such defaults.
constexpr std::array<std::string_view, 2> classic_buckets = {
    "metrics_generator.processor.service_graphs.histogram_buckets",
    "metrics_generator.processor.span_metrics.histogram_buckets"};

// What a field of a tenant holds, or nullptr if it is not set to a `Held`.
template <typename Held>
const Held* value_of(const Tenant& tenant, std::string_view path) {
  const auto* field = tenant.field(path);
  return field == nullptr ? nullptr : std::get_if<Held>(&field->value.value);
}

bool is_no_exemplar_label(std::string_view name) {
  return name.starts_with(reserved_prefix) || code_points_in(name) > max_label_characters;
}

// The reverse of number_text().
double number_in(std::string_view text) {
  if (text == "-.inf") return -std::numeric_limits<double>::infinity();
  if (text.starts_with('.')) text.remove_prefix(1);
  double number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

bool is_ascending(const std::vector<std::string>& buckets) {
  return std::adjacent_find(buckets.begin(), buckets.end(),
                            [](const std::string& bucket, const std::string& next) {
                              return number_in(bucket) >= number_in(next);
                            }) == buckets.end();
}

bool is_unsorted(const Tenant& tenant, std::string_view path) {
  const auto* buckets = value_of<std::vector<std::string>>(tenant, path);
  return buckets != nullptr && !is_ascending(*buckets);
}

const FatalValue* find_fatal(std::string_view path, const FieldValue& value) {
  const auto* number = std::get_if<std::int64_t>(&value.value);
  if (number == nullptr) return nullptr;
  const auto* const fatal = std::find_if(
      fatal_values.begin(), fatal_values.end(),
      [&](const FatalValue& row) { return row.is_fatal(*number) && row.path == path; });
  return fatal == fatal_values.end() ? nullptr : fatal;
}

Message fatal_words(const FatalValue& fatal, const FieldValue& value) {
  return {value.text + " " + std::string(fatal.consequence), std::string(fatal.hint)};
}

VersionSet versions_loading_unsorted_buckets(LimitsOf whose) {
  return whose == LimitsOf::defaults ? VersionSet::all() : VersionSet::before(Version::v2_10);
}

struct FatalField {
  std::string_view path;  // scoped; a literal
  Message words;
};

std::vector<FatalField> fatal_pairs(const Tenant& tenant, Version version, LimitsOf whose,
                                    VersionNotes& notes) {
  std::vector<FatalField> found;
  const auto* mode = value_of<std::string>(tenant, histogram_mode);
  if (mode == nullptr || (*mode != "both" && *mode != "native")) return found;
  const bool both = *mode == "both";
  const auto* label = value_of<std::string>(tenant, trace_id_label);
  if (label != nullptr && is_no_exemplar_label(*label) &&
      (both || notes.stops(version, VersionSet::before(Version::v3_0))))
    found.push_back(
        {trace_id_label,
         Message{quoted_excerpt(*label) + " would make the metrics-generator panic: "
                                          "native histograms do not accept this label",
                 "write at most 96 characters that do not start with __, for example traceID"}
             .quoting({*label})});
  const auto unchecked =
      both ? versions_loading_unsorted_buckets(whose) : VersionSet::before(Version::v2_9);
  for (const auto path : classic_buckets) {
    if (!is_unsorted(tenant, path) || !notes.stops(version, unchecked)) continue;
    found.push_back(
        {path,
         {"buckets that are not in ascending order would make the metrics-generator panic where "
          "generate_native_histograms is " +
              *mode,
          "sort them, and remove duplicates and nulls"}});
  }
  return found;
}

}  // namespace

void report_fatal(LimitsOf whose, const Message& words, Position position, const Path& path,
                  Report& report) {
  if (whose == LimitsOf::tenant)
    return report.add(code::overrides_fatal_value, position, path, [&] { return words; });
  report.add(code::config_fatal_default, position, path, [&] {
    return Message{.message = "once a tenant uses it, " + words.message,
                   .hint = words.hint,
                   .quoted_values = words.quoted_values};
  });
}

bool check_fatal_value(std::string_view path, const Reading& reading) {
  const auto* fatal = find_fatal(path, reading.value);
  if (fatal == nullptr) return false;
  report_fatal(reading.whose, fatal_words(*fatal, reading.value), reading.value.position,
               reading.path, reading.report);
  return true;
}

void check_fatal_pairs(const Tenant& tenant, Version version, Format format, LimitsOf whose,
                       const Path& tenant_path, Report& report) {
  for (const auto& fatal : fatal_pairs(tenant, version, whose, report.versions())) {
    const auto written = name_in(format, *Schema::compiled_in().find(fatal.path));
    report_fatal(whose, fatal.words, tenant.field(fatal.path)->value.position,
                 tenant_path.below(written), report);
  }
}

}  // namespace tempo_admission::tempo
