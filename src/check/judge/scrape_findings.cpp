#include "check/judge/scrape_findings.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "check/input/creation.hpp"
#include "check/judge/served_metrics.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "check/scrape_targets.hpp"
#include "check/selector_index.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::check {
namespace {

using Mechanism = ScrapeTarget::Mechanism;

std::string kind_and_name(const ScrapeObject& object) {
  return object.kind + ' ' + std::string(object.object.name());
}

std::string describe_scraper(const ScrapeTarget& target) {
  if (target.mechanism == Mechanism::pod_annotations) return "the pods' annotations";
  return (target.is_by_service_annotations() ? "the annotations of " : "") +
         kind_and_name(*target.source);
}

// Whether the object that configures a target is also needed to scrape other pods.
enum class NeededForOtherPods : bool { no, yes };

// Returns advice on how to remove the scrape `target` without also removing the scrape `other`.
std::string hint_to_remove_scrape(const ScrapeTarget& target, const ScrapeTarget& other,
                                  const ScrapeObject& owner, NeededForOtherPods needed) {
  const std::string source = kind_and_name(*target.source);
  if (target.mechanism == Mechanism::pod_annotations)
    return "remove prometheus.io/scrape from the pods of " + source;
  if (target.is_by_monitor())
    return needed == NeededForOtherPods::yes
               ? "narrow the selector of " + source + ", so that it leaves out " +
                     (target.service != nullptr ? kind_and_name(*target.service)
                                                : "the pods of " + kind_and_name(owner))
               : "remove " + source + ", or narrow its selector";
  const auto is_from_shared_value = [](const ScrapeTarget& scrape) {
    return scrape.mechanism == Mechanism::service_annotations &&
           policy::shares_annotations_with_other_service(scrape.source->object);
  };
  if (is_from_shared_value(target) && is_from_shared_value(other))
    return policy::advice_for_shared_annotations;
  std::string advice = "set the annotation prometheus.io/scrape: \"false\" on " + source;
  if (target.mechanism != Mechanism::added_annotations) return advice;
  if (other.mechanism != Mechanism::added_annotations &&
      target.source->object.labels().contains("app.kubernetes.io/instance"))
    advice += ", or give the rule skipWhenLabel: {app.kubernetes.io/instance: RELEASE}";
  return advice + "; without the webhook, do nothing";
}

// Describes a duplicate scrape by a single monitor. The hint does not suggest removing the monitor,
// because that would end both scrapes.
Diagnostic same_monitor_duplicate_diagnostic(const ScrapeTarget& preferred,
                                             const ScrapeTarget& surplus) {
  const std::string monitor = kind_and_name(*preferred.source);
  const std::string start =
      "port " + std::to_string(surplus.port) + " is scraped twice: " + monitor;
  if (preferred.service == surplus.service)
    return diagnostic(code::manifest_scraped_twice, {}, start + " has two targets for it",
                      "give " + monitor + " only one endpoint for it, which names only one port");
  const std::string surplus_service = kind_and_name(*surplus.service);
  return diagnostic(
      code::manifest_scraped_twice, {},
      start + " selects both " + kind_and_name(*preferred.service) + " and " + surplus_service,
      "narrow the selector of " + monitor + ", so that it leaves out " + surplus_service);
}

// Describes a port that two objects make Prometheus scrape. If one is a monitor and the other uses
// annotations, the finding is uncertain, because by default a collector honors only one of the two.
Diagnostic duplicate_scrape_diagnostic(const ScrapeTarget& preferred, const ScrapeTarget& surplus,
                                       std::string hint) {
  const bool depends_on_collector = preferred.is_by_monitor() != surplus.is_by_monitor();
  std::string description =
      surplus.mechanism == Mechanism::added_annotations
          ? " would be scraped twice: by the annotations that the webhook adds, and by " +
                describe_scraper(preferred)
          : " is scraped twice: by " + describe_scraper(surplus) + " and " +
                describe_scraper(preferred);
  if (depends_on_collector) description += ", if a collector obeys both monitors and annotations";
  Diagnostic problem =
      diagnostic(code::manifest_scraped_twice, {},
                 "port " + std::to_string(surplus.port) + description, std::move(hint));
  if (depends_on_collector) problem.detail = Detail::depends_on_collector;
  return problem;
}

// Reports a scrape that uses the wrong port, or HTTP although Tempo serves HTTPS. An HTTPS scrape
// of an HTTP port is accepted, because a service mesh may inject a sidecar that terminates TLS.
std::optional<Diagnostic> check_scrape_target(const ScrapeTarget& target,
                                              const ServedMetrics& served) {
  if (!served.port) return std::nullopt;
  const bool has_port = !served.is_wrong_port(target.port);
  if (has_port && (target.has_tls || served.has_tls != true)) return std::nullopt;
  const std::string key = has_port ? "scheme" : "port";
  const std::string wrong = has_port ? "http" : std::to_string(target.port);
  const std::string right = has_port ? "https" : std::to_string(*served.port);
  const std::string holder =
      (target.mechanism == Mechanism::pod_annotations ? "the pods of " : "") +
      kind_and_name(*target.source);
  return diagnostic(code::manifest_scrape_fails, {},
                    "the scrape by " + describe_scraper(target) +
                        (target.mechanism == Mechanism::added_annotations ? " would fail: its "
                                                                          : " fails: its ") +
                        key + " is " + wrong + ", and Tempo serves " + right,
                    target.is_by_monitor() ? "have " + holder + " scrape the " + key + ' ' + right
                                           : "set the annotation prometheus.io/" + key + ": \"" +
                                                 right + "\" on " + holder);
}

// The hint for a Service that the rules leave out takes the port to scrape from the Service alone.
// This replaces that hint if Tempo does not listen on such a port.
void correct_port_in_notice(const kube::Object& service, const ServedMetrics& served,
                            std::span<UnselectedService> notices) {
  const auto is_usual = [](std::int64_t number) { return number == 3100 || number == 3200; };
  const auto is_usual_but_closed = [&](const kube::ServicePort& port) {
    const std::int64_t number = port.target_port.value_or(0);
    const std::int64_t target = number != 0 ? number : port.port;
    return (is_usual(port.port) || is_usual(target)) && served.is_wrong_port(target);
  };
  if (!served.port || std::ranges::none_of(service.service_ports(), is_usual_but_closed)) return;
  for (UnselectedService& notice : notices)
    if (!notice.hint.empty() && notice.name == service.name() &&
        notice.namespace_name == service.namespace_name())
      notice.hint =
          "if its pods are scraped already, set prometheus.io/scrape=false; otherwise set "
          "prometheus.io/scrape=true and prometheus.io/port=" +
          std::to_string(*served.port) + ", on which Tempo listens";
}

// The scrape targets of one workload's pods, or of one Service whose pods are unknown.
struct ScrapedPods {
  const ScrapeObject* owner = nullptr;
  std::vector<ScrapeTarget> targets = {};
};

// An indexed set of either Services or monitors. It does not own them.
class ServiceOrMonitorIndex {
 public:
  void add(const ScrapeObject& object) {
    objects_.push_back(&object);
    index_.add(object.object);
  }

