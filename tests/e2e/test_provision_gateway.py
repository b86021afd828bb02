"""`provision --backend gateway` under the chart's own role, and nginx with the chart's gateway values."""

import copy
import hashlib
import json
import re

import pytest
import yaml
from harness import charts
from harness.documented import Reader, sections
from harness.gateway import VALUES, Gateway, with_snippets
from harness.provisioning import CHART, NAME, Run, Tenants, declaration, running_jobs
from harness.tools import REPOSITORY

PASSWORDS = "tempo-gateway-htpasswd"
EXPORT = "/opentelemetry.proto.collector.trace.v1.TraceService/Export"
STREAM = "/tempopb.StreamingQuerier/Search"


@pytest.fixture(scope="module")
def served(cluster, folder):
    values = declaration("team-a", "team-b", "team-c")
    values["access_policies"].append({"name": "both", "realms": [{"tenant": "team-a"}, {"tenant": "team-b"}],
                                      "scopes": ["traces:read", "traces:write"]})
    values["tokens"].append({"name": "both", "access_policy": "both"})
    tenants = Tenants(cluster, folder, **values).declare()
    assert tenants.run().code == 0
    gateway = Gateway(tenants.folder / "nginx")
    gateway.mount(tenants.secret(PASSWORDS))
    yield tenants, gateway
    gateway.stop()


@pytest.fixture
def tenants(cluster, folder):
    return Tenants(cluster, folder, **declaration("team-a"))


@pytest.fixture
def works(tenants):
    """works(login) asks nginx with the password file as it is stored."""
    gateway = Gateway(tenants.folder / "nginx")

    def ask(login):
        gateway.mount(tenants.secret(PASSWORDS))
        return gateway.ask(login, "/api/search" if ".read." in login[0] else "/v1/traces").startswith("200")

    yield ask
    gateway.stop()


@pytest.mark.parametrize(("token", "path", "headers", "answer"), [
    *(("write-team-a", path, [], "200 team-a") for path in (
        "/v1/traces", "/otlp/v1/traces", "/zipkin/spans", "/jaeger/api/traces", EXPORT)),
    *(("read-team-a", path, ["team-a"], "200 team-a") for path in (
        "/api/search?q=/../x", "/api/v2/traces/ab", "/api/v2/search/tag/resource.service.name/values", "/api/metrics/query_range", STREAM)),
    ("both", "/api/search", [], "200 team-a|team-b"),
    ("both", "/api/search", ["team-b|team-a"], "200 team-b|team-a"),
    ("both", EXPORT, ["team-b"], "200 team-b"),
    *(("both", path, [header], "403") for path in ("/api/search", EXPORT) for header in (
        "team-c", "undeclared", "team-a|team-c", "team-c|team-a", "team", "a", "team-c team-c", "team-a team-c", "team-a|", "TEAM-A")),
    *(("read-team-a", path, [], "403") for path in ("/v1/traces", EXPORT)),
    *(("write-team-a", path, [], "403") for path in ("/api/search", STREAM)),
    *(("both", path, [], "403") for path in (
        "/token/check", "/token/checked",
        "/api/overrides", "/shutdown", "/flush", "/api/searchx", "//api/search", "/api/search/../overrides", "/api/overrides/../search",
        "/api/search/%2e%2E/overrides", "/api/search/..%2foverrides", "/api/search/..", "/api/traces/x/../../../shutdown", "/api/..")),
])
def test_a_token_reaches_only_its_tenants_and_scope(served, token, path, headers, answer):
    tenants, gateway = served
    assert gateway.ask(tenants.login(token), path, *headers) == answer


@pytest.mark.parametrize("path", ["/v1/traces", EXPORT])
def test_a_password_is_good_for_its_own_user_name_only(served, path):
    tenants, gateway = served
    user, password = tenants.login("write-team-a")
    for login in (None, (user, "wrong"), (user, ""), ("team-a", password), ("team-b.write.write-team-a", password),
                  ("undeclared.write.write-team-a", password), ("team-a.read-write.write-team-a", password)):
        assert gateway.ask(login, path, "team-a") in ("401", "403"), login
    assert gateway.ask((user, password), path, "team-a", "team-b") in ("200 team-a", "403")


