"""Argo CD and Flux apply the same manifests again and again: nothing that this project adds looks like drift to them."""

import pytest
import yaml

from drift import BY_ARGO_CD, as_list, difference
from harness import charts
from harness.installation import CONFIGURATIONS, NAME
from harness.objects import unique
from harness.processes import wait_until
from harness.release import CHART, Release

WITHOUT_A_CLUSTER = {
    "cert-manager": [],
    "openshift": [],
    "secret": ["--set", "certificates.secret.name=given",
               "--set", "certificates.secret.caBundle=-----BEGIN CERTIFICATE-----"],
}


def rendered(cluster, namespace, source, *arguments):
    """As Argo CD's repository server does, which has no cluster."""
    return cluster.helm("template", NAME, str(CHART), "--namespace", namespace, "--include-crds", "--kube-version=1.34",
                        "--api-versions=cert-manager.io/v1", "--set", f"certificates.source={source}", *arguments).stdout


def objects(text, namespace):
    """Those of a chart for one application. Charts may leave the namespace to whoever applies them."""
    made = [obj for obj in yaml.safe_load_all(text) if obj]
    for obj in made:
        if obj["kind"] not in CONFIGURATIONS and not obj["kind"].startswith(("ClusterRole", "ValidatingAdmissionPolicy")):
            obj["metadata"]["namespace"] = namespace
    return made


@pytest.fixture
def application(whole_cluster):
    """(namespace, objects) of this chart, not applied yet."""
    namespace = whole_cluster.create_namespace("gitops")
    permissions = "events.enabled=true,scan.enabled=true,scan.reports=true,scan.annotate=true"
    made = objects(rendered(whole_cluster, namespace, "cert-manager", "--set", permissions), namespace)
    yield namespace, made
    whole_cluster.kubectl("delete", "--ignore-not-found", "-f", "-", stdin=as_list(made))


@pytest.fixture
def tempo(whole_cluster, folder):
    """The same for Tempo's chart, while the webhook patches its Services."""
    webhook = Release(whole_cluster, folder / unique("chart"), "--set", "mode=enforce")
    try:
        webhook.start()
        namespace = whole_cluster.create_namespace("tempo")
        text = whole_cluster.helm("template", "t", *charts.arguments(charts.NEWEST), "--namespace", namespace).stdout
        yield namespace, objects(text, namespace)
    finally:
        webhook.stop()


def injected(cluster):
    return all("caBundle" in webhook["clientConfig"] for kind in CONFIGURATIONS
               for webhook in cluster.api.get(kind, None, NAME).body["webhooks"])


def patched(cluster, namespace):
    return any("prometheus.io/scrape" in service["metadata"].get("annotations", {})
               for service in cluster.api.list("Service", namespace))


@pytest.mark.parametrize("source", WITHOUT_A_CLUSTER)
def test_two_renders_are_the_same_bytes(cluster, source):
    first, second = (rendered(cluster, "argocd", source, *WITHOUT_A_CLUSTER[source]) for _ in range(2))
    assert first == second and "MutatingWebhookConfiguration" in first


def test_argo_cd_sees_no_difference_after_cainjector_wrote_the_ca(whole_cluster, application):
    _, made = application
    whole_cluster.kubectl("apply", *BY_ARGO_CD, "-f", "-", stdin=as_list(made))
    wait_until(lambda: injected(whole_cluster), "cainjector to write the caBundle")
    assert difference(whole_cluster, made) == ""


def test_argo_cd_sees_no_difference_after_the_webhook_patched_services(whole_cluster, tempo):
    namespace, made = tempo
    whole_cluster.kubectl("apply", *BY_ARGO_CD, "-f", "-", stdin=as_list(made))
    assert patched(whole_cluster, namespace)
    assert difference(whole_cluster, made) == ""


def test_flux_applies_the_chart_again_without_drift(whole_cluster, application):
    _, made = application
    assert set(whole_cluster.flux(as_list(made)).values()) == {"created"}
    wait_until(lambda: injected(whole_cluster), "cainjector to write the caBundle")
    assert set(whole_cluster.flux(as_list(made)).values()) == {"unchanged"}


def test_flux_applies_patched_services_again_without_drift(whole_cluster, tempo):
    namespace, made = tempo
    assert set(whole_cluster.flux(as_list(made)).values()) == {"created"}
    assert patched(whole_cluster, namespace)
    assert set(whole_cluster.flux(as_list(made)).values()) == {"unchanged"}
