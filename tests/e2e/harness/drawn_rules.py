"""Draws the value `policy` of the chart, with rules that select some of what harness.random_writes writes."""

import random

PLACES = ["drawn-a", "drawn-b", "elsewhere-c"]  # the namespaces
TEMPO = {"app.kubernetes.io/name": "tempo"}
SELECTORS = [
    {}, {"matchLabels": TEMPO}, {"matchLabels": {**TEMPO, "team": "x"}}, {"matchLabels": {"tier": "gold"}},
    {"matchLabels": {"tempo-admission.io/tenants": "true"}},
    {"matchExpressions": [{"key": "app.kubernetes.io/name", "operator": "In", "values": ["tempo", "loki"]}]},
    {"matchExpressions": [{"key": "tier", "operator": "In", "values": ["silver", "gold"]}, {"key": "team", "operator": "DoesNotExist"}]},
    {"matchExpressions": [{"key": "tier", "operator": "Exists"}, {"key": "team", "operator": "NotIn", "values": ["y", ""]}]}]
NARROWING = {
    "namespaces": [["drawn-a"], ["drawn-b", "drawn-a"], ["drawn-*"], ["*-c", "drawn-?"], ["*"], ["kube-system", "drawn-b"]],
    "names": [["tempo-*"], ["a", "b", "kube-root-ca.crt"], ["?"], ["*"]],
    "skipWhenLabel": [{"team": "y"}, {"tier": ["gold", "bronze"]}],
    "mode": ["enforce", "audit", "warn"]}
ADDED = {
    "services": {"operations": [["CREATE"], ["UPDATE"]], "exact": [True], "required": [True]},
    "tenants": {"deleteProtection": [True], "allowedChangers": [["admin"]], "changes": [{"removalAnnotation": "example.com/remove"}],
                "operations": [["CREATE", "UPDATE"], ["UPDATE", "DELETE"], ["CREATE"]]},
    "configs": {"secrets": [True]}}
FILES = {
    "services": [{"annotations": {"example.com/team": "a"}}],
    "tenants": [{"format": "overrides", "key": "overrides.yaml"}, {"format": "overrides", "keys": ["limits.yaml", "key-7"]},
                {"format": "tenants", "key": "tenants.yaml"}],
    "configs": [{"key": "tempo.yaml"}, {"keys": ["key-0", "tempo.yaml"]}]}
INHERITED = {"services": "gateway", "tenants": "overrides", "configs": "config"}
TOP = {"mode": ["audit"], "strictUpdates": [True, False], "workloadMode": ["off"], "operatorMode": ["off", "enforce"],
       "exempt": [{"namespaces": ["drawn-b"]}], "recognize": [{"charts": []}, {"charts": ["tempo"], "unlabelled": False}]}


def some_of(draw, choices, chance):
    return {key: draw.choice(values) for key, values in choices.items() if draw.random() < chance}


def own_rule(draw, section, number):
    rule = {**draw.choice(FILES[section]), **some_of(draw, NARROWING, 0.3), **some_of(draw, ADDED[section], 0.25)}
    if section != "services" and "names" in rule and draw.random() < 0.5:
        return {"name": f"{section}-{number}", **rule}
    return {"name": f"{section}{draw.choice('-_.')}{number}", "selector": draw.choice(SELECTORS), **rule}


def drawn_policy(seed):
    draw = random.Random(seed)
    policy = {"preset": draw.choice(["default", "recommended"]), **some_of(draw, TOP, 0.15)}
    for section, inherited in INHERITED.items():
        rules = [own_rule(draw, section, number) for number in range(draw.choice([0, 0, 1, 1, 2]))]
        if draw.random() < 0.4:
            rules.append({"name": inherited, **some_of(draw, {**NARROWING, **ADDED[section]}, 0.3)})
        policy[section] = rules
    return policy
