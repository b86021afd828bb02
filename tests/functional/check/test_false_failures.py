"""`check` passes what harms nobody, and still fails the harmful twin."""

import json

import pytest
import yaml
from program import run
from support.objects import config_map, mounting, named, service, with_args, with_spec, workload

OPEN, LOCAL = {"endpoint": "0.0.0.0:4317"}, {"endpoint": "localhost:4317"}
HELMFILE = {"releases": [{"name": "canary", "namespace": "tempo", "chart": "grafana-community/tempo-distributed", "version": "2.26.2",
                          "values": ["values.yaml"]}]}


def write(folder, files):
    folder.mkdir(exist_ok=True)
    for name, content in files.items():
        (folder / name).write_text(yaml.safe_dump_all(content if isinstance(content, list) else [content]))
    return folder


def check(*arguments):
    done = run("check", *arguments)
    return done.returncode, done.stdout.decode()


def with_spare_receiver(grpc):
    return {"distributor": {"receivers": {"otlp": {"protocols": {"grpc": grpc}}, "zipkin": None}},
            "storage": {"trace": {"backend": "local", "local": {"path": "/var/tempo/blocks"}}}}


@pytest.mark.parametrize(("grpc", "ports", "status"), [(OPEN, [4317, 9411], 0), (OPEN, [9411], 0), (LOCAL, [4317, 9411], 1)])
def test_a_spare_receiver_under_compose(tmp_path, grpc, ports, status):
    tempo = {"image": "grafana/tempo:2.10.8", "command": ["-config.file=/etc/tempo.yaml"], "volumes": ["./tempo.yaml:/etc/tempo.yaml"],
             "ports": [f"{port}:{port}" for port in ports]}
    code, report = check(write(tmp_path, {"compose.yaml": {"services": {"tempo": tempo}}, "tempo.yaml": with_spare_receiver(grpc)}))
    assert code == status and "port 9411 listens on localhost only" in report


@pytest.mark.parametrize(("grpc", "ports", "status"), [(OPEN, [4317, 9411], 0), (OPEN, [9411], 1), (LOCAL, [4317, 9411], 1)])
def test_a_spare_receiver_behind_a_service(tmp_path, grpc, ports, status):
    pods = workload(with_args("-config.file=/conf/tempo.yaml"), mounting({"/conf": "settings"}))
    pods["spec"]["template"]["metadata"] = {"labels": {"app": "spans"}}
    front = service(with_spec(selector={"app": "spans"}, ports=[{"name": f"p{port}", "port": port} for port in ports]))
    settings = config_map({"tempo.yaml": yaml.safe_dump(with_spare_receiver(grpc))}, named("settings"))
    code, report = check(write(tmp_path, {"all.yaml": [settings, pods, front]}))
    assert code == status and "port 9411 listens on localhost only" in report


def values(endpoint="a.example.org", bucket="spans"):
    return {"storage": {"trace": {"backend": "s3", "s3": {"bucket": bucket, "endpoint": endpoint}}},
            "traces": {"otlp": {"grpc": {"enabled": True}}}, "ingester": {"replicas": 3}, "multitenancyEnabled": True}


@pytest.mark.parametrize(("file", "edited", "status", "code"), [
    ("values-old.yaml", values(endpoint="b.example.org"), 0, "change/not-known"),
    ("values.yaml", values(endpoint="b.example.org"), 1, "change/not-known"),
    ("values-old.yaml", values(bucket="other"), 1, "change/loses-traces")])
def test_a_possible_loss_in_a_values_file_that_is_not_judged(tmp_path, file, edited, status, code):
    files = {"helmfile.yaml": HELMFILE, "values.yaml": values(), "values-old.yaml": values()}
    result, report = check(write(tmp_path / "new", files | {file: edited}), "--base", write(tmp_path / "old", files))
    assert result == status and code in report


@pytest.mark.parametrize("defaults", [{"overrides": {"defaults": {"ingestion": {"rate_limit_bytes": 90000000}}}}, {}])
@pytest.mark.parametrize(("skipped", "is_skipped"), [("canary", True), ("can*", True), ("other", False)])
def test_the_defaults_of_a_skipped_release(tmp_path, defaults, skipped, is_skipped):
    rule = {"name": "overrides", "skipWhenLabel": {"app.kubernetes.io/instance": skipped},
            "limits": [{"path": "ingestion.rate_limit_bytes", "max": "2MB"}]}
    (tmp_path / "own.json").write_text(json.dumps({"policy": {"tenants": [rule]}}))
    repository = write(tmp_path / "repository", {"helmfile.yaml": HELMFILE, "values.yaml": values() | defaults})
    code, report = check(repository, "--policy", tmp_path / "own.json")
    assert ("configmap/defaults-above-limit" in report) == (not is_skipped)
    assert code == (1 if defaults and not is_skipped else 0), report
