#include "policy/lint/annotation_lint.hpp"

#include <gmock/gmock.h>

#include "policy/review.hpp"

namespace tempo_admission::policy::annotation_lint_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr const char* aws = "service.beta.kubernetes.io/aws-load-balancer-";

Json annotated(const Json& annotations, const Json& spec = Json::object()) {
  auto object = service("distributor");
  object["metadata"]["annotations"] = annotations;
  object["spec"].update(spec);
  return object;
}

// "code: message; hint", without the address of the documentation.
std::vector<std::string> faults_of(const Json& service, const Json& stored = nullptr) {
  const std::string now = service.dump();
  const std::string before = stored.dump();
  kube::JsonReader reader;
  kube::JsonReader old_reader;
  std::vector<std::string> faults;
  for (const auto& fault : lint_annotations(kube::Object(*reader.read({now, 0})),
                                            kube::Object(*old_reader.read({before, 0})))) {
    EXPECT_THAT(fault.hint, HasSubstr("; see https://"));
    faults.push_back(std::string(fault.info->code) + ": " + fault.message + "; " +
                     fault.hint.substr(0, fault.hint.find("; see ")));
  }
  return faults;
}

TEST(AnnotationLint, SaysWhatPrometheusIgnores) {
  EXPECT_THAT(
      faults_of(
          annotated({{"prometheus.io/scrape", "True"}, {"prometheus.io/port", "http-metrics"}})),
      ElementsAre(
          "annotation/bad-value: \"True\" in prometheus.io/scrape is ignored by Prometheus; "
          "write \"true\", in lower case",
          "annotation/bad-value: \"http-metrics\" in prometheus.io/port is ignored by "
          "Prometheus; write \"3200\", the number of that port"));
  EXPECT_THAT(faults_of(annotated({{"prometheus.io/port", "no-such-port"}})),
              ElementsAre(HasSubstr("write a number")));
}

TEST(AnnotationLint, SaysNothingOfWhatIsRightOrUnknown) {
  EXPECT_THAT(faults_of(annotated({{"prometheus.io/scrape", "false"},
                                   {"example.com/scrape", "True"},
                                   {std::string(aws) + "type", "external"},
                                   {std::string(aws) + "scheme", "internal"},
                                   {"external-dns.kubernetes.io/hostname", "a.example.com"},
                                   {"cloud.google.com/neg", R"({"ingress": true})"}})),
              IsEmpty());
  EXPECT_THAT(faults_of(service("distributor")), IsEmpty());
}

TEST(AnnotationLint, SaysWhatBelongsOnAnotherObject) {
  EXPECT_THAT(faults_of(annotated({{"alb.ingress.kubernetes.io/scheme", "internal"},
                                   {"linkerd.io/inject", "enabled"},
                                   {"cloud.google.com/neg-status", "{}"}})),
              ElementsAre(HasSubstr("reads it on an Ingress; move it there"),
                          HasSubstr("reads it on pods; move it there"),
                          HasSubstr("is written by a controller of GKE; remove it")));
}

TEST(AnnotationLint, LeavesToTheControllerWhatItWrote) {
  const auto object = annotated({{"cloud.google.com/neg-status", "{}"}});
  EXPECT_THAT(faults_of(object, object), IsEmpty());
}

TEST(AnnotationLint, SaysWhatAHeadlessServiceCannotHave) {
  const Json headless = {{"clusterIP", "None"}};
  EXPECT_THAT(faults_of(annotated({{std::string(aws) + "scheme", "internal"},
                                   {"external-dns.kubernetes.io/hostname", "a.example.com"}},
                                  headless)),
              ElementsAre(HasSubstr("it never gets a load balancer"),
                          HasSubstr("each of its pods gets a DNS record")));
}

TEST(AnnotationLint, SaysWhatMustStayAsItWasCreated) {
  const Json balancer = {{"type", "LoadBalancer"}};
  const auto before = annotated({{std::string(aws) + "type", "external"}}, balancer);
  const auto without = annotated(Json::object(), balancer);
  EXPECT_THAT(faults_of(before, before), IsEmpty());
  const auto fixed = ElementsAre(HasSubstr("must not change after the Service was created"));
  EXPECT_THAT(faults_of(annotated({{std::string(aws) + "type", "nlb"}}, balancer), before), fixed);
  EXPECT_THAT(faults_of(before, without), fixed);
  EXPECT_THAT(faults_of(without, before), fixed);
}

TEST(AnnotationLint, LetsAServiceBecomeALoadBalancer) {
  const auto balancer =
      annotated({{std::string(aws) + "type", "external"}}, {{"type", "LoadBalancer"}});
  EXPECT_THAT(faults_of(balancer, service("distributor")), IsEmpty());
  EXPECT_THAT(faults_of(service("distributor"), balancer), IsEmpty());
}

TEST(AnnotationLint, NamesWhatReplacedADeprecatedKeyOrValue) {
  EXPECT_THAT(faults_of(annotated({{"cloud.google.com/load-balancer-type", "Internal"}})),
              ElementsAre(HasSubstr("is deprecated; write networking.gke.io/load-balancer-type")));
  EXPECT_THAT(faults_of(annotated({{std::string(aws) + "type", "nlb-ip"}})),
              ElementsAre(HasSubstr("write external, with")));
}

