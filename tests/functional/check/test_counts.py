"""A count of findings is true, or says that it is a minimum."""

import json

import pytest
import yaml
from reviews import review
from support.program import check_json, run
from support.writes import Policy, rate, tenants

CAP = {"path": "ingestion.rate_limit_bytes", "max": "6MB"}
BAD = rate(7, compaction={"block_retention": "500h"})


def rule(**keys):
    return {"tenants": [{"name": "overrides", **keys}]}


DEMANDS = {"a cap": rule(limits=[CAP]), "a cap on trial": rule(limits=[CAP | {"mode": "audit"}]),
           "a retention": {"retention": [{"max": "15d"}]}, "a name": rule(tenantIds={"deny": ["depot-*"]})}


def depots(count, entry=BAD, **more):
    return tenants({f"depot-{n}": entry for n in range(count)} | more)


def summary_of(policy, manifest):
    return check_json("--policy", policy.file, "-", stdin=yaml.safe_dump(manifest))[1]["summary"]


@pytest.mark.parametrize("count", [100, 101, 730])
@pytest.mark.parametrize("demand", DEMANDS)
def test_check_counts_every_violation(tmp_path, demand, count):
    summary = summary_of(Policy(tmp_path, DEMANDS[demand]), depots(count))
    assert summary["errors"] == count and "atLeast" not in summary


def test_two_rules_count_their_own_violations(tmp_path):
    second = {"name": "second", "selector": {}, "key": "overrides.yaml", "format": "overrides", "tenantIds": {"deny": ["depot-*"]}}
    assert summary_of(Policy(tmp_path, {"tenants": [*DEMANDS["a cap"]["tenants"], second]}), depots(140))["errors"] == 280


@pytest.mark.parametrize(("demand", "count"), [("a cap", "at least 100 errors"), ("a retention", "170 errors")])
def test_a_denial_claims_no_more_than_was_searched(tmp_path, demand, count):
    done = run("review", "--phase", "validate", "--policy", Policy(tmp_path, DEMANDS[demand]).file, stdin=review(depots(170)))
    assert json.loads(done.stdout)["response"]["status"]["message"].startswith(count)


def test_errors_that_only_one_reading_has_leave_a_minimum(tmp_path):
    policy = Policy(tmp_path, rule(limits=[{"path": "metrics_generator.trace_id_label_name", "allowed": ["${NAME}"]}]))
    manifest = depots(130, rate(2, metrics_generator={"trace_id_label_name": "${NAME}"}))
    summary = summary_of(policy, manifest)
    assert (summary["errors"], summary["atLeast"]) == (0, True)
    for form in ("text", "html"):
        done = run("check", "--policy", policy.file, "--format", form, "-", stdin=json.dumps(manifest))
        assert b"at least 0 errors" in done.stdout.lower()


@pytest.mark.parametrize(("rules", "after", "errors"), [
    (DEMANDS["a cap"], depots(180, zoo=BAD), 1), (DEMANDS["a cap"], depots(180, zoo=BAD | rate(2)), 0),
    (DEMANDS["a cap"], depots(180, **{"depot-1": BAD | rate(2)}), 0),
    (rule(changes={"maxChange": [{"path": CAP["path"], "percent": 10}]}), depots(180, BAD | rate(14)), 180)], ids=range(4))
def test_a_pull_request_counts_what_it_adds_to_a_long_list(tmp_path, rules, after, errors):
    for name, manifest in (("base", depots(180)), ("change", after)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "tempo.yaml").write_text(yaml.safe_dump(manifest))
    _, report = check_json("--policy", Policy(tmp_path, rules).file, tmp_path / "change", "--base", tmp_path / "base")
    assert report["summary"]["errors"] == errors
