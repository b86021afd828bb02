"""`path` and `namespaces` narrow an entry of `suppressions`."""

import pytest
from policy_cases import TENANTS, verdict
from reviews import service


@pytest.mark.parametrize(
    ("keys", "errors"),
    [
        ("path: compaction.block_retention", ["rate_limit_bytes"]),
        ("path: ingestion", ["block_retention"]),
        ("namespaces: [observe]", []),
        ("namespaces: [other]", ["rate_limit_bytes", "block_retention"]),
    ],
)
def test_a_suppression_lifts_only_what_it_names(policy, keys, errors):
    limits = "[{path: ingestion.rate_limit_bytes, max: 1}, {path: compaction.block_retention, max: 1d}]"
    suppression = f"{{code: tenants/above-maximum, {keys}, reason: r}}"
    response = verdict(
        policy(f"extends: default\ntenants: [{{name: overrides, limits: {limits}}}]\nsuppressions: [{suppression}]\n"), TENANTS
    )
    causes = response.get("status", {}).get("details", {}).get("causes", [])
    assert [cause["field"].rpartition(".")[2] for cause in causes] == errors


@pytest.mark.parametrize(("namespace", "is_silent"), [("tempo", True), ("other", False)])
def test_namespaces_narrow_a_suppression_about_services(policy, namespace, is_silent):
    rule = "mode: warn\nservices: [{name: s, selector: {}, annotations: {team: red}}]\n"
    file = policy(rule + f"suppressions: [{{code: service/different-value, namespaces: [{namespace}], reason: r}}]\n")
    assert ("warnings" not in verdict(file, service(annotations={"team": "blue"}))) == is_silent
