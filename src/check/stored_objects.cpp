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

std::string stored_file(std::string_view namespace_name, std::string_view kind,
                        std::string_view name) {
  return std::string(namespace_name) + '/' + lower_case(kind) + '/' + std::string(name);
}

kube::AdmissionRequest stored_request(const StoredKind& kind, const kube::Object& object) {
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

// Pods wait for a ConfigMap that does not exist yet, so its creation is no update.
std::map<std::string, std::chrono::sys_seconds> updates_of_keys(const kube::Object& config_map) {
  const auto created = parse_rfc3339(config_map.metadata()["creationTimestamp"].string_or_empty());
  std::map<std::string, std::chrono::sys_seconds> updates;
  for (const auto& [key, value] : config_map.data().entries())
    if (const auto time = kube::last_write_time_of(config_map, {"data", key});
        time && time > created)
      updates.emplace(key, *time);
  return updates;
}

// The engine relates texts by their directories, so those of a namespace get names in one.
std::string text_name(std::string file) {
  return file.replace(file.rfind('/'), 1, ":");
}

Place place_of_stored(const std::string& file) {
  return {text_name(file), 1, file.substr(0, file.find('/'))};
}

discovery::ExposedServices with_stored_files(discovery::ExposedServices exposed) {
  exposed.place.file = display_file_name(exposed.place.file);
  for (discovery::ServiceEndpoint& endpoint : exposed.endpoints) endpoint.place = exposed.place;
  for (discovery::AddressReference& own : exposed.addresses)
    own.place.file = display_file_name(own.place.file);
  return exposed;
}

void add_stored_addresses(const discovery::ExternalReferences& of_namespace,
                          discovery::ExternalReferences& all) {
  for (const discovery::AddressReference& reference : of_namespace.mentions)
    all.mentions.emplace_back(reference).place.file = display_file_name(reference.place.file);
}

// By its image or by a label. Annotations such as "prometheus.io/scrape" do not count.
bool may_be_prometheus(std::string_view json) {
  return json.find("prometheus\"") != json.npos || json.find("/prometheus:") != json.npos;
}

// A Prometheus and its Services are not kept or judged, but Tempo may write to them.
void add_write_targets(const NamedText& object, discovery::ExternalReferences& all) {
  const auto facts = look_at(object, {}, discovery::Chosen::by_name);
  if (!facts) return;
  std::ranges::copy_if(facts->references, std::back_inserter(all.mentions),
                       [](const discovery::AddressReference& one) {
                         return one.use >= discovery::AddressUse::service;
                       });
}

bool mounts_config_map(const discovery::Container& container) {
  return std::ranges::any_of(container.reader.mounts, [](const discovery::Mount& mount) {
    return mount.object.starts_with("ConfigMap/");
  });
}

// A file that a container reads may be in a Secret, or in no object.
NotJudgedObject unseen_file(const Gap& gap) {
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
  unseen.file = stored_file(namespace_name, unseen.kind, unseen.name);
  unseen.reason = "a scan does not read Secrets; give the file to `check`";
  return unseen;
}

// Nobody can open the manifest that was judged, so a place is a line of a ConfigMap's own file.
void place_in_object(ReportedFinding& found, const std::string& file) {
  const policy::Finding& finding = found.finding;
  if (found.in_file) found.excerpt = {};
  found.in_file = found.key_in_file = std::nullopt;
  found.edits_in_file.clear();
  for (auto& place : found.installations)
    place = display_file_name(place.substr(0, place.rfind(':')));
  found.file = finding.key.empty() ? file : file + '/' + finding.key;
  if (!finding.key.empty() && finding.what.position.known()) found.in_file = finding.what.position;
}

void place_in_object(CheckResult& result) {
  result.file = stored_file(result.namespace_name, result.kind, result.name);
  result.patch_edits.clear();
  if (const auto line = result.installation.rfind(':'); line != std::string::npos)
    result.installation.replace(0, line, display_file_name(result.installation.substr(0, line)));
  for_each_finding(result, [&](ReportedFinding& found) { place_in_object(found, result.file); });
}

}  // namespace

