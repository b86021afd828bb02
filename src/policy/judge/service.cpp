#include "policy/judge/review.hpp"
#include "tempo_admission/base/words.hpp"

#include <algorithm>
#include <iterator>

#include "policy/answer/finding_text.hpp"
#include "policy/judge/added_annotations.hpp"
#include "policy/judge/wanted_annotations.hpp"
#include "policy/lint/annotation_lint.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view memberlist_port = "7946";
constexpr std::int64_t memberlist_port_number = 7946;

std::string annotation_path(std::string_view key) {
  return "metadata.annotations[" + std::string(key) + "]";
}

std::string for_shell(std::string_view word) {
  return quoted_for_shell(word, "-_./=:,");
}

// An annotation that the Service lacks, or whose value is to follow the Service.
struct Missing {
  Claim claim;
  std::string value;
  std::optional<std::string_view> replaced = std::nullopt;  // the value that it has

  // The value as it may be shown: injected values are hidden.
  [[nodiscard]] std::string redacted_value() const {
    const auto* injected = std::get_if<InjectedValue>(&claim.annotation->value);
    return injected ? "<from file " + injected->file + ">" : value;
  }
};

// A hint, and the command that it ends with, if it does.
struct Advice {
  std::string hint;
  std::optional<Step> step = {};
};

class ServiceJudge {
 public:
  ServiceJudge(const Review& review, Decision& decision)
      : review_(review),
        model_(review.model),
        phase_(review.phase),
        request_(review.request),
        decision_(decision),
        collector_(review.model, review.now, review.request.namespace_name),
        wanted_(review, review.request.object) {}

  void judge() {
    if (is_malformed_throughout()) return;
    if (wanted_.hits().empty()) return;
    for (const auto* rule : wanted_.hits())
      decision_.rules.push_back(
          {.rule = static_cast<std::size_t>(rule - model_.services.data()), .mode = rule->mode});
    if (service().annotations().state() == kube::StringMap::State::malformed) {
      note_malformed(wanted_.hits().front(), "metadata.annotations is not a map of strings");
      return;
    }
    faults_ = lint_annotations(service(), request_.old_object);
    missing_.reserve(wanted_.claims().size());
    for (const auto& claim : wanted_.claims()) judge_claim(claim);
    drop_scraping_without_port();
    drop_what_does_not_fit();
    check_memberlist();
    report_faults();
    if (phase_ == kube::Phase::mutate)
      hand_out_missing();
    else
      report_missing();
  }

 private:
  [[nodiscard]] const kube::Object& service() const { return request_.object; }

  // Malformed metadata, which no rule can judge: only untyped clients can send it.
  bool is_malformed_throughout() {
    const bool no_labels = service().labels().state() == kube::StringMap::State::malformed;
    if (service().has_metadata() && !no_labels) return false;
    const auto rule = std::ranges::max_element(model_.services, {}, &ServiceRule::mode);
    if (rule == model_.services.end() || rule->mode == Mode::off) return true;
    note_malformed(&*rule, no_labels ? "metadata.labels is not a map of strings"
                                     : "the Service has no metadata");
    return true;
  }

  void note_malformed(const ServiceRule* rule, std::string message) {
    note(*rule, code::service_malformed_metadata, std::move(message), "metadata",
         "nothing was changed");
  }

  void judge_claim(const Claim& claim) {
    const auto& key = claim.annotation->key;
    const auto present = service().annotations().find(key);
    auto value = wanted_.value_of(claim);
    if (!value) return note_unresolved(claim, present, value.error().message);
    if (present == *value) return;
    Missing wanted{claim, std::move(*value), present};
    if (!present)
      add_or_put_back(std::move(wanted));
    else if (follows_service(claim, *present) || follows_rule(claim, *present))
      missing_.push_back(std::move(wanted));
    else if (claim.is_exact || is_worth_a_warning(wanted))
      note_different(wanted);
  }

