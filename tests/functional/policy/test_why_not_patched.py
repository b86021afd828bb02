"""`check` and `scan` say why a Service lacks the policy's value."""

import json

import pytest
from fake_api_server import FakeApiServer
from support.objects import TEMPO, modified, service, with_annotations, with_metadata, with_spec
from support.program import run
from support.writes import Policy

DESK = "example.com/desk"


def rules(folder, annotations, **keys):
    return Policy(folder, {"services": [{"name": "desk", "selector": {"matchLabels": TEMPO}, "annotations": annotations, **keys}]})


def checked(policy, one):
    return run("check", "-", "--policy", policy.file, stdin=json.dumps(one)).stdout.decode()


@pytest.fixture
def stale(tmp_path):
    """A stored Service whose value the webhook added under an earlier policy."""
    fields = [{"manager": "helm", "operation": "Update", "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {}}}]
    created = service(with_metadata(managedFields=fields))
    (step,) = rules(tmp_path, {DESK: "north"}).result(created)["patch"]
    return modified(created, with_annotations(step["value"]), with_metadata(uid="1", resourceVersion="7"))


def test_a_stale_value_is_named_by_both(tmp_path, stale):
    policy = rules(tmp_path, {DESK: "south"})
    assert f'{DESK}: "south"' in checked(policy, stale) and "1 patched" in checked(policy, stale)
    with FakeApiServer(None, tmp_path) as api:
        api.store(stale)
        assert DESK in str(api.scan("--allow-plain-http", "--policy", policy.file).stdout)


def test_a_rule_that_an_annotation_skips_is_named(tmp_path):
    policy = rules(tmp_path, {DESK: "north"}, skipWhenAnnotation={"example.com/skip": "true"})
    assert "rule 'desk'" in checked(policy, service(with_annotations({"example.com/skip": "true"})))
    assert "rule 'desk'" not in checked(policy, service())


def test_a_deprecated_key_of_a_rule_is_reported_with_the_policy_alone(tmp_path):
    policy = rules(tmp_path, {"cloud.google.com/load-balancer-type": "Internal"})
    assert len(policy.warnings()) == 1
    assert policy.result(service(with_spec(type="LoadBalancer")))["findings"] == []
