"""docs/emergencies.md, typed in after the install page's steps, by users who have only the rights that each section names."""

import json
import re

import pytest
import yaml
from harness import charts, provisioning
from harness.documented import Reader, sections, shell_blocks
from harness.documented_steps import INSTALL, edit_values, follow, install_with_helm, load_policy_if_confirmed, merged, uninstall, upgrade
from harness.gateway import Gateway
from harness.installation import CONFIGURATIONS, NAME, NAMESPACE, Installation
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, tenants, unique
from harness.owners import printed_commands
from harness.policy_check import checking_policies
from harness.processes import wait_until
from harness.release import INSTALLED

PAGE = sections("emergencies.md")
REPAIR = f"helm upgrade {NAME} charts/{NAME} -n {NAMESPACE} --reuse-values --set image.pullPolicy=Always --set failurePolicy=Ignore\n"
STAND_IN = charts.FOLDER / "on-call"
# No controller aggregates the built-in ClusterRoles here, so a user is bound to their parts.
PARTS = {"edit": ("view", "edit"), "admin": ("view", "edit", "admin")}


@pytest.fixture(scope="module")
def installation(cluster, folder):
    cluster.kubectl("delete", INSTALLED, "--all", "--namespace", NAMESPACE)  # Other tests leave theirs.
    installation = Installation(cluster, folder / "emergencies", replicas=1)
    yield installation
    uninstall(installation)
    installation.stop()


@pytest.fixture(scope="module")
def reader(cluster, installation):
    reader = Reader(cluster, installation.folder / "reader", installation.port)
    (reader.folder / "charts" / "tempo-tenants").symlink_to(provisioning.CHART)
    install_with_helm(reader, installation)
    installation.run_pods()
    follow(INSTALL["4. Enforce"], reader, installation)
    return reader


def retention(days):
    return {"backendScheduler": {"config": {"provider": {"compaction": {"compaction": {"block_retention": f"{days * 24}h"}}}}}}


class Tempo:
    """The page's release, in a namespace of its own. It starts with a retention of 30 days."""

    def __init__(self, cluster, reader):
        self.cluster, self.reader, self.namespace = cluster, reader, cluster.create_namespace("on-call")
        self.values = {"multitenancyEnabled": True, "ingest": {"kafka": {"address": "kafka:9092"}}}
        self.deploy(retention(30))

    def edit(self, values):
        self.values = merged(self.values, values)
        (self.reader.folder / "values.yaml").write_text(yaml.safe_dump(self.values))

    def deploy(self, values):
        self.edit(values)
        self.reader.type(f"helm upgrade --install my-tempo {STAND_IN} --namespace {self.namespace} --values values.yaml")

    def generation(self):
        return self.cluster.api.get("StatefulSet", self.namespace, "my-tempo-backend-worker").body["metadata"]["generation"]

    def limit(self, tenant, field):
        """The stored value. The real chart, as the program has recorded it, must make the same of values.yaml."""
        found = set()
        for source in (f"--cluster --namespace {self.namespace}", "--values values.yaml --chart tempo-distributed@4.7.0"):
            release, = json.loads(self.reader.type(f"tempo-admission tenants {source} --format json 2>/dev/null"))["installations"]
            found.add(next(one for one in release["tenants"] if one["name"] == tenant)["fields"][field]["value"])
        assert len(found) == 1, found
        return found.pop()

    def accepts(self, overrides):
        return self.cluster.api.create(tenants(self.namespace, overrides), dry_run=True).ok


