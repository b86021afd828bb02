"""One event raises its alert, also across a restart, and each alert has the namespace by which Alertmanager routes it."""

import pytest
import yaml
from harness.chart_output import GIVEN, NAME, rendered
from harness.histories import FAILED_CLOSED, FAILED_OPEN, HISTORIES, WEBHOOK, all_histories, scraped
from harness.monitoring import RULES
from harness.promtool import expect, scenario, verify


def by_name(spec):
    return {rule["alert"].removeprefix("TempoAdmission"): rule for group in spec["groups"] for rule in group["rules"]}


ALERTS = by_name(yaml.safe_load(RULES.read_text()))
# Each alternative is a list of the series that one event raises.
EVENTS = {
    "FailedOpen": FAILED_OPEN,
    "FailedClosed": FAILED_CLOSED,
    "Overloaded": [['tempo_admission_http_errors_total{status="413"}']],
    "InternalErrors": [["tempo_admission_internal_errors_total{}"]],
    "TracesLost": [['tempo_admission_losses_total{code="change/loses-traces",allowed="true"}']],
    "ReadsFail": [['tempo_admission_configmap_reads_total{result="late"}']],
    "WritesFail": [['tempo_admission_api_writes_total{kind="report",result="throttled"}']],
}
CALLS = "apiserver_admission_webhook_admission_duration_seconds_bucket{" + WEBHOOK + ',le="%s"}'
STATES = {
    "CertificateExpiresSoon": {"tempo_admission_certificate_chain_not_after_timestamp_seconds{}": "90000"},
    "CertificateExpired": {"tempo_admission_certificate_chain_not_after_timestamp_seconds{}": "1"},
    "Down": {},
    "ReloadFailed": {'tempo_admission_last_reload_successful{what="certificate"}': "0"},
    "ReplicasDiffer": {f'tempo_admission_config_info{{what="policy",hash="{digest}"}}': "1" for digest in "ab"},
    "SuppressionsExpired": {"tempo_admission_suppressions_expired{}": "1"},
    "RulesNotSent": {"tempo_admission_rules_beyond_webhooks{}": "1"},
    "NotRegistered": {'tempo_admission_scan_webhook_registered{configuration="mutating"}': "0"},
    "Slow": {CALLS % "1": "0", CALLS % "2.5": "0+1", CALLS % "+Inf": "0+1"},
    "StoredErrors": {'tempo_admission_scan_finding_codes{object="a",severity="error",code="tenants/unlimited"}': "1"},
    "TokenExpiry": {'tempo_admission_scan_finding_codes{object="a",code="declared/expired"}': "1"},
    "ScanIncomplete": {"tempo_admission_scan_complete{}": "0"},
}
FIRING = 'ALERTS{alertstate="firing"}'


def causes(alerts, namespace):
    """Series with which each of the alerts fires in minute 98, after a restart."""
    counters = [name for alert in alerts if alert in EVENTS for name in EVENTS[alert][0]]
    states = {scraped(name, alert, namespace): f"{value}x50 stale _ {value}x50"
              for alert in alerts if alert not in EVENTS for name, value in STATES[alert].items()}
    return HISTORIES["an event after a restart"].series(counters, namespace) | states


def routed(alerts, *namespaces):
    return [expect(f'ALERTS{{alertstate="firing",alertname="TempoAdmission{alert}",namespace="{namespace}"}}', 98, 1)
            for alert in alerts for namespace in namespaces]


@pytest.mark.parametrize("alert", EVENTS)
def test_one_event_raises_the_alert_and_nothing_else_does(tmp_path, alert):
    expected = []
    for name, history in HISTORIES.items():
        firing = FIRING.replace("{", f'{{name=~"{name}[.].+",' if "apiserver_" in ALERTS[alert]["expr"] else f'{{namespace="{name}",')
        if history.events:
            expected += [expect(firing, 79, None), expect(firing, 98, 1), expect(firing, 160, None)]
        else:
            expected.append(expect(f"count_over_time({firing}[3h])", 160, None))
    verify(tmp_path, [scenario(str(counters), all_histories(counters), *expected) for counters in EVENTS[alert]], [ALERTS[alert]])


@pytest.mark.parametrize("installer", ["kustomize", "helm"])
def test_every_alert_has_the_namespace_of_the_installation_although_no_series_has_it(tmp_path, installer):
    namespace, alerts = NAME, ALERTS
    if installer == "helm":
        namespace = "2024"
        alerts = by_name(rendered(*GIVEN, "--set", "prometheusRule.enabled=true", namespace=namespace)["PrometheusRule", NAME]["spec"])
    verify(tmp_path, [scenario(installer, causes(alerts, ""), *routed(alerts, namespace))], alerts.values())


def test_each_of_two_installations_gets_its_own_alerts(tmp_path):
    own = {alert: rule for alert, rule in ALERTS.items() if alert != "Down" and "apiserver_" not in rule["expr"]}
    verify(tmp_path, [scenario("two", causes(own, "east") | causes(own, "west"), *routed(own, "east", "west"))], own.values())


def test_a_restart_and_one_slow_call_raise_no_alert(tmp_path):
    healthy = {"tempo_admission_build_info{}": "1x20 stale _ 1x40", "tempo_admission_scan_complete{}": "1x20 stale 0 1x40",
               CALLS % "1": "0x60", CALLS % "2.5": "0x20 1x40", CALLS % "+Inf": "0x20 1x40"}
    verify(tmp_path, [scenario("healthy", healthy, expect(f"count_over_time({FIRING}[1h])", 60, None))], ALERTS.values())
