"""Trees of kustomizations with one root. What they hold, and how a layer changes it, is up to a subject."""

import os

from projects.project import as_yaml

KUSTOMIZATION = {"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization"}
COMPONENT = {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component"}


class Layer:
    """One kustomization and the files beside it."""

    def __init__(self, project, folder, header):
        self.project, self.folder, self.fields = project, folder, dict(header)
        self.patch_files = 0

    def add(self, field, item):
        self.fields.setdefault(field, []).append(item)

    def file(self, name, content):
        self.project.write(f"{self.folder}/{name}", content)
        return name

    def include(self, field, other):
        self.add(field, os.path.relpath(other.folder, self.folder))

    def generate(self, name, files, **options):
        """A configMapGenerator with these keys, unless the layer has one of that name."""
        if any(generator["name"] == name for generator in self.fields.get("configMapGenerator", [])):
            return
        entries = [self.file(key, content) if self.project.chance(0.6)
                   else f"{key}={self.file(f'files/{name}-{key}', content)}" for key, content in files.items()]
        self.add("configMapGenerator", {"name": name, "files": entries, **options})

    def merge_patch(self, identity, body):
        """A strategic merge patch. With a target, the name in the patch does not count."""
        patch = identity | body
        if self.project.chance(0.5):
            self._patch(patch, {})
            return
        if self.project.chance(0.5):
            patch["metadata"] = {"name": "any"}
        self._patch(patch, {"target": self._target(identity)})

    def json_patch(self, identity, *operations):
        self._patch(list(operations), {"target": self._target(identity)})

    def _target(self, identity):
        kind, name = identity["kind"], identity["metadata"]["name"]
        if self.project.chance(0.1):
            return {"kind": kind, "name": "loki"}  # selects nothing, which kustomize allows
        group, _, version = identity["apiVersion"].rpartition("/")
        return self.project.pick({"kind": kind, "name": name}, {"kind": kind, "name": name}, {"kind": kind},
                                 {"group": group, "version": version, "kind": kind, "name": name},
                                 {"kind": kind, "name": name[:3] + ".*"})

    def _patch(self, patch, entry):
        if self.project.chance(0.5):
            self.add("patches", {"patch": as_yaml(patch), **entry})
            return
        self.patch_files += 1
        self.add("patches", {"path": self.file(f"patch-{self.patch_files}.yaml", patch), **entry})

    def save(self):
        self.file("kustomization.yaml", self.fields)


def change(layer, subject):
    for _ in range(layer.project.pick(1, 1, 2, 3)):
        subject.change(layer)


def build(project, subject):
    """Writes a base and up to two overlays with components, and returns what real kustomize makes of the top one."""
    layer = Layer(project, "base", KUSTOMIZATION)
    subject.start(layer)
    for folder in project.pick([], *[["overlays/prod"], ["shared", "overlays/prod"]] * 4):
        layer.save()
        below, layer = layer, Layer(project, folder, KUSTOMIZATION)
        layer.include("resources", below)
        if project.chance(0.35):
            component = Layer(project, f"components/for-{os.path.basename(folder)}", COMPONENT)
            change(component, subject)
            component.save()
            layer.include("components", component)
        change(layer, subject)
        if project.chance(0.4):
            layer.fields["namespace"] = project.pick("tracing", "monitoring")
        if subject.may_be_renamed and project.chance(0.3):
            layer.fields["namePrefix"] = os.path.basename(folder) + "-"
    layer.save()
    return project.run("kubectl", "kustomize", layer.folder)


def operation(op, path, *value):
    """One step of a JSON patch."""
    return {"op": op, "path": "/" + "/".join(map(str, path))} | ({"value": value[0]} if value else {})