class Engineer:
    """A new user, with the rights, the commands and the values of one section."""

    def __init__(self, tempo, heading):
        self.name, self.commands, self._tempo = unique("engineer"), shell_blocks(PAGE[heading]), tempo
        self.values = yaml.safe_load("".join(re.findall(r"(?s)```yaml\n(.*?)```", PAGE[heading])))
        config = yaml.safe_load(tempo.cluster.kubeconfig.read_text())
        config["users"][0]["user"]["as"] = self.name
        (tempo.reader.folder / self.name).touch(mode=0o600)
        (tempo.reader.folder / self.name).write_text(yaml.safe_dump(config))
        assert "forbidden" in self.type("kubectl get configmaps --namespace tempo", exit_code=1)
        self._grant(re.search(r"\*\*RBAC:\*\* (.*)", PAGE[heading])[1])

    def type(self, command, exit_code=0):
        command = re.sub(r"--namespace tempo(?!\S)", f"--namespace {self._tempo.namespace}", command)
        command = command.replace("grafana-community/tempo-distributed --version VERSION", str(STAND_IN))
        return self._tempo.reader.type(f"export KUBECONFIG=$PWD/{self.name}\n{command}", (exit_code,))

    def confirm(self, refusal):
        assert "change/loses-traces" in refusal
        command, = printed_commands(refusal)
        self.type(command)

    def _grant(self, rights):
        kubectl, user = self._tempo.cluster.kubectl, f"--user={self.name}"
        names = [",".join(re.findall(r"`(.*?)`", half)) for half in rights.split(" on ")]
        if rights.endswith("in Tempo's namespace."):
            for part in PARTS[names[0]]:
                kubectl("-n", self._tempo.namespace, "create", "rolebinding", part, f"--clusterrole=system:aggregate-to-{part}", user)
        elif " on " in rights:
            kubectl("create", "clusterrole", self.name, f"--verb={names[0]}", f"--resource={names[1]}")
            kubectl("create", "clusterrolebinding", self.name, f"--clusterrole={self.name}", user)
        else:
            kubectl("create", "clusterrolebinding", self.name, f"--clusterrole={names[0]}", user)


@pytest.fixture
def tempo(cluster, reader):
    return Tempo(cluster, reader)


def test_every_section_is_typed_in_here(request):
    assert set(PAGE) == set(re.findall(r'Engineer\(tempo, "(.*?)"\)', request.path.read_text()))


def test_a_confirmed_cut_restarts_the_backend_worker_once(tempo):
    engineer = Engineer(tempo, "The disk is full")
    look, upgrade = engineer.commands
    assert re.search(r"(?s) 30d .*tempo-distributed-4\.7\.0", engineer.type(look))
    tempo.edit(engineer.values)
    engineer.confirm(engineer.type(upgrade, exit_code=1))
    assert tempo.generation() == 1
    engineer.type(upgrade)
    assert (tempo.limit("*", "compaction.block_retention"), tempo.generation()) == ("168h0m0s", 2)


def test_a_tenant_is_throttled_and_stopped_and_keeps_its_traces(tempo):
    tempo.deploy({"overrides": {"defaults": {"compaction": {"block_retention": "2160h"}}}})
    engineer = Engineer(tempo, "A noisy tenant")
    look, upgrade = engineer.commands
    assert re.search(r"\* .* 10000 +5 MB +90d", engineer.type(look))
    tempo.edit({"per_tenant_overrides": {"shop": {"ingestion": engineer.values["per_tenant_overrides"]["shop"]["ingestion"]}}})
    assert "change/loses-traces" in engineer.type(upgrade, exit_code=1)
    stopped = {"per_tenant_overrides": {"shop": {"ingestion": {"rate_limit_bytes": 0, "burst_size_bytes": 0}}}}
    for values, rate in ((engineer.values, 1000000), (stopped, 0)):
        tempo.edit(values)
        engineer.type(upgrade)
        assert tempo.limit("shop", "ingestion.rate_limit_bytes") == rate
    assert (tempo.limit("shop", "compaction.block_retention"), tempo.generation()) == ("2160h0m0s", 2)


def test_a_leaked_password_ends_and_the_team_gets_another(cluster, reader, tempo, folder):
    teams = provisioning.Tenants(cluster, folder, tempo.namespace, tenantsByName={"shop": {}})
    assert teams.upgrade()[0].returncode == 0
    engineer, leaked = Engineer(tempo, "A leaked token"), teams.login("write-shop")
    upgrade, = engineer.commands
    revoked = yaml.safe_dump(engineer.values | provisioning.NO_NETWORK_POLICY)
    with Gateway(teams.folder / "nginx") as gateway, provisioning.running_jobs(cluster, tempo.namespace, teams.folder / "hook"):
        def answer(login):
            gateway.mount(teams.secret("tempo-gateway-htpasswd"))
            return gateway.ask(login, "/v1/traces")

        assert answer(leaked) == "200 shop"
        for values in (revoked, revoked.replace("inactive", "active")):
            (reader.folder / "tenants.yaml").write_text(values)
            engineer.type(upgrade)
            assert answer(leaked) == "401"
        assert answer(teams.login("write-shop")) == "200 shop"


def test_a_token_is_revoked_without_helm(cluster, tempo, folder):
    teams = provisioning.Tenants(cluster, folder, tempo.namespace, tenantsByName={"shop": {}, "mail": {}})
    assert teams.upgrade()[0].returncode == 0
    engineer = Engineer(tempo, "Revoke without Helm")
    with provisioning.running_jobs(cluster, tempo.namespace, teams.folder / "hook") as runs:
        engineer.type(provisioning.revoking_editor("write-shop") + engineer.commands[0])
        wait_until(lambda: runs, "the Job to end")
    assert set(teams.writers()) == {"mail"}