  // Returns the Services or monitors in this set whose selector may match `object`. For a workload,
  // the labels of its pods are matched.
  [[nodiscard]] std::vector<const ScrapeObject*> find_possible_selectors_of(
      const ScrapeObject& object) const {
    const kube::Object selected = object.is_workload() ? object.pod() : object.object;
    std::vector<const ScrapeObject*> candidates;
    for (const std::size_t id :
         index_.candidates(object.object.namespace_name(), selected.labels()))
      candidates.push_back(objects_[id]);
    return candidates;
  }

 private:
  std::vector<const ScrapeObject*> objects_;
  SelectorIndex index_;
};

// The constructor's arguments and the added results must outlive the checker.
class ScrapeChecker {
 public:
  ScrapeChecker(const policy::Policy& policy, const CheckOptions& options,
                std::span<UnselectedService> unselected)
      : policy_(policy), options_(options), unselected_(unselected) {}

  // Adds a Service, monitor or workload. If several documents have the same kind and name, only the
  // first counts, because the others are patches or variants of it.
  void add(GroupResult& group_result) {
    const auto& inputs = group_result.group->inputs;
    const auto* creation =
        inputs.empty() ? nullptr : std::get_if<Creation>(&inputs.front().subject->asked);
    if (creation == nullptr ||
        !is_one_of(creation->kind, {"Service", "ServiceMonitor", "PodMonitor", "Deployment",
                                    "StatefulSet", "DaemonSet"}) ||
        !names_.emplace(creation->kind, creation->namespace_name, creation->name).second)
      return;
    const auto json = readers_.emplace_back().read({creation->object, 0});
    if (!json) return;
    ScrapeObject& object = objects_.emplace_back(ScrapeObject{kube::Object(*json), creation->kind});
    results_by_object_[&object] = &group_result;
    for (const InputResult& input_result : group_result.input_results) {
      object.added = annotations_in(input_result.result.patch);
      object.added.merge(annotations_in(input_result.would_patch));
    }
    if (object.kind.ends_with("Monitor")) return monitors_.add(object);
    if (!object.is_workload()) services_.add(object);
    namespaces_[creation->namespace_name].push_back(&object);
  }

