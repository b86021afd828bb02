"""What `check` finds about one Tempo's flags, directories, retention and receivers.

The expectations for 2.10.8 and 3.0.3 are what those programs did; other releases were read from their source.
"""

import json

import pytest
from support.program import run

STORAGE = {"storage": {"trace": {"backend": "local", "local": {"path": "/var/tempo/blocks"}}}}
OPEN = {"distributor": {"receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "0.0.0.0:4317"}}}}}}
FLAG, PATH = "manifest/unknown-flag", "manifest/read-only-path"
READ_ONLY = {"readOnlyRootFilesystem": True}


def findings(*arguments, stdin="", cwd=None):
    done = run("check", "--format", "json", *arguments, stdin=stdin, cwd=cwd)
    if "--upgrade" in arguments:
        return [found for one in json.loads(done.stdout)["objects"] for found in one["breaks"]]
    return [found for result in json.loads(done.stdout)["results"] for found in result["findings"]]


def kubernetes(config=None, tag="3.0.3", args=(), mounts=(), options=(), files=(), **container):
    """`mounts` are paths of a writable volume, or whole mounts. `files` are further keys of the ConfigMap."""
    text = json.dumps({**STORAGE, **OPEN, **(config or {})}, indent=1)
    mounts = [{"name": "data", "mountPath": one} if isinstance(one, str) else one for one in mounts]
    tempo = {"name": "tempo", "image": f"grafana/tempo:{tag}", "args": ["-config.file=/conf/tempo.yaml", *args],
             "volumeMounts": [{"name": "conf", "mountPath": "/conf"}, *mounts], **container}
    pod = {"containers": [tempo], "volumes": [{"name": "conf", "configMap": {"name": "traces"}}], "securityContext": {"fsGroup": 10001}}
    objects = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "traces"}, "data": {"tempo.yaml": text, **dict(files)}},
               {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "all"},
                "spec": {"template": {"spec": pod}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}}]
    return findings(*options, "-", stdin="\n---\n".join(map(json.dumps, objects)))


def compose(root, volumes=(), args=(), **keys):
    service = {"image": "grafana/tempo:3.0.3", "command": ["-config.file=/etc/tempo.yaml", *args],
               "volumes": ["./tempo.yaml:/etc/tempo.yaml:ro", *volumes], **keys}
    (root / "compose.yaml").write_text("services:\n  tempo: " + json.dumps(service) + "\n")
    (root / "tempo.yaml").write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in {**STORAGE, **OPEN}.items()))
    return findings(".", cwd=root)


def bare(config, version="3.0"):
    return findings("--tempo-version", version, "--config", "-", stdin=json.dumps({**STORAGE, **OPEN, **config}, indent=1))


def of(code, found, field="severity"):
    return [one[field] for one in found if one["code"] == code]


@pytest.mark.parametrize(("tag", "args", "is_error"), [
    ("3.0.3", ["-mem-ballast-size-mbs=1"], True),
    ("2.10.8", ["-mem-ballast-size-mbs=1"], False),
    ("3.0.3", ["-target", "all", "--search.enabled"], True),
    ("2.10.8", ["-config.enable-legacy-overrides"], True),
    ("2.6.1", ["-use-otel-tracer"], False),
    ("2.7.0", ["-use-otel-tracer"], True),
    ("2.10.3", ["-query-frontend.mcp-server.enabled"], True),
    ("2.10", ["-query-frontend.mcp-server.enabled"], False),
    ("9.0.0", ["-new"], False),
    ("3.1.0", ["-ingest.tls-enabled"], False),
    ("3.0.3", ["-ingest.tls-enabled"], True),
    ("2.3.1", ["-old"], False),
    ("latest", ["-mem-ballast-size-mbs=1"], False),
    # Tempo does not read these as flags.
    ("3.0.3", ["word", "-nope"], False),
    ("3.0.3", ["--", "-nope"], False),
    ("3.0.3", ["-config.expand-env", "-nope"], False),
    ("3.0.3", ["-multitenancy.enabled", "true", "-nope"], False),
    ("3.0.3", ["$(MORE)", "-nope"], False),
    ("3.0.3", ["-$(NAME)=1"], False),
])
def test_a_flag_is_an_error_where_that_tempo_exits_on_it(tag, args, is_error):
    assert ("error" in of(FLAG, kubernetes(tag=tag, args=args))) == is_error


