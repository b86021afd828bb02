"""A tenant in one line: what Helm renders of it, its plan before it is stored, and the rotation of its tokens at nginx."""

import json
import re
import subprocess

import pytest
import yaml
from harness.documented import sections
from harness.gateway import Gateway
from harness.provisioning import CHART, NAME, Tenants
from harness.tools import REPOSITORY, binary, tool

PASSWORDS = "tempo-gateway-htpasswd"
OLD_VALUES = yaml.safe_load((REPOSITORY / "tests/functional/released/gateway-values-7f229c43.yaml").read_text())
FUTURE, PAST = "2099-01-01T00:00:00Z", "2020-01-01T00:00:00Z"
LISTS = """tenants: [{name: old}]
access_policies: [{name: all, realms: [{tenant: old}, {tenant: shop}], scopes: [traces:read]}]
tokens: [{name: all, access_policy: all}]
"""


def command(*words, text=None):
    return subprocess.run(words, input=text, capture_output=True, text=True, timeout=60)


def values_flags(folder, layers):
    for number, text in enumerate(layers):
        (folder / f"{number}.yaml").write_text(text)
    return [word for number in range(len(layers)) for word in ("--values", f"{folder}/{number}.yaml")]


def template(flags, namespace="tracing"):
    return command(tool("helm"), "template", "tenants", CHART, "--namespace", namespace, "--set=networkPolicy.enabled=false", *flags)


def findings(*arguments, text=None):
    report = json.loads(command(binary(), "check", "--format=json", *arguments, text=text).stdout)
    return sorted((found["code"], found["path"]) for result in report["results"] for found in result["findings"])


def test_files_add_up_to_what_the_five_entries_render(tmp_path):
    short = template(values_flags(tmp_path, ["tenantsByName: {shop: {secretNamespace: apps}}", LISTS,
                                             f"tenantsByName: {{shop: {{expiration: '{FUTURE}', read: {{status: inactive}}}}}}"]))
    lists = yaml.safe_load(LISTS)
    lists["tenants"].append({"name": "shop", "secretNamespace": "apps"})
    for scope, more in (("write", {}), ("read", {"status": "inactive"})):
        lists["access_policies"].append({"name": f"{scope}-shop", "realms": [{"tenant": "shop"}], "scopes": [f"traces:{scope}"]})
        lists["tokens"].append({"name": f"{scope}-shop", "access_policy": f"{scope}-shop", "expiration": FUTURE, **more})
    assert (short.returncode, short.stdout) == (0, template(values_flags(tmp_path, [json.dumps(lists)])).stdout)


@pytest.mark.parametrize("layers", [
    ["tenantsByName: {shop: {}}",
     f"tenantsByName: {{Team_B: {{expiration: {PAST}}}, a10: {{}}, a9: {{secretNamespace: kube-system}}}}", LISTS],
    [f"tenantsByName: {{shop: {{expiration: '{PAST}', write: {{expiration: '{FUTURE}'}}}}}}", "tokens: null"],
    [f"tenantsByName: {{shop: {{expiration: '{FUTURE}', write: {{expiration: null}}}}}}"],
    [f"tenantsByName: {{shop: {{read: {{rotation: {{generation: 20300131, oldValueUntil: '{PAST}'}}}}}}}}"],
    ["tenantsByName: {other: {}}", "tenantsByName: null\n" + LISTS.replace("shop", "old")],
])
def test_check_finds_in_the_values_what_it_finds_in_the_rendering(cluster, tmp_path, layers):
    flags = values_flags(tmp_path, layers)
    rendered = cluster.helm("template", "tenants", CHART, "--namespace", cluster.create_namespace("new"), "--dry-run=server", *flags,
                            "--set=networkPolicy.enabled=false", "--show-only", "templates/configmap.yaml")
    found = findings("-", text=rendered.stdout)
    # In the values, a problem of both tokens of an entry is reported once, for the write token.
    tokens = yaml.safe_load(yaml.safe_load(rendered.stdout)["data"]["tenants.yaml"])["tokens"]
    repeated = {(code, path.replace(f"tokens[{at}]", f"tokens[{at + 1}]")) for code, path in found for at, token in enumerate(tokens)
                if token["name"].startswith("write-") and path.startswith(f"tokens[{at}]")}
    assert findings(*flags) == [each for each in found if each not in repeated] != []


@pytest.mark.parametrize("layers", [
    *([f"tenantsByName: {entries}"] for entries in (
        "{shop: null}", "{shop: true}", "[shop]", "{shop: {read: null}}", "{shop: {name: b}}", "{shop: {read: {access_policy: b}}}",
        "{shop: {wrte: {}}}", "{shop: {}, Shop: {}}", "{a.b: {}}", "{shop_: {}}", "{overrides: {}}", f"{{{'z' * 59}: {{}}}}",
        "{shop: {read: {rotation: {}}}}", f"{{shop: {{read: {{rotation: {{generation: 1, oldValueUntil: '{PAST}'}}}}}}}}")),
    ["tenantsByName: {shop: {}, old: {}}", LISTS],
    ["tenantsByName: {shop: {}, other: {}}", "tenantsByName: {other: null}"],
    ["tenantsByName: {shop: {}}", "tenants: {a: b}"],
    [f"tenantsByName: {{shop: {{read: {{rotation: {{generation: 2, oldValueUntil: '{PAST}'}}}}}}}}",
     "backend: admin-api\nadminApi: {url: 'https://admin'}"],
])
def test_what_helm_refuses_is_an_error_for_check(tmp_path, layers):
    flags = values_flags(tmp_path, layers)
    assert (template(flags).returncode, command(binary(), "check", *flags).returncode) == (1, 1)