def test_basic_auth_turned_off_refuses_everyone_but_the_probe(served):
    tenants, _ = served
    user, password = tenants.login("write-team-a")
    with Gateway(tenants.folder / "no-auth", {**VALUES["gateway"], "basicAuth": {"enabled": False}}) as gateway:
        answers = [gateway.ask((user, password), path) for path in ("/v1/traces", EXPORT)], gateway.ask(None, "/")
        assert answers == (["403", "403"], "200")
        # The chart does not mount the Secret then, but its user may.
        gateway.mount(tenants.secret(PASSWORDS))
        assert [gateway.ask((user, each), "/v1/traces") for each in (password, "wrong")] == ["200 team-a", "401"]


@pytest.mark.parametrize("has_auth", [True, False])
@pytest.mark.parametrize("snippet", ["httpSnippet", "serverSnippet"])
def test_nginx_does_not_start_with_a_snippet_replaced(folder, snippet, has_auth):
    values = {**with_snippets(**{snippet: "client_max_body_size 20m;"}), "basicAuth": {"enabled": has_auth}}
    with pytest.raises(AssertionError, match=r'unknown "\w+" variable'):
        Gateway(folder / f"{snippet}-{has_auth}", values)


@pytest.mark.parametrize(("lines", "answers"), [
    ("client_max_body_size 100m; proxy_read_timeout 5m;", ["200 team-a", "401", "403"]),
    ("allow 127.0.0.1; deny all;", ["200 team-a", "401", "403"]),
    ("deny all;", ["403", "403", "403"]),
    ("if ($http_x_scope_orgid) { return 429; }", ["429", "429", "403"]),
    ("if ($request_tenants = team-a) { return 429; }", ["429", "429", "403"]),
    ("rewrite ^/tempo(/api/search)$ $1 last;", ["200 team-a", "401", "403"]),
])
def test_ones_own_lines_take_effect_and_open_nothing(served, lines, answers):
    tenants, _ = served
    user, password = tenants.login("read-team-a")
    values = with_snippets(serverSnippet=VALUES["gateway"]["nginxConfig"]["serverSnippet"] + lines)
    with Gateway(tenants.folder / f"own-{len(lines)}", values) as gateway:
        gateway.mount(tenants.secret(PASSWORDS))
        assert [gateway.ask((user, word), "/api/search", tenant)
                for word, tenant in ((password, "team-a"), ("wrong", "team-a"), (password, "team-b"))] == answers


@pytest.mark.parametrize(("line", "path"), [
    ("rewrite ^/otlp(/v1/traces)$ $1 last;", "/otlp/v1/traces"),
    ("rewrite ^/otlp(/v1/traces)$ $1 break;", "/otlp/v1/traces"),
    ("rewrite ^/$ /v1/traces last;", "/"),
    ("if ($uri ~ Export) { break; }", EXPORT),
    ("break;", "/v1/traces"),
])
def test_a_line_that_skips_ours_opens_no_tenant(served, tmp_path, line, path):
    tenants, _ = served
    values = with_snippets(serverSnippet=f"{line}\n{VALUES['gateway']['nginxConfig']['serverSnippet']}")
    with Gateway(tmp_path / "nginx", values) as gateway:
        gateway.mount(tenants.secret(PASSWORDS))
        assert {gateway.ask(login, path, "team-a") for login in (None, ("team-a.write.made-up", "any"))} <= {"401", "403"}
        # The chart's own auth_basic takes a valid password. Tempo refuses a request without a tenant.
        assert gateway.ask(tenants.login("read-team-a"), path, "team-a") == "200"


def test_a_rewrite_of_every_path_opens_no_tenant(served, tmp_path):
    """The subrequest of auth_request is rewritten too, so the stand-in for Tempo answers it."""
    values = with_snippets(serverSnippet="rewrite ^ /v1/traces last;\n" + VALUES["gateway"]["nginxConfig"]["serverSnippet"])
    with Gateway(tmp_path / "nginx", values) as gateway:
        gateway.mount(served[0].secret(PASSWORDS))
        assert gateway.ask(("team-a.write.made-up", "any"), "/v1/traces", "team-a") == "200"