def test_only_tempos_own_command_line_is_judged():
    assert of(FLAG, kubernetes(args=["-nope"], command=["/tempo"])) == ["error"]
    assert of(FLAG, kubernetes(args=["-nope"], command=["/start.sh"])) == []
    assert of(FLAG, kubernetes(args=["-nope"], image="acme/patched-tempo:3.0.3")) == []


@pytest.mark.parametrize(("wrong", "hint", "right"), [
    ("-config.expand_env=true", "config.expand-env", "-config.expand-env=true"),
    ("-compactor.compaction.compaction.block-retention=48h", "-backend-worker.compaction.block-retention",
     "-backend-worker.compaction.block-retention=48h"),
    ("-storage.trace.s3.secret_key hunter2", "write '='", "-storage.trace.s3.secret_key=hunter2"),
])
def test_the_hint_about_a_flag_works_and_shows_no_value(wrong, hint, right):
    [found] = kubernetes(args=[wrong])
    assert hint in found["hint"] and "hunter2" not in json.dumps(found)
    assert kubernetes(args=[right], mounts=["/var/tempo"]) == []


def test_a_flag_is_reported_at_the_service_that_passes_it(tmp_path):
    [found] = compose(tmp_path, args=["-nope"])
    assert (found["code"], found["file"].removeprefix("./"), found["fileLine"]) == (FLAG, "compose.yaml", 2)


def test_a_flag_in_the_values_is_reported_once():
    found = findings("--chart", "tempo-distributed@2.26.2", "--values", "-", stdin="global: {extraArgs: [-nope]}\n")
    assert of(FLAG, found) == ["error"]


@pytest.mark.parametrize(("tag", "expected"), [("2.10.8", []), ("3.0.3", ["error"])])
def test_the_chart_tempo_passes_a_flag_of_its_own(tag, expected):
    values = {"tempo": {"tag": tag}, "config": json.dumps({**STORAGE, **OPEN}, indent=1)}
    assert of(FLAG, findings("--chart", "tempo@2.2.4", "--values", "-", stdin=json.dumps(values, indent=1))) == expected


def test_an_upgrade_lists_flags_and_directories_that_it_breaks():
    old = {"tag": "2.10.8", "args": ["-mem-ballast-size-mbs=1"], "mounts": ["/var/tempo/blocks", "/var/tempo/wal"],
           "securityContext": READ_ONLY}
    assert kubernetes(**old) == []
    found = kubernetes(**old, options=["--upgrade", "3.0"])
    assert {one["path"] for one in found} == {"-mem-ballast-size-mbs", "live_store.wal.path", "live_store.shutdown_marker_dir"}


def wal(path):
    return {"storage": {"trace": {**STORAGE["storage"]["trace"], "wal": {"path": path}}}}


def user_overrides(client, **more):
    return {"overrides": {"user_configurable_overrides": {"enabled": True, **client}, **more}}


@pytest.mark.parametrize(("config", "args", "mounts", "expected"), [
    ({}, [], ["/var/tempo"], {}),
    ({}, [], ["/var/"], {}),
    ({}, [], ["/var/tempo/blocks", "/var/tempo/wal", "/var/tempo/live-store"], {"backend_scheduler.local_work_path": "warning"}),
    (wal("/var/tempo-wal"), [], ["/var/tempo"], {"storage.trace.wal.path": "error"}),
    (wal("wal"), [], ["/var/tempo"], {"storage.trace.wal.path": "error"}),
    (wal("/conf/wal"), [], ["/var/tempo"], {"storage.trace.wal.path": "error"}),
    (wal("/dev/shm/wal"), [], ["/var/tempo"], {}),
    (wal("/w"), ["-storage.trace.wal.path=/var/tempo/w"], ["/var/tempo"], {}),
    (wal("${DATA}/wal"), ["-config.expand-env=true"], ["/var/tempo"], {}),
    (wal("/w"), [], ["/var/tempo", {"name": "data", "mountPath": "/w", "readOnly": True}], {"storage.trace.wal.path": "warning"}),
    ({}, ["-target=querier"], [{"name": "data", "mountPath": "/var/tempo", "readOnly": True}], {}),
    ({}, ["-target=distributor"], [], {}),
    ({}, ["-target=block-builder"], ["/var/tempo/blocks", "/var/tempo/wal"], {"block_builder.wal.path": "error"}),
    ({"metrics_generator": {"storage": {"path": "/tmp/g"}}}, [], ["/var/tempo"], {"metrics_generator.storage.path": "error"}),
    (user_overrides({"client": {"backend": "local", "local": {"path": "/u"}}}), [], ["/var/tempo"],
     {"overrides.user_configurable_overrides.client.local.path": "error"}),
])
def test_a_directory_needs_a_writable_volume_on_a_read_only_root(config, args, mounts, expected):
    found = kubernetes(config, args=args, mounts=mounts, securityContext=READ_ONLY)
    assert dict(zip(of(PATH, found, "path"), of(PATH, found), strict=True)) == expected


