"""Drawn upgrades, failures and rollbacks of tempo-tenants: after each, the manual's steps end a leaked password at nginx."""

import contextlib
import copy
import json
import random
import re

import pytest
import yaml
from harness.documented import sections, shell_blocks, yaml_blocks
from harness.gateway import Gateway
from harness.objects import unique
from harness.processes import wait_until
from harness.provisioning import NAME, Tenants, in_days, revoking_editor
from harness.release import GUARDED, Release
from harness.tenant_installer import Installer
from harness.tools import DOCUMENTS
from support.draws import draws

EMERGENCIES = sections("emergencies.md")
FEDERAL = yaml.safe_load((DOCUMENTS / "policies/federal.yaml").read_text())
USER, = FEDERAL["tenants"][1]["allowedChangers"]
APPS = "token-clients"
COMMON = {"ingestion": {"rate_limit_bytes": 10**7, "burst_size_bytes": 10**7}}
CONFIG = json.dumps({"multitenancy_enabled": True, "usage_report": {"reporting_enabled": False},
                     "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
                     "overrides": {"per_tenant_override_config": "/tenant-limits/overrides.yaml"}})
TYPO = {"limits": {"compaction": {"block_retension": "1h"}}}
EXPIRATION = in_days(30)


def example_policies():
    """Returns each policy of the manual that restricts declared tenants."""
    found = {path.stem: yaml.safe_load(path.read_text()) for path in sorted((DOCUMENTS / "policies").glob("*.yaml"))}
    recipe, = yaml_blocks(sections("validating-tenants.md")["Require a format for tenant names"])
    found["tenant-names"] = yaml.safe_load(recipe)["policy"]
    values, = yaml_blocks(sections("policy-tenants.md")["Declared tenants"])
    found["policy-tenants"] = yaml.safe_load(values.replace("[tempo]", f"[{APPS}]"))["policy"]
    return {name: policy for name, policy in found.items()
            if any(rule["name"] == "declared-tenants" and rule.get("mode") != "off" for rule in policy.get("tenants", []))}


POLICIES = example_policies()


class Platform:
    """A release, and a permitted user who keeps its last accepted values in a file."""

    def __init__(self, cluster, folder, draw):
        self.draw = draw
        self.release = Tenants(cluster, folder, limits={"configMap": "tenant-limits", "common": COMMON})
        # A new tenant needs a confirmation unless the webhook can read tempo.yaml.
        cluster.kubectl("create", "configmap", "tempo-config", "--namespace", self.release.namespace, f"--from-literal=tempo.yaml={CONFIG}")
        self.installer = Installer(self.release, USER, ["system:masters"])
        self.release.helm_flags = ["--kubeconfig", self.installer.kubeconfig]
        self.gateway = Gateway(self.release.folder / "nginx")
        self.revisions = {}  # the teams of each successful upgrade
        self.teams = {}
        # Each operation is followed by a leak, which uses up a token, and one team may be forgotten.
        assert self.upgrade({f"team-{number}": {"expiration": EXPIRATION} for number in range(len(OPERATIONS) + 1)})

    def close(self):
        self.gateway.stop()

    def note_revision(self, printed, teams):
        if revision := re.search(r"STATUS: deployed\nREVISION: (\d+)", printed):
            self.teams = self.revisions[int(revision[1])] = teams
        return bool(revision)

    def upgrade(self, teams, *flags):
        return self.note_revision(self.release.upgrade(*flags, tenantsByName=teams)[0].stdout, teams)

    def onboard(self, *flags, prefix="team", **fields):
        # All releases put their Secrets into one namespace, so the name has a part of this one's.
        name = f"{prefix}-{self.release.namespace[-6:]}-{self.draw.randrange(10**4)}"
        return self.upgrade(self.teams | {name: {"expiration": EXPIRATION, "secretNamespace": APPS} | fields}, *flags)

    def forget_a_team(self):
        forgotten = self.draw.choice(sorted(self.teams))
        self.upgrade({name: entry for name, entry in self.teams.items() if name != forgotten})

    def roll_back(self):
        revision = self.draw.choice(sorted(self.revisions))
        if self.release.roll_back(revision)[0].returncode == 0:
            self.teams = self.revisions[revision]

    def answer(self, login):
        self.gateway.mount(self.release.secret("tempo-gateway-htpasswd"))
        return self.gateway.ask(login, "/v1/traces")

    def login(self, team):
        return self.release.login(f"write-{team}", self.teams[team].get("secretNamespace"))

    def working_teams(self):
        passwords = self.release.secret("tempo-gateway-htpasswd")[".htpasswd"]
        return sorted(team for team in self.teams if f".write-{team}:" in passwords)

    def revoke(self, team):
        """Follows "A leaked token". A failure needs its own row in that section's table."""
        section = EMERGENCIES["A leaked token"]
        self.teams = copy.deepcopy(self.teams)
        self.teams[team] |= yaml.safe_load(yaml_blocks(section)[0])["tenantsByName"]["shop"]
        self.installer.write_values(tenantsByName=self.teams)
        with self.installer.jobs() as runs:
            printed = self.installer.type(shell_blocks(section)[0], (0, 1))
            if self.note_revision(printed, self.teams):
                return
            expected, = re.findall(r"(?m)^\| `(tenants/[^`]*)`.*\(#revoke-without-helm\)", section)
            assert f"[{expected}]" in printed, printed
            self.installer.type(revoking_editor(f"write-{team}") + shell_blocks(EMERGENCIES["Revoke without Helm"])[0])
            wait_until(lambda: runs, "the Job to end")


