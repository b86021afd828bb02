"""`check` exits with 2 if standard input, a pipe or all named manifests are empty."""

import json
import subprocess

import pytest
from reviews import TYPO, overrides, service
from support.program import BINARY, clean_environment, run

NOTHING = [b"", b"\n \n", b"---\n", b"---\n# Source: tempo/templates/a.yaml\n--- # b\n...\n", b"null\n", b"\xef\xbb\xbf\r\n",
           "---\r\n".encode("utf-16")]


@pytest.mark.parametrize("flags", [[], ["--overrides"], ["--config"], ["--values"], ["--fix"], ["--endpoints"], ["--upgrade", "3.0"]])
@pytest.mark.parametrize("text", NOTHING)
def test_empty_standard_input_exits_2(flags, text):
    done = run("check", *flags, "-", stdin=text)
    assert done.returncode == 2
    assert b"standard input is empty" in done.stderr


def test_empty_standard_input_is_not_excused_by_another_file(tmp_path):
    (tmp_path / "service.json").write_text(json.dumps(service()))
    assert run("check", "service.json", "-", cwd=tmp_path).returncode == 2


@pytest.mark.parametrize(("pipes", "code"), [
    ("--overrides <(false)", 2), ('<(echo "$2") <(false)', 2), ('<(echo "$2") <(echo "$2")', 0), ('<(echo "$2") <(echo "$3")', 1),
])
def test_the_output_of_a_command_is_read_once_and_must_not_be_empty(pipes, code):
    command = ["bash", "-c", f'"$1" check {pipes}', "bash", BINARY, json.dumps(service()), json.dumps(overrides(TYPO))]
    assert subprocess.run(command, env=clean_environment(), capture_output=True, check=False).returncode == code


@pytest.mark.parametrize("text", ["", "# nothing\n", "{apiVersion: v1, kind: List, items: []}"])
def test_named_manifests_need_one_object_between_them(tmp_path, text):
    (tmp_path / "empty.yaml").write_text(text)
    (tmp_path / "service.json").write_text(json.dumps(service()))
    assert run("check", "empty.yaml", cwd=tmp_path).returncode == 2
    done = run("check", "empty.yaml", "service.json", cwd=tmp_path)
    assert done.returncode == 0
    assert b"empty.yaml: has no Kubernetes object" in done.stderr
