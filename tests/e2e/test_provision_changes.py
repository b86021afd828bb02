"""A declaration over its life with Helm: access ends whatever else goes wrong, and what somebody holds keeps working."""

import json
import re
import subprocess

import pytest
import yaml
from harness.documented import Reader, sections, shell_blocks
from harness.gateway import Gateway
from harness.processes import wait_until
from harness.provisioning import CHART, NAME, NO_NETWORK_POLICY, Run, Tenants, declaration, running_jobs
from harness.tools import REPOSITORY, tool

PASSWORDS = "tempo-gateway-htpasswd"
EXPORT = "/opentelemetry.proto.collector.trace.v1.TraceService/Export"
OLD_VALUES = REPOSITORY / "tests/functional/released/gateway-values-7f229c43.yaml"
# What the program of that release wrote for shared("team-a"), after the declaration had grown to team-b and team-c.
OLD_SECRETS = REPOSITORY / "tests/functional/released/gateway-secrets-7f229c43.json"
DEFAULT_POLICY = (REPOSITORY / "src/policy/presets/default.yaml").read_text()


def shared(*tenants, scopes=("traces:read", "traces:write")):
    return {"tenants": [{"name": tenant} for tenant in tenants],
            "access_policies": [{"name": "shared", "realms": [{"tenant": tenant} for tenant in tenants], "scopes": scopes}],
            "tokens": [{"name": "shared", "access_policy": "shared"}]}


def has_login(tenants, token):
    return f".{token}:" in tenants.secret(PASSWORDS)[".htpasswd"]


def events(tenants):
    stored = tenants.cluster.api.request("GET", f"/api/v1/namespaces/{tenants.namespace}/events").body["items"]
    return [event["message"] for event in stored if event["involvedObject"]["name"] == NAME and event["type"] == "Warning"]


@pytest.fixture
def teams(cluster, folder):
    """team-b has its Secrets in `apps`."""
    tenants = Tenants(cluster, folder, **declaration("team-a", "team-b"))
    tenants.apps = tenants.values["tenants"][1]["secretNamespace"] = cluster.create_namespace("apps")
    helm, (run,) = tenants.upgrade()
    assert (helm.returncode, run.problems()) == (0, [])
    return tenants


@pytest.mark.parametrize("is_gone", [True, False], ids=["gone", "terminating"])
def test_a_missing_namespace_stops_neither_the_upgrade_nor_a_revocation(cluster, teams, is_gone):
    cluster.kubectl("delete", "roles,rolebindings,secrets", "--all", "--namespace", teams.apps)
    cluster.kubectl("delete", "namespace", teams.apps, "--wait=false")
    if is_gone:
        cluster.finalize_namespace(teams.apps)
    teams.values["tokens"][0]["status"] = teams.values["tokens"][2]["status"] = "inactive"
    helm, (run,) = teams.upgrade("--atomic")
    assert helm.returncode == 0 and f"so they get no tokens: {teams.apps}." in helm.stdout
    assert run.actions() == ["revoke token read-team-a", "revoke token read-team-b"]
    assert [event.split(":")[0] for event in events(teams)] == [f"Secret {teams.apps}/tempo-token-write-team-b"]


def test_a_deleted_secret_fails_the_upgrade_only_if_it_is_strict(cluster, teams):
    cluster.api.delete("Secret", teams.apps, "tempo-token-write-team-b")
    teams.values["tokens"][0]["status"] = "inactive"
    helm, (run,) = teams.upgrade("--atomic")
    assert (helm.returncode, has_login(teams, "read-team-a")) == (0, False)
    assert events(teams) == run.problems() and "token write-team-b: it exists, but" in events(teams)[0]
    assert [line["name"] for line in run.lines("taking access away")] == ["read-team-a"]
    helm, (run,) = teams.upgrade(strict=True)
    assert (helm.returncode, run.code) == (1, 1)


