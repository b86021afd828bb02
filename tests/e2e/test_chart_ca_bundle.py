"""With a Secret of the user's, the chart refuses a new caBundle only if that bundle certainly cannot verify the certificate."""

import base64
import subprocess

import pytest
from harness.installation import NAME
from harness.objects import unique
from harness.release import Release

REFUSED = "caBundle lacks the CA that signed the certificate in the Secret given"
EC = ["ec", "-pkeyopt", "ec_paramgen_curve:P-256"]
# Each certificate has a subject, an issuer, a key and a lifetime. Dates after 2049 have another encoding.
CERTIFICATES = {
    "installed": ("/CN=Installed root", None, EC, 30),
    "old": ("/O=Example/CN=Old root", None, EC, 30),
    "root": ("/DC=com/DC=example/O=Bücher/CN=Root", None, ["rsa:2048"], 20000),
    "intermediate": ("/O=Example/CN=Intermediate", "root", EC, 15000),
    "leaf": ("/CN=leaf", "intermediate", EC, 30),
}


@pytest.fixture(scope="module")
def pem(tmp_path_factory):
    """Returns the text of a file with the named certificates."""
    folder = tmp_path_factory.mktemp("authorities")
    for name, (subject, issuer, key, days) in CERTIFICATES.items():
        signed = ["-CA", f"{issuer}.crt", "-CAkey", f"{issuer}.key"] if issuer else []
        subprocess.run(["openssl", "req", "-x509", "-utf8", "-noenc", "-newkey", *key, "-subj", subject, "-days", str(days),
                        "-keyout", f"{name}.key", "-out", f"{name}.crt", *signed], cwd=folder, check=True, capture_output=True)
    return lambda *names: "".join((folder / f"{name}.crt").read_text() for name in names)


@pytest.fixture(scope="module")
def release(cluster, folder, pem):
    release = Release(cluster, folder / unique("chart"),
                      "--set", "certificates.source=secret,certificates.secret.name=given")
    (release.folder / "installed.crt").write_text(pem("installed"))
    release.upgrade("--install", "--set-file", f"certificates.secret.caBundle={release.folder / 'installed.crt'}")
    yield release
    release.stop()


def try_upgrade(release, bundle, served, **metadata):
    """Stores the Secret, unless `served` is None, and upgrades in a dry run."""
    release.cluster.api.delete("Secret", release.namespace, "given")
    if served is not None:
        assert release.cluster.api.create({"apiVersion": "v1", "kind": "Secret",
                                           "metadata": {"name": "given", "namespace": release.namespace, **metadata},
                                           "data": {"tls.crt": base64.b64encode(served.encode()).decode()}}).ok
    (release.folder / "bundle.crt").write_text(bundle)
    release.upgrade("--dry-run=server", "--set-file", f"certificates.secret.caBundle={release.folder / 'bundle.crt'}")


@pytest.mark.parametrize(("bundle", "served"), [
    ("old", "leaf"), ("old", "leaf intermediate"), ("old", "root"), ("root", "leaf")])
def test_a_bundle_without_an_issuer_of_the_chain_is_refused(release, pem, bundle, served):
    with pytest.raises(AssertionError, match=REFUSED):
        try_upgrade(release, pem(*bundle.split()), pem(*served.split()))


@pytest.mark.parametrize(("bundle", "served"), [
    ("root", "leaf intermediate"), ("old root", "leaf intermediate root"), ("intermediate old", "leaf"),
    ("leaf", "leaf"), ("root", "root")])
def test_a_bundle_that_verifies_the_chain_passes(release, pem, bundle, served):
    try_upgrade(release, pem(*bundle.split()), pem(*served.split()))


def test_comments_and_the_line_ends_of_windows_change_nothing(release, pem):
    try_upgrade(release, f"# Old - 2020\n{pem('old')}subject=Root\n{pem('root')}".replace("\n", "\r\n"), pem("leaf", "intermediate"))


@pytest.mark.parametrize("served", [None, "", "placeholder", "-----BEGIN CERTIFICATE-----\n?\n-----END CERTIFICATE-----\n"])
def test_a_secret_without_a_certificate_passes(release, pem, served):
    try_upgrade(release, pem("old"), served)


@pytest.mark.parametrize("metadata", [
    {"annotations": {"meta.helm.sh/release-name": NAME}},
    {"annotations": {"cert-manager.io/certificate-name": "own"}},
    {"ownerReferences": [{"apiVersion": "external-secrets.io/v1", "kind": "ExternalSecret", "name": "given", "uid": "1"}]},
], ids=["this release", "cert-manager", "an owner"])
def test_a_secret_that_may_change_with_the_upgrade_passes(release, pem, metadata):
    try_upgrade(release, pem("old"), pem("leaf"), **metadata)


def test_an_unchanged_bundle_passes_even_if_it_is_wrong(release, pem):
    """The way back to audit must stay open in an outage."""
    try_upgrade(release, pem("installed"), pem("leaf"))
