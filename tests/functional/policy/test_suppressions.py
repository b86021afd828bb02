"""Findings that the policy turns off: with a reason, perhaps until a day, and never silently."""

import json

import pytest
from program import check_json, run, wait_until
from reviews import overrides, review

RULE = """mode: enforce
severity: {overrides/foreign-org-id: error}
tenants:
- {name: r, selector: {}, key: overrides.yaml, format: overrides}
"""
SUPPRESSION = """suppressions:
- {code: overrides/foreign-org-id, tenants: ["team-*"], reason: one Mimir for all, until: 2027-03-31}
"""
TENANT = """overrides:
  team-a:
    ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}
    metrics_generator: {remote_write_headers: {X-Scope-OrgID: all}}
"""
LAST_SECOND, NEXT_DAY = "2027-03-31T23:59:59Z", "2027-04-01T00:00:00Z"


@pytest.fixture
def overrides_file(tmp_path):
    file = tmp_path / "overrides.yaml"
    file.write_text(TENANT)
    return file


def test_it_holds_until_the_end_of_its_last_day(policy, overrides_file):
    file = policy(RULE + SUPPRESSION)
    code, report = check_json("--overrides", overrides_file, "--policy", file, "--now", LAST_SECOND)
    assert (code, report["summary"]["errors"], report["summary"]["suppressed"]) == (0, 0, 1)
    code, report = check_json("--overrides", overrides_file, "--policy", file, "--now", NEXT_DAY)
    assert (code, report["summary"]["errors"], report["summary"]["suppressed"]) == (1, 1, 0)


def test_sarif_keeps_it_and_its_reason_out_of_the_results_that_become_alerts(policy, overrides_file):
    file = policy(RULE + SUPPRESSION)
    done = run("check", "--format", "sarif", "--overrides", overrides_file, "--policy", file, "--now", LAST_SECOND)
    [sarif] = json.loads(done.stdout)["runs"]
    assert sarif["results"] == []
    [result] = sarif["properties"]["suppressedResults"]
    assert result["ruleId"] == "overrides/foreign-org-id"
    assert result["suppressions"] == [{"kind": "external", "justification": "one Mimir for all"}]


def test_validate_warns_of_one_that_has_expired(policy):
    done = run("policy", "validate", policy(RULE + SUPPRESSION.replace("2027", "2020")))
    assert done.returncode == 0
    assert b"suppression of overrides/foreign-org-id expired after 2020-03-31" in done.stdout + done.stderr


def test_the_server_counts_them_and_logs_what_has_expired(serve, policy):
    more = "- {code: overrides/no-rate-limit, reason: was for the migration, until: 2020-01-01}\n"
    server = serve("--policy", policy(RULE + SUPPRESSION.replace("2027", "2999") + more))
    assert server.post("validate", review(overrides(TENANT))).review["allowed"]
    assert server.metric("tempo_admission_suppressed_findings_total", phase="validate") == 1
    assert server.metric("tempo_admission_suppressions_expired") == 1
    [line] = wait_until(lambda: server.lines("suppression has expired"), "the expired one is told")
    assert "overrides/no-rate-limit" in json.dumps(line)
