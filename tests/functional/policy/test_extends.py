"""`extends`: a policy says only what differs from a preset."""

import json
import re

import pytest
import yaml
from reviews import GOOD_TENANT, TYPO, annotations_added, overrides, review, service
from support.program import ROOT, run, wait_until

EXTENDS = "extends: default\n"
LIMIT = "tenants:\n- name: overrides\n  limits:\n  - {path: ingestion.rate_limit_bytes, max: 50000000}\n"
DEFAULT = yaml.safe_load(run("policy", "default").stdout)
DEFAULT["services"] = [rule for rule in DEFAULT["services"] if rule.get("mode") != "off"]
DATA = ROOT / "tests" / "policy" / "data"


def merged(file):
    done = run("policy", "validate", "--print", file)
    assert done.returncode == 0, done.stderr
    return yaml.safe_load(done.stdout)


def rule(document, name):
    found, = (r for section in ("services", "tenants", "configs") for r in document[section] if r["name"] == name)
    return found


def modes(file, *flags):
    return dict(re.findall(r"(?m)^  \w+/(\S+): (\w+) ", run("policy", "validate", *flags, file).stdout.decode()))


def answer(file, obj, phase="validate"):
    return json.loads(run("review", "--phase", phase, "--policy", file, "-", stdin=review(obj)).stdout)["response"]


def test_one_limit_is_added_and_everything_else_stays(policy):
    file = policy(EXTENDS + LIMIT)
    assert answer(file, overrides(GOOD_TENANT))["allowed"]
    assert "tenants/above" in answer(file, overrides(GOOD_TENANT.replace("15000000", "50000001")))["status"]["message"]
    assert not answer(file, overrides(TYPO))["allowed"]
    assert annotations_added(answer(file, service(), "mutate"))["prometheus.io/port"] == "3200"
    exempt = overrides(TYPO)
    exempt["metadata"]["namespace"] = "kube-system"
    assert answer(file, exempt)["allowed"]


def test_nothing_but_extends_is_the_preset(policy):
    assert merged(policy(EXTENDS)) == DEFAULT


def test_a_preset_that_extends_another_can_be_extended(policy):
    document = merged(policy("extends: scrape-gossip-ring\n" + LIMIT))
    assert rule(document, "gossip-ring")["annotations"]["prometheus.io/port"] == "7946"
    assert rule(document, "overrides")["key"] == "overrides.yaml"
    assert document["services"][0] == DEFAULT["services"][0]


def test_mappings_merge_by_key_and_lists_replace(policy):
    document = merged(policy(EXTENDS + "tempo: {replicationFactor: 3}\nservices:\n- name: component-metrics\n"
                             "  ports: [web]\n  selector: {matchLabels: {team: a}}\n"
                             "  annotations: {prometheus.io/path: /m, a: b}\n"))
    changed, inherited = rule(document, "component-metrics"), rule(DEFAULT, "component-metrics")
    assert document["tempo"] == {**DEFAULT["tempo"], "replicationFactor": 3}
    assert changed == {**inherited, "ports": ["web"],
                       "selector": {**inherited["selector"], "matchLabels": {"app.kubernetes.io/name": "tempo", "team": "a"}},
                       "annotations": {**inherited["annotations"], "prometheus.io/path": "/m", "a": "b"}}


@pytest.mark.parametrize("written, expected", [
    ("{namespaces: [a]}", {"namespaces": ["kube-system", "a"]}),
    ("{namespaces: [kube-system]}", {"namespaces": ["kube-system"]}),
    ("{namespaces: [], users: [jane]}", {"namespaces": ["kube-system"], "users": ["jane"]})])
def test_exemptions_add(policy, written, expected):
    assert merged(policy(f"{EXTENDS}exempt: {written}\n"))["exempt"] == expected


def test_keys_replaces_key(policy):
    changed = rule(merged(policy(EXTENDS + "tenants: [{name: overrides, keys: [a.yaml]}]\n")), "overrides")
    assert changed["keys"] == ["a.yaml"] and "key" not in changed


def test_off_removes_a_rule_and_other_rules_follow_all_but_the_fallback(policy):
    file = policy(EXTENDS + "services:\n- {name: mine, selector: {}, annotations: {a: b}}\n- {name: gateway, mode: off}\n")
    inherited = [r["name"] for r in DEFAULT["services"] if r["name"] != "gateway"]
    assert [r["name"] for r in merged(file)["services"]] == [*inherited[:-1], "mine", "http-port-metrics"]
    assert modes(file)["mine"] == "enforce"


@pytest.mark.parametrize("written, tenants, config", [
    ("", "enforce", "enforce"), ("mode: enforce\n", "enforce", "enforce"), ("mode: warn\n", "warn", "warn"),
    ("mode: audit\n", "audit", "audit"), ("mode: off\n", "off", "off"),
    ("mode: audit\nconfigs: [{name: config, ratchet: false}]\n", "audit", "audit"),
    ("mode: audit\nconfigs: [{name: config, mode: enforce}]\n", "audit", "enforce")])
def test_the_mode_of_the_file_caps_inherited_modes(policy, written, tenants, config):
    found = modes(policy(EXTENDS + written))
    assert (found["overrides"], found.get("config", "off")) == (tenants, config)


