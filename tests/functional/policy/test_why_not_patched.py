"""`check` and `scan` say why a Service lacks the policy's value."""

import json

import pytest
import yaml
from fake_api_server import FakeApiServer
from support.objects import TEMPO, in_namespace, modified, service, with_annotations, with_metadata, with_spec
from support.program import check_json, run
from support.recordings import CHARTS, lines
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


@pytest.mark.parametrize(("modifiers", "is_explained"), [
    ([], True), ([with_annotations({"prometheus.io/scrape": "true"})], False),
    ([with_metadata(labels=TEMPO | {"app.kubernetes.io/component": "gateway"})], False)])
def test_a_rule_of_ones_own_does_not_hide_why_a_service_is_not_scraped(tmp_path, modifiers, is_explained):
    headless = service(with_spec(ports=[{"name": "web", "port": 3200}], clusterIP="None"), *modifiers)
    report = checked(rules(tmp_path, {DESK: "north"}), headless)
    assert DESK in report and ("no annotations for Prometheus" in report) == is_explained
    assert ("it is headless" in report) == is_explained


def test_a_deprecated_key_of_a_rule_is_reported_with_the_policy_alone(tmp_path):
    policy = rules(tmp_path, {"cloud.google.com/load-balancer-type": "Internal"})
    assert len(policy.warnings()) == 1
    assert policy.result(service(with_spec(type="LoadBalancer")))["findings"] == []


@pytest.mark.parametrize(("text", "written", "reason"), [
    ("", service(with_spec(ports=[{"name": "web", "port": 3200}], clusterIP="None")),
     "it gets no annotations for Prometheus, because it is headless"),
    ("", service(in_namespace("kube-system")), "the policy exempts this namespace or user"),
    ("services: [{name: component-metrics, mode: 'off'}]", service(), "rule 'component-metrics' is off"),
    ("services: [{name: component-metrics, namespaces: [prod]}]", service(), "rule 'component-metrics' is for other namespaces"),
    ("services: [{name: component-metrics, types: [LoadBalancer]}]", service(),
     "rule 'component-metrics' is only for Services that are of the type LoadBalancer"),
    ("services: [{name: component-metrics, skipWhenLabel: {app.kubernetes.io/component: querier}}]", service(),
     "rule 'component-metrics' skips it because of one of its labels (skipWhenLabel)")])
def test_check_names_the_condition_that_the_nearest_rule_missed(text, written, reason, tmp_path):
    flags = ("--policy", Policy(tmp_path, text).file, "--fail-on", "warning,not-judged", "-")
    code, report = check_json(*flags, stdin=json.dumps(written))
    assert (code, [one["reason"] for one in report["unselectedServices"]]) == (0, [reason])
    done = run("check", *flags, stdin=json.dumps(written))
    assert reason in done.stdout.decode() and done.stderr == b""


def test_no_service_of_a_chart_needs_an_explanation():
    services = [one for chart in lines(CHARTS) for one in yaml.load_all(chart["yaml"], yaml.CSafeLoader)
                if one and one["kind"] == "Service"]
    _, report = check_json("-", stdin="\n---\n".join(map(json.dumps, services)))
    assert len(services) > report["summary"]["selected"] > 0 and report["unselectedServices"] == []
