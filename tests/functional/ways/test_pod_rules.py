"""The rules on a pod's probes, volumes and remote writes apply to manifests, overlays, charts, clusters and values."""

import pytest
from deployed_tempos import CAUSES, HEALTH, READ_ONLY, RECEIVER, UNKEPT, UNWRITABLE, WRITE, WRITES, codes, config, objects, prometheus
from fake_api_server import FakeApiServer
from generated_values import with_key
from repositories import flux, overlay, text, write
from ways_in import answer_of, check

GROUP = {"securityContext": {"fsGroup": 10001}}
PREPARED = {"initContainers": [{"name": "own", "image": "busybox", "volumeMounts": [{"name": "kept", "mountPath": "/v"}]}]}
SINGLE = ("tempo", "2.2.4")
OLD_SINGLE = ("tempo", "1.10.1")
PARTS = ("tempo-distributed", "2.26.2")
KEPT = {"persistence": {"enabled": True}}
ELSEWHERE = {"storage": {"trace": {"backend": "local", "local": {"path": "/tmp/spans"}}}}


def by_every_way(root, installed):
    """The codes, on which files, an overlay, a chart of one's own and a cluster must agree."""
    files = {f"{number}.yaml": one for number, one in enumerate(installed)}
    write(root, {"output": text(*installed), "bin/helm": f"#!/bin/sh\nexec /bin/cat '{root}/output'\n"})
    (root / "bin/helm").chmod(0o755)
    chart = {
        "Chart.yaml": {"apiVersion": "v2", "name": "own", "version": "1.0.0"},
        "values.yaml": {"image": "grafana/tempo:2.10.8"},
        "templates/all.yaml": '{{ include "all" . }}\n',
    }
    rendered = answer_of(check(root / "chart", chart, ".", "--render", env={"PATH": str(root / "bin")}))
    with FakeApiServer(None, root) as api:
        api.store(*(with_key(one, "metadata.uid", str(number)) for number, one in enumerate(installed)))
        stored = answer_of(api.scan("--allow-plain-http", "--format", "json"))
    answer = set(codes(root / "files", files))
    assert set(codes(root / "overlay", overlay("live", files))) == answer
    assert {code for _, code, _ in rendered.findings} & CAUSES == answer
    assert {code for _, code, _ in stored.findings} & CAUSES == answer
    return answer


def probe(*words):
    return {"exec": {"command": list(words)}}


IN_A_CLUSTER = {
    "probe with a tool": (objects(readinessProbe=probe("wget", "x")), HEALTH),
    "probe with a tool of Alpine": (objects("2.6.1", readinessProbe=probe("wget", "x")), None),
    "hook with a shell": (objects(lifecycle={"preStop": probe("sh", "-c", "sleep 5")}), HEALTH),
    "probe over HTTP": (objects(livenessProbe={"httpGet": {"path": "/ready", "port": 3200}}), None),
    "claim of root": (objects(claim="/var/tempo"), UNWRITABLE),
    "claim with a group": (objects(claim="/var/tempo", pod=GROUP), None),
    "claim after an init container": (objects(claim="/var/tempo", pod=PREPARED), None),
    "claim for root": (objects(claim="/var/tempo", securityContext={"runAsUser": 0}), None),
    "claim for the image of root": (objects("2.4.1", claim="/var/tempo"), None),
    "another user in the image": (objects(pod={"securityContext": {"runAsUser": 65534}}), UNWRITABLE),
    "beside the claim": (objects(claim="/srv/data", pod=GROUP), UNKEPT),
    "on the claim": (objects(settings=config("/srv/data"), claim="/srv/data", pod=GROUP), None),
    "receiver off": (objects(settings=WRITES) + prometheus(), WRITE),
    "receiver on": (objects(settings=WRITES) + prometheus(RECEIVER), None),
    "path of Mimir": (objects(settings=config(url="http://db.obs.svc/api/v1/push")) + prometheus(RECEIVER), WRITE),
    "Prometheus of another namespace": (objects(settings=WRITES) + prometheus(namespace="other"), None),
    "port of a sidecar": (objects(settings=WRITES) + prometheus(target="proxy"), None),
}


@pytest.mark.parametrize("case", IN_A_CLUSTER)
def test_every_way_to_a_cluster_finds_the_cause(tmp_path, case):
    installed, code = IN_A_CLUSTER[case]
    assert by_every_way(tmp_path, installed) == {code} - {None}


@pytest.mark.parametrize(
    ("chart", "values", "code"),
    [
        (SINGLE, KEPT, None),
        (SINGLE, KEPT | {"securityContext": {"fsGroup": None}}, UNWRITABLE),
        (SINGLE, KEPT | {"securityContext": None}, UNWRITABLE),
        (SINGLE, KEPT | {"tempo": ELSEWHERE}, UNKEPT),
        (SINGLE, {"tempo": ELSEWHERE}, None),
        (SINGLE, {"securityContext": {"runAsUser": 2000}}, UNWRITABLE),
        (SINGLE, KEPT | {"securityContext": {"runAsUser": 2000}}, None),
        (SINGLE, {"tempo": {"livenessProbe": probe("wget") | {"httpGet": None}}}, HEALTH),
        (SINGLE, {"tempo": {"livenessProbe": probe("wget") | {"httpGet": None}, "repository": "own/tempo"}}, None),
        (OLD_SINGLE, KEPT, UNWRITABLE),
        (OLD_SINGLE, KEPT | GROUP, None),
        (PARTS, {"ingester": KEPT}, None),
        (PARTS, {"ingester": KEPT, "tempo": {"podSecurityContext": None}}, UNWRITABLE),
        (PARTS, {"ingester": {"lifecycle": {"preStop": probe("/bin/sleep", "9")}}}, HEALTH),
        (PARTS, {"tempo": {"structuredConfig": ELSEWHERE}}, READ_ONLY),
    ],
)
def test_values_show_the_cause(tmp_path, chart, values, code):
    assert set(codes(tmp_path, {"release.yaml": flux(chart[1], chart=chart[0], values=values)})) == {code} - {None}
