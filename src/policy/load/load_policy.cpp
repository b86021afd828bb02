#include "tempo_admission/policy/load_policy.hpp"

#include <algorithm>
#include <deque>
#include <set>

#include "policy/load/chart_values.hpp"
#include "policy/load/extends.hpp"
#include "policy/load/known_annotations_of_rules.hpp"
#include "policy/load/limit_conflicts.hpp"
#include "policy/load/moved_limits.hpp"
#include "policy/load/name_globs.hpp"
#include "policy/load/rollout_rules.hpp"
#include "policy/load/rule_readers.hpp"
#include "policy/load/weakened_preset.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/fnv.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::string_view api_version = "tempo-admission.io/v1alpha1";
constexpr yaml::Limits file_limits = {
    .max_bytes = 1U << 20, .max_nodes = 100'000, .max_depth = 100};
constexpr std::size_t max_rules = 1000;
constexpr std::size_t max_charts = 20;  // their names are part of a match condition
constexpr std::int64_t max_replicas = 1000;

void expect(const Section& file, std::string_view key, std::string_view wanted) {
  const auto location = file.require(key);
  if (!location) return;
  const auto value = read_string(*location);
  if (value && *value != wanted)
    location->bad_value("must be '" + std::string(wanted) + "', not '" + *value + "'");
}

void read_versions(const Location& location, TempoSettings& tempo) {
  for (const auto& item : read_list(location)) {
    const auto version = read_version(item);
    if (!version) continue;
    tempo.versions.push_back(version->version);
    if (is_later(version->fit))
      tempo.later_fits[version->version] =
          std::max(tempo.later_fits[version->version], version->fit);
    tempo.releases.push_back(tempo::release_of(item.node.text()));
  }
  std::ranges::sort(tempo.versions);
  tempo.versions.erase(std::ranges::unique(tempo.versions).begin(), tempo.versions.end());
  if (location.is_empty_list()) location.bad_value("must name at least one version");
}

std::vector<Neighbours> read_neighbours(const Location& location) {
  std::vector<Neighbours> all;
  for (const auto& item : read_list(location)) {
    const Section pair(item, {"config", "overrides"});
    const auto name_at = [&](std::string_view key) {
      const Location* name = pair.require(key);
      return name == nullptr ? "" : read_string(*name).value_or("");
    };
    all.push_back({.config = name_at("config"), .overrides = name_at("overrides")});
  }
  return all;
}

TempoSettings read_tempo(const Location& location) {
  const Section section(location,
                        {"version", "versions", "defaultVersion", "replicationFactor", "expandEnv",
                         "legacyOverrides", "neighbours", "releases", "forwarders", "extensions"});
  TempoSettings tempo;
  if (const auto p = section.find("version"); p && p->node.text() != "auto")
    tempo.from_policy = read_version(*p);
  section.read("defaultVersion", tempo.fallback, read_version);
  if (const auto p = section.find("versions")) read_versions(*p, tempo);
  section.read("replicationFactor", tempo.replication_factor, read_integer, 1, max_replicas);
  if (const auto p = section.find("expandEnv"))
    tempo.expand_env =
        p->node.text() == "auto" ? std::nullopt : read_bool_as(*p, "true, false or auto");
  section.read("legacyOverrides", tempo.legacy_overrides, read_bool);
  section.read("neighbours", tempo.neighbours, read_neighbours);
  section.read("releases", tempo.helm_releases, read_name_globs, NameOf::object);
  section.read("forwarders", tempo.forwarders, read_strings);
  section.read("extensions", tempo.extensions, read_strings);
  return tempo;
}

void read_exempt(const Location& location, Exemptions& exempt) {
  const Section section(location, {"namespaces", "users"});
  section.read("namespaces", exempt.namespaces, read_name_globs, NameOf::namespace_name);
  section.read("users", exempt.users, read_users);
}

// The limits have an upper bound: without one, a single file could use all memory.
void read_text_limits(const Location& location, Model& model) {
  const Section section(location, {"bytes", "nodes", "depth", "steps"});
  section.read("bytes", model.text_limits.max_bytes, read_integer, 1, 64 << 20);
  section.read("nodes", model.text_limits.max_nodes, read_integer, 1, 4'000'000);
  section.read("depth", model.text_limits.max_depth, read_integer, 1, 10'000);
  section.read("steps", model.text_steps, read_integer, 1, 1'000'000'000);
}

std::string chart_name_fault(std::string_view name) {
  if (name.size() <= 63 && has_dns_label_form(name)) return {};
  return "must be the name of a chart without a version, such as tempo-distributed";
}

// Applies to the rules that the model has.
void read_recognize(const Location& location, Model& model) {
  const Section section(location, {"charts", "unlabelled"});
  section.read("unlabelled", model.recognizes_unlabelled, read_bool);
  const auto names = section.find("charts");
  if (!names) return;
  std::vector<kube::ChartRange> charts;
  for (auto& name : read_checked_strings(*names, chart_name_fault))
    charts.push_back({.chart = std::move(name), .bounds = {}});
  if (charts.size() > max_charts) {
    names->bad_value("must have at most " + std::to_string(max_charts) + " charts");
    return;
  }
  const auto give_charts = [&](auto& rule) {
    if (rule.filter.asks_for_tempo) rule.filter.tempo_charts = charts;
  };
  std::ranges::for_each(model.services, give_charts);
  std::ranges::for_each(model.texts, give_charts);
}

bool has_key(const Location& mapping, std::string_view key) {
  for (std::size_t i = 0; i < mapping.node.size(); ++i)
    if (mapping.node.entry(i).key.text() == key) return true;
  return false;
}

// Whoever may write ownerReferences can have the garbage collector delete an object.
void warn_of_exempt_garbage_collector(const Section& file, const Model& model) {
  constexpr std::string_view collector =
      "system:serviceaccount:kube-system:generic-garbage-collector";
  const auto has_group = [&](std::string_view group) {
    return matches_any(model.exempt.users.groups, group);
  };
  const Words groups{"system:authenticated", "system:serviceaccounts",
                     "system:serviceaccounts:kube-system"};
  const bool is_at_risk =
      std::any_of(model.texts.begin(), model.texts.end(), judges_deletion) &&
      (matches_any(model.exempt.users.names, collector) || std::ranges::any_of(groups, has_group));
  if (const auto location = file.find("exempt"); location && is_at_risk)
    location->warning(code::policy_bad_value,
                      "the garbage collector is exempt: an ownerReference gets around "
                      "deleteProtection and allowedChangers");
}

// A retention comes from both of Tempo's files, and only those that a rule selects are read.
void warn_of_unread_retention(const Section& file, const Model& model) {
  if (model.retention.empty()) return;
  for (const auto& [format, section] :
       {std::pair(TextFormat::overrides, "tenants"), std::pair(TextFormat::config, "configs")})
    if (std::ranges::count(model.texts, format, &TextRule::format) == 0)
      file.find("retention")
          ->warning(code::policy_limit_lapses,
                    std::string("'retention' is not checked in all of Tempo's files, because there "
                                "is no rule under ") +
                        section,
                    "add one, or write extends: default");
}

// The default policy says why files are checked, which is not why a demand of the user's refuses.
// Its reasons come with `extends`, and with every copy of `policy default`.
bool is_default_reason(const std::string& reason) {
  static const auto reasons = [] {
    const auto document = yaml::read(preset("default").value_or("")).value();
    const PolicyTree policy = tree_of(document.root(), PolicyTree::From::preset);
    std::set<std::string> all;
    for (const char* section : {"tenants", "configs"})
      for (const PolicyTree& rule : policy.find(section)->children)
        all.emplace(rule.text_of("reason"));
    return all;
  }();
  return reasons.contains(reason);
}

// A mode that only repeats the file's is left out, so that a copy follows the file's next mode.
void keep_written_demands(const Location& location, Mode mode_of_file, TextRule& rule) {
  if (!rule.filter.asks_for_tempo) return;
  auto written = std::make_shared<WrittenDemands>();
  const PolicyTree tree = tree_of(location.node, PolicyTree::From::file);
  for (const PolicyTree& entry : tree.children) {
    const std::string_view key = entry.name();
    if (is_one_of(key, {"name", "selector", "namespaces", "names", "chart", "skipWhenLabel", "key",
                        "keys", "secrets"}) ||
        (key == "reason" && rule.reason.empty()) ||
        (key == "mode" && entry.value.text() == to_string(mode_of_file)))
      continue;
    if (key == "limits")
      std::ranges::transform(entry.children, std::back_inserter(written->limits), flow_text);
    else
      written->settings.push_back(flow_text(entry));
  }
  rule.written = std::move(written);
}

Diagnostics in_file_order(Diagnostics all, const Diagnostics& more = {}) {
  all.insert(all.end(), more.begin(), more.end());
  std::ranges::stable_sort(all, {}, &Diagnostic::position);
  return all;
}

class Loader {
 public:
  Loader(const yaml::Node& root, const LoadOptions& options)
      : options_(options),
        file_({root, "", &report_}, Words(policy_keys.begin(), policy_keys.end())) {}

  Result<LoadedPolicy, Diagnostics> load() {
    expect(file_, "apiVersion", api_version);
    expect(file_, "kind", "Policy");
    // Merging has removed the key, unless the file has it twice.
    if (const auto again = file_.find("extends"))
      again->error(code::policy_duplicate_key, "duplicate key 'extends'");
    inherited_.ceiling = options_.ceiling.value_or(Mode::enforce);
    file_.read("mode", inherited_.mode, read_mode);
    read_settings();
    read_services();
    read_texts("tenants", read_tenant_rule);
    read_texts("configs", read_config_rule);
    read_what_keeps_traces();
    if (const auto p = file_.find("recognize")) read_recognize(*p, *model_);
    read_rollout_rules(file_, inherited_, *model_);
    std::vector<NamespaceMode> entries;
    file_.read("namespaceModes", entries, read_namespace_modes, strictest_mode(Policy(model_)),
               model_->exempt.namespaces);
    report_.drop_explained(report_.errors);
    if (!report_.errors.empty()) return tl::unexpected(in_file_order(report_.errors));
    warn_of_what_cannot_apply();
    for (std::size_t i = 0; i < model_->texts.size(); ++i) {
      keep_written_demands(text_locations_[i], inherited_.mode, model_->texts[i]);
      follow_moved_fields(model_->tempo, text_locations_[i], model_->texts[i]);
    }
    if (options_.judges_all_config_maps)  // whatever their labels, names and namespaces are
      for (auto& rule : model_->texts) rule.filter = {.operations = rule.filter.operations};
    warn_of_unread_retention(file_, *model_);
    warn_of_conflicts(*model_, service_locations_);
    warn_of_exempt_garbage_collector(file_, *model_);
    set_namespace_modes(std::move(entries), *model_);
    return LoadedPolicy{.policy = Policy(model_),
                        .warnings = report_.warnings,
                        .exempt_namespaces = model_->exempt.namespaces};
  }

 private:
  void warn_of_what_cannot_apply() {
    for (std::size_t i = 0; i < model_->services.size(); ++i) {
      warn_if_idle(*model_, model_->services[i], service_locations_[i]);
      warn_of_known_annotations(*model_, model_->services[i].annotations, service_locations_[i]);
    }
    if (const Location* common = file_.find("commonAnnotations"))
      warn_of_known_annotations(*model_, model_->common_annotations, *common);
    for (std::size_t i = 0; i < model_->texts.size(); ++i)
      warn_if_idle(*model_, model_->texts[i], text_locations_[i]);
    const Location* retention = file_.find("retention");
    warn_of_limit_conflicts(*model_, text_locations_,
                            retention ? read_list(*retention) : std::vector<Location>());
  }

  void read_settings() {
    file_.read("tempo", model_->tempo, read_tempo);
    model_->tempo.from_flag = options_.tempo_version;
    auto& exempt = model_->exempt.namespaces = {"kube-system"};
    if (const auto p = file_.find("exempt")) read_exempt(*p, model_->exempt);
    exempt.insert(exempt.end(), options_.exempt_namespaces.begin(),
                  options_.exempt_namespaces.end());
    if (const auto p = file_.find("textLimits")) read_text_limits(*p, *model_);
    file_.read("severity", model_->severities, read_severities);
    file_.read("suppressions", model_->suppressions, read_suppressions);
    file_.read("commonAnnotations", model_->common_annotations, read_annotations, options_);
  }

  // A policy that only audits stays silent, and one rule that only warns lets no loss through.
  void read_what_keeps_traces() {
    Mode& mode = model_->loss_mode = inherited_.mode;
    for (const TextRule& rule : model_->texts) mode = std::max(mode, rule.mode);
    file_.read("retention", model_->retention, read_retention,
               InheritedMode{mode, inherited_.ceiling});
    accept_strict_updates();
    file_.read("ownersConfirm", model_->owners_confirm, read_bool);
    file_.read("lossMode", mode, read_mode);
    mode = under_ceiling(mode, inherited_.ceiling);
  }

  // Stored policies have this key, although updates are always strict.
  void accept_strict_updates() {
    bool is_strict = true;
    file_.read("strictUpdates", is_strict, read_bool);
    if (is_strict) return;
    file_.find("strictUpdates")
        ->warning(code::policy_no_effect, "strictUpdates has no effect: updates are always strict",
                  "remove it; to relax a check, set lossMode or workloadMode to warn");
  }

  std::vector<Location> rule_locations(std::string_view key) {
    const auto location = file_.find(key);
    if (!location) return {};
    auto locations = read_list(*location);
    if (locations.size() <= max_rules) return locations;
    location->bad_value("must have at most " + std::to_string(max_rules) + " rules");
    return {};
  }

  void read_services() {
    service_locations_ = rule_locations("services");
    for (const auto& location : service_locations_) {
      const auto errors_before = report_.errors.size();
      model_->services.push_back(read_service_rule(location, inherited_, options_));
      const bool is_readable = report_.errors.size() == errors_before;
      if (is_readable && !has_key(location, "annotations") && model_->common_annotations.empty())
        location.error(code::policy_missing_key,
                       "the rule must have annotations, or the policy commonAnnotations",
                       "write annotations: {example.com/owner: tracing}, or annotations: {} for a "
                       "rule that adds none and only checks them");
      add_name(model_->services.back(), location, "services");
    }
  }

  // `section` must be a literal.
  template <class ReadRule>
  void read_texts(std::string_view section, const ReadRule& read_one) {
    for (const auto& location : rule_locations(section)) {
      model_->texts.push_back(read_one(location, inherited_));
      if (std::string& reason = model_->texts.back().reason; is_default_reason(reason))
        reason.clear();
      add_name(model_->texts.back(), location, section);
      text_locations_.push_back(location);
    }
  }

  void add_name(const Rule& rule, const Location& location, std::string_view section) {
    if (!rule.name.empty() && !names_.insert(rule.name).second)
      location.error(code::policy_duplicate_rule, "duplicate rule name '" + rule.name + "'");
    model_->rule_names.push_back({rule.name, rule.mode, section});
  }

  const LoadOptions& options_;
  LoadReport report_;
  Section file_;
  InheritedMode inherited_;
  std::shared_ptr<Model> model_ = std::make_shared<Model>();
  std::vector<Location> service_locations_;
  std::vector<Location> text_locations_;
  std::set<std::string> names_;
};

tl::unexpected<Diagnostics> refused(const Diagnostic& why) {
  return tl::unexpected(Diagnostics{why});
}

// Diagnostics get the positions of the user's file.
Result<LoadedPolicy, Diagnostics> load_flat(const FlatPolicy& flat, const LoadOptions& options) {
  const auto document = yaml::read(flat.text(), file_limits);
  auto loaded = document ? Loader(document->root(), options).load() : refused(document.error());
  for (auto& what : loaded ? loaded->warnings : loaded.error())
    what.position = flat.in_file(what.position);
  if (loaded) loaded->merged = flat.text();
  return loaded;
}

// Returns a preset as a file that stands alone. Presets are part of the program, and its tests show
// that they load.
std::string standalone_preset(std::string_view name) {
  const std::string_view text = preset(name).value_or("");
  const auto document = yaml::read(text).value();
  PolicyTree own = tree_of(document.root(), PolicyTree::From::file);
  if (own.find("extends") == nullptr) return std::string(text);
  const std::string base_text = standalone_preset(own.text_of("extends"));
  const auto base = yaml::read(base_text).value();
  LoadReport report;
  auto merged = extend(tree_of(base.root(), PolicyTree::From::preset), std::move(own), report);
  return FlatPolicy(merged, /*root_origin=*/{}, file_limits.max_bytes).text();
}

Result<LoadedPolicy, Diagnostics> load_extending(PolicyTree file, const LoadOptions& options) {
  const yaml::Node name = file.find("extends")->value;
  if (!preset(name.text()))
    return refused(diagnostic(
        code::policy_bad_value, name.written_at(),
        "unknown preset " + in_quotes(name.text()) + did_you_mean(name.text(), preset_names()),
        "extends takes one of " + joined(preset_names()), "extends"));
  const std::string text = standalone_preset(name.text());
  const auto document = yaml::read(text).value();
  LoadReport report;
  auto inherited = tree_of(document.root(), PolicyTree::From::preset);
  warn_of_weakened_preset(inherited, file, report);
  auto merged = extend(std::move(inherited), std::move(file), report);
  const auto load_merged = [&] {
    return load_flat(FlatPolicy(merged, name.written_at(), file_limits.max_bytes), options);
  };
  // The first pass also finds the mistakes in rules that are off.
  auto loaded = load_merged();
  if (!loaded) report.drop_explained(loaded.error());
  if (!loaded || !report.errors.empty())
    return tl::unexpected(in_file_order(report.errors, loaded ? Diagnostics() : loaded.error()));
  const std::vector<std::string> removed = remove_rules_that_are_off(merged);
  if (!removed.empty()) loaded = load_merged();
  if (!loaded) return loaded;
  loaded->policy = edited(loaded->policy, [&](Model& model) { model.removed_rules = removed; });
  loaded->warnings = in_file_order(report.warnings, loaded->warnings);
  loaded->extends = name.text();
  return loaded;
}

Result<LoadedPolicy, Diagnostics> load_tree(PolicyTree file, const LoadOptions& options) {
  if (file.find("extends") != nullptr) return load_extending(std::move(file), options);
  return Loader(file.value, options).load();
}

Result<LoadedPolicy, Diagnostics> load_values(const PolicyOfValues& values,
                                              const LoadOptions& options) {
  const auto document = yaml::read(values.flat.text(), file_limits);
  auto loaded = document ? load_tree(tree_of(document->root(), PolicyTree::From::file), options)
                         : refused(document.error());
  for (auto& what : loaded ? loaded->warnings : loaded.error()) {
    what.position = values.flat.in_file(what.position);
    what.position.line += values.lines_before;
  }
  if (!loaded) return loaded;
  loaded->warnings = in_file_order(values.warnings, loaded->warnings);
  loaded->chart = values.chart;
  if (loaded->merged.empty()) loaded->merged = values.flat.text();
  return loaded;
}

Result<LoadedPolicy, Diagnostics> load_policy_or_values(PolicyTree file,
                                                        const LoadOptions& options) {
  if (file.text_of("kind") != "Policy") {
    if (const auto values = policy_of_values(file.value, file_limits))
      return *values ? load_values(**values, options) : refused(values->error());
  }
  return load_tree(std::move(file), options);
}

}  // namespace

bool judge_alike(std::string_view one, std::string_view other) {
  const auto text_of = [](std::string_view policy) {
    const auto document = yaml::read(policy, file_limits).value();
    PolicyTree tree = tree_of(document.root(), PolicyTree::From::file);
    std::erase_if(tree.children, [](const PolicyTree& entry) {
      return is_one_of(entry.name(), {"ownersConfirm", "strictUpdates"});
    });
    remove_rules_that_are_off(tree);
    return sorted_text(tree);
  };
  return text_of(one) == text_of(other);
}

Result<LoadedPolicy, Diagnostics> load_merged_values(const std::vector<std::string>& texts,
                                                     const LoadOptions& options) {
  std::deque<yaml::Document> documents;
  std::vector<yaml::Node> roots;
  for (const std::string& text : texts) {
    auto document = yaml::read(text, file_limits);
    if (!document) return refused(document.error());
    const yaml::Node root = documents.emplace_back(*std::move(document)).root();
    if (!root) continue;
    if (documents.back().more_documents())
      return refused(diagnostic(code::policy_bad_value, root.position(),
                                "a values file must contain one YAML document"));
    roots.push_back(root);
  }
  const auto values = policy_of_merged_values(roots, file_limits);
  return values ? load_values(*values, options) : refused(values.error());
}

Result<LoadedPolicy, Diagnostics> load_policy(std::string_view text, const LoadOptions& options) {
  const auto document = yaml::read(text, file_limits);
  if (!document) return refused(document.error());
  if (!document->root())
    return refused(diagnostic(code::policy_missing_key, {1, 1}, "the file is empty",
                              "write one; 'tempo-admission policy default' prints an example"));
  if (document->more_documents())
    return refused(diagnostic(code::policy_bad_value, document->root().position(),
                              "a policy file must contain one YAML document"));
  auto file = tree_of(document->root(), PolicyTree::From::file);
  auto loaded = load_policy_or_values(file, options);
  if (!loaded) return loaded;  // Its aliases may expand to any size.
  // Of Helm values only the policy counts, and only its size has been bounded.
  const std::string digest =
      std::to_string(fnv1a<std::uint64_t>(loaded->chart ? loaded->merged : sorted_text(file)));
  loaded->policy = edited(loaded->policy, [&](Model& model) { model.digest = digest; });
  return loaded;
}

}  // namespace tempo_admission::policy