def test_a_confirmed_rollback_reaches_the_pods(tempo):
    for days in (60, 90):  # After two changes, going back to the first revision is not an undo.
        tempo.deploy(retention(days))
    engineer = Engineer(tempo, "A refused rollback")
    roll_back, repeat = engineer.commands
    engineer.confirm(engineer.type(roll_back, exit_code=1))
    assert tempo.generation() == 3
    engineer.type(repeat)
    tempo.edit(retention(30))
    assert (tempo.limit("*", "compaction.block_retention"), tempo.generation()) == ("720h0m0s", 4)


def failure_policies(cluster):
    return {webhook["name"]: webhook["failurePolicy"] for webhook in cluster.api.get(CONFIGURATIONS[1], None, NAME).body["webhooks"]}


@pytest.mark.parametrize("repair", ["", REPAIR], ids=["without an upgrade", "repaired with Ignore"])
def test_the_webhook_is_turned_off_and_on_and_the_scan_finds_what_passed(cluster, installation, tempo, repair):
    engineer, admin = Engineer(tempo, "Disable the webhook"), Engineer(tempo, "Enable the webhook again")
    (turn_off,), (read_failure_policy, turn_on) = engineer.commands, admin.commands
    before = failure_policies(cluster)
    installation.route_to()
    try:
        assert "failed calling webhook" in cluster.api.create(tenants(tempo.namespace, GOOD_OVERRIDES)).message
        engineer.type(turn_off)
        wait_until(lambda: cluster.api.create(tenants(tempo.namespace, BAD_OVERRIDES)).ok, "writes to pass")
    finally:
        installation.route()
    assert "overrides/unknown-field" in admin.type(read_failure_policy + repair + turn_on, exit_code=1)
    assert failure_policies(cluster) == before and "Fail" in before.values()
    assert tempo.accepts(GOOD_OVERRIDES) and not tempo.accepts(BAD_OVERRIDES)


@pytest.fixture
def audit_mode(reader, installation):
    edit_values(reader, {"mode": None, "failurePolicy": None})
    upgrade(reader, installation)
    yield
    follow(INSTALL["4. Enforce"], reader, installation)


def test_a_release_in_audit_mode_still_fails_open_when_it_is_turned_on_again(cluster, installation, tempo, audit_mode):
    engineer, admin = Engineer(tempo, "Disable the webhook"), Engineer(tempo, "Enable the webhook again")
    engineer.type(*engineer.commands)
    admin.type("".join(admin.commands))
    assert set(failure_policies(cluster).values()) == {"Ignore"}
    installation.route_to()
    try:
        assert tempo.accepts(GOOD_OVERRIDES)
    finally:
        installation.route()


def test_an_exempt_user_restores_what_breaks_a_later_limit(cluster, installation, reader, tempo):
    def change_policy(command):
        with checking_policies(cluster, NAMESPACE, reader.folder / "hook"):
            admin.type(command)
        load_policy_if_confirmed(PAGE["Exempt the user who restores"], installation)

    engineer, admin = Engineer(tempo, "Restoring a backup"), Engineer(tempo, "Exempt the user who restores")
    (restore,), (exempt, end_exemption, scan) = engineer.commands, admin.commands
    stored = tenants(tempo.namespace, f"{GOOD_OVERRIDES}    compaction: {{block_retention: 400d}}\n", "restored")
    (reader.folder / "backup.yaml").write_text(json.dumps(stored))
    change_policy(f"helm upgrade {NAME} charts/{NAME} --namespace {NAMESPACE} --reuse-values --set 'policy.retention[0].max=365d'")
    assert "tenants/above-maximum" in engineer.type(restore, exit_code=1)
    change_policy(exempt.replace("USER", engineer.name))
    engineer.type(restore)
    assert cluster.api.get("ConfigMap", tempo.namespace, "restored").body["data"] == stored["data"]
    change_policy(end_exemption)
    report = admin.type(scan, exit_code=1)
    assert "tenants/above-maximum" in report and "another policy" not in report
    assert "tenants/above-maximum" in engineer.type(restore, exit_code=1)
    assert cluster.api.merge("ConfigMap", tempo.namespace, "restored", {"metadata": {"labels": {"upgraded": "true"}}}).ok
