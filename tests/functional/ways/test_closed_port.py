"""`config/closed-port` reports a probe or a Service for a port on which Tempo does not listen."""

import pytest
from components import OTLP, STORAGE, component, config, found, warnings_of
from components import cluster as cluster
from repositories import flux
from support import objects
from support.objects import TEMPO, in_namespace, modified, named, with_args, with_container, with_pod, with_sidecars, with_spec

CLOSED = "config/closed-port"
OLD_PORT = {"server": {"http_listen_port": 3100}}


def probing(port, **more):
    return with_container(ports=[{"name": "web", "containerPort": 3200}], readinessProbe={"httpGet": {"port": port, **more}})


@pytest.mark.parametrize(("modifiers", "warns"), [
    ([probing(3200)], True), ([probing("web")], True), ([probing(8080)], True),
    ([with_container(livenessProbe={"tcpSocket": {"port": 3200}})], True),
    ([probing(3200), with_sidecars({"name": "ui", "ports": [{"containerPort": 16686}]})], True),
    ([probing(3100)], False), ([probing(9095)], False), ([probing(4317)], False), ([probing(3200, host="example.com")], False),
    ([probing(3200), with_args("-server.http-listen-port=3200")], False),
    ([probing(3200), with_args("-server.http-listen-port=$(PORT)")], False),
    ([probing(3200), with_sidecars({"name": "proxy"})], False),
    ([probing(3200), with_pod(initContainers=[{"name": "proxy", "restartPolicy": "Always"}])], False),
])
def test_a_probe_must_ask_an_open_port(tmp_path, modifiers, warns):
    assert len(found(tmp_path, CLOSED, config(OTLP | OLD_PORT), component("all", *modifiers))) == warns


@pytest.mark.parametrize(("moved", "warns"), [([], True), (["readinessProbe"], True), (["readinessProbe", "livenessProbe"], False)])
def test_the_charts_probes_do_not_follow_the_port(tmp_path, moved, warns):
    values = {"tempo": OLD_PORT | {key: {"httpGet": {"port": 3100}} for key in moved}}
    assert sum("Probe" in one for one in found(tmp_path, CLOSED, flux("2.2.4", chart="tempo", values=values))) == warns


def test_the_rollout_that_follows_a_new_port_is_warned_once(cluster):
    def restart(one):
        one["spec"]["template"]["metadata"]["annotations"] = {"example.com/restarted": "now"}

    workloads = [component(target, probing("web")) for target in ("query-frontend", "distributor", "compactor")]
    assert not warnings_of(cluster, CLOSED, config(OTLP), *workloads)
    (warning,) = warnings_of(cluster, CLOSED, config(OTLP | OLD_PORT), *(modified(one, restart) for one in workloads))
    assert "probe" in warning and "3100" not in warning


def test_a_component_is_told_of_its_own_probe(cluster):
    assert len(warnings_of(cluster, CLOSED, config(OTLP), component("query-frontend", probing(8080)))) == 1


@pytest.mark.parametrize(("selector", "namespace", "port", "warns"), [
    (TEMPO, "obs", 3100, True), (TEMPO | {"app.kubernetes.io/instance": "traces"}, "obs", 3100, True),
    (TEMPO, "obs", 3200, False), (TEMPO, "other", 3100, False), ({"app.kubernetes.io/name": "loki"}, "obs", 3100, False),
    (TEMPO | {"app.kubernetes.io/instance": "second"}, "obs", 3100, False),
])
def test_a_service_beside_a_release_is_compared_with_its_ports(tmp_path, selector, namespace, port, warns):
    own = objects.service(named("outer"), in_namespace(namespace), with_spec(selector=selector, ports=[{"port": 80, "targetPort": port}]))
    assert len(found(tmp_path, CLOSED, flux("2.2.4", namespace="obs", chart="tempo", values={"tempo": STORAGE}), own)) == warns
