"""The update that docs/design.md follows step by step gets the findings that the page describes."""

import json
import re

from reviews import overrides, review
from support.program import ROOT, run

SECTION = (ROOT / "docs/design.md").read_text().partition("\n### One ConfigMap, step by step\n")[2].partition("\n### ")[0]


def test_the_update_gets_two_errors_and_a_warning(tmp_path):
    policy, diff = re.findall(r"(?s)```\w+\n(.*?)```", SECTION)
    stored, written = (overrides("".join(line[1:] for line in diff.splitlines(True) if line[0] != omitted)) for omitted in "+-")
    (tmp_path / "policy.yaml").write_text(policy)
    done = run("check", "--policy", tmp_path / "policy.yaml", "--format=json", "-", stdin=review(written, "UPDATE", stored))
    [result] = json.loads(done.stdout)["results"]
    assert (result["allowed"], result["tempoRuns"]) == (False, True)
    assert [(finding["code"], finding["severity"], finding["path"].partition(".")[0]) for finding in result["findings"]] == [
        ("tenants/above-maximum", "error", "shop"), ("tenants/above-maximum", "warning", "billing"), ("change/loses-traces", "error", "")]
    assert all(f"`{finding['code']}`" in SECTION for finding in result["findings"])
