"""Files that Tempo loads and does not work with: what `check` finds from the workloads and Services beside them."""

import json
import textwrap

import pytest
from support import objects
from support.objects import (
    mounting,
    of_kind,
    selecting,
    with_args,
    with_container,
    with_metadata,
    with_sidecars,
    with_spec,
)
from support.program import run

STORAGE = "storage: {trace: {backend: local, local: {path: /var/tempo/blocks}}}\n"
OTLP = "distributor:\n  receivers:\n    otlp:\n      protocols:\n        grpc:\n        http:\n"
OPEN = "distributor: {receivers: {otlp: {protocols: {grpc: {endpoint: '0.0.0.0:4317'}}}}}\n"
GENERATOR = "metrics_generator: {storage: {path: /var/tempo/g, remote_write: [{url: 'http://prometheus/api/v1/write'}]}}\n"


def config_map(text, name="traces", key="tempo.yaml"):
    return (f"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {name}\n"
            "  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/instance: t}\n"
            f"data:\n  {key}: |\n{textwrap.indent(text, '    ')}")


def workload(name="all", arguments=(), replicas=1, ports=(), sidecars=()):
    return json.dumps(objects.workload(
        of_kind("StatefulSet"), with_metadata(name=name, namespace=None, labels=None), selecting({"app": name, "of": "tempo"}),
        with_spec(replicas=replicas, selector=None), mounting({"conf": "traces"}),
        with_args(*arguments), with_container(ports=list(ports)), with_sidecars(*sidecars)))


def service(port, app="all", **more):
    return json.dumps(objects.service(
        with_metadata(name="front", namespace=None, labels=None), with_spec(selector={"app": app}, ports=[{"port": port, **more}])))


def findings(*objects, arguments=()):
    done = run("check", "--format", "json", *arguments, "-", stdin="\n---\n".join(objects))
    return [found for result in json.loads(done.stdout.decode())["results"] for found in result["findings"]]


def codes(*objects, **more):
    return [found["code"] for found in findings(*objects, **more)]


def test_fix_opens_only_the_receiver_that_a_service_targets():
    done = run("check", "--fix", "-", stdin="\n---\n".join([config_map(OTLP + STORAGE), workload(), service(4317)]))
    assert '            grpc:\n              endpoint: "0.0.0.0:4317"\n            http:\n    storage' in done.stdout.decode()
    assert "port 4318 listens on localhost only" in done.stderr.decode()


def test_localhost_is_taken_as_meant_until_a_service_targets_it():
    local = config_map(OPEN.replace("0.0.0.0", "localhost") + STORAGE)
    assert codes(local, workload()) == []
    assert codes(local, workload(), service(4317)) == ["config/unreachable-receiver"]


@pytest.mark.parametrize(("objects", "is_closed"), [
    ([workload(), service(3100)], True),
    ([workload(), service(4318)], True),
    ([workload(ports=[{"name": "http", "containerPort": 3100}]), service(3200, targetPort="http")], True),
    ([workload(), service(3100, targetPort=3200)], False),
    ([workload(), service(3100, app="loki")], False),
    ([workload(arguments=["-server.http-listen-port", "3100"]), service(3100)], False),
    ([workload(sidecars=[{"name": "proxy", "image": "nginx"}]), service(80)], False),
])
def test_a_service_must_target_a_port_that_tempo_listens_on(objects, is_closed):
    assert codes(config_map(OPEN + STORAGE), *objects) == ["config/closed-port"] * is_closed


def test_missing_storage_is_an_error_only_if_the_flags_are_known():
    file = config_map(OPEN + "storage: {trace: {backend: s3, s3: {bucket: traces}}}\n")
    assert [(f["code"], f["severity"]) for f in findings(file)] == [("config/incomplete-storage", "warning")]
    assert [(f["code"], f["severity"]) for f in findings(file, workload())] == [("config/empty-value", "error")]
    assert codes(file, workload(arguments=["-storage.trace.s3.endpoint=$(HOST)"])) == []


@pytest.mark.parametrize(("zones", "is_broken"), [([1], True), ([2], False), ([1, 1], False), ([None], False), ([0], False)])
def test_ingesters_are_counted_over_all_their_workloads(zones, is_broken):
    file = config_map(OPEN + "storage: {trace: {backend: s3, s3: {bucket: b, endpoint: s3}}}\n"
                      "memberlist: {join_members: [gossip]}\ningester: {lifecycler: {ring: {replication_factor: 3}}}\n")
    ingesters = [workload(f"zone-{i}", ["-target=ingester"], replicas) for i, replicas in enumerate(zones)]
    assert codes(file, workload("d", ["-target=distributor"]), *ingesters) == ["config/broken-ring"] * is_broken