  void check() {
    for (const auto& [name, objects] : namespaces_) {
      if (policy::exempts_namespace(policy_, name)) continue;
      std::vector<ScrapedPods> pod_groups = collect_scraped_pods(objects);
      for (ScrapedPods& pods : pod_groups) sort_by_preference(pods.targets);
      for (const ScrapedPods& pods : pod_groups) report_duplicate_scrapes(pods);
    }
  }

 private:
  using Objects = std::vector<const ScrapeObject*>;

  // Returns each group of Tempo pods with its working targets, and reports the targets that fail.
  std::vector<ScrapedPods> collect_scraped_pods(const Objects& objects) {
    std::vector<ScrapedPods> pod_groups;
    for (const ScrapeObject* object : objects)
      if (const auto served =
              object->is_workload() ? containers_.metrics_served_by(*object) : std::nullopt)
        pod_groups.push_back(collect_workload_targets(*object, *served));
    for (const ScrapeObject* object : objects) {
      if (object->is_workload() || workload_counts_.contains(object)) continue;
      if (!results_by_object_.at(object)->input_results.empty() ||
          policy::is_recognized_as_tempo_object(policy_, object->object))
        pod_groups.push_back(
            {object, scrape_targets_via_service(*object, nullptr,
                                                monitors_.find_possible_selectors_of(*object))});
    }
    return pod_groups;
  }

  ScrapedPods collect_workload_targets(const ScrapeObject& workload, const ServedMetrics& served) {
    std::vector<ScrapeTarget> targets =
        scrape_targets_without_service(workload, monitors_.find_possible_selectors_of(workload));
    for (const ScrapeObject* service : services_.find_possible_selectors_of(workload)) {
      if (!selects_pods(*service, workload)) continue;
      ++workload_counts_[service];
      correct_port_in_notice(service->object, served, unselected_);
      std::ranges::move(scrape_targets_via_service(*service, &workload,
                                                   monitors_.find_possible_selectors_of(*service)),
                        std::back_inserter(targets));
    }
    ScrapedPods pods{&workload};
    for (ScrapeTarget& target : targets) {
      auto problem =
          served.is_intended_target_of(target) ? check_scrape_target(target, served) : std::nullopt;
      if (problem)
        report_scrape_problem(target, workload, *std::move(problem));
      else
        pods.targets.push_back(std::move(target));
    }
    return pods;
  }

  // Sorts the targets so that, among duplicates, the one worth keeping comes first. They are
  // ordered by `Mechanism`. Ties go to the Service that selects fewer workloads, and then to one
  // that is not headless.
  void sort_by_preference(std::vector<ScrapeTarget>& targets) {
    std::ranges::stable_sort(targets, {}, [this](const ScrapeTarget& target) {
      return std::tuple(target.mechanism, workload_counts_[target.service],
                        target.service != nullptr && policy::is_headless(target.service->object));
    });
    if (!targets.empty()) needed_sources_.insert(targets.front().source);
  }

