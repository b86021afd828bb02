"""`manifest/remote-write` reports a Prometheus that does not take the generator's metrics."""

import pytest
from deployed_tempos import RECEIVER, WRITE, WRITES, codes, config, found, objects, project, prometheus
from repositories import an_object, compose, flux, overlay, text

FEATURE = "--enable-feature=exemplar-storage,remote-write-receiver"


@pytest.mark.parametrize(
    ("image", "command", "path", "hints"),
    [
        ("prom/prometheus", None, "/api/v1/write", [RECEIVER]),
        ("prom/prometheus:v2.50.0", [FEATURE], "/api/v1/write", []),
        ("prom/prometheus:v3.0.0", [FEATURE], "/api/v1/write", [RECEIVER]),
        ("prom/prometheus:v3.0.0", f"--log.level=warn {RECEIVER}", "/api/v1/write", []),
        ("prom/prometheus:v3.0.0", ["${FLAGS}"], "/api/v1/write", []),
        ("prom/prometheus:v3.0.0", [RECEIVER], "", ["/api/v1/write"]),
        ("prom/prometheus:v3.0.0", [RECEIVER], "/p/api/v1/write", ["/api/v1/write"]),
        ("prom/prometheus:v3.0.0", [RECEIVER, "--web.route-prefix=/p"], "/p/api/v1/write", []),
        ("prom/prometheus:v3.0.0", ["--log.level=warn"], "/api/v1/push", [RECEIVER, "/api/v1/write"]),
        ("grafana/mimir:2.15.0", None, "/api/v1/push", []),
    ],
)
def test_a_prometheus_of_compose_must_take_the_writes(tmp_path, image, command, path, hints):
    server = {"image": image} | ({"command": command} if command else {})
    findings = found(tmp_path, project(settings=config(url=f"http://db:9090{path}"), others={"db": server}))
    assert [hint in one["hint"] for one, hint in zip(findings, hints, strict=True)] == [True] * len(hints)


def test_a_flag_in_an_override_or_a_patch_counts(tmp_path):
    files = project(settings=config(url="http://db:9090/api/v1/write"), others={"db": {"image": "prom/prometheus"}})
    assert codes(tmp_path / "compose", files | {"compose.override.yaml": compose(db={"command": [RECEIVER]})}) == []
    patch = {
        "target": {"name": "db", "kind": "Deployment"},
        "patch": text([{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": RECEIVER}]),
    }
    assert codes(tmp_path / "overlay", overlay("live", {"all.yaml": text(*objects(settings=WRITES), *prometheus())}, patches=[patch])) == []


@pytest.mark.parametrize("is_on", [False, True])
@pytest.mark.parametrize("host", ["prometheus-operated", "mon-kube-prometheus-stack-prometheus"])
def test_values_write_to_a_prometheus_of_the_operator(tmp_path, host, is_on):
    spec = {"enableRemoteWriteReceiver": is_on}
    server = (
        an_object("monitoring.coreos.com/v1", "Prometheus", "mon", "obs", spec=spec)
        if host == "prometheus-operated"
        else flux("70.0.0", "mon", "obs", "kube-prometheus-stack", values={"prometheus": {"prometheusSpec": spec}})
    )
    generator = {"enabled": True, "remoteWriteUrl": f"http://{host}.obs:9090/api/v1/write"}
    files = {"spans.yaml": flux("2.2.4", chart="tempo", values={"tempo": {"metricsGenerator": generator}}), "mon.yaml": server}
    assert codes(tmp_path, files) == [WRITE] * (not is_on)