  // A cloud may replace or expose a load balancer whose annotations change.
  [[nodiscard]] bool is_live_load_balancer() const {
    return is_load_balancer(service()) &&
           (review_.terms.is_stored || !becomes_load_balancer(request_));
  }

  [[nodiscard]] bool keeps_stored_value(const Claim& claim) const {
    return claim.only_keeps || is_live_load_balancer();
  }

  void add_or_put_back(Missing wanted) {
    const Claim& claim = wanted.claim;
    const auto& key = claim.annotation->key;
    const auto stored = request_.old_object.annotations().find(key);
    const bool is_put_back =
        stored && keeps_stored_value(claim) && !follows_service(claim, *stored) &&
        kube::author_of_annotation(request_.old_object, key) != kube::Author::client;
    if (claim.only_keeps && !is_put_back) return;
    if (is_put_back && *stored != wanted.value) {
      note_different({claim, wanted.value, stored});
      wanted.value = *stored;
    }
    missing_.push_back(std::move(wanted));
  }

  // A Service may keep the port 3100 in front of pods that have moved to 3200. With a named
  // targetPort, the template cannot see that.
  [[nodiscard]] bool corrects_guessed_port(const Missing& wanted) {
    const auto is_guess = [](const kube::ServicePort& one) {
      return one.port == 3100 && !one.target_name.empty();
    };
    return wanted.claim.annotation->key == scraped_port_key && wanted.value == "3100" &&
           wanted.replaced == "3200" && author_of(scraped_port_key) != kube::Author::webhook &&
           !is_from_template(wanted.claim, "3200") &&
           std::ranges::any_of(wanted_.ports(), is_guess);
  }

  [[nodiscard]] bool is_worth_a_warning(const Missing& wanted) {
    if (wanted.claim.only_keeps && !is_live_load_balancer()) return false;
    return !is_faulty(wanted.claim.annotation->key) && !corrects_guessed_port(wanted);
  }

  // An update may have stripped the record with all other annotations.
  [[nodiscard]] AddedAnnotations record() const {
    return AddedAnnotations(
        service()
            .annotations()
            .find(added_annotation)
            .value_or(request_.old_object.annotations().find(added_annotation).value_or("")));
  }

  // True if a rule of this policy has added the value. Any other value without an owner may be
  // another webhook's.
  [[nodiscard]] bool follows_rule(const Claim& claim, std::string_view present) const {
    const auto& key = claim.annotation->key;
    if (keeps_stored_value(claim) || author_of(key) != kube::Author::webhook) return false;
    const AddedAnnotations added = record();
    if (!added.has(key)) return request_.old_object.present() && built_in_value(claim) == present;
    return std::ranges::count(model_.services, added.rule_of(key, present), &ServiceRule::name) > 0;
  }

  // nullopt if the Service has the right record, or is to get none. A value without an owner that
  // equals the rule's is taken for ours.
  [[nodiscard]] std::optional<std::string> new_record() {
    const auto written = service().annotations().find(added_annotation);
    if (!written && std::ranges::none_of(wanted_.claims(), needs_record)) return std::nullopt;
    if (kube::author_of_annotation(service(), added_annotation) != kube::Author::webhook ||
        (missing_.empty() && is_live_load_balancer()))
      return std::nullopt;
    AddedAnnotations added = record();
    for (const Claim& claim : wanted_.claims()) enter_in_record(claim, added);
    added.keep_if([&](std::string_view key) { return !effective(key).empty(); });
    std::string text = added.text();
    const bool fits = bytes_after_patch() + added_annotation.size() + text.size() <=
                      kube::total_annotation_limit_bytes;
    const bool may_write = std::ranges::any_of(wanted_.claims(), &Claim::is_enforced);
    return fits && may_write && text != written.value_or("") ? std::optional(std::move(text))
                                                             : std::nullopt;
  }

