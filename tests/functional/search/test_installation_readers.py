"""Which Tempo reads a file: its container's image, flags and mounts, after kustomize and Compose have changed them."""

import pytest
from repositories import (
    CONFIG,
    EXPANDED,
    FLAG,
    OLD,
    Report,
    an_object,
    compose,
    config_map,
    container,
    deployer,
    deployment,
    overlay,
    pod,
    run,
    service,
    text,
)

NEW = "grafana/tempo:3.0.3"
GENERATOR = {"name": "traces", "files": ["main.yaml"]}
BASE = {"d.yaml": deployment(), "main.yaml": OLD, "kustomization.yaml": {"resources": ["d.yaml"], "configMapGenerator": [GENERATOR]}}
NEW_TAG = [{"name": "grafana/tempo", "newTag": "3.0.3"}]
SWITCH = "-config.expand-env"
EXPAND = SWITCH + "=true"


def container_patch(**keys):
    return {"patch": text(an_object("apps/v1", "Deployment", spec={"template": {"spec": {"containers": [{"name": "main"} | keys]}}}))}


def json_patch(op, path, value):
    return {"target": {"kind": "Deployment"},
        "patch": text([{"op": op, "path": "/spec/template/spec/containers/0/" + path, "value": value}])}


def with_variable(line, image="grafana/tempo:${TAG:-2.9.0}"):
    return {"compose.yaml": compose(tempo=service(image)), ".env": line, "main.yaml": OLD}


# Each replaces Tempo 2.9.0 with 3.0.3, which refuses the file.
IMAGES = {
    "images beside": BASE | {"kustomization.yaml": BASE["kustomization.yaml"] | {"images": NEW_TAG}},
    "images, with a ConfigMap": {"d.yaml": deployment(), "c.yaml": config_map({"main.yaml": OLD}),
                                 "kustomization.yaml": {"resources": ["d.yaml", "c.yaml"], "images": NEW_TAG}},
    "images of an overlay": overlay("prod", BASE, images=NEW_TAG),
    "images with a prefix": overlay("prod", BASE, namePrefix="a-", namespace="b", images=[NEW_TAG[0] | {"newName": "example.com/tempo"}]),
    "images of the base": overlay(
        "prod", BASE | {"kustomization.yaml": BASE["kustomization.yaml"] | {"images": NEW_TAG}, "main.yaml": CONFIG},
                                  configMapGenerator=[GENERATOR | {"behavior": "replace"}]) | {"prod/main.yaml": OLD},
    "patch": overlay("prod", BASE, patches=[container_patch(image=NEW)]),
    "JSON patch": overlay("prod", BASE, patches=[json_patch("replace", "image", NEW)]),
    "Flux": overlay("app", BASE) | {"k.yaml": deployer(images=NEW_TAG)},
    "Argo CD": overlay("app", BASE) | {"a.yaml": an_object("argoproj.io/v1alpha1", "Application", spec={
        "source": {"repoURL": "https://example.com/a.git", "path": "app", "kustomize": {"images": [NEW]}}})},
    ".env": with_variable("TAG=3.0.3\n"),
    ".env with export and quotes": with_variable('# TAG=2.8.0\r\nexport TAG="3.0.3" # new\r\n'),
    ".env with a variable": with_variable(f"A={NEW}\nIMAGE=$A\n", "$IMAGE"),
    ".env with an empty value": with_variable("TAG=\n", "grafana/tempo:${TAG:-3.0.3}"),
    "override file": {"compose.yaml": compose(tempo=service()), "compose.override.yaml": compose(tempo={"image": NEW}), "main.yaml": OLD},
    "extends": {"compose.yaml": compose(tempo={"extends": {"file": "common/all.yaml", "service": "base"}, "image": NEW}),
                "common/all.yaml": compose(base=service()), "common/main.yaml": OLD},
    "merge key": {
        "compose.yaml": f"x-base: &base {{image: grafana/tempo:2.9.0, command: {FLAG}, volumes: [./main.yaml:/conf/main.yaml]}}\n"
                        f"services:\n  tempo:\n    <<: *base\n    image: {NEW}\n", "main.yaml": OLD},
    "Dockerfile": {"compose.yaml": compose(tempo={"build": "./image", "command": [FLAG], "volumes": ["./main.yaml:/conf/main.yaml"]}),
                   "image/Dockerfile": "ARG TAG=3.0.3\nFROM grafana/tempo:${TAG}\n", "main.yaml": OLD},
    "the deeper mount": {"compose.yaml": compose(tempo=service(NEW, volumes=["./main.yaml:/conf/main.yaml", "./other:/conf"])),
                         "main.yaml": OLD, "other/README": ""},
    "working_dir": {"compose.yaml": compose(tempo=service(NEW, command="-config.file=main.yaml", working_dir="/conf")), "main.yaml": OLD},
    "tempo.conf": {"compose.yaml": compose(tempo=service(NEW, volumes=["./tempo.conf:/conf/main.yaml"])), "tempo.conf": OLD},
}


