"""The webhook neither adds a setting to an existing load balancer, nor lets a write drop the rule's setting."""

import itertools
import re

import pytest
from policy_cases import answer as answer
from reviews import patch_of
from support.objects import TEMPO, service, with_annotations, with_metadata, with_spec
from support.program import ROOT
from support.writes import Policy

INTERNAL, OWNER = "service.beta.kubernetes.io/azure-load-balancer-internal", "example.com/owner"
DEMANDS = [{}, {"exact": True}, {"required": True}, {"exact": True, "required": True}]
OPERATIONS = [["CREATE"], ["CREATE", "UPDATE"]]


def rules(annotations=None, **keys):
    rule = {"name": "private", "selector": {"matchLabels": TEMPO}, "annotations": annotations or {INTERNAL: "true"}}
    return {"services": [rule | keys]}


def gateway(annotations=None, kind="LoadBalancer"):
    """Helm owns all of its annotations."""
    fields = {"f:metadata": {"f:annotations": {f"f:{key}": {} for key in annotations or {}}}}
    owner = {"manager": "helm", "operation": "Update", "fieldsType": "FieldsV1", "fieldsV1": fields}
    return service(with_spec(type=kind, ports=[{"name": "http", "port": 80}]), with_annotations(annotations or {}),
                   with_metadata(managedFields=[owner]))


def added(response):
    annotations = {}
    for step in patch_of(response):
        key = step["path"].removeprefix("/metadata/annotations").removeprefix("/").replace("~1", "/")
        annotations |= {key: step["value"]} if key else step["value"]
    return {key: value for key, value in annotations.items() if key != "tempo-admission.io/added"}


def documented_prefixes():
    section = (ROOT / "docs/annotating-services.md").read_text().split("### Load balancers")[1].split("\n#")[0]
    return re.findall(r"`([a-z.-]+\.[a-z]+/[a-z-]*)`", section)


def test_an_update_gets_the_owner_and_a_warning_for_each_providers_setting(answer):
    settings = {prefix + "pool": "private" for prefix in documented_prefixes()}
    assert {"metallb.io/pool", "networking.gke.io/pool", "io.cilium/lb-ipam-pool", "service.kubernetes.io/qcloud-pool",
            "service.kubernetes.io/local-svc-pool"} < settings.keys()
    for key, value in settings.items():
        response = answer(rules({key: value, OWNER: "tracing"}), gateway(), gateway())
        (warning,) = response["warnings"]
        assert response["allowed"] and added(response) == {OWNER: "tracing"} and key in warning


def test_a_common_annotation_is_held_back_too(answer):
    response = answer(rules({OWNER: "tracing"}) | {"commonAnnotations": {INTERNAL: "true"}}, gateway(), gateway())
    assert added(response) == {OWNER: "tracing"} and INTERNAL in response["warnings"][0]


@pytest.mark.parametrize(("demands", "operations"), itertools.product(DEMANDS, OPERATIONS))
def test_only_a_new_load_balancer_gets_the_setting_and_none_loses_it(answer, demands, operations):
    policy = rules(operations=operations, **demands)
    for stored in (None, gateway(kind="ClusterIP"), gateway({INTERNAL: "true"})):
        response = answer(policy, gateway(), stored)
        assert added(response) == {INTERNAL: "true"} and "warnings" not in response
    response = answer(policy, gateway(), gateway())
    assert response["allowed"] and not added(response) and ("warnings" in response) == ("UPDATE" in operations)


@pytest.mark.parametrize("operations", OPERATIONS)
def test_a_demand_refuses_only_what_the_write_newly_breaks(tmp_path, operations):
    policy = Policy(tmp_path, rules(operations=operations, exact=True, required=True))
    unselected = gateway()
    unselected["metadata"]["labels"] = {}
    assert policy.refusals(gateway(), gateway()) == policy.refusals(gateway({INTERNAL: "true"}), gateway()) == set()
    assert policy.refusals(gateway({INTERNAL: "false"}), gateway()) == {"service/different-value"}
    assert policy.refusals(gateway(), unselected) == {"service/missing-annotation"}


def test_a_raised_severity_leaves_the_load_balancer_writable(tmp_path):
    policy = Policy(tmp_path, rules() | {"severity": {"service/missing-annotation": "error"}})
    assert policy.refusals(gateway(), gateway()) == set()


def test_a_service_without_a_load_balancer_gets_the_setting(answer):
    assert added(answer(rules(), gateway(kind="NodePort"), gateway())) == {INTERNAL: "true"}
