"""An inactive entry that was never declared fails the upgrade and `check --base`, unless the change also takes access away."""

import json
import re
import subprocess

import pytest
import yaml
from harness.provisioning import CHART, NAME, Tenants, in_days
from harness.tools import binary

INACTIVE = {"status": "inactive"}
BOTH = {"name": "both", "realms": [{"tenant": "maps"}, {"tenant": "news"}], "scopes": ["traces:read"]}
STORED = {"tenantsByName": {"maps": {}, "news": {}}, "access_policies": [BOTH], "tokens": [{"name": "desk", "access_policy": "both"}]}


def misspelt(maps=None, **more):
    return {"tenantsByName": {"maps": maps or {}, "news": {}, "mpas": {"write": INACTIVE}}} | more


def rotated(days):
    return {"read": {"rotation": {"generation": 2, "oldValueUntil": in_days(days)}}}


# Each change, with the entry that its error names, or None if it passes.
CHANGES = {
    "token": (misspelt(), "token write-mpas"),
    "tenant": ({"tenantsByName": {"maps": {}, "news": {}, "mpas": INACTIVE}}, "tenant mpas"),
    "access policy": ({"access_policies": [BOTH, BOTH | INACTIVE | {"name": "bth"}]}, "access policy bth"),
    "beside a planned rotation": (misspelt(rotated(2)), "token write-mpas"),
    "beside a revocation": (misspelt({"write": INACTIVE}), None),
    "beside a removal": (misspelt(tokens=[]), None),
    "beside an expiration": (misspelt({"expiration": in_days(-1)}), None),
    "beside an urgent rotation": (misspelt(rotated(-1)), None),
    "beside a lost tenant": (misspelt(access_policies=[BOTH | {"realms": [{"tenant": "maps"}]}]), None),
}


@pytest.fixture(scope="module", params=["helm", "helm4"])
def installed(cluster, folder, request):
    release = Tenants(cluster, folder, **STORED)
    release.helm_program = request.param
    assert release.upgrade()[0].returncode == 0
    return release


@pytest.mark.parametrize("change", CHANGES)
def test_the_chart_and_check_agree(installed, tmp_path, change):
    values, entry = CHANGES[change]
    for name, text in (("before", installed.values), ("after", installed.values | values)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "tenants.yaml").write_text(yaml.safe_dump(text))
    helm = installed.helm("upgrade", CHART, "--dry-run=server", "--values", tmp_path / "after/tenants.yaml", check=False)
    check = subprocess.run([binary(), "check", ".", "--base", "../before", "--format=json"], cwd=tmp_path / "after", capture_output=True,
                           text=True, check=False)
    errors = [found["message"].replace("'", "") for result in json.loads(check.stdout)["results"] for found in result["findings"]
              if found["severity"] == "error"]
    if entry:
        assert (helm.returncode, check.returncode) == (1, 1)
        assert f"revokes nothing: {entry}." in helm.stderr and "Correct the name, or delete the entry" in helm.stderr
        assert [entry in error for error in errors] == [True]
    else:
        assert (helm.returncode, check.returncode) == (0, 0), (helm.stderr, errors)
        assert "WARNING: these tokens were not declared before, so setting them to inactive revokes nothing: write-mpas" in helm.stdout


def test_the_error_shows_how_to_declare_a_tenant_with_one_token(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}})
    release.upgrade()
    secrets = release.versions()
    helm, runs = release.upgrade(tenantsByName={"maps": {}, "jobs": {"read": INACTIVE}})
    assert (helm.returncode, runs, release.versions()) == (1, [], secrets)
    in_error = "".join(re.findall(r"(?m)^  (\w+: .*\n)", helm.stderr + "\n")).replace("NAME", "jobs")
    with_expiration = ("tenants: [{name: batch}]\n"
                       "access_policies: [{name: write-batch, realms: [{tenant: batch}], scopes: [traces:write]}]\n"
                       'tokens: [{name: write-batch, access_policy: write-batch, expiration: "2099-01-01T00:00:00Z"}]\n')
    for tenant, lists in (("jobs", in_error), ("batch", with_expiration)):
        assert release.upgrade(tenantsByName={"maps": {}}, **yaml.safe_load(lists))[0].returncode == 0
        assert set(release.writers()) == {"maps", tenant} and not release.secret(f"tempo-token-read-{tenant}")


def test_a_token_that_only_the_password_file_has_can_be_revoked(cluster, folder):
    release = Tenants(cluster, folder, tenantsByName={"maps": {}})
    release.upgrade()
    older = cluster.api.get("ConfigMap", release.namespace, NAME).body["data"]
    release.upgrade(tenantsByName={"maps": {}, "news": {}})
    cluster.api.merge("ConfigMap", release.namespace, NAME, {"data": older})
    helm, _ = release.upgrade(tenantsByName={"maps": {}, "news": INACTIVE})
    assert (helm.returncode, set(release.writers())) == (0, {"maps"})