@pytest.mark.parametrize("files", IMAGES.values(), ids=IMAGES)
def test_a_file_is_judged_for_the_image_that_runs(tmp_path, files):
    report = Report(tmp_path, files)
    assert ([error.split()[1] for error in report.errors], report.versions, report.complete) == (
        ["config/unknown-field"], ["3.0.3"], [True])
    assert {result["tempoVersion"] for result in report.results} == {"3.0"}


@pytest.mark.parametrize("files", [
    with_variable("COMPOSE_FILE=compose.yaml:next.yaml\n") | {"next.yaml": compose(tempo={"image": NEW})},
    {"compose.yaml": {"include": [{"path": "a/compose.yaml", "env_file": "new.env"}]}, "new.env": "TAG=3.0.3\n"} | {
        f"a/{name}": content for name, content in with_variable("").items()},
    overlay("app", BASE) | {"a.yaml": an_object("argoproj.io/v1alpha1", "ApplicationSet", spec={"template": {"spec": {
        "source": {"repoURL": "https://example.com/a.git", "path": "app", "kustomize": {"images": [NEW]}}}}})},
    overlay("prod", BASE, transformers=["tag.yaml"])], ids=["COMPOSE_FILE", "include", "ApplicationSet", "transformers"])
def test_an_image_that_is_set_in_another_way_counts_or_is_a_gap(tmp_path, files):
    assert Report(tmp_path, files).code == 1


@pytest.mark.parametrize(("image", "version"), [
    ("grafana/tempo:2.10.1", "2.10.1"), ("registry:5000/tempo:v2.9.0@sha256:0123", "v2.9.0"), ("tempo", None),
    ("registry:5000/tempo", None), ("tempo:latest", None), ("tempo@sha256:2.1", None)])
def test_a_tag_is_the_version_if_it_is_one(tmp_path, image, version):
    report = Report(tmp_path, {"d.yaml": text(deployment(container(image)), config_map({"main.yaml": CONFIG}))})
    assert [one or None for one in report.versions] == [version]
    assert [result["tempoVersionFrom"] == "image" for result in report.results] == [version is not None]


