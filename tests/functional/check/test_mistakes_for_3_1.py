"""For the releases of 3.1, an unknown field is an error if a mistake explains it."""

import pytest
from support.program import check_json

LIMITS = "ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 2000000}"


def tenant(more):
    return "--overrides", f"overrides:\n  pier:\n    {LIMITS}\n    {more}\n"


MISTAKES = [tenant("compactor: {block_retention: 48h}"), tenant("retention_period: 48h"), tenant("max_global_series_per_user: 9"),
            tenant("metrics_generator: {max_series: 9}"), tenant("metrics_generator: {registry: {}}"),
            ("--config", "server: {listen_port: 3200}"), ("--config", "querier: {http_listen_port: 1}"),
            ("--config", "overrides: {defaults: {ingestion: {burst_size: 9}}}")]
# The last one is real, and came after the record of 3.1.
UNEXPLAINED = [tenant("quarantine: true"), ("--config", "server: {quic: true}"),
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
    others = "".join(f"  team-{number}: {{{LIMITS}, quarantine: true}}\n" for number in range(150))
    code, _ = check_json("--overrides", "-", "--tempo-version=3.1.1", stdin=MISTAKES[1][1].replace("  pier", others + "  pier"))
    assert code == 1
