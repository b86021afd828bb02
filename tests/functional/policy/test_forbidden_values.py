"""A list under `forbidden` is the mirror of `allowed`."""

import itertools
import json

import pytest
from stored_objects import codes
from support.objects import config_map, with_labels
from support.program import check_json, run

DIMENSIONS = "metrics_generator.processor.span_metrics.dimensions"
STORAGE = {"storage": {"trace": {"backend": "local", "local": {"path": "/var/tempo"}}}}
PLACES = {"tenant": ("tenants", "overrides", lambda fields: {"overrides.yaml": {"overrides": {"shop": fields}}}),
          "defaults": ("tenants", "overrides", lambda fields: {"tempo.yaml": STORAGE | {"overrides": {"defaults": fields}}}),
          "config": ("configs", "config", lambda fields: {"tempo.yaml": STORAGE | fields})}


def nested(path, value):
    for name in reversed(path.split(".")):
        value = {name: value}
    return value


@pytest.fixture
def found(policy):
    def check(place, path, value, **demand):
        section, rule, files = PLACES[place]
        limit = json.dumps({"path": path, **demand})
        rules = policy(f"extends: recommended\ntempo: {{expandEnv: true}}\n{section}: [{{name: {rule}, limits: [{limit}]}}]")
        data = {key: json.dumps(text) for key, text in files({} if value is None else nested(path, value)).items()}
        manifest = config_map(data, with_labels({"app.kubernetes.io/version": "2.10.8"}))
        report = check_json("--policy", rules, "-", stdin=json.dumps(manifest))[1]
        return [code for code in codes(report) if code.startswith(("tenants/", "configmap/defaults-above"))]
    return check


@pytest.mark.parametrize(("place", "items"), itertools.product(PLACES, [["region"], ["region", "session"], ["${MORE}"]]), ids=str)
def test_it_refuses_what_the_list_of_all_other_values_would(found, place, items):
    refusals = found(place, DIMENSIONS, items, forbidden=["session", "url"])
    assert refusals == found(place, DIMENSIONS, items, allowed=["region"]) and bool(refusals) == (items != ["region"])


@pytest.mark.parametrize("place", PLACES)
def test_an_absent_list_has_no_forbidden_item(found, place):
    assert not found(place, DIMENSIONS, None, forbidden=["session"])


@pytest.mark.parametrize(("value", "is_refused"), [(0, True), (None, True), (7, False)])
def test_an_absent_cap_is_zero(found, value, is_refused):
    assert bool(found("tenant", "ingestion.max_traces_per_user", value, forbidden=[0])) == is_refused


def test_an_empty_list_warns_once(policy):
    rules = policy(f"extends: default\ntenants: [{{name: overrides, limits: [{{path: {DIMENSIONS}, forbidden: []}}]}}]")
    assert run("policy", "validate", rules).stdout.count(b"warning:") == 1
