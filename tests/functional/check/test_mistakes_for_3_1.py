"""For the releases of 3.1, an unknown field is an error if a mistake explains it."""

import itertools
import json

import pytest
from support.objects import with_labels
from support.program import check_json
from support.writes import Policy, rate, tenants

LIMITS = "ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 2000000}"


def tenant(more):
    return "--overrides", f"overrides:\n  pier:\n    {LIMITS}\n    {more}\n"


MISTAKES = [tenant("compactor: {block_retention: 48h}"), tenant("retention_period: 48h"), tenant("max_global_series_per_user: 9"),
            tenant("metrics_generator: {max_series: 9}"), tenant("metrics_generator: {registry: {}}"),
            ("--config", "server: {listen_port: 3200}"), ("--config", "querier: {http_listen_port: 1}"),
            ("--config", "overrides: {defaults: {ingestion: {burst_size: 9}}}")]
# The last one is real, and came after the record of 3.1.
UNEXPLAINED = [tenant("read: {quarantine: true}"), ("--config", "server: {quic: true}"),
               ("--config", "live_store_client: {grpc_client_config: {keepalive_time: 20s, keepalive_timeout: 10s}}")]


def newer_fields(file, version, *flags):
    _, report = check_json(file[0], "-", "--tempo-version", version, *flags, stdin=file[1])
    return [finding for result in report["results"] for finding in result["findings"] if finding["code"].endswith("/newer-field")]


@pytest.mark.parametrize("file", MISTAKES)
@pytest.mark.parametrize(("version", "severity"), [("3.1.0", "error"), ("3.1.1", "error"), ("3.1.2", "warning"), ("3.2.0", "warning")])
def test_a_mistake_is_an_error_only_for_the_known_releases(file, version, severity):
    finding, = newer_fields(file, version)
    assert finding["severity"] == severity and "may be new" not in finding["message"]
    assert ("suppress" in (finding["hint"] or "")) == (severity == "error")


@pytest.mark.parametrize("file", UNEXPLAINED)
def test_any_other_field_may_be_new(file):
    assert {(finding["severity"], "may be new" in finding["message"]) for finding in newer_fields(file, "3.1.1")} == {("warning", True)}


@pytest.mark.parametrize(("file", "code", "path"), [(MISTAKES[0], "overrides", "compactor"), (MISTAKES[5], "config", "server.listen_port")])
def test_both_ways_that_the_refusal_names_let_the_field_pass(policy, file, code, path):
    def severities(rules):
        return [finding["severity"] for finding in newer_fields(file, "3.1.1", "--policy", policy(f"extends: recommended\n{rules}\n"))]

    assert severities(f"suppressions: [{{code: {code}/newer-field, path: {path}, reason: it is new}}]") == []
    assert severities(f"suppressions: [{{code: {code}/newer-field, path: {path}_other, reason: it is new}}]") == ["error"]
    assert severities(f"severity: {{{code}/newer-field: warning}}") == ["warning"]


def test_many_unexplained_fields_do_not_hide_a_mistake():
    others = "".join(f"  team-{number}: {{{LIMITS}, read: {{quarantine: true}}}}\n" for number in range(150))
    code, _ = check_json("--overrides", "-", "--tempo-version=3.1.1", stdin=MISTAKES[1][1].replace("  pier", others + "  pier"))
    assert code == 1


def stored_as(version, pier, dock):
    return tenants({"pier": pier, "dock": dock}, with_labels({"app.kubernetes.io/version": version}))


@pytest.mark.parametrize(("version", "refusals"), [("3.1.1", {"overrides/newer-field"}), ("3.1.2", set())])
def test_an_invented_section_is_refused_but_holds_back_no_other_tenant(tmp_path, version, refusals):
    policy, pier = Policy(tmp_path, {}), rate(5, quarantine=True)
    assert policy.refusals(stored_as(version, pier, 20)) == refusals
    assert not policy.refusals(stored_as(version, pier, 2), stored_as(version, pier, 20))
    suppression = {"code": "overrides/newer-field", "path": "quarantine", "reason": "it is new"}
    assert not Policy(tmp_path, {"suppressions": [suppression]}).refusals(stored_as(version, pier, 20))


@pytest.mark.parametrize(("chart", "key", "exit_code"), [
    ("tempo-distributed@3.30.1", "", 1), ("tempo@3.2.2", "tempo", 1), ("tempo-distributed@3.31.0", "", 0)])
def test_a_mistake_in_values_fails_up_to_the_last_known_chart(chart, key, exit_code):
    values = {"per_tenant_overrides": {"pier": rate(5, retention_period="48h")}}
    assert check_json("--values", "-", "--chart", chart, stdin=json.dumps({key: values} if key else values))[0] == exit_code


def test_every_edit_repair_and_rollback_gets_the_verdict_of_3_0(tmp_path):
    policy = Policy(tmp_path, {"tenants": [{"name": "overrides", "limits": [{"path": "ingestion.rate_limit_bytes", "max": "30MB"}]}]})
    piers = [rate(megabytes, **more) for megabytes in (40, 50) for more in ({}, {"retention_period": "48h"})]
    piers += [rate(5, **{section: {"block_retention": "48h"}}) for section in ("compactor", "compaction")]
    piers += [{"limits": {}, "retention_period": "48h"}, {}]
    for before, after, dock in itertools.product(piers, piers, (20, 2)):
        verdicts = {policy.result(stored_as(version, after, dock), stored_as(version, before, 20))["allowed"]
                    for version in ("3.0.3", "3.1.1")}
        assert len(verdicts) == 1, (before, after, dock)


@pytest.mark.parametrize(("rules", "passes"), [
    ("", False), ("severity: {overrides/newer-field: warning}", True),
    ("suppressions: [{code: overrides/newer-field, path: retention_period, reason: it is new}]", True)])
def test_a_stored_mistake_blocks_other_tenants_while_it_is_an_error(tmp_path, rules, passes):
    written, stored = (stored_as("3.1.1", rate(5, retention_period="48h"), dock) for dock in (2, 20))
    assert Policy(tmp_path, rules).result(written, stored)["allowed"] == passes