  void enter_in_record(const Claim& claim, AddedAnnotations& added) {
    const auto& key = claim.annotation->key;
    const std::string_view value = effective(key);
    if (!claim.is_enforced() || !(needs_record(claim) || added.has(key)) ||
        !added.rule_of(key, value).empty())
      return;
    if (wanted_.value_of(claim).value_or("") == value &&
        kube::author_of_annotation(service(), key) == kube::Author::webhook)
      added.set(claim, value);
  }

  // Either object may show that a client wrote the value; only the new one can show that none did.
  [[nodiscard]] kube::Author author_of(std::string_view key) const {
    const auto stored = kube::author_of_annotation(request_.old_object, key);
    return stored == kube::Author::client ? stored : kube::author_of_annotation(service(), key);
  }

  // True if a template gave the value to the stored Service, and no client wrote it.
  [[nodiscard]] bool follows_service(const Claim& claim, std::string_view present) const {
    return !claim.only_keeps && is_from_template(claim, present) &&
           author_of(claim.annotation->key) == kube::Author::webhook;
  }

  [[nodiscard]] bool is_from_template(const Claim& claim, std::string_view present) const {
    const auto& key = claim.annotation->key;
    if (!claim.is_templated() || request_.old_object.annotations().find(key) != present)
      return false;
    WantedAnnotations stored(review_, request_.old_object);
    return std::ranges::any_of(stored.claims(), [&](const Claim& old) {
      if (old.annotation->key != key || !old.is_templated()) return false;
      const auto value = stored.value_of(old);
      return value && *value == present && (old.is_enforced() || !claim.is_enforced());
    });
  }

  void note_unresolved(const Claim& claim, std::optional<std::string_view> present,
                       const std::string& why) {
    const auto& key = claim.annotation->key;
    if (present) {
      if (follows_service(claim, *present))
        note(*claim.rule, code::service_unresolved_template,
             of_service(key) + " may be stale: " + why, annotation_path(key), "it was kept");
      return;
    }
    const bool is_port = key == scraped_port_key;
    note(*claim.rule, code::service_unresolved_template,
         "annotation " + key + " cannot be added: " + why, annotation_path(key),
         is_port ? "without a port, Prometheus would scrape every port, so the rule adds no "
                   "prometheus.io/ annotation"
                 : "only this annotation is left out");
    if (is_port) without_port_.push_back(claim.rule);
  }

  // One `helm upgrade` prints the warnings of many Services.
  [[nodiscard]] std::string of_service(const std::string& key) const {
    return "Service " +
           std::string(request_.name.empty() ? service().generate_name() : request_.name) + ": " +
           key;
  }

  // Refusing a value that is stored already would also keep controllers from removing a finalizer.
  [[nodiscard]] bool had_value_under_rule(const Missing& wanted) const {
    if (request_.old_object.annotations().find(wanted.claim.annotation->key) != wanted.replaced ||
        becomes_load_balancer(request_))
      return false;
    const WantedAnnotations stored(review_, request_.old_object);
    return std::ranges::count(stored.hits(), wanted.claim.rule) > 0;
  }

  void note_different(const Missing& wanted) {
    const auto& key = wanted.claim.annotation->key;
    FindingInfo info = code::service_different_value;
    const bool is_refused = wanted.claim.is_exact && !had_value_under_rule(wanted);
    if (is_refused) info.effect = Effect::error;
    note(*wanted.claim.rule, info,
         of_service(key) + " is not " + in_quotes(wanted.redacted_value(), '"') +
             ", the value of the rule",
         annotation_path(key), is_refused ? Advice{wanted.claim.rule->reason} : repair_of(wanted));
  }

