"""`policy test`, and the mode that it and `policy validate` take from the chart's values."""

import json

import pytest
import yaml
from support.objects import TEMPO, config_map, named, service, with_annotations, with_metadata, with_spec, workload
from support.program import run
from support.writes import tenants

RATE, TOO_HIGH = "ingestion.rate_limit_bytes", "tenants/above-maximum"
POLICY = {"preset": "recommended",
          "services": [{"name": "desk", "selector": {"matchLabels": TEMPO}, "annotations": {"example.com/desk": "north"}}],
          "tenants": [{"name": "overrides", "limits": [{"path": RATE, "max": "8MB"},
                                                       {"path": RATE, "max": "12MB", "tenants": ["maps"], "until": "2099-01-31"}]}]}
FAST, FOREIGN = tenants({"mail": 9, "news": 9}), service(with_metadata(labels={}))
REFUSED = {"object": FAST, "denied": [TOO_HIGH] * 2}
ENFORCING = {"mode": "enforce", "policy": POLICY}


@pytest.fixture
def tested(tmp_path):
    def run_tests(*tests, values=ENFORCING, flags=(), **head):
        (tmp_path / "values.json").write_text(json.dumps(values))
        (tmp_path / "tests.yaml").write_text(yaml.safe_dump(head | {"tests": [{"name": "it"} | one for one in tests]}))
        done = run("policy", "test", "--policy", tmp_path / "values.json", tmp_path / "tests.yaml", *flags)
        return done.returncode, (done.stdout + done.stderr).decode()
    return run_tests


@pytest.mark.parametrize(("test", "exit_code", "said"), [
    (REFUSED, 0, "1 passed"),
    ({"object": FAST, "denied": [TOO_HIGH, {"code": TOO_HIGH, "path": f"mail.{RATE}"}]}, 0, "1 passed"),
    ({"object": FAST, "denied": [TOO_HIGH, {"code": TOO_HIGH, "path": f"maps.{RATE}"}]}, 1, f"got:      denied with {TOO_HIGH} at mail"),
    ({"object": FAST, "denied": [TOO_HIGH]}, 1, "tests.yaml:2: failed: it"),
    ({"object": FAST}, 1, "expected: allowed"),
    ({"oldObject": FAST, "object": tenants({"mail": 9, "news": 8})}, 0, "1 passed"),
    ({"object": tenants({"maps": 12}), "date": "2099-01-31"}, 0, "1 passed"),
    ({"object": tenants({"maps": 12}), "date": "2099-02-01"}, 1, "exception ended"),
    ({"object": service(), "annotations": {"example.com/desk": "north", "example.com/other": None}}, 0, "1 passed"),
    ({"object": service(), "annotations": {"example.com/desk": None}}, 1, 'got:      example.com/desk: "north"'),
    ({"object": FOREIGN}, 1, "no rule selects it"),
    ({"object": FOREIGN, "selected": False}, 0, "1 passed"),
    ({"object": service(), "selected": False}, 1, "selected by"),
    ({"object": workload(), "configMaps": [config_map({"tempo.yaml": "sever: {}"})]}, 1, "manifest/would-not-start"),
    ({"object": workload(), "configMaps": [config_map({"tempo.yaml": "sever: {}"}, named("other"))]}, 0, "1 passed"),
    ({"object": FAST, "denid": []}, 2, "did you mean 'denied'"),
    ({"object": FAST, "denied": ["tenants/above-maximun"]}, 2, f"did you mean '{TOO_HIGH}'"),
    ({"object": "absent.yaml"}, 2, "absent.yaml"),
    ({}, 2, "object"),
])
def test_one_test(tested, test, exit_code, said):
    code, output = tested(test)
    assert code == exit_code and said in output, output


def test_no_tests_are_an_error(tested):
    assert tested()[0] == 2


