// A table that describes how each deployment tool declares a Helm release. If a release has a key
// that its tool's row does not list, kind_of_unlisted_key() decides what that key may hide.
#pragma once

#include <utility>

#include <array>
#include <cstdint>
#include <string_view>
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// The kind of content under a key of a release.
enum class ValuesSourceKind : std::uint8_t {
  values,       // a mapping, YAML in a string, or a list of mappings and file names
  patch,        // a mapping in which a null removes a key from earlier layers
  files,        // a file name, or a list of them
  chart_files,  // files relative to the chart, or to a repository, as in "$values/a.yaml"
  objects,      // references to keys of ConfigMaps and Secrets
  parameters,   // --set: a list of names and values, or a mapping of any depth
  strings,      // like `parameters`, for --set-string
  typed         // like `parameters`, but strings other than true, false and null stay strings
};

// The placeholders that a tool substitutes before it passes the values to Helm.
enum class Substitution : std::uint8_t {
  nothing,
  templates,   // "{{ }}" in the release itself
  references,  // like `templates`, plus "ref+" in all values
  braces,      // "${ }" in all values
  environment  // "$NAME" in parameters
};

struct ValuesLayerKey {
  std::string_view path = {};
  ValuesSourceKind key_content = ValuesSourceKind::values;
  std::string_view superseded_by = {};  // if this key is present, the tool ignores `path`
};

// Describes how one tool declares a release. A YAML mapping uses the first schema for which one of
// these holds:
// - It is the `spec` of an object whose kind is `parent`.
// - It is an item of a list whose key is `parent`.
// - It has one of the `identifying_keys`.
struct ReleaseSchema {
  Tool tool;
  std::string_view parent = {};
  std::array<std::string_view, 4> identifying_keys = {};
  std::string_view chart;
  std::string_view version;
  std::string_view repository;
  std::array<ValuesLayerKey, 4> layers = {};  // later layers override earlier ones
  // Other keys that cannot change the values, in the format of report_unsupported_keys().
  std::string_view harmless_keys = {};
  Substitution substitution = Substitution::nothing;
  // Settings outside the release's mapping that may change the release, as pairs of a path from the
  // document's root and a word. A setting counts if the word appears anywhere under the path.
  std::array<std::pair<std::string_view, std::string_view>, 2> outer_settings = {};
};

