"""Reports list the Services that lack annotations together, and give one command that annotates them."""

import json
import re
import shlex

import pytest
from guarded_cluster import apply_patch
from reviews import review
from stored_objects import MISSPELT, POLICY_HEAD, overrides, report_of, webhook
from support.objects import in_namespace, named, service, with_labels, with_metadata, with_spec
from support.program import run

INSTALLED = ("--policy", "installed")
ANNOTATE = "tempo-admission scan --policy installed --annotate"
LATER = "once this policy enforces"
OWNER = "commonAnnotations: {example.com/owner: %s}\n"
PAGER = "services: [{name: pager, selector: {matchLabels: {team: spans}}, annotations: {example.com/pager: spans}%s}]\n"
NO_ANNOTATION_OF_HELM = [{"manager": "helm", "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {}}}]


def services(count, namespace="tempo"):
    return [service(named(f"traces-component-{number}"), in_namespace(namespace), with_labels({"app.kubernetes.io/instance": "traces"}),
                    with_metadata(uid=f"{namespace}-{number}", managedFields=NO_ANNOTATION_OF_HELM)) for number in range(count)]


def install(api, mode="enforce", rules=""):
    api.store(*webhook("system", rules, [f"--mode={mode}"]))


def printed(api, *flags):
    return api.scan(*flags).stdout.decode()


@pytest.mark.parametrize("form", ["text", "markdown"])
@pytest.mark.parametrize(("mode", "source", "must_wait"), [
    ("enforce", "installed", False), ("audit", "installed", True), ("enforce", "preset:scrape-gossip-ring", True)])
def test_one_command_serves_all_releases(api, form, mode, source, must_wait):
    install(api, mode)
    api.store(*services(13), *services(2, "lab"))
    report = printed(api, "--policy", source, "--format", form)
    assert (report.count(ANNOTATE), "kubectl" in report, LATER in report) == (1, False, must_wait)


def test_the_command_scans_the_same_cluster_namespaces_and_installation(api):
    api.store(*webhook("system", "", ["--mode=audit"]), *services(2), *services(1, "lab"))
    report = printed(api, "--policy", "installed:guard", "-n", "lab")
    _, *arguments = shlex.split(re.search(r"tempo-admission scan .*", report)[0])
    again = run(*arguments)
    assert "installed:guard" in arguments and again.stdout.decode() == report
    assert "annotated 0 Services, because the webhook is in audit mode" in again.stderr.decode()


def test_a_reader_who_may_not_read_the_webhook_gets_kubectl(api):
    install(api)
    api.store(*services(2))
    api.faults["validatingwebhookconfigurations"] = [lambda handler: handler.answer(403, {})]
    report = printed(api)
    assert "patch service traces-component-0 traces-component-1 --type=json" in report and "--annotate" not in report


def test_a_skipped_service_gets_the_reason_and_only_a_safe_command(api):
    install(api, rules=PAGER % "")
    unlabelled = service(named("front"), with_metadata(labels={"team": "spans"}, uid="front"))
    balancer = service(named("public"), with_metadata(uid="public"), with_spec(type="LoadBalancer"))
    api.store(unlabelled, balancer)
    report = printed(api, *INSTALLED)
    assert re.findall(r"patch service (.*) --type", report) == ["front"] and ANNOTATE not in report
    assert "without Tempo's name or chart label" in report and "it is a LoadBalancer" in report
    assert "because each one that lacks annotations is skipped" in api.scan(*INSTALLED, "--annotate").stderr.decode()


def test_a_service_that_the_webhook_is_not_sent_gets_no_command(api):
    api.store(*services(1))
    report = printed(api, "--object-selector", '{"matchLabels": {"guarded": "true"}}')
    assert "selectors leave these out" in report and "kubectl" not in report and "--annotate" not in report


def test_a_required_annotation_stays_an_error_and_shares_the_command(api):
    install(api, rules=PAGER % ", required: true")
    api.store(*(obj | {"metadata": obj["metadata"] | {"labels": obj["metadata"]["labels"] | {"team": "spans"}}} for obj in services(3)))
    report = printed(api, *INSTALLED)
    assert (report.count("  error: "), report.count(ANNOTATE), "kubectl" in report) == (3, 1, False)


def test_annotate_says_that_nothing_was_missing(api):
    install(api)
    assert "annotated 0 Services, because none lacks annotations" in api.scan(*INSTALLED, "--annotate").stderr.decode()


def test_changed_values_are_grouped_and_counted_like_missing_ones(api, policy):
    stored, old_policy = services(13), policy("extends: recommended\n" + OWNER % "search")
    for obj in stored:
        apply_patch(json.loads(run("review", "--phase=mutate", "--policy", old_policy, stdin=review(obj)).stdout)["response"], obj)
    install(api, rules=OWNER % "storage")
    api.store(*stored, *services(2, "lab"))
    report = printed(api, *INSTALLED)
    assert report.count("example.com/owner=storage (new value)") == 1 and "warning:" not in report
    assert all(obj["metadata"]["name"] in report for obj in stored)
    warnings = report_of(api, *INSTALLED)["summary"]["warnings"]
    assert f"{warnings} warnings ({warnings} for pending annotations)" in report and warnings == 15
    assert max(len(line) for line in report.split(ANNOTATE)[0].splitlines()) <= 120


@pytest.mark.parametrize("mode", ["enforce", "audit"])
def test_healthy_services_do_not_bury_an_error_of_check(tmp_path, mode):
    def checked(count):
        (tmp_path / "policy.yaml").write_text(POLICY_HEAD)
        manifests = "\n---\n".join(map(json.dumps, [*services(count), overrides(MISSPELT)]))
        return run("check", "-", "--policy", tmp_path / "policy.yaml", "--mode", mode, stdin=manifests).stdout.decode()

    single, many = checked(1), checked(14)
    assert "traces-component-0  -:1" in single and '"3200"' in single
    assert len(many.splitlines()) <= len(single.splitlines()) + 4 and many.count("prometheus.io/port=3200") == 1
    assert many.index("unknown-field") < many.index("14 Services in tempo lack annotations")
    assert ("(42 for pending annotations)" in many) == (mode == "audit")
