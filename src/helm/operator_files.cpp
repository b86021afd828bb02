#include "tempo_admission/helm/operator_files.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include "helm/chart_config.hpp"
#include "helm/chart_data.hpp"
#include "helm/operator_resource.hpp"
#include "helm/passage.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/pod_spec.hpp"
#include "tempo_admission/helm/rendering.hpp"
#include "tempo_admission/yaml/text_origin.hpp"
#include "tempo_admission/yaml/written_value.hpp"

namespace tempo_admission::helm {
namespace {

constexpr std::string_view extra_config = "spec.extraConfig.tempo";

// The keys of the storage Secret that say where the traces are. Source: internal/handlers/storage.
constexpr auto address_keys =
    std::to_array({"account_name", "bucket", "bucketname", "container", "endpoint", "region"});

// nullopt if the resource does not say which operator has it.
std::optional<bool> is_of_newer_operator(const Value& object, std::string_view recorded) {
  if (!text_at(object, "apiVersion").ends_with("/v1alpha1")) return true;
  const std::string version = text_at(object, "status.operatorVersion");
  if (version.empty()) return std::nullopt;
  return !is_in_range("operator-" + version, "operator <=" + std::string(recorded));
}

Value of_fields(const ChartValues& values, const Texts& texts) {
  std::vector<ChartField> fields = values.release->fields;
  std::erase_if(fields, [&](const ChartField& field) {
    const auto source = source_of(*field.value);
    return !source.empty() && is_null(values.at(source));
  });
  Passage passage(texts);
  return chart_config(values, fields, passage);
}

// The field of the resource that sets a field of tempo.yaml. What extraConfig has wins.
std::string resource_key_for(std::string_view field, const ChartRelease& kind,
                             const Value& resource) {
  std::string extra = path_below(extra_config, field);
  if (member_at(resource, extra) != nullptr) return extra;
  for (const ChartField& row : kind.fields)
    if (row.path == field && !source_of(*row.value).empty())
      return std::string(source_of(*row.value));
  if (kind.name != "TempoStack") return extra;
  if (field == "multitenancy_enabled") return "spec.tenants";
  // Tempo refuses `defaults` beside the flat limits that the operator writes.
  return field.starts_with("overrides.defaults") ? "spec.limits.global" : extra;
}

class OperatorWriter {
 public:
  OperatorWriter(const Value& object, const Texts& texts, const OperatorContext& context)
      : object_(object), texts_(texts), context_(context) {
    make_member(resource_.tree, "newerOperator").value.scalar = is_newer_;
    make_member(resource_.tree, "tempo3").value.scalar = is_newer_ && context.runs_tempo_3;
  }

  [[nodiscard]] TenantFile config() const {
    Value content = of_fields(values_, texts_);
    // Like Helm, the operator passes these through JSON.
    if (Value extra = values_.at(extra_config);
        !extra.members.empty() && Passage(texts_).pass(extra, ""))
      overlay(content, std::move(extra), Nulls::replace);
    TenantFile file = file_of(content, TenantFile::Kind::config);
    file.changes = resource_.findings;
    if (is_newer_) file.changes.push_back(doubt_about_operator(file));
    // A TempoStack without storage is a patch of another one.
    const bool is_patch = kind_->name == "TempoStack" && storage_secret_of(object_).empty();
    file.is_exact = file.is_whole = !is_newer_ && !is_patch;
    file.is_config_map = true;
    file.key_of = [kind = kind_, &object = object_, &texts = texts_](std::string_view field) {
      ValuesKey key{resource_key_for(field, *kind, object)};
      if (const Member* written = nearest_member(object, key.path))
        key.position = texts.place(*written);
      return key;
    };
    return file;
  }

  [[nodiscard]] std::optional<TenantFile> overrides() const {
    std::map<std::string, Member> entries;
    for (const char* path : {"spec.limits.perTenant", "spec.retention.perTenant"})
      for (const Member& entry : members_at(resource_.tree, path))
        if (!is_null(entry.value))
          overlay(entries.try_emplace(entry.key, entry).first->second.value, entry.value,
                  Nulls::replace);
    if (entries.empty()) return std::nullopt;
    Value content;
    Value& blocks = make_member(content, "overrides").value;
    blocks.kind = NodeKind::mapping;
    for (auto& [name, entry] : entries) {
      make_member(entry.value, "newerOperator").value.scalar = is_newer_;
      entry.value.members = of_fields({operator_release("tenant"), &entry.value}, texts_).members;
      make_member(entry.value, "ingestion").written = entry.written;
      blocks.members.push_back(std::move(entry));
    }
    TenantFile file = file_of(content, TenantFile::Kind::overrides);
    file.mounted_at = "/conf/overrides.yaml";
    return file;
  }

 private:
  [[nodiscard]] Diagnostic doubt_about_operator(const TenantFile& file) const {
    const std::string known = "tempo-operator " + std::string(kind_->version);
    return diagnostic(
        code::tempo_version_newer, file.position,
        context_.runs_tempo_3
            ? "Tempo 3 does not start under " + known + ", and what a later one writes is not known"
            : "the operator is newer than " + known + ", so what it writes is not known",
        "only retention, tenants, storage and extraConfig are checked; update tempo-admission for "
        "more");
  }