// clang-format off
inline constexpr auto release_schemas = std::to_array<ReleaseSchema>({
    // argo-cd: docs/user-guide/helm.md, util/helm/cmd.go, reposerver/repository/repository.go
    {Tool::argo_cd, "", {"repoURL", "targetRevision", "helm.valuesObject", "helm.parameters"},
     "chart", "targetRevision", "repoURL",
     {{{"helm.valueFiles", ValuesSourceKind::chart_files}, {"helm.values", ValuesSourceKind::values, "helm.valuesObject"},
       {"helm.valuesObject"}, {"helm.parameters", ValuesSourceKind::parameters}}},
     "path ref name directory helm.releaseName helm.ignoreMissingValueFiles helm.passCredentials "
     "helm.skipCrds helm.skipSchemaValidation helm.skipTests helm.version helm.namespace "
     "helm.kubeVersion helm.apiVersions",
     Substitution::environment, {{{"spec.templatePatch", "helm"}}}},
    // Flux v1, Crossplane
    {Tool::helm, "", {"chart.name"}, "chart.name", "chart.version", "chart.repository",
     {{{"values"}, {"set", ValuesSourceKind::parameters}}},
     "chart.url chart.pullSecretRef namespace releaseName targetNamespace wait waitTimeout timeout "
     "skipCreateNamespace skipCRDs helmVersion rollback test"},
    // helm-controller: docs/spec/v2/helmreleases.md; fluxcd/pkg: chartutil/values.go
    {Tool::flux, "HelmRelease", {"chart.spec", "chartRef"}, "chart.spec.chart", "chart.spec.version", "",
     {{{"valuesFrom", ValuesSourceKind::objects}, {"values"}}},
     "chart.metadata chart.spec.sourceRef chart.spec.interval chart.spec.reconcileStrategy "
     "chart.spec.verify chartRef interval timeout releaseName targetNamespace storageNamespace "
     "dependsOn install upgrade rollback uninstall test driftDetection maxHistory suspend "
     "serviceAccountName kubeConfig persistentClient commonMetadata healthCheckExprs waitStrategy "
     "postRenderStrategy chart.kind chart.spec.url chart.spec.ref chart.spec.provider "
     "chart.spec.secretRef chart.spec.certSecretRef chart.spec.proxySecretRef chart.spec.insecure "
     "chart.spec.serviceAccountName chart.spec.layerSelector chart.spec.timeout "
     "chart.spec.ignoreMissingValuesFiles",
     Substitution::nothing, {{{"spec.upgrade", "preserveValues"}}}},
    // k3s-io/helm-controller: pkg/controllers/chart/chart.go
    {Tool::k3s, "HelmChart", {"valuesContent"}, "chart", "version", "repo",
     {{{"valuesContent"}, {"values"}, {"set", ValuesSourceKind::typed}}},
     "targetNamespace createNamespace helmVersion bootstrap jobImage backOffLimit timeout repoCA "
     "failurePolicy repoCAConfigMap authSecret authPassCredentials dockerRegistrySecret plainHTTP "
     "insecureSkipTLSVerify podSecurityContext securityContext takeOwnership serverSide "
     "forceConflicts driver"},
    // kustomize: api/types/helmchartargs.go
    {Tool::kustomize, "helmCharts", {"valuesInline"}, "name", "version", "repo",
     {{{"valuesFile", ValuesSourceKind::files}, {"valuesInline", ValuesSourceKind::patch},
       {"additionalValuesFiles", ValuesSourceKind::files}}},
     "releaseName namespace valuesMerge=override includeCRDs skipHooks skipTests apiVersions "
     "kubeVersion nameTemplate debug devel"},
    // Helm: docs/topics/charts.md
    {Tool::umbrella_chart, "dependencies", {}, "name", "version", "repository", {},
     "alias condition enabled import-values"},
    // skaffold: pkg/skaffold/helm/args.go
    {Tool::skaffold, "", {"remoteChart", "chartPath"}, "remoteChart", "version", "repo",
     {{{"valuesFiles", ValuesSourceKind::files}, {"overrides"}, {"setValues", ValuesSourceKind::parameters}}},
     "name chartPath namespace createNamespace wait recreatePods skipBuildDependencies skipTests "
     "useHelmSecrets upgradeOnChange dependsOn",
     Substitution::nothing, {{{"profiles", "patches"}, {"deploy.helm.flags", "--set"}}}},
    // helmfile: docs/index.md
    {Tool::helmfile, "releases", {}, "chart", "version", "",
     {{{"values"}, {"set", ValuesSourceKind::parameters}, {"setString", ValuesSourceKind::strings}}},
     "name namespace labels needs installed condition createNamespace wait waitForJobs timeout "
     "atomic cleanupOnFail force historyMax hooks kubeContext disableValidation verify devel "
     "disableValidationOnInstall disableOpenAPIValidation missingFileHandler skipDeps recreatePods "
     "rollbackOnFailure forceConflicts takeOwnership serverSide skipSchemaValidation",
     Substitution::references, {{{"helmDefaults", "--set"}, {"helmDefaults", "postRenderer"}}}},
    // kubernetes.core: plugins/modules/helm.py
    {Tool::ansible, "", {"chart_ref"}, "chart_ref", "chart_version", "chart_repo_url",
     {{{"values_files", ValuesSourceKind::files}, {"values"}, {"release_values"}}},
     "name release_name namespace release_namespace create_namespace state release_state wait "
     "wait_timeout timeout atomic force kubeconfig kubeconfig_path context kube_context "
     "update_repo_cache binary_path history_max skip_crds dependency_update validate_certs",
     Substitution::templates},
    // rancher/fleet: internal/bundlereader/resources.go. Pulumi has the same keys.
    {Tool::helm, "", {"chart"}, "chart", "version", "repo",
     {{{"values"}, {"valuesFiles", ValuesSourceKind::files}}},
     "name releaseName namespace repository repositoryOpts fetchOpts createNamespace force atomic "
     "takeOwnership timeoutSeconds waitForJobs maxHistory disableDependencyUpdate "
     "skipSchemaValidation disablePreProcess",
     Substitution::braces, {{{"targetCustomizations", "helm"}}}},
});
// clang-format on

}  // namespace tempo_admission::discovery
