"""One update passes through every stage of a review: a new violation, an old one, and a loss of traces."""

import json

from reviews import overrides, review
from support.program import run

POLICY = """\
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
tenants:
- name: overrides
  limits:
  - {path: ingestion.rate_limit_bytes, max: 50MB}
"""
DIFF = """\
 overrides:
   shop:
-    ingestion: {rate_limit_bytes: 20000000, burst_size_bytes: 90000000}
-    compaction: {block_retention: 720h}
+    ingestion: {rate_limit_bytes: 60000000, burst_size_bytes: 90000000}
+    compaction: {block_retention: 168h}
   billing:
     ingestion: {rate_limit_bytes: 80000000, burst_size_bytes: 90000000}
"""


def test_the_update_gets_two_errors_and_a_warning(tmp_path):
    stored, written = (overrides("".join(line[1:] for line in DIFF.splitlines(True) if line[0] != omitted)) for omitted in "+-")
    (tmp_path / "policy.yaml").write_text(POLICY)
    done = run("check", "--policy", tmp_path / "policy.yaml", "--format=json", "-", stdin=review(written, "UPDATE", stored))
    [result] = json.loads(done.stdout)["results"]
    assert (result["allowed"], result["tempoRuns"]) == (False, True)
    assert [(finding["code"], finding["severity"], finding["path"].partition(".")[0]) for finding in result["findings"]] == [
        ("tenants/above-maximum", "error", "shop"), ("tenants/above-maximum", "warning", "billing"), ("change/loses-traces", "error", "")]
