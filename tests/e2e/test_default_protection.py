"""With only the image and `mode=enforce`, the chart refuses what deletes traces or stops Tempo, and allows the harmless twin."""

import json
from dataclasses import replace

import pytest
from harness.policy_check import checking_policies
from harness.release import ENFORCING, Release
from harness.tempo_release import Tempo
from harness.tempo_stacks import serve_tempo_stacks, tempo_stack
from support.sequences.releases import Values, objects_of
from support.sequences.upgrades import with_config_in_secret

LOSS, TYPO = "[change/loses-traces]", "[config/unknown-field]"
STORED = Values(chart="tempo-distributed", retention=30, tenants={"billing": 90, "search": 20})
CAP = [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": "50MB"}]}]


def distributed(*edit, **changes):
    """Returns a function that renders STORED with `changes` for a namespace, and replaces the first text of `edit` by the second."""

    def render(namespace):
        text = json.dumps(objects_of(replace(STORED, namespace=namespace, **changes)))
        assert not edit or edit[0] in text
        return json.loads(text.replace(*edit) if edit else text)

    return render


def monolithic(**changes):
    """The chart `tempo` has one ConfigMap for both files, and one StatefulSet."""

    def render(namespace):
        config, workload, _ = distributed(chart="tempo", **changes)(namespace)
        workload["spec"]["template"]["spec"]["containers"][0]["args"].remove("-target=compactor")
        return [config, workload | {"kind": "StatefulSet"}]

    return render


def in_secret(*edit, **changes):
    return lambda namespace: with_config_in_secret(distributed(*edit, **changes)(namespace))


def operated(retention="720h", **config):
    return lambda _: [tempo_stack({"retention": {"global": {"traces": retention}}, "extraConfig": {"tempo": config}})]


def with_tenants(**days):
    return {"tenants": STORED.tenants | days}


def with_default_rate(rate):
    return distributed("defaults: {}", f"defaults: {{ingestion: {{rate_limit_bytes: {rate}, burst_size_bytes: {rate}}}}}")


# Each row has the stored release, a harmful upgrade, the code of its refusal, and a similar upgrade that is harmless.
CHANGES = {
    "a shorter retention": (distributed(), distributed(retention=1), LOSS, distributed(retention=45)),
    "a shorter retention by a flag": (distributed(), distributed(flag=1), LOSS, distributed(flag=45)),
    "a tenant's shorter retention": (
        distributed(), distributed(**with_tenants(billing=2)), LOSS, distributed(**with_tenants(billing=120))),
    "a dropped retention": (distributed(), distributed(retention=None), LOSS, distributed(retention=None, defaults=30)),
    "a tenant's dropped retention": (
        distributed(), distributed(**with_tenants(billing=None)), LOSS, distributed(**with_tenants(search=None))),
    "a tenant's first entry": (distributed(), distributed(**with_tenants(shop=2)), LOSS, distributed(**with_tenants(shop=45))),
    "another bucket": (
        distributed(), distributed(bucket="traces"), LOSS, distributed("backend: gcs", "backend: gcs\\n    blocklist_poll: 4m")),
    "a TempoStack's shorter retention": (operated(), operated("24h"), LOSS, operated("1080h")),
    "a move to Tempo 3 without the retention": (distributed(), distributed(major=3, retention=None), LOSS, distributed(major=3)),
    "a typo": (distributed(), distributed(typo="config"), TYPO, distributed(defaults=30)),
    "a typo for the only StatefulSet": (monolithic(), monolithic(typo="config"), TYPO, monolithic(defaults=30)),
    "an incompatible image": (
        distributed(), distributed("tempo:2.10.8", "tempo:3.0.3"), "[manifest/would-not-start]",
        distributed("tempo:2.10.8", "tempo:2.10.5")),
    "a typo in a TempoStack": (operated(), operated(servr={"log_level": "warn"}), TYPO, operated(server={"log_level": "warn"})),
    "a tenant without a burst": (
        distributed(), distributed("burst_size_bytes", "max_traces_per_user"), "[overrides/no-rate-limit]",
        distributed("burst_size_bytes: 5000000", "burst_size_bytes: 6000000")),
}
CHANGES_WITH_A_SECRET = {
    "a typo": (in_secret(), in_secret(typo="config"), TYPO, in_secret(defaults=30)),
    "a shorter retention": (in_secret(), in_secret(retention=1), LOSS, in_secret(retention=45)),
    "a tenant's first entry": (in_secret(), in_secret(**with_tenants(shop=2)), "[change/not-known]", in_secret(**with_tenants(search=45))),
}


@pytest.fixture(scope="module")
def webhook(cluster, folder):
    serve_tempo_stacks(cluster)
    release = Release(cluster, folder / "default-protection", *ENFORCING, replicas=1)
    with checking_policies(cluster, release.namespace, release.folder / "hook"), release:
        yield release


@pytest.fixture
def tempo(cluster, webhook, tmp_path):
    return Tempo(cluster, tmp_path)


def assert_only_the_twin_passes(tempo, change, kinds="configmaps,deployments,statefulsets,tempostacks"):
    def contents():
        listed = tempo.cluster.kubectl("get", kinds, "--namespace", tempo.namespace, "--selector=owner!=helm", "--output=json")
        return {item["metadata"]["name"]: item.get("data") or item["spec"] for item in json.loads(listed.stdout)["items"]}

    stored, harmful, code, harmless = change
    installed = tempo.deploy_objects(stored(tempo.namespace))
    assert installed.returncode == 0, installed.stderr
    before = contents()

    refused = tempo.deploy_objects(harmful(tempo.namespace))
    assert refused.returncode == 1 and code in refused.stderr and "denied the request" in refused.stderr, refused.stderr
    assert contents() == before

    allowed = tempo.deploy_objects(harmless(tempo.namespace))
    assert allowed.returncode == 0, allowed.stderr
    assert contents() != before


@pytest.mark.parametrize("name", CHANGES)
def test_a_harmful_upgrade_changes_nothing(tempo, name):
    assert_only_the_twin_passes(tempo, CHANGES[name])


@pytest.mark.parametrize("name", CHANGES_WITH_A_SECRET)
def test_a_harmful_upgrade_changes_no_file_if_tempo_yaml_is_in_a_secret(tempo, name):
    # The webhook reads no Secrets, so it lets the pods restart with the file that is still stored.
    assert_only_the_twin_passes(tempo, CHANGES_WITH_A_SECRET[name], kinds="configmaps,secrets")


def test_a_cap_applies_to_the_defaults(webhook, tempo):
    webhook.upgrade("--set-json", f"policy.tenants={json.dumps(CAP)}")
    webhook.roll_out()
    change = distributed(), with_default_rate(500_000_000), "[configmap/defaults-above-limit]", with_default_rate(40_000_000)
    assert_only_the_twin_passes(tempo, change)
