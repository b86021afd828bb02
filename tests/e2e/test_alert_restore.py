"""An alert goes on firing when Prometheus restarts. Debian 13's version restores none that has a template in a label."""

import json
import time

from harness import debian_13
from harness.alert_causes import ALERTS, STATES
from harness.histories import scraped
from harness.processes import wait_until
from harness.prometheus_server import PrometheusServer, backfill

GRACE_PERIOD_MINUTES = 10  # Prometheus restores no alert that waits less.
RESTORABLE = {alert: rule for alert, rule in ALERTS.items() if int(rule.get("for", "0m").removesuffix("m")) >= GRACE_PERIOD_MINUTES}
TEMPLATED = RESTORABLE["RulesNotSent"] | {"alert": "Templated", "labels": {"team": "{{ $labels.namespace }}"}}


def samples(value, times):
    """The value is in promtool's notation, where "0+1" rises by 1."""
    first, _, step = value.partition("+")
    return {at: int(first) + int(step or 0) * number for number, at in enumerate(times)}


def alerts_after_start(folder, stored):
    backfill(folder, stored)
    (folder / "rules.json").write_text(json.dumps({"groups": [{"name": "rules", "rules": [*RESTORABLE.values(), TEMPLATED]}]}))
    config = {"global": {"evaluation_interval": "200ms"}, "rule_files": ["rules.json"]}
    with PrometheusServer(folder, config, [*debian_13.loader(), debian_13.ROOT / "usr/bin/prometheus"]) as prometheus:
        # Prometheus writes ALERTS only after it has restored what it can.
        wait_until(lambda: prometheus.query('ALERTS{alertname="Templated"}'), "the last rule to be evaluated", timeout=120)
        return [alert for rule in prometheus.alerts().values() for alert in rule["alerts"]]


def state_series(alert):
    return "ALERTS_FOR_STATE{" + ",".join(f'{name}="{value}"' for name, value in alert["labels"].items()) + "}"


def test_an_alert_that_has_fired_for_an_hour_fires_at_once_after_a_restart(tmp_path):
    debian_13.libraries()  # The samples must not age during a download.
    now = int(time.time())
    times = range(now - 125, now, 60)
    causes = {scraped(selector, alert, namespace): samples(value, times)
              for alert in RESTORABLE for selector, value in STATES[alert].items() for namespace in ("guard", "")}
    pending = alerts_after_start(tmp_path / "first", causes)
    assert {alert["state"] for alert in pending} == {"pending"}

    active_for_an_hour = {state_series(alert): dict.fromkeys(times, now - 3600) for alert in pending}
    restored = alerts_after_start(tmp_path / "second", causes | active_for_an_hour)
    assert {(alert["labels"]["alertname"], alert["state"]) for alert in restored} == {
        ("Templated", "pending"), *((rule["alert"], "firing") for rule in RESTORABLE.values())}