def test_a_stored_declaration_that_the_gateway_cannot_enforce_still_revokes(cluster, teams):
    stored = {key: teams.declare().values[key] for key in ("tenants", "access_policies", "tokens")}
    stored["access_policies"][3]["realms"][0]["label_policies"] = [{"selector": '{env="dev"}'}]
    stored["tokens"][0]["status"] = "inactive"
    stored["tokens"][1]["expiration"] = "2020-01-01T00:00:00Z"
    stored["tokens"][2]["name"] = "renamed"
    cluster.api.merge("ConfigMap", teams.namespace, NAME, {"data": {"tenants.yaml": json.dumps(stored)}})
    run = teams.run()
    assert (run.code, run.actions()) == (1, ["revoke token read-team-a", "revoke token write-team-a"])
    assert has_login(teams, "read-team-b") and any("the declaration has errors" in event for event in events(teams))


def test_a_policy_that_cannot_be_read_stops_no_revocation(teams):
    teams.values["tokens"][0]["status"] = "inactive"
    teams.values["tokens"][1]["name"] = "renamed"
    run = Run([*teams.declare().command, f"--policy={teams.folder / 'missing.yaml'}"]).finish()
    assert (run.code, "missing.yaml" in run.output) == (2, True)
    assert [has_login(teams, token) for token in ("read-team-a", "write-team-a", "renamed")] == [False, True, False]


def test_a_dry_run_names_the_tokens_that_an_upgrade_removes(teams):
    helm, runs = teams.upgrade("--dry-run=server", **declaration("team-b"))
    assert "revokes these tokens: read-team-a, write-team-a." in helm.stdout and runs == []


MIXED = {**shared("team-a"), "tenantsByName": {"shop": {}}}
EMPTIED = [("tenantsByName", "{}", "read-shop, write-shop"), ("tokens", "[]", "shared")]


@pytest.mark.parametrize(("key", "empty", "tokens"), EMPTIED)
def test_a_key_without_a_value_revokes_nothing_and_an_empty_one_does(cluster, folder, tmp_path, key, empty, tokens):
    tenants, last = Tenants(cluster, folder, **MIXED), tmp_path / "last.yaml"
    tenants.upgrade()
    versions = tenants.versions()
    last.write_text(f"{key}:\n")
    helm, runs = tenants.upgrade("--values", last)
    assert (helm.returncode, runs, tenants.versions()) == (1, [], versions)
    assert f"{key} has no value, which would revoke {tokens};" in helm.stderr and f"write {key}: {empty}" in helm.stderr
    # Uninstalling revokes nothing, and leaves no declaration to compare with.
    tenants.helm("uninstall")
    assert (tenants.upgrade("--values", last)[0].returncode, tenants.versions()) == (1, versions)
    helm, (run,) = tenants.upgrade(**{key: yaml.safe_load(empty)})
    assert (helm.returncode, run.actions()) == (0, [f"revoke token {token}" for token in tokens.split(", ")])


@pytest.mark.parametrize(("key", "empty", "tokens"), EMPTIED)
def test_without_a_cluster_the_job_keeps_what_a_key_without_a_value_drops(cluster, folder, key, empty, tokens):
    tenants = Tenants(cluster, folder, **MIXED)
    tenants.sync()
    versions = tenants.versions()
    _, run = tenants.sync(**{key: None})
    assert (run.code, tenants.versions()) == (1, versions)
    assert [line["name"] for line in run.lines("problem")] == tokens.split(", ") and f"write {key}: {empty}" in run.problems()[0]
    _, run = tenants.sync(**{key: yaml.safe_load(empty)})
    assert (run.code, run.actions()) == (0, [f"revoke token {token}" for token in tokens.split(", ")])


def test_a_key_without_a_value_holds_up_no_other_revocation(cluster, folder):
    tenants = Tenants(cluster, folder, **MIXED)
    tenants.sync()
    _, run = tenants.sync(tokens=None, tenantsByName={"shop": {"read": {"status": "inactive"}}})
    assert (run.code, run.actions()) == (1, ["revoke token read-shop"])
    _, run = tenants.sync(tenants=[{"name": "team-a", "status": "inactive"}])
    assert (run.code, run.actions()) == (0, ["revoke token shared"])


