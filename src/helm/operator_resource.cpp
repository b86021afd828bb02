#include "helm/operator_resource.hpp"

#include <array>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "helm/chart_data.hpp"
#include "helm/value_trees.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/helm/texts.hpp"

namespace tempo_admission::helm {
namespace {

constexpr std::size_t max_unknown_keys = 20;

// The CRD accepts any string for these keys, but the operator cannot decode an object with an
// invalid duration. Source: the fields of type metav1.Duration in api/tempo/v1alpha1.
constexpr auto duration_keys = std::to_array<std::string_view>(
    {"maxDuration", "maxSearchDuration", "servicesQueryDuration", "timeout", "traces"});

class ResourceDecoder {
 public:
  ResourceDecoder(const ChartRelease& kind, bool is_newer, const Texts& texts,
                  Diagnostics& findings)
      : kind_(kind), is_newer_(is_newer), texts_(texts), findings_(findings) {}

  // Decodes `value` in place, and removes unknown and unset keys. In `path`, a * stands for a list
  // item or a user-chosen key, as in "spec.limits.perTenant.*".
  void decode(Value& value, const std::string& path) {
    if (const std::string inner = path + ".*"; kind_.keys.contains(inner)) {
      for (Value& item : value.items) decode(item, inner);
      for (Member& member : value.members) decode(member.value, inner);
    }
    if (!kind_.keys.contains(path)) return;
    for (Member& member : std::exchange(value.members, {}))
      if (decode_member(member, path)) value.members.push_back(std::move(member));
  }

 private:
  // Returns false if the member counts as unset.
  bool decode_member(Member& member, const std::string& parent) {
    if (kind_.ignores(parent, member.key)) {
      report_unknown_key(member, parent);
      return false;
    }
    const Value& value = member.value;
    if (is_null(value) || (value.kind == NodeKind::sequence && value.items.empty())) return false;
    const std::string path = path_below(parent, member.key);
    if (is_one_of(member.key, duration_keys) && !kind_.keys.contains(path))
      return decode_duration(member, path);
    decode(member.value, path);
    return true;
  }

  bool decode_duration(Member& member, const std::string& path) {
    const std::string text = text_at(member.value, "");
    if (text.find_first_of("${") != text.npos) return true;
    if (const auto length = parse_go_duration(text)) return *length != 0;
    findings_
        .emplace_back(diagnostic(
            code::config_wrong_type, texts_.place(member),
            in_quotes(text) + " is not a valid duration: tempo-operator cannot read this resource",
            "write it in hours, such as 720h for 30 days", path))
        .offending_value = text;
    findings_.back().quoted_values = {std::string(text)};
    member.value.scalar = "${" + std::string(operator_duration_variable) + '}';
    return true;
  }

  void report_unknown_key(const Member& member, const std::string& parent) {
    if (++unknown_keys_ > max_unknown_keys) return;
    const auto suggestion = nearest_name(member.key, kind_.keys.at(parent));
    if (is_newer_ && !(suggestion && is_one_slip(member.key, *suggestion))) return;
    const std::string path = path_below(parent, member.key);
    std::string hint = suggestion ? "did you mean " + in_quotes(*suggestion) + '?'
                                  : "remove it, unless your operator has it";
    if (path == "spec.retention")
      hint = "write the retention in spec.extraConfig.tempo.compactor.compaction.block_retention";
    lower_to_warning(findings_.emplace_back(diagnostic(
        code::manifest_unknown_field, texts_.place(member),
        "a " + std::string(kind_.name) + " of tempo-operator " + std::string(kind_.version) +
            " has no " + in_quotes(path) + ": the API server refuses or drops it",
        std::move(hint), path)));
  }

  const ChartRelease& kind_;
  bool is_newer_;
  const Texts& texts_;
  Diagnostics& findings_;
  std::size_t unknown_keys_ = 0;
};

// Reads the `tenantId` of each tenant. Also reports per-tenant settings that are keyed by
// `tenantName`: they never apply, because the gateway sends Tempo the ID. Source:
// authentication/http.go of observatorium/api.
void read_tenant_ids(const Texts& texts, DecodedResource& resource) {
  const Value& tree = resource.tree;
  std::set<std::string> ids;
  for (const auto& [gateway, list] :
       {std::pair("spec.template.gateway.enabled", "spec.tenants.authentication"),
        {"spec.multitenancy.enabled", "spec.multitenancy.authentication"}})
    for (const Value& tenant : items_at(tree, list))
      if (is_true(find_path(tree, gateway)))
        resource.tenant_ids[text_at(tenant, "tenantName")] =
            *ids.insert(text_at(tenant, "tenantId")).first;
  for (const char* blocks : {"spec.limits.perTenant", "spec.retention.perTenant"})
    for (const Member& block : members_at(tree, blocks))
      if (resource.tenant_ids.contains(block.key) && !ids.contains(block.key))
        resource.findings
            .emplace_back(diagnostic(code::manifest_tenant_name, texts.place(block),
                                     "this block applies to nobody: Tempo knows the tenant " +
                                         in_quotes(block.key) + " only by its tenantId",
                                     "write " + in_quotes(resource.tenant_ids.at(block.key)) +
                                         " as its key, and leave the tenantId as it is",
                                     path_below(blocks, block.key)))
            .tenant_name = block.key;
}

}  // namespace

DecodedResource decode_resource(const Value& object, const ChartRelease& kind, bool is_newer,
                                const Texts& texts) {
  DecodedResource resource{object};
  ResourceDecoder(kind, is_newer, texts, resource.findings)
      .decode(make_member(resource.tree, "spec").value, "spec");
  read_tenant_ids(texts, resource);
  return resource;
}

}  // namespace tempo_admission::helm