def test_an_image_of_ones_own_may_have_the_directories():
    assert set(of(PATH, kubernetes(securityContext=READ_ONLY, image="acme/patched-tempo:3.0.3"))) == {"warning"}


@pytest.mark.parametrize(("keys", "expected"), [
    ({}, set()),
    ({"read_only": True}, {"error", "warning"}),
    ({"read_only": True, "volumes": ["data:/var/tempo"]}, set()),
    ({"read_only": True, "volumes": ["/var/tempo"]}, set()),
    ({"read_only": True, "volumes": [{"type": "tmpfs", "target": "/var/tempo"}]}, set()),
    ({"read_only": True, "tmpfs": "/var/tempo"}, set()),
    ({"read_only": True, "tmpfs": ["/tmp", "/var/tempo:uid=10001"]}, set()),
    ({"read_only": True, "volumes_from": ["other"]}, {"warning"}),
    ({"volumes": ["./data:/var/tempo:z,ro"]}, {"warning"}),
])
def test_compose_says_what_is_writable(tmp_path, keys, expected):
    assert set(of(PATH, compose(tmp_path, **keys))) == expected


def retention(scheduler=None, worker=None, **more):
    config = {"backend_scheduler": {"provider": {"compaction": {"compaction": {"block_retention": scheduler}}}}} if scheduler else {}
    return {**config, **({"backend_worker": {"compaction": {"block_retention": worker}}} if worker else {}), **more}


@pytest.mark.parametrize(("config", "version", "is_said"), [
    (retention("2160h"), "3.0", True),
    (retention("24h"), "3.0", True),
    (retention("2160h", "48h"), "3.0", True),
    (retention("2160h", "2160h"), "3.0", False),
    (retention("48h", "24h"), "3.0", False),
    (retention("336h"), "3.0", False),
    (retention(None, "2160h"), "3.0", False),
    (retention("2160h", overrides={"defaults": {"compaction": {"block_retention": "90d"}}}), "3.0", False),
    (retention("2160h"), "2.10", False),
])
def test_the_workers_retention_decides(config, version, is_said):
    assert of("config/scheduler-retention", bare(config, version)) == ["warning"] * is_said


def test_a_retention_in_the_values_is_judged_as_the_chart_writes_it():
    def said(values):
        text = json.dumps({"backendScheduler": {"enabled": True}, **values}, indent=1)
        return of("config/scheduler-retention", findings("--chart", "tempo-distributed@3.3.0", "--values", "-", stdin=text))

    assert said({"tempo": {"structuredConfig": retention("2160h")}}) == ["warning"]
    assert said({"backendScheduler": {"enabled": True, "config": retention("2160h")["backend_scheduler"]}}) == []


@pytest.mark.parametrize("version", ["2.10", "3.0"])
@pytest.mark.parametrize(("client", "missing"), [
    ({}, ["backend"]),
    ({"client": {"backend": "local"}}, ["local.path"]),
    ({"client": {"backend": "local", "local": {"path": ""}}}, ["local.path"]),
    ({"client": {"backend": "s3", "s3": {"bucket": "b"}}}, ["s3.endpoint"]),
    ({"client": {"backend": "s3", "s3": {"endpoint": "s3"}}}, ["s3.bucket"]),
    ({"client": {"backend": "gcs"}}, ["gcs.bucket_name"]),
    ({"client": {"backend": "azure"}}, ["azure.container_name"]),
    ({"client": {"backend": "local", "local": {"path": "/var/tempo/overrides"}}}, []),
    ({"enabled": False}, []),
])
def test_user_configurable_overrides_need_their_own_storage(version, client, missing):
    errors = [one["path"] for one in bare(user_overrides(client), version) if one["severity"] == "error"]
    assert errors == ["overrides.user_configurable_overrides.client." + field for field in missing]