  // An enforced rule puts a removed annotation back in the same request, and it has no owner again.
  // Under any other rule it would stay removed, so the value itself is written.
  [[nodiscard]] Advice repair_of(const Missing& wanted) const {
    const auto& [key, source] = *wanted.claim.annotation;
    if (is_live_load_balancer())
      return {"a live load balancer keeps its value; to change it, write the value in the Service"};
    const bool is_put_back =
        wanted.claim.is_enforced() && covers(wanted.claim.rule->filter, kube::Operation::update);
    std::string fix_manifest = "fix it where the Service is written";
    if (request_.name.empty() || (!is_put_back && std::holds_alternative<InjectedValue>(source)))
      return {fix_manifest};
    const std::string command =
        review_.terms.kubectl + " annotate service " + for_shell(request_.name) + " -n " +
        for_shell(request_.namespace_name) + " " +
        (is_put_back ? key + "-" : "--overwrite " + for_shell(key + "=" + wanted.value));
    if (request_.old_object.present() && author_of(key) != kube::Author::client)
      return {"run: " + command, Step{0, is_put_back}};
    fix_manifest += "; if it is not written there, ";
    return {fix_manifest + "run: " + command, Step{fix_manifest.size(), is_put_back}};
  }

  // The same message in both phases, so that the API server, which drops duplicates, shows it once.
  void note_missing(const Missing& missing, const FindingInfo& info) {
    const Claim& claim = missing.claim;
    const auto& key = claim.annotation->key;
    const auto shown = in_quotes(missing.redacted_value(), '"');
    if (missing.replaced)
      return note(
          *claim.rule, info,
          of_service(key) +
              (claim.is_enforced() ? " is stale and must be " : " is stale and would become ") +
              shown,
          annotation_path(key), repair_of(missing));
    note(*claim.rule, info,
         "annotation " + key + ": " + shown +
             (claim.is_enforced() ? " is missing" : " is missing and would be added"),
         annotation_path(key), claim.rule->reason, key + "=" + missing.redacted_value());
  }

  // What other rules add stays: one that only audits must not change what is enforced.
  void drop_scraping_without_port() {
    std::erase_if(missing_, [this](const Missing& one) {
      return one.claim.annotation->key.starts_with("prometheus.io/") &&
             std::find(without_port_.begin(), without_port_.end(), one.claim.rule) !=
                 without_port_.end();
    });
  }

  [[nodiscard]] std::size_t bytes_after_patch() const {
    std::size_t bytes = service().annotations().total_bytes();
    for (const auto& m : missing_) {
      bytes += m.value.size();
      bytes = m.replaced ? bytes - m.replaced->size() : bytes + m.claim.annotation->key.size();
    }
    return bytes;
  }

  // The API server rejects an object with more than 256 KiB of annotations, so add none of ours.
  void drop_what_does_not_fit() {
    if (missing_.empty()) return;
    const std::size_t bytes = bytes_after_patch();
    if (bytes <= kube::total_annotation_limit_bytes) return;
    note(*missing_.front().claim.rule, code::service_annotations_too_large,
         "the annotations would take " + std::to_string(bytes) + " bytes; Kubernetes allows 262144",
         "metadata.annotations", "nothing was added");
    missing_.clear();
  }

  void hand_out_missing() {
    for (const auto& m : missing_) {
      decision_.rules[m.claim.hit].would_patch = true;
      if (!m.claim.is_enforced()) note_missing(m, code::service_would_patch);
    }
    decision_.patch = take_patch(Patch::sent);
    decision_.would_patch = take_patch(Patch::held_back);
  }

  enum class Patch : bool { held_back, sent };

  std::vector<kube::PatchOp> take_patch(Patch which) {
    kube::Annotations added;
    std::vector<kube::PatchOp> updated;
    if (auto text = which == Patch::sent ? new_record() : std::nullopt) {
      if (service().annotations().contains(added_annotation))
        updated.push_back(kube::set_annotation(added_annotation, *std::move(text)));
      else
        added.emplace(added_annotation, *std::move(text));
    }
    for (auto& m : missing_) {
      if (m.claim.is_enforced() != (which == Patch::sent)) continue;
      auto value = which == Patch::sent ? std::move(m.value) : m.redacted_value();
      if (m.replaced)
        updated.push_back(kube::set_annotation(m.claim.annotation->key, std::move(value)));
      else
        added.emplace(m.claim.annotation->key, std::move(value));
    }
    auto patch = kube::add_missing(service().annotations(), std::move(added));
    std::ranges::move(updated, std::back_inserter(patch));
    return patch;
  }

