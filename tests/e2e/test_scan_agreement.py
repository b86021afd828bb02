"""What `scan` says of a stored object is what the enforcing webhook does at its next edit."""

import collections
import itertools
import json
import random
import shlex
import subprocess

import pytest
import yaml
from harness.objects import BAD_OVERRIDES, GOOD_OVERRIDES, tempo_labels, tenants
from harness.processes import wait_until
from harness.scanner import access_flags, scan
from harness.tools import binary
from support.objects import (
    mounting,
    selecting,
    tempo_version,
    with_metadata,
    workload,
)

OBJECTS = 50
HEAD = "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
LIMITS = "limits: [{path: ingestion.rate_limit_bytes, max: 5000000}]"
POLICIES = {
    "default": HEAD,
    "updates-only": HEAD + f"tenants: [{{name: overrides, operations: [UPDATE], {LIMITS}}}]\n",
    "no-ratchet": HEAD + f"tenants: [{{name: overrides, ratchet: false, {LIMITS}}}]\n",
    "pinned": HEAD + "tenants:\n- {name: overrides, tempoVersion: '2.10'}\n"
    "- {name: new, operations: [CREATE], key: limits.yaml, format: overrides, selector: {}}\n",
}
LABELS = [{}, tempo_labels(), tempo_labels(), tempo_labels(), tempo_labels(team="apart"),
          {"app.kubernetes.io/name": "traces", "helm.sh/chart": "tempo-distributed-1.48.1"}]
VERSIONS = [None, "2.8.2", "2.10.8", "3.0.3"]
SINCE_2_10 = GOOD_OVERRIDES + "    metrics_generator: {max_active_entities: 5000}\n"
FLAT = "overrides:\n  team-a: {ingestion_rate_limit_bytes: 1000000, ingestion_burst_size_bytes: 2000000}\n"
TYPO = GOOD_OVERRIDES + "  team-c: {ingestoin: {}}\n"  # An empty tenant would be refused without the label too.
TEXTS = [GOOD_OVERRIDES, SINCE_2_10, SINCE_2_10, FLAT, BAD_OVERRIDES, GOOD_OVERRIDES.replace("000000", "0000000")]
CONFIG = "storage: {trace: {backend: local, local: {path: /var/tempo}}}\noverrides: {per_tenant_override_config: /conf/%s, %s}\n"
# Without this, Tempo's built-in rate is above the cap of LIMITS.
CAPPED_DEFAULTS = "defaults: {ingestion: {rate_limit_bytes: 4000000}}"
NAMESPACES = {"matchExpressions": [{"key": "apart", "operator": "DoesNotExist"}]}
ROUNDS = itertools.count()

Stored = collections.namedtuple("Stored", "namespace name key text")


def deployment(namespace, name, version):
    return workload(
        with_metadata(name=name, namespace=namespace, labels=None), selecting({"app": name}), tempo_version(version),
        mounting({"conf": name}))


def store(cluster, namespace, name, labels, key, text, image, defaults=CAPPED_DEFAULTS):
    objects = [{**tenants(namespace, "", name, labels), "data": {"tempo.yaml": CONFIG % (key, defaults), key: text}}]
    for obj in objects + ([deployment(namespace, name, image)] if image else []):
        answer = cluster.api.create(obj)
        assert answer.ok, answer.message
    return Stored(namespace, name, key, text)


@pytest.fixture(scope="module")
def stored(cluster):
    """Written before the webhook is installed. The first one is valid, and lacks only its label."""
    pick = random.Random(39).choice
    inside, outside = cluster.create_namespace("agree"), cluster.create_namespace("agree", {"apart": "yes"})
    objects = [store(cluster, inside, "plain", {}, "overrides.yaml", GOOD_OVERRIDES, "2.10.8")]
    for number in range(OBJECTS):
        version = pick(VERSIONS)
        labels = {**pick(LABELS), **({"app.kubernetes.io/version": version} if version else {})}
        objects.append(store(cluster, pick([inside] * 6 + [outside]), f"{pick(['tempo', 'limits'])}-{number}", labels,
                             pick(["overrides.yaml"] * 6 + ["limits.yaml"]), pick(TEXTS), pick(VERSIONS + ["2.10.8"]),
                             CAPPED_DEFAULTS if number % 4 else ""))
    return objects