@pytest.mark.parametrize(("before", "after", "revoked"), [
    ({"tenantsByName": {"shop": {}}, "tenants": None, "access_policies": None, "tokens": None}, {}, []),
    ({**shared("team-a"), "tenantsByName": None}, {"tokens": []}, ["shared"]),
    ({"tenantsByName": {"shop": {}, "old": {}}, "tokens": None}, {"tenantsByName": {"shop": {}}}, ["read-old", "write-old"]),
    ({**MIXED, "tenantsByName": {"shop": {"status": "inactive"}}}, {"tenantsByName": None}, []),
])
def test_a_key_without_a_value_passes_where_it_takes_nothing_away(cluster, folder, before, after, revoked):
    tenants = Tenants(cluster, folder, **before)
    assert tenants.upgrade()[0].returncode == 0
    helm, (run,) = tenants.upgrade(**after)
    assert (helm.returncode, run.actions()) == (0, [f"revoke token {token}" for token in revoked])
    synced = Tenants(cluster, folder, **before)
    assert synced.sync()[1].code == 0
    _, other = synced.sync(**after)
    assert (other.code, other.actions()) == (0, run.actions())


@pytest.mark.parametrize("helm", ["helm", "helm4"])
@pytest.mark.parametrize("key", [row[0] for row in EMPTIED])
def test_without_a_cluster_a_key_without_a_value_still_renders(helm, key):
    done = subprocess.run([tool(helm), "template", "tenants", CHART, "--values", "-"],
                          input=json.dumps(MIXED | NO_NETWORK_POLICY | {key: None}),
                          capture_output=True, text=True, timeout=60)
    assert done.returncode == 0, done.stderr


def test_a_token_that_leaves_its_tenants_one_by_one_gets_a_new_password(cluster, folder):
    def read_by(*realms):
        values = shared("maps", "news")
        values["access_policies"][0]["realms"] = [{"tenant": tenant} for tenant in realms]
        helm, _ = tenants.upgrade(**values)
        gateway.mount(tenants.secret(PASSWORDS))
        return tenants.login("shared"), helm.stdout

    tenants = Tenants(cluster, folder)
    with Gateway(tenants.folder / "nginx") as gateway:
        first, _ = read_by("maps", "news")
        second, _ = read_by("maps")
        assert (second[1], gateway.ask(first, "/api/search", "maps")) == (first[1], "200 maps")
        third, notes = read_by("news")
        assert "shared: it gets a new password" in notes and gateway.ask(third, "/api/search") == "200 news"
        assert {gateway.ask((user, first[1]), "/api/search") for user, _ in (first, second, third)} == {"401"}
        assert gateway.ask(first, "/api/search", "news") == "401"


def backed_up(tenants):
    """Returns a function that restores the Secrets as they are now."""
    backup = tenants.cluster.api.list("Secret", tenants.namespace, "tempo-admission.io/owner")

    def restore():
        for secret in backup:
            metadata = {key: secret["metadata"].get(key) for key in ("name", "namespace", "labels", "annotations")}
            tenants.cluster.api.delete("Secret", tenants.namespace, metadata["name"])
            assert tenants.cluster.api.create({**secret, "apiVersion": "v1", "kind": "Secret", "metadata": metadata}).ok

    return restore


def test_the_cron_job_revokes_a_removed_token_that_a_backup_brought_back(cluster, folder):
    tenants = Tenants(cluster, folder, tenantsByName={"shop": {}, "old": {}})
    tenants.upgrade()
    restore = backed_up(tenants)
    tenants.upgrade(tenantsByName={"shop": {}})
    restore()
    assert has_login(tenants, "read-old")
    with running_jobs(cluster, tenants.namespace, tenants.folder / "scheduled") as runs:
        cluster.kubectl("create", "job", "scheduled", f"--from=cronjob/{NAME}", "--namespace", tenants.namespace)
        wait_until(lambda: runs, "the scheduled run")
    assert [has_login(tenants, token) for token in ("read-old", "write-old", "read-shop")] == [False, False, True]


