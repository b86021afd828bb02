"""`provision --backend admin-api` under the chart's own role, against a stand-in for the admin API."""

import contextlib
import json

import pytest
import yaml
from harness.admin_server import MARKER, AdminServer, Quirks
from harness.documented import sections, yaml_blocks
from harness.provisioning import Run, Tenants, declaration

SERVERS = {
    "likely": Quirks(),
    "other codes": Quirks(created=201, absent=500, stale_etag=400, bad_body=500, put_resets_omitted=True,
                          no_expiry="0001-01-01T00:00:00Z"),
    "short lists": Quirks(absent=400, stale_etag=409, lists_inactive=("tenants",), page_size=2, tokens_can_change=False),
    "caches": Quirks(hides_new_for=8),
}


@pytest.fixture
def start(cluster, folder, local_certificate):
    with contextlib.ExitStack() as servers:
        def both(quirks=None):
            server = AdminServer(quirks, local_certificate)
            servers.callback(server.stop)
            tenants = Tenants(cluster, folder, strict=True, **declaration("team-a", "team-b"))
            tenants.use_admin_api(server, local_certificate / "ca.crt")
            return server, tenants

        yield both


def held(tenants):
    """Returns what AdminServer.working() must return."""
    return {tenants.login(token["name"])[1]: token["access_policy"] for token in tenants.values["tokens"]
            if token.get("status") != "inactive"}


def succeeds(run):
    assert run.code == 0 and MARKER not in run.output, run.output
    return run


@pytest.mark.parametrize("quirks", SERVERS.values(), ids=SERVERS)
def test_objects_are_created_changed_deactivated_and_never_deleted(start, quirks):
    server, tenants = start(quirks)
    values = tenants.values
    del values["tokens"][1]["expiration"]
    values["tokens"][2]["name"] = "a" * 64
    assert "create tenant team-a\n" in succeeds(tenants.declare().plan()).output
    assert (server.writes, tenants.versions()) == (0, {})
    succeeds(tenants.run())
    first = held(tenants)
    assert server.working() == first

    server.objects["tenants"]["team-a"]["limits"] = {"theirs": 1}
    server.objects["accesspolicies"]["read-team-a"]["realms"][0]["theirs"] = 1
    values["tenants"][0]["display_name"] = "Team Ä"
    values["tenants"][1]["status"] = values["tokens"][1]["status"] = "inactive"
    values["access_policies"][0]["realms"][0]["label_policies"] = [{"selector": '{env="dev"}'}]
    succeeds(tenants.declare().run())
    team_a, realm = server.objects["tenants"]["team-a"], server.objects["accesspolicies"]["read-team-a"]["realms"][0]
    assert (team_a["display_name"], team_a["limits"]) == ("Team Ä", {"theirs": 1})
    assert server.objects["tenants"]["team-b"]["status"] == "inactive"
    assert realm == {"tenant": "team-a", "cluster": "main", "theirs": 1, "label_policies": [{"selector": '{env="dev"}'}]}
    assert server.working() == {value: policy for value, policy in held(tenants).items() if policy.endswith("team-a")}

    values["tenants"][1]["status"] = values["tokens"][1]["status"] = "active"
    succeeds(tenants.declare().run())
    assert server.working() == held(tenants) and len(first.keys() - held(tenants).keys()) == 3
    writes, versions = server.writes, tenants.versions()
    assert (succeeds(tenants.run()).actions(), server.writes, tenants.versions()) == ([], writes, versions)


def test_a_run_that_is_killed_after_any_write_is_finished_by_the_next(start):
    server, tenants = start()
    tenants.declare()
    killed = set()

    def kill(method, _path, body):
        if method != "GET" and (method, body["display_name"], body.get("access_policy")) not in killed:
            killed.add((method, body["display_name"], body.get("access_policy")))
            run.process.kill()

    server.after = kill
    for _ in range(20):
        run = Run(tenants.command)
        if run.finish().code >= 0:
            break
    succeeds(run)
    assert server.working() == held(tenants)
    assert len(server.objects["tokens"]) == 8


def test_runs_at_once_leave_one_token_each(start):
    server, tenants = start()
    tenants.declare()
    for run in [Run(tenants.command) for _ in range(3)]:
        succeeds(run.finish())
    assert server.working() == held(tenants)


def test_a_new_secret_namespace_gets_a_further_token_and_a_revocation_ends_all(cluster, start):
    server, tenants = start()
    tenants.upgrade()
    before, token, apps = server.working(), tenants.values["tokens"][0], cluster.create_namespace("apps")
    token["secretNamespace"] = apps
    assert tenants.upgrade()[0].returncode == 0
    both = before | {tenants.login("read-team-a", apps)[1]: "read-team-a"}
    assert (server.working(), len(both)) == (both, 5)

    token["expiration"] = "2098-01-01T00:00:00Z"
    helm, (run,) = tenants.upgrade()
    assert (helm.returncode, len(run.actions()), run.lines("active, but not declared")) == (0, 2, [])
    cluster.api.delete("Secret", apps, "tempo-token-read-team-a")
    assert "does not hold it" in tenants.upgrade()[1][0].problems()[0]
    del token["secretNamespace"]
    assert (tenants.upgrade()[0].returncode, server.working()) == (0, both)
    token["status"] = "inactive"
    assert (tenants.upgrade()[0].returncode, server.working()) == (0, held(tenants))


