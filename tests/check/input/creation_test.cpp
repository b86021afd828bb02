#include "check/input/creation.hpp"

#include <gtest/gtest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "table.hpp"

namespace tempo_admission::check::creation_test {
namespace {

using Json = nlohmann::json;

Json object(const std::string& api_version, const std::string& kind, const Json& metadata) {
  return {{"apiVersion", api_version}, {"kind", kind}, {"metadata", metadata}};
}

struct Plural {
  const char* api_version;
  const char* kind;
  const char* group;
  const char* version;
  const char* resource;
};

using Resources = TableTest<Plural>;

TEST_EACH_ROW(Resources, AreGuessedAsKubectlDoes) {
  const auto creation =
      creation_of(object(GetParam().api_version, GetParam().kind, Json::object()), "default");
  EXPECT_EQ(creation.group, GetParam().group);
  EXPECT_EQ(creation.version, GetParam().version);
  EXPECT_EQ(creation.resource, GetParam().resource);
}

ROWS(Table, Resources,
     {Plural{"v1", "ConfigMap", "", "v1", "configmaps"},
      Plural{"networking.k8s.io/v1", "NetworkPolicy", "networking.k8s.io", "v1", "networkpolicies"},
      Plural{"networking.k8s.io/v1", "Ingress", "networking.k8s.io", "v1", "ingresses"}});

TEST(CreationOf, GivesTheNamespaceWhereTheObjectHasNone) {
  const auto creation = creation_of(object("v1", "Service", {{"name", "a"}}), "tempo");
  EXPECT_EQ(creation.namespace_name, "tempo");
  EXPECT_EQ(Json::parse(creation.object)["metadata"]["namespace"], "tempo");
}

TEST(CreationOf, KeepsTheNamespaceOfTheObject) {
  const auto creation =
      creation_of(object("v1", "Service", {{"name", "a"}, {"namespace", "own"}}), "tempo");
  EXPECT_EQ(creation.namespace_name, "own");
}

TEST(CreationOf, ReplacesWhatIsNotUtf8) {
  const auto creation = creation_of(object("v1", "Service", {{"name", "a\xFF"}}), "tempo");
  EXPECT_EQ(Json::parse(creation.object)["metadata"]["name"], "a\xEF\xBF\xBD");
}

// The annotations of a Service that has `metadata`, once `added` are there, too.
Json annotations_after(const Json& metadata, const std::map<std::string, std::string>& added) {
  const auto text =
      with_annotations(creation_of(object("v1", "Service", metadata), "tempo"), added);
  return Json::parse(text.value())["metadata"]["annotations"];
}

TEST(WithAnnotations, KeepsThoseThatAreThere) {
  const std::map<std::string, std::string> added{{"b/c", "\"1\""}, {"d", "2"}};
  const Json alone{{"b/c", "\"1\""}, {"d", "2"}};
  EXPECT_EQ(annotations_after({{"annotations", {{"a", "0"}}}, {"name", "x"}}, added),
            Json({{"a", "0"}, {"b/c", "\"1\""}, {"d", "2"}}));
  EXPECT_EQ(annotations_after({{"annotations", Json::object()}}, added), alone);
  EXPECT_EQ(annotations_after({{"annotations", nullptr}}, added), alone);
  EXPECT_EQ(annotations_after(Json::object(), added), alone);
}

TEST(WithAnnotations, NeedsMetadata) {
  const Json bare{{"apiVersion", "v1"}, {"kind", "Service"}};
  EXPECT_FALSE(with_annotations(creation_of(bare, "tempo"), {{"a", "b"}}));
}

TEST(RequestOf, IsADryRunOfACreationByNobody) {
  const auto creation = creation_of(object("v1", "Service", {{"name", "a"}}), "tempo");
  kube::JsonReader reader;
  const auto json = reader.read({creation.object, 0});
  ASSERT_TRUE(json);
  const auto request = request_of(creation, *json);
  EXPECT_TRUE(request.is_core("Service"));
  EXPECT_TRUE(request.dry_run);
  EXPECT_EQ(request.operation, kube::Operation::create);
  EXPECT_EQ(request.username, "");
  EXPECT_EQ(request.object.name(), "a");
  EXPECT_FALSE(request.old_object.present());
}

}  // namespace
}  // namespace tempo_admission::check::creation_test
