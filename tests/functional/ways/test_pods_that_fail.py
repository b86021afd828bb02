"""Probes, flags, receivers and replicas with which Tempo stores no spans, in `check` and in the webhook."""

import pytest
import yaml
from guarded_cluster import GuardedCluster
from repositories import Report, argo, flux, helmfile, write
from support import objects
from support.objects import (
    TEMPO,
    in_namespace,
    modified,
    mounting,
    named,
    tempo_version,
    with_args,
    with_container,
    with_labels,
    with_pod,
    with_sidecars,
    with_spec,
)
from support.program import run

CLOSED, FLAG = "config/closed-port", "manifest/unknown-flag"
UNREACHABLE, PARTITIONS = "config/unreachable-receiver", "config/kafka-partitions"
RATE_FLAG = "distributor.ingestion-rate-limit-bytes"
STORAGE = {"storage": {"trace": {"backend": "gcs", "gcs": {"bucket_name": "spans"}}}}
OTLP = {"distributor": {"receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}}}}}}
OLD_PORT = {"server": {"http_listen_port": 3100}}
RELEASE = with_labels({"app.kubernetes.io/instance": "quay", "app.kubernetes.io/version": "2.10.8"})


def config(settings):
    return objects.config_map({"tempo.yaml": yaml.safe_dump(STORAGE | settings)}, RELEASE)


def component(target, *modifiers):
    return objects.workload(named(target), with_args(f"-target={target}"), RELEASE, *modifiers)


def probing(port, **more):
    return with_container(ports=[{"name": "web", "containerPort": 3200}], readinessProbe={"httpGet": {"port": port, **more}})


def found(root, code, *documents, flags=()):
    files = {"helmfile.yaml" if "releases" in one else f"{number}.yaml": one for number, one in enumerate(documents)}
    return [f"{one['message']}; {one['hint']}" for one in Report(root, files, ".", *flags).findings if one["code"] == code]


@pytest.fixture
def cluster(certs, tmp_path):
    with GuardedCluster(certs, tmp_path) as guarded:
        yield guarded


def warnings_of(cluster, code, *written):
    answers = [cluster.write(one) for one in written]
    assert all(one.is_allowed for one in answers), answers
    return [warning for one in answers for warning in one.warnings if code in warning]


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


# Tempo 3.0.3 was given each of these values.
@pytest.mark.parametrize(("flag", "taken", "refused"), [
    (RATE_FLAG, ["30_000", "0x10", "010", "-5", "+5"], ["3e+07", "2MB", "08", "", "1.0", "9223372036854775808"]),
    ("auth.enabled", ["T"], ["yes", ""]),
    ("config.expand-env", ["yes"], []),
    ("backend-worker.compaction.block-retention", ["0", "1h30m"], ["7d", "10"]),
    ("backend-worker.compaction.max-block-bytes", ["18446744073709551615"], ["-1", "+1"]),
])
def test_a_flags_value_must_have_its_type(tmp_path, flag, taken, refused):
    def is_refused(value):
        return found(tmp_path, FLAG, config(OTLP), component("all", tempo_version("3.0.3"), with_args(f"-{flag}={value}")))

    assert [value for value in [*taken, *refused, "$(VALUE)"] if is_refused(value)] == refused


@pytest.mark.parametrize(("value", "needs_quotes"), [(1_000_000, True), (0, True), (999_999, False), ("1000000", False), ("0", False)])
def test_a_number_in_values_is_read_as_helm_renders_it(tmp_path, value, needs_quotes):
    release = flux("2.2.4", chart="tempo", values={"tempo": {"extraArgs": {RATE_FLAG: value}}})
    assert ["quote" in one for one in found(tmp_path, FLAG, release)] == [True] * needs_quotes


def test_a_parameter_and_another_image_are_left_alone(tmp_path):
    parameter = {"name": "tempo.extraArgs." + RATE_FLAG.replace(".", r"\."), "value": "4000000"}
    assert not found(tmp_path, FLAG, argo("tempo", "2.2.4", parameters=[parameter]))
    values = {"tempo": {"repository": "example/traces", "extraArgs": {RATE_FLAG: "2MB"}}}
    assert not found(tmp_path, FLAG, flux("2.2.4", chart="tempo", values=values))


def test_the_webhook_refuses_such_a_value(cluster):
    cluster.write(config(OTLP))
    assert "quote the number" in cluster.write(component("all", with_args(f"-{RATE_FLAG}=4e+06"))).refusal


def test_a_release_without_a_receiver_is_told_the_charts_key(tmp_path):
    (warning,) = found(tmp_path, UNREACHABLE, flux("2.26.2", values=STORAGE))
    assert "traces.otlp.grpc.enabled' to true" in warning
    for traces in ({"otlp": {"grpc": {"enabled": True}}}, {"zipkin": {"enabled": True}}):
        assert not found(tmp_path, UNREACHABLE, flux("2.26.2", values=STORAGE | {"traces": traces}))
    assert not found(tmp_path, UNREACHABLE, flux("2.26.2", values=STORAGE, valuesFrom=[{"kind": "Secret", "name": "unseen"}]))


def test_only_a_first_install_of_a_lone_distributor_is_warned(cluster):
    assert len(warnings_of(cluster, UNREACHABLE, config({}), component("query-frontend"), component("distributor"))) == 1
    assert not warnings_of(cluster, UNREACHABLE, component("distributor", with_args("-log.level=warn")), component("all"),
                           component("distributor", named("other"), with_sidecars({"name": "collector"})))


@pytest.mark.parametrize(("selector", "namespace", "port", "warns"), [
    (TEMPO, "obs", 3100, True), (TEMPO | {"app.kubernetes.io/instance": "traces"}, "obs", 3100, True),
    (TEMPO, "obs", 3200, False), (TEMPO, "other", 3100, False), ({"app.kubernetes.io/name": "loki"}, "obs", 3100, False),
    (TEMPO | {"app.kubernetes.io/instance": "second"}, "obs", 3100, False),
])
def test_a_service_beside_a_release_is_compared_with_its_ports(tmp_path, selector, namespace, port, warns):
    own = objects.service(named("outer"), in_namespace(namespace), with_spec(selector=selector, ports=[{"port": 80, "targetPort": port}]))
    assert len(found(tmp_path, CLOSED, flux("2.2.4", namespace="obs", chart="tempo", values={"tempo": STORAGE}), own)) == warns


def scaled(stores, builders):
    kafka = {"ingest": {"kafka": {"address": "kafka:9092", "topic": "spans", "auto_create_topic_default_partitions": 12}}}
    pods = {"liveStore": {"replicas": stores}, "blockBuilder": {"replicas": builders}}
    return helmfile(version="3.3.0", values=[STORAGE | kafka | pods])


@pytest.mark.parametrize(("replicas", "warns"), [(2, True), (4, False), (6, False)])
def test_fewer_live_stores_need_a_step_first(cluster, tmp_path, replicas, warns):
    write(tmp_path / "base", {"helmfile.yaml": scaled(4, 4)})
    said = found(tmp_path / "head", PARTITIONS, scaled(replicas, replicas), flags=["--base", "../base"])
    for target in ("live-store", "query-frontend"):
        stored = component(target, tempo_version("3.0.3"), with_spec(replicas=4))
        cluster.store(stored)
        said += warnings_of(cluster, PARTITIONS, modified(stored, with_spec(replicas=replicas)))
    assert [f"check --explain {PARTITIONS}" in one for one in said] == [True, True] * warns
    steps = run("check", "--explain", PARTITIONS).stdout.decode()
    assert steps.index("delete_inactive_partition_after") < steps.index("/live-store/prepare-partition-downscale")


def test_the_hints_only_ever_add_block_builders(tmp_path):
    assert found(tmp_path, PARTITIONS, scaled(4, 2))[0].endswith("replicas to 4")
    assert "keep every block-builder" in found(tmp_path, PARTITIONS, scaled(2, 4))[0]


def test_a_first_install_is_told_once_why_its_generator_is_idle(cluster):
    generator = {"metrics_generator": {"storage": {"path": "/var/tempo/g", "remote_write": [{"url": "http://db/write"}]}},
                 "overrides": {"per_tenant_override_config": "/runtime-config/overrides.yaml"}}
    files = [modified(config(OTLP | generator), named("quay-config")),
             objects.config_map({"overrides.yaml": "overrides: {}"}, RELEASE, named("quay-runtime"))]
    mounts = mounting({"conf": "quay-config", "runtime-config": "quay-runtime"})
    workloads = [component(target, mounts) for target in ("distributor", "metrics-generator")]
    (warning,) = warnings_of(cluster, "config/idle-generator", *files, *workloads)
    assert "metrics_generator.processors" in warning
