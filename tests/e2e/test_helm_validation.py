"""The harness turns off Helm's own validation of objects to save time. This must not change what Helm answers."""

import json
import re
import subprocess

import pytest
from harness.tools import tool

MISTAKES = {"an unknown field": {"datta": {"a": "b"}}, "a wrong type": {"data": {"a": [1]}}}


@pytest.mark.parametrize("program", ["helm", "helm4"])
@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_mistake_gets_the_same_answer_as_with_helms_defaults(cluster, tmp_path, mistake, program):
    def answer(done):
        return done.returncode, re.sub(r"validation-\w+|\d+", "", done.stderr).split()  # The numbers are times and process IDs.

    def arguments():
        return "install", "mistake", tmp_path, "--namespace", cluster.create_namespace("validation")

    (tmp_path / "templates").mkdir()
    (tmp_path / "Chart.yaml").write_text("{apiVersion: v2, name: mistake, version: 1.0.0}")
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "mistake"}} | MISTAKES[mistake]
    (tmp_path / "templates/config-map.yaml").write_text(json.dumps(config_map))
    by_default = subprocess.run([tool(program), *arguments()], env=cluster.environment(), text=True, capture_output=True, check=False)
    assert next(iter(MISTAKES[mistake])) in by_default.stderr
    assert answer(cluster.helm(*arguments(), program=program, check=False)) == answer(by_default)
