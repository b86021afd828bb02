#include "app/chosen_policy.hpp"
#include "app/commands.hpp"

#include "app/input_file.hpp"
#include "app/output.hpp"
#include "app/policy_source.hpp"
#include "app/webhooks/configuration.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/base64.hpp"

namespace tempo_admission::app {
namespace {

using OrderedJson = nlohmann::ordered_json;

constexpr const char* configuration_name = "tempo-admission";
constexpr std::size_t ca_limit_bytes = 1U << 20;
constexpr std::size_t max_name_bytes = 63;

Result<void> check_name(const char* flag, const std::string& name) {
  if (name.size() <= max_name_bytes && has_dns_label_form(name)) return {};
  return failure(std::string(flag) + ": must be 1 to 63 of a-z, 0-9 and '-'");
}

Result<std::string> ca_bundle(const std::string& file) {
  if (file.empty()) return std::string();
  const auto pem = read_input(file, ca_limit_bytes);
  if (!pem) return tl::unexpected(pem.error());
  if (pem->find("-----BEGIN CERTIFICATE-----") == pem->npos)
    return failure(file + ": expected certificates in PEM, found none");
  if (pem->find("PRIVATE KEY-----") != pem->npos)
    return failure(file + ": contains a private key; pass the CA's certificate alone");
  TextBuffer base64;
  append_base64(base64, *pem);
  return std::string(base64.text());
}

OrderedJson configuration(const char* kind, OrderedJson webhooks) {
  return {{"apiVersion", "admissionregistration.k8s.io/v1"},
          {"kind", kind},
          {"metadata", {{"name", configuration_name}}},
          {"webhooks", std::move(webhooks)}};
}

std::string print(const policy::RegisteredWebhooks& webhooks, const WebhookTarget& target,
                  WebhookOutput output) {
  auto mutating = webhook_list(webhooks.mutating, kube::Phase::mutate, target);
  auto validating = webhook_list(webhooks.validating, kube::Phase::validate, target);
  if (output == WebhookOutput::helm)
    return yaml_text(
        {{"webhooks", {{"mutating", std::move(mutating)}, {"validating", std::move(validating)}}}});
  return yaml_text(configuration("MutatingWebhookConfiguration", std::move(mutating))) + "---\n" +
         yaml_text(configuration("ValidatingWebhookConfiguration", std::move(validating)));
}

Result<WebhookTarget> target_of(const PolicyWebhooksCommand& command) {
  if (auto checked = check_name("--namespace", command.namespace_name); !checked)
    return tl::unexpected(checked.error());
  if (auto checked = check_name("--service", command.service); !checked)
    return tl::unexpected(checked.error());
  auto bundle = ca_bundle(command.ca_bundle);
  if (!bundle) return tl::unexpected(bundle.error());
  return WebhookTarget{command.namespace_name, command.service, *std::move(bundle),
                       command.no_answer, command.records_events};
}

}  // namespace

int run(const PolicyWebhooksCommand& command) {
  const auto target = target_of(command);
  if (!target) return report_failure(target.error());
  PolicyChoice choice = command.policy;
  choice.own_namespace = command.namespace_name;
  choice.values = ValueFiles::left_out;
  const auto ready = load_chosen_policy(choice);
  if (!ready) return report_failure(ready.error());
  const policy::RegisteredWebhooks webhooks = policy::webhooks_for(ready->policy);
  if (const auto warning = too_large_to_apply(webhooks, *target, ready->merged.size()))
    print_warnings({*warning});
  print_document(print(webhooks, *target, command.output));
  return exit_ok;
}

}  // namespace tempo_admission::app
