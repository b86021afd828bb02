import json

import pytest
import yaml

from harness.control_plane import ControlPlane
from harness.installation import NAMESPACE, Installation
from harness.objects import unique
from harness.processes import wait_until
from harness.release import INSTALLED
from harness.session import end_politely, folder_of
from harness.tools import CACHE, make_certs


def pytest_sessionstart(session):
    end_politely()


@pytest.fixture(scope="session")
def folder(request):
    with folder_of(request.session, "e2e") as path:
        yield path


@pytest.fixture(scope="session")
def cluster(folder):
    control_plane = ControlPlane(folder / "control-plane")
    try:
        control_plane.start()
        yield control_plane
    finally:
        control_plane.stop()


@pytest.fixture(scope="session")
def cert_manager(cluster):
    """The API of cert-manager: its real CRDs, no controller."""
    for name in ("certificates", "issuers"):
        definition = yaml.safe_load((CACHE / "crds" / f"crd-{name}.yaml").read_text())
        definition["metadata"] = {"name": definition["metadata"]["name"]}
        cluster.kubectl("create", "-f", "-", stdin=json.dumps(definition))
    wait_until(lambda: {"Certificate", "Issuer"} <= published_kinds(cluster.api),
               "the API server to publish cert-manager's kinds")


def published_kinds(api):
    """The kinds of cert-manager in the API server's OpenAPI document, which gets them one definition at a time."""
    answer = api.request("GET", "/openapi/v3/apis/cert-manager.io/v1")
    schemas = answer.body["components"]["schemas"] if answer.ok else {}
    return {name.rsplit(".", 1)[-1] for name in schemas}


@pytest.fixture(scope="session")
def local_certificate(folder):
    """A folder with a certificate for localhost and its CA, unknown to every webhook configuration."""
    make_certs("dev", folder / "local-certificate")
    return folder / "local-certificate"


@pytest.fixture(scope="module")
def install(cluster, folder):
    """install(overlay, ...) -> Installation; at most one at a time, stopped with the module."""
    current = []

    def stop():
        while current:
            current.pop().stop()

    def start(overlay, **options):
        stop()
        current.append(Installation(cluster, folder / unique(overlay), overlay, **options))
        current[0].start()
        return current[0]

    yield start
    stop()


@pytest.fixture
def documented_installation(cluster, folder):
    """Does what the cluster would, once a page's command has installed the program."""
    cluster.kubectl("delete", INSTALLED, "--all", "--namespace", NAMESPACE)  # Other tests leave theirs.
    installation = Installation(cluster, folder / unique("documented"))
    yield installation
    installation.stop()