def test_auth_basic_turned_off_for_the_server_opens_nothing(served, tmp_path):
    """With the chart's own auth_basic, nginx would refuse the second one."""
    values = with_snippets(serverSnippet=VALUES["gateway"]["nginxConfig"]["serverSnippet"] + "auth_basic off;")
    with Gateway(tmp_path / "nginx", {**values, "basicAuth": {"enabled": False}}) as gateway:
        gateway.mount(served[0].secret(PASSWORDS))
        assert gateway.ask(("team-a.write.made-up", "any"), "/v1/traces", "team-a") == "401"


@pytest.mark.parametrize(("release", "lines", "password", "answer"), [
    ("today", "location /v1/traces { proxy_set_header X-Scope-OrgID team-b; proxy_set_header Authorization ''; proxy_pass TEMPO; }",
     None, "200 team-b"),
    ("7f229c43", "location /v1/traces { auth_basic off; proxy_pass TEMPO; }", "wrong", "200 team-a"),
    ("7f229c43", "satisfy any; allow all;", "wrong", "200 team-a"),
])
def test_the_lines_that_check_reports_do_open_a_tenant(served, tmp_path, release, lines, password, answer):
    released = REPOSITORY / f"tests/functional/released/gateway-values-{release}.yaml"
    snippets = (VALUES if release == "today" else yaml.safe_load(released.read_text()))["gateway"]["nginxConfig"]
    user, right = served[0].login("write-team-a")
    with Gateway(tmp_path / "nginx", with_snippets(**{**snippets, "serverSnippet": snippets["serverSnippet"] + lines})) as gateway:
        gateway.mount(served[0].secret(PASSWORDS))
        assert gateway.ask((user, password or right), "/v1/traces") == answer


@pytest.mark.parametrize(("path", "mebibytes"), [("/v1/traces", 20), (EXPORT, 5)])
def test_a_batch_as_large_as_tempo_takes_passes(served, tmp_path, path, mebibytes):
    tenants, gateway = served
    (tmp_path / "batch").write_bytes(bytes(mebibytes << 20))
    assert gateway.ask(tenants.login("write-team-a"), path, body=tmp_path / "batch") == "200 team-a"


@pytest.mark.parametrize("login", [None, ("stranger", "word"), ("team-a.write.write-team-a", "wrong")])
@pytest.mark.parametrize("path", ["/v1/traces", EXPORT])
def test_a_401_has_its_challenge(served, login, path):
    assert served[1].ask(login, path, header="www-authenticate") == '401 Basic realm="Tempo"'


def test_the_page_says_which_scope_reaches_each_route(served):
    tenants, gateway = served
    logins = [tenants.login(token) for token in ("read-team-a", "write-team-a")]
    rows = dict(re.findall(r"^\| (`traces:\w+`|closed to all) \| (.*) \|$", sections("provisioning.md")["Routes"], re.MULTILINE))
    for scope, answers in (("`traces:read`", ["200", "403"]), ("`traces:write`", ["403", "200"]), ("closed to all", ["403", "403"])):
        for path in re.findall(r"`(/\S+)`", rows[scope]):
            assert [gateway.ask(login, path.replace("*", "x"))[:3] for login in logins] == answers, path


def test_tenants_may_have_the_names_that_they_have_in_tempo(tenants):
    names = ["qa", "team_a", "Prod", "prod", "1"]
    tenants.declare(tenants=[{"name": name} for name in names], tokens=[{"name": "shared", "access_policy": "shared"}],
                    access_policies=[{"name": "shared", "realms": [{"tenant": name} for name in names], "scopes": ["traces:read"]}])
    assert tenants.run().problems() == []
    login = tenants.login("shared")
    with Gateway(tenants.folder / "nginx") as gateway:
        gateway.mount(tenants.secret(PASSWORDS))
        assert [gateway.ask(login, "/api/search", name) for name in [*names, "PROD"]] == [*(f"200 {name}" for name in names), "403"]
        tenants.values["tenants"][3]["status"] = "inactive"
        assert tenants.declare().run().problems() == []
        gateway.mount(tenants.secret(PASSWORDS))
        assert [gateway.ask(login, "/api/search", name) for name in names] == ["200 qa", "200 team_a", "200 Prod", "401", "200 1"]


