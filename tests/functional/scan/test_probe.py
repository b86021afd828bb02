"""The dry run with which a scan tests the webhook. tests/e2e/test_broken_installations.py has it with a real API server."""

import json
import re

import pytest
from audited_cluster import RULES, entry, tempo
from fake_api_server import FakeApiServer, Scanner, admitted_by, status
from reviews import review
from stored_objects import GOOD, MISSPELT, manifest, overrides, querier, report_of, webhook

INSTALLED = "--policy=installed"
MARK = {"tempo-admission.io/probe": "true"}
SILENCE = status(201)


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        server.store(*webhook("system", RULES, ["--mode=audit"]), *tempo("tracing", {"shop": entry()}))
        yield server


@pytest.fixture
def pod(serve, policy):
    return lambda rules=RULES, mode="audit": serve("--policy", policy("extends: recommended\n" + rules), "--mode", mode)


def outcome(api, *flags):
    report = report_of(api, INSTALLED, *flags)
    return report["webhook"]["probe"]["result"], report["verdict"]["answer"], [row["ready"] for row in report["namespaces"]]


def deployment_of(api):
    return api.objects["deployments"]["Deployment-system"]


def webhooks_of(api, phase):
    return next(iter(api.objects[f"{phase}webhookconfigurations"].values()))["webhooks"]


def marked(obj):
    return obj | {"metadata": obj["metadata"] | {"annotations": MARK}}


def error(code, message):
    return status(code, {"kind": "Status", "message": message})


@pytest.mark.parametrize("mode", ["off", "audit", "warn", "enforce"])
def test_the_mark_adds_one_warning_to_a_dry_run_and_changes_nothing_else(pod, mode):
    server = pod("exempt: {users: [root]}\n", mode)
    for obj in (overrides(GOOD), overrides(MISSPELT), querier(), querier(labels={})):
        for request in ({}, {"namespace": "kube-system"}, {"userInfo": {"username": "root"}}):
            plain, probe = (server.post("validate", review(sent, dryRun=True, **request)).review for sent in (obj, marked(obj)))
            assert re.fullmatch(rf"tempo-admission probe: phase=validate mode={mode} policy=\w+", probe["warnings"].pop(0))
            assert probe == {"warnings": []} | plain
            assert server.post("validate", review(marked(obj), **request)).review == server.post("validate", review(obj, **request)).review


def test_the_digest_has_no_value_from_a_file(serve, policy, tmp_path):
    def answer(value):
        (tmp_path / value).mkdir()
        (tmp_path / value / "owner").write_text(value)
        server = serve("--policy", file, "--values-dir", tmp_path / value)
        return server.post("mutate", review(marked(querier()), dryRun=True)).review["warnings"][0]

    file = policy("extends: default\ncommonAnnotations: {example.com/owner: {fromFile: owner}}\n")
    assert answer("first") == answer("second")


def test_one_answered_probe_makes_the_verdict_yes_in_every_format(api, pod):
    api.on_dry_run = admitted_by(pod(RULES + "# The layout of a policy does not count.\n"))
    assert outcome(api) == ("answers", "yes", [True])
    assert [path for path, _ in api.dry_runs] == ["/api/v1/namespaces/tracing/configmaps?dryRun=All"]
    for name in ("text", "markdown", "html", "sarif", "junit"):
        done = api.scan(INSTALLED, "--format", name)
        assert re.search(rb"May I enforce\?( |</dt><dd>)Yes", done.stdout + done.stderr), name


@pytest.mark.parametrize("phases", [(), ("mutate",), ("validate",)])
def test_every_registered_phase_must_answer(api, pod, phases):
    api.on_dry_run = admitted_by(pod(), phases)
    assert outcome(api) == ("does not answer", "no", [False])
    assert api.scan(INSTALLED).returncode == 0


@pytest.mark.parametrize(("served", "words"), [({"mode": "enforce"}, "answered in enforce mode"), ({"rules": ""}, "another policy")])
def test_an_answer_that_differs_from_what_is_installed_is_said_so(api, pod, served, words):
    api.on_dry_run = admitted_by(pod(**served))
    assert outcome(api) == ("answers", "no", [True]) and words in api.scan(INSTALLED).stdout.decode()


@pytest.mark.parametrize("fault", [
    error(403, 'User "reader" cannot create resource "configmaps"'), error(403, "exceeded quota: objects"), error(504, "Timeout"),
    error(500, 'failed calling webhook "other.example.com": no route to "a.tempo-admission.io"')])
def test_another_error_is_no_test_and_leaves_the_rows(api, fault):
    api.on_dry_run = fault
    assert outcome(api) == ("not tested", "not known", [True])
    assert "Every namespace is ready." in report_of(api, INSTALLED)["verdict"]["reasons"]


@pytest.mark.parametrize("rollout", [{}, {"observedGeneration": 2, "replicas": 3, "updatedReplicas": 1}], ids=["settled", "rolling"])
@pytest.mark.parametrize("image", ["guard:0.7.0", "guard:git-5f3a9c1", "hub:5000/guard@sha256:00", "guard"])
def test_no_namespace_is_ready_if_the_webhook_is_silent_whatever_its_image_is_called(api, image, rollout):
    deployment_of(api)["spec"]["template"]["spec"]["containers"][0]["image"] = image
    deployment_of(api)["metadata"]["labels"] = {}
    deployment_of(api)["status"] |= rollout
    api.on_dry_run = SILENCE
    assert outcome(api) == ("does not answer", "no", [False])


