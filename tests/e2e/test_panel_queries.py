"""Each panel of the dashboard shows one single event, counts it once across a restart, and is not green without data."""

import re

import pytest
from harness import dashboard
from harness.documented import sections
from harness.histories import ANSWERED_CALLS, FAILED_CLOSED, FAILED_OPEN, HISTORIES, WEBHOOK, History, all_histories, scraped
from harness.promtool import expect, scenario, verify

PANELS = {panel["title"]: panel for panel in dashboard.PANELS}
VARIABLES = dashboard.VARIABLES | {"$namespace": ".*", "$__range": "30m", "$__interval": "1m", "$__rate_interval": "4m"}


def counter(name, **labels):
    return [[f"tempo_admission_{name}_total{{" + ",".join(f'{key}="{value}"' for key, value in labels.items()) + "}"]]


WOULD_DENY = counter("would_deny", mode="warn", phase="validate")
WOULD_PATCH = counter("would_patch", mode="audit", phase="mutate")
# For each query of a panel, the alternative lists of series that one event raises.
COUNTS = {
    "Who was refused in the last week, or would have been": [counter("refused_writes", outcome=one) for one in ("would_deny", "denied")],
    "Refusals of the last week by code, with dry runs": [counter("refusals", outcome=one) for one in ("would_deny", "denied")],
    "Internal errors": [counter("internal_errors")],
    "Passed unchecked": [FAILED_OPEN],
    "Refused unchecked": [FAILED_CLOSED],
    "Rules in audit and warn": [counter("rule_decisions", mode="audit", phase="validate"), WOULD_DENY, WOULD_PATCH],
    "Would be refused, by rule": [WOULD_DENY],
    "Would be patched, by rule": [WOULD_PATCH],
    "Reviews by outcome": [counter("requests", phase="mutate", outcome="patched")],
    "Refused, by rule": [counter("rule_decisions", phase="validate", outcome="denied")],
    "Calls without an answer": [FAILED_OPEN, FAILED_CLOSED],
    "Refused requests": [counter("http_errors", status="408"), counter("malformed_requests"), counter("timeouts", phase="write")],
    "Reviewed without a verdict": [counter("requests", phase="mutate", outcome="unselected"),
                                   counter("tempo_verdicts", phase="mutate", accepts="unknown"),
                                   counter("suppressed_findings", phase="mutate")],
}
# The series that one review of one second raises.
TIMES = {
    "Time for one review": [f'tempo_admission_request_duration_seconds_bucket{{phase="mutate",le="{le}"}}' for le in ("1", "+Inf")],
    "Slowest call, by webhook": [f'apiserver_admission_webhook_admission_duration_seconds_bucket{{{WEBHOOK},le="{le}"}}'
                                 for le in ("1", "+Inf")],
    "Mean time by stage": ['tempo_admission_stage_duration_seconds_sum{phase="mutate",stage="decide"}',
                           'tempo_admission_request_duration_seconds_count{phase="mutate"}'],
}
# A series, and the value for which the panel shows 1 in minute 10.
GAUGES = {
    "Certificate expires in": ("tempo_admission_certificate_chain_not_after_timestamp_seconds{}", 601),
    "Policies in use": ('tempo_admission_config_info{what="policy",hash="a"}', 1),
    "Failed reloads": ('tempo_admission_last_reload_successful{what="policy"}', 0),
    "Latest scan is complete": ("tempo_admission_scan_complete{}", 1),
    "Findings in stored objects": ('tempo_admission_scan_findings{severity="error"}', 1),
    "Connections": ("tempo_admission_connections_open{}", 1),
    "Request bodies in flight": ("tempo_admission_in_flight_bytes{}", 1),
}


def queries(title):
    return [dashboard.expression(target, VARIABLES) for target in PANELS[title]["targets"]]


def counting(query, counters, constant=""):
    """A week is shortened to half an hour, so that the histories begin before it."""
    expected = []
    for name, history in HISTORIES.items():
        own = re.sub(r"((?:tempo_admission|apiserver)_\w+)(?:{([^}]*)})?", rf'\1{{job="{name}",\2}}', query.replace("7d", "30m"))
        total = f"sum({own}) or vector(0)"
        expected += [expect(total, 105, history.events), expect(total, 130, 0)]
    return scenario(str(counters), all_histories(counters, constant), *expected)