def test_the_role_allows_nothing_but_the_named_secrets(cluster, served):
    namespace = served[0].namespace
    user, path = f"system:serviceaccount:{namespace}:{NAME}", f"/api/v1/namespaces/{namespace}/secrets"
    other = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "other"}}
    for request in (("GET", path), ("GET", f"{path}/other"), ("POST", path, other), ("DELETE", f"{path}/{PASSWORDS}"),
                    ("PATCH", f"{path}/other?fieldManager=x", other, "application/apply-patch+yaml")):
        assert cluster.api.request(*request, user=user).code == 403, request


def test_the_api_server_has_the_preconditions_that_the_protocol_needs(cluster, served):
    def apply(name, **metadata):
        return cluster.api.apply({"apiVersion": "v1", "kind": "Secret",
                                  "metadata": {"name": name, "namespace": served[0].namespace, **metadata}}, force=True)

    created = apply("once", resourceVersion="1")
    assert (created.code, apply("once", resourceVersion="1").code) == (201, 409)
    assert apply("deleted", resourceVersion="5", uid=created.body["metadata"]["uid"]).code == 409


def test_a_plan_and_a_second_run_write_nothing_and_no_output_has_a_token(cluster, tenants):
    plan = tenants.declare().plan("--format=json")
    assert [action["action"] for action in json.loads(plan.output)["actions"]] == ["create", "issue", "issue"]
    assert f"issue token read-team-a (Secret {tenants.namespace}/tempo-token-read-team-a)\n" in tenants.plan().output
    assert tenants.versions() == {}
    first = tenants.run()
    text = cluster.api.get("ConfigMap", tenants.namespace, NAME).body["data"]["tenants.yaml"]
    assert {line["declaration"] for line in first.lines("action")} == {hashlib.sha256(text.encode()).hexdigest()}
    assert tenants.login("read-team-a")[1] not in first.output + tenants.secret(PASSWORDS)[".htpasswd"]
    versions, second = tenants.versions(), tenants.run()
    assert (second.code, second.actions(), tenants.versions()) == (0, [], versions)


def test_no_helm_command_loses_a_token_and_a_rollback_revives_none(cluster, tenants, works):
    apps = cluster.create_namespace("apps")
    tenants.values["tokens"][0]["secretNamespace"] = apps
    assert tenants.declare().run().code == 0
    reader, writer = tenants.login("read-team-a", apps), tenants.login("write-team-a")
    assert tenants.declare("--force", tokens=tenants.values["tokens"][1:]).run().actions() == ["revoke token read-team-a"]
    with running_jobs(cluster, tenants.namespace, tenants.folder / "hook") as runs:
        tenants.helm("rollback", "1")
    tenants.helm("uninstall")
    assert runs[0].actions() == ["issue token read-team-a", "activate token read-team-a"]
    assert [works(login) for login in (reader, writer, tenants.login("read-team-a", apps))] == [False, True, True]


def test_the_cron_job_runs_the_same_command_which_revokes_what_has_expired(cluster, tenants, works):
    tenants.declare().run()
    cron_job = json.loads(cluster.kubectl("get", "cronjob", NAME, "--namespace", tenants.namespace, "--output", "json").stdout)
    arguments = cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"][0]["args"]
    assert arguments == tenants.command[1:-3]
    tokens = copy.deepcopy(tenants.values["tokens"])
    tokens[0]["expiration"] = "2020-01-01T00:00:00Z"
    assert tenants.declare(tokens=tokens).run().actions() == ["revoke token read-team-a"]
    assert not works(tenants.login("read-team-a"))


def test_runs_at_once_end_in_one_state(tenants, works):
    tenants.declare(**declaration(*(f"team-{number}" for number in range(5))))
    runs = [Run(tenants.command) for _ in range(3)]
    assert [(run.finish().code, run.problems()) for run in runs] == [(0, [])] * 3
    assert all(works(tenants.login(token["name"])) for token in tenants.values["tokens"])


