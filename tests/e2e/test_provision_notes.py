"""The notes of tempo-tenants say what an upgrade does to access, and warn if a revocation has no effect."""

import json
import re

import pytest
from harness.admin_server import AdminServer
from harness.documented import sections
from harness.gateway import Gateway
from harness.provisioning import CHART, NAME, Tenants, in_days, tokens_in_notes
from harness.tenant_installer import Installer

INACTIVE = {"status": "inactive"}


def upgrade(release, *flags, **values):
    """Returns Helm's notes."""
    helm, _ = release.upgrade(*flags, **values)
    assert helm.returncode == 0, helm.stderr
    return helm.stdout.split("NOTES:\n")[1]


def warnings(notes):
    return [paragraph for paragraph in notes.split("\n\n") if paragraph.startswith("WARNING")]


@pytest.fixture
def release(cluster, folder):
    return Tenants(cluster, folder, tenantsByName={"maps": {}, "mail": {}})


@pytest.fixture
def server(release):
    server = AdminServer()
    release.use_admin_api(server)
    yield server
    server.stop()


def test_a_correct_revocation_gets_no_warning_and_is_listed_once(release):
    upgrade(release)
    notes = upgrade(release, tenantsByName={"maps": {"write": INACTIVE}, "mail": INACTIVE})
    assert (tokens_in_notes(notes)["revokes"], warnings(notes)) == ({"write-maps", "read-mail", "write-mail"}, [])
    assert "This upgrade" not in upgrade(release)


@pytest.mark.parametrize("helm", ["helm", "helm4"])
def test_the_lists_of_a_failed_upgrade_are_in_the_notes_of_its_revision(release, helm):
    release.helm_program = helm
    upgrade(release)
    values = release.folder / "values.yaml"
    values.write_text(json.dumps(release.values | {"tenantsByName": {"maps": {}}}))
    assert release.helm("upgrade", CHART, "--values", values, "--timeout=1s", check=False).returncode == 1
    release.cluster.kubectl("delete", "job", NAME, "--namespace", release.namespace)
    assert tokens_in_notes(upgrade(release, tenantsByName={"maps": {}}))["revokes"] == set()

    installer = Installer(release, "reader", ["system:masters"], helm)
    show_history, show_notes = re.findall(r"`(helm (?:history|get) .*?)`", sections("provisioning.md")["What Helm's notes say"])
    revision, = re.findall(r"(?m)^(\d+)\s.*\bfailed\b", installer.type(show_history))
    assert tokens_in_notes(installer.type(show_notes.replace("REVISION", revision)))["revokes"] == {"read-mail", "write-mail"}


def test_without_a_stored_declaration_there_are_no_lists_and_no_warning(cluster, release):
    teams = {"maps": {}, "mail": INACTIVE}
    assert not re.search("This upgrade|WARNING", upgrade(release, tenantsByName=teams))
    cluster.api.merge("ConfigMap", release.namespace, NAME, {"data": {"tenants.yaml": "tokens: ["}})
    assert not re.search("This upgrade|WARNING", upgrade(release))


def test_a_token_whose_namespace_is_missing_is_not_listed_as_issued(release):
    upgrade(release)
    notes = upgrade(release, tenantsByName={"maps": {}, "mail": {}, "news": {"read": {"secretNamespace": "absent"}}})
    assert tokens_in_notes(notes)["issues"] == {"write-news"}


def test_only_the_two_lists_are_cut(release):
    revived, misspelt = ([f"{word}-{number:02}" for number in range(30)] for word in ("team", "taem"))
    release.declare(tenantsByName=dict.fromkeys(revived, INACTIVE) | {"revoked": {}})
    notes = upgrade(release, "--dry-run=server", tenantsByName={name: {} for name in revived} | dict.fromkeys(misspelt, INACTIVE))
    assert re.search(r"issues these tokens: read-team-00, .* read-team-19 and 40 more\.", notes)
    assert re.findall(r"taem-\d+", *warnings(notes)) == misspelt
    assert notes.count("it gets a new password") == 60


def test_a_reinstall_warns_only_of_a_rotation_that_was_rolled_back(release):
    def rotated(generation):
        return {"maps": {"write": {"rotation": {"generation": generation, "oldValueUntil": "2099-01-01T00:00:00Z"}}}}

    def reinstall(**values):
        release.helm("uninstall")
        return warnings(upgrade(release, **values))

    for teams in ({"maps": {}}, rotated(2), rotated(3)):
        upgrade(release, tenantsByName=teams)
    secrets = release.versions()
    assert (reinstall(), release.versions()) == ([], secrets)
    upgrade(release, tenantsByName=rotated(2))
    assert "write-maps is not rotated" in reinstall(tenantsByName=rotated(3))[0]


