"""Every panel and every alert asks a real Prometheus that has scraped the program under traffic of every kind.

What the panels show is left in build/e2e/dashboard.json, of which scripts/dashboard_picture.py makes docs/dashboard.svg.
"""

import json
import re
import time

import pytest

from harness import dashboard
from harness.monitoring import Monitoring
from harness.objects import BAD_OVERRIDES, service, tenants
from harness.processes import wait_until
from harness.provisioning import declaration
from harness.scanner import Scanner, access_flags
from harness.tools import REPOSITORY
from harness.traffic import Traffic, policy

RESULTS = REPOSITORY / "build" / "e2e" / "dashboard.json"
# Nothing but a bug in the program would make this one rise.
ZERO = {"Internal errors"}
SHORT_TIMEOUTS = ["--handshake-timeout=2s", "--header-timeout=2s", "--body-timeout=2s"]
STORY = "in audit, in enforce, without a replica, with malformed requests, and with a policy that does not load"
SELECTOR = re.compile(r"(?:tempo_admission|apiserver)_\w+(?:{[^}]*})?")


@pytest.fixture(scope="module")
def observed(cluster, install, folder):
    """Prometheus, what every panel shows, and how many bad files were written in audit."""
    scanner = scanner_of_broken_objects(cluster, folder)  # before the webhook, which would count them
    installation = install("enforce", policy=policy("audit"), extra_arguments=SHORT_TIMEOUTS)
    traffic = Traffic(cluster, installation)
    with scanner, Monitoring(cluster, installation, scanner, folder / "monitoring") as prometheus:
        start = int(time.time())
        traffic.store_bad_tenants()
        traffic.write(12)
        tried = traffic.bad_tenants
        installation.use_policy(policy("enforce"))
        traffic.store_bad_tenants()
        traffic.write(12)
        traffic.write_while_nobody_answers(4)
        traffic.call_badly()
        traffic.break_the_policy()
        traffic.write(3)
        end = int(time.time())
        panels = {panel["title"]: {**panel, "results": dashboard.results(prometheus, panel, start, end)}
                  for panel in dashboard.PANELS}
        write_results(cluster, panels, end - start)
        yield prometheus, panels, tried


def scanner_of_broken_objects(cluster, folder):
    namespace = "tempo-dev"  # The manual's picture shows this name.
    cluster.kubectl("create", "namespace", namespace)
    declared = declaration("shop")
    declared["tokens"][0]["expiration"] = "2020-01-01T00:00:00Z"
    expired = tenants(namespace, "", "teams", labels={"tempo-admission.io/tenants": "true"})
    expired["data"] = {"tenants.yaml": json.dumps(declared)}
    for obj in (tenants(namespace, BAD_OVERRIDES, "tempo-runtime"), service(namespace, "tempo-querier"), expired):
        assert cluster.api.create(obj).ok
    # The scanner has its own policy, because the traffic breaks the installed one.
    return Scanner(folder / "scan.log", "--every=5s", f"--namespace={namespace}", "--webhook-name=tempo-admission",
                   "--policy=preset:default", *access_flags(cluster, folder / "token"))


def write_results(cluster, panels, seconds):
    kubernetes = cluster.api.request("GET", "/version").body["gitVersion"]
    RESULTS.parent.mkdir(parents=True, exist_ok=True)
    every = [panels.get(panel["title"], panel) for panel in dashboard.DASHBOARD["panels"]]
    RESULTS.write_text(json.dumps({"kubernetes": kubernetes, "seconds": seconds, "traffic": STORY,
                                   "panels": every}))


@pytest.mark.parametrize("title", [panel["title"] for panel in dashboard.PANELS])
def test_each_query_of_a_panel_has_a_result(observed, title):
    panel = observed[1][title]
    answered = {series["refId"] for series in panel["results"] if series["points"]}
    assert answered == {target["refId"] for target in panel["targets"]}
    assert title in ZERO or any(value for series in panel["results"] for _, value in series["points"])


def test_each_label_in_a_legend_exists(observed):
    for title, panel in observed[1].items():
        legends = {target["refId"]: set(re.findall(r"{{(\w+)}}", target["legendFormat"])) for target in panel["targets"]}
        assert all(legends[series["refId"]] <= series["labels"].keys() for series in panel["results"]), title


def test_the_variables_have_values(observed):
    for metric, label in dashboard.variable_queries():
        assert observed[0].label_values(metric, label), f"{metric} has no {label}"


def test_the_table_counts_each_refusal_of_the_audit_once(observed):
    _, panels, tried = observed
    refused = [series["points"][0][1] for series in panels["Rules in audit and warn"]["results"]
               if series["refId"] == "B" and series["labels"] == {"rule": "overrides", "mode": "audit"}]
    assert refused == [tried]


def test_prometheus_evaluates_every_alert(observed):
    rules = wait_until(lambda: evaluated(observed[0].alerts()), "the alerts to be evaluated")
    assert {name: rule.get("lastError") for name, rule in rules.items() if rule["health"] != "ok"} == {}


def evaluated(rules):
    return rules if all(rule["health"] != "unknown" for rule in rules.values()) else None


def test_each_alert_asks_for_series_that_exist(observed):
    prometheus = observed[0]
    for name, rule in prometheus.alerts().items():
        # This API server has only the old names of its counters.
        selectors = SELECTOR.findall(re.sub(r"(fail_open|rejection)_total", r"\1_count", rule["query"]))
        assert selectors and all(prometheus.query(selector) for selector in selectors), name


def test_the_alerts_are_about_what_has_happened(observed):
    raised = {name for name, rule in observed[0].alerts().items() if rule["state"] != "inactive"}
    raised.discard("TempoAdmissionSlow")  # true of a busy machine
    assert raised == {"TempoAdmissionFailedOpen", "TempoAdmissionFailedClosed", "TempoAdmissionOverloaded",
                      "TempoAdmissionReloadFailed", "TempoAdmissionStoredErrors", "TempoAdmissionTokenExpiry"}
