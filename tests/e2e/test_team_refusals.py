"""A refused upgrade of tempo-tenants under the default policy names the values that help, and never blocks a revocation."""

import os
import re
import subprocess

import pytest
from harness.objects import unique
from harness.provisioning import Tenants
from harness.release import GUARDED, Release
from harness.tools import CACHE
from support.objects import config_map, with_metadata

EXPIRING = "policy.tenants[0].name=declared-tenants,policy.tenants[0].declared.requireExpiration=true"
COMMON = {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}


def team(days=30, **more):
    return {"expiration": "2099-01-01T00:00:00Z", "limits": {"compaction": {"block_retention": f"{days}d"}}, **more}


# The tokens of `old` are from before the policy, which they break.
DEPLOYED = {"old": {}, "shop": team(), "mail": team()}
REFUSED = {"the declaration": DEPLOYED | {"shop": team(90), "new": {}}, "the limits": {"old": {}, "mail": team()}}


@pytest.fixture
def teams(cluster, folder):
    release = Tenants(cluster, folder, limits={"configMap": "limits", "common": COMMON}, tenantsByName=DEPLOYED)
    assert release.upgrade()[0].returncode == 0
    webhook = Release(cluster, folder / unique("refusals"), *GUARDED, "--set", EXPIRING, replicas=1)
    webhook.start()
    yield release
    webhook.stop()


def test_a_refused_upgrade_stores_nothing_and_a_revocation_follows(cluster, teams):
    def stored():
        return cluster.kubectl("get", "configmaps,roles", "--namespace", teams.namespace, "--output", "yaml",
                               "--selector", "!tempo-admission.io/only-compare").stdout

    before = stored()
    for entries in REFUSED.values():
        assert "denied" in teams.upgrade(tenantsByName=entries)[0].stderr
        assert stored() == before
    helm, _ = teams.upgrade("--atomic", tenantsByName=DEPLOYED | {"shop": team(status="inactive")})
    assert helm.returncode == 0, helm.stderr
    assert set(teams.writers()) == {"old", "mail"}


def test_a_revocation_excuses_nothing_else(teams):
    assert "denied" in teams.upgrade(tenantsByName=DEPLOYED | {"shop": team(status="inactive"), "new": {}})[0].stderr
    assert "change/loses-traces" in teams.upgrade(tenantsByName=DEPLOYED | {"shop": team(1, status="inactive")})[0].stderr
    teams.run_cron_job()
    assert set(teams.writers()) == {"old", "mail"}


@pytest.mark.parametrize(("refused", "edit"), [
    ("the declaration", r"/^    tokens:/,$s/^      name: write-shop$/&\n      status: inactive/"),
    ("the limits", r"s/^    tokens:$/&\n    - {name: write-shop, access_policy: write-old, status: inactive}/")], ids=list(REFUSED))
def test_the_printed_command_revokes_in_a_half_stored_release(cluster, teams, refused, edit):
    helm, _ = teams.upgrade("--no-hooks", tenantsByName=REFUSED[refused])
    teams.run_cron_job()
    assert "shop" in teams.writers()
    command = re.search(r"(?m)^ +(kubectl .* edit .*)$", helm.stderr)[1]
    editor = {"KUBE_EDITOR": f"sed -i '{edit}'", "PATH": f"{CACHE / 'bin'}:{os.environ['PATH']}"}
    subprocess.run(["sh", "-c", command], env=cluster.environment() | editor, check=True)
    teams.run_cron_job()
    assert set(teams.writers()) == {"old", "mail"}


def test_a_new_team_is_led_to_the_config_map_of_tempo_and_then_to_a_confirmation(cluster, teams):
    config = ("{multitenancy_enabled: true, storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}},"
              " overrides: {per_tenant_override_config: /limits/overrides.yaml}, backend_worker: {compaction: {block_retention: 720h}}}")
    labels = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/version": "3.1.2"}
    metadata = with_metadata(name="traces-config", namespace=teams.namespace, labels=labels)
    assert cluster.api.create(config_map({"tempo.yaml": config}, metadata)).ok

    valid = DEPLOYED | {"old": {"expiration": "2099-01-01T00:00:00Z"}}
    lost = teams.upgrade(tenantsByName=valid | {"new": team()})[0].stderr
    assert lost.count("in limits.tempoConfigMap of this chart's values") == 2 and "tempo.neighbours" not in lost
    named = "--set=limits.tempoConfigMap=traces-config"
    shorter = teams.upgrade(named, tenantsByName=valid | {"new": team(7)})[0].stderr
    assert "Tenant 'new' would keep traces for 7d, less than the default" in shorter
    assert "If the tenant has never sent traces, confirm the change in the policy's suppressions." in shorter
    assert "revoke" not in lost + shorter
    same = teams.upgrade(named, tenantsByName=valid | {"new": team()})[0]
    assert same.returncode == 0, same.stderr


def test_a_field_of_another_version_is_led_to_the_charts_key(teams):
    limits = "limits.common.metrics_generator.processor.local_blocks.max_live_traces=5"
    known = teams.upgrade("--set", limits, "--set-string=limits.tempoVersion=3.1")[0]
    assert known.returncode == 1 and "reads this, set limits.tempoVersion in this chart's values" in known.stderr
    unknown = teams.upgrade("--set", limits)[0]
    assert unknown.returncode == 0 and "Tempo's version is unknown, and Tempo 3.0 and 3.1 refuse this" in unknown.stderr
    assert "Set limits.tempoVersion in this chart's values" in unknown.stderr
