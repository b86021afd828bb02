"""A chart without a version is the last release, if its repository gets no more."""

import json

import pytest
from support.program import run

FILES = {
    "deploy.sh": "helm repo add charts ADDRESS --force-update\nhelm install spans charts/tempo -f small.yaml\n",
    "direct.sh": "helm install spans tempo --repo ADDRESS -f small.yaml\n",
    "helmfile.yaml": json.dumps({"repositories": [{"name": "charts", "url": "ADDRESS"}],
                                 "releases": [{"name": "spans", "chart": "charts/tempo", "values": ["small.yaml"]}]}),
}


@pytest.mark.parametrize("name", FILES)
@pytest.mark.parametrize(("owner", "is_closed"), [("grafana", True), ("grafana-community", False)])
def test_it_is_checked_as_that_release_and_a_note_says_so(tmp_path, name, owner, is_closed):
    (tmp_path / name).write_text(FILES[name].replace("ADDRESS", f"https://{owner}.github.io/helm-charts"))
    (tmp_path / "small.yaml").write_text("tempo: {resources: {limits: {memory: 700Mi}}}\n")
    done = run("check", tmp_path)
    assert (b"manifest/memory-ballast" in done.stdout) == is_closed
    assert (b"tempo-1.24.4" in done.stderr) == is_closed
