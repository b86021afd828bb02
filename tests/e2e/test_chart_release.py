"""A release of the chart from install to uninstall: the API server calls what the installed Deployment starts."""

import base64
import os
import signal

import pytest

from harness.installation import CONFIGURATIONS, NAME
from harness.objects import BAD_OVERRIDES, tenants, unique
from harness.release import CHART, Release
from harness.sources import by_hand, by_openshift, patches_and_refuses
from harness.tools import make_certs

ENFORCE = ["--set", "mode=enforce"]
RENEW_AFTER = "tempo-admission.io/renew-after"


@pytest.fixture
def release(cluster, folder):
    release = Release(cluster, folder / unique("chart"), *ENFORCE)
    yield release
    release.stop()


def by_cert_manager(release):
    release.arguments += ("--set", "certificates.source=cert-manager")
    release.install()
    release.act_as_cert_manager()


@pytest.mark.parametrize("install", [Release.install, by_hand, by_cert_manager, by_openshift], ids=lambda f: f.__name__)
def test_each_source_gives_a_certificate_that_the_api_server_trusts(cluster, cert_manager, release, install):
    install(release)
    release.run_pods()
    assert patches_and_refuses(cluster)


def certificate(secret, key="tls.crt"):
    return base64.b64decode(secret["data"][key]).decode()


def make_due(release, suffix):
    """The day has come on which the next upgrade makes a new one."""
    due = {"metadata": {"annotations": {RENEW_AFTER: "2020-01-01"}}}
    assert release.cluster.api.merge("Secret", release.namespace, f"{NAME}-{suffix}", due).ok


def versions(release):
    return {suffix: release.secret(suffix)["metadata"]["resourceVersion"] for suffix in ("helm-ca", "helm-tls")}


def test_the_certificate_of_helm_lasts_and_is_renewed(cluster, release):
    release.start()
    first, bundles = release.secret("helm-tls"), release.ca_bundles()
    assert bundles == {first["data"]["ca.crt"]}
    release.upgrade("--set", "commonLabels.team=a")
    assert release.ca_bundles() == bundles and release.secret("helm-tls")["data"] == first["data"]

    make_due(release, "helm-tls")
    release.upgrade()
    renewed = release.secret("helm-tls")
    assert certificate(renewed) != certificate(first) and release.ca_bundles() == bundles
    assert renewed["metadata"]["annotations"][RENEW_AFTER] > "2026"
    release.sync_and_wait("certificate")
    assert patches_and_refuses(cluster)

    release.helm("rollback", "1")
    assert release.secret("helm-tls")["data"] == first["data"]
    release.sync_and_wait("certificate")
    assert patches_and_refuses(cluster)


def test_a_new_ca_is_trusted_together_with_the_old_one(cluster, release):
    release.start()
    old = certificate(release.secret("helm-ca"))
    make_due(release, "helm-ca")
    release.upgrade()
    new = certificate(release.secret("helm-ca"))
    assert new != old and certificate(release.secret("helm-tls"), "ca.crt") == new + old
    assert patches_and_refuses(cluster)  # the pods still serve the old certificate
    release.sync_and_wait("certificate")
    assert patches_and_refuses(cluster)


def test_upgrade_with_the_same_values_writes_nothing(release):
    release.install()
    before = versions(release)
    release.upgrade()
    assert versions(release) == before


def test_a_secret_of_make_certs_outlives_the_one_of_helm(cluster, release):
    release.install()
    make_certs("issue", release.certificates, "--namespace", release.namespace)
    cluster.kubectl("apply", "-f", str(release.certificates / "secret.yaml"))
    release.upgrade("--set", "certificates.source=secret", "--set", f"certificates.secret.name={NAME}-tls",
                    "--set-file", f"certificates.secret.caBundle={release.certificates / 'ca-bundle.crt'}")
    assert cluster.api.get("Secret", release.namespace, f"{NAME}-tls").ok


def test_uninstall_leaves_nothing_behind(cluster, release):
    release.start()
    release.upgrade("--set", "replicaCount=3")
    release.helm("rollback")
    release.helm("uninstall")
    assert release.left_behind() == []
    assert all(cluster.api.get(kind, None, NAME).code == 404 for kind in CONFIGURATIONS)


def test_an_installer_without_the_right_to_look_is_told_which_it_is(release):
    with pytest.raises(AssertionError, match='cannot get resource "services" in API group "" in the namespace "default"'):
        release.helm("install", str(CHART), "--dry-run=server", "--kube-as-user=installer")


def test_a_webhook_that_stops_answering_blocks_no_write_with_the_longest_timeout(cluster, folder):
    """On a connection that is open already, no shorter timeout of the handshake ends the wait."""
    with Release(cluster, folder / "stopped", "--set", "mode=enforce,failurePolicy=Ignore,timeoutSeconds=30", replicas=1) as release:
        both_files = tenants(cluster.create_namespace("stopped"), BAD_OVERRIDES)
        both_files["data"]["tempo.yaml"] = "storage: {trace: {backend: local}}\n"
        harmless = both_files | {"data": both_files["data"] | {"overrides.yaml": "overrides: {}\n"}}
        assert cluster.api.create(harmless, dry_run=True).ok
        os.kill(release.replicas[0].process.pid, signal.SIGSTOP)
        assert cluster.api.create(both_files).code == 201