def test_a_foreign_secret_and_a_missing_permission_stop_no_other_token(cluster, tenants, works):
    apps = cluster.create_namespace("apps")
    values = declaration("team-a", "team-b")
    values["tenants"][1]["secretNamespace"] = apps
    foreign = cluster.api.create({"apiVersion": "v1", "kind": "Secret", "stringData": {"password": "theirs"},
                                  "metadata": {"name": "tempo-token-read-team-a", "namespace": tenants.namespace}}).body
    tenants.declare(strict=True, **values)
    cluster.kubectl("delete", "rolebindings", "--all", "--namespace", apps)
    run = tenants.run()
    assert run.code == 1
    assert [re.search("lacks the label|missing permission", problem)[0] for problem in run.problems()] == [
        "lacks the label", "missing permission", "missing permission"]
    assert cluster.api.get("Secret", tenants.namespace, "tempo-token-read-team-a").body == foreign
    assert works(tenants.login("write-team-a"))


def test_an_error_under_the_jobs_policy_fails_the_release_and_writes_nothing(cluster, tenants):
    policy = (REPOSITORY / "src/policy/presets/default.yaml").read_text().replace(
        "  format: tenants\n", "  format: tenants\n  declared: {maxLifetimeDays: 30}\n")
    cluster.api.create({"apiVersion": "v1", "kind": "ConfigMap", "data": {"policy.yaml": policy},
                        "metadata": {"name": "policy", "namespace": tenants.namespace}})
    tenants.declare(policyConfigMap="policy")
    with running_jobs(cluster, tenants.namespace, tenants.folder / "hook") as runs:
        assert tenants.helm("upgrade", CHART, "--reuse-values", check=False).returncode == 1
    assert {line["code"] for line in runs[0].lines("finding")} == {"declared/expiration-too-far"}
    assert (runs[0].code, tenants.versions()) == (1, {})


def test_the_walk_through_prints_what_it_shows(cluster, folder):
    reader = Reader(cluster, folder / "provisioning-reader", 443)
    (reader.folder / "charts" / "tempo-tenants").symlink_to(CHART)
    (reader.folder / "grafana-community").symlink_to(REPOSITORY / "tests" / "charts")
    gateway, functions, printed = Gateway(reader.folder / "nginx"), "", ""
    # What the kubelet does in a while is done before each request.
    kubelet = (f'curl() {{ kubectl get secret {PASSWORDS} --namespace tracing --output "jsonpath={{.data.\\.htpasswd}}" '
               f'| base64 -d > {gateway.password_file}; command curl --noproxy "*" "$@"; }}\n')
    text = re.sub(r"(?m)^helm repo add .*\n", "", sections("provisioning.md")["Walk-through with the gateway"])
    text = text.replace("localhost:8080", f"127.0.0.1:{gateway.ports['http']}")
    try:
        with running_jobs(cluster, "tracing", reader.folder / "hook"):
            for is_command, block in re.findall(r"^```(sh)?\n(.*?)^```$", text, re.DOTALL | re.MULTILINE):
                if is_command:
                    printed = reader.type(kubelet + functions + block)
                    functions += "".join(re.findall(r"^\w+\(\) .*\n", block, re.MULTILINE))
                else:
                    assert printed.endswith(block)
            reader.type("helm upgrade tenants charts/tempo-tenants --namespace tracing --values tenants.yaml")
    finally:
        gateway.stop()
    assert VALUES.items() <= yaml.safe_load(reader.type("helm get values tempo --namespace tracing --output yaml")).items()
    assert NAME in reader.type("kubectl get networkpolicy --namespace tracing")
    version = re.search(r"tempo-distributed --version (\S+)", text)[1]
    checked = reader.type("helm get values tempo --namespace tracing --output yaml > tempo-values.yaml\n"
                          f"tempo-admission check --values tempo-values.yaml --chart tempo-distributed@{version}")
    assert version == charts.NEWEST and "Tempo 3.1 (chart) loads it" in checked, checked


def test_the_webhook_judges_the_charts_config_map(install, tenants):
    install("enforce")
    tenants.values["access_policies"][0]["scopes"] = ["admin"]
    tenants.values.update(backend="admin-api", adminApi={"url": "https://admin"}, policyConfigMap="lax")
    with pytest.raises(AssertionError, match="(?s)denied the request.*has the scope admin"):
        tenants.declare()
