"""The manual's remedies for a revocation that Helm cannot carry out, and its steps for an uninstall that blocks none."""

import json
import re

import pytest
import yaml
from harness.admin_server import AdminServer
from harness.documented import sections, shell_blocks
from harness.objects import unique
from harness.provisioning import NAME, Tenants
from harness.release import GUARDED, Release
from harness.tenant_installer import Installer

RUNBOOK = sections("emergencies.md")["A leaked token"]
UPGRADE, = shell_blocks(RUNBOOK)
INSTALL = UPGRADE.replace("helm upgrade", "helm install")
REVOKE_ALL, CONFIRM, UNINSTALL = shell_blocks(sections("provisioning.md")["Uninstalling"])
REMEDIES = dict(re.findall(r"(?m)^\| `([^`]*)` \| (.*) \|$", RUNBOOK))
INACTIVE = {"status": "inactive"}
HELMS = ["helm", "helm4"]


def installer_with_admin(release, helm, *other_namespaces):
    """No controller aggregates the ClusterRole admin here, so the user is bound to its parts."""
    installer = Installer(release, unique("installer"), helm=helm)
    for namespace in (release.namespace, *other_namespaces):
        for part in ("view", "edit", "admin"):
            release.cluster.kubectl("create", "rolebinding", part, f"--clusterrole=system:aggregate-to-{part}",
                                    f"--user={installer.user}", f"--namespace={namespace}")
    return installer


def allow_getting_namespaces(cluster, user):
    cluster.kubectl("create", "clusterrole", user, "--verb=get", "--resource=namespaces")
    cluster.kubectl("create", "clusterrolebinding", user, f"--clusterrole={user}", f"--user={user}")


def delete_namespace(cluster, namespace):
    cluster.kubectl("delete", "roles,rolebindings,secrets", "--all", "--namespace", namespace)
    cluster.kubectl("delete", "namespace", namespace, "--wait=false")
    cluster.finalize_namespace(namespace)


def remedy_for(error):
    remedy, = (remedy for text, remedy in REMEDIES.items() if text in error)
    return remedy


@pytest.fixture
def teams(cluster):
    return {name: {"secretNamespace": cluster.create_namespace(name)} for name in ("maps", "mail")}


@pytest.mark.parametrize("helm", HELMS)
@pytest.mark.parametrize("may_get_namespaces", [True, False], ids=["the runbook's installer", "only admin"])
def test_a_token_is_revoked_after_another_teams_namespace_was_deleted(cluster, folder, teams, helm, may_get_namespaces):
    release, namespaces = Tenants(cluster, folder, tenantsByName=teams), [team["secretNamespace"] for team in teams.values()]
    assert release.upgrade()[0].returncode == 0
    installer = installer_with_admin(release, helm, *namespaces)
    if may_get_namespaces:
        allow_getting_namespaces(cluster, installer.user)
    with installer.jobs():
        installer.write_values()
        installer.type(UPGRADE)
        delete_namespace(cluster, teams["mail"]["secretNamespace"])

        teams["maps"]["write"] = INACTIVE
        installer.write_values()
        error = installer.type(UPGRADE, (1,))
        assert teams["mail"]["secretNamespace"] in error and "set its tokens to `inactive`" in remedy_for(error)
        assert set(release.writers()) == {"maps", "mail"}

        teams["mail"] |= {"read": INACTIVE, "write": INACTIVE}
        installer.write_values()
        assert "revokes these tokens: read-mail, write-mail, write-maps." in installer.type(UPGRADE)
    assert re.findall(r"(?m)^([^#].*):", release.secret("tempo-gateway-htpasswd")[".htpasswd"]) == ["maps.read.read-maps"]


def test_with_the_admin_api_the_tokens_of_a_deleted_namespace_also_lose_their_secret_namespace(cluster, folder, teams, request):
    server, release = AdminServer(), Tenants(cluster, folder, tenantsByName=teams)
    request.addfinalizer(server.stop)
    release.use_admin_api(server)
    assert release.upgrade()[0].returncode == 0
    installer = installer_with_admin(release, "helm", *(team["secretNamespace"] for team in teams.values()))
    delete_namespace(cluster, teams["mail"]["secretNamespace"])
    teams["maps"]["write"] = INACTIVE
    teams["mail"] |= {"read": INACTIVE, "write": INACTIVE}
    with installer.jobs():
        installer.write_values()
        assert "also remove their `secretNamespace`" in remedy_for(installer.type(UPGRADE, (1,)))
        del teams["mail"]["secretNamespace"]
        installer.write_values()
        installer.type(UPGRADE)
    assert list(server.working().values()) == ["read-maps"]


