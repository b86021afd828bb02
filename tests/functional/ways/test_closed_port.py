"""`config/closed-port` reports a probe or a Service for a port on which Tempo does not answer it."""

import json

import pytest
from components import OTLP, STORAGE, component, config, found, warnings_of
from components import cluster as cluster
from repositories import flux
from support import objects
from support.objects import TEMPO, in_namespace, modified, named, with_args, with_container, with_pod, with_sidecars, with_spec
from support.program import check_json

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


READY = {"status": {"replicas": 2, "readyReplicas": 2}}
RESTART = with_container(env=[{"name": "RESTART", "value": "now"}])


def test_probes_that_move_away_from_ready_pods_are_refused_until_the_port_follows(cluster):
    warnings_of(cluster, CLOSED, config(OTLP | OLD_PORT), component("all", probing(3100)) | READY)
    moved = component("all", probing(3200))
    tried = cluster.write(moved, dry_run=True)
    assert tried.is_allowed and "real write may be refused" in tried.warnings[-1] and "roll back" not in str(tried.warnings).lower()
    refusal = cluster.write(moved).refusal
    assert CLOSED in refusal and "3100" not in refusal and "already stored" not in refusal
    assert not warnings_of(cluster, CLOSED, config(OTLP), moved)


def test_the_refusal_after_a_moved_port_says_that_the_file_is_stored_and_can_be_suppressed(cluster):
    warnings_of(cluster, CLOSED, config(OTLP), component("all", probing(3200)) | READY, config(OTLP | OLD_PORT))
    assert "breaks the next restart" in cluster.write(component("all", probing(3200), RESTART)).refusal
    cluster.confirm([{"code": CLOSED, "reason": "a mesh answers"}])
    assert cluster.write(component("all", probing(3200), RESTART)).is_allowed


@pytest.mark.parametrize(("ready", "change"), [
    (1, RESTART), (2, objects.tempo_version("2.9.0")), (2, with_sidecars({"name": "proxy"})), (2, with_spec(replicas=0)),
    (2, with_args("-server.http-listen-port=$(PORT)"))], ids=["a pod is down", "rollback", "sidecar", "no pods", "variable"])
def test_without_proof_of_harm_the_update_passes(cluster, ready, change):
    stored = component("all", probing(3100)) | {"status": {"replicas": 2, "readyReplicas": ready}}
    warnings_of(cluster, CLOSED, config(OTLP | OLD_PORT), stored)
    assert cluster.write(component("all", probing(3200), change)).is_allowed


def test_pods_that_got_ready_with_such_a_probe_may_restart(cluster):
    warnings_of(cluster, CLOSED, config(OTLP | OLD_PORT), component("all", probing(3200)) | READY)
    assert cluster.write(component("all", probing(3200), RESTART)).is_allowed


@pytest.mark.parametrize(("base", "rules", "severities"), [
    ("1.21.1", "", ["error"]), ("1.24.3", "", []), (None, "", ["warning"]), ("1.21.1", f"severity: {{{CLOSED}: warning}}", ["warning"])])
def test_a_pull_request_fails_if_its_chart_moves_the_probes(tmp_path, policy, base, rules, severities):
    for folder, version in {"base": base, "today": "1.24.4"}.items():
        (tmp_path / folder).mkdir()
        release = flux(version, chart="tempo", values={"tempo": OLD_PORT}) if version else {}
        (tmp_path / folder / "release.yaml").write_text(json.dumps(release))
    _, report = check_json(tmp_path / "today", "--base", tmp_path / "base", "--policy", policy(f"extends: recommended\n{rules}"))
    assert [one["severity"] for result in report["results"] for one in result["findings"] if one["code"] == CLOSED] == severities


TLS = {"http_tls_config": {"cert_file": "/pki/cert", "key_file": "/pki/key"}}
LOOPBACK, PREFIX = {"http_listen_address": "127.0.0.1"}, {"http_path_prefix": "/traces"}
MUTUAL_TLS = {"http_tls_config": TLS["http_tls_config"] | {"client_auth_type": "RequireAnyClientCert"}}
INTERNAL = {"enable": True, "http_listen_port": 3101}
EXPANDS = with_args("-config.expand-env=true")
TCP = with_container(livenessProbe={"tcpSocket": {"port": 3200}})


def injected(answer="true"):
    return lambda one: one["spec"]["template"]["metadata"].update(annotations={"sidecar.istio.io/inject": answer})


