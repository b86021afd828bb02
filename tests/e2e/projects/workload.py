"""A Deployment of Tempo with its ConfigMap, as the subject of a kustomize tree."""

from projects import kustomize, settings
from projects.kustomize import operation
from projects.project import as_yaml, nested

DEPLOYMENT = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "tempo"}}
CONFIG_MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "tempo-config"}}
POD = ("spec", "template", "spec")
IMAGE, MIRROR = "grafana/tempo", "registry.example.com/grafana/tempo"
DIGEST = "sha256:" + "0123456789abcdef" * 4
SIDECAR = {"name": "proxy", "image": "nginx:1.27.0"}


def deployment(image, arguments, mounts, volumes, others=()):
    tempo = {"name": "tempo", "image": image, "args": arguments, "volumeMounts": mounts}
    return DEPLOYMENT | nested(POD, {"containers": [tempo, *others], "volumes": volumes})


class Workload:
    may_be_renamed = True

    def __init__(self, project):
        self.project = project
        self.generated = project.chance(0.6)

    def start(self, layer):
        self.tempo = deployment(self.image(), self.arguments(), [{"name": "config", "mountPath": "/conf"}],
                                [{"name": "config", "configMap": {"name": "tempo-config"}}],
                                [dict(SIDECAR)] if self.project.chance(0.4) else [])
        layer.add("resources", layer.file("deployment.yaml", self.tempo))
        if self.generated:
            layer.generate("tempo-config", self.files())
        else:
            layer.add("resources", layer.file("configmap.yaml", CONFIG_MAP | {"data": self.files()}))
        if self.project.chance(0.3):
            self.set_image(layer)

    def change(self, layer):
        self.project.pick(self.set_image, self.merge_container, self.edit_container, self.regenerate, self.regenerate,
                          self.patch_files)(layer)

    def image(self):
        return f"{IMAGE}:{self.project.pick(*settings.TEMPOS)}"

    def arguments(self):
        return ["-config.file=/conf/tempo.yaml"] + ["-config.expand-env=true"] * self.project.pick(0, 1)

    def files(self):
        return {"tempo.yaml": as_yaml(settings.config(self.project, "/conf/overrides.yaml")),
                "overrides.yaml": as_yaml(settings.overrides(self.project))}

    def one_file(self):
        return self.project.pick(*self.files().items())

    def set_image(self, layer):
        tag = {"newTag": self.project.pick(*settings.TEMPOS)}
        fields = self.project.pick(tag, tag, tag, tag, {"newName": MIRROR}, {"newName": MIRROR} | tag,
                                   tag | {"digest": DIGEST}, {"digest": DIGEST})
        layer.add("images", {"name": self.project.pick(IMAGE, IMAGE, IMAGE, IMAGE, MIRROR, "tempo"), **fields})

    def merge_container(self, layer):
        """Containers merge by name and mounts by path, while arguments are replaced."""
        whole = self.tempo["spec"]["template"]["spec"]["containers"][0] | {"image": self.image()}
        containers = self.project.pick(
            [{"name": "tempo", "image": self.image()}],
            [{"name": "tempo", "args": self.arguments()}],
            [SIDECAR, {"name": "tempo", "image": self.image(), "env": [{"name": "GOGC", "value": "80"}]}],
            [{"name": "proxy", "image": "nginx:1.29.0", "args": ["-g", "daemon off;"]}],
            [{"name": "proxy", "$patch": "delete"}],
            [whole, {"$patch": "replace"}],
        )
        pod = {"containers": containers}
        if self.project.chance(0.2):
            pod = {"containers": [{"name": "tempo", "volumeMounts": [{"name": "data", "mountPath": "/var/tempo"}]}],
                   "volumes": [{"name": "data", "emptyDir": {}}]}
        layer.merge_patch(DEPLOYMENT, nested(POD, pod))

    def edit_container(self, layer):
        """A merge may have moved the containers, so the first one is tested: kustomize refuses if it is another."""
        first = (*POD, "containers", 0)
        layer.json_patch(DEPLOYMENT, operation("test", (*first, "name"), "tempo"), self.project.pick(
            operation("replace", (*first, "image"), self.image()),
            operation("add", (*first, "args", "-"), "-config.expand-env=true"),
            operation("replace", (*first, "args"), self.arguments()),
        ))

    def regenerate(self, layer):
        if self.project.chance(0.4):
            layer.generate("tempo-config", self.files(), behavior="replace")
        else:
            layer.generate("tempo-config", dict([self.one_file()]), behavior="merge")

    def patch_files(self, layer):
        key, text = self.one_file()
        if self.project.chance(0.6):
            layer.merge_patch(CONFIG_MAP, {"data": {key: text}})
        else:
            layer.json_patch(CONFIG_MAP, operation("replace", ("data", key), text))


def workload(project):
    return kustomize.build(project, Workload(project))
