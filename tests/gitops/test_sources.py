"""Each certificates.source, from `helm install` to an answer: the API server trusts what the installed Deployment serves."""

import pytest

from harness.installation import NAME
from harness.load import Load
from harness.processes import wait_until
from harness.sources import by_hand, by_openshift, patches_and_refuses

ENFORCE = ("--set", "mode=enforce")


def by_helm(release):
    release.install()


def by_cert_manager(release):
    release.arguments += ("--set", "certificates.source=cert-manager")
    release.install()
    wait_until(lambda: None not in release.ca_bundles(), "cainjector to write the caBundle")


@pytest.mark.parametrize("install", [by_helm, by_hand, by_cert_manager, by_openshift], ids=lambda f: f.__name__)
def test_the_api_server_trusts_what_was_installed_and_still_does_after_an_upgrade(cluster, release, install):
    release.arguments += ENFORCE
    install(release)
    release.run_pods()
    assert patches_and_refuses(cluster)
    trusted = release.ca_bundles()
    release.upgrade("--set", "commonLabels.team=a")
    assert release.ca_bundles() == trusted and len(trusted) == 1
    assert patches_and_refuses(cluster)


def asked_to_renew(release):
    """What `cmctl renew` does. False while cert-manager is still writing about the last time."""
    condition = {"type": "Issuing", "status": "True", "reason": "ManuallyTriggered", "message": "renewed by a test",
                 "lastTransitionTime": "2026-01-01T00:00:00Z"}
    certificate = f"/apis/cert-manager.io/v1/namespaces/{release.namespace}/certificates/{NAME}"
    stored = release.cluster.api.request("GET", certificate).body
    stored["status"]["conditions"].append(condition)
    return release.cluster.api.request("PUT", f"{certificate}/status", stored).ok


def renewed(release):
    """The certificate that cert-manager makes next, once every pod serves it."""
    before = release.secret("cert-manager-tls")["data"]["tls.crt"]
    wait_until(lambda: asked_to_renew(release), "cert-manager to be asked")
    wait_until(lambda: release.secret("cert-manager-tls")["data"]["tls.crt"] != before, "a new certificate")
    release.sync_and_wait("certificate")
    return release.secret("cert-manager-tls")["data"]


def test_no_call_fails_while_cert_manager_renews_the_certificate(cluster, release):
    release.arguments += ENFORCE
    by_cert_manager(release)
    release.run_pods()
    with Load(cluster, cluster.create_namespace("load")) as load:
        keys = {renewed(release)["tls.key"] for _ in range(4)}
    assert len(keys) == 4 and len(release.ca_bundles()) == 1
    assert (load.result["failed"], load.result["unpatched"]) == (0, 0), load.result["examples"]
    assert load.result["requests"] > 10 * len(keys), load.result  # some during each renewal, however quick that is
    release.cut_connections()  # the API server keeps them for long, and only a new one shows the new certificate
    assert patches_and_refuses(cluster)


def test_uninstall_leaves_only_the_secrets_that_cert_manager_keeps(cluster, release):
    before = cluster.everything()
    by_cert_manager(release)
    release.helm("uninstall", "--wait", "--timeout=60s")
    kept = {("Secret", release.namespace, f"{NAME}-cert-manager-{suffix}") for suffix in ("ca", "tls")}
    wait_until(lambda: cluster.everything() == before | kept, "everything else to be gone")


@pytest.mark.parametrize("cluster", ["helm4"], indirect=True)
def test_helm_4_takes_the_ca_over_from_cert_manager_if_forced_to(release):
    release.upgrade("--install", "--set", "certificates.source=cert-manager")
    wait_until(lambda: None not in release.ca_bundles(), "cainjector to write the caBundle")
    with pytest.raises(AssertionError, match='conflicts with "cert-manager-cainjector"'):
        release.upgrade()
    release.upgrade("--force-conflicts")
    assert release.ca_bundles() == {release.secret("helm-tls")["data"]["ca.crt"]}
