// What a survey says about the volumes, the environment and the gaps of an installation.
#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/examine.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/layers.hpp"
#include "tempo_admission/discovery/survey.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/helm/tenant_files.hpp"

namespace tempo_admission::discovery::installed_facts_test {
namespace {

using Files = std::map<std::string, std::string>;
using Texts = std::map<std::string, std::string>;

ReadFile reader_of(const Files& files) {
  return [&files](const std::string& name) {
    return files.contains(name) ? std::optional(files.at(name)) : std::nullopt;
  };
}

Installation installation_in(const Files& files) {
  std::vector<FileFacts> facts;
  std::vector<std::string_view> names;
  for (const auto& [name, text] : files) {
    names.push_back(name);
    if (!name.ends_with(".env"))
      facts.push_back(examine_file({.file = name, .path = name, .text = text}));
  }
  return survey(facts, names, reader_of(files)).installations.at(0);
}

TempoContainer container_in(const Files& files) {
  return installation_in(files).readers.at(0).process;
}

Texts volumes_of(const TempoContainer& container) {
  Texts volumes;
  for (const FileSystem& one : container.file_systems)
    volumes[one.path] = one.sub_path.empty() ? one.volume : one.volume + '/' + one.sub_path;
  return volumes;
}

// The variables whose texts differ.
std::string changed(TempoContainer before, TempoContainer after) {
  Texts all = before.environment;
  all.insert(after.environment.begin(), after.environment.end());
  std::string names;
  for (const auto& [name, text] : all)
    if (before.environment[name] != after.environment[name]) names += name;
  return names;
}

std::string stateful_set(const std::string& of_container, const std::string& volumes = "[]") {
  return "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: tempo}, spec: {"
         "volumeClaimTemplates: [{metadata: {name: data}}], template: {spec: {volumes: " +
         volumes + ", containers: [{name: tempo, image: grafana/tempo, args: [-config.file=/t], " +
         of_container + "}]}}}}";
}

std::string service(const std::string& more) {
  return "services:\n  tempo: {image: grafana/tempo, command: [-config.file=/t], " + more + "}\n";
}

TEST(Volumes, OfAPodLastUnlessTheyGoWithIt) {
  const auto pod = stateful_set(
      "volumeMounts: [{name: data, mountPath: /a}, {name: b, mountPath: /b, subPath: x},"
      "{name: c, mountPath: /c}, {name: d, mountPath: /d}, {name: e, mountPath: /e}]",
      "[{name: b, persistentVolumeClaim: {claimName: old}}, {name: c, emptyDir: {}},"
      "{name: d, nfs: {server: nas, path: /t}}, {name: e, ephemeral: {}}]");
  EXPECT_EQ(volumes_of(container_in({{"tempo.yaml", pod}})), (Texts{{"/a/", "claim 'data-tempo-0'"},
                                                                    {"/b/", "claim 'old'/x"},
                                                                    {"/c/", ""},
                                                                    {"/d/", "nfs volume 'nas:/t'"},
                                                                    {"/e/", ""}}));
}

TEST(Volumes, OfComposeLastIfTheyHaveANameOrAPath) {
  const auto file = service("volumes: ['a:/a', './b/:/b', /c, 'd:/d'], tmpfs: /e") +
                    "volumes: {d: {name: shared}}";
  EXPECT_EQ(volumes_of(container_in({{"compose.yaml", file}})), (Texts{{"/a/", "volume 'a'"},
                                                                       {"/b/", "directory 'b'"},
                                                                       {"/c/", ""},
                                                                       {"/d/", "volume 'shared'"},
                                                                       {"/e/", ""}}));
}

TEST(Environment, OfComposeChangesByVariable) {
  const auto with = [](const std::string& dot_env, const std::string& env_file) {
    const auto file = service("environment: ['A=${X}', B, C=1], env_file: [t.env, absent.env]");
    return container_in({{"compose.yaml", file}, {".env", dot_env}, {"t.env", env_file}});
  };
  const auto before = with("X=1\nB=1", "C=1\nD=1");
  EXPECT_EQ(changed(before, with("X=2\nB=1\nY=1", "C=1\nD=1")), "A");
  EXPECT_EQ(changed(before, with("X=1\nB=2", "C=2\nD=2")), "BD");
  EXPECT_TRUE(before.environment.contains("*"));
}

TEST(Environment, OfAPodHasTheDataThatItRefersTo) {
  const auto with = [](const std::string& data) {
    const auto pod = stateful_set(
        "envFrom: [{prefix: P, configMapRef: {name: env}}], env: [{name: A, valueFrom: "
        "{configMapKeyRef: {name: env, key: X}}}, {name: B, value: '$(A)h'}, {name: C, value: c}]");
    return container_in(
        {{"tempo.yaml", pod},
         {"env.yaml",
          "{apiVersion: v1, kind: ConfigMap, metadata: {name: env}, data: " + data + "}"}});
  };
  EXPECT_EQ(changed(with("{X: a, Z: a}"), with("{X: b, Z: a}")), "ABPX");
  EXPECT_EQ(changed(with("{X: a, Z: a}"), with("{X: a, Z: b}")), "PZ");
}

TEST(Environment, OfAPodHasTheNamesOfObjectsThatAreNotThere) {
  const auto with = [](const std::string& name) {
    return container_in(
        {{"tempo.yaml", stateful_set("envFrom: [{secretRef: {name: " + name + "}}]")}});
  };
  EXPECT_EQ(changed(with("a"), with("b")), "*");
  EXPECT_EQ(changed(with("a"), with("a")), "");
}

TEST(Environment, OfAPodHasTheEnvFilesOfKustomize) {
  const auto with = [](const std::string& lines) {
    return container_in(
        {{"tempo.yaml", stateful_set("envFrom: [{configMapRef: {name: env}}]")},
         {"kustomization.yaml",
          "resources: [tempo.yaml]\nconfigMapGenerator: [{name: env, envs: [t.env]}]"},
         {"t.env", lines}});
  };
  EXPECT_EQ(changed(with("A=1\nB=1"), with("A=1\nB=2")), "B");
}

Files release(const std::string& chart, const std::string& version, const std::string& more) {
  return {{"release.yaml",
           "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: traces}, "
           "spec: {chart: {spec: {chart: " +
               chart + ", version: " + version + "}}, " + more + "}}"}};
}

helm::RunningTempo tempo_of(const Files& files, const std::string& upgrade_to = {}) {
  Documents documents(reader_of(files));
  const auto merged = merge_values(*installation_in(files).release, documents);
  return helm::tenant_files(merged.values, documents.texts(), {.upgrade_to = upgrade_to})
      .configs.at(0)
      .back()
      .tempo;
}

TEST(Volumes, OfTheChartTempoAreNamedAfterTheRelease) {
  const auto with = [](const std::string& values) {
    return volumes_of(tempo_of(release("tempo", "2.2.4", "values: " + values)).containers.at(0));
  };
  EXPECT_EQ(with("{persistence: {enabled: true}}"),
            (Texts{{"/var/tempo", "claim 'storage-traces-tempo-0'"}}));
  EXPECT_EQ(with("{persistence: {enabled: false}}"), Texts());
  EXPECT_EQ(with("{tempo: {extraVolumeMounts: [{name: a, mountPath: /a}]}, extraVolumes: [{name: "
                 "a, hostPath: {path: /t}}]}"),
            (Texts{{"/a", "hostPath volume '/t'"}}));
}

TEST(Environment, OfAChartIsTheGlobalOneBelowThatOfTheComponent) {
  const auto with = [](const std::string& global) {
    const auto values = "values: {global: {extraEnv: [{name: A, value: " + global +
                        "}, {name: B, value: " + global +
                        "}]}, compactor: {extraEnv: [{name: A, value: own}]}}";
    return tempo_of(release("tempo-distributed", "2.26.2", values)).containers.at(0);
  };
  EXPECT_EQ(changed(with("a"), with("b")), "B");
}

TEST(Environment, OfAChartHasTheDataThatItsValuesReferTo) {
  const auto with = [](const std::string& data) {
    auto files =
        release("tempo", "2.2.4", "values: {tempo: {extraEnvFrom: [{configMapRef: {name: env}}]}}");
    files["env.yaml"] =
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: env}, data: " + data + "}";
    return tempo_of(files).containers.at(0);
  };
  EXPECT_EQ(changed(with("{A: a, B: a}"), with("{A: a, B: b}")), "B");
}