def test_the_pages_rotation_ends_a_replaced_value_that_a_backup_brought_back(cluster, folder):
    rotation = yaml.safe_load(re.search(r"`(rotation: .*?)`", sections("provisioning.md")["After restoring a backup"])[1])
    tenants = Tenants(cluster, folder, tenantsByName={"shop": {}})
    tenants.upgrade()
    restore, leaked = backed_up(tenants), tenants.login("read-shop")
    for status in ("inactive", "active"):
        tenants.upgrade(tenantsByName={"shop": {"read": {"status": status}}})
    restore()
    with Gateway(tenants.folder / "nginx") as gateway:
        def answers(**token):
            assert tenants.upgrade(tenantsByName={"shop": {"read": token}})[0].returncode == 0
            gateway.mount(tenants.secret(PASSWORDS))
            return [gateway.ask(login, "/api/search") for login in (leaked, tenants.login("read-shop"))]

        assert answers() == ["200 shop", "200 shop"]
        assert answers(**rotation) == ["401", "200 shop"]


@pytest.mark.parametrize("is_revoked_since", [True, False], ids=["a password is back", "nothing to revoke"])
def test_the_pages_upgrade_after_a_restore_copes_with_an_inactive_tenant_that_the_backup_lacks(cluster, folder, is_revoked_since):
    tenants = Tenants(cluster, folder, tenantsByName={"shop": {}})
    tenants.upgrade()
    restore, declared = backed_up(tenants), cluster.api.get("ConfigMap", tenants.namespace, NAME).body["data"]
    shop = {"read": {"status": "inactive" if is_revoked_since else "active"}}
    for status in ("active", "inactive"):
        assert tenants.upgrade(tenantsByName={"shop": shop, "later": {"status": status}})[0].returncode == 0
    restore()
    cluster.api.merge("ConfigMap", tenants.namespace, NAME, {"data": declared})
    helm, _ = tenants.upgrade()
    if not is_revoked_since:
        assert "tenant later." in helm.stderr and "delete the entry" in sections("provisioning.md")["After restoring a backup"]
        helm, _ = tenants.upgrade(tenantsByName={"shop": shop})
    assert helm.returncode == 0, helm.stderr
    assert [has_login(tenants, token) for token in ("write-shop", "read-shop", "read-later")] == [True, not is_revoked_since, False]


def test_a_subchart_keeps_the_role_for_a_namespace_that_its_parent_creates(cluster, folder):
    namespace, parent = cluster.create_namespace("parent"), folder / "parent"
    values = declaration("team-a")
    values["tenants"][0]["secretNamespace"] = f"{namespace}-apps"
    for name in ("charts", "templates"):
        (parent / name).mkdir(parents=True)
    (parent / "charts" / "tempo-tenants").symlink_to(CHART)
    (parent / "Chart.yaml").write_text("{apiVersion: v2, name: parent, version: 1.0.0}")
    (parent / "values.yaml").write_text(json.dumps({"tempo-tenants": values | NO_NETWORK_POLICY}))
    (parent / "templates" / "apps.yaml").write_text(f"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {namespace}-apps}}\n")
    with running_jobs(cluster, namespace, folder / "parent-hook") as runs:
        cluster.helm("install", "tenants", parent, "--namespace", namespace, "--wait")
    assert runs[0].problems() == [] and "activate token read-team-a" in runs[0].actions()


