#include "policy/lint/known_annotations.hpp"

#include <algorithm>
#include <array>

namespace tempo_admission::policy {
namespace {

using Row = KnownAnnotation;
using grammar::caseless_words;
using grammar::number;
using grammar::padded;
using grammar::words;

// What the rows are about, for those that are not about any Service.
constexpr Row balancer(std::string_view name, const Grammar& grammar = {},
                       std::string_view successor = {}) {
  return {name, grammar, successor, ReadOn::load_balancer};
}
constexpr Row record(std::string_view name, const Grammar& grammar = {}) {
  return {name, grammar, {}, ReadOn::dns_record};
}
constexpr Row on_ingress(std::string_view name) {
  return {name, {}, {}, ReadOn::ingress};
}
constexpr Row on_pod(std::string_view name) {
  return {name, {}, {}, ReadOn::pod};
}
constexpr Row by_controller(std::string_view name) {
  return {name, {}, {}, ReadOn::nothing};
}
// The exception in a family whose reader rejects bad values.
constexpr Row lenient(Row row) {
  row.bad_value = BadValue::ignored;
  return row;
}
constexpr Row narrowed(Row row, std::string_view aws_types, const Grammar& narrower) {
  row.aws_types = aws_types;
  row.narrower = narrower;
  return row;
}

constexpr std::string_view of_controller = "external|nlb-ip";
constexpr std::string_view of_any_nlb = "external|nlb-ip|nlb";
constexpr std::string_view true_or_false = "true|false";
constexpr std::string_view aws_attributes =
    "service.beta.kubernetes.io/aws-load-balancer-attributes";
constexpr Grammar count = number("|", "a whole number");
constexpr Grammar google_type{
    grammar::is_word, "Internal|internal|External",
    "Internal or External: with any other value the load balancer is external"};

// The job kubernetes-service-endpoints, which most scrape configurations copy.
constexpr auto prometheus = std::to_array<Row>({
    {"scrape", grammar::only_true},
    {"scrape-slow", grammar::only_true},
    {"scheme", words("http|https")},
    {"port", grammar::digits},
});

constexpr auto aws = std::to_array<Row>({
    {.name = "type",
     .grammar = words("external|nlb|nlb-ip"),
     .successor = "external, with service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip",
     .read_on = ReadOn::load_balancer,
     .is_fixed = true,
     .old_value = "nlb-ip",
     .bad_value = BadValue::ignored},
    {.name = "name",
     .grammar = grammar::short_name,
     .read_on = ReadOn::load_balancer,
     .is_fixed = true},
    lenient(balancer("nlb-target-type", words("instance|ip"))),
    balancer("scheme", words("internal|internet-facing")),
    balancer("internal", {},
             "service.beta.kubernetes.io/aws-load-balancer-scheme: internal (or internet-facing)"),
    balancer("ip-address-type", words("ipv4|dualstack")),
    balancer("proxy-protocol", words("*")),
    balancer("access-log-enabled", {}, aws_attributes),
    balancer("access-log-s3-bucket-name", {}, aws_attributes),
    balancer("access-log-s3-bucket-prefix", {}, aws_attributes),
    balancer("cross-zone-load-balancing-enabled", {}, aws_attributes),
    balancer("ssl-cert"),
    balancer("ssl-ports"),
    balancer("ssl-negotiation-policy"),
    narrowed(lenient(balancer("backend-protocol", words("ssl|tcp|http|https"))), of_any_nlb,
             words("ssl|tcp")),
    narrowed(balancer("additional-resource-tags", grammar::keys_or_pairs), of_controller,
             grammar::escaped_pairs),
    balancer("healthcheck-protocol", caseless_words("tcp|http|https")),
    balancer("healthcheck-port"),
    balancer("healthcheck-path"),
    balancer("healthcheck-healthy-threshold", count),
    balancer("healthcheck-unhealthy-threshold", count),
    balancer("healthcheck-timeout", count),
    balancer("healthcheck-interval", count),
    balancer("healthcheck-success-codes"),
    balancer("eip-allocations"),
    balancer("private-ipv4-addresses"),
    balancer("ipv6-addresses"),
    balancer("target-group-attributes", grammar::escaped_pairs),
    balancer("subnets"),
    balancer("alpn-policy", words("HTTP1Only|HTTP2Only|HTTP2Optional|HTTP2Preferred|None")),
    narrowed(balancer("target-node-labels", grammar::keys_or_pairs), of_controller,
             grammar::escaped_pairs),
    balancer("attributes", grammar::escaped_pairs),
    balancer("security-groups"),
    balancer("manage-backend-security-group-rules", grammar::go_bool),
});

constexpr auto source_ranges = std::to_array<Row>({balancer("", grammar::networks)});

// The column "Location" of the page: these can be on a Service, too, unless they say Ingress.
constexpr auto alb = std::to_array<Row>({
    {"target-type", words("instance|ip")},
    {"backend-protocol", words("HTTP|HTTPS")},
    {"backend-protocol-version", words("HTTP1|HTTP2|GRPC")},
    {"target-group-attributes", grammar::escaped_pairs},
    {"tags", grammar::escaped_pairs},
    {"target-node-labels", grammar::escaped_pairs},
    {"healthcheck-protocol", words("HTTP|HTTPS")},
    {"healthcheck-interval-seconds", count},
    {"healthcheck-timeout-seconds", count},
    {"healthy-threshold-count", count},
    {"unhealthy-threshold-count", count},
    {"auth-type", words("none|oidc|cognito")},
    {"auth-idp-cognito", grammar::json_object},
    {"auth-idp-oidc", grammar::json_object},
    {"auth-on-unauthenticated-request", words("authenticate|allow|deny")},
    {"auth-session-timeout", count},
    on_ingress("load-balancer-name"),
    on_ingress("group.name"),
    on_ingress("group.order"),
    on_ingress("ip-address-type"),
    on_ingress("scheme"),
    on_ingress("subnets"),
    on_ingress("security-groups"),
    on_ingress("customer-owned-ipv4-pool"),
    on_ingress("load-balancer-attributes"),
    on_ingress("wafv2-acl-arn"),
    on_ingress("waf-acl-id"),
    on_ingress("shield-advanced-protection"),
    on_ingress("listen-ports"),
    on_ingress("ssl-redirect"),
    on_ingress("inbound-cidrs"),
    on_ingress("certificate-arn"),
    on_ingress("ssl-policy"),
    on_ingress("actions.*"),
    on_ingress("conditions.*"),
});

constexpr auto nginx = std::to_array<Row>({on_ingress("*")});

constexpr auto google_cloud = std::to_array<Row>({
    {"neg", grammar::json_object},
    {"backend-config", grammar::json_object},
    {"app-protocols", grammar::app_protocols},
    lenient(balancer("load-balancer-type", google_type, "networking.gke.io/load-balancer-type")),
    lenient(balancer("network-tier", words("Standard|Premium"))),
    lenient(balancer("l4-rbs", words("enabled"))),
    by_controller("neg-status"),
});

constexpr auto google_certificates = std::to_array<Row>({on_ingress("")});

constexpr auto google_beta = std::to_array<Row>({
    {"backend-config", grammar::json_object, "cloud.google.com/backend-config"},
});

constexpr auto google_networking = std::to_array<Row>({
    balancer("load-balancer-type", google_type),
    balancer("internal-load-balancer-subnet", {}, "networking.gke.io/load-balancer-subnet"),
    balancer("load-balancer-subnet"),
    balancer("weighted-load-balancing", words("pods-per-node")),
});

constexpr auto google_status = std::to_array<Row>({
    by_controller("tcp-forwarding-rule"),
    by_controller("tcp-forwarding-rule-ipv6"),
    by_controller("udp-forwarding-rule"),
    by_controller("udp-forwarding-rule-ipv6"),
    by_controller("backend-service"),
    by_controller("firewall-rule"),
    by_controller("firewall-rule-ipv6"),
    by_controller("healthcheck"),
    by_controller("firewall-rule-for-hc"),
});

constexpr auto azure = std::to_array<Row>({
    // Unlike the other switches, this one is compared exactly.
    lenient(balancer("load-balancer-internal", words(true_or_false))),
    balancer("load-balancer-internal-subnet"),
    balancer("load-balancer-mode"),
    balancer("load-balancer-resource-group"),
    balancer("load-balancer-ipv4"),
    balancer("load-balancer-ipv6"),
    balancer("load-balancer-tcp-idle-timeout", padded(number("4|100", "4 to 100 minutes"))),
    lenient(
        balancer("load-balancer-enable-high-availability-ports", caseless_words(true_or_false))),
    lenient(balancer("load-balancer-disable-tcp-reset", caseless_words(true_or_false))),
    lenient(
        balancer("load-balancer-health-probe-protocol", padded(caseless_words("tcp|http|https")))),
    // At least 5 seconds times at least 2 probes must be less than 120 seconds.
    balancer("load-balancer-health-probe-interval", padded(number("5|59", "5 to 59 seconds"))),
    balancer("load-balancer-health-probe-num-of-probe", padded(number("2|23", "2 to 23"))),
    balancer("load-balancer-health-probe-request-path"),
    balancer("dns-label-name"),
    balancer("allowed-service-tags"),
    balancer("allowed-ip-ranges", grammar::networks),
    balancer("pip-name"),
    balancer("pip-name-ipv6"),
    balancer("pip-prefix-id"),
    balancer("pip-prefix-id-ipv6"),
    lenient(balancer("pip-tags", grammar::pairs)),
    lenient(balancer("pls-create", padded(caseless_words(true_or_false)))),
});

constexpr auto external_dns = std::to_array<Row>({
    record("hostname", grammar::host_names),
    record("internal-hostname", grammar::host_names),
    record("target"),
    {"ttl", grammar::seconds},
    {"access", words("public|private")},
    {"endpoints-type", words("NodeExternalIP|HostIP")},
    {"alias", words("true|false|A|AAAA")},
    on_ingress("ingress-hostname-source"),
});

constexpr auto istio = std::to_array<Row>({
    {.name = "traffic-distribution",
     .grammar = caseless_words("PreferSameZone|PreferSameNode|PreferClose"),
     .successor = "PreferSameZone",
     .old_value = "PreferClose"},
});

constexpr auto istio_sidecar = std::to_array<Row>({on_pod("inject")});

constexpr auto linkerd = std::to_array<Row>({on_pod("inject")});

constexpr auto linkerd_config = std::to_array<Row>({
    {"opaque-ports", grammar::ports},
    on_pod("proxy-*"),
});

constexpr auto linkerd_balancer = std::to_array<Row>({
    {"failure-accrual", words("consecutive|unified")},
    {"failure-accrual-consecutive-max-failures", number("0|4294967295", "a whole number")},
});

constexpr auto kubernetes = std::to_array<Row>({
    {"", {}, "spec.publishNotReadyAddresses: true"},
});

constexpr std::string_view prometheus_page =
    "https://github.com/prometheus-community/helm-charts/blob/main/charts/prometheus/values.yaml";
constexpr std::string_view aws_page =
    "https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/service/"
    "annotations/";
constexpr std::string_view alb_page =
    "https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/ingress/"
    "annotations/";
constexpr std::string_view nginx_page =
    "https://kubernetes.github.io/ingress-nginx/user-guide/nginx-configuration/annotations/";
constexpr std::string_view google_page =
    "https://cloud.google.com/kubernetes-engine/docs/concepts/service-load-balancer-parameters";
constexpr std::string_view google_source =
    "https://github.com/kubernetes/ingress-gce/blob/master/pkg/annotations/service.go";
constexpr std::string_view azure_page =
    "https://kubernetes-sigs.github.io/cloud-provider-azure/topics/loadbalancer/";
constexpr std::string_view external_dns_page =
    "https://kubernetes-sigs.github.io/external-dns/latest/docs/annotations/annotations/";
constexpr std::string_view istio_page =
    "https://istio.io/latest/docs/reference/config/annotations/";
constexpr std::string_view linkerd_page = "https://linkerd.io/2/reference/proxy-configuration/";
constexpr std::string_view linkerd_breakers = "https://linkerd.io/2/reference/circuit-breaking/";
constexpr std::string_view kubernetes_page =
    "https://kubernetes.io/docs/reference/labels-annotations-taints/";

constexpr std::string_view google = "GKE";
constexpr std::string_view aws_controller = "the AWS Load Balancer Controller";

constexpr auto families = std::to_array<AnnotationFamily>({
    {"prometheus.io/", "Prometheus", prometheus_page, prometheus},
    {"service.beta.kubernetes.io/aws-load-balancer-", aws_controller, aws_page, aws,
     BadValue::rejected},
    {"service.beta.kubernetes.io/load-balancer-source-ranges", "the cloud provider", aws_page,
     source_ranges, BadValue::rejected},
    {"alb.ingress.kubernetes.io/", aws_controller, alb_page, alb, BadValue::rejected},
    {"nginx.ingress.kubernetes.io/", "ingress-nginx", nginx_page, nginx},
    {"cloud.google.com/", google, google_source, google_cloud, BadValue::rejected},
    {"networking.gke.io/managed-certificates", google, google_page, google_certificates},
    {"beta.cloud.google.com/", google, google_source, google_beta, BadValue::rejected},
    {"networking.gke.io/", google, google_page, google_networking},
    {"service.kubernetes.io/", google, google_source, google_status},
    {"service.beta.kubernetes.io/azure-", "the Azure cloud provider", azure_page, azure,
     BadValue::rejected},
    {"external-dns.kubernetes.io/", "external-dns", external_dns_page, external_dns},
    {"external-dns.alpha.kubernetes.io/", "external-dns", external_dns_page, external_dns,
     BadValue::ignored, "0.22", "external-dns.kubernetes.io/"},
    {"networking.istio.io/", "Istio", istio_page, istio},
    {"sidecar.istio.io/", "Istio", istio_page, istio_sidecar},
    {"linkerd.io/", "Linkerd", linkerd_page, linkerd},
    {"config.linkerd.io/", "Linkerd", linkerd_page, linkerd_config},
    {"balancer.linkerd.io/", "Linkerd", linkerd_breakers, linkerd_balancer},
    {"service.alpha.kubernetes.io/tolerate-unready-endpoints", "Kubernetes", kubernetes_page,
     kubernetes, BadValue::ignored, "1.24"},
});

bool is_meant(const KnownAnnotation& annotation, std::string_view name) {
  if (!annotation.name.ends_with('*')) return annotation.name == name;
  return name.starts_with(annotation.name.substr(0, annotation.name.size() - 1));
}

}  // namespace

std::span<const AnnotationFamily> annotation_families() {
  return families;
}

std::optional<AnnotationEntry> find_annotation(std::string_view key) {
  for (const auto& family : families) {
    if (!key.starts_with(family.prefix)) continue;
    const auto name = key.substr(family.prefix.size());
    const auto found =
        std::find_if(family.annotations.begin(), family.annotations.end(),
                     [&](const KnownAnnotation& annotation) { return is_meant(annotation, name); });
    if (found != family.annotations.end()) return AnnotationEntry{&family, &*found};
  }
  return std::nullopt;
}

}  // namespace tempo_admission::policy