# Whether Tempo answers with TLS, an address or a prefix is known from a running 3.0.3.
@pytest.mark.parametrize(("settings", "modifiers", "outcome"), [
    ({"server": TLS}, [probing(3200)], "refused"),
    ({"server": TLS}, [probing(3200), injected()], "refused"),
    ({"server": TLS}, [probing(3200, scheme="HTTPS")], "silent"),
    ({"server": TLS | PREFIX}, [TCP], "silent"),
    ({"server": MUTUAL_TLS}, [probing(3200, scheme="HTTPS")], "refused"),
    ({"server": MUTUAL_TLS}, [probing(3200, scheme="HTTPS"), injected()], "warned"),
    ({"server": MUTUAL_TLS}, [probing(3200), injected()], "refused"),
    ({"server": MUTUAL_TLS}, [TCP], "silent"),
    ({"server": MUTUAL_TLS, "internal_server": INTERNAL}, [probing(3101)], "silent"),
    ({"internal_server": INTERNAL | MUTUAL_TLS}, [probing(3101, scheme="HTTPS")], "refused"),
    ({"server": {"http_tls_config": {"cert_file": "/pki/cert"}}}, [probing(3200)], "silent"),
    ({"server": {"http_tls_config": {"cert": "${C}", "key": "${K}"}}}, [probing(3200), EXPANDS], "silent"),
    ({"server": {"http_tls_config": "${TLS}"}}, [probing(3200, scheme="HTTPS"), EXPANDS], "silent"),
    ({}, [probing(3200, scheme="HTTPS")], "refused"),
    ({"server": LOOPBACK}, [TCP], "refused"),
    ({"server": LOOPBACK}, [probing(3200), injected()], "warned"),
    ({"server": LOOPBACK}, [probing(3200), injected("false")], "refused"),
    ({"server": PREFIX}, [probing(3200, path="/traces/ready")], "refused"),
    ({"server": PREFIX}, [probing(3200, path="/traces/metrics")], "silent"),
    ({"server": TLS | LOOPBACK, "internal_server": INTERNAL}, [probing(3101)], "silent"),
    ({"internal_server": INTERNAL | TLS}, [probing(3101)], "refused"),
    ({"internal_server": INTERNAL | PREFIX}, [probing(3101, path="/ready")], "refused"),
    ({"internal_server": INTERNAL | PREFIX}, [probing(3101, path="/traces/ready")], "silent"),
    ({}, [probing(15021), injected()], "warned"),
    ({}, [probing(3100), injected()], "refused"),
])
def test_a_probe_can_fail_on_an_open_port(cluster, tmp_path, settings, modifiers, outcome):
    warnings_of(cluster, CLOSED, config(OTLP), component("all", probing(3200)) | READY, config(OTLP | settings))
    updated = component("all", *modifiers, RESTART)
    answer = cluster.write(updated)
    assert ("refused" if CLOSED in answer.refusal else "warned" if CLOSED in str(answer.warnings) else "silent") == outcome
    assert answer.is_allowed or all(advice in answer.refusal.lower() for advice in ("roll back", "retry"))
    (tmp_path / "files").mkdir()
    assert len(found(tmp_path / "files", CLOSED, config(OTLP | settings), updated)) == (outcome != "silent")
    if outcome == "refused":
        assert not warnings_of(cluster, CLOSED, config(OTLP), component("all", probing(3200))), "the rollback passes"


@pytest.mark.parametrize("scheme", ["HTTP", "HTTPS"])
def test_the_advice_for_mutual_tls_keeps_the_demand_for_a_certificate(cluster, tmp_path, scheme):
    secured, updated = config(OTLP | {"server": MUTUAL_TLS}), component("all", probing(3200, scheme=scheme), RESTART)
    warnings_of(cluster, CLOSED, config(OTLP), component("all", probing(3200)) | READY, secured)
    (tmp_path / "files").mkdir()
    for advice in (cluster.write(updated).refusal, *found(tmp_path / "files", CLOSED, secured, updated)):
        assert "tcpSocket" in advice and "internal_server" in advice
        assert "HTTPS" not in advice and "ClientCert" not in advice and "client_auth_type" not in advice
    assert not warnings_of(cluster, CLOSED, component("all", TCP))


@pytest.mark.parametrize(("secured", "warns"), [(["readinessProbe"], True), (["readinessProbe", "livenessProbe"], False)])
def test_the_charts_probes_do_not_follow_tls(tmp_path, secured, warns):
    values = {"tempo": {"structuredConfig": {"server": TLS}} | {key: {"httpGet": {"scheme": "HTTPS"}} for key in secured}}
    assert len(found(tmp_path, CLOSED, flux("3.3.0", values=values | STORAGE | {"ingest": {"kafka": {"address": "kafka:9092"}}}))) == warns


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
