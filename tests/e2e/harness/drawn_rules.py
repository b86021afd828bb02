"""Draws the value `policy` of the chart, with rules that select some of what harness.random_writes writes."""

import random
import re

import yaml

PLACES = ["drawn-a", "drawn-b", "elsewhere-c"]  # the namespaces
TEMPO = {"app.kubernetes.io/name": "tempo"}
SELECTORS = [
    {}, {"matchExpressions": []}, {"matchLabels": TEMPO}, {"matchLabels": {**TEMPO, "team": "x"}}, {"matchLabels": {"tier": "gold"}},
    {"matchLabels": {"tempo-admission.io/tenants": "true"}},
    {"matchExpressions": [{"key": "tier", "operator": "NotIn", "values": ["on", "No"]}, {"key": "n", "operator": "DoesNotExist"}]},
    {"matchExpressions": [{"key": "app.kubernetes.io/name", "operator": "In", "values": ["tempo", "loki"]}]},
    {"matchExpressions": [{"key": "tier", "operator": "In", "values": ["silver", "gold"]}, {"key": "team", "operator": "DoesNotExist"}]},
    {"matchExpressions": [{"key": "tier", "operator": "Exists"}, {"key": "team", "operator": "NotIn", "values": ["y", ""]}]}]
NARROWING = {
    "namespaces": [["drawn-a"], ["drawn-b", "drawn-a"], ["drawn-*"], ["*-c", "drawn-?"], ["*"], ["kube-system", "drawn-b"],
                   ["no", "drawn-a"]],
    "names": [["tempo-*"], ["a", "b", "kube-root-ca.crt"], ["?"], ["*"]],
    "skipWhenLabel": [{"team": "y"}, {"tier": ["gold", "bronze"]}],
    "mode": ["enforce", "enforce", "audit", "warn", "off"]}
CHARTS = ["tempo", "tempo-distributed >=1.21.1"]
ADDED = {
    "services": {"operations": [["CREATE"], ["UPDATE"]], "exact": [True], "required": [True]},
    "tenants": {"deleteProtection": [True], "allowedChangers": [["admin"]], "changes": [{"removalAnnotation": "example.com/remove"}],
                "operations": [["CREATE", "UPDATE"], ["UPDATE", "DELETE"], ["CREATE"]]},
    "configs": {"secrets": [True, False]}}
FILES = {
    "services": [{"annotations": {"example.com/team": "a"}}],
    "tenants": [{"format": "overrides", "key": "overrides.yaml"}, {"format": "overrides", "keys": ["limits.yaml", "key-7"]},
                {"format": "tenants", "key": "tenants.yaml"}, {"format": "overrides", "keys": ["overrides.yaml", "overrides.yaml.gz"]},
                {"format": "overrides", "key": "overrides.yaml.gz"}],
    "configs": [{"key": "tempo.yaml"}, {"keys": ["key-0", "tempo.yaml"]}]}
INHERITED = {"services": "gateway", "tenants": "overrides", "configs": "config"}
TOP = {"mode": ["audit"], "strictUpdates": [True, False], "workloadMode": ["off"], "operatorMode": ["off", "enforce"],
       "exempt": [{"namespaces": ["drawn-b"]}], "recognize": [{"charts": []}, {"charts": ["tempo"], "unlabelled": False}]}


def some_of(draw, choices, chance):
    return {key: draw.choice(values) for key, values in choices.items() if draw.random() < chance}


def own_rule(draw, section, number):
    rule = {**draw.choice(FILES[section]), **some_of(draw, NARROWING, 0.3), **some_of(draw, ADDED[section], 0.25),
            **some_of(draw, {"chart": CHARTS}, 0.15)}
    name = f"{section}{draw.choice(['-', '_', '.', '--', '---'])}{number}"
    if section != "services" and "names" in rule and draw.random() < 0.5:
        return {"name": name, **rule}
    return {"name": name, "selector": draw.choice(SELECTORS), **rule}


def team_rules(draw, section):
    """Copies of one rule that differ in a list or two, so that some of them share a webhook."""
    rule = own_rule(draw, section, 0)
    lists = [{"namespaces": [[place] for place in (*PLACES, "kube-system", "drawn-*")]}, {"names": [["a"], ["b", "tempo-*"], ["c"]]},
             {"selector": [{"matchLabels": {**base, "team": team}} for base in [draw.choice([{}, TEMPO])] for team in ("x", "y", "")]}]
    usual, rare = draw.sample(lists, 2)
    return [{**rule, "name": f"{section}-team-{number}", **some_of(draw, usual, 1), **some_of(draw, rare, 0.15)}
            for number in range(draw.randrange(4, 10))]


def drawn_policy(seed):
    draw = random.Random(seed)
    policy = {"preset": draw.choice(["default", "recommended"]), **some_of(draw, TOP, 0.15)}
    for section, inherited in INHERITED.items():
        drawn = [own_rule(draw, section, 0) for _ in range(draw.choice([0, 0, 1, 2, 3]))]
        rules = list({rule["name"]: rule for rule in drawn}.values())  # Some of these names give a webhook the same name.
        if draw.random() < 0.25:
            rules += team_rules(draw, section)
        if draw.random() < 0.4:
            rules.append({"name": inherited, **some_of(draw, {**NARROWING, **ADDED[section]}, 0.3),
                          **some_of(draw, {"selector": SELECTORS, "chart": CHARTS}, 0.25)})
        policy[section] = rules
    return policy


class WithoutQuotes(yaml.SafeDumper):
    """Leaves yes, no, on and off unquoted, as people do."""

    yaml_implicit_resolvers = {
        first: [(tag, re.compile("^(true|false)$", re.IGNORECASE) if tag.endswith(":bool") else form) for tag, form in resolvers]
        for first, resolvers in yaml.SafeDumper.yaml_implicit_resolvers.items()}


def handwritten(policy, seed):
    """The same as a policy file: in block or flow style, with aliases, comments, and perhaps the line ends of Windows."""
    draw = random.Random(seed)
    file = {"apiVersion": "tempo-admission.io/v1alpha1", "kind": "Policy", "extends": policy["preset"],
            **{key: value for key, value in policy.items() if key != "preset"}}
    text = yaml.dump(file, Dumper=WithoutQuotes, default_flow_style=draw.choice([False, None, True]), sort_keys=False, width=10_000)
    lines = [line + draw.choice(["", "", "  # yes: 'on' or \"off\""]) for line in text.splitlines()]
    return draw.choice(["\n", "\r\n"]).join([draw.choice(["# Do not turn this off.", "---"]), *lines, ""])
