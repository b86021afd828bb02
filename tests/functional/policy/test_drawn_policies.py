"""Every policy that loads works with every object, by every way in. POLICIES=N draws that many.

The keys come from the policy's schema, so a new one is drawn as soon as it is there.
"""

import json
import os
import random
from dataclasses import replace

import pytest
from fake_api_server import FakeApiServer
from guarded_cluster import GuardedCluster
from reviews import review, service
from rollouts import resource
from support.draws import draws
from support.program import ROOT, run
from support.sequences.releases import START, objects_of

SCHEMA = json.loads((ROOT / "src/policy/policy.schema.json").read_text())
SEEDS = range(int(os.environ.get("POLICIES", draws(8, 30))))
NAME, CHART = "app.kubernetes.io/name", "helm.sh/chart"
RULES = {"services": ["component-metrics", "gateway"], "tenants": ["overrides", "overrides", "declared-tenants"], "configs": ["config"]}
SELECTING = ["selector", "namespaces", "names", "chart", "skipWhenLabel", "operations", "key", "keys", "mode"]

# What the schema leaves open, by key. Each list has values that select the objects below, and values that do not.
VALUES = {
    "namespaces": ["staging", "prod*", "*"],
    "names": ["pier-*", "*-runtime", "other"],
    "chart": ["tempo-distributed", "tempo >=2.0.0"],
    "charts": ["tempo-distributed", "other"],
    "selector": [{"matchLabels": {NAME: "tempo"}}, {"matchLabels": {NAME: "tempo", "team": "a"}}, {"matchLabels": {"team": "b"}},
                 {"matchExpressions": [{"key": "team", "operator": "DoesNotExist"}]}, {}],
    "skipWhenLabel": [{"team": "a"}, {NAME: "*"}],
    "key": ["tempo.yaml", "overrides.yaml", "own.yaml"],
    "config": ["pier-config"],
    "overrides": ["pier-runtime"],
    "users": ["alice", "bob"],
    "tenants": ["billing", "*"],
    "version": ["2.8", "2.10", "3.0", "9.1"],
    "code": ["change/loses-traces", "manifest/would-not-start"],
    "severity": [{"change/not-known": "error"}, {"manifest/would-not-start": "warning"}],
    "path": ["compaction.block_retention", "compactor.compaction.block_retention"],
    "min": ["48h"],
    "max": ["1000h"],
    "until": ["2020-01-01", "2099-01-01"],
    "annotations": [{"example.com/team": "a"}],
    "ports": ["http-metrics", "grpc"],
}
LIKE = {"keys": "key", "except": "tenants", "versions": "version", "defaultVersion": "version", "tempoVersion": "version",
        "allowedChangers": "users", "immutable": "path", "commonAnnotations": "annotations", "skipWhenAnnotation": "annotations",
        "withoutPorts": "ports"}


def resolved(schema):
    return SCHEMA["$defs"][schema["$ref"].rsplit("/", 1)[1]] if "$ref" in schema else schema


def draw(rng, schema, key):
    schema = resolved(schema)
    if "items" in schema:
        return [draw(rng, schema["items"], key)]
    if choices := schema.get("enum") or VALUES.get(LIKE.get(key, key)):
        return rng.choice(choices)
    if "properties" in schema:
        required = schema.get("required", []) + rng.choice(schema.get("anyOf", [{}])).get("required", [])
        return draw_keys(rng, schema, [*required, rng.choice(list(schema["properties"]))])
    if "maximum" in schema:
        return rng.choice([schema["minimum"], min(3000, schema["maximum"]), schema["maximum"]])
    return rng.random() < 0.5 if schema.get("type") == "boolean" else "word"


def draw_keys(rng, schema, keys):
    return {key: draw(rng, schema["properties"][key], key) for key in keys}


def draw_rule(rng, section, selecting_key):
    """A built-in rule with other keys, or a rule of its own."""
    schema = resolved(SCHEMA["properties"][section]["items"])
    keys = [key for key in (selecting_key, rng.choice(list(schema["properties"]))) if key in schema["properties"]]
    if rng.random() < 0.7:
        return draw_keys(rng, schema, keys) | {"name": rng.choice(RULES[section])}
    keys += [key for key in (rng.choice(["selector", "names"]), "key", "format") if key in schema["properties"]]
    return draw_keys(rng, schema, keys) | {"name": f"own-{section}"}


def draw_rules_that_load(rng, selecting_key, write):
    general = [key for key in SCHEMA["properties"] if key not in ("apiVersion", "kind", "suppressions", *RULES)]
    for _ in range(200):
        tree = draw_keys(rng, SCHEMA, ["extends", *rng.sample(general, 2)])
        tree |= {section: [draw_rule(rng, section, selecting_key)] for section in rng.sample(list(RULES), 2)}
        rules = "".join(f"{key}: {json.dumps(value)}\n" for key, value in tree.items())
        code = run("policy", "validate", write(rules)).returncode
        assert code in (0, 1, 2), rules
        if code == 0:
            return rules
    raise AssertionError(f"no policy with {selecting_key} loads")


def installation(values, namespace, labels, tenants_key):
    objects = json.loads(json.dumps([*objects_of(values), service(), resource()]).replace("overrides.yaml", tenants_key))
    for one in objects:
        one["metadata"] |= {"namespace": namespace, "uid": namespace + one["metadata"]["name"]}
        if one["kind"] != "Deployment":
            one["metadata"]["labels"] = labels
    return objects


PLACES = [("staging", {NAME: "tempo", "team": "a"}, "overrides.yaml"),
          ("production", {NAME: "traces", CHART: "tempo-distributed-2.26.2"}, "overrides.yaml"),
          ("lab", {"team": "b"}, "own.yaml")]
UPGRADED = replace(START, retention=2, flag=3, tenants={"shop": None})


def write_repository(folder, values):
    folder.mkdir()
    for place in PLACES:
        (folder / f"{place[0]}.yaml").write_text("\n---\n".join(map(json.dumps, installation(values, *place))))
    release = {"name": "t", "namespace": "helm", "chart": "grafana/tempo", "version": "2.2.4",
               "values": [{"tempo": {"retention": f"{values.retention * 24}h", "per_tenant_overrides": {"shop": {}}}}]}
    (folder / "helmfile.yaml").write_text(json.dumps({"releases": [release]}))
    return folder


def assert_reports(done, rules):
    assert done.returncode in (0, 1) and json.loads(done.stdout), f"{rules}{done.stderr.decode()}"


@pytest.mark.parametrize("seed", SEEDS)
def test_a_policy_that_loads_gets_an_answer_by_every_way(seed, certs, tmp_path, policy):
    rules = draw_rules_that_load(random.Random(seed), SELECTING[seed % len(SELECTING)], policy)
    options = ["--policy", policy(rules), "--format", "json"]
    base, head = write_repository(tmp_path / "base", START), write_repository(tmp_path / "head", UPGRADED)
    for command in ("check", "tenants"):
        assert_reports(run(command, head, "--base", base, *options), rules)
    with FakeApiServer(certs, tmp_path) as api:
        api.store(*(one for place in PLACES for one in installation(START, *place)))
        assert_reports(api.scan(*options), rules)
    with GuardedCluster(certs, tmp_path, rules) as cluster:
        for place in PLACES:
            cluster.stored.clear()
            for one in [*installation(START, *place), *installation(UPGRADED, *place)]:
                cluster.write(one)
                cluster.stored[one["metadata"]["name"]] = one
            deletion = review(None, "DELETE", cluster.stored["pier-runtime"])
            assert cluster.server.post("validate", deletion, cluster.connection).status == 200, rules
