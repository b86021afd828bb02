"""`policy test` expects what a real API server does with the chart's webhooks, for drawn values and writes."""

import json
import random
import re
import subprocess

import pytest
from harness.release import Release
from harness.tools import binary
from support import objects
from support.writes import tenants

RATE = "ingestion.rate_limit_bytes"
USERS = ("jane", "restorer", "system:serviceaccount:robots:sync", "system:serviceaccount:guests:sync")
WRITES = 60


def drawn_values(rng, seed, namespaces):
    protections = {"deleteProtection": True, "allowedChangers": ["jane", {"group": "system:serviceaccounts:robots"}], "ratchet": False}
    desk = {"name": "desk", "selector": {"matchLabels": objects.TEMPO}, "exact": rng.random() < 0.5,
            "annotations": {"example.com/desk": '{{ label "desk" }}'}}
    rule = {"name": "overrides", "limits": [{"path": RATE, "max": "8MB", "mode": rng.choice(["enforce", "enforce", "audit"])}]}
    return {"mode": "enforce", "failurePolicy": "Fail", "policyCheck": {"enabled": False}, "readConfigMaps": {"enabled": seed % 2 == 0},
            "policy": {"exempt": {"users": ["restorer"]}, "services": [desk],
                       "namespaceModes": [{"namespaces": [namespaces[0]], "mode": rng.choice(["audit", "warn"])}],
                       "tenants": [rule | dict(rng.sample(sorted(protections.items()), 2))]}}


def drawn_service(rng, *place):
    return objects.service(*place, objects.with_labels({"desk": rng.choice(["north", "south"])}),
                           objects.with_annotations(rng.choice([{}, {}, {"example.com/desk": "roof"}, {"prometheus.io/port": "9000"}])),
                           objects.with_spec(clusterIP="None", ports=[{"name": "http-metrics", "port": rng.choice([3100, 3200])}]))


def drawn_tenants(rng, *place):
    return tenants({name: rng.choice([4, 6, 9]) for name in ("mail", "news")}, *place)


def drawn_workload(rng, *place):
    return objects.workload(*place, objects.selecting({"app": "tempo"}), objects.mounting({"conf": rng.choice(["good", "bad", "absent"])}),
                            objects.with_args(*rng.choice([[], [], ["-sever.port=1"]])))


def collection_of(manifest):
    group = "apis" if "/" in manifest["apiVersion"] else "api"
    return f"/{group}/{manifest['apiVersion']}/namespaces/{manifest['metadata']['namespace']}/{manifest['kind'].lower()}s"


def observed_test(api, rng, name, namespace):
    """Makes a drawn write, and returns the test that expects the cluster's answer."""
    draw = rng.choice([drawn_service, drawn_tenants, drawn_workload])
    first, written = (draw(rng, objects.named(name), objects.in_namespace(namespace)) for _ in range(2))
    test = {"name": name, "user": rng.choice(USERS), "object": written}
    method, path = "POST", collection_of(written)
    if rng.random() < 0.7 and (stored := api.request("POST", path, first, user=rng.choice(["jane", "restorer"]))).ok:
        first["metadata"]["annotations"] = stored.annotations
        written["metadata"]["annotations"] = rng.choice([stored.annotations] * 3 + [{}]) | written["metadata"].get("annotations", {})
        test["oldObject"], method, path = first, rng.choice(["PUT"] * 4 + ["DELETE"]), f"{path}/{name}"
    if method == "DELETE":
        del test["object"]
    answer = api.request(method, path, test.get("object"), user=test["user"])
    if not answer.ok:
        assert "tempo-admission.io" in answer.message, answer.message
        return test | {"denied": re.findall(r"\[([a-z]+/[a-z-]+)]", answer.message)}
    keys = ("example.com/desk", "prometheus.io/port", "prometheus.io/scrape") if "object" in test else ()
    return test | {"annotations": {key: answer.annotations.get(key) for key in keys}}


def failures(values_file, tests):
    done = subprocess.run([binary(), "policy", "test", "--policy", values_file, "-"], input=json.dumps({"tests": tests}), text=True,
                          capture_output=True, check=False)
    assert done.returncode in (0, 1), done.stderr
    return dict(re.findall(r"failed: (.*)\n((?:  .*\n)+)", done.stdout))


@pytest.mark.parametrize("seed", range(4))
def test_each_write_gets_the_answer_of_the_cluster(cluster, folder, tmp_path, seed):
    rng = random.Random(seed)
    namespaces = [cluster.create_namespace("tested") for _ in range(3)]
    storage = "storage: {trace: {backend: gcs, gcs: {bucket_name: traces}}}\n"
    config_maps = [objects.config_map({"tempo.yaml": text}, objects.named(name), objects.in_namespace(namespace))
                   for namespace in namespaces for name, text in (("good", storage), ("bad", storage + "sever: {}\n"))]
    assert all(cluster.api.create(config_map).ok for config_map in config_maps)
    for namespace in namespaces:
        cluster.kubectl("create", "rolebinding", "writers", "-n", namespace, "--clusterrole=cluster-admin",
                        *(f"--user={user}" for user in USERS))
    values_file = tmp_path / "values.json"
    values_file.write_text(json.dumps(drawn_values(rng, seed, namespaces)))
    with Release(cluster, folder / f"policy-test-{seed}", "--values", str(values_file), replicas=1):
        tests = [observed_test(cluster.api, rng, f"write-{number}", rng.choice(namespaces)) | {"configMaps": config_maps}
                 for number in range(WRITES)]
    assert 0 < sum("denied" in test for test in tests) < WRITES

    # The cluster does not say whether a rule has selected a write that passes.
    unselected = {name for name, details in failures(values_file, tests).items() if "no rule selects it" in details}
    assert failures(values_file, [test | {"selected": False} if test["name"] in unselected else test for test in tests]) == {}
