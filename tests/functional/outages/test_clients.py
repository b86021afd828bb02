"""A finding about a client of Tempo is never an outage, and speaks only of the client's file."""

import json

import pytest
from repositories import helmfile, run, text
from support.without_chart import own_files, own_service, own_workload

TEMPO = {"tempo.yaml": text(own_files(), own_service(), own_workload())}
TENANT = {"headers": {"X-Scope-OrgID": "shop"}}
PLAIN = {"tls": {"insecure": True}}


def collector(**exporter):
    return {"config": {"exporters": {"otlp": {"endpoint": "spans:4317"} | exporter},
                       "service": {"pipelines": {"traces": {"exporters": ["otlp"]}}}}}


def data_source(port):
    source = {"name": "Traces", "type": "tempo", "url": f"http://spans:{port}",
              "jsonData": {"httpHeaderName1": "X-Scope-OrgID"}, "secureJsonData": {"httpHeaderValue1": "shop"}}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "sources"},
            "data": {"sources.yaml": text({"apiVersion": 1, "datasources": [source]})}}


def layered(first, second):
    return {"agent/helmfile.yaml": helmfile(name="agent", chart="open-telemetry/opentelemetry-collector", values=["all.yaml", "eu.yaml"]),
            "agent/all.yaml": collector(**first), "agent/eu.yaml": {"config": {"exporters": {"otlp": second}}}}


CASES = {
    "a tenant in the second layer": (layered(PLAIN, TENANT), "manifest/client-without-tenant"),
    "TLS turned off in the second layer": (layered(TENANT, PLAIN), "manifest/client-tls"),
    "a port corrected in the second layer": (layered(TENANT | PLAIN | {"endpoint": "spans:4318"}, {"endpoint": "spans:4317"}),
                                             "manifest/client-port"),
    "a data source that nothing deploys": ({"grafana/kustomization.yaml": {"resources": ["new.yaml"]}, "grafana/new.yaml": data_source(80),
                                            "grafana/old.yaml": data_source(3100)}, "manifest/client-port"),
    "a data source that is deployed": ({"grafana.yaml": data_source(3100)}, "manifest/client-port"),
}


@pytest.mark.parametrize("name", CASES)
def test_a_client_gets_an_ordinary_warning_about_its_file(tmp_path, name):
    files, code = CASES[name]
    done = run(tmp_path, TEMPO | files, ".", "--format=json")
    finding, = [finding for result in json.loads(done.stdout)["results"] for finding in result["findings"] if finding["code"] == code]
    assert (done.returncode, finding["impact"]) == (0, "ordinary")
    assert "this file" in finding["message"]