OPERATIONS = {
    "onboard": Platform.onboard,
    "onboard what the policy forbids": lambda platform: platform.onboard(prefix="guest", expiration=in_days(999)),
    "onboard with refused limits": lambda platform: platform.onboard(**TYPO),
    "fail halfway": lambda platform: platform.onboard("--no-hooks", **TYPO),
    "fail and roll back": lambda platform: platform.onboard("--atomic", **TYPO),
    "forget a team": Platform.forget_a_team,
    "roll back": Platform.roll_back,
}


@pytest.fixture
def start(cluster, folder):
    cluster.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": APPS}})  # It may exist already.
    with contextlib.ExitStack() as running:
        def under(policy, seed=0):
            rules = [f"--set-json=policy.{key}={json.dumps(POLICIES[policy].get(key, []))}" for key in ("tenants", "configs")]
            # Only a webhook that reads ConfigMaps refuses limits before anything is stored.
            reads = f"--set=readConfigMaps.enabled={json.dumps(seed % 2 == 0)}"
            running.enter_context(Release(cluster, folder / unique("leaks"), *GUARDED, *rules, reads, replicas=1))
            return running.enter_context(contextlib.closing(Platform(cluster, folder, random.Random(f"{policy} {seed}"))))

        yield under


@pytest.mark.parametrize("seed", range(draws(1, 4)))
@pytest.mark.parametrize("policy", POLICIES)
def test_from_every_state_the_steps_for_a_leak_end_in_401(start, policy, seed):
    platform, leaked = start(policy, seed), []
    # The federal policy refuses the most, so it meets every operation by day too.
    length = len(OPERATIONS) if policy == "federal" else draws(3, len(OPERATIONS))
    series = platform.draw.sample(sorted(OPERATIONS), length)
    for operation in series:
        OPERATIONS[operation](platform)
        team = platform.draw.choice(platform.working_teams())
        leaked.append(platform.login(team))
        assert platform.answer(leaked[-1]) == f"200 {team}", (series, operation)
        platform.revoke(team)
        assert {platform.answer(login) for login in leaked} == {"401"}, (series, operation)


def test_a_release_with_a_leftover_preflight_declaration_revokes_and_onboards(cluster, start):
    platform = start("federal")
    namespace, leaked = platform.release.namespace, platform.login("team-0")
    leftover = cluster.api.get("ConfigMap", namespace, NAME).body
    leftover["metadata"] = {"name": f"{NAME}-preflight", "labels": leftover["metadata"]["labels"],
                            "annotations": {"helm.sh/hook": "pre-install,pre-upgrade"}}
    cluster.kubectl("create", *platform.release.helm_flags, "--namespace", namespace, "--filename=-", stdin=json.dumps(leftover))
    platform.revoke("team-0")
    assert platform.answer(leaked) == "401"
    assert platform.onboard()
    assert {stored["metadata"]["name"] for stored in cluster.api.list("ConfigMap", namespace)} == {NAME, "tenant-limits", "tempo-config"}


def test_a_team_that_a_reader_names_is_removed_as_the_page_says(start):
    platform = start("federal")
    release, others = platform.release, platform.teams
    realms = [{"tenant": name} for name in ("team-0", "team-1", "search")]
    release.values |= {"access_policies": [{"name": "all", "realms": realms, "scopes": ["traces:read"]}],
                       "tokens": [{"name": "grafana", "access_policy": "all", "expiration": EXPIRATION}]}
    assert platform.upgrade(others | {"search": {"expiration": EXPIRATION}})
    helm, _ = release.upgrade(tenantsByName=others | {"search": {"expiration": EXPIRATION, "status": "inactive"}})
    assert "grafana: queries with its old user name get 401" in helm.stdout
    restarted = release.login("grafana")
    assert "remove that realm if the tenant has left" in release.upgrade(tenantsByName=others)[0].stderr
    realms.pop()
    platform.installer.type(shell_blocks(sections("team-limits.md")["Remove a team"])[0])
    helm, _ = release.upgrade()
    assert helm.returncode == 0 and "restart" not in helm.stdout, helm.stderr
    platform.gateway.mount(release.secret("tempo-gateway-htpasswd"))
    assert platform.gateway.ask(restarted, "/api/search") == "200 team-0|team-1"
