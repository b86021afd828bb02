#include "tempo_admission/check/stored_objects.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "check/judge/neighbours.hpp"
#include "check/judge/open_gateways.hpp"
#include "check/judge/provisioning.hpp"
#include "check/judge/shared_stores.hpp"
#include "check/scrape_targets.hpp"
#include "check/stored_locations.hpp"
#include "check/stored_services.hpp"
#include "check/unguarded_objects.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/check.hpp"
#include "tempo_admission/check/cluster_texts.hpp"
#include "tempo_admission/check/label_index.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/plan.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/links.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/managed_fields.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/workload_status.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/owner_confirmations.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/service_annotations.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/recognition.hpp"

namespace tempo_admission::check {
namespace {

kube::AdmissionRequest create_request_for(const StoredKind& kind, const kube::Object& object) {
  kube::AdmissionRequest request;
  request.kind = request.request_kind = {kind.group, kind.version, kind.kind};
  request.resource = kind.resource;
  request.resource_group = kind.group;
  request.name = object.name();
  request.namespace_name = object.namespace_name();
  request.operation = kube::Operation::create;
  request.object = object;
  return request;
}

std::string labels_as_json(const kube::Object& object) {
  auto labels = nlohmann::json::object();
  for (const auto& [key, value] : object.labels().entries())
    labels[std::string(key)] = value.string_or_empty();
  return labels.dump();
}

// Returns when each key was last updated. Keys that are unchanged since the ConfigMap was created
// are omitted: a pod waits for a ConfigMap that does not exist yet, so creation is not an update.
std::map<std::string, std::chrono::sys_seconds> key_update_times(const kube::Object& config_map) {
  const auto created = parse_rfc3339(config_map.metadata()["creationTimestamp"].string_or_empty());
  std::map<std::string, std::chrono::sys_seconds> updates;
  for (const auto& [key, value] : config_map.data().entries())
    if (const auto time = kube::last_write_time_of(config_map, {"data", key});
        time && time > created)
      updates.emplace(key, *time);
  return updates;
}

// Looks for Prometheus's image or label. Annotations such as "prometheus.io/scrape" do not match.
bool may_be_prometheus(std::string_view json) {
  return json.find("prometheus\"") != json.npos || json.find("/prometheus:") != json.npos;
}

// Records a Prometheus or its Service as a possible remote-write target, without checking it.
void record_remote_write_targets(const NamedText& object, discovery::ExternalReferences& target) {
  const auto facts = look_at(object, {}, discovery::Chosen::by_name);
  if (!facts) return;
  std::ranges::copy_if(facts->references, std::back_inserter(target.mentions),
                       [](const discovery::AddressReference& reference) {
                         return reference.use >= discovery::AddressUse::service;
                       });
}

bool mounts_config_map(const discovery::Container& container) {
  return std::ranges::any_of(container.reader.mounts, [](const discovery::Mount& mount) {
    return mount.object.starts_with("ConfigMap/");
  });
}

// Describes a file that a container reads but a scan cannot see, such as a file in a Secret.
NotJudgedObject describe_file_invisible_to_scan(const Gap& gap) {
  const std::string& namespace_name = gap.place.namespace_name;
  NotJudgedObject unseen{.file = display_file_name(gap.place.file),
                         .kind = "Container",
                         .namespace_name = namespace_name,
                         .name = gap.place.file.substr(gap.place.file.rfind(':') + 1),
                         .key = gap.source.substr(gap.source.rfind('/') + 1),
                         .reason = gap.source.empty() ? gap.reason
                                                      : "no ConfigMap is mounted with the file " +
                                                            in_quotes(gap.path)};
  if (!gap.source.starts_with("Secret/")) return unseen;
  const auto name = gap.source.substr(gap.source.find('/') + 1);
  unseen.kind = "Secret";
  unseen.name = name.substr(0, name.find('/'));
  unseen.file = object_path(namespace_name, unseen.kind, unseen.name);
  unseen.reason = "a scan does not read Secrets; give the file to `check`";
  return unseen;
}

}  // namespace

struct StoredObjects::IncomingObject {
  const StoredKind& kind;
  std::string_view json;
  kube::AdmissionRequest request;

  [[nodiscard]] std::string file() const {
    return object_path(request.namespace_name, kind.kind, request.name);
  }