@pytest.mark.parametrize(("keys", "expands"), [
    ({}, False),
    ({"args": [FLAG, SWITCH + "=true"]}, True),
    ({"args": [FLAG, "-" + EXPAND]}, True),
    ({"args": [FLAG, SWITCH, "false"]}, True),
    ({"args": [FLAG, SWITCH + "=0"]}, False),
    ({"args": [FLAG, SWITCH, SWITCH + "=F"]}, False),
    ({"command": ["/tempo", *FLAG.split("=")], "args": [EXPAND]}, True),
    ({"command": ["sh", "-c"], "args": [f"/tempo {FLAG}"]}, False),
    ({"command": ["/bin/bash", "-ec"], "args": [f"echo {EXPAND}; exec /tempo {FLAG} # {EXPAND}"]}, False),
    ({"command": ["sh", "-c", f"sleep 1 && exec /tempo \\\n '{FLAG}' {EXPAND}"], "args": []}, True),
    ({"args": [FLAG, SWITCH + "=$(ON)"], "env": [{"name": "ON", "value": "true"}]}, True),
], ids=str)
def test_flags_are_read_as_the_shell_and_go_read_them(tmp_path, keys, expands):
    report = Report(tmp_path, {"d.yaml": deployment(container(**keys)), "c.yaml": config_map({"main.yaml": EXPANDED})})
    assert (len(report.errors), report.complete) == (0 if expands else 1, [True])


@pytest.mark.parametrize(("flags", "needs_kafka"), [
    ([], False), (["-target=distributor"], True), (["--target=distributor"], True), (["-target", "distributor"], True),
    (["-target=distributor", "-target=all"], False)], ids=str)
def test_the_last_target_counts(tmp_path, flags, needs_kafka):
    report = Report(tmp_path, {"d.yaml": deployment(container(NEW, args=[FLAG, *flags])), "c.yaml": config_map({"main.yaml": CONFIG})})
    assert any("kafka" in found["message"].lower() for found in report.findings) == needs_kafka


@pytest.mark.parametrize("files", [
    overlay("prod", BASE | {"main.yaml": EXPANDED}, patches=[json_patch("add", "args/-", EXPAND)]),
    overlay("prod", BASE | {"main.yaml": EXPANDED}, patches=[container_patch(args=[FLAG, EXPAND])]),
    {"compose.yaml": compose(tempo=service(command=f"{FLAG} {SWITCH}=${{ON}}")), ".env": "ON=true\n", "main.yaml": EXPANDED},
], ids=["JSON patch", "patch", ".env"])
def test_a_flag_that_is_added_counts(tmp_path, files):
    report = Report(tmp_path, files)
    assert (report.code, report.complete) == (0, [True])


@pytest.mark.parametrize(
    "keys", [{"command": ["/start.sh"], "args": []}, {"command": ["sh", "-c"], "args": [f"/tempo {FLAG} $MORE"]}], ids=str)
def test_a_command_that_is_not_understood_is_a_gap(tmp_path, keys):
    report = Report(tmp_path, {"d.yaml": deployment(container(**keys)), "c.yaml": config_map({"main.yaml": EXPANDED})})
    assert (report.code, report.errors, report.complete) == (1, [], [False])


PROJECTED = pod() | {"volumes": [{"name": "v", "projected": {"sources": [{"secret": {"name": "a"}}, {"configMap": {"name": "traces"}}]}}]}
WORKLOADS = {
    "Pod": an_object("v1", "Pod", spec=pod()),
    "CronJob": an_object("batch/v1", "CronJob", spec={"jobTemplate": {"spec": {"template": {"spec": pod()}}}}),
    "projected": an_object("v1", "Pod", spec=PROJECTED),
}


@pytest.mark.parametrize("workload", WORKLOADS.values(), ids=WORKLOADS)
def test_any_workload_that_mounts_a_file_reads_it(tmp_path, workload):
    report = Report(tmp_path, {"d.yaml": workload, "c.yaml": config_map({"main.yaml": EXPANDED})})
    assert (len(report.errors), report.versions) == (1, ["2.9.0"])


PROMTAIL = container("grafana/promtail:2.6.1", name="logs")
NOT_READERS = {
    "a sidecar": deployment(container(NEW, args=[FLAG, EXPAND]), PROMTAIL, name="other", namespace="a"),
    "a sidecar with its own file": deployment(PROMTAIL | {"args": ["-config.file=/conf/logs.yaml"]}, name="other", namespace="a"),
    "tempo-query": deployment(container("grafana/tempo-query:2.6.1"), name="other", namespace="a"),
    "another ConfigMap": deployment(name="other", namespace="a", source="other"),
    "another namespace": deployment(name="other", namespace="b"),
}