@pytest.fixture(scope="module")
def installation(stored, install):
    return install("enforce", replicas=1)


def edit(cluster, one, text):
    answer = cluster.api.merge("ConfigMap", one.namespace, one.name, {"data": {one.key: text}}, dry_run=True)
    assert answer.ok or "denied the request" in answer.message, answer.message
    return answer


def enforce(installation, namespace, policy):
    """Returns the flags with which `scan` knows the webhook. Each objectSelector leaves out a new label, whose
    ConfigMap shows when the API server has taken both configurations."""
    cluster, mark = installation.cluster, f"round-{next(ROUNDS)}"
    objects = {"matchExpressions": [{"key": "team", "operator": "NotIn", "values": ["apart", mark]}]}
    marked = store(cluster, namespace, mark, tempo_labels(team=mark), "overrides.yaml", GOOD_OVERRIDES, None)
    file = installation.folder / "policy.yaml"
    file.write_text(policy)
    installation.use_policy(policy)
    printed = subprocess.run([binary(), "policy", "webhooks", "--policy", file, "--fail-closed"], check=True, capture_output=True)
    configurations = list(yaml.safe_load_all(printed.stdout))
    for webhook in (webhook for configuration in configurations for webhook in configuration["webhooks"]):
        for field, narrowing in (("namespaceSelector", NAMESPACES), ("objectSelector", objects)):
            webhook.setdefault(field, {}).setdefault("matchExpressions", []).extend(narrowing["matchExpressions"])
    assert not edit(cluster, marked, BAD_OVERRIDES).ok
    installation.use_webhooks(configurations)
    wait_until(lambda: edit(cluster, marked, BAD_OVERRIDES).ok, "the API server to take the configurations")
    return [*access_flags(cluster, installation.folder / "token"), f"--policy={file}", "--format=json",
            f"--namespace-selector={json.dumps(NAMESPACES)}", f"--object-selector={json.dumps(objects)}"]


def results_of(flags, stored):
    done = scan(*flags, *{f"--namespace={one.namespace}" for one in stored})
    assert done.returncode == 1, done.stderr
    return {result["name"]: result for result in json.loads(done.stdout)["results"] if result["kind"] == "ConfigMap"}


@pytest.mark.parametrize("policy", POLICIES)
def test_the_webhook_does_what_the_scan_says(cluster, stored, installation, policy):
    results = results_of(enforce(installation, stored[0].namespace, POLICIES[policy]), stored)
    seen = collections.Counter()
    for one in stored:
        result = results.get(one.name, {"allowed": True, "findings": []})
        if not any(finding["severity"] == "error" for finding in result["findings"]):
            seen["clean"] += 1
            answer = edit(cluster, one, one.text.replace("bytes: 1000000", "bytes: 1000001"))
            assert answer.ok, (one, answer.message)
        seen["denied"] += not result["allowed"]
        assert edit(cluster, one, one.text + "# a comment\n").ok == result["allowed"], (one, result)
        found = {(finding["code"], finding["key"]) for finding in result["findings"]}
        is_unguarded = ("scan/unguarded", one.key) in found
        if one.name in results and (is_unguarded or one.key == "overrides.yaml"):
            seen["unguarded" if is_unguarded else "guarded"] += 1
            assert edit(cluster, one, TYPO).ok == is_unguarded, (one, result)
        seen["by label"] += ("manifest/webhook-refuses", "overrides.yaml") in found
    assert min(seen[kind] for kind in ("clean", "denied", "guarded", "unguarded")) >= 3, seen
    assert bool(seen["by label"]) == (policy != "pinned"), seen


def test_the_command_of_the_hint_guards_the_file(cluster, stored, installation):
    flags, plain = enforce(installation, stored[0].namespace, POLICIES["default"]), stored[0]
    hint, = {found["hint"] for found in results_of(flags, stored)["plain"]["findings"] if found["code"] == "scan/unguarded"}
    assert edit(cluster, plain, TYPO).ok
    cluster.kubectl(*shlex.split(hint.splitlines()[-1])[1:])
    assert not edit(cluster, plain, TYPO).ok
    assert "unguarded" not in results_of(flags, stored)["plain"]
