"""A scan predicts the registered webhook, or says that it does not."""

import base64

import pytest
from fake_api_server import FakeApiServer, status
from stored_objects import GOOD, codes, overrides, querier, report_of, webhook

CAP = "tenants: [{name: overrides, limits: [{path: ingestion.rate_limit_bytes, max: 5}]}]\n"


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        server.store(overrides(GOOD), *webhook("a-look-alike", "")[:-2])
        yield server


def verdict(api, source):
    report = report_of(api, "--policy", source)
    return report["policy"]["installed"], report["namespaces"][0]["ready"]


def test_the_policy_and_the_mode_are_those_of_the_registered_webhook(api):
    api.store(*webhook("system", CAP))
    report = report_of(api, "--policy", "installed")
    assert (report["policy"]["name"], report["namespaces"][0]["mode"], report["summary"]["errors"]) == ("system/guard", "warn", 1)


@pytest.mark.parametrize(("namespace", "rules", "expected"), [
    ("system", "ownersConfirm: true", ("same", True)), ("system", CAP, ("differs", False)), ("tempo", "", ("same", False))])
def test_no_namespace_is_ready_on_the_word_of_another_policy(api, namespace, rules, expected):
    api.store(*webhook(namespace, rules))
    assert verdict(api, "preset:recommended") == expected


@pytest.mark.parametrize("source", ["installed", "preset:recommended"])
def test_no_namespace_is_ready_while_a_rule_is_not_sent_its_objects(api, source):
    api.store(*webhook("system", "tenants: [{name: overrides, deleteProtection: true}]"))
    report = report_of(api, "--policy", source)
    assert report["policy"]["notSent"] == ["tenants/overrides (validate): no webhook is called for DELETE of configmaps"]
    assert not report["namespaces"][0]["ready"]


def test_without_a_registration_nothing_is_installed(api):
    assert verdict(api, "preset:recommended") == ("none", True)
    done = api.scan("--policy", "installed")
    assert done.returncode == 2 and b"no such webhook is registered" in done.stderr


def test_a_scan_without_the_right_says_that_it_has_not_compared(api):
    api.faults["validatingwebhookconfigurations"] = [status(403)]
    done = api.scan()
    assert done.returncode == 0 and b"The policy is preset:default; it was not compared" in done.stdout


def test_a_value_from_the_webhooks_secret_is_not_called_different(api):
    service = querier()
    service["metadata"]["annotations"] = {"contact": "unseen"}
    api.store(service, *webhook("system", "commonAnnotations: {contact: {fromFile: contact}}"))
    assert "service/different-value" not in codes(report_of(api, "--policy", "installed"))


def test_a_scan_shows_what_it_would_add_and_why_it_leaves_a_service_alone(api):
    odd = querier("odd")
    odd["spec"]["ports"][0]["name"] = "web"
    odd["spec"]["clusterIP"] = "None"
    api.store(querier(), odd, *webhook("system", "commonAnnotations: {team: tracing, token: {fromFile: token}}"))
    said = api.scan("--policy", "installed").stdout.decode()
    assert "team=tracing, token=<from file token> on querier" in " ".join(said.split())
    assert "/odd: it gets no annotations for Prometheus, because it is headless" in said


def test_an_exact_value_is_read_from_that_secret_or_the_scan_says_why_not(api):
    service = querier()
    service["metadata"]["annotations"] = {"contact": "stale"}
    installed = webhook("system", "services: [{name: own, selector: {}, exact: true, annotations: {contact: {fromFile: contact}}}]")
    pod = installed[2]["spec"]["template"]["spec"]
    pod["volumes"].append({"name": "values", "secret": {"secretName": "contacts"}})
    pod["containers"][0]["volumeMounts"].append({"name": "values", "mountPath": "/values"})
    pod["containers"][0]["args"].append("--values-dir=/values")
    api.store(service, *installed)
    api.faults["contacts"] = [status(200, {"data": {"contact": base64.b64encode(b"renewed").decode()}}), status(403)]
    done = api.scan("--policy", "installed")
    assert b"service/different-value" in done.stdout and b"renewed" not in done.stdout + done.stderr
    assert b"not compared with the exact values in contact" in api.scan("--policy", "installed").stderr


@pytest.mark.parametrize(("key", "left_out", "answer", "is_ready"), [
    ("kubernetes.io/metadata.name", "platform", None, True), ("kubernetes.io/metadata.name", "tempo", None, False),
    ("tier", "system", 200, True), ("tier", "tracing", 200, False), ("tier", "system", 403, False)])
def test_a_selector_of_the_mutating_webhooks_concerns_only_the_namespaces_that_it_leaves_out(api, key, left_out, answer, is_ready):
    *others, mutating, validating = webhook("system", "")
    for hook in mutating["webhooks"]:
        hook["namespaceSelector"]["matchExpressions"].append({"key": key, "operator": "NotIn", "values": [left_out]})
    api.store(*others, mutating, validating)
    api.faults["tempo"] = [status(answer, {"metadata": {"labels": {"kubernetes.io/metadata.name": "tempo", "tier": "tracing"}}})]
    report = report_of(api, "--policy", "installed")
    assert (report["namespaces"][0]["ready"], report["policy"]["notSent"] == []) == (is_ready, is_ready)