  [[nodiscard]] TenantFile file_of(const Value& content, TenantFile::Kind kind) const {
    const auto written = yaml::write_as_go(content);
    TenantFile file;
    file.kind = kind;
    file.is_of_operator = true;
    file.path = std::string(kind_->name) + '/' + text_at(object_, "metadata.name");
    file.namespace_name = text_at(object_, "metadata.namespace");
    if (object_.source) file.position = texts_.place(object_.source, object_.text);
    file.tempo = running_tempo();
    file.text = written.text;
    yaml::TextOrigin origin;
    for (const auto& [position, source, text] : written.starts)
      if (source) origin.spots[position] = texts_.place(source, object_.text);
    // Without spots, an origin would say that the text stands in the file as it is.
    if (!origin.spots.empty()) file.origin = std::move(origin);
    return file;
  }

  [[nodiscard]] RunningTempo running_tempo() const {
    RunningTempo tempo{.image_tag = context_.tempo_version,
                       .expands_env = true,
                       .some_expand_env = true,
                       .tenant_ids = resource_.tenant_ids};
    if (const Member* image = member_at(object_, "spec.images.tempo"))
      tempo.tag_position = texts_.place(*image);
    TempoContainer process{.name = "the " + std::string(kind_->name)};
    add_environment(process);
    if (values_.hold({"spec.storage.traces.backend=pv"}))
      process.file_systems.push_back(
          {.path = "/var/tempo",
           .volume =
               claim_of_template("tempo-storage", "tempo-" + text_at(object_, "metadata.name")),
           .storage_class = text_at(object_, "spec.storage.traces.storageClassName")});
    for (const ChartContainer& container : kind_->containers) {
      if (!values_.hold(container.conditions)) continue;
      process.arguments = {"-config.file=/conf/tempo.yaml", "-config.expand-env=true",
                           "-target=" + tempo.targets.emplace_back(container.name)};
      tempo.containers.push_back(process);
    }
    return tempo;
  }

  // Only fingerprints of the Secret's values get here. Without them, its name stands for the place.
  void add_environment(TempoContainer& process) const {
    const auto declared =
        declared_variables(items_at(object_, "spec.envFrom"), items_at(object_, "spec.env"));
    add_variables(declared, [](const std::string&) { return unknown_data(); }, process);
    std::string& place = process.environment[std::string(operator_storage_variable)];
    for (const char* key : address_keys)
      if (context_.storage.contains(key)) place += context_.storage.at(key);
    if (place.empty()) place = storage_secret_of(object_);
  }

  const Value& object_;
  const Texts& texts_;
  const OperatorContext& context_;
  SharedRelease kind_ = operator_release(kind_of_resource(object_));
  bool is_newer_ = is_of_newer_operator(object_, kind_->version).value_or(context_.runs_tempo_3);
  DecodedResource resource_ = decode_resource(object_, *kind_, is_newer_, texts_);
  ChartValues values_{kind_, &resource_.tree};
};

}  // namespace

bool is_for_operator(const Value& object) {
  return text_at(object, "apiVersion").starts_with("tempo.grafana.com/");
}

std::string_view kind_of_resource(const Value& object) {
  for (const std::string_view kind : {"TempoStack", "TempoMonolithic"})
    if (is_one_slip(text_at(object, "kind"), kind)) return kind;
  return {};
}

std::string tempo_of_resource(const Value& object) {
  std::string image = text_at(object, "spec.images.tempo");
  image = image.substr(0, image.find('@'));
  const auto colon = image.find(':', image.rfind('/') + 1);
  const bool has_version = colon != image.npos && image.find('.', colon) != image.npos;
  return has_version ? image.substr(colon + 1) : text_at(object, "status.tempoVersion");
}

std::string storage_secret_of(const Value& object) {
  const std::string backend = text_at(object, "spec.storage.traces.backend");
  return text_at(object, backend.empty() ? "spec.storage.secret.name"
                                         : "spec.storage.traces." + backend + ".secret");
}

TenantFiles operator_files(const Value& object, const Texts& texts,
                           const OperatorContext& context) {
  const OperatorWriter writer(object, texts, context);
  TenantFiles made;
  made.configs = {{writer.config()}};
  if (auto tenants = writer.overrides()) made.files.push_back(*std::move(tenants));
  return made;
}

std::string in_words_of_operator(std::string_view text) {
  const auto is_of_name = [](char c) { return is_letter_or_digit(c) || c == '_'; };
  const auto last_of = [](std::string_view path) { return path.substr(path.rfind('.') + 1); };
  const auto& fields = operator_release("tenant")->fields;
  std::string translated;
  while (!text.empty()) {
    const auto* const end = std::ranges::find_if_not(text, is_of_name);
    const auto name = text.substr(0, std::max<std::size_t>(1, end - text.begin()));
    const auto row =
        std::ranges::find(fields, name, [&](const ChartField& one) { return last_of(one.path); });
    translated += row == fields.end() ? name : last_of(source_of(*row->value));
    text.remove_prefix(name.size());
  }
  return translated;
}

}  // namespace tempo_admission::helm
