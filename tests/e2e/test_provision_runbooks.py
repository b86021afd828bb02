"""The runbooks for a leaked token and for a restore end the password, with either Helm and either back end."""

import json
import re

import pytest
from harness.admin_server import AdminServer
from harness.documented import sections, shell_blocks
from harness.gateway import Gateway
from harness.objects import unique
from harness.processes import wait_until
from harness.provisioning import NAME, Tenants, revoking_editor
from harness.tenant_installer import Installer

EMERGENCIES = sections("emergencies.md")
UPGRADE, = shell_blocks(EMERGENCIES["A leaked token"])
BY_HAND = dict(zip(("gateway", "admin-api"), shell_blocks(EMERGENCIES["Revoke without Helm"]), strict=True))
RESTORE, = shell_blocks(EMERGENCIES["Restoring a backup"])
AFTER_RESTORE = sections("provisioning.md")["After restoring a backup"]
REVOKED = {"write": {"status": "inactive"}}
# Each pair has the Helm that installs the release, and the Helm that upgrades it.
HELMS = [("helm", "helm"), ("helm4", "helm4"), ("helm", "helm4")]


class Platform:
    def __init__(self, cluster, folder, request, helms, backend):
        self.release = Tenants(cluster, folder, tenantsByName={"shop": {}, "mail": {}}, podLabels={"team": "tracing"})
        if backend == "gateway":
            self.server, self.gateway = None, Gateway(self.release.folder / "nginx")
        else:
            self.server = AdminServer()
            self.release.use_admin_api(self.server)
        request.addfinalizer((self.server or self.gateway).stop)
        self.release.helm_program = helms[0]
        assert self.release.upgrade()[0].returncode == 0
        self.user = Installer(self.release, unique("user"), ["system:masters"], helm=helms[1])

    def works(self, login):
        if self.server:
            return login[1] in self.server.working()
        self.gateway.mount(self.release.secret("tempo-gateway-htpasswd"))
        return self.gateway.ask(login, "/v1/traces").startswith("200")

    def upgrade(self, runbook, **teams):
        """Upgrades as the runbook says, and returns whether that took its flag for a conflict."""
        self.user.write_values(tenantsByName={"shop": {}, "mail": {}} | teams)
        with self.user.jobs():
            printed = self.user.type(UPGRADE, (0, 1))
            if "STATUS: deployed" in printed:
                return False
            assert "conflict with" in printed, printed
            self.user.type(UPGRADE.strip() + " " + re.search(r"repeat the upgrade with `(.*?)`", runbook)[1])
        return True


@pytest.mark.parametrize("backend", BY_HAND)
@pytest.mark.parametrize("helms", HELMS, ids="-".join)
def test_a_revocation_by_hand_blocks_no_later_one(cluster, folder, request, helms, backend):
    platform, runbook = Platform(cluster, folder, request, helms, backend), EMERGENCIES["A leaked token"]
    first, second = platform.release.login("write-shop"), platform.release.login("write-mail")
    with platform.user.jobs() as runs:
        platform.user.type(revoking_editor("write-shop") + BY_HAND[backend])
        wait_until(lambda: runs, "the Job to end")
    assert (runs[0].code, platform.works(first), platform.works(second)) == (0, False, True)
    jobs = cluster.api.request("GET", f"/apis/batch/v1/namespaces/{platform.release.namespace}/jobs").body["items"]
    assert [job["spec"]["template"]["metadata"]["labels"]["team"] for job in jobs] == ["tracing"] * 2

    assert platform.upgrade(runbook, shop=REVOKED, mail=REVOKED) == (helms == ("helm4", "helm4"))
    assert not platform.works(second)
    platform.upgrade(runbook)
    assert [platform.works(login) for login in (first, second, platform.release.login("write-shop"))] == [False, False, True]


@pytest.mark.parametrize("helms", HELMS, ids="-".join)
def test_a_password_from_a_backup_is_revoked_again(cluster, folder, request, helms):
    platform = Platform(cluster, folder, request, helms, "gateway")
    namespace, leaked = platform.release.namespace, platform.release.login("write-shop")
    stored = [cluster.api.get("ConfigMap", namespace, NAME).body,
              *(one | {"apiVersion": "v1", "kind": "Secret"} for one in cluster.api.list("Secret", namespace, "tempo-admission.io/owner"))]
    backup = [one | {"metadata": {key: one["metadata"].get(key) for key in ("name", "labels", "annotations")}} for one in stored]
    platform.upgrade(AFTER_RESTORE, shop=REVOKED)
    for one in backup:
        assert cluster.api.delete(one["kind"], namespace, one["metadata"]["name"]).ok
    (platform.user.kubeconfig.parent / "backup.yaml").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": backup}))
    platform.user.type(RESTORE)
    assert platform.works(leaked)

    assert platform.upgrade(AFTER_RESTORE, shop=REVOKED) == (helms == ("helm4", "helm4"))
    assert not platform.works(leaked) and platform.works(platform.release.login("write-mail"))


@pytest.mark.parametrize("backend", BY_HAND)
def test_a_team_that_is_paused_gets_a_new_password(cluster, folder, request, backend):
    platform = Platform(cluster, folder, request, HELMS[0], backend)
    leaked = platform.release.login("write-shop")
    platform.upgrade("", shop={"status": "inactive"})
    assert platform.release.roll_back(1)[0].returncode == 0
    assert not platform.works(leaked) and platform.works(platform.release.login("write-shop"))


@pytest.mark.parametrize("is_strict", [False, True])
def test_a_server_that_ends_no_token_does_not_fail_the_pause(cluster, folder, request, is_strict):
    platform = Platform(cluster, folder, request, HELMS[0], "admin-api")
    platform.server.before = lambda method, path, _: 503 if method == "PUT" and "/tokens/" in path else None
    helm, (run,) = platform.release.upgrade("--atomic", strict=is_strict, tenantsByName={"shop": {"status": "inactive"}, "mail": {}})
    assert helm.returncode == 0 and platform.server.objects["tenants"]["shop"]["status"] == "inactive"
    assert {(line["level"], "password can return" in line["error"]) for line in run.lines("problem")} == {("warn", True)}