TEST(BundledStore, IsGoneWithTheChartForTempo3) {
  const auto files = release("tempo-distributed", "2.26.2", "values: {minio: {enabled: true}}");
  EXPECT_EQ(tempo_of(files).bundled_store, "MinIO");
  EXPECT_EQ(tempo_of(files, "3.0").bundled_store, "");
  EXPECT_EQ(tempo_of(release("tempo-distributed", "2.26.2", "values: {}")).bundled_store, "");
}

TEST(Upgrade, OfAReleaseWithItsOwnConfigStartsFromTheTempoOfItsChart) {
  const auto files = release("tempo-distributed", "2.26.2", "values: {config: 'target: all'}");
  EXPECT_EQ(tempo_of(files, "3.0").of_chart, tempo_of(files).of_chart);
}

TEST(Gaps, NameTheOneValueThatTheyHide) {
  const auto only_value = [](const Files& files) {
    std::vector<Gap> gaps = installation_in(files).gaps;
    Documents documents(reader_of(files));
    if (gaps.empty()) gaps = merge_values(*installation_in(files).release, documents).gaps;
    return gaps.at(0).only_value;
  };
  const std::string helm = "helm install tempo grafana/tempo ";
  EXPECT_EQ(only_value(release("tempo", "2.2.4",
                               "valuesFrom: [{kind: Secret, name: s, targetPath: a.b}]")),
            "a.b");
  EXPECT_EQ(only_value(release("tempo", "2.2.4", "valuesFrom: [{kind: Secret, name: s}]")), "");
  EXPECT_EQ(only_value({{"install.sh", helm + "--set-file a.b=key.txt"}}), "a.b");
  EXPECT_EQ(only_value({{"install.sh", helm + "--set-file a.b=one,c=two"}}), "");
  EXPECT_EQ(only_value({{"install.sh", helm + "--set tempo.retention=$DAYS"}}), "tempo.retention");
}

}  // namespace
}  // namespace tempo_admission::discovery::installed_facts_test