@pytest.mark.parametrize("rotation", [None, {"generation": 10, "oldValueUntil": FUTURE}])
@pytest.mark.parametrize("length", [255, 256])
def test_check_and_the_webhook_warn_of_a_user_name_that_grafana_cannot_store(cluster, folder, install, length, rotation):
    install("enforce")
    names = [f"tenant-{number:010}" for number in range(13)]
    token = "t" * (length - len("|".join(names) + ".read-write." + ("-v10-" if rotation else "")))
    policy = {"name": "all", "realms": [{"tenant": name} for name in [*names, "gone"]], "scopes": ["traces:read", "traces:write"]}
    tenants = Tenants(cluster, folder, tenants=[*({"name": name} for name in names), {"name": "gone", "status": "inactive"}],
                      access_policies=[policy],
                      tokens=[{"name": token, "access_policy": "all", "expiration": FUTURE, "rotation": rotation}])
    helm, _ = tenants.upgrade()
    assert (len(tenants.login(token)[0]), "user name has 256" in helm.stderr) == (length, length > 255)
    assert re.findall(r"user name has (\d+)", helm.stdout) == ["256"] * (length > 255)
    assert findings("--values", tenants.folder / "values.yaml") == [("declared/long-name", "tokens[0].name")] * (length > 255)


def test_a_revocation_is_seen_before_it_is_stored(cluster, folder, tmp_path):
    tenants = Tenants(cluster, folder, tenantsByName={"shop": {}, "other": {}})
    assert tenants.declare().run().problems() == []
    versions = tenants.versions()
    rendered = template(values_flags(tmp_path, ["tenantsByName: {shop: {}}"]), tenants.namespace).stdout
    config_map, = (each for each in yaml.safe_load_all(rendered) if each["kind"] == "ConfigMap" and each["metadata"]["name"] == NAME)
    planning = [word for word in tenants.command if word != "--apply"]
    for text in (rendered, config_map["data"]["tenants.yaml"]):
        plan = command(*planning, "--declaration=-", text=text)
        assert plan.returncode == 0
        assert re.findall("(?m)^revoke token (.*)", plan.stdout) == ["read-other (not declared)", "write-other (not declared)"]
        assert command(*tenants.command, "--declaration=-", text=text).returncode == 2
    assert tenants.versions() == versions


@pytest.mark.parametrize("is_old_gateway", [False, True])
def test_nginx_takes_both_values_until_the_stated_time(cluster, folder, is_old_gateway):
    tenants = Tenants(cluster, folder)

    def declare(**token):
        assert tenants.declare(tenantsByName={"shop": {"write": token}}).run().problems() == []
        gateway.mount(tenants.secret(PASSWORDS))
        return tenants.login("write-shop")

    def answers(*logins):
        return [gateway.ask(login, "/v1/traces") for login in logins]

    with Gateway(tenants.folder / "nginx", *([OLD_VALUES["gateway"]] if is_old_gateway else [])) as gateway:
        first, second = declare(), declare(rotation={"generation": 2, "oldValueUntil": FUTURE})
        assert set(tenants.secret("tempo-token-write-shop")) == {"username", "password"}
        assert answers(first, second, (second[0], first[1])) == ["200 shop", "200 shop", "401"]
        assert declare(rotation={"generation": 2, "oldValueUntil": PAST}) == second
        assert answers(first, second) == ["401", "200 shop"]
        if not is_old_gateway:
            third = declare(rotation={"generation": 3, "oldValueUntil": FUTURE})
            assert answers(second, third) == ["200 shop", "200 shop"]
            declare(rotation={"generation": 3, "oldValueUntil": FUTURE}, status="inactive")
            assert answers(second, third) == ["401", "401"]


def test_both_values_keep_the_tenants_that_their_token_keeps(cluster, folder):
    tenants = Tenants(cluster, folder, **yaml.safe_load(LISTS), tenantsByName={"shop": {}})
    tenants.declare().run()
    first = tenants.login("all")
    tenants.values["tokens"][0]["rotation"] = {"generation": 2, "oldValueUntil": FUTURE}
    tenants.declare().run()
    second = tenants.login("all")
    assert tenants.declare(tenantsByName={"shop": {"status": "inactive"}}).run().problems() == []
    with Gateway(tenants.folder / "nginx") as gateway:
        gateway.mount(tenants.secret(PASSWORDS))
        assert [gateway.ask(login, "/api/search", name) for login in (first, second) for name in ("old", "shop")] == ["200 old", "401"] * 2


def test_the_pages_collector_and_data_source_get_credentials_that_nginx_takes(cluster, folder):
    page = sections("provisioning.md")["A collector and a data source"]
    prefix, writer, reader = re.search(r"prefix: (\w+), secretRef: {name: ([\w-]+)}}]`, or `([\w-]+)`", page).groups()
    collector, grafana = yaml.safe_load_all(re.search(r"(?s)```yaml\n(.*?)```", page)[1])
    source, = grafana["datasources"]
    tenants = Tenants(cluster, folder, tenantsByName={"shop": {}})
    tenants.declare().run()

    def expanded(secret, *texts):
        environment = {prefix + key: value for key, value in tenants.secret(secret).items()}
        return [environment[re.fullmatch(r"\$(?:{env:)?(\w+)}?", text)[1]] for text in texts]

    auth = collector["extensions"]["basicauth"]["client_auth"]
    with Gateway(tenants.folder / "nginx") as gateway:
        gateway.mount(tenants.secret(PASSWORDS))
        assert gateway.ask(expanded(writer, auth["username"], auth["password"]), "/v1/traces") == "200 shop"
        login = expanded(reader, source["basicAuthUser"], source["secureJsonData"]["basicAuthPassword"])
        assert gateway.ask(login, "/api/echo") == "200 shop"
