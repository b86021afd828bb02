"""The small release of support.sequences, deployed by Helm into a namespace of its own."""

import json
import subprocess

import yaml
from support.sequences import oracle
from support.sequences.releases import objects_of

from harness.tools import tool


class Tempo:
    def __init__(self, cluster, chart, release="pier"):
        self.release = release
        self.cluster, self.chart, self.namespace = cluster, chart, cluster.create_namespace("sequence")
        self.program = "helm"
        (chart / "templates").mkdir()
        (chart / "Chart.yaml").write_text("{apiVersion: v2, name: pier, version: 1.0.0}")

    def helm(self, *arguments):
        return subprocess.run([tool(self.program), *arguments, "--namespace", self.namespace], env=self.cluster.environment(),
                              text=True, capture_output=True, timeout=120, check=False)

    def deploy(self, values, *flags):
        return self.deploy_objects(objects_of(values), *flags)

    def deploy_objects(self, objects, *flags):
        (self.chart / "templates" / "all.yaml").write_text(yaml.safe_dump_all(objects))
        return self.helm("upgrade", "--install", self.release, self.chart, *flags)

    def keeps(self):
        """The days of each tenant if all pods restarted now. Each must start."""
        listed = self.cluster.kubectl("get", "deployments,configmaps", "--namespace", self.namespace, "--output", "json").stdout
        stored = {one["metadata"]["name"]: one for one in json.loads(listed)["items"]}
        pods = oracle.restarted(stored)
        assert pods.keys() == {name for name, one in stored.items() if one["kind"] == "Deployment"}
        return oracle.kept_by(pods.values(), stored)


def generations(tempo):
    return {one["metadata"]["name"]: one["metadata"]["generation"] for one in tempo.cluster.api.list("Deployment", tempo.namespace)}
