#include "check/resolve/loose_file.hpp"

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include "check/input/creation.hpp"
#include "check/input/subject.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::check {

LooseFile make_loose_file(const policy::Policy& policy, policy::TextFormat format,
                          std::string_view text) {
  if (format == policy::TextFormat::config) return {format, std::string(config_key), text};
  const auto keys = policy::list_expected_config_map_keys(policy, format);
  return {format, keys.empty() ? std::string(to_string(format)) + ".yaml" : keys.front(), text};
}

// Content that is not UTF-8 is put into binaryData, as kubectl does.
Creation build_placeholder_config_map(const Subject& subject, std::string_view text) {
  nlohmann::json object{{"apiVersion", "v1"}, {"kind", "ConfigMap"}};
  nlohmann::json& metadata = object["metadata"] = {{"name", subject.name}};
  metadata["labels"]["app.kubernetes.io/name"] = "tempo";
  if (!subject.made.empty()) {
    const helm::TenantFile& generated = subject.made.back();
    if (!generated.chart.empty()) metadata["labels"]["helm.sh/chart"] = generated.chart;
    if (generated.is_of_operator && generated.kind == helm::TenantFile::Kind::overrides)
      metadata["labels"]["app.kubernetes.io/managed-by"] = "tempo-operator";
    for (const auto& [key, value] : generated.object.annotations)
      metadata["annotations"][key] = value;
    if (!generated.backend.empty())
      metadata["annotations"][tempo::backend_annotation] = generated.backend;
  }
  const std::string& key = std::get<LooseFile>(subject.asked).key;
  if (is_valid_utf8(text)) {
    object["data"][key] = text;
  } else {
    TextBuffer encoded;
    append_base64(encoded, text);
    object["binaryData"][key] = encoded.take();
  }
  return creation_of(object, subject.namespace_name);
}

}  // namespace tempo_admission::check