@pytest.mark.parametrize("quirks", SERVERS.values(), ids=SERVERS)
@pytest.mark.parametrize("moved", ["access policy", "token"])
def test_a_value_never_opens_only_other_tenants_than_it_was_made_for(start, quirks, moved):
    server, tenants = start(quirks)
    succeeds(tenants.declare().run())
    before = server.working()
    old = tenants.login("read-team-a")[1]
    if moved == "token":
        tenants.values["tokens"][0]["access_policy"] = "read-team-b"
    else:
        [policy] = [each for each in tenants.values["access_policies"] if each["name"] == "read-team-a"]
        policy["realms"][0]["tenant"] = "team-b"
    succeeds(tenants.declare().run())
    assert (before.keys() - server.working().keys(), server.working()) == ({old}, held(tenants))


def test_what_exists_without_us_is_reported_and_left_alone(start):
    server, tenants = start()
    server.objects["tenants"]["stranger"] = {"name": "stranger", "status": "active"}
    server.objects["tokens"]["read-team-a"] = {"name": "read-team-a", "status": "active", "access_policy": "theirs"}
    run = tenants.declare().run()
    assert [line["name"] for line in run.lines("active, but not declared")] == ["stranger"]
    assert (run.code, len(run.problems())) == (1, 1) and run.problems()[0].startswith("token read-team-a: it exists, but")
    assert sorted(server.working().values()) == ["read-team-b", "theirs", "write-team-a", "write-team-b"]


def test_two_declarations_with_the_same_names_keep_their_own_tokens(cluster, folder, local_certificate, start):
    server, first = start()
    second = Tenants(cluster, folder, strict=True, **declaration("team-a", "team-b"))
    second.use_admin_api(server, local_certificate / "ca.crt")
    for tenants in (first, second):
        succeeds(tenants.declare().run())
    second.values["tokens"][0]["status"] = "inactive"
    succeeds(second.declare().run())
    assert server.working() == held(first) | held(second) and len(server.working()) == 7


def test_it_waits_for_the_api_and_one_tenants_failure_stops_no_other(start):
    server, tenants = start()
    not_ready = [503, 502]
    server.before = lambda _method, _path, body: not_ready.pop() if not_ready else body.get("name") == "team-a" and 400
    run = tenants.declare().run()
    assert (run.code, len(run.lines("waiting")), MARKER in run.output) == (1, 2, False)
    assert run.problems()[-1].startswith("tenant team-a: the admin API answered 400")
    assert sorted(server.working().values()) == ["read-team-b", "write-team-b"]


def test_a_token_that_the_server_will_not_change_is_reported_and_keeps_working(start):
    server, tenants = start(Quirks(tokens_can_change=False))
    tenants.declare().run()
    before = server.working()
    tenants.values["tokens"][0]["access_policy"] = "write-team-a"
    run = tenants.declare().run()
    assert run.code == 1 and "does not read back; if the admin API cannot change a token" in run.problems()[-1]
    assert (server.working(), tenants.login("read-team-a")[0]) == (before, "team-a")


def test_the_last_lines_say_why_it_cannot_run(start):
    server, tenants = start()
    tenants.declare()

    def last_problem(timeout):
        run = tenants.run(timeout)
        assert run.code == 2 and MARKER not in run.output
        return run.problems()[-1]

    server.token = "another"
    assert "wrong admin token" in last_problem("60s")
    server.stop()
    assert "is not ready" in last_problem("2s")
    plain = Run([word.replace("--admin-url=https", "--admin-url=http") for word in tenants.command]).finish()
    assert plain.code == 2 and "--allow-plain-http" in plain.output


def test_a_team_always_has_a_token_on_the_pages_way_from_grafanas_provisioner(start):
    server, tenants = start()
    server.objects["tenants"]["shop"] = {"name": "shop", "status": "active", "cluster": "main"}
    for scope in ("write", "read"):
        name, realms = f"{scope}-shop", [{"tenant": "shop", "cluster": "main"}]
        server.objects["accesspolicies"][name] = {"name": name, "status": "active", "realms": realms, "scopes": [f"traces:{scope}"]}
        server.objects["tokens"][name] = {"name": name, "status": "active", "access_policy": name}
        server.values[name] = f"theirs-to-{scope}"
    theirs, served = server.working(), []
    server.after = lambda *_: served.append(set(server.working().values()))
    assert "declare a token of another name" in tenants.declare(**declaration("shop")).run().problems()[0]
    first, ended = yaml_blocks(sections("provisioning.md")["Moving from Grafana's provisioner"])
    succeeds(tenants.declare(**yaml.safe_load(first)).run())
    ours = held(tenants)
    assert server.working() == theirs | ours
    succeeds(tenants.declare(**yaml.safe_load(first + ended)).run())
    assert server.working() == ours
    assert served and all(policies == {"write-shop", "read-shop"} for policies in served)


def test_an_access_policy_for_every_tenant_is_provisioned_if_the_policy_allows_it(cluster, start):
    server, tenants = start()
    policy = {"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy", "extends": "default",
              "tenants": [{"name": "declared-tenants", "declared": {"wildcardPolicies": ["read-team-a"]}}]}
    cluster.kubectl("create", "configmap", "policy", "--namespace", tenants.namespace, f"--from-literal=policy.yaml={json.dumps(policy)}")
    tenants.values["access_policies"][0]["realms"] = [{"tenant": "*"}]
    succeeds(tenants.declare(policyConfigMap="policy").run())
    assert (server.objects["accesspolicies"]["read-team-a"]["realms"][0]["tenant"], server.working()) == ("*", held(tenants))
