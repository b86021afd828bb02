"""A HelmRelease of Flux and an Application of Argo CD, as subjects of a kustomize tree.

Neither controller runs here. Real kustomize makes the object, and real Helm gets its values in the controller's order.
"""

import yaml

from projects import helm, kustomize, settings
from projects.kustomize import operation
from projects.project import Refused, as_yaml, nested


class Release:
    """What both kinds share: patches of the chart's version and of the values in the object."""

    may_be_renamed = True
    identity = values_at = version_at = None

    def __init__(self, project):
        self.project = project

    def removable(self):
        tenant = ("tempo", "per_tenant_overrides", self.project.pick(*settings.TENANTS))
        return (*self.values_at, *self.project.pick(tenant, tenant, (*tenant, "compaction"), ("tempo", "retention"),
                                                    ("tempo", "ingester", "max_block_duration")))

    def merge_values(self, layer):
        tenant = (*self.values_at, "tempo", "per_tenant_overrides", self.project.pick(*settings.TENANTS))
        layer.merge_patch(self.identity, self.project.pick(
            nested(self.values_at, settings.later_values(self.project)),
            nested(self.values_at, settings.later_values(self.project)),
            nested(self.removable(), None),
            nested(tenant, {"$patch": "delete"}),
            nested(tenant, {"$patch": "replace"} | settings.limits(self.project)),
        ))

    def edit_values(self, layer):
        tempo = (*self.values_at, "tempo")
        layer.json_patch(self.identity, self.project.pick(
            operation("add", (*tempo, "retention"), settings.duration(self.project)),
            operation("add", (*tempo, "tag"), self.project.pick(*settings.TAGS)),
            operation("replace", (*tempo, "per_tenant_overrides"), settings.tenants(self.project)),
            operation("remove", self.removable()),
        ))

    def set_version(self, layer):
        version = self.project.pick(*helm.RELEASES)
        if self.project.chance(0.5):
            layer.merge_patch(self.identity, nested(self.version_at, version))
        else:
            layer.json_patch(self.identity, operation("replace", self.version_at, version))

    def built(self):
        """The release's object and all objects, as kustomize prints them."""
        objects = list(yaml.safe_load_all(kustomize.build(self.project, self)))
        return next(each for each in objects if each["kind"] == self.identity["kind"]), objects


class HelmRelease(Release):
    identity = {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": "tempo"}}
    values_at, version_at = ("spec", "values"), ("spec", "chart", "spec", "version")
    # Tells kustomize that valuesFrom names ConfigMaps, so that it follows their prefixes and hashes.
    references = {"nameReference": [{"kind": "ConfigMap", "version": "v1",
                                     "fieldSpecs": [{"kind": "HelmRelease", "path": "spec/valuesFrom/name"}]}]}

    def start(self, layer):
        self.may_be_renamed = self.project.chance(0.6)
        self.options = {} if self.may_be_renamed else {"options": {"disableNameSuffixHash": True}}
        sources = [{"kind": "ConfigMap", "name": "tempo-values"},
                   {"kind": "ConfigMap", "name": "tempo-site", "valuesKey": "site.yaml"}]
        self.sources = sources[:self.project.pick(0, 1, 2)]
        chart = {"chart": "tempo", "version": self.project.pick(*helm.RELEASES),
                 "sourceRef": {"kind": "HelmRepository", "name": "grafana-community", "namespace": "flux-system"}}
        spec = {"interval": "10m", "chart": {"spec": chart}, "values": settings.first_values(self.project)}
        if self.sources:
            spec["valuesFrom"] = self.sources
            if self.project.chance(0.6):
                spec["values"] = settings.later_values(self.project)
        layer.add("resources", layer.file("release.yaml", self.identity | {"spec": spec}))
        for source in self.sources:
            layer.generate(source["name"], self.files_of(source), **self.options)
        if self.sources and self.may_be_renamed:
            layer.add("configurations", layer.file("references.yaml", self.references))

    def files_of(self, source):
        values = settings.later_values if "valuesKey" in source else settings.first_values
        return {source.get("valuesKey", "values.yaml"): values(self.project)}

    def change(self, layer):
        changes = [self.merge_values, self.merge_values, self.edit_values, self.set_version]
        self.project.pick(*changes, *[self.regenerate, self.list_sources] * bool(self.sources))(layer)

    def regenerate(self, layer):
        source = self.project.pick(*self.sources)
        layer.generate(source["name"], self.files_of(source), behavior=self.project.pick("merge", "replace"),
                       **self.options)

    def list_sources(self, layer):
        sources = self.project.pick(self.sources[::-1], self.sources[:1], self.sources[-1:])
        layer.merge_patch(self.identity, {"spec": {"valuesFrom": sources}})


class Application(Release):
    identity = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "tempo"}}
    helm_at = ("spec", "source", "helm")
    values_at, version_at = (*helm_at, "valuesObject"), ("spec", "source", "targetRevision")

    def start(self, layer):
        values = settings.first_values(self.project)
        options = {"values": as_yaml(values)} if self.project.chance(0.25) else {"valuesObject": values}
        if self.project.chance(0.4):
            options["parameters"] = self.parameters()
        source = {"repoURL": helm.REPOSITORY, "chart": "tempo", "targetRevision": self.project.pick(*helm.RELEASES),
                  "helm": options}
        spec = {"project": "default", "destination": {"name": "in-cluster", "namespace": "tracing"}, "source": source}
        layer.add("resources", layer.file("application.yaml", self.identity | {"spec": spec}))

    def parameters(self):
        chosen = dict(settings.setting(self.project) for _ in range(self.project.pick(1, 2)))
        return [{"name": ".".join(path), "value": str(value)} for path, value in chosen.items()]

    def change(self, layer):
        self.project.pick(self.merge_values, self.merge_values, self.edit_values, self.set_version,
                          self.set_parameters)(layer)

    def set_parameters(self, layer):
        if self.project.chance(0.6):
            layer.merge_patch(self.identity, nested(self.helm_at, {"parameters": self.parameters()}))
        else:
            layer.json_patch(self.identity, operation("add", (*self.helm_at, "parameters"), self.parameters()))


def flux(project):
    """Flux merges valuesFrom in order, and then values (fluxcd/pkg, chartutil/values.go)."""
    release, objects = HelmRelease(project).built()
    spec, layers = release["spec"], []
    data = {each["metadata"]["name"]: each["data"] for each in objects if each["kind"] == "ConfigMap"}
    for source in spec.get("valuesFrom", []):
        if source["name"] not in data:
            raise Refused(f"Flux finds no ConfigMap {source['name']}")
        layers.append(data[source["name"]][source.get("valuesKey", "values.yaml")])
    return helm.render(project, spec["chart"]["spec"]["version"], [*layers, as_yaml(spec.get("values", {}))])


def argo_cd(project):
    """Argo CD takes valuesObject instead of values, and parameters after them (its docs/user-guide/helm.md)."""
    source = Application(project).built()[0]["spec"]["source"]
    options = source["helm"]
    values = as_yaml(options["valuesObject"]) if "valuesObject" in options else options["values"]
    flags = [f"--set={each['name']}={each['value']}" for each in options.get("parameters", [])]
    return helm.render(project, source["targetRevision"], [values], flags)
