"""A file beyond the limits ends the run only if it is Tempo's, is named, or is referred to."""

import json

import pytest
from repositories import CONFIG, Report, config_map, helmfile, run, text

FILLER = [[0] * 1000] * 1001
INVENTORY = json.dumps({"kind": "inventory", "image": "grafana/tempo:3.1.2", "layers": FILLER})


def test_another_tools_file_is_listed(tmp_path):
    report = Report(tmp_path, {"inventory.json": INVENTORY, "tempo.yaml": CONFIG})
    assert report.failures == []
    assert [(gap["file"], gap["reason"]) for gap in report.gaps] == [("inventory.json", "is too large to be read")]
    assert [run(tmp_path, {}, path).returncode for path in (".", "inventory.json")] == [0, 2]


@pytest.mark.parametrize("files", [
    {"all.yaml": text(config_map({"tempo.yaml": CONFIG})) + f"filler: {FILLER}\n"},
    {"inventory.json": INVENTORY, "helmfile.yaml": helmfile(values=["inventory.json"])}], ids=["manifests", "values"])
def test_a_file_that_tempo_needs_ends_the_run(tmp_path, files):
    done = run(tmp_path, files, ".")
    assert done.returncode == 2 and next(iter(files)) in done.stderr
