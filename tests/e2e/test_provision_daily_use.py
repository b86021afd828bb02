"""Ordinary changes neither open a tenant nor cut a client off, and no old error holds up a revocation."""

import contextlib

import pytest
from harness.gateway import Gateway
from harness.provisioning import Tenants, running_jobs
from harness.tools import REPOSITORY

PASSWORDS = "tempo-gateway-htpasswd"
DEFAULT_POLICY = (REPOSITORY / "src/policy/presets/default.yaml").read_text()
PAST, FUTURE, LATER = "2020-01-01T00:00:00Z", "2098-01-01T00:00:00Z", "2099-01-01T00:00:00Z"


def upgrade(tenants, **by_name):
    helm, runs = tenants.upgrade(tenantsByName=by_name)
    assert helm.returncode == 0, helm.stderr
    assert [run.problems() for run in runs] == [[]]


@contextlib.contextmanager
def searching(tenants):
    """Yields a function that returns what nginx answers to each login, with the password file as it is then."""
    with Gateway(tenants.folder / "nginx") as gateway:

        def answers(*logins):
            gateway.mount(tenants.secret(PASSWORDS))
            return [gateway.ask(login, "/api/search") for login in logins]

        yield answers


def rotated(generation, until):
    return {"read": {"rotation": {"generation": generation, "oldValueUntil": until}}}


@pytest.fixture
def tenants(cluster, folder):
    return Tenants(cluster, folder)


def test_a_password_does_not_open_the_tenant_that_takes_over_its_tokens_name(tenants):
    upgrade(tenants, team_a={})
    old = tenants.login("read-team-a")
    upgrade(tenants, **{"team-a": {}})
    new = tenants.login("read-team-a")
    with searching(tenants) as answers:
        assert answers(old, (new[0], old[1]), new) == ["401", "401", "200 team-a"]


def test_old_values_outlast_a_rotation_and_a_rollback_until_a_past_time_ends_them(cluster, tenants):
    logins = []
    for shop in ({}, rotated(2, FUTURE), rotated(3, LATER)):
        upgrade(tenants, shop=shop)
        logins.append(tenants.login("read-shop"))
    with searching(tenants) as answers:
        assert (len(set(logins)), answers(*logins)) == (3, ["200 shop"] * 3)
        with running_jobs(cluster, tenants.namespace, tenants.folder / "hook"):
            tenants.helm("rollback", "1")
        assert answers(*logins) == ["200 shop"] * 3
        upgrade(tenants, shop=rotated(3, PAST))
        assert answers(*logins) == ["401", "401", "200 shop"]


def test_a_new_secret_namespace_gets_a_working_secret_and_the_old_one_works_until_a_rotation(cluster, tenants):
    apps = cluster.create_namespace("apps")
    upgrade(tenants, shop={})
    old = tenants.login("read-shop")
    upgrade(tenants, shop={"secretNamespace": apps})
    moved = tenants.login("read-shop", apps)
    with searching(tenants) as answers:
        assert answers(old, moved) == ["200 shop"] * 2
        upgrade(tenants, shop={"secretNamespace": apps, **rotated(2, PAST)})
        assert answers(old, moved, tenants.login("read-shop", apps)) == ["401", "401", "200 shop"]
        upgrade(tenants, shop=rotated(2, PAST))
        assert answers(old, tenants.login("read-shop")) == ["401", "200 shop"]


def test_a_tightened_policy_blocks_a_new_tenant_but_no_revocation(cluster, tenants, install):
    apps = cluster.create_namespace("apps")
    shop, billing = {"secretNamespace": apps}, {"read": {"status": "inactive"}}
    upgrade(tenants, shop=shop, billing={})
    logins = tenants.login("read-billing"), tenants.login("read-shop", apps)
    install(
        "enforce",
        policy=DEFAULT_POLICY.replace(
            "  format: tenants\n",
            """  format: tenants
  tenantIds: {allow: [billing, new]}
  declared: {requireExpiration: true, secretNamespaces: [elsewhere]}
""",
        ),
    )
    with searching(tenants) as answers:
        upgrade(tenants, shop=shop, billing=billing)
        assert answers(*logins) == ["401", "200 shop"]
        upgrade(tenants, shop={**shop, "status": "inactive"}, billing=billing)
        assert answers(*logins) == ["401", "401"]
    for by_name in ({"billing": billing, "new": {}}, {"billing": {}}):
        helm, runs = tenants.upgrade(tenantsByName=by_name)
        assert (helm.returncode, runs) == (1, []) and "' never expires" in helm.stderr
