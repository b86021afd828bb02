"""One cluster for the whole run; each test has a release in a namespace of its own."""

import pytest

from cluster import HELMS, Cluster
from harness.objects import unique
from harness.release import Release
from harness.session import end_politely, folder_of


def pytest_sessionstart(session):
    end_politely()


@pytest.fixture(scope="session")
def folder(request):
    with folder_of(request.session, "gitops") as path:
        yield path


@pytest.fixture(scope="session")
def whole_cluster(folder):
    cluster = Cluster(folder / "control-plane")
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.stop()


@pytest.fixture(params=HELMS)
def cluster(whole_cluster, request):
    """The cluster as each Helm sees it."""
    return whole_cluster.seen_by(request.param)


@pytest.fixture
def release(cluster, folder):
    release = Release(cluster, folder / unique("chart"), "--wait", "--timeout=60s")
    yield release
    release.stop()
