"""`check` on directories and patterns: what is read, what belongs together, and what many files cost."""

import json
import os
import pty
import subprocess
import time

import pytest
import yaml

from program import BINARY, check_json, clean_environment, is_sanitized, run
from reviews import TYPO, overrides, service

MANIFEST = yaml.safe_dump_all([service(), overrides(TYPO)])


@pytest.fixture
def write(tmp_path):
    """write(file, text) below a directory, which it returns."""
    def put(file, text=MANIFEST):
        path = tmp_path / "files" / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return tmp_path / "files"
    return put


def deployment(version):
    """A Deployment of Tempo, whose image says the version."""
    container = {"name": "tempo", "image": f"grafana/tempo:{version}", "args": ["-config.file=/conf/tempo.yaml"],
                 "volumeMounts": [{"name": "conf", "mountPath": "/conf"}]}
    volume = {"name": "conf", "configMap": {"name": "tempo-runtime"}}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "tempo", "namespace": "tempo"},
            "spec": {"template": {"spec": {"containers": [container], "volumes": [volume]}}}}


def test_a_directory_is_searched_for_manifests(write):
    write("README.md"), write(".git/a.yaml"), write("values.yaml", "replicas: 1\n")
    directory = write("deep/er/a.yaml")
    code, report = check_json(directory)
    assert code == 1
    assert {result["file"] for result in report["results"]} == {str(directory / "deep/er/a.yaml")}
    assert (report["summary"]["files"], report["summary"]["skippedFiles"]) == (1, 3)


def test_a_pattern_reaches_any_depth(write):
    write("a/tenants.yaml")
    directory = write("b/c/tenants.yaml")
    assert check_json(f"{directory}/**/tenants.yaml")[1]["summary"]["files"] == 2


def test_a_directory_without_manifests_is_an_error(write):
    done = run("check", write("README.md"))
    assert done.returncode == 2
    assert b"has no .yaml, .yml or .json file" in done.stderr


def test_a_broken_manifest_of_tempo_in_a_directory_is_an_error_and_hides_no_other(write):
    write("a.yaml")
    directory = write("b.yaml", "apiVersion: v1\nkind: [\n# app.kubernetes.io/name: tempo\n")
    done = run("check", "--format", "json", directory)
    assert done.returncode == 2
    assert b"b.yaml:4:1" in done.stderr
    assert len(json.loads(done.stdout)["results"]) == 2


def test_a_deployment_says_how_its_own_clusters_files_are_read(write):
    plain = overrides(TYPO.replace("rate_limit_byte", "rate_limit_bytes"))
    del plain["metadata"]["labels"]["app.kubernetes.io/version"]
    for cluster, version in (("prod", "2.9.1"), ("test", "3.0.3")):
        write(f"{cluster}/tempo.yaml", yaml.safe_dump(deployment(version)))
        directory = write(f"{cluster}/tenants.yaml", yaml.safe_dump(plain))
    _, report = check_json(directory)
    assert [(result["tempoVersion"], result["tempoVersionFrom"]) for result in report["results"]] == [
        ("2.9", "image"), ("3.0", "image")]


@pytest.mark.parametrize("beside", [
    {"s1.yaml": [service()], "s2.yaml": [service()]}, {"copy.yaml": [deployment("2.9.1")]},
    {"old/tempo.yaml": [deployment("3.0.3")]}, {}], ids=["a Service twice", "a copy", "an old one", "alone"])
def test_files_of_others_do_not_part_a_configmap_from_its_deployment(write, beside):
    plain = overrides(TYPO)
    del plain["metadata"]["labels"]["app.kubernetes.io/version"]
    write("tempo.yaml", yaml.safe_dump(deployment("2.9.1")))
    for file, objects in beside.items():
        write(file, yaml.safe_dump_all(objects))
    _, report = check_json(write("tenants.yaml", yaml.safe_dump(plain)))
    judged = [result for result in report["results"] if result["kind"] == "ConfigMap"]
    assert [(result["tempoVersion"], result["tempoVersionFrom"]) for result in judged] == [("2.9", "image")]


@pytest.mark.parametrize("text", [
    "- hosts: all\n  tasks:\n  - k8s:\n      definition: {apiVersion: v1, kind: Secret, metadata: {name: a}}\n",
    "releases:\n{{ range .Values.all }}\n- values: [{apiVersion: v1, kind: Secret}]\n{{ end }}\n"], ids=["a playbook", "a template"])
def test_what_only_looks_like_a_manifest_is_skipped(write, text):
    write("a.yaml")
    assert check_json(write("b.yaml", text))[1]["summary"]["skippedFiles"] == 1


@pytest.mark.parametrize("text", ["apiversion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {}\n",
                                  "apiVersion: v1\nmetadata: {name: a}\ndata: {}\n"], ids=["apiVersion", "kind"])
def test_a_misspelled_key_does_not_hide_a_manifest(write, text):
    write("a.yaml")
    done = run("check", write("b.yaml", text.replace("name: a", "labels: {app.kubernetes.io/name: tempo}")))
    assert done.returncode == 2
    assert b"must have an apiVersion and a kind" in done.stderr


def test_people_see_what_needs_them_and_the_counts(write):
    write("a.yaml", yaml.safe_dump(service()))
    directory = write("b.yaml", yaml.safe_dump(overrides(TYPO)))
    text = run("check", directory).stdout.decode()
    assert "Service tempo/" in text and "check --fix writes them" in text
    assert f"  {directory}/b.yaml:" in text
    assert text.endswith(": 1 error, 0 warnings\n")


def test_the_report_does_not_depend_on_the_number_of_threads(write):
    for number in range(40):
        directory = write(f"{number}.yaml", MANIFEST.replace("namespace: tempo", f"namespace: team-{number}"))
    reports = {run("check", "--format", "json", "--jobs", jobs, directory).stdout for jobs in (1, 2, 7)}
    assert len(reports) == 1 and b"team-39" in reports.pop()


def peak_kib(*arguments):
    """The most memory that `check` had. A child of this process would start out with the peak of pytest."""
    done = subprocess.run(["time", "--format", "%M", BINARY, "check", "--jobs", "2", *map(str, arguments)],
                          capture_output=True, env=clean_environment(), check=True)
    assert done.stdout
    return int(done.stderr.split()[-1])


@pytest.mark.parametrize("format", ["text", "json", "sarif", "markdown", "code-quality"])
def test_memory_does_not_grow_with_the_number_of_files(write, format):
    text = yaml.safe_dump_all([service(name=f"tempo-{number}") for number in range(40)])
    for number in range(240):
        directory = write(f"{number // 40}/{number}.yaml", text)
    few, many = (peak_kib("--format", format, path) for path in (directory / "0", directory))
    assert many < 1.25 * few or is_sanitized()


def test_a_terminal_shows_how_far_a_long_check_is(write):
    text = yaml.safe_dump_all([service(name=f"tempo-{number}") for number in range(10)])
    for number in range(100):
        directory = write(f"{number}.yaml", text)
    screen, terminal = pty.openpty()
    process = subprocess.Popen([BINARY, "check", "--jobs", "1", "--format", "json", directory], stdout=subprocess.PIPE,
                               stderr=terminal, env=clean_environment())
    os.close(terminal)
    # The report does not fit into the pipe, so a slow reader makes the check long on any machine.
    with process.stdout as report:
        report.read(1)
        time.sleep(0.6)
        report.read()
    shown = b""
    try:
        while part := os.read(screen, 4096):
            shown += part
    except OSError:  # the program has ended
        pass
    assert process.wait() == 0
    assert b" of 100 files" in shown and shown.endswith(b"\r\x1b[K")
