"""The errors of a guessed policy lead to the right form, and a rule that means less than it says gets a warning."""

import json
import re

import pytest
import yaml
from support.objects import TEMPO
from support.program import run

RULE = {"name": "mine", "selector": {"matchLabels": TEMPO}, "annotations": {"a": "b"}}


def validated(policy):
    done = run("policy", "validate", "-", stdin=json.dumps({"policy": policy}))
    return done.returncode, done.stdout.decode()


@pytest.mark.parametrize(("place", "keys"), [
    (lambda entry: entry, "services tenants configs retention namespaceModes suppressions severity exempt commonAnnotations"),
    (lambda entry: {"exempt": entry}, "users namespaces"),
    (lambda entry: {"services": [RULE | entry]}, "selector namespaces names operations ports types annotations"),
    (lambda entry: {"services": [RULE | {"selector": entry}]}, "matchLabels matchExpressions"),
    (lambda entry: {"tenants": [{"name": "overrides", **entry}]}, "limits tenantIds allowedChangers"),
    (lambda entry: {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion", "required": True, **entry}]}]}, "tenants"),
    (lambda entry: {"configs": [{"name": "config", **entry}]}, "limits")])
def test_a_wrong_form_names_its_key_and_shows_a_line_that_loads(place, keys):
    for key in keys.split():
        line, = re.findall(rf"'{key}' must be a \w+ \(write, for example, (.*)\)", validated(place({key: "guess"}))[1])
        assert validated(place(yaml.safe_load(line)))[0] == 0, line


@pytest.mark.parametrize(("guess", "words"), [
    ({"services": {"mutate": {"a": "b"}}}, ["'services' must be a list", "unknown key 'mutate'"]),
    ({"tenants": [{"name": "overrides", "limits": {"rate": 5, "max": 5}}]}, ["'limits' must be a list", "unknown key 'rate'"]),
    ({"services": [{"name": "links", "match": {"a": "b"}}]}, ["'links' needs a selector", "unknown key 'match'"]),
    ({"services": [{"name": "gosip-ring", "mode": "off"}]}, ["did you mean 'gossip-ring'?"]),
    ({"tenants": [{"name": "caps", "maxTenants": 5}]}, ["write name: overrides"])])
def test_each_mistake_has_one_line_in_the_same_run(guess, words):
    lines = validated(guess)[1].splitlines()
    assert len(lines) == len(words) and all(word in line for word, line in zip(words, lines, strict=True)), lines


@pytest.mark.parametrize(("name", "selector", "warns"), [
    ("gateway", {"matchLabels": TEMPO}, True), ("gateway", {"matchLabels": TEMPO | {"team": "a"}}, False),
    ("gateway", {"matchLabels": {"app.kubernetes.io/name": "spans"}}, False), ("component-metrics", {"matchLabels": TEMPO}, False),
    ("gateway", {"matchLabels": TEMPO, "matchExpressions": [{"key": "a", "operator": "Exists"}]}, False)])
def test_a_selector_that_only_repeats_some_inherited_labels_warns(name, selector, warns):
    assert ("also needs the label" in validated({"services": [RULE | {"name": name, "selector": selector}]})[1]) == warns


@pytest.mark.parametrize("narrowing", [
    {"namespaces": ["eu-*"]}, {"names": ["a"]}, {"selector": {"matchLabels": TEMPO | {"tier": "gold"}}}, {"ports": [3200]},
    {"types": ["NodePort"]}, {"headless": True}, {"chart": "tempo"}, {"skipWhenLabel": {"a": "b"}}], ids=str)
def test_a_special_case_belongs_before_its_fallback(narrowing):
    special = RULE | {"name": "special", "annotations": {"a": "c"}} | narrowing
    assert "warning" not in validated({"services": [special, RULE]})[1]
    assert "move 'special' before 'mine'" in validated({"services": [RULE, special]})[1]
    for overlapping in ([special, RULE | narrowing], [special, RULE | {"withoutPorts": ["a"]}], [RULE | {"exact": True}, special]):
        assert "narrow one of the selectors" in validated({"services": overlapping})[1]


def test_serve_warns_of_a_policy_without_rules(serve, policy, tmp_path):
    serve("--policy", policy("mode: enforce"))
    assert (tmp_path / "serve-0.log").read_text().count("the policy has no rules") == 1


def test_the_summary_promises_no_minimum_for_the_defaults():
    limit = {"path": "ingestion.burst_size_bytes", "min": "2MB", "max": "30MB"}
    row, = re.findall("defaults .*", validated({"tenants": [{"name": "overrides", "limits": [limit]}]})[1])
    assert row.endswith("above the maximum")
