"""The Grafana dashboard without Grafana: its panels' queries with the variables replaced, and what they return."""

import json
import re

from harness.tools import MANIFESTS

DASHBOARD = json.loads((MANIFESTS / "monitoring" / "dashboard.json").read_text())
PANELS = [panel for panel in DASHBOARD["panels"] if panel["type"] != "row"]
VARIABLES = {  # as Grafana writes them
    "$namespace": "(tempo-admission)",
    "$tempo_namespace": ".*",
    "$phase": "(mutate|validate)",
    "$__rate_interval": "8s",
    "$__interval": "2s",
    "$__range": "10m",
}


def expression(target, variables=VARIABLES):
    text = target["expr"]
    for name, value in variables.items():
        text = text.replace(name, value)
    assert "$" not in text, f"unknown variable in {text}"
    return text


def variable_queries():
    """(metric, label) of each variable that Prometheus gives the values of."""
    queries = [variable["query"] for variable in DASHBOARD["templating"]["list"] if variable["type"] == "query"]
    return [re.fullmatch(r"label_values\((\w+), (\w+)\)", query).groups() for query in queries]


def results(monitoring, panel, start, end):
    """What the panel would show: a list of {refId, name, labels, points}, points being [seconds since start, value]."""
    return [_series(target, found, start)
            for target in panel["targets"] for found in _ask(monitoring, target, start, end)]


def _ask(monitoring, target, start, end):
    if target.get("instant"):
        return [{**found, "values": [found["value"]]} for found in monitoring.query(expression(target), end)]
    return monitoring.query_range(expression(target), start, end)


def _series(target, found, start):
    labels = found["metric"]
    name = re.sub(r"{{(\w+)}}", lambda match: labels.get(match[1], ""), target["legendFormat"])
    points = [[round(at - start), float(value)] for at, value in found["values"] if value != "NaN"]
    return {"refId": target["refId"], "name": name, "labels": labels, "points": points}