POLICY = {"name": "reads", "realms": [{"tenant": "team-a"}], "scopes": ["traces:read"]}
MANY = [f"{number:064}" for number in range(64)]
REFUSED = {
    "label policies": {"access_policies": [{**POLICY, "realms": [{"tenant": "team-a", "label_policies": [{"selector": '{a="b"}'}]}]}]},
    "the scope admin": {"access_policies": [{**POLICY, "scopes": ["admin"]}]},
    'the tenant "*"': {"access_policies": [{**POLICY, "realms": [{"tenant": "*"}]}]},
    "4096 bytes": {"tenants": [{"name": name} for name in MANY],
                   "access_policies": [{**POLICY, "realms": [{"tenant": name} for name in MANY]}]},
    "realms[0] is not declared": {"tenants": [{"name": "team-b"}]},
    "its access policy is not declared": {"access_policies": []},
    "tenants[1].name is not valid": {"tenants": [{"name": "team-a"}, {"name": "prod.eu"}]},
    "use 3 to 64": {"tenants": [{"name": "team-a"}, {"name": "Prod"}], "backend": "admin-api", "adminApi": {"url": "https://admin"}},
    "tokens[0].name is not valid": {"tokens": [{"name": "my_token", "access_policy": "reads"}]},
    "reserved": {"tenants": [{"name": "team-a"}, {"name": "overrides"}]},
    "must be unique": {"tenants": [{"name": "team-a"}] * 2},
    "unrendered template": {"tenants": [{"name": "team-a", "display_name": "{{ .name }}"}]},
    "RFC 3339": {"tokens": [{"name": "one", "access_policy": "reads", "expiration": "2099-02-30T00:00:00Z"}]},
    "status": {"tenants": [{"name": "team-a", "status": "disabled"}]},
    "scopes": {"access_policies": [{**POLICY, "scopes": ["traces:delete"]}]},
    "secretNamespace": {"tenants": [{"name": "team-a", "secretNamespace": "Apps"}]},
    "colour": {"tenants": [{"name": "team-a", "colour": "red"}]},
}


@pytest.mark.parametrize("words", REFUSED)
def test_the_chart_refuses_what_the_job_refuses(cluster, folder, words):
    values = {"tenants": [{"name": "team-a"}], "access_policies": [POLICY], "tokens": [{"name": "one", "access_policy": "reads"}]}
    tenants = Tenants(cluster, folder, **values).declare()
    helm, runs = tenants.upgrade(**REFUSED[words])
    assert (helm.returncode, runs) == (1, []) and words in helm.stderr
    if "backend" not in REFUSED[words]:
        cluster.api.merge("ConfigMap", tenants.namespace, NAME, {"data": {"tenants.yaml": json.dumps(values | REFUSED[words])}})
        assert (tenants.run().code, tenants.versions()) == (1, {})


def test_holders_of_a_shared_token_keep_what_it_has_not_lost(cluster, folder):
    tenants = Tenants(cluster, folder, **shared("team-a", "team-b", "team-c"))
    tenants.declare().run()
    user, password = tenants.login("shared")

    with Gateway(tenants.folder / "nginx") as gateway:
        def answers(path, word=password):
            gateway.mount(tenants.secret(PASSWORDS))
            return [gateway.ask((user, word), path, *header) for header in (["team-a"], ["team-b"], ["team-c"], ["team-a|team-c"], [])]

        assert tenants.declare(**shared("team-a", "team-b")).run().problems() == []
        assert "team-c" not in tenants.secret(PASSWORDS)[".htpasswd"]
        assert answers("/api/search") == answers(EXPORT) == ["200 team-a", "200 team-b", "401", "401", "401"]
        assert answers("/api/search", "wrong") == ["401"] * 5

        # After a restore, the keys belong to another manager, and applying does not remove them.
        backup = cluster.api.get("Secret", tenants.namespace, PASSWORDS).body
        cluster.api.delete("Secret", tenants.namespace, PASSWORDS)
        cluster.api.create({**backup, "metadata": {key: backup["metadata"][key] for key in ("name", "namespace", "labels")}})
        assert tenants.declare(**shared("team-b", scopes=["traces:write"])).run().problems() == []
        assert (answers("/api/search"), answers(EXPORT)) == (["401"] * 5, ["401", "200 team-b", "401", "401", "401"])

        assert tenants.declare(tokens=[]).run().problems() == []
        assert (answers(EXPORT), list(tenants.secret(PASSWORDS))) == (["401"] * 5, [".htpasswd"])