struct StoredObjects::IncomingObject {
  const StoredKind& kind;
  std::string_view json;
  kube::AdmissionRequest request;

  [[nodiscard]] std::string file() const {
    return stored_file(request.namespace_name, kind.kind, request.name);
  }

  [[nodiscard]] ObjectReference reference() const {
    return {.api_version = kind.api_version(),
            .uid = std::string(request.object.metadata()["uid"].string_or_empty()),
            .release = std::string(
                request.object.labels().find("app.kubernetes.io/instance").value_or(""))};
  }

  // In ASCII, because check_all() reads it as YAML, which has line ends that JSON does not have.
  [[nodiscard]] std::string manifest() const {
    auto object = nlohmann::json::parse(json, nullptr, false);
    if (!object.is_object()) return std::string(json);  // check_all() says what is wrong with it
    object["apiVersion"] = kind.api_version();
    object["kind"] = kind.kind;
    object.erase("status");
    if (object["metadata"].is_object()) object["metadata"].erase("managedFields");
    return object.dump(-1, ' ', true);
  }
};

Result<void> StoredObjects::add(const StoredKind& kind, std::string_view json) {
  const auto value = reader_.read({json});
  if (!value) return tl::unexpected(value.error());
  ++stored_.report.objects;
  const IncomingObject item{kind, json, stored_request(kind, kube::Object(*value))};
  if (kind.is_network_kind()) {
    if (namespaces_with_tokens_.contains(item.request.namespace_name))
      track(item, item.request.namespace_name);
    return {};
  }
  if (kind.kind != "ConfigMap" && may_be_prometheus(json))
    add_write_targets({item.file(), item.manifest()}, external_references_);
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

policy::Question StoredObjects::build_question(const IncomingObject& item) const {
  return {.request = item.request, .now = options_.now, .terms = options_.tempo};
}

void StoredObjects::add_workload(const IncomingObject& item) {
  for (const std::string& name : config_maps_mounted_with_tokens(item.request.object)) {
    track(item, item.request.namespace_name);
    mounted_objects_.insert(stored_file(item.request.namespace_name, "ConfigMap", name));
  }
  if (item.json.find("config.file") == item.json.npos) return;
  const auto facts = look_at({item.file(), item.manifest()}, {}, discovery::Chosen::by_search);
  if (!facts || facts->declared.containers.empty()) return;
  // Loki and Mimir have -config.file, too.
  if (!facts->declared.containers.front().is_clearly_tempo &&
      item.request.object.labels().find("app.kubernetes.io/name") != "tempo")
    return;
  const kube::Object pod(item.request.object.json()["spec"]["template"]);
  TrackedObject& kept = track(item, item.request.namespace_name);
  kept.pod_labels = labels_as_json(pod);
  kept.last_rollout = kube::last_write_time_of(item.request.object, {"spec", "template"});
  kept.is_rollout_complete = kube::is_rollout_complete(item.request.object);
  kept.has_chart_checksum = pod.annotations().contains(policy::chart_checksum_annotation);
  if (webhook_.checks_workloads && passes_selectors(item.request) &&
      mounts_config_map(facts->declared.containers.front()))
    kept.unguarded = check_unguarded_workload(policy_, build_question(item));
  for (const discovery::Container& container : facts->declared.containers)
    for (const discovery::Mount& mount : container.reader.mounts)
      mounted_objects_.insert(std::string(item.request.namespace_name) + '/' +
                              lower_case(mount.object));
}

void StoredObjects::add_confirmations(const IncomingObject& item) {
  CheckResult result;
  result.kind = item.kind.kind;
  result.namespace_name = item.request.namespace_name;
  result.name = item.request.name;
  for (Diagnostic& what :
       policy::find_invalid_confirmations(item.request.object, options_.now.value()))
    result.findings.push_back({{"scan", policy::Mode::audit, {}, std::move(what)}});
  if (result.findings.empty() || !stored_.references.emplace(item.file(), item.reference()).second)
    return;
  place_in_object(result);
  stored_.report.results.push_back(std::move(result));
}

void StoredObjects::add_config_map(const IncomingObject& item) {
  if (item.request.name == policy::confirmations_config_map) return add_confirmations(item);
  if (!mounted_objects_.contains(item.file()) &&
      judged_keys(policy_, build_question(item)).empty() && !is_token_gateway(item.request.object))
    return record_unjudged_config_map(item);
  const kube::Object& object = item.request.object;
  TrackedObject& kept = track(item, item.request.namespace_name);
  kept.updated = updates_of_keys(object);
  kept.has_team_limits = object.labels().find("app.kubernetes.io/component") == "tenant-limits";
  if (object.annotations().find(tempo::backend_annotation) == tempo::gateway_backend)
    namespaces_with_tokens_.emplace(item.request.namespace_name);
}

// Whatever its labels, a Service in front of Tempo's pods says which ports must be served.
void StoredObjects::add_service(const IncomingObject& item) {
  const kube::AdmissionRequest& request = item.request;
  auto decision = policy::decide(policy_, build_question(item));
  kube::LabelSelector pods;
  for (const auto& [key, value] : request.object.json()["spec"]["selector"])
    pods.requirements.push_back(
        {std::string(key), kube::SelectorOperator::in, {std::string(value.string_or_empty())}});
  const bool reaches_tempo =
      !pods.requirements.empty() &&
      selects_tracked_object(pods, &TrackedObject::pod_labels, request.namespace_name);
  auto leftovers = check_leftover_annotations(policy_, build_question(item));
  if (decision.rules.empty() && !reaches_tempo && !leftovers &&
      !is_recognized(policy_, request.object))
    return;
  TrackedObject& kept = track(item, request.namespace_name);
  kept.leftovers = std::move(leftovers);
  if (reaches_tempo && passes_selectors(request))
    kept.unlabelled = check_unlabelled_service(policy_, build_question(item), item.json);
  kept.json_with_managed_fields = item.json;
  kept.service_labels = labels_as_json(request.object);
  kept.different_values = filter_different_value_findings(decision.findings);
  kept.missing = merge_missing_annotation_findings(std::move(decision.findings), request,
                                                   options_.tempo.kubectl);
}

// A monitor is judged with each namespace in which it may select Tempo's Services or pods.
void StoredObjects::add_monitor(const IncomingObject& item) {
  const kube::JsonValue spec = item.request.object.json()["spec"];
  const kube::LabelSelector selector = kube::read_label_selector(spec["selector"]);
  const auto labels =
      item.kind.kind == "PodMonitor" ? &TrackedObject::pod_labels : &TrackedObject::service_labels;
  const auto keep_if_selecting = [&](std::string_view name) {
    if (selects_tracked_object(selector, labels, name)) track(item, name);
  };
  for (const NamespaceOrAll reached : selected_namespaces(item.request.object)) {
    if (reached)
      keep_if_selecting(*reached);
    else
      for (const auto& [name, objects] : namespaces_) keep_if_selecting(name);
  }
}

// The webhook needs nothing else to judge such a resource, so it is asked as for a new one.
void StoredObjects::add_operator_resource(const IncomingObject& item) {
  const kube::AdmissionRequest& request = item.request;
  if (stored_.references.contains(item.file())) return;
  policy::Decision decision = decide_on_resource_(policy_, build_question(item));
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
  for (policy::SuppressedFinding& one : decision.suppressed)
    result.suppressed.push_back({{std::move(one.finding)}, one.reason});
  result.suppressed_count = decision.suppressed_count;
  place_in_object(result);
  judge_next_edit(request, result);
  if (passes_selectors(request)) record_operator_files(result.namespace_name, item.manifest());
  stored_.references[result.file] = item.reference();
  stored_.report.results.push_back(std::move(result));
}

StoredObjects::TrackedObject& StoredObjects::track(const IncomingObject& item,
                                                   std::string_view namespace_name) {
  return namespaces_[std::string(namespace_name)][item.file()] = {
             item.manifest(), item.reference(), &item.kind, passes_selectors(item.request)};
}

bool StoredObjects::selects_tracked_object(const kube::LabelSelector& selector,
                                           std::string TrackedObject::* labels,
                                           std::string_view namespace_name) const {
  const auto objects = namespaces_.find(namespace_name);
  kube::JsonReader reader;
  const auto is_selected = [&](const ObjectsByFile::value_type& entry) {
    const std::string& json = entry.second.*labels;
    return !json.empty() && kube::matches(selector, kube::StringMap(*reader.read({json})));
  };
  return objects != namespaces_.end() && std::ranges::any_of(objects->second, is_selected);
}

// The object may be somebody else's and large, so it is checked alone and not kept.
void StoredObjects::record_unjudged_config_map(const IncomingObject& item) {
  const std::vector<policy::NotJudged> files = not_judged(policy_, build_question(item));
  if (files.empty()) return;
  for (const policy::NotJudged& file : files)
    if (const auto text = item.request.object.data().find(file.key);
        text && !tempo::recognize(*text).is_evident)
      possibly_foreign_files_.insert(item.file() + '/' + file.key);
  ObjectsByFile none;
  merge_check_run(check_all(policy_, options_, {{item.file(), item.manifest()}}), none);
}

void StoredObjects::merge_check_run(CheckRun run, ObjectsByFile& objects) {
  std::ranges::move(run.failures, std::back_inserter(stored_.failures));
  std::ranges::move(run.parts, std::back_inserter(stored_.parts));
  for (NotJudgedObject& object : run.report.not_judged) {
    object.file = stored_file(object.namespace_name, object.kind, object.name);
    not_judged_[object.file + '/' + object.key] = object;
  }
  for (UnselectedService& service : run.report.unselected) {
    service.file = stored_file(service.namespace_name, "Service", service.name);
    stored_.report.unselected.push_back(std::move(service));
  }
  for (CheckResult& result : run.report.results) {
    place_in_object(result);
    const TrackedObject& kept = objects[result.file];
    copy_different_value_hints(kept.different_values, result);
    if (kept.missing) {
      std::erase_if(result.findings, [](const ReportedFinding& found) {
        return is_about_missing_annotation(found.finding);
      });
      result.findings.push_back({.finding = *kept.missing, .in_file = {}, .excerpt = {}});
    }
    kube::JsonReader reader;
    if (const auto json =
            reader.read({kept.json_with_managed_fields.empty() ? kept.manifest
                                                               : kept.json_with_managed_fields});
        json && !options_.tempo.upgraded_from)
      judge_next_edit(stored_request(*kept.kind, kube::Object(*json)), result);
    auto& results = stored_.report.results;
    if (stored_.references.emplace(result.file, kept.reference).second) {
      results.push_back(std::move(result));
      continue;
    }
    CheckResult& earlier = *std::ranges::find(results, result.file, &CheckResult::file);
    std::ranges::move(result.findings, std::back_inserter(earlier.findings));
    if (earlier.blocked_edits.empty()) earlier.blocked_edits = std::move(result.blocked_edits);
    if (earlier.audited_edits.empty()) earlier.audited_edits = std::move(result.audited_edits);
  }
}

// It is an error of the workload, because there may be no ConfigMap to have it.
void StoredObjects::report_missing_file(const Gap& gap, ObjectsByFile& objects) {
  const NotJudgedObject at = unseen_file(gap);
  const auto source = gap.source.substr(0, gap.source.rfind('/'));  // "ConfigMap/NAME"
  const bool exists = objects.contains(at.namespace_name + '/' + lower_case(source));
  const auto why = source + (exists ? " has no key " + in_quotes(at.key) : " does not exist");
  report_on_object(gap.place,
                   diagnostic(code::scan_missing_file, {}, why + ": new pods need " + gap.path,
                              "create the file, or correct its path"),
                   objects);
}

void StoredObjects::report_on_object(const Place& place, Diagnostic what, ObjectsByFile& objects,
                                     std::vector<std::string> keys_to_remove) {
  const NotJudgedObject at = unseen_file({place, {}});
  auto& results = stored_.report.results;
  if (stored_.references.emplace(at.file, objects[at.file].reference).second) {
    CheckResult& workload = results.emplace_back();
    std::tie(workload.file, workload.kind, workload.namespace_name, workload.name) =
        std::tie(at.file, objects[at.file].kind->kind, at.namespace_name, at.name);
  }
  policy::FindingCollector(policy_.model(), options_.now)
      .add({{.rule = "scan",
             .mode = policy::Mode::audit,
             .what = std::move(what),
             .keys_to_remove = std::move(keys_to_remove)}},
           *std::ranges::find(results.rbegin(), results.rend(), at.file, &CheckResult::file));
}

// A scan reads no Secret. Tempo's charts label one as they label the workload that mounts it.
bool StoredObjects::is_guarded_secret(const NotJudgedObject& file,
                                      const TrackedObject& workload) const {
  kube::JsonReader reader;
  const kube::Object labelled(reader.read({workload.manifest}).value_or(kube::JsonValue()));
  kube::AdmissionRequest update = stored_request({"", "Secret", "secrets"}, labelled);
  update.name = file.name;
  update.operation = kube::Operation::update;
  return passes_selectors(update) && guards_secret(policy_, update, file.key);
}

void StoredObjects::report_gaps(const discovery::Installation& one, ObjectsByFile& objects) {
  for (const Gap& gap : one.gaps) {
    const NotJudgedObject unseen = unseen_file(gap);
    if (stored_.failures.empty() && !options_.tempo.upgraded_from &&
        is_missing_config_map_file(one, gap))
      report_missing_file(gap, objects);
    else
      not_judged_[unseen.file + '/' + unseen.key] = unseen;
    if (unseen.kind == "Secret" &&
        is_guarded_secret(unseen, objects[display_file_name(gap.place.file)]))
      guarded_secrets_.insert(unseen.file + '/' + unseen.key);
  }
}

void StoredObjects::report_deferred_findings(ObjectsByFile& objects) {
  for (const auto& [file, kept] : objects) {
    if (kept.leftovers)
      report_on_object(place_of_stored(file), kept.leftovers->what, objects,
                       kept.leftovers->keys_to_remove);
    if (kept.unguarded) report_on_object(place_of_stored(file), *kept.unguarded, objects);
    if (kept.unlabelled) stored_.report.unselected.emplace_back(*kept.unlabelled).file = file;
  }
}

void StoredObjects::list_installation(const discovery::Installation& tempo,
                                      const ObjectsByFile& objects) {
  const std::string file = display_file_name(tempo.place.file);
  const auto kept = objects.find(file);
  const std::string release = kept == objects.end() ? "" : kept->second.reference.release;
  stored_.report.installations.push_back({.place = {file, tempo.place.line},
                                          .tool = tempo.tool,
                                          .chart = tempo.chart,
                                          .tempo_version = tempo.tempo_version,
                                          .is_complete = tempo.gaps.empty(),
                                          .name = release.empty() ? tempo.name : release});
}

void StoredObjects::judge_namespace(ObjectsByFile& objects) {
  const std::size_t first_result = stored_.report.results.size();
  Manifests manifests;
  for (const auto& [file, kept] : objects) manifests.emplace(text_name(file), kept.manifest);
  const auto survey = survey_manifests(manifests);
  add_stored_addresses(survey.external_references, external_references_);
  std::vector<const discovery::Installation*> installations;
  for (const discovery::Installation& one : survey.installations) {
    if (one.release) continue;
    installations.push_back(&one);
    report_unread_retention(one, objects);
    exposed_services_.push_back(with_stored_files(one.exposed));
    if (options_.include_installation_parts) stored_.parts.push_back({one});
    list_installation(one, objects);
    report_gaps(one, objects);
  }
  std::vector<NamedText> texts = to_named_texts(std::move(manifests));
  CheckOptions options = options_;
  options.installations = installations;
  if (options.tempo.upgraded_from)
    return merge_check_run(plan_upgrade(policy_, options, texts), objects);
  options.include_installation_parts = true;
  CheckRun run = check_all(policy_, options, std::move(texts));
  auto parts = options_.include_installation_parts ? run.parts : std::exchange(run.parts, {});
  merge_check_run(std::move(run), objects);
  report_deferred_findings(objects);
  for (const discovery::Installation* one : installations) {
    report_sub_path_overrides(*one, objects);
    discount_outages_if_pods_ready(*one, objects);
    if (!cannot_restart(*one, first_result)) report_not_restarted(*one, objects);
    if (one->provisioning.is_used()) parts.push_back({*one});
  }
  ResolvedInstallations all = join_parts(policy_, options_.tempo, std::move(parts));
  if (stored_.failures.empty()) judge_provisioning(all, objects);
  std::ranges::move(all.tempos, std::back_inserter(stored_.tempos));
}

void StoredObjects::judge_provisioning(const ResolvedInstallations& all, ObjectsByFile& objects) {
  const bool knows_policies = !stored_.unlisted_kinds.contains("NetworkPolicy");
  for (InstallationFinding& found : check_provisioning(policy_, options_, all))
    if (knows_policies || found.what.code != code::manifest_no_network_policy.code)
      report_on_object(found.place, std::move(found.what), objects);
  const bool has_tempo =
      std::ranges::any_of(objects, [](const auto& one) { return !one.second.pod_labels.empty(); });
  for (const auto& [file, kept] : objects)
    if (kept.has_team_limits && !has_tempo)
      report_on_object(place_of_stored(file),
                       unread_limits_diagnostic(file.substr(file.rfind('/') + 1)), objects);
}

// Rings meet across namespaces, so this comes after all of them. A finding belongs to the object
// that has the address.
void StoredObjects::judge_neighbours() {
  std::map<std::string, CheckResult*> results;  // by file
  for (CheckResult& result : stored_.report.results) results.emplace(result.file, &result);
  const policy::FindingCollector collector(policy_.model(), options_.now);
  std::set<std::pair<std::string, std::string>> said;  // installations may share an object
  for (const discovery::Link& link :
       discovery::resolve_links(exposed_services_, external_references_)) {
    const auto result = results.find(link.reference.place.file);
    if (result == results.end()) continue;
    for (Diagnostic& what : find_link_mismatches(link))
      if (said.emplace(result->first, what.message).second)
        collector.add({.finding = {"scan", policy::Mode::audit, {}, std::move(what)}},
                      *result->second);
  }
}

StoredReport StoredObjects::judge(std::vector<std::string> failures) && {
  stored_.failures.insert(stored_.failures.begin(), failures.begin(), failures.end());
  for (auto& [name, objects] : namespaces_) judge_namespace(objects);
  for (InstallationFinding& found : check_shared_storage(policy_, options_, stored_.tempos))
    report_on_object(found.place, std::move(found.what), namespaces_[found.place.namespace_name]);
  judge_neighbours();
  for (const auto& [file, object] : not_judged_) stored_.report.not_judged.push_back(object);
  summarize_namespaces();
  summarize_policy_use();
  for (ResolvedInstallation& tempo : stored_.tempos)
    tempo.installation.place.file = display_file_name(tempo.installation.place.file);
  return std::move(stored_);
}

}  // namespace tempo_admission::check