  void report_missing() {
    for (const auto& m : missing_) {
      auto info = m.replaced ? code::service_different_value : code::service_missing_annotation;
      if (!m.replaced && m.claim.rule->required && !m.claim.only_keeps) info.effect = Effect::error;
      note_missing(m, info);
    }
  }

  // The value of the annotation after the patch is applied.
  [[nodiscard]] std::string_view effective(std::string_view key) const {
    for (const auto& m : missing_)
      if (m.claim.annotation->key == key && (!m.replaced || m.claim.is_enforced())) return m.value;
    return service().annotations().find(key).value_or("");
  }

  [[nodiscard]] const ServiceRule& rule_that_gives(std::string_view key) const {
    for (const auto& claim : wanted_.claims())
      if (claim.annotation->key == key) return *claim.rule;
    return *wanted_.hits().front();
  }

  // What nobody can read is not also called another value.
  [[nodiscard]] bool is_faulty(std::string_view key) const {
    return std::any_of(faults_.begin(), faults_.end(),
                       [&](const AnnotationFault& fault) { return fault.key == key; });
  }

  void report_faults() {
    for (auto& fault : faults_)
      note(rule_that_gives(fault.key), *fault.info, std::move(fault.message),
           annotation_path(fault.key), std::move(fault.hint));
  }

  void check_memberlist() {
    const auto port = effective(scraped_port_key);
    const auto scrape = effective(kube::scrape_annotation);
    if (scrape == "false") return;
    const bool all_ports = port.empty() && scrape == "true" && has_memberlist_port();
    if (port != memberlist_port && !all_ports) return;
    note(rule_that_gives(scraped_port_key), code::service_scrapes_memberlist,
         "port 7946 speaks memberlist, not HTTP: each scrape logs an error in Tempo and the "
         "target is down",
         annotation_path(port.empty() ? kube::scrape_annotation : scraped_port_key),
         "set prometheus.io/scrape: \"false\"; the pods serve their metrics on the HTTP port");
  }

  bool has_memberlist_port() {
    return std::ranges::any_of(wanted_.ports(), [](const kube::ServicePort& p) {
      return p.target_port.value_or(p.port) == memberlist_port_number;
    });
  }

  void note(const ServiceRule& rule, const FindingInfo& info, std::string message, std::string path,
            std::string hint, std::string missing = {}) {
    note(rule, info, std::move(message), std::move(path), Advice{std::move(hint)},
         std::move(missing));
  }

  void note(const ServiceRule& rule, const FindingInfo& info, std::string message, std::string path,
            Advice advice, std::string missing = {}) {
    Diagnostic what =
        diagnostic(info, {}, std::move(message), std::move(advice.hint), std::move(path));
    Finding finding{.rule = rule.name,
                    .mode = rule.mode,
                    .key = {},
                    .what = std::move(what),
                    .missing = std::move(missing),
                    .step = advice.step};
    collector_.add(std::move(finding), decision_);
  }

  const Review& review_;
  const Model& model_;
  kube::Phase phase_;
  const kube::AdmissionRequest& request_;
  Decision& decision_;
  FindingCollector collector_;
  std::vector<AnnotationFault> faults_;
  WantedAnnotations wanted_;
  std::vector<Missing> missing_;
  std::vector<const ServiceRule*> without_port_;  // rules whose port cannot be filled in
};

}  // namespace

void judge_service(const Review& review, Decision& decision) {
  const auto operation = review.request.operation;
  const bool is_write =
      operation == kube::Operation::create || operation == kube::Operation::update;
  if (is_write && review.request.object.present()) ServiceJudge(review, decision).judge();
}

}  // namespace tempo_admission::policy