// To the provider that is built in, `internal` is the only way to an internal load balancer.
TEST(AnnotationLint, KnowsWhichControllerOfAwsIsMeant) {
  const auto with_type = [](const Json& type) {
    Json annotations = {{std::string(aws) + "internal", "true"}};
    if (!type.is_null()) annotations[std::string(aws) + "type"] = type;
    return annotated(annotations);
  };
  EXPECT_THAT(faults_of(with_type("nlb")), IsEmpty());
  EXPECT_THAT(faults_of(with_type(nullptr)),
              ElementsAre(HasSubstr(", if the AWS Load Balancer Controller manages this Service")));
  EXPECT_THAT(faults_of(with_type("external")), ElementsAre(HasSubstr("aws-load-balancer-scheme")));
}

struct Reading {
  std::string key;
  const char* value;
  const char* finding;  // a part of the only finding; nullptr: the reader accepts the value
  Json others = Json::object();
  Json spec = Json::object();
};

void expect_readings(const std::vector<Reading>& readings) {
  for (auto [key, value, finding, annotations, spec] : readings) {
    annotations[key] = value;
    const auto faults = faults_of(annotated(annotations, spec));
    if (finding == nullptr)
      EXPECT_THAT(faults, IsEmpty()) << annotations;
    else
      EXPECT_THAT(faults, ElementsAre(HasSubstr(finding))) << annotations;
  }
}

// As cloud-provider-azure reads them, in pkg/consts/helpers.go and pkg/provider.
TEST(AnnotationLint, ReadsValuesAsAzureDoes) {
  const std::string azure = "service.beta.kubernetes.io/azure-";
  const auto interval = azure + "load-balancer-health-probe-interval";
  const auto probes = azure + "load-balancer-health-probe-num-of-probe";
  expect_readings({
      {probes, "1", "rejected by the Azure cloud provider; write 2 to 23"},
      {probes, "23", nullptr},
      {probes, "24", "write 2 to 23"},
      {interval, "59\n", nullptr},
      {interval, "60", "write 5 to 59 seconds"},
      {probes, "4", nullptr, {{interval, "29"}}},
      {probes, "4", "the probes take 120 seconds or more", {{interval, "30"}}},
      {azure + "load-balancer-tcp-idle-timeout", "100", nullptr},
      {azure + "load-balancer-tcp-idle-timeout", "101", "write 4 to 100 minutes"},
      {azure + "load-balancer-enable-high-availability-ports", "True", nullptr},
      {azure + "load-balancer-disable-tcp-reset", "True", nullptr},
      {azure + "pls-create", "TRUE", nullptr},
      {azure + "load-balancer-internal", "True", "is ignored by"},
      {azure + "pip-tags", "a=b\\,c", "is ignored by"},
  });
}

// As aws-load-balancer-controller (pkg/service, pkg/annotations) and cloud-provider-aws read them.
TEST(AnnotationLint, ReadsValuesAsTheReaderOfAwsThatIsMeantDoes) {
  const auto protocol = std::string(aws) + "backend-protocol";
  const auto tags = std::string(aws) + "additional-resource-tags";
  const Json controller = {{std::string(aws) + "type", "external"}};
  const Json provider = {{std::string(aws) + "type", "nlb"}};
  expect_readings({
      {protocol, "https", nullptr},
      {protocol, "ssl", nullptr, controller},
      {protocol, "SSL", "is ignored by", controller},
      {protocol, "https", "write ssl or tcp", controller},
      {protocol, "https", "write ssl or tcp", provider},
      {tags, "a=b\\,c", nullptr, controller},
      {tags, "a=b,c", nullptr},
      {tags, "a=b,c", nullptr, provider},
      {tags, "a=b,c", "is rejected by", controller},
      {tags, "a=b,c", "is rejected by", provider, {{"loadBalancerClass", "service.k8s.aws/nlb"}}},
      {std::string(aws) + "scheme", "Internal", "is rejected by the AWS Load Balancer Controller"},
      {std::string(aws) + "type", "External", "is ignored by"},
  });
}

TEST(AnnotationLint, ReadsValuesAsGkeAndTheMeshesDo) {
  expect_readings({
      {"cloud.google.com/load-balancer-type", "Internl", "the load balancer is external"},
      {"balancer.linkerd.io/failure-accrual", "unified", nullptr},
      {"networking.istio.io/traffic-distribution", "preferSameZone", nullptr},
      {"networking.istio.io/traffic-distribution", "preferclose", "is deprecated"},
  });
}

TEST(AnnotationLint, NamesTheVersionThatStoppedReadingAKey) {
  expect_readings({
      {"service.alpha.kubernetes.io/tolerate-unready-endpoints", "true",
       "is ignored by Kubernetes since 1.24; write spec.publishNotReadyAddresses: true"},
      {"external-dns.alpha.kubernetes.io/ttl", "60",
       "is ignored by external-dns since 0.22; add external-dns.kubernetes.io/ttl with"},
      {"external-dns.alpha.kubernetes.io/ttl",
       "60",
       nullptr,
       {{"external-dns.kubernetes.io/ttl", "60"}}},
  });
}

TEST(AnnotationLint, RepeatsNoCredentialAndNoLongValue) {
  const std::string token = "glsa_abcdefghijklmnopqrstuvwxyz012345";
  for (const auto& value : {token, std::string(1000, 'x')}) {
    const auto faults = faults_of(annotated({{"prometheus.io/scheme", value}}));
    ASSERT_EQ(faults.size(), 1);
    EXPECT_THAT(faults.front(), HasSubstr("this value in prometheus.io/scheme"));
  }
}

TEST(AnnotationLint, IsBounded) {
  Json many = Json::object();
  for (int i = 0; i < 3000; ++i) many["nginx.ingress.kubernetes.io/a" + std::to_string(i)] = "";
  EXPECT_EQ(faults_of(annotated(many)).size(), max_annotation_faults);
}

}  // namespace
}  // namespace tempo_admission::policy::annotation_lint_test