def test_the_flat_form_needs_that_storage_too():
    assert of("config/empty-value", bare(user_overrides({}, max_traces_per_user=1), "2.10")) == ["error"]


@pytest.mark.parametrize(("config", "args", "count"), [
    ({"multitenancy_enabled": True}, [], 2),
    ({"auth_enabled": True}, [], 2),
    ({}, ["-multitenancy.enabled"], 2),
    ({"multitenancy_enabled": True}, ["-multitenancy.enabled=false"], 0),
    ({"multitenancy_enabled": True}, ["-target=querier"], 0),
    ({}, [], 0),
])
def test_udp_carries_no_tenant(config, args, count):
    protocols = dict.fromkeys(["thrift_compact", "thrift_binary", "thrift_http"])
    found = kubernetes({"distributor": {"receivers": {"jaeger": {"protocols": protocols}}}, **config}, args=args)
    assert of("config/udp-without-tenant", found) == ["warning"] * count


@pytest.mark.parametrize(("is_on", "args", "advice"), [
    (False, [], ["set 'multitenancy_enabled' to true"]),
    (False, ["-multitenancy.enabled"], []),
    (True, ["-multitenancy.enabled=false"], ["set the flag -multitenancy.enabled=true"]),
    (True, ["$(MORE)"], []),
    (False, ["$(MORE)"], []),
    (False, ["-multitenancy.enabled=$(TENANTS)"], []),
])
def test_tenants_are_unused_only_if_multitenancy_is_known_to_be_off(is_on, args, advice):
    config = {"multitenancy_enabled": is_on, "overrides": {"per_tenant_override_config": "/conf/overrides.yaml"}}
    tenants = {"overrides": {"shop": {"ingestion": {"rate_limit_bytes": 1, "burst_size_bytes": 1}}}}
    found = kubernetes(config, args=args, files={"overrides.yaml": json.dumps(tenants)})
    assert [hint.split(",")[0] for hint in of("configmap/single-tenant", found, "hint")] == advice


@pytest.mark.parametrize("port", [[], [55678]])
def test_the_charts_empty_opencensus_is_left_alone(tmp_path, port):
    (tmp_path / "tempo.yaml").write_text("distributor:\n  receivers:\n    opencensus: null\nstorage: " + json.dumps(STORAGE["storage"]))
    service = {"image": "grafana/tempo:2.9.0", "command": "-config.file=/t.yaml", "volumes": ["./tempo.yaml:/t.yaml"], "ports": port}
    (tmp_path / "compose.yaml").write_text("services:\n  tempo: " + json.dumps(service))
    assert findings(".", cwd=tmp_path) == []


@pytest.mark.parametrize(("limits", "words"), [
    ("burst_size_bytes: 1000", "would refuse every span once the burst is used up"),
    ("burst_size_bytes: 1000, rate_limit_bytes: 0", "would refuse every span once the burst is used up"),
    ("rate_limit_bytes: 1000", "would refuse every span;"),
])
def test_a_burst_without_a_rate_lasts_a_while(limits, words):
    [found] = findings("--tempo-version", "3.0", "--overrides", "-", stdin="overrides: {a: {ingestion: {" + limits + "}}}")
    assert words in found["message"]


@pytest.mark.parametrize(("tag", "valid", "refused"), [("2.7.2", "", "compaction."), ("2.8.2", "compaction.", "")])
def test_the_flag_of_the_retention_got_another_name_in_2_8(tag, valid, refused):
    def is_unknown(middle):
        return FLAG in [found["code"] for found in kubernetes(tag=tag, args=[f"-compactor.compaction.{middle}block-retention=48h"])]

    assert not is_unknown(valid) and is_unknown(refused)