@pytest.mark.parametrize("other", NOT_READERS.values(), ids=NOT_READERS)
def test_only_a_tempo_that_mounts_a_file_says_how_it_is_read(tmp_path, other):
    own = deployment(container(NEW, args=[FLAG, EXPAND]), namespace="a")
    report = Report(tmp_path, {"d.yaml": text(own, other, config_map({"main.yaml": EXPANDED + "live_store: {}\n"}, namespace="a"))})
    assert (report.errors, [result["tempoVersion"] for result in report.results]) == ([], ["3.0"])


def test_one_reader_that_does_not_expand_variables_is_enough_for_an_error(tmp_path):
    both = text(deployment(container(args=[FLAG, EXPAND]), name="a"), deployment(name="b"), config_map({"main.yaml": EXPANDED}))
    assert len(Report(tmp_path, {"d.yaml": both}).errors) == 1


def test_a_config_map_that_nobody_mounts_is_read_by_the_tempo_of_its_release(tmp_path):
    objects = [deployment(container(args=[FLAG]), source="hashed-1234"), config_map({"tempo.yaml": EXPANDED})]
    for one in objects:
        one["metadata"]["labels"] = {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/instance": "traces"}
    report = Report(tmp_path, {"d.yaml": text(*objects)})
    assert (len(report.errors), [result["tempoVersionFrom"] for result in report.results]) == (1, ["image"])


@pytest.mark.parametrize(("workloads", "files"), [("live/{}/x", "live/{}"), ("deploy/{}", "config/{}"), ("{}", "{}/a/b")])
def test_without_kustomize_the_closest_directory_is_the_own_cluster(tmp_path, workloads, files):
    tree = {}
    for cluster, image in (("old", "grafana/tempo:2.9.0"), ("new", NEW)):
        tree |= {workloads.format(cluster) + "/d.yaml": deployment(container(image)),
            files.format(cluster) + "/c.yaml": config_map({"main.yaml": OLD})}
    assert Report(tmp_path, tree).errors == [files.format("new") + "/c.yaml config/unknown-field"]


SHARED = {
    **{f"Compose {old}": {"compose.yaml": compose(old=service(f"grafana/tempo:{old}"), new=service(NEW)), "main.yaml": OLD}
       for old in ("2.7.2", "2.9.0")},
    "overlays": overlay("old", BASE, namespace="old") | overlay("new", BASE, images=NEW_TAG),
    "workloads": {"d.yaml": text(deployment(name="old"), deployment(container(NEW), name="new")),
                  "main.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: traces}\ndata:\n  main.yaml: |\n" + "".join(
                      f"    {line}\n" for line in OLD.splitlines())},
}


@pytest.mark.parametrize("files", SHARED.values(), ids=SHARED)
def test_a_shared_file_is_judged_for_each_tempo_and_not_edited_for_one(tmp_path, files):
    report = Report(tmp_path, files)
    assert (len(report.errors), sorted(version[0] for version in report.versions)) == (1, ["2", "3"])
    done = run(tmp_path, {}, "--fix", "--diff", ".")
    assert (done.returncode, done.stdout.count("\n+")) == (1, 0)
    assert "another Tempo" in done.stderr


def test_an_edit_that_is_right_for_every_tempo_is_made(tmp_path):
    files = SHARED["Compose 2.9.0"] | {"main.yaml": CONFIG + "server:\n  http_listen_prot: 3200\n"}
    assert run(tmp_path, files, "--fix", ".").returncode == 0
    assert "http_listen_port" in (tmp_path / "main.yaml").read_text()


def test_fix_does_not_edit_for_a_version_that_the_overlay_replaces(tmp_path):
    files = overlay("prod", BASE | {"d.yaml": deployment(container(NEW))}, images=[{"name": "grafana/tempo", "newTag": "2.9.0"}])
    done = run(tmp_path, files, "--fix", ".")
    assert "Tempo 2.9.0 at prod/" in done.stdout
    assert (done.returncode, (tmp_path / "base/main.yaml").read_text()) == (0, OLD)


def test_check_names_every_file_that_fix_would_edit(tmp_path):
    scraped = ("apiVersion: v1\nkind: Service\nmetadata:\n  name: traces\n  labels: {app.kubernetes.io/name: tempo}\n"
               "spec:\n  ports: [{name: http-metrics, port: 3200}]\n")
    assert "s.yaml" in run(tmp_path, BASE | {"s.yaml": scraped}, "--fix", "--diff", ".").stdout
    assert "s.yaml" in run(tmp_path, {}, ".").stdout


@pytest.mark.parametrize("lines", [
    "  # per_tenant_override_config: /conf/old.yaml\n  per_tenant_override_config: /conf/limits.yaml\n",
    '  "per_tenant_override_config": "/conf/limits.yaml"  # per_tenant_override_config: /conf/old.yaml\n',
    "  per_tenant_override_config:\n    /conf/limits.yaml\n"])
def test_the_overrides_file_is_the_one_that_tempo_reads(tmp_path, lines):
    report = Report(tmp_path, {"compose.yaml": compose(tempo=service(volumes=[".:/conf"])), "main.yaml": CONFIG + "overrides:\n" + lines,
                               "limits.yaml": "overrides:\n  a:\n"})
    assert (report.errors, report.complete) == (["limits.yaml overrides/null-tenant"], [True])


@pytest.mark.parametrize("flags", [[], ["--format", "json"], ["--fix", "--diff"], ["--upgrade", "3.0"]], ids=str)
@pytest.mark.parametrize("is_mounted", [True, False])
def test_a_file_of_secret_generator_is_a_secret(tmp_path, flags, is_mounted):
    workload = an_object("v1", "Pod", spec=pod() | {"volumes": [{"name": "v", "secret": {"secretName": "traces"}}]})
    files = {"d.yaml": workload, "main.yaml": CONFIG + "server:\n  http_listen_prot: 31999\n  grpc_listen_port: 31998\n",
             "kustomization.yaml": {"resources": ["d.yaml"], "secretGenerator": [GENERATOR]}}
    done = run(tmp_path, files if is_mounted else files | {"d.yaml": ""}, *flags, ".")
    assert "main.yaml" in done.stdout + done.stderr
    assert "3199" not in done.stdout + done.stderr


EMPTY_TENANT = "overrides:\n  a:\n  b:\n    ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}\n"
LONE = {
    "plain": EMPTY_TENANT,
    "misspelled section": EMPTY_TENANT.replace("ingestion", "ingestoin"),
    "indented": "".join(f"  {line}\n" for line in EMPTY_TENANT.splitlines()),
    "quoted": EMPTY_TENANT.replace("overrides", '"overrides"').replace("ingestion", "'ingestion'"),
    "CR": EMPTY_TENANT.replace("\n", "\r"),
    "long comment": "# a comment\n" * 10000 + EMPTY_TENANT,
}


@pytest.mark.parametrize("content", LONE.values(), ids=LONE)
def test_a_lone_overrides_file_is_found_however_it_is_written(tmp_path, content):
    report = Report(tmp_path, {"tempo/overrides.yaml": content})
    assert (bool(report.errors), [one["kind"] for one in report.installations]) == (True, ["overrides"])


def test_a_file_with_only_defaults_is_a_tempo_yaml(tmp_path):
    files = {"limits.yaml": {"overrides": {"defaults": {"global": {"max_bytes_per_trace": 1000}}}}}
    assert [found for found in Report(tmp_path, files, "limits.yaml").findings if found["code"].startswith("overrides/")] == []
    assert Report(tmp_path, files, "--overrides", "limits.yaml").warnings
