"""A small chart of Tempo, with values for two versions that cannot use each other's files."""

import json
import subprocess

import yaml

from harness.tools import E2E, tool

CHART = E2E / "rollout_chart"
OLD, NEW = "2.10.8", "3.0.3"
REFUSED = "manifest/would-not-start"
WORKLOADS = "deployments,statefulsets"
FLAT = "overrides:\n  marker-tenant: {ingestion_rate_limit_bytes: 7654321, ingestion_burst_size_bytes: 7654321}\n"
SCOPED = "overrides:\n  marker-tenant: {ingestion: {rate_limit_bytes: 7654321, burst_size_bytes: 7654321}}\n"
# Neither version of Tempo starts with the files of the other.
TEMPO_2 = {"version": OLD, "config": "ingester: {max_block_duration: 17m}", "overrides": FLAT}
TEMPO_3 = {"version": NEW, "config": "backend_worker: {compaction: {block_retention: 336h}}",
           "overrides": SCOPED}
# The long times keep a busy machine from turning a refusal into a warning.
READING_WEBHOOK = ("--set", "mode=enforce,timeoutSeconds=30")


class Tempo:
    """A release of the stand-in chart, in a namespace of its own."""

    def __init__(self, cluster, folder):
        self.cluster, self.namespace, self._values = cluster, cluster.create_namespace("tempo"), folder / "values.yaml"

    def helm(self, program, verb, *arguments, values=None):
        if values is not None:
            self._values.write_text(yaml.safe_dump(values))
            arguments = (CHART, "--values", self._values, *arguments)
        return subprocess.run([tool(program), verb, "t", *arguments, "--namespace", self.namespace], text=True,
                              capture_output=True, env=self.cluster.environment(), timeout=120, check=False)

    def kubectl(self, *arguments, **options):
        return self.cluster.kubectl("--namespace", self.namespace, *arguments, **options)

    def objects(self, values):
        rendered = yaml.safe_load_all(self.helm("helm", "template", values=values).stdout)
        return [obj | {"metadata": obj["metadata"] | {"namespace": self.namespace}} for obj in rendered if obj]

    def apply(self, values, *flags, first="ConfigMap"):
        objects = self.objects(values)
        objects.sort(key=lambda obj: (obj["kind"] == "ConfigMap") != (first == "ConfigMap"))
        return self.kubectl("apply", "-f", "-", *flags, stdin=yaml.safe_dump_all(objects), check=False)

    def tags(self):
        items = json.loads(self.kubectl("get", WORKLOADS, "--output", "json").stdout)["items"]
        return {item["spec"]["template"]["spec"]["containers"][0]["image"].split(":")[1] for item in items}
