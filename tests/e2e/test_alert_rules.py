"""One event raises its alert, also across a restart, and each alert has the namespace by which Alertmanager routes it."""

import pytest
from harness.alert_causes import ALERTS, CALLS, EVENTS, STATES, by_name
from harness.chart_output import GIVEN, NAME, rendered
from harness.histories import ANSWERED_CALLS, HISTORIES, IN_FLIGHT, History, all_histories, scraped
from harness.promtool import expect, scenario, verify

OF_OUR_PODS = {alert: rule for alert, rule in ALERTS.items() if alert != "Down" and "apiserver_" not in rule["expr"]}
ANOTHER_JOB_OF_OURS = {scraped("tempo_admission_build_info{}", "replica", "elsewhere"): "1x160"}
FIRING = 'ALERTS{alertstate="firing"}'


def causes(alerts, namespace):
    """Series with which each of the alerts fires in minute 98, after a restart."""
    counters = [name for alert in alerts if alert in EVENTS for name in EVENTS[alert][0]]
    states = {scraped(name, alert, namespace): f"{value}x50 stale _ {value}x50"
              for alert in alerts if alert not in EVENTS for name, value in STATES[alert].items()}
    return HISTORIES["an event after a restart"].series(counters, namespace, IN_FLIGHT) | states


def routed(alerts, *namespaces):
    return [expect(f'ALERTS{{alertstate="firing",alertname="TempoAdmission{alert}",namespace="{namespace}"}}', 98, 1)
            for alert in alerts for namespace in namespaces]


@pytest.mark.parametrize(("alert", "constant"), [*((alert, "") for alert in EVENTS),
                                                 ("FailedOpen", ANSWERED_CALLS), ("FailedClosed", ANSWERED_CALLS)])
def test_one_event_raises_the_alert_and_nothing_else_does(tmp_path, alert, constant):
    expected = []
    for name, history in HISTORIES.items():
        firing = FIRING.replace("{", f'{{name=~"{name}[.].+",' if "apiserver_" in ALERTS[alert]["expr"] else f'{{namespace="{name}",')
        if history.events:
            expected += [expect(firing, 79, None), expect(firing, 98, 1), expect(firing, 160, None)]
        else:
            expected.append(expect(f"count_over_time({firing}[3h])", 160, None))
    verify(tmp_path, [scenario(str(counters), all_histories(counters, constant), *expected) for counters in EVENTS[alert]],
           [ALERTS[alert]])


@pytest.mark.parametrize("alert", EVENTS)
def test_old_events_raise_no_alert_when_prometheus_begins_to_scrape_their_job(tmp_path, alert):
    series = History(0, [{90: 4}]).series(EVENTS[alert][0]) | ANOTHER_JOB_OF_OURS
    verify(tmp_path, [scenario("new job", series, expect(f"count_over_time({FIRING}[3h])", 160, None))], [ALERTS[alert]])


@pytest.mark.parametrize("alert", ["FailedOpen", "FailedClosed"])
def test_a_first_call_that_fails_raises_the_alert_although_no_other_metric_of_the_api_server_is_kept(tmp_path, alert):
    series = {scraped(EVENTS[alert][0][0], "api"): "_x90 1x20"} | ANOTHER_JOB_OF_OURS
    verify(tmp_path, [scenario("filtered", series, expect(FIRING, 98, 1))], [ALERTS[alert]])


@pytest.mark.parametrize("installer", ["kustomize", "helm"])
def test_every_alert_has_the_namespace_of_the_installation_although_no_series_has_it(tmp_path, installer):
    namespace, alerts = NAME, ALERTS
    if installer == "helm":
        namespace = "2024"
        alerts = by_name(rendered(*GIVEN, "--set", "prometheusRule.enabled=true", namespace=namespace)["PrometheusRule", NAME]["spec"])
    verify(tmp_path, [scenario(installer, causes(alerts, ""), *routed(alerts, namespace))], alerts.values())


def test_each_of_two_installations_gets_its_own_alerts(tmp_path):
    verify(tmp_path, [scenario("two", causes(OF_OUR_PODS, "east") | causes(OF_OUR_PODS, "west"), *routed(OF_OUR_PODS, "east", "west"))],
           OF_OUR_PODS.values())


def test_a_pod_that_is_scraped_with_and_without_its_namespace_raises_each_alert_once(tmp_path):
    verify(tmp_path, [scenario("twice", causes(OF_OUR_PODS, NAME) | causes(OF_OUR_PODS, ""), *routed(OF_OUR_PODS, NAME))],
           OF_OUR_PODS.values())


def test_no_label_has_a_template():
    """test_alert_restore.py shows what one would cost."""
    assert [alert for alert, rule in ALERTS.items() if "{{" in str(rule["labels"])] == []


def test_a_restart_and_one_slow_call_raise_no_alert(tmp_path):
    healthy = {"tempo_admission_build_info{}": "1x20 stale _ 1x40", "tempo_admission_scan_complete{}": "1x20 stale 0 1x40",
               CALLS % "1": "0x60", CALLS % "2.5": "0x20 1x40", CALLS % "+Inf": "0x20 1x40"}
    verify(tmp_path, [scenario("healthy", healthy, expect(f"count_over_time({FIRING}[1h])", 60, None))], ALERTS.values())
