"""`check --endpoints`: what of a render Prometheus scrapes after the webhook, and what nobody scrapes."""

import json

import pytest
from program import check_json, run

RENDER = """\
apiVersion: v1
kind: Service
metadata:
  name: tempo-querier
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
spec:
  ports: [{name: http-metrics, port: 3200}, {name: grpc, port: 9095}]
---
apiVersion: v1
kind: Service
metadata:
  name: tempo-gossip-ring
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: gossip-ring}
spec:
  clusterIP: None
  ports: [{name: gossip-ring, port: 7946}]
"""
MONITOR = """\
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: tempo}
spec:
  selector: {matchLabels: {app.kubernetes.io/component: querier}}
  endpoints: [{port: http-metrics}]
"""


@pytest.fixture
def render(tmp_path):
    file = tmp_path / "render.yaml"
    file.write_text(RENDER)
    return file


def test_the_table_has_what_the_webhook_adds(render):
    done = run("check", "--endpoints", "--format", "markdown", render)
    assert done.returncode == 0
    assert done.stdout.decode().splitlines()[2:] == [
        "| tempo-querier | 3200 (http-metrics) | /metrics | http | annotations |",
        "| tempo-gossip-ring | 7946 (gossip-ring) | | | nobody: port 7946 speaks memberlist, not HTTP |"]
    endpoints = json.loads(run("check", "--endpoints", "--format", "json", render).stdout)["endpoints"]
    assert [one["scrapedBy"] for one in endpoints] == [["annotations"], []]


def test_a_service_monitor_beside_annotations_is_told(render):
    assert check_json(render)[1]["summary"]["warnings"] == 0
    render.write_text(RENDER + MONITOR)
    _, report = check_json(render)
    assert [f["code"] for f in report["results"][0]["findings"]] == ["manifest/scraped-twice"]


def test_other_formats_are_refused(render):
    assert run("check", "--endpoints", "--format", "sarif", render).returncode == 2
    assert run("check", "--endpoints", "--format", "code-quality", render).returncode == 2
