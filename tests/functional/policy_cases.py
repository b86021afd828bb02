"""Parts of policies and of the objects that they judge, and the answers of `review`."""

import json

import pytest
import yaml
from changed_installations import Tempo, config_map_of, kept
from reviews import overrides, review
from support.objects import TEMPO, config_map, in_namespace, with_labels
from support.program import run
from support.writes import Policy, rate

PATH = "path: ingestion.rate_limit_bytes"
OF_TEMPO = "selector: {matchLabels: {app.kubernetes.io/name: tempo}}"
OWNER = f"services: [{{name: owner, {OF_TEMPO}, required: true, annotations: {{owner: '{{{{ label \"team\" }}}}'}}}}]"
RATE = "ingestion.rate_limit_bytes"
OWN_RULE = {"selector": {"matchLabels": TEMPO}, "key": "overrides.yaml", "format": "overrides"}
IN_MAPS = in_namespace("maps")
KEPT = rate(1, compaction={"block_retention": "90d"})
TENANTS = config_map_of(Tempo(tenants={"maps": kept("900h")}), "overrides.yaml")


def messages(result):
    return [finding["message"] for finding in result["findings"]]


def with_config(text):
    return lambda one: one["data"].update({"tempo.yaml": "storage: {trace: {backend: local, local: {path: /var/tempo}}}\n" + text})


def hint_of(result, code):
    return next(one["hint"] for one in result["findings"] if one["code"] == code)


def with_rule(folder, more=None, **keys):
    return Policy(folder, {"tenants": [{"name": "overrides", **keys}], **(more or {})})


def both_files(entries, defaults=None, version="2.10.8"):
    config = {"multitenancy_enabled": True, "storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}},
              "overrides": {"per_tenant_override_config": "/conf/overrides.yaml", "defaults": defaults or {}}}
    head = config_map({}, with_labels({"app.kubernetes.io/version": version}))
    del head["data"]
    files = {"tempo.yaml": config, "overrides.yaml": {"overrides": entries}}
    return yaml.safe_dump(head) + "data:\n" + "".join(
        f"  {key}: |\n" + "".join(f"    {line}\n" for line in yaml.safe_dump(tree).splitlines()) for key, tree in files.items())


def verdict(file, one, *arguments, **request):
    return json.loads(run("review", "--phase", "validate", "--policy", file, stdin=review(one, *arguments, **request)).stdout)["response"]


def validated(file):
    done = run("policy", "validate", file)
    assert done.returncode == 0, done.stdout
    return done.stdout.decode()


def capped(folder, **limit):
    return Policy(folder, {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": 5, **limit}]}]}).file


@pytest.fixture
def answer(policy):
    def ask(rules, new, old=None, now="2030-01-01"):
        flags = ["--phase=mutate", "--now", now, "--policy", policy(yaml.safe_dump({"mode": "enforce"} | rules))]
        done = run("review", *flags, stdin=review(new, "UPDATE" if old else "CREATE", old))
        assert not done.stderr
        return json.loads(done.stdout)["response"]

    return ask


def sending(tenant, rate, days=7):
    block = {"ingestion": {"rate_limit_bytes": rate, "burst_size_bytes": rate}, "compaction": {"block_retention": f"{days}d"}}
    return overrides(yaml.safe_dump({"overrides": {tenant: block}}))


def limited(*limits):
    return {"extends": "default", "tenants": [{"name": "overrides", "limits": list(limits)}]}
