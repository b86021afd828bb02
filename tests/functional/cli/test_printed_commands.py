"""A command that a message prints hands each name to its program as text, in every shell."""

import os
import re
import subprocess

import pytest
from guarded_cluster import GuardedCluster
from support.objects import config_map, in_namespace, mounting, named, tempo_version, with_labels, workload
from support.program import run

NAMES = ["$(touch mark)", "`touch mark`", "a;touch mark", "a' $(touch mark) '", "a\\' (touch mark) \\", "a>mark", "*", "=ls", "~", "{a,b}"]


@pytest.fixture(params=["sh", "bash", "zsh", "fish"])
def paste(request, tmp_path):
    """paste(command) returns the arguments that its programs get."""
    for program in ("kubectl", "tempo-admission", "git"):
        (tmp_path / program).write_text('#!/bin/sh\ncat\nprintf "%s\\n" "$@"\n')
        (tmp_path / program).chmod(0o755)

    def arguments_of(command):
        done = subprocess.run([request.param, "-c", command], cwd=tmp_path, input="", capture_output=True, text=True, check=True,
                              env={"PATH": f"{tmp_path}:{os.environ['PATH']}", "HOME": str(tmp_path)})
        assert not (tmp_path / "mark").exists()
        return done.stdout.splitlines()
    return arguments_of


@pytest.fixture(scope="module")
def cluster(certs, tmp_path_factory):
    with GuardedCluster(certs, tmp_path_factory.mktemp("cluster")) as guarded:
        guarded.store(config_map({"tempo.yaml": "servr: {}"}))
        yield guarded


def command_in(message):
    return re.search(r"(?:run|with): (.*?)(?: \[\w+/[\w-]+]|, and give .*)?$", message, re.MULTILINE)[1]


def test_a_volume_with_an_impossible_name_is_left_out(cluster, paste):
    for name in [*NAMES, "--kubeconfig=other"]:
        refusal = cluster.write(workload(named("querier"), mounting({"conf": "tempo", "more": name}))).refusal
        assert paste(command_in(refusal)) == "-n tempo get configmap tempo -o yaml check - WORKLOAD.yaml".split()


def test_a_namespace_stays_text(cluster, paste):
    for name in NAMES:
        cluster.stored.pop("querier", None)
        other_label = with_labels({"app.kubernetes.io/version": "2.8.0"})
        warnings = cluster.write(workload(named("querier"), in_namespace(name), tempo_version("2.10.8"), other_label)).warnings
        assert paste(command_in("\n".join(warnings))) == ["scan", "-n", name, "--tempo-version", "2.10.8"]


def test_the_name_of_a_file_or_a_branch_stays_text(tmp_path, paste):
    for name in NAMES:
        assert paste(command_in(run("check", ".", "--base", name, cwd=tmp_path).stderr.decode()))[-1] == name
        (tmp_path / name).write_text("kind: Service\n")
        assert paste(command_in(run("review", "--phase", "mutate", name, cwd=tmp_path).stderr.decode())) == ["check", name]
