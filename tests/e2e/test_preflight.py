"""Tempo's chart with preflight-values.yaml, under both Helms: a refusal comes before anything has changed."""

import json
import re
import subprocess

import pytest
from harness.installation import NAME
from harness.objects import unique
from harness.release import CHART, GUARDED, Release
from harness.tools import REPOSITORY, tool

TEMPO = REPOSITORY / "tests" / "charts" / "preflight"
POLICY = """\
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
tenants:
- {name: overrides, deleteProtection: true}
"""
TO_3 = "tempo=3.0.3"


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    values = *GUARDED, "--set-literal", f"policy.inline={POLICY}"
    release = Release(cluster, folder / unique("preflight"), *values)
    release.start()
    yield release
    release.stop()


def use_policy(release, text):
    if release.cluster.api.get("ConfigMap", release.namespace, NAME).body["data"]["policy.yaml"] != text:
        assert release.cluster.api.merge("ConfigMap", release.namespace, NAME, {"data": {"policy.yaml": text}}).ok
        release.sync_and_wait("policy")


class Tempo:
    def __init__(self, cluster, helm):
        self.cluster, self.helm, self.namespace = cluster, helm, cluster.create_namespace("preflight")

    def deploy(self, *values):
        command = [
            tool(self.helm),
            "upgrade",
            "--install",
            "grove",
            TEMPO,
            "--namespace",
            self.namespace,
            "--reset-values",
            "-f",
            CHART / "preflight-values.yaml",
            *(f"--set={value}" for value in values),
        ]
        return subprocess.run(command, env=self.cluster.environment(), text=True, capture_output=True, timeout=120, check=False)

    def objects(self):
        listed = self.cluster.kubectl("get", "deployments,configmaps", "--namespace", self.namespace, "--output", "json").stdout
        return {one["metadata"]["name"]: one for one in json.loads(listed)["items"]}

    def released(self):
        return {name: one for name, one in self.objects().items() if not name.endswith("-preflight")}

    def assert_is_upgraded(self, done):
        assert done.returncode == 0, done.stderr
        objects = self.objects()
        assert set(objects) == {"grove", "grove-config", "grove-runtime"}
        assert objects["grove"]["spec"]["template"]["spec"]["containers"][0]["image"] == "grafana/tempo:3.0.3"


@pytest.fixture(params=["helm", "helm4"])
def tempo(request, cluster, webhook):
    use_policy(webhook, POLICY)
    tempo = Tempo(cluster, request.param)
    done = tempo.deploy()
    assert done.returncode == 0 and "configmap/not-read" not in done.stderr, done.stderr
    return tempo


def test_a_refusal_moves_nothing_and_does_not_block_the_next_upgrade(tempo):
    before = tempo.released()
    for value, code in (
        ("tenantRetention=72h", "change/loses-traces"),
        ("rateKey=rate_limit", "overrides/unknown-field"),
        ("retention=72h", "change/loses-traces"),
    ):
        refused = tempo.deploy(TO_3, value)
        assert refused.returncode != 0 and code in refused.stderr and "-preflight" in refused.stderr, refused.stderr
        assert tempo.released() == before
    tempo.assert_is_upgraded(tempo.deploy(TO_3))
    protected = tempo.cluster.api.delete("ConfigMap", tempo.namespace, "grove-runtime")
    assert "tenants/delete-protected" in protected.message


def test_the_entry_in_the_refusal_of_a_copy_confirms_the_real_update_too(tempo, webhook):
    refused = tempo.deploy(TO_3, "tenantRetention=72h")
    entry = re.search(r"- \{code: .*?\}", refused.stderr.replace('\\"', '"'))
    assert entry, refused.stderr
    use_policy(webhook, f"{POLICY}suppressions:\n{entry[0]}\n")
    tempo.assert_is_upgraded(tempo.deploy(TO_3, "tenantRetention=72h"))


def test_a_copy_has_the_very_text_of_its_original(tempo, webhook):
    """Otherwise it would count as a change of the tenants."""
    use_policy(webhook, POLICY.replace("deleteProtection: true", f"allowedChangers: [{NAME}]"))
    tempo.assert_is_upgraded(tempo.deploy(TO_3))
