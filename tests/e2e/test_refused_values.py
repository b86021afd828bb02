"""`policy validate` names a value below `policy` exactly if Helm refuses it."""

import json
import subprocess

import pytest
from harness.chart_output import GIVEN, template
from harness.release import CHART
from harness.tools import binary

KEYS = list(json.loads((CHART / "values.schema.json").read_text())["properties"]["policy"]["properties"])


@pytest.mark.parametrize("key", [*KEYS, "lossmode", "extends", "kind"])
def test_helm_and_the_program_agree_on_each_empty_value(tmp_path, key):
    file = tmp_path / "values.yaml"
    for value in (None, False, "", [], {}):
        file.write_text(f"policy:\n  {key}: {json.dumps(value)}\n")
        helm = template(*GIVEN, "--values", file)
        ours = subprocess.run([binary(), "policy", "validate", file], text=True, capture_output=True, check=False)
        is_named = ours.returncode != 0 or "so Helm refuses" in ours.stdout
        assert is_named == (helm.returncode != 0), (value, helm.stderr, ours.stdout)
        assert not is_named or ("values.yaml:2:" in ours.stdout and key in helm.stderr)