def test_an_object_is_a_file_beside_the_tests(tested, tmp_path):
    (tmp_path / "fast.yaml").write_text(yaml.safe_dump(FAST))
    code, text = tested(REFUSED | {"object": "fast.yaml"})
    assert code == 0 and "1 passed, 0 failed" in text


def test_a_writer_has_groups(tested):
    values = {"policy": {"tenants": [{"name": "overrides", "allowedChangers": [{"group": "platform"}]}]}}
    assert [tested({"object": FAST, "groups": [group]}, values=values)[0] for group in ("platform", "guests")] == [0, 1]


def test_a_service_account_has_the_group_of_its_namespace(tested):
    values = {"policy": {"tenants": [{"name": "overrides", "allowedChangers": [{"group": "system:serviceaccounts:robots"}]}]}}
    assert [tested({"object": FAST, "user": f"system:serviceaccount:{home}:sync"}, values=values)[0]
            for home in ("robots", "guests")] == [0, 1]


def test_the_values_decide_whether_config_maps_are_read(tested):
    write = {"object": workload(), "configMaps": [config_map({"tempo.yaml": "sever: {}"})]}
    assert [tested(write, values=ENFORCING | {"readConfigMaps": {"enabled": reads}})[0] for reads in (False, True)] == [0, 1]


@pytest.mark.parametrize(("stored", "expected"), [("4100", "4200"), ("9000", "9000")])
def test_only_an_added_annotation_follows_the_port(tested, stored, expected):
    old, new = (service(with_annotations({"prometheus.io/port": stored}), with_spec(ports=[{"name": "http-metrics", "port": port}]))
                for port in (4100, 4200))
    code, text = tested({"oldObject": old, "object": new, "annotations": {"prometheus.io/port": expected}})
    assert code == 0 and "1 passed, 0 failed" in text


@pytest.mark.parametrize(("write", "reason"), [
    ({"object": FAST, "user": "restorer"}, "its user is exempt"),
    ({"object": service(with_metadata(namespace="kube-system"))}, "'kube-system' is exempt"),
    ({"oldObject": service(with_metadata(finalizers=["example.com/wait"])), "object": service()}, "only finalizers"),
    ({"oldObject": FAST}, "deleteProtection"),
])
def test_an_exempt_write_says_why(tested, write, reason):
    code, output = tested(write, values={"policy": POLICY | {"exempt": {"users": ["restorer"]}}})
    assert code == 1 and reason in output and "labels" not in output


@pytest.mark.parametrize("selector", ["namespaceSelector", "objectSelector"])
def test_a_selector_of_the_chart_is_named_if_it_narrows(tested, selector):
    assert [selector in tested(REFUSED, values=ENFORCING | {selector: {"matchLabels": labels}})[1]
            for labels in ({}, {"guarded": "here"})] == [False, True]


def test_values_are_tested_in_their_mode(tested):
    assert tested(REFUSED, values={"mode": "audit", "policy": POLICY})[0] == 1
    code, output = tested(REFUSED, values={"policy": POLICY})
    assert code == 0 and "default is audit" in output
    assert tested(REFUSED, values={"policy": POLICY}, mode="enforce")[0] == 1
    assert tested(REFUSED, mode="enforce")[0] == 0


def test_what_no_test_exercises_fails_only_on_request(tested):
    code, output = tested(REFUSED)
    assert code == 0 and "not exercised: services/desk" in output and "12MB" in output and "8MB" not in output
    strict = ["--require-coverage"]
    assert tested(REFUSED, flags=strict)[0] == 1
    assert tested(REFUSED, {"object": service(), "annotations": {"example.com/desk": "north"}},
                  {"object": tenants({"maps": 12})}, flags=strict)[0] == 0


def test_validate_shows_the_mode_that_takes_effect():
    def summary(**values):
        return run("policy", "validate", "-", stdin=json.dumps(values | {"policy": POLICY})).stdout.decode()

    assert "overrides: audit" in summary(mode="audit") and ": enforce" not in summary(mode="audit")
    assert "audit" not in summary(mode="enforce")
    assert "no mode" in summary()