  // Describes a duplicate scrape. The hint avoids removing an object that other pods depend on.
  [[nodiscard]] Diagnostic diagnose_duplicate_scrape(const ScrapeTarget& first,
                                                     const ScrapeTarget& second,
                                                     const ScrapeObject& owner) const {
    if (first.source == second.source) return same_monitor_duplicate_diagnostic(first, second);
    if (!needed_sources_.contains(second.source))
      return duplicate_scrape_diagnostic(
          first, second, hint_to_remove_scrape(second, first, owner, NeededForOtherPods::no));
    const auto needed =
        needed_sources_.count(first.source) > 1 ? NeededForOtherPods::yes : NeededForOtherPods::no;
    return duplicate_scrape_diagnostic(first, second,
                                       hint_to_remove_scrape(first, second, owner, needed));
  }

  void report_duplicate_scrapes(const ScrapedPods& pods) {
    for (const ScrapeTarget& target : pods.targets) {
      const ScrapeTarget& first =
          *std::ranges::find_if(pods.targets, [&](const ScrapeTarget& candidate) {
            return candidate.port == target.port && candidate.path == target.path;
          });
      if (&first != &target)
        report_scrape_problem(target, *pods.owner,
                              diagnose_duplicate_scrape(first, target, *pods.owner));
    }
  }

  void report_scrape_problem(const ScrapeTarget& target, const ScrapeObject& owner,
                             Diagnostic problem) {
    const ScrapeObject& holder = target.service != nullptr ? *target.service : owner;
    if (!reported_hints_.emplace(&holder, problem.hint).second) return;
    GroupResult& group_result = *results_by_object_.at(&holder);
    if (group_result.input_results.empty()) {
      const CheckInput& input = group_result.group->inputs.front();
      CheckResult& result =
          group_result.input_results.emplace_back(InputResult{.input = &input}).result;
      result.line = input.subject->line;
      result.kind = holder.kind;
      result.namespace_name = holder.object.namespace_name();
      result.name = holder.object.name();
    }
    policy::FindingCollector(policy_.model(), options_.now)
        .add({{"check", policy::Mode::warn, {}, std::move(problem)}},
             group_result.input_results.front().result);
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  TempoContainers containers_{options_};
  std::span<UnselectedService> unselected_;
  std::deque<kube::JsonReader> readers_;  // own the JSON that objects_ points into
  std::deque<ScrapeObject> objects_;
  std::set<std::tuple<std::string, std::string, std::string>> names_;
  std::map<const ScrapeObject*, GroupResult*> results_by_object_;
  ServiceOrMonitorIndex monitors_;
  ServiceOrMonitorIndex services_;
  std::map<std::string, Objects> namespaces_;  // the Services and workloads of each namespace
  std::map<const ScrapeObject*, std::size_t> workload_counts_;  // by Service
  // The objects that configure a scrape that should be kept, once for each group of pods.
  std::multiset<const ScrapeObject*> needed_sources_;
  std::set<std::pair<const ScrapeObject*, std::string>> reported_hints_;
};

}  // namespace

void report_scrape_problems(const policy::Policy& policy, const CheckOptions& options,
                            ResultsBeforeSourceMapping& results) {
  if (options.is_review()) return;
  ScrapeChecker checker(policy, options, results.run.report.unselected);
  for (BatchResult& batch_result : results.batch_results)
    if (batch_result.batch->kind == Batch::Kind::object && !batch_result.group_results.empty())
      checker.add(batch_result.group_results.front());
  checker.check();
}

bool is_wrongly_scraped(const CheckResult& result) {
  const auto is_scrape_problem = [](const ReportedFinding& reported) {
    return is_one_of(reported.finding.what.code,
                     {code::manifest_scraped_twice.code, code::manifest_scrape_fails.code});
  };
  return std::ranges::any_of(result.findings, is_scrape_problem) ||
         std::ranges::any_of(result.suppressed, is_scrape_problem, &SuppressedReport::reported);
}

}  // namespace tempo_admission::check