def test_what_the_last_release_issued_works_with_its_gateway_values_and_with_ours(cluster, folder):
    cluster.kubectl("create", "namespace", "released")
    cluster.kubectl("apply", "--server-side", "--field-manager=tempo-admission", "--filename", OLD_SECRETS)
    tenants = Tenants(cluster, folder, "released", **shared("team-a", "team-b", "team-c"))
    versions, (user, password) = tenants.versions(), tenants.login("shared")
    old_values = yaml.safe_load(OLD_VALUES.read_text())["gateway"]

    with Gateway(tenants.folder / "old", old_values) as old, Gateway(tenants.folder / "new") as new:
        def answers(name, tenant):
            for gateway in (old, new):
                gateway.mount(tenants.secret(PASSWORDS))
            return [gateway.ask((name, password), "/v1/traces", tenant)[:3] for gateway in (old, new)]

        assert (tenants.declare().run().problems(), tenants.versions()) == ([], versions)
        assert answers(user, "team-c") == answers("team-a.read-write.shared", "team-a") == ["200", "200"]
        assert tenants.declare(**shared("team-a", "team-b", "team-d")).run().problems() == []
        assert answers(tenants.login("shared")[0], "team-d") == answers("team-a|team-b.read-write.shared", "team-b") == ["200", "200"]
        assert (answers(user, "team-a"), answers(user, "team-c")) == (["401", "200"], ["401", "401"])


@pytest.mark.parametrize("is_installed", [False, True], ids=["install", "upgrade"])
def test_a_refused_declaration_leaves_no_right_in_its_namespace(cluster, folder, install, is_installed):
    apps, vault = cluster.create_namespace("apps"), cluster.create_namespace("vault")
    install("enforce", policy=DEFAULT_POLICY.replace("  format: tenants\n", f"""  format: tenants
  declared: {{secretNamespaces: [{apps}]}}
  deleteProtection: true
  changes: {{removalAnnotation: example.com/remove}}
"""))
    # The chart ignores this value, which stored values may contain. Helm may delete the preflight copy without it.
    tenants = Tenants(cluster, folder, otherNamespaces={"removalAnnotation": "example.com/remove"}, **declaration("team-a"))
    tenants.values["tokens"][0]["secretNamespace"] = apps
    if is_installed:
        assert tenants.upgrade()[0].returncode == 0
        assert [each["metadata"]["name"] for each in cluster.api.list("ConfigMap", tenants.namespace)] == [NAME]
    tenants.values["tokens"][1]["secretNamespace"] = vault
    helm, runs = tenants.upgrade()
    assert (helm.returncode, runs) == (1, []) and "may not be written to namespace" in helm.stderr
    assert cluster.kubectl("get", "roles,rolebindings", "--namespace", vault, "--output", "name").stdout == ""


def test_the_pages_way_out_of_a_failed_rollback_allows_a_revocation(cluster, folder, install):
    first, second = cluster.create_namespace("apps"), cluster.create_namespace("apps")
    cluster.kubectl("create", "namespace", "locked")
    tenants = Tenants(cluster, folder, "locked")
    install("enforce")
    for namespace in (first, second):
        tokens = [{"name": "app", "access_policy": "read-shop", "secretNamespace": namespace}]
        assert tenants.upgrade(tokens=tokens, tenantsByName={"shop": {}})[0].returncode == 0
    install("enforce", policy=DEFAULT_POLICY.replace("  format: tenants\n", f"""  format: tenants
  declared: {{secretNamespaces: [{second}]}}
"""))
    assert "denied the request" in tenants.helm("rollback", "1", check=False).stderr
    assert cluster.kubectl("get", "roles", "--namespace", first, "--output", "name").stdout == ""
    tenants.values["tenantsByName"]["shop"]["write"] = {"status": "inactive"}
    page, error = sections("troubleshooting.md")["A release of tempo-tenants is locked"], tenants.upgrade()[0].stderr
    assert re.search(r"`(another operation.*?)`", page)[1] in error
    reader = Reader(cluster, folder / "locked-reader", 443)
    with running_jobs(cluster, tenants.namespace, tenants.folder / "way-out"):
        printed = reader.type("".join(shell_blocks(page)).replace("--namespace tracing", "--namespace locked"))
    assert re.search(r"(?m)^2\s.*\sdeployed\s.*\n3\s.*\spending-rollback\s", printed)
    assert (tenants.upgrade()[0].returncode, has_login(tenants, "write-shop")) == (0, False)
