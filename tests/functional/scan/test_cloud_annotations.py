"""What a cloud's controller writes on a Service is a mistake only in a manifest."""

import json

import yaml
from fake_api_server import FakeApiServer
from stored_objects import codes, querier, report_of
from support.program import ROOT, check_json


def test_no_annotation_of_any_controller_is_a_finding_of_a_scan(certs, tmp_path):
    families = yaml.safe_load((ROOT / "src/policy/lint/known_annotations.yaml").read_text())
    written = {family["prefix"] + name: "k8s2-0a1b" for family in families for name, known in family["annotations"].items()
               if known.get("readOn", family.get("readOn")) == "nothing"}
    balancer = querier()
    balancer["metadata"]["annotations"] = written | {"cloud.google.com/neg": "not JSON"}
    balancer["spec"]["type"] = "LoadBalancer"
    assert codes(check_json("-", stdin=json.dumps(balancer))[1]).count("annotation/wrong-object") == len(written) > 0
    with FakeApiServer(certs, tmp_path) as api:
        api.store(balancer)
        assert [code for code in codes(report_of(api)) if code.startswith("annotation/")] == ["annotation/bad-value"]