  [[nodiscard]] ObjectReference reference() const {
    return {.api_version = kind.api_version(),
            .uid = std::string(request.object.metadata()["uid"].string_or_empty()),
            .release = std::string(
                request.object.labels().find("app.kubernetes.io/instance").value_or(""))};
  }

  // Returns the object as JSON with non-ASCII characters escaped. check_all() parses the result as
  // YAML, which treats some of those characters as line breaks.
  [[nodiscard]] std::string manifest() const {
    auto object = nlohmann::json::parse(json, nullptr, false);
    if (!object.is_object()) return std::string(json);  // check_all() reports the error
    object["apiVersion"] = kind.api_version();
    object["kind"] = kind.kind;
    object.erase("status");
    if (object["metadata"].is_object()) object["metadata"].erase("managedFields");
    return object.dump(-1, ' ', true);
  }
};

Result<void> StoredObjects::add(const StoredKind& kind, std::string_view json) {
  const Result<void> added = add_under_own_policy(kind, json);
  return added && replaced_ ? replaced_->add_under_own_policy(kind, json) : added;
}

Result<void> StoredObjects::add_under_own_policy(const StoredKind& kind, std::string_view json) {
  const auto value = reader_.read({json});
  if (!value) return tl::unexpected(value.error());
  ++stored_.report.objects;
  const IncomingObject item{kind, json, create_request_for(kind, kube::Object(*value))};
  if (kind.is_in_networking_api_group()) {
    if (namespaces_with_tokens_.contains(item.request.namespace_name))
      track(item, item.request.namespace_name);
    return {};
  }
  if (kind.kind != "ConfigMap" && may_be_prometheus(json))
    record_remote_write_targets({item.file(), item.manifest()}, external_references_);
  if (kind.kind == "ConfigMap")
    add_config_map(item);
  else if (kind.kind == "Service")
    add_service(item);
  else if (kind.kind.ends_with("Monitor"))
    add_monitor(item);
  else if (kind.is_operator_kind())
    add_operator_resource(item);
  else if (kind.kind != "Namespace")
    add_workload(item);
  else if (!matches(webhook_.namespaces, item.request.object.labels()))
    excluded_namespaces_.emplace(item.request.name);
  return {};
}

policy::Question StoredObjects::build_policy_input(const IncomingObject& item) const {
  return {.request = item.request, .now = options_.now, .terms = options_.tempo};
}

void StoredObjects::add_workload(const IncomingObject& item) {
  for (const std::string& name : config_maps_of_workload_with_token_secret(item.request.object)) {
    track(item, item.request.namespace_name);
    mounted_objects_.insert(object_path(item.request.namespace_name, "ConfigMap", name));
  }
  if (item.json.find("config.file") == item.json.npos) return;
  const auto facts = look_at({item.file(), item.manifest()}, {}, discovery::Chosen::by_search);
  if (!facts || facts->declared.containers.empty()) return;
  // Loki and Mimir have -config.file, too.
  if (!facts->declared.containers.front().is_clearly_tempo &&
      item.request.object.labels().find("app.kubernetes.io/name") != "tempo")
    return;
  const kube::Object pod(item.request.object.json()["spec"]["template"]);
  TrackedObject& tracked = track(item, item.request.namespace_name);
  tracked.is_workload = true;
  record_release_if_unchecked(item.request.object);
  pod_labels_.add(item.request.namespace_name, item.file(), labels_as_json(pod));
  tracked.last_rollout = kube::last_write_time_of(item.request.object, {"spec", "template"});
  tracked.is_rollout_complete = kube::is_rollout_complete(item.request.object);
  tracked.has_chart_checksum = pod.annotations().contains(policy::chart_checksum_annotation);
  if (webhook_.checks_workloads && matches_webhook_selectors(item.request) &&
      mounts_config_map(facts->declared.containers.front()))
    tracked.unguarded = check_workload_skipped_for_missing_label(policy_, build_policy_input(item));
  for (const discovery::Container& container : facts->declared.containers)
    for (const discovery::Mount& mount : container.reader.mounts)
      mounted_objects_.insert(std::string(item.request.namespace_name) + '/' +
                              lower_case(mount.object));
}

void StoredObjects::check_confirmations_config_map(const IncomingObject& item) {
  CheckResult result;
  result.kind = item.kind.kind;
  result.namespace_name = item.request.namespace_name;
  result.name = item.request.name;
  for (Diagnostic& diagnostic :
       policy::find_invalid_confirmations(item.request.object, options_.now.value()))
    result.findings.push_back({{"scan", policy::Mode::audit, {}, std::move(diagnostic)}});
  if (result.findings.empty() || !stored_.references.emplace(item.file(), item.reference()).second)
    return;
  convert_locations_to_object_paths(result);
  stored_.report.results.push_back(std::move(result));
}

void StoredObjects::add_config_map(const IncomingObject& item) {
  if (item.request.name == policy::confirmations_config_map)
    return check_confirmations_config_map(item);
  if (!mounted_objects_.contains(item.file()) &&
      judged_keys(policy_, build_policy_input(item)).empty() &&
      !is_token_gateway(item.request.object))
    return record_config_map_without_rule(item);
  const kube::Object& object = item.request.object;
  TrackedObject& tracked = track(item, item.request.namespace_name);
  tracked.key_update_times = key_update_times(object);
  if (is_recognized_as_tempo_object(policy_, object)) record_release_if_unchecked(object);
  tracked.has_team_limits = object.labels().find("app.kubernetes.io/component") == "tenant-limits";
  if (object.annotations().find(tempo::backend_annotation) == tempo::gateway_backend)
    namespaces_with_tokens_.emplace(item.request.namespace_name);
}

// Tracks a Service that belongs to Tempo. This includes one without Tempo's labels that selects
// Tempo's pods, because it shows which ports are in use.
void StoredObjects::add_service(const IncomingObject& item) {
  const kube::AdmissionRequest& request = item.request;
  auto decision = policy::decide(policy_, build_policy_input(item));
  kube::LabelSelector selector;
  for (const auto& [key, value] : request.object.json()["spec"]["selector"])
    selector.requirements.push_back(
        {std::string(key), kube::SelectorOperator::in, {std::string(value.string_or_empty())}});
  const bool reaches_tempo =
      !selector.requirements.empty() && pod_labels_.has_match(selector, request.namespace_name);
  auto leftovers = check_leftover_annotations(policy_, build_policy_input(item));
  if (decision.rules.empty() && !reaches_tempo && !leftovers &&
      !is_recognized_as_tempo_object(policy_, request.object))
    return;
  TrackedObject& tracked = track(item, request.namespace_name);
  tracked.leftovers = std::move(leftovers);
  if (reaches_tempo && matches_webhook_selectors(request))
    tracked.unlabelled = check_unlabelled_service(policy_, build_policy_input(item), item.json);
  tracked.original_json = item.json;
  service_labels_.add(request.namespace_name, item.file(), labels_as_json(request.object));
  tracked.different_values = select_annotation_mismatch_findings(decision.findings);
  tracked.unannotated = merge_missing_annotation_findings(std::move(decision.findings), request,
                                                          options_.tempo.kubectl);
}

// Tracks the monitor in each namespace in which it selects Tempo's Services or pods.
void StoredObjects::add_monitor(const IncomingObject& item) {
  const kube::JsonValue spec = item.request.object.json()["spec"];
  const kube::LabelSelector selector = kube::read_label_selector(spec["selector"]);
  LabelIndex& labels = item.kind.kind == "PodMonitor" ? pod_labels_ : service_labels_;
  const auto track_if_selecting = [&](std::string_view name) {
    if (labels.has_match(selector, name)) track(item, name);
  };
  for (const NamespaceOrAll selected : selected_namespaces(item.request.object)) {
    if (selected)
      track_if_selecting(*selected);
    else
      for (const auto& [name, objects] : namespaces_) track_if_selecting(name);
  }
}

// Checks a TempoStack or TempoMonolithic as if it were being created. That needs no other objects,
// so it is done right away.
void StoredObjects::add_operator_resource(const IncomingObject& item) {
  const kube::AdmissionRequest& request = item.request;
  if (stored_.references.contains(item.file())) return;
  policy::Decision decision = decide_on_resource_(policy_, build_policy_input(item));
  CheckResult result;
  result.kind = item.kind.kind;
  result.namespace_name = request.namespace_name;
  result.name = request.name;
  if (decision.rules.empty()) {
    not_judged_[item.file()] = {
        .file = item.file(),
        .kind = result.kind,
        .namespace_name = result.namespace_name,
        .name = result.name,
        .key = {},
        .reason = "the policy exempts this namespace, or its mode for the operator is off"};
    return;
  }
  for (policy::Finding& finding : decision.findings)
    result.findings.push_back({std::move(finding)});
  for (policy::SuppressedFinding& suppressed : decision.suppressed)
    result.suppressed.push_back({{std::move(suppressed.finding)}, suppressed.reason});
  result.suppressed_count = decision.suppressed_count;
  convert_locations_to_object_paths(result);
  predict_verdict_on_next_edit(request, result);
  if (matches_webhook_selectors(request))
    record_files_generated_by_operator(result.namespace_name, item.manifest());
  stored_.references[result.file] = item.reference();
  stored_.report.results.push_back(std::move(result));
}

StoredObjects::TrackedObject& StoredObjects::track(const IncomingObject& item,
                                                   std::string_view namespace_name) {
  return namespaces_[std::string(namespace_name)][item.file()] = {
             item.manifest(), item.reference(), &item.kind,
             matches_webhook_selectors(item.request)};
}

// Lists the files that look like Tempo's in a ConfigMap that no rule selects. The ConfigMap may be
// large and unrelated to Tempo, so it is examined now and not kept in memory.
void StoredObjects::record_config_map_without_rule(const IncomingObject& item) {
  const std::vector<policy::NotJudged> files = not_judged(policy_, build_policy_input(item));
  if (files.empty()) return;
  for (const policy::NotJudged& file : files)
    if (const auto text = item.request.object.data().find(file.key);
        text && !tempo::recognize(*text).is_evident)
      possibly_foreign_files_.insert(item.file() + '/' + file.key);
  ObjectsByFile no_objects;
  merge_run_into_scan_results(check_all(policy_, options_, {{item.file(), item.manifest()}}),
                              no_objects);
}

void StoredObjects::merge_run_into_scan_results(CheckRun run, ObjectsByFile& objects) {
  std::ranges::move(run.failures, std::back_inserter(stored_.failures));
  std::ranges::move(run.parts, std::back_inserter(stored_.parts));
  for (NotJudgedObject& object : run.report.not_judged) {
    object.file = object_path(object.namespace_name, object.kind, object.name);
    not_judged_[object.file + '/' + object.key] = object;
  }
  for (UnselectedService& service : run.report.unselected) {
    service.file = object_path(service.namespace_name, "Service", service.name);
    stored_.report.unselected.push_back(std::move(service));
  }
  for (CheckResult& result : run.report.results) {
    convert_locations_to_object_paths(result);
    const TrackedObject& tracked = objects[result.file];
    copy_annotation_mismatch_hints(tracked.different_values, result);
    if (tracked.unannotated) {
      std::erase_if(result.findings, [](const ReportedFinding& reported) {
        return is_about_missing_annotation(reported.finding);
      });
      result.findings.push_back({.finding = *tracked.unannotated, .in_file = {}, .excerpt = {}});
    }
    kube::JsonReader reader;
    if (const auto json =
            reader.read({tracked.original_json.empty() ? tracked.manifest : tracked.original_json});
        json && !options_.tempo.upgraded_from)
      predict_verdict_on_next_edit(create_request_for(*tracked.kind, kube::Object(*json)), result);
    auto& results = stored_.report.results;
    if (stored_.references.emplace(result.file, tracked.reference).second) {
      results.push_back(std::move(result));
      continue;
    }
    CheckResult& earlier = *std::ranges::find(results, result.file, &CheckResult::file);
    std::ranges::move(result.findings, std::back_inserter(earlier.findings));
    if (earlier.blocked_edits.empty()) earlier.blocked_edits = std::move(result.blocked_edits);
    if (earlier.audited_edits.empty()) earlier.audited_edits = std::move(result.audited_edits);
  }
}

// Reports a file that Tempo's pods need but their ConfigMap does not provide. The error is attached
// to the workload, because the ConfigMap may not exist.
void StoredObjects::report_missing_file(const Gap& gap, ObjectsByFile& objects) {
  const NotJudgedObject unseen = describe_file_invisible_to_scan(gap);
  const auto source = gap.source.substr(0, gap.source.rfind('/'));  // "ConfigMap/NAME"
  const bool exists = objects.contains(unseen.namespace_name + '/' + lower_case(source));
  const auto cause = source + (exists ? " has no key " + in_quotes(unseen.key) : " does not exist");
  add_finding_to_object(
      gap.place,
      diagnostic(code::scan_missing_file, {}, cause + ": new pods need " + gap.path,
                 "create the file, or correct its path"),
      objects);
}

void StoredObjects::add_finding_to_object(const Place& place, Diagnostic problem,
                                          ObjectsByFile& objects,
                                          std::vector<std::string> keys_to_remove) {
  const NotJudgedObject owner = describe_file_invisible_to_scan({place, {}});
  auto& results = stored_.report.results;
  if (stored_.references.emplace(owner.file, objects[owner.file].reference).second) {
    CheckResult& workload = results.emplace_back();
    std::tie(workload.file, workload.kind, workload.namespace_name, workload.name) =
        std::tie(owner.file, objects[owner.file].kind->kind, owner.namespace_name, owner.name);
  }
  policy::FindingCollector(policy_.model(), options_.now)
      .add({{.rule = "scan",
             .mode = policy::Mode::audit,
             .what = std::move(problem),
             .annotation = {.keys_to_remove = std::move(keys_to_remove)}}},
           *std::ranges::find(results.rbegin(), results.rend(), owner.file, &CheckResult::file));
}

// Returns true if the webhook checks the Secret that holds `file`. A scan cannot read Secrets, so
// this assumes that the Secret has the workload's labels, as it does in Tempo's charts.
bool StoredObjects::is_secret_checked_by_webhook(const NotJudgedObject& file,
                                                 const TrackedObject& workload) const {
  kube::JsonReader reader;
  const kube::Object labelled(reader.read({workload.manifest}).value_or(kube::JsonValue()));
  kube::AdmissionRequest update = create_request_for({"", "Secret", "secrets"}, labelled);
  update.name = file.name;
  update.operation = kube::Operation::update;
  return matches_webhook_selectors(update) && guards_secret(policy_, update, file.key);
}

void StoredObjects::report_missing_and_unreadable_files(const discovery::Installation& tempo,
                                                        ObjectsByFile& objects) {
  for (const Gap& gap : tempo.gaps) {
    const NotJudgedObject unseen = describe_file_invisible_to_scan(gap);
    if (stored_.failures.empty() && !options_.tempo.upgraded_from &&
        is_missing_config_map_file(tempo, gap))
      report_missing_file(gap, objects);
    else
      not_judged_[unseen.file + '/' + unseen.key] = unseen;
    if (unseen.kind == "Secret" &&
        is_secret_checked_by_webhook(unseen, objects[display_file_name(gap.place.file)]))
      guarded_secrets_.insert(unseen.file + '/' + unseen.key);
  }
}

void StoredObjects::report_leftover_annotations_and_missing_labels(ObjectsByFile& objects) {
  for (const auto& [file, tracked] : objects) {
    if (tracked.leftovers)
      add_finding_to_object(location_of_stored_object(file), tracked.leftovers->what, objects,
                            tracked.leftovers->annotation.keys_to_remove);
    if (tracked.unguarded)
      add_finding_to_object(location_of_stored_object(file), *tracked.unguarded, objects);
    if (tracked.unlabelled) stored_.report.unselected.emplace_back(*tracked.unlabelled).file = file;
  }
}

void StoredObjects::add_to_installation_list(const discovery::Installation& tempo,
                                             const ObjectsByFile& objects) {
  const std::string file = display_file_name(tempo.place.file);
  const auto tracked = objects.find(file);
  const std::string release = tracked == objects.end() ? "" : tracked->second.reference.release;
  stored_.report.installations.push_back({.place = {file, tempo.place.line},
                                          .tool = tempo.tool,
                                          .chart = tempo.chart,
                                          .tempo_version = tempo.tempo_version,
                                          .is_complete = tempo.gaps.empty(),
                                          .name = release.empty() ? tempo.name : release});
}

void StoredObjects::check_namespace_objects(ObjectsByFile& objects) {
  const std::size_t first_result = stored_.report.results.size();
  Manifests manifests;
  for (const auto& [file, object] : objects)
    manifests.emplace(to_pseudo_file_name(file), object.manifest);
  const auto survey = discover_installations_in_manifests(manifests);
  copy_address_references(survey.external_references, external_references_);
  std::vector<const discovery::Installation*> installations;
  for (const discovery::Installation& tempo : survey.installations) {
    if (tempo.release) continue;
    installations.push_back(&tempo);
    report_retention_ignored_by_tempo_2(tempo, objects);
    exposed_services_.push_back(with_display_file_names(tempo.exposed));
    if (options_.include_installation_parts) stored_.parts.push_back({tempo});
    add_to_installation_list(tempo, objects);
    report_missing_and_unreadable_files(tempo, objects);
  }
  std::vector<NamedText> texts = to_named_texts(std::move(manifests));
  CheckOptions options = options_;
  options.installations = installations;
  if (options.tempo.upgraded_from)
    return merge_run_into_scan_results(plan_upgrade(policy_, options, texts), objects);
  options.include_installation_parts = true;
  CheckRun run = check_texts(std::move(options), std::move(texts));
  auto parts = options_.include_installation_parts ? run.parts : std::exchange(run.parts, {});
  merge_run_into_scan_results(std::move(run), objects);
  report_leftover_annotations_and_missing_labels(objects);
  for (const discovery::Installation* tempo : installations) {
    report_overrides_mounted_with_sub_path(*tempo, objects);
    mark_outages_uncertain_if_pods_ready(*tempo, objects);
    if (!cannot_restart(*tempo, first_result)) report_workloads_needing_restart(*tempo, objects);
    if (tempo->provisioning.is_used()) parts.push_back({*tempo});
  }
  ResolvedInstallations resolved =
      merge_partial_installations(policy_, options_.tempo, std::move(parts));
  if (stored_.failures.empty()) check_tenant_provisioning(resolved, objects);
  std::ranges::move(resolved.tempos, std::back_inserter(stored_.tempos));
}

void StoredObjects::check_tenant_provisioning(const ResolvedInstallations& installations,
                                              ObjectsByFile& objects) {
  const bool knows_policies = !stored_.unlisted_kinds.contains("NetworkPolicy");
  for (InstallationFinding& finding : check_provisioning(policy_, options_, installations))
    if (knows_policies || finding.what.code != code::manifest_no_network_policy.code)
      add_finding_to_object(finding.place, std::move(finding.what), objects);
  const bool has_tempo =
      std::ranges::any_of(objects, [](const auto& entry) { return entry.second.is_workload; });
  for (const auto& [file, tracked] : objects)
    if (tracked.has_team_limits && !has_tempo)
      add_finding_to_object(
          location_of_stored_object(file),
          unused_overrides_config_map_diagnostic(file.substr(file.rfind('/') + 1)), objects);
}

// Must run after all namespaces are checked, because memberlist rings can merge across namespaces.
void StoredObjects::check_network_links() {
  std::map<std::string, CheckResult*> results;  // by file
  for (CheckResult& result : stored_.report.results) results.emplace(result.file, &result);
  const policy::FindingCollector collector(policy_.model(), options_.now);
  std::set<std::pair<std::string, std::string>> seen;  // installations may share an object
  for (const discovery::Link& link :
       discovery::resolve_links(exposed_services_, external_references_)) {
    const auto result = results.find(link.reference.place.file);
    if (result == results.end()) continue;
    for (Diagnostic& diagnostic : find_link_mismatches(link))
      if (seen.emplace(result->first, diagnostic.message).second)
        collector.add({.finding = {"scan", policy::Mode::audit, {}, std::move(diagnostic)}},
                      *result->second);
  }
}

void StoredObjects::check_added_objects() {
  for (auto& [name, objects] : namespaces_) check_namespace_objects(objects);
  for (InstallationFinding& finding : find_storage_conflicts(policy_, options_, stored_.tempos))
    add_finding_to_object(finding.place, std::move(finding.what),
                          namespaces_[finding.place.namespace_name]);
  check_network_links();
  for (const auto& [file, object] : not_judged_) stored_.report.not_judged.push_back(object);
  summarize_namespaces();
}

ScanResults StoredObjects::judge(std::vector<std::string> failures) && {
  stored_.failures.insert(stored_.failures.begin(), failures.begin(), failures.end());
  check_added_objects();
  if (replaced_ && stored_.failures.empty()) {
    replaced_->check_added_objects();
    if (ScanResults& before = replaced_->stored_; before.failures.empty())
      stored_.replaced_outcome = std::move(before.outcome);
  }
  summarize_policy_use();
  for (ResolvedInstallation& tempo : stored_.tempos)
    tempo.installation.place.file = display_file_name(tempo.installation.place.file);
  return std::move(stored_);
}

}  // namespace tempo_admission::check