@pytest.mark.parametrize("written, expected", [
    ("extends: defualt\n", "3:10: unknown preset 'defualt'; did you mean 'default'?"),
    ("extends: [default]\n", "3:10: unknown preset ''"),
    (EXTENDS + EXTENDS, "4:10: duplicate key 'extends'"),
    (EXTENDS + LIMIT.replace("limits", "limts"), "6:3: unknown key 'limts'; did you mean 'limits'?"),
    (EXTENDS + LIMIT.replace("_bytes", "_byte"), "7:12: unknown field 'ingestion.rate_limit_byte'"),
    (EXTENDS + LIMIT.replace("overrides", "overides"), "5:9: the new rule 'overides' needs a selector; did you mean 'overrides'?"),
    (EXTENDS + LIMIT + "- {name: overrides, ratchet: false}\n", "8:4: duplicate rule name 'overrides'"),
    (EXTENDS + "services: [{name: gatway, mode: off}]\n", "4:19: the new rule 'gatway' needs a selector"),
    (EXTENDS + "services: [{name: gateway, mode: off, prts: []}]\n", "4:39: unknown key 'prts'"),
    (EXTENDS + "services: [{name: config, selector: {}, annotations: {}}]\n", "3:10: duplicate rule name 'config'"),
    (EXTENDS + "tempo: {expandEnv: true, expandEnv: false}\n", "4:26: duplicate key 'expandEnv'"),
    (EXTENDS + "mode:\n", "4:1: key 'mode' has no value"),
    (EXTENDS + "exempt: [a]\n", "4:10: 'exempt' must be a mapping"),
    (EXTENDS + "recognize: {charts: [tempo-1.2.3]}\n", "4:22: an item of 'charts' must be the name of a chart without a version")])
def test_an_error_points_at_the_users_line(policy, written, expected):
    done = run("policy", "validate", policy(written))
    assert done.returncode == 1
    line, = done.stdout.decode().splitlines()
    assert f"policy.yaml:{expected}" in line


def test_an_empty_selector_is_not_ignored_in_silence(policy):
    done = run("policy", "validate", policy(EXTENDS + "configs: [{name: config, selector: {}}]\n"))
    assert b"policy.yaml:4:36: {} does not clear the inherited selector" in done.stdout


def test_aliases_cannot_multiply_a_policy(policy):
    done = run("policy", "validate", policy(f"{EXTENDS}exempt: {{users: [&a {'a' * 500_000}{', *a' * 20_000}]}}\n"))
    assert done.returncode == 1 and b"policy.yaml:" in done.stdout


def test_any_text_survives_the_merge(policy):
    texts = ["", " a ", "a: b", "# c", "1", "true", "~", "-", "a\nb", "\\\"'", "é\u2028\x7f\ufeff😀", "{{ name }}"]
    annotations = {f"a{i}": text for i, text in enumerate(texts)}
    written = yaml.safe_dump({"commonAnnotations": annotations}, allow_unicode=False)
    assert merged(policy(EXTENDS + written))["commonAnnotations"] == annotations


@pytest.mark.parametrize("file", [*sorted((ROOT / "docs" / "policies").glob("*.yaml")), DATA / "good" / "extends.yaml"],
                         ids=lambda file: file.stem)
def test_the_printed_policy_loads_and_decides_the_same(file, tmp_path):
    for name in ("subnets", "certificate"):
        (tmp_path / name).write_text("from-a-secret")
    values = ["--values-dir", tmp_path]
    printed = tmp_path / "printed.yaml"
    printed.write_bytes(run("policy", "validate", "--print", *values, file).stdout)
    assert b"\nextends" not in printed.read_bytes() and b"from-a-secret" not in printed.read_bytes()
    assert modes(printed, *values) == modes(file, *values) != {}
    gateway = service(component="gateway")
    gateway["spec"] = gateway["spec"] | {"type": "LoadBalancer"}
    objects = "\n---\n".join(map(json.dumps, [service(), gateway, overrides(TYPO), overrides(GOOD_TENANT)]))
    first, second = (json.loads(run("check", "--format=json", "--policy", one, *values, "-", stdin=objects).stdout)["results"]
                     for one in (file, printed))
    assert first == second != []


def test_an_invalid_policy_prints_nothing(policy):
    done = run("policy", "validate", "--print", policy(EXTENDS + "mode: deny\n"))
    assert (done.returncode, done.stdout) == (1, b"") and b"policy.yaml:4:7: " in done.stderr


def test_the_log_says_what_is_in_force(serve, policy):
    server = serve("--policy", policy(EXTENDS + "exempt: {namespaces: [a]}\n"), "--mode", "warn")
    line, = server.lines("serving")
    assert (line["extends"], line["exemptNamespaces"]) == ("default", ["kube-system", "a", "kube-node-lease"])
    assert "overrides=warn" in line["rules"]


def test_a_mode_that_no_rule_reaches_is_logged(serve, policy):
    alone = policy("tenants: [{name: a, selector: {}, key: a, format: overrides}]\n")
    server = serve("--policy", alone, "--mode", "enforce")
    assert server.lines("serving")[0]["extends"] == "none"
    assert server.lines("no rule warns or refuses")


def test_the_log_lists_charts_and_limits_at_the_start_and_after_a_change(serve, policy):
    file = policy(EXTENDS)
    server = serve("--policy", file)
    line, = server.lines("serving")
    assert (line["charts"], line["limits"]) == (["grafana-tempo", "tempo", "tempo-distributed"], [])
    limit = "limits: [{path: ingestion.rate_limit_bytes, min: 1, max: 50000000}]"
    assert file == policy(EXTENDS + f"recognize: {{charts: [traces]}}\ntenants: [{{name: overrides, {limit}}}]\n")
    wait_until(lambda: server.lines("policy in force"), "the policy is reloaded")
    line = server.lines("policy in force")[-1]
    assert (line["charts"], line["limits"]) == (["traces"], ["overrides: ingestion.rate_limit_bytes min 1 max 50000000"])
