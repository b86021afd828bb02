#include "check/judge/scrape_findings.hpp"

#include <algorithm>
#include <cstddef>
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

std::string title_of_object(const ScrapeObject& one) {
  return one.kind + ' ' + std::string(one.object.name());
}

std::string scraper_of(const ScrapeTarget& target) {
  if (target.mechanism == Mechanism::pod_annotations) return "the pods' annotations";
  return (target.is_by_service_annotations() ? "the annotations of " : "") +
         title_of_object(*target.source);
}

// Whether some other pods have no scrape without the source of a target.
enum class NeededElsewhere : bool { no, yes };

// Following the advice must end only the scrape by `target`, and leave that by `other`.
std::string how_to_drop(const ScrapeTarget& target, const ScrapeTarget& other,
                        const ScrapeObject& owner, NeededElsewhere needed) {
  const std::string source = title_of_object(*target.source);
  if (target.mechanism == Mechanism::pod_annotations)
    return "remove prometheus.io/scrape from the pods of " + source;
  if (target.is_by_monitor())
    return needed == NeededElsewhere::yes
               ? "narrow the selector of " + source + ", so that it leaves out " +
                     (target.service != nullptr ? title_of_object(*target.service)
                                                : "the pods of " + title_of_object(owner))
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

// Removing the monitor would end both scrapes.
Diagnostic second_scrape_by_one_monitor(const ScrapeTarget& kept, const ScrapeTarget& surplus) {
  const std::string monitor = title_of_object(*kept.source);
  const std::string start =
      "port " + std::to_string(surplus.port) + " is scraped twice: " + monitor;
  if (kept.service == surplus.service)
    return diagnostic(code::manifest_scraped_twice, {}, start + " has two targets for it",
                      "give " + monitor + " only one endpoint for it, which names only one port");
  const std::string twin = title_of_object(*surplus.service);
  return diagnostic(code::manifest_scraped_twice, {},
                    start + " selects both " + title_of_object(*kept.service) + " and " + twin,
                    "narrow the selector of " + monitor + ", so that it leaves out " + twin);
}

// No collector obeys both monitors and annotations by default.
Diagnostic second_scrape(const ScrapeTarget& kept, const ScrapeTarget& surplus, std::string hint) {
  const bool depends_on_collector = kept.is_by_monitor() != surplus.is_by_monitor();
  std::string how =
      surplus.mechanism == Mechanism::added_annotations
          ? " would be scraped twice: by the annotations that the webhook adds, and by " +
                scraper_of(kept)
          : " is scraped twice: by " + scraper_of(surplus) + " and " + scraper_of(kept);
  if (depends_on_collector) how += ", if a collector obeys both monitors and annotations";
  Diagnostic what = diagnostic(code::manifest_scraped_twice, {},
                               "port " + std::to_string(surplus.port) + how, std::move(hint));
  if (depends_on_collector) what.detail = Detail::depends_on_collector;
  return what;
}

// The sidecar of a mesh may end TLS in front of a plain Tempo, and no template shows it.
std::optional<Diagnostic> failing_scrape(const ScrapeTarget& target, const ServedMetrics& served) {
  if (!served.port) return std::nullopt;
  const bool has_port = target.port == *served.port;
  if (has_port && (target.has_tls || served.has_tls != true)) return std::nullopt;
  const std::string key = has_port ? "scheme" : "port";
  const std::string wrong = has_port ? "http" : std::to_string(target.port);
  const std::string right = has_port ? "https" : std::to_string(*served.port);
  const std::string holder =
      (target.mechanism == Mechanism::pod_annotations ? "the pods of " : "") +
      title_of_object(*target.source);
  return diagnostic(code::manifest_scrape_fails, {},
                    "the scrape by " + scraper_of(target) +
                        (target.mechanism == Mechanism::added_annotations ? " would fail: its "
                                                                          : " fails: its ") +
                        key + " is " + wrong + ", and Tempo serves " + right,
                    target.is_by_monitor() ? "have " + holder + " scrape the " + key + ' ' + right
                                           : "set the annotation prometheus.io/" + key + ": \"" +
                                                 right + "\" on " + holder);
}

// The pods of one workload, or the unknown ones of one Service.
struct ScrapedPods {
  const ScrapeObject* owner = nullptr;
  std::vector<ScrapeTarget> targets = {};
};

// Either Services or monitors, which it borrows.
class Selectors {
 public:
  void add(const ScrapeObject& one) {
    all_.push_back(&one);
    index_.add(one.object);
  }

  // Those that may select the Service, or the workload's pods.
  [[nodiscard]] std::vector<const ScrapeObject*> candidates_for(const ScrapeObject& one) const {
    const kube::Object selected = one.is_workload() ? one.pod() : one.object;
    std::vector<const ScrapeObject*> found;
    for (const std::size_t number :
         index_.candidates(one.object.namespace_name(), selected.labels()))
      found.push_back(all_[number]);
    return found;
  }

 private:
  std::vector<const ScrapeObject*> all_;
  SelectorIndex index_;
};

// Borrows all that it is given.
class ScrapeChecker {
 public:
  ScrapeChecker(const policy::Policy& policy, const CheckOptions& options)
      : policy_(policy), options_(options) {}

  // Of several documents with one name, the first counts: the others are patches or variants.
  void add(GroupResult& judged) {
    const auto& inputs = judged.group->inputs;
    const auto* creation =
        inputs.empty() ? nullptr : std::get_if<Creation>(&inputs.front().subject->asked);
    if (creation == nullptr ||
        !is_one_of(creation->kind, {"Service", "ServiceMonitor", "PodMonitor", "Deployment",
                                    "StatefulSet", "DaemonSet"}) ||
        !names_.emplace(creation->kind, creation->namespace_name, creation->name).second)
      return;
    const auto json = readers_.emplace_back().read({creation->object, 0});
    if (!json) return;
    ScrapeObject& one = objects_.emplace_back(ScrapeObject{kube::Object(*json), creation->kind});
    judged_[&one] = &judged;
    for (const InputResult& checked : judged.input_results) {
      one.added = annotations_in(checked.result.patch);
      one.added.merge(annotations_in(checked.would_patch));
    }
    if (one.kind.ends_with("Monitor")) return monitors_.add(one);
    if (!one.is_workload()) services_.add(one);
    namespaces_[creation->namespace_name].push_back(&one);
  }

  void check() {
    for (const auto& [name, objects] : namespaces_) {
      if (policy::exempts_namespace(policy_, name)) continue;
      std::vector<ScrapedPods> all = pods_among(objects);
      for (ScrapedPods& pods : all) put_in_order(pods.targets);
      for (const ScrapedPods& pods : all) note_second_scrapes(pods);
    }
  }

 private:
  using Objects = std::vector<const ScrapeObject*>;

  // With the targets that work; the others are reported here.
  std::vector<ScrapedPods> pods_among(const Objects& objects) {
    std::vector<ScrapedPods> all;
    for (const ScrapeObject* one : objects)
      if (const auto served = one->is_workload() ? metrics_served_by(*one, options_) : std::nullopt)
        all.push_back(pods_of(*one, *served));
    for (const ScrapeObject* one : objects) {
      if (one->is_workload() || workloads_behind_.contains(one)) continue;
      if (!judged_.at(one)->input_results.empty() || policy::is_recognized(policy_, one->object))
        all.push_back(
            {one, scrape_targets_via_service(*one, nullptr, monitors_.candidates_for(*one))});
    }
    return all;
  }

  ScrapedPods pods_of(const ScrapeObject& workload, const ServedMetrics& served) {
    std::vector<ScrapeTarget> targets =
        direct_scrape_targets(workload, monitors_.candidates_for(workload));
    for (const ScrapeObject* service : services_.candidates_for(workload)) {
      if (!selects_pods(*service, workload)) continue;
      ++workloads_behind_[service];
      std::ranges::move(
          scrape_targets_via_service(*service, &workload, monitors_.candidates_for(*service)),
          std::back_inserter(targets));
    }
    ScrapedPods pods{&workload};
    for (ScrapeTarget& target : targets) {
      auto what = served.is_target_of(target) ? failing_scrape(target, served) : std::nullopt;
      if (what)
        note(target, workload, *std::move(what));
      else
        pods.targets.push_back(std::move(target));
    }
    return pods;
  }

  // The first target is the one to keep. A Service of one workload wins over one of many, and
  // then over its headless twin.
  void put_in_order(std::vector<ScrapeTarget>& targets) {
    std::ranges::stable_sort(targets, {}, [this](const ScrapeTarget& one) {
      return std::tuple(one.mechanism, workloads_behind_[one.service],
                        one.service != nullptr && policy::is_headless(one.service->object));
    });
    if (!targets.empty()) needed_.insert(targets.front().source);
  }

  // The hint spares what other pods depend on.
  [[nodiscard]] Diagnostic second_scrape_beside(const ScrapeTarget& first,
                                                const ScrapeTarget& second,
                                                const ScrapeObject& owner) const {
    if (first.source == second.source) return second_scrape_by_one_monitor(first, second);
    if (!needed_.contains(second.source))
      return second_scrape(first, second, how_to_drop(second, first, owner, NeededElsewhere::no));
    const auto needed =
        needed_.count(first.source) > 1 ? NeededElsewhere::yes : NeededElsewhere::no;
    return second_scrape(first, second, how_to_drop(first, second, owner, needed));
  }

  void note_second_scrapes(const ScrapedPods& pods) {
    for (const ScrapeTarget& target : pods.targets) {
      const ScrapeTarget& first = *std::ranges::find_if(pods.targets, [&](const ScrapeTarget& one) {
        return one.port == target.port && one.path == target.path;
      });
      if (&first != &target)
        note(target, *pods.owner, second_scrape_beside(first, target, *pods.owner));
    }
  }

  void note(const ScrapeTarget& target, const ScrapeObject& owner, Diagnostic what) {
    const ScrapeObject& holder = target.service != nullptr ? *target.service : owner;
    if (!said_.emplace(&holder, what.hint).second) return;
    GroupResult& judged = *judged_.at(&holder);
    if (judged.input_results.empty()) {
      const CheckInput& input = judged.group->inputs.front();
      CheckResult& result = judged.input_results.emplace_back(InputResult{.input = &input}).result;
      result.line = input.subject->line;
      result.kind = holder.kind;
      result.namespace_name = holder.object.namespace_name();
      result.name = holder.object.name();
    }
    policy::FindingCollector(policy_.model(), options_.now)
        .add({{"check", policy::Mode::warn, {}, std::move(what)}},
             judged.input_results.front().result);
  }

  const policy::Policy& policy_;
  const CheckOptions& options_;
  std::deque<kube::JsonReader> readers_;  // own what the objects view
  std::deque<ScrapeObject> objects_;
  std::set<std::tuple<std::string, std::string, std::string>> names_;
  std::map<const ScrapeObject*, GroupResult*> judged_;
  Selectors monitors_;
  Selectors services_;
  std::map<std::string, Objects> namespaces_;  // with their Services and workloads
  std::map<const ScrapeObject*, std::size_t> workloads_behind_;  // by Service
  std::multiset<const ScrapeObject*> needed_;  // the source of each target that is to be kept
  std::set<std::pair<const ScrapeObject*, std::string>> said_;
};

}  // namespace

void report_scrape_problems(const policy::Policy& policy, const CheckOptions& options,
                            std::span<BatchResult> batch_results) {
  if (options.is_review()) return;
  ScrapeChecker checker(policy, options);
  for (BatchResult& one : batch_results)
    if (one.batch->kind == Batch::Kind::object && !one.group_results.empty())
      checker.add(one.group_results.front());
  checker.check();
}

bool is_wrongly_scraped(const CheckResult& result) {
  const auto counts = [](const ReportedFinding& one) {
    return is_one_of(one.finding.what.code,
                     {code::manifest_scraped_twice.code, code::manifest_scrape_fails.code});
  };
  return std::ranges::any_of(result.findings, counts) ||
         std::ranges::any_of(result.suppressed, counts, &SuppressedReport::reported);
}

}  // namespace tempo_admission::check