@pytest.mark.parametrize(("before", "after"), [
    ({}, {}),
    ({"write": INACTIVE}, {}),
    ({"read": {"expiration": in_days(-1)}}, {}),
    (INACTIVE, {}),
    ({}, {"tenants": [{"name": "mail"} | INACTIVE]})], ids=["active", "inactive token", "expired token", "inactive tenant", "both at once"])
def test_with_the_admin_api_the_removed_tokens_without_a_record_are_named(cluster, release, server, before, after):
    upgrade(release)
    upgrade(release, tenantsByName={"maps": {}, "mail": before})
    cluster.api.delete("Secret", release.namespace, f"{NAME}-issued")
    notes = upgrade(release, tenantsByName={"maps": {}}, **after)
    # The stand-in applies neither a token's expiration nor its tenant's status, which the real server does.
    working = {token["access_policy"] for token in server.objects["tokens"].values()
               if token["status"] == "active" and (token.get("expiration") or "9999") > in_days(0)
               and token["access_policy"].endswith("mail") and server.objects["tenants"]["mail"]["status"] == "active"}
    assert set(re.findall(r"\w+-mail", "".join(warnings(notes)))) == working
    assert not working & tokens_in_notes(notes)["revokes"]


def test_with_the_admin_api_the_log_ends_with_a_warning_until_an_unrecorded_token_is_revoked(cluster, release, server):
    def last_line():
        run = release.declare().run()
        line = json.loads(run.output.splitlines()[-1])
        return run.code, line["problems"], line["message"]

    server.objects["tokens"]["theirs_0123abcd_000000000000"] = {"name": "theirs_0123abcd_000000000000", "status": "active"}
    assert last_line() == (0, 0, "everything is as declared")
    writes = server.writes
    cluster.api.delete("Secret", release.namespace, f"{NAME}-issued")
    release.values["tenantsByName"] = {"maps": {}}
    assert (last_line(), server.writes) == ((0, 0, "removed tokens are still active"), writes)
    assert release.plan().output.endswith("declare them again with status: inactive\n")

    notes = upgrade(release, tenantsByName={"maps": {}, "mail": {"read": INACTIVE, "write": INACTIVE}})
    assert "if the server has them: read-mail, write-mail." in notes and warnings(notes) == []
    assert warnings(upgrade(release, tenantsByName={"maps": {}})) == []
    assert last_line() == (0, 0, "everything is as declared")


def moved_in(notes):
    return re.findall(r"([\w-]+) \(in ([\w-]+)\)", "".join(line for line in notes.splitlines() if "Secrets move" in line))


def test_a_moved_secret_is_named_until_a_rotation_ends_its_password(cluster, release):
    elsewhere = {"secretNamespace": cluster.create_namespace("clients")}
    upgrade(release)
    old = release.login("write-maps")
    notes = upgrade(release, tenantsByName={"maps": {"write": elsewhere}, "mail": {"write": elsewhere | INACTIVE}})
    assert moved_in(notes) == [("write-maps", release.namespace)] and "rotation" in notes
    with Gateway(release.folder / "nginx") as gateway:
        def answer():
            gateway.mount(release.secret("tempo-gateway-htpasswd"))
            return gateway.ask(old, "/v1/traces")

        assert answer() == "200 maps"
        rotated = elsewhere | {"rotation": {"generation": 2, "oldValueUntil": in_days(-1)}}
        assert not moved_in(upgrade(release, tenantsByName={"maps": {"write": rotated, "read": rotated}, "mail": {}}))
        assert answer() == "401"


def test_with_the_admin_api_a_moved_secret_is_named_and_a_revocation_ends_its_password(cluster, release, server):
    elsewhere = {"secretNamespace": cluster.create_namespace("clients")}
    upgrade(release)
    _, old = release.login("read-maps")
    notes = upgrade(release, tenantsByName={"maps": elsewhere, "mail": {}})
    assert moved_in(notes) == [("read-maps", release.namespace), ("write-maps", release.namespace)] and "rotation" not in notes
    assert old in server.working()
    for read in (INACTIVE, {}):
        assert not moved_in(upgrade(release, tenantsByName={"maps": elsewhere | {"read": read}, "mail": {}}))
    assert old not in server.working() and release.login("read-maps", elsewhere["secretNamespace"])[1] in server.working()


def test_with_the_admin_api_the_ended_tokens_of_a_paused_team_are_removed_without_a_warning(release, server):
    upgrade(release)
    assert tokens_in_notes(upgrade(release, tenantsByName={"maps": {}, "mail": INACTIVE}))["revokes"] == {"read-mail", "write-mail"}
    assert not warnings(upgrade(release, tenantsByName={"maps": {}}, tenants=[{"name": "mail"}]))
    assert set(server.working().values()) == {"read-maps", "write-maps"}
