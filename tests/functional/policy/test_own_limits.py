"""A limit of one's own only adds protection, and what takes protection away is named."""

import fnmatch
import json
import random
import re
from dataclasses import replace

import pytest
from guarded_cluster import edited
from reviews import review
from support.draws import draws
from support.program import run
from support.sequences.releases import START, objects_of

RUNTIME, CONFIG, *_ = objects_of(START)
RATE, BURST = "ingestion.rate_limit_bytes", "ingestion.burst_size_bytes"
NAMESPACES = ("staging", "prod-eu")
WRITES = {
    RATE: (edited(RUNTIME, "rate_limit_bytes: 5", "rate_limit_bytes: 95"), RUNTIME),
    BURST: (edited(RUNTIME, "burst_size_bytes: 5", "burst_size_bytes: 95"), RUNTIME),
    "server.http_listen_port": (edited(CONFIG, "compactor:", r"server: {http_listen_port: 9999}\ncompactor:"), CONFIG),
    "a bad overrides.yaml": (objects_of(replace(START, typo="tenants"))[0], RUNTIME),
    "loses traces": (edited(RUNTIME, "2160h", "1h"), RUNTIME),
}


def text_of(**keys):
    return "extends: recommended\n" + "".join(f"{key}: {json.dumps(value)}\n" for key, value in keys.items())


def scope(draw):
    return draw.choice([{}, {"namespaces": ["staging"]}, {"namespaces": ["prod-*"]}]) | draw.choice(
        [{}, {}, *({"mode": mode} for mode in ("off", "audit", "warn", "enforce"))])


def refused_by(file):
    def is_refused(namespace, new, old):
        done = run("review", "--phase", "validate", "--policy", file, stdin=review(new, "UPDATE", old, namespace=namespace))
        return not json.loads(done.stdout)["response"]["allowed"]

    return {(name, namespace) for name, write in WRITES.items() for namespace in NAMESPACES if is_refused(namespace, *write)}


def promised_by(file):
    rows = re.findall(r"(?m)^  \S+: enforce +(.*?)  +refuses (.*)$", run("policy", "validate", file).stdout.decode())
    return {(name, namespace) for globs, effect in rows for name in WRITES for namespace in NAMESPACES
            if name in effect and "in tempo.yaml" not in effect and fnmatch.fnmatch(namespace, globs.replace("all", "*"))}


@pytest.mark.parametrize("seed", range(draws(3, 12)))
def test_another_limit_admits_nothing_and_the_rows_are_the_verdicts(policy, seed):
    draw = random.Random(seed)
    tenants = {"name": "overrides", "limits": [], **(scope(draw) if seed % 2 else {})}
    config = {"name": "config", "limits": []}
    refused = set()
    for _ in range(4):
        file = policy(text_of(tenants=[tenants], configs=[config]))
        earlier, refused = refused, refused_by(file)
        assert earlier <= refused == promised_by(file)
        rule, path, most = draw.choice([(tenants, RATE, "20MB"), (tenants, BURST, "20MB"), (config, "server.http_listen_port", 4000)])
        rule["limits"].insert(0, {"path": path, "max": most} | scope(draw))


def test_a_limit_in_audit_is_recorded_and_crowds_out_no_refusal(policy):
    file = policy(text_of(tenants=[{"name": "overrides", "limits": [
        {"path": RATE, "max": 1, "mode": "audit"}, {"path": BURST, "max": 1, "tenants": ["zoo"]}]}]))
    for last, is_allowed in (("web", True), ("zoo", False)):
        many = objects_of(replace(START, tenants=dict.fromkeys([*(f"t{i}" for i in range(300)), last])))[0]
        answer = json.loads(run("review", "--phase", "validate", "--policy", file, stdin=review(many)).stdout)["response"]
        assert answer["allowed"] == is_allowed and (not is_allowed or "would-deny" in answer["auditAnnotations"])


EXCEPTION = {"path": RATE, "max": "90MB", "tenants": ["billing"]}


