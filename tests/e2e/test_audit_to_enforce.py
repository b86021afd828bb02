"""docs/install.md and audit-mode.md from audit to enforce, beside two Tempos, with nothing but Helm values."""

import json
import re
from dataclasses import replace

import pytest
from harness.documented import Reader, sections, shell_blocks
from harness.documented_steps import (
    OPERATE,
    UPGRADE,
    add_values,
    edit_values,
    follow,
    has_first_annotations,
    install_with_helm,
    uninstall,
    upgrade,
)
from harness.installation import NAME
from harness.objects import BAD_OVERRIDES, service, tenants
from harness.processes import wait_until
from harness.release import Release
from harness.reports import DEFINITIONS, report_api
from harness.scanner import scan_as_installed
from support.sequences.releases import START, objects_of, runtime_of

AUDIT, SCANNING = sections("audit-mode.md"), sections("scan.md")
PROD, STAGING = "tempo-prod", "tempo-staging"
ONLY_OURS = (f"--namespace={PROD}", f"--namespace={STAGING}")  # Other tests leave their objects.


def within(namespace, one):
    return one | {"metadata": one["metadata"] | {"namespace": namespace}}


def shown_output(heading):
    return re.search(r"(?s)```text\n(.*?)```", AUDIT[heading])[1]


@pytest.fixture(params=DEFINITIONS)
def reports(cluster, request):
    with report_api(cluster, request.param) as resource:
        yield resource


@pytest.fixture
def installation(cluster, documented_installation):
    for namespace in (PROD, STAGING):
        cluster.kubectl("create", "namespace", namespace, check=False)
        for one in (*objects_of(START), service(namespace, "querier")):
            assert cluster.api.create(within(namespace, one)).ok
    assert cluster.api.create(tenants(PROD, BAD_OVERRIDES, "old-tenants")).ok
    yield documented_installation
    uninstall(documented_installation)
    for namespace in (PROD, STAGING):
        cluster.kubectl("delete", "configmaps,services,deployments,events", "--all", "--namespace", namespace)


def test_the_page_leads_from_audit_to_every_service_annotated(cluster, reports, installation):
    def shorten(namespace, days):
        return cluster.api.replace(within(namespace, runtime_of(replace(START, tenants={"billing": days}))))

    def annotated_after_a_scan():
        done = scan_as_installed(installation, *ONLY_OURS)
        assert done.returncode == 1, done.stderr
        return [name for name in (PROD, STAGING) if has_first_annotations(cluster.api.get("Service", name, "querier"))]

    def report():
        return reader.type(" ".join([shell_blocks(AUDIT["Get the report"])[0].strip(), *ONLY_OURS]), exit_codes=(1,))

    def stored_reports():
        return json.loads(reader.type(f"kubectl get {reports} -A -o json"))["items"]

    reader = Reader(cluster, installation.folder / "reader", installation.port)
    install_with_helm(reader, installation)
    installation.run_pods()

    # The page scans the whole cluster, which has the objects of other tests here.
    of_whole_cluster, notes_on_scope = re.subn(rf"  Only {PROD}.* were scanned.*\n", "", report())
    assert notes_on_scope == 1 and of_whole_cluster.endswith(shown_output("Get the report"))
    reader.type(shell_blocks(AUDIT["Share the report"])[0].replace(">", " ".join([*ONLY_OURS, ">"])))
    assert "The webhook answers the API server." in (reader.folder / "report.html").read_text()
    for heading in ("Policy reports", "Annotating existing Services"):
        add_values(SCANNING[heading], reader)
        reader.type(UPGRADE)
    assert annotated_after_a_scan() == []
    assert [report["scope"]["name"] for report in stored_reports() if report["summary"]["fail"]] == ["old-tenants"]
    assert shorten(PROD, 60).ok
    without_time = re.sub(r"\S+ \S+ UTC\n", "", shown_output("Recent writes"))
    wait_until(lambda: without_time in report(), "an Event")

    follow(AUDIT["Enforce in some namespaces only"], reader, installation)
    assert (shorten(PROD, 50).ok, shorten(STAGING, 50).ok) == (True, False)
    assert annotated_after_a_scan() == [STAGING]

    edit_values(reader, {"failurePolicy": "Fail", "policy": {"namespaceModes": None}})
    upgrade(reader, installation)
    assert not shorten(PROD, 40).ok
    assert annotated_after_a_scan() == [PROD, STAGING]

    before = stored_reports(), cluster.metric("apiserver_request_total", resource="services", verb="PATCH")
    assert [report["summary"]["pass"] for report in before[0] if report["scope"]["kind"] == "Service"] == [1, 1]
    annotated_after_a_scan()
    assert (stored_reports(), cluster.metric("apiserver_request_total", resource="services", verb="PATCH")) == before


