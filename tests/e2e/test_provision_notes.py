"""The notes of tempo-tenants say what an upgrade does to access, and warn if a revocation has no effect."""

import json
import re
import subprocess

import pytest
import yaml
from harness.admin_server import AdminServer
from harness.provisioning import NAME, Tenants, in_days, tokens_in_notes
from harness.tools import binary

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


@pytest.mark.parametrize(("added", "issued", "warning"), [
    ({"tenantsByName": {"maps": {}, "mail": {}, "mpas": {"write": INACTIVE}}}, {"read-mpas"}, "these tokens .*: write-mpas"),
    ({"tenantsByName": {"maps": {}, "mail": {}, "mpas": INACTIVE}}, set(), "these tenants .*: mpas"),
    ({"access_policies": [{"name": "raed", "realms": [{"tenant": "maps"}], "scopes": ["traces:read"]} | INACTIVE]}, set(),
     "these access policies .*: raed")], ids=["token", "tenant", "access policy"])
def test_a_misspelt_revocation_gets_a_warning(release, added, issued, warning):
    upgrade(release)
    passwords, notes = release.writers(), upgrade(release, **added)
    printed, = warnings(notes)
    assert re.search(warning, printed) and "revokes nothing" in printed
    assert (tokens_in_notes(notes), release.writers()) == ({"issues": issued, "revokes": set()}, passwords)


def test_a_correct_revocation_gets_no_warning_and_is_listed_once(release):
    upgrade(release)
    notes = upgrade(release, tenantsByName={"maps": {"write": INACTIVE}, "mail": INACTIVE})
    assert (tokens_in_notes(notes)["revokes"], warnings(notes)) == ({"write-maps", "read-mail", "write-mail"}, [])
    assert "This upgrade" not in upgrade(release)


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
    release.declare(tenantsByName=dict.fromkeys(revived, INACTIVE))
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
def test_with_the_admin_api_the_removed_tokens_that_keep_working_are_named(release, server, before, after):
    def save_values(name):
        (release.folder / name).mkdir()
        (release.folder / name / "tenants.yaml").write_text(yaml.safe_dump(release.values))

    upgrade(release)
    upgrade(release, tenantsByName={"maps": {}, "mail": before})
    save_values("before")
    notes = upgrade(release, tenantsByName={"maps": {}}, **after)
    save_values("after")
    # The stand-in applies neither a token's expiration nor its tenant's status, which the real server does.
    working = {token["access_policy"] for token in server.objects["tokens"].values()
               if token["status"] == "active" and (token.get("expiration") or "9999") > in_days(0)
               and token["access_policy"].endswith("mail") and server.objects["tenants"]["mail"]["status"] == "active"}
    assert set(re.findall(r"\w+-mail", "".join(warnings(notes)))) == working
    assert not working & tokens_in_notes(notes)["revokes"]
    compared = subprocess.run([binary(), "tenants", "after", "--base", "before"], cwd=release.folder, capture_output=True, text=True,
                              check=True)
    assert set(re.findall(r"token (\S+) keeps working.*status: inactive", compared.stdout)) == working


def test_with_the_admin_api_the_log_ends_with_a_warning_until_a_removed_token_is_revoked(release, server):
    def last_line():
        run = release.declare().run()
        line = json.loads(run.output.splitlines()[-1])
        return run.code, line["problems"], line["message"]

    server.objects["tokens"]["theirs_0123abcd_000000000000"] = {"name": "theirs_0123abcd_000000000000", "status": "active"}
    assert last_line() == (0, 0, "everything is as declared")
    writes = server.writes
    release.values["tenantsByName"] = {"maps": {}}
    assert (last_line(), server.writes) == ((0, 0, "removed tokens are still active"), writes)
    assert release.plan().output.endswith("declare them again with status: inactive\n")

    notes = upgrade(release, tenantsByName={"maps": {}, "mail": {"read": INACTIVE, "write": INACTIVE}})
    assert "if the server has them: read-mail, write-mail." in notes and warnings(notes) == []
    assert warnings(upgrade(release, tenantsByName={"maps": {}})) == []
    assert last_line() == (0, 0, "everything is as declared")
