"""The Grafana dashboard and the alerts ask only for metrics and labels that docs/metrics.md names, and are documented.

That page in turn is compared with a running server by tests/functional, and the queries' results are those of
tests/e2e/test_dashboard.py.
"""

import json
import re
import unittest

from rooms import ROOT

MONITORING = ROOT / "manifests" / "monitoring"
METRIC = re.compile(r"tempo_admission_\w+")
SELECTOR = re.compile(r"(tempo_admission_\w+)\{([^}]*)\}")
ALERT = re.compile(r"- alert: (\w+)")
ADDED_BY_PROMETHEUS = {"namespace", "pod", "le"}


def documented():
    """{metric: its labels}, with the series of a histogram."""
    metrics = {}
    page = (ROOT / "docs/metrics.md").read_text()
    rows = re.findall(r"^\| `(tempo_admission_\w+)` \| (\w+) \| ([^|]*)\|", page, re.MULTILINE)
    for name, kind, labels in rows:
        for suffix in ("_bucket", "_sum", "_count") if kind == "histogram" else ("",):
            metrics[name + suffix] = set(re.findall(r"`(\w+)`", labels))
    return metrics


def panels():
    return json.loads((MONITORING / "dashboard.json").read_text())["panels"]


def rules():
    return (MONITORING / "prometheus-rules.yaml").read_text()


def expressions():
    return [target["expr"] for panel in panels() for target in panel.get("targets", [])] + [rules()]


def unknown(expression, metrics):
    names = [name for name in METRIC.findall(expression) if name not in metrics]
    for name, matchers in SELECTOR.findall(expression):
        asked = set(re.findall(r"(\w+)\s*(?:=~|!=|=)", matchers)) - ADDED_BY_PROMETHEUS
        names += [f"{name}{{{label}}}" for label in asked - metrics.get(name, set())]
    return names


class Dashboard(unittest.TestCase):
    def test_asks_only_for_what_is_documented(self):
        metrics = documented()
        self.assertEqual([], [name for expression in expressions() for name in unknown(expression, metrics)])

    def test_asks_the_api_server_only_for_what_is_documented(self):
        page = (ROOT / "docs/metrics.md").read_text()
        names = {name.removeprefix("apiserver_admission_webhook_").removesuffix("_bucket")
                 for expression in expressions() for name in re.findall(r"apiserver_\w+", expression)}
        self.assertEqual([], [name for name in names if f"`{name}`" not in page])

    def test_every_panel_has_a_place_of_its_own(self):
        taken = [(x, y) for place in (panel["gridPos"] for panel in panels())
                 for x in range(place["x"], place["x"] + place["w"]) for y in range(place["y"], place["y"] + place["h"])]
        self.assertEqual(len(taken), len(set(taken)))

    def test_the_picture_shows_every_panel_and_says_what_it_is(self):
        picture = (ROOT / "docs" / "dashboard.svg").read_text()
        missing = [panel["title"] for panel in panels() if f">{panel['title']}</text>" not in picture]
        self.assertEqual([], missing, "run scripts/dashboard_picture.py")
        self.assertIn("A drawing of the panels", picture)

    def test_the_picture_starts_its_table_of_rules_with_those_that_would_refuse(self):
        table = (ROOT / "docs" / "dashboard.svg").read_text().split(">Rules in audit and warn</text>")[1]
        first_column = re.findall(r'<text x="12"[^>]*>([^<]*)', table)
        self.assertIn("overrides", first_column[1:4])


class Alerts(unittest.TestCase):
    def test_each_fires_in_a_unit_test(self):
        tests = (MONITORING / "prometheus-rules-test.yaml").read_text()
        fired = set(re.findall(r"alertname: (\w+)\n +exp_alerts:\n", tests))
        self.assertEqual(set(ALERT.findall(rules())), fired)

    def test_each_has_a_summary_and_links_to_its_own_section(self):
        for alert in rules().split("- alert: ")[1:]:
            anchor = alert.split()[0].lower()
            self.assertRegex(alert, rf"summary: .+\n +runbook: docs/alerts\.md#{anchor}\n")

    def test_the_page_has_a_section_with_a_command_and_a_remedy_for_each(self):
        parts = re.split(r"(?m)^## (.*)$", (ROOT / "docs/alerts.md").read_text())
        self.assertEqual(ALERT.findall(rules()), parts[1::2])
        for section in parts[2::2]:
            self.assertRegex(section, r"(?s)```sh\n.*\*\*What to do\.\*\*")


class TheCheckItself(unittest.TestCase):
    def test_a_planted_metric_is_found(self):
        self.assertEqual(["tempo_admission_no_such"], unknown("rate(tempo_admission_no_such[5m])", documented()))

    def test_a_planted_label_is_found(self):
        self.assertEqual(["tempo_admission_requests_total{uid}"],
                         unknown('tempo_admission_requests_total{uid="1"}', documented()))


if __name__ == "__main__":
    unittest.main()