def test_services_are_annotated_while_all_else_is_only_audited(cluster, installation):
    def refused():
        shortened = within(PROD, runtime_of(replace(START, tenants={"billing": 1})))
        return [not answer.ok for answer in (cluster.api.create(tenants(PROD, BAD_OVERRIDES), dry_run=True),
                                             cluster.api.replace(shortened, dry_run=True))]

    reader = Reader(cluster, installation.folder / "reader", installation.port)
    install_with_helm(reader, installation)
    installation.run_pods()
    recipe = AUDIT["Annotate now, and only audit the rest"]
    add_values(recipe, reader)
    upgrade(reader, installation, *shell_blocks(AUDIT["Enforce in some namespaces only"]))
    assert has_first_annotations(cluster.api.create(service(PROD), dry_run=True))
    assert refused() == [False, False]
    summary = reader.type("tempo-admission policy validate policy-values.yaml")
    assert set(re.findall(r"(?m)^  ([a-z]+)\S*: enforce", summary)) == {"services"}, summary
    add_values(recipe.replace(": audit", ": enforce"), reader)
    follow(OPERATE["Changing the policy"], reader, installation)
    assert refused() == [True, True]


@pytest.fixture
def annotating(cluster, folder):
    release = Release(cluster, folder / "annotating", "--set", "scan.enabled=true,scan.annotate=true")
    release.start()
    yield release
    release.stop()


def test_the_scanner_may_change_only_the_annotations_of_tempos_services(cluster, annotating):
    def answer_to(name, patch, user=f"system:serviceaccount:{annotating.namespace}:{NAME}-scan"):
        path = f"/api/v1/namespaces/{namespace}/services/{name}?dryRun=All"
        return cluster.api.request("PATCH", path, patch, "application/merge-patch+json", user=user)

    namespace = cluster.create_namespace("guarded")
    balancer = service(namespace, "balancer")
    balancer["spec"] = {"type": "LoadBalancer", "ports": [{"port": 3200}]}
    renamed = service(namespace, "renamed", labels={"helm.sh/chart": "tempo-distributed-3.3.0"})
    for one in (service(namespace, "querier"), renamed, balancer, service(namespace, "shop", labels={})):
        assert cluster.api.create(one).ok
    annotation = {"metadata": {"annotations": {"example.com/a": "b"}}}
    wait_until(lambda: "only Tempo's Services" in answer_to("shop", annotation).message, "the policy to be in force")
    assert answer_to("querier", annotation).ok and answer_to("renamed", annotation).ok
    assert "LoadBalancer" in answer_to("balancer", annotation).message
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "gone", "uid": "1"}
    for patch in ({"spec": {"selector": {"a": "b"}}}, {"spec": {"externalIPs": ["192.0.2.1"]}}, {"metadata": {"labels": {"a": "b"}}},
                  {"metadata": {"finalizers": ["example.com/a"]}}, {"metadata": {"ownerReferences": [owner]}}):
        assert "nothing but annotations" in answer_to("querier", patch).message
        assert answer_to("querier", patch, user=None).ok