def test_every_panel_is_tested():
    assert sorted([*COUNTS, *TIMES, *GAUGES]) == sorted(PANELS)


@pytest.mark.parametrize(("title", "constant"), [*((title, "") for title in COUNTS),
                                                 *((title, ANSWERED_CALLS) for title in COUNTS if "apiserver_" in queries(title)[0])])
def test_a_panel_counts_each_event_once(tmp_path, title, constant):
    total = "sum_over_time(({})[30m:1m])" if PANELS[title]["type"] == "timeseries" else "{}"
    verify(tmp_path, [counting(total.format(query), counters, constant)
                      for query, alternatives in zip(queries(title), COUNTS[title], strict=True) for counters in alternatives])


@pytest.mark.parametrize("outcome", ["would_deny", "denied"])
def test_the_query_of_the_manual_counts_each_event_once_and_at_once(tmp_path, outcome):
    """Like the dashboard, the query subtracts each step's value from the next, and counts a new or reset series in full.

    tempo_admission_build_info keeps a failed scrape from counting as a restart. `up` would do that too, but Prometheus would then read a
    week of samples for all of its targets. The negative offset includes the latest scrape. The query loads about 20,000 samples for each
    series that exists for the whole week.
    """
    query = re.search(r"(?s)```promql\n(.*?)```", sections("metrics.md")["Counting rare events"])[1]
    counters, = counter("refused_writes", tenant="shop", outcome=outcome)
    verify(tmp_path, [counting(query, counters), scenario("at once", HISTORIES["the first event"].series(counters), expect(query, 91, 1))])


def test_an_upgrade_that_renames_a_counter_loses_no_event(tmp_path):
    before = History(1, [{0: 0, 85: 1, 88: "down", 89: 0}]).series(FAILED_OPEN[0])
    after = History(1, [{0: 0, 88: "down", 89: 0, 95: 1}]).series(FAILED_OPEN[-1])
    verify(tmp_path, [scenario("upgrade", before | after, expect(queries("Passed unchecked")[0], 105, 2))])


@pytest.mark.parametrize("title", TIMES)
def test_a_panel_shows_the_time_of_one_review(tmp_path, title):
    verify(tmp_path, [scenario(name, HISTORIES[name].series(TIMES[title]), *(expect(f"ceil({query})", 91, 1) for query in queries(title)))
                      for name in ("the first event", "an event before a restart", "an event after a restart")])


@pytest.mark.parametrize("title", GAUGES)
def test_a_gauge_is_unknown_during_a_restart_and_counts_once_after_it(tmp_path, title):
    (name, value), (query,) = GAUGES[title], queries(title)
    series = {scraped(name, "old"): f"{value}x7 stale", scraped(name, "new"): f"_x9 {value}x5"}
    verify(tmp_path, [scenario(title, series, expect(query, 8, None), expect(query, 10, 1))])


def test_nothing_is_green_or_zero_without_data(tmp_path):
    verify(tmp_path, [scenario("no data", {}, *(expect(query, 5, None) for title in PANELS for query in queries(title)))])
    for title, panel in PANELS.items():
        defaults = panel["fieldConfig"]["defaults"]
        assert defaults.get("noValue") != "0", title
        # Grafana gives "No data" the colour of the first step.
        assert panel["type"] != "stat" or defaults["thresholds"]["steps"][0]["color"] != "green", title


@pytest.mark.parametrize(("title", "rejected"), [("Passed unchecked", "false"), ("Refused unchecked", "true")])
def test_a_missing_counter_of_failures_means_zero_only_if_no_call_has_failed(tmp_path, title, rejected):
    calls = "apiserver_admission_webhook_request_total{" + WEBHOOK + ',code="%s",rejected="%s"}'
    answered = {calls % (200, "false"): "3x9", calls % (422, "true"): "1x9"}
    query, = queries(title)
    verify(tmp_path, [scenario("answered", answered, expect(query, 5, 0)),
                      scenario("the counter is dropped", answered | {calls % (503, rejected): "1x9"}, expect(query, 5, None))])