def test_the_container_that_does_not_expand_is_named_and_the_value_is_not():
    file = config_map(OPEN + STORAGE.replace("/var/tempo/blocks", "'/hunter2/${DIR}'"))
    expanding = workload("good", ["-config.expand-env=true"])
    assert codes(file, expanding) == codes(file) == codes(file, workload(), arguments=["--expand-env"]) == []
    [found] = findings(file, expanding, workload("bad"))
    assert "StatefulSet 'bad'" in found["message"] and "hunter2" not in json.dumps(found)


@pytest.mark.parametrize(("tenants", "is_idle"), [
    ("overrides: {}\n", True),
    ("overrides: {a: {metrics_generator: {processors: [span-metrics]}}}\n", False),
])
def test_processors_are_looked_for_in_the_overrides_file_of_the_release(tenants, is_idle):
    file = config_map(OPEN + STORAGE + GENERATOR + "overrides: {per_tenant_override_config: /run/overrides.yaml}\n")
    assert ("config/idle-generator" in codes(file, config_map(tenants, "runtime", "overrides.yaml"))) == is_idle


def check_config(text, version, *arguments):
    return run("check", "--tempo-version", version, *arguments, "--config", "-", stdin=text)


@pytest.mark.parametrize(("version", "exit_code", "is_said"), [
    ("2.8", 0, False), ("2.9.2", 0, False), ("2.9.3", 1, True), ("2.10.5", 0, False),
    ("2.10.6", 1, True), ("2.10", 0, True), ("3.0", 1, True),
])
def test_opencensus_is_an_error_only_where_the_release_certainly_lacks_it(version, exit_code, is_said):
    done = check_config("distributor: {receivers: {opencensus: {endpoint: ':55678'}}}\n" + STORAGE, version)
    assert (done.returncode, "config/unknown-value" in done.stdout.decode()) == (exit_code, is_said)


def test_fix_corrects_receivers_and_members():
    before = ("distributor:\n  receivers:\n    otlp:\n      grpc:\n        endpont: 0.0.0.0:4317\n"
              "memberlist:\n  join_members: [dns+gossip]\n")
    done = check_config(before + STORAGE, "3.0", "--fix")
    assert "    otlp:\n      protocols:\n        grpc:\n          endpoint: 0.0.0.0:4317\n" in done.stdout.decode()
    assert done.returncode == 0 and '["dns+gossip:7946"]' in done.stdout.decode()


@pytest.mark.parametrize("output", ["text", "json", "sarif"])
def test_values_of_receivers_are_never_shown(output):
    done = check_config("distributor:\n  receivers:\n    kafka:\n      auth: hunter2\n      pasword: hunter2\n"
                        "    zipkin:\n      endpoint: http://me:hunter2@host\n" + STORAGE, "3.0", "--format", output)
    assert done.returncode == 1 and "config/invalid-receiver" in done.stdout.decode()
    assert b"hunter2" not in done.stdout + done.stderr


@pytest.mark.parametrize(("chart", "values", "expected"), [
    ("tempo-distributed@2.26.2", "ingester: {replicas: 1}\n", ["config/broken-ring", "config/local-backend"]),
    ("tempo-distributed@2.26.2", "ingester: {replicas: 1, config: {replication_factor: 1}}\n", ["config/local-backend"]),
    ("tempo-distributed@2.26.2", "metricsGenerator: {enabled: true}\n", ["config/idle-generator", "config/local-backend"]),
    ("tempo@2.2.4", "tempo: {server: {http_listen_port: 3100}}\n", ["config/closed-port"]),
    ("tempo@1.18.0", "tempo: {server: {http_listen_port: 3100}}\n", []),
    ("tempo@2.2.4", "tempo: {receivers: {zipkin: {}}}\n", ["config/unreachable-receiver"]),
])
def test_values_are_judged_with_the_containers_of_their_chart(chart, values, expected):
    receiver = "traces: {otlp: {grpc: {enabled: true}}}\n" * chart.startswith("tempo-distributed")
    assert codes(values + receiver, arguments=["--chart", chart, "--values"]) == expected