@pytest.mark.parametrize(("rollout", "mode_of_pod", "may_enforce"), [
    ({}, "audit", False), ({}, "enforce", True), ({"replicas": 3}, "audit", True), ({"terminatingReplicas": 1}, "audit", True)])
def test_audit_mode_is_said_to_refuse_nothing_only_if_no_pod_may_enforce(api, pod, rollout, mode_of_pod, may_enforce):
    deployment_of(api)["status"] |= {"observedGeneration": 2, "replicas": 2, "updatedReplicas": 2} | rollout
    api.on_dry_run = admitted_by(pod(mode=mode_of_pod))
    report = api.scan(INSTALLED).stdout.decode()
    assert ("may still enforce" in report, "nothing is patched or refused" in report) == (may_enforce, not may_enforce)


NO_ROOM = {"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate", "message": "exceeded quota: small\x1b[2J"}
TIMED_OUT = {"type": "Progressing", "status": "False", "reason": "ProgressDeadlineExceeded", "message": "has timed out progressing"}


@pytest.mark.parametrize("conditions", [[NO_ROOM], [TIMED_OUT, NO_ROOM], [NO_ROOM, TIMED_OUT], [TIMED_OUT]])
@pytest.mark.parametrize(("pods", "updated", "answer"), [(2, 0, "no"), (0, 0, "no"), (1, 1, "yes")], ids=["old", "none", "too few"])
def test_the_reason_of_a_stuck_deployment_is_quoted_once(api, pod, conditions, pods, updated, answer):
    deployment_of(api)["status"] = {"observedGeneration": 2, "replicas": pods, "readyReplicas": pods, "updatedReplicas": updated,
                                    "conditions": conditions}
    api.on_dry_run = admitted_by(pod())
    report, has_no_room = api.scan(INSTALLED).stdout.decode(), NO_ROOM in conditions
    assert (report.count("exceeded quota: small"), report.count(TIMED_OUT["message"])) == (has_no_room, not has_no_room)
    assert ("new pods are not ready" in report) != has_no_room and "\x1b" not in report
    assert outcome(api)[1] == answer


@pytest.mark.parametrize("phase", ["mutating", "validating"])
@pytest.mark.parametrize(("bundle", "words"), [("", "is empty"), ("Cg==", "has no readable certificate")])
def test_a_reader_still_learns_of_a_broken_ca_bundle(api, phase, bundle, words):
    webhooks_of(api, phase)[-1]["clientConfig"]["caBundle"] = bundle
    assert outcome(api) == ("not tested", "no", [True]) and report_of(api, INSTALLED)["webhook"]["caBundleProblem"].endswith(words)


def test_no_row_is_ready_for_a_reader_who_sees_no_ready_pod(api):
    deployment_of(api)["status"] = {"replicas": 2}
    assert outcome(api) == ("not tested", "no", [False])


def test_nothing_is_sent_past_a_match_condition_that_is_not_understood(api):
    for registered in webhooks_of(api, "validating"):
        registered["matchConditions"] = [{"name": "own", "expression": "!request.dryRun"}]
    assert outcome(api)[0] == "not tested" and not api.dry_runs


def test_the_probe_goes_to_a_namespace_that_the_selector_takes(api):
    for registered in webhooks_of(api, "validating") + webhooks_of(api, "mutating"):
        registered["namespaceSelector"]["matchLabels"] = {"guarded": "yes"}
    api.store(*(manifest("Namespace", name, {"kubernetes.io/metadata.name": name} | labels)
                for name, labels in {"default": {}, "tracing": {}, "zone": {"guarded": "yes"}}.items()))
    outcome(api, "-n", "tracing")
    assert not api.dry_runs
    outcome(api)
    assert "/zone/" in api.dry_runs[0][0]


def test_an_object_that_the_policy_would_refuse_is_no_probe(api, pod):
    rules = "tenants: [{name: overrides, tenantIds: {wildcard: required}}]\n"
    api.store(*webhook("system", rules, ["--mode=audit"]))
    api.on_dry_run = admitted_by(server := pod(rules))
    assert outcome(api)[0] == "answers" and "overrides.yaml" not in json.dumps(api.dry_runs)
    assert not any(name.startswith("tempo_admission_refusals_total") for name in server.metrics())


def test_neither_the_scanner_nor_a_scan_with_a_policy_file_sends_a_probe(api, policy, tmp_path):
    with Scanner(api, tmp_path / "log", INSTALLED):
        assert report_of(api, "--policy", policy("extends: recommended\n" + RULES))["verdict"]["answer"] == "not known"
    assert not api.dry_runs


def test_a_proxy_may_join_the_headers(api, pod):
    server = pod()
    answers = [server.post(phase, review(marked(querier()), dryRun=True)).review["warnings"][0] for phase in ("mutate", "validate")]
    api.on_dry_run = status(201, Warning=", ".join(f"299 - {json.dumps(answer)}" for answer in answers))
    assert outcome(api) == ("answers", "yes", [True])