@pytest.mark.parametrize(("keys", "words"), [
    ({"tenants": [{"name": "overrides", "namespaces": ["staging"]}]}, "unguarded: overrides.yaml in all namespaces but staging"),
    ({"tenants": [{"name": "overrides", "mode": "audit"}]}, "unguarded: overrides.yaml in all namespaces"),
    ({"configs": [{"name": "config", "skipWhenLabel": {"team": "a"}}]}, "unguarded: tempo.yaml in the ConfigMaps that"),
    ({"configs": [{"name": "config", "operations": ["CREATE"]}]}, "all operations but CREATE"),
    ({"severity": {"change/loses-traces": "warning"}}, "unguarded: updates that lose traces"),
    ({"operatorMode": "warn"}, "unguarded: TempoStacks"),
    ({"strictUpdates": True}, None),
    ({"strictUpdates": False}, "strictUpdates has no effect"),
    ({"recognize": {"charts": ["tempo", "grafana-tempo"]}}, "releases of tempo-distributed"),
    ({"suppressions": [{"code": "overrides/no-rate-limit", "namespaces": [], "reason": "none left"}]}, "for all namespaces"),
    ({"tenants": [{"name": "overrides", "limits": [{"path": RATE, "max": 1}, EXCEPTION | {"until": "2020-01-01"}]}]}, "expired after"),
    ({"tenants": [{"name": "overrides", "limits": [{"path": RATE, "max": 1, "namespaces": ["a"], "mode": "audit"}]}]}, None),
    ({"mode": "audit", "workloadMode": "audit"}, None),
], ids=range(13))
def test_less_protection_gets_a_warning(policy, keys, words):
    done = run("policy", "validate", policy(text_of(**keys)))
    warnings = re.findall(r"warning: .*", done.stdout.decode())
    assert done.returncode == 0 and [words in one for one in warnings] == [True] * bool(words), warnings


@pytest.mark.parametrize("preset", ["default", "recommended", "scrape-gossip-ring"])
@pytest.mark.parametrize("setting", ["namespaces: [lab]", "mode: audit"])
def test_what_is_unguarded_is_named_under_each_preset(policy, preset, setting):
    done = run("policy", "validate", policy(f"extends: {preset}\ntenants: [{{name: overrides, {setting}}}]\n"))
    assert re.findall(r"(?m)^(\w+): .*unguarded: overrides.yaml", done.stdout.decode()) == ["warning"]


def test_a_size_in_another_spelling_gets_one_that_loads(policy):
    def validate(size):
        return run("policy", "validate", policy(text_of(tenants=[{"name": "overrides", "limits": [{"path": BURST, "max": size}]}])))

    assert validate(re.search(r"\d+MB", validate("7m").stdout.decode())[0]).returncode == 0


@pytest.mark.parametrize(("values", "words"), [
    ("mode: enforce\npolicy:\n  retention:\n  - {max: soon}\n", "values.yaml:4:11:"),
    ("policy:\n  inline: |\n    apiVersion: tempo-admission.io/v1alpha1\n    kind: Policy\n    mod: audit\n", "values.yaml:5:"),
    ("policy: {inline: policy.yaml}", "text of one policy file"),
    ("policy: {existingConfigMap: mine}", "give its policy.yaml"),
    ("{kind: HelmRelease, spec: {values: {policy: {preset: recomended}}}}", "recommended"),
])
def test_a_mistake_in_chart_values_has_its_place_and_cause(tmp_path, values, words):
    (tmp_path / "values.yaml").write_text(values)
    done = run("policy", "validate", "values.yaml", cwd=tmp_path)
    assert done.returncode == 1 and words in done.stdout.decode()


def test_an_application_with_several_sources_has_the_policy_in_that_of_our_chart(tmp_path):
    (tmp_path / "application.yaml").write_text("""
kind: Application
spec:
  sources:
  - {ref: values}
  - {chart: firewall, helm: {valuesObject: {policy: {default: deny}}}}
  - {chart: tempo-admission, helm: {valuesObject: {policy: {preset: recommended, retention: [{max: 41d}]}}}}
""")
    done = run("policy", "validate", "application.yaml", cwd=tmp_path)
    assert done.returncode == 0 and b"41d" in done.stdout