@pytest.fixture(params=HELMS)
def protected(cluster, folder, request):
    """The installer of a release under deleteProtection. Its second revision has added the tenant search."""
    rule = {"name": "declared-tenants", "deleteProtection": True, "changes": {"removalAnnotation": "example.com/remove-tenants"}}
    apps = cluster.create_namespace("apps")
    release = Tenants(cluster, folder, tenantsByName={"shop": {}})
    installer = installer_with_admin(release, request.param, apps)
    allow_getting_namespaces(cluster, installer.user)
    webhook = Release(cluster, folder / unique("protected"), *GUARDED, f"--set-json=policy.tenants={json.dumps([rule])}", replicas=1)
    with webhook, installer.jobs():
        installer.write_values()
        installer.type(INSTALL)
        release.values["tenantsByName"]["search"] = {"secretNamespace": apps}
        installer.write_values()
        installer.type(UPGRADE)
        yield installer


def test_a_token_is_revoked_after_a_refused_uninstall(protected):
    release = protected.release
    passwords = release.writers()
    protected.type(UNINSTALL, (1,))
    assert protected.type("kubectl get cronjobs --namespace tempo --output name") == ""
    release.values["tenantsByName"]["shop"]["write"] = INACTIVE
    protected.write_values()
    remedy = remedy_for(protected.type(UPGRADE, (1,)))

    show_history, roll_back = re.findall(r"`(helm .*?)`", remedy)
    history = protected.type(show_history)
    assert not re.search(r"\bdeployed\b", history)
    revision, = re.findall(r"(?m)^(\d+)\s.*\buninstalling\b", history)
    protected.type(roll_back.replace("REVISION", revision))
    assert release.writers() == passwords and NAME in protected.type("kubectl get cronjobs --namespace tempo")
    protected.type(UPGRADE)
    assert release.writers() == {"search": passwords["search"]}


def refuse_upgrade_and_uninstall(protected, removed):
    teams = protected.release.values["tenantsByName"]
    protected.write_values(tenantsByName={name: entry for name, entry in teams.items() if name != removed})
    assert "tenants/removed" in protected.type(UPGRADE, (1,))
    protected.type(UNINSTALL, (1,))
    teams["shop"]["write"] = INACTIVE
    protected.write_values()


def test_a_refused_uninstall_of_a_failed_revision_is_rolled_back_to_the_deployed_one(protected):
    release, remedy = protected.release, REMEDIES["has no deployed releases"]
    passwords = release.writers()
    refuse_upgrade_and_uninstall(protected, "shop")
    show_history, roll_back = re.findall(r"`(helm .*?)`", remedy)
    status = re.search(r"shows as `(\w+)`", remedy)[1]
    revision, = re.findall(rf"(?m)^(\d+)\s.*\b{status}\b", protected.type(show_history))
    protected.type(roll_back.replace("REVISION", revision))
    assert release.writers() == passwords and NAME in protected.type("kubectl get cronjobs --namespace tempo")
    protected.type(UPGRADE)
    assert release.writers() == {"search": passwords["search"]}


def test_with_a_deployed_revision_the_upgrade_needs_no_rollback(protected):
    passwords = protected.release.writers()
    refuse_upgrade_and_uninstall(protected, "search")
    protected.type(UPGRADE)
    assert protected.release.writers() == {"search": passwords["search"]}
    assert NAME in protected.type("kubectl get cronjobs --namespace tempo")


def test_a_rollback_without_the_revision_would_drop_the_newest_tenant(protected):
    protected.type(UNINSTALL, (1,))
    protected.type("kubectl annotate configmap tenants-tempo-tenants --namespace tempo example.com/remove-tenants=search")
    protected.type("helm rollback tenants --namespace tempo")
    assert set(protected.release.writers()) == {"shop"}


def test_the_steps_for_an_uninstall_leave_no_working_token(protected):
    release = protected.release
    annotate, try_deletion = CONFIRM.splitlines()
    status = yaml.safe_load(re.search(r"Give \[every token\]\S+ `(.*?)`", sections("provisioning.md")["Uninstalling"])[1])
    ended = {"write": status, "read": status}
    protected.write_values(tenantsByName={name: entry | ended for name, entry in release.values["tenantsByName"].items()})
    protected.type(REVOKE_ALL)
    assert "tenants/delete-protected" in protected.type(try_deletion, (1,))
    protected.type(f"{annotate}\n{try_deletion}\n{UNINSTALL}")
    assert not release.cluster.api.get("ConfigMap", release.namespace, NAME).ok
    assert all(line.startswith("#") for line in release.secret("tempo-gateway-htpasswd")[".htpasswd"].splitlines())
