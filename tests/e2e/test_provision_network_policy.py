"""With the gateway, `networkPolicy.enabled` must be set, but its absence never holds up a revocation."""

import re
import shutil

import pytest
import yaml
from harness.provisioning import CHART, NAME, Tenants, in_days, running_jobs
from harness.tools import REPOSITORY

UNSET = "networkPolicy.enabled is not set"
ROTATED = {"rotation": {"generation": 2, "oldValueUntil": in_days(-1)}}


@pytest.fixture(params=["helm", "helm4"])
def release(cluster, folder, request):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}, "news": {}}, networkPolicy={})
    release.helm_program = request.param
    return release


def policies_of(release):
    """The UID and the spec of each NetworkPolicy of the release, by its name."""
    stored = release.cluster.kubectl("get", "networkpolicy", "--namespace", release.namespace, "--output=yaml")
    return {policy["metadata"]["name"]: (policy["metadata"]["uid"], policy["spec"]) for policy in yaml.safe_load(stored.stdout)["items"]}


def test_an_install_explains_both_choices(release):
    helm, runs = release.upgrade()
    choices = re.findall(r"(?m)^  (networkPolicy: \{.*?\})", helm.stderr)
    assert (helm.returncode, runs, UNSET in helm.stderr, len(choices)) == (1, [], True, 2)
    for choice in map(yaml.safe_load, choices):
        assert release.upgrade(**choice)[0].returncode == 0
        assert bool(policies_of(release)) == choice["networkPolicy"]["enabled"]


@pytest.mark.parametrize("enabled", [True, False])
def test_only_an_upgrade_that_ends_access_may_omit_the_value_and_it_leaves_the_policy_alone(release, enabled):
    release.upgrade(f"--set=networkPolicy.enabled={enabled},networkPolicy.alsoFrom[0].ipBlock.cidr=10.1.0.0/16")
    policy = policies_of(release)
    assert policy.keys() == ({NAME, f"{NAME}-scale-down"} if enabled else set())
    for news in ({"write": ROTATED}, {"write": ROTATED | {"status": "inactive"}}):
        helm, _ = release.upgrade(tenantsByName={"maps": {}, "news": news})
        assert (helm.returncode, policies_of(release), UNSET in helm.stdout) == (0, policy, True), helm.stderr
        assert set(release.writers()) == {"maps"}  # A rotated token has another user name.
        assert UNSET in release.upgrade()[0].stderr
    assert "write-news" not in release.secret("tempo-gateway-htpasswd")[".htpasswd"]


def test_a_revocation_whose_job_did_not_run_can_be_repeated_without_the_value(release):
    release.upgrade("--set", "networkPolicy.enabled=false")
    release.declare(tenantsByName={"maps": {}})
    assert set(release.writers()) == {"maps", "news"}
    assert (release.upgrade()[0].returncode, set(release.writers())) == (0, {"maps"})


def test_the_changelogs_step_migrates_values_that_relied_on_the_default(release, tmp_path):
    older = shutil.copytree(CHART, tmp_path / "tempo-tenants")
    (older / "values.yaml").write_text((CHART / "values.yaml").read_text().replace("enabled: null", "enabled: false"))
    values = tmp_path / "tenants.yaml"
    values.write_text("tenantsByName: {maps: {}}\n")
    step, = re.findall(r"`(networkPolicy: \{enabled: false\})`", (REPOSITORY / "CHANGELOG.md").read_text())
    with running_jobs(release.cluster, release.namespace, release.folder / "hook"):
        release.helm("install", older, "--values", values)
        secrets = release.versions()
        assert UNSET in release.helm("upgrade", CHART, "--values", values, check=False).stderr
        assert UNSET in release.helm("upgrade", CHART, "--reset-then-reuse-values", check=False).stderr
        release.helm("upgrade", CHART, "--reuse-values")
        values.write_text(f"{values.read_text()}{step}\n")
        release.helm("upgrade", CHART, "--values", values)
    assert (release.versions(), policies_of(release)) == (secrets, {})
