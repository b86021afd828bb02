"""Fixtures: certificates made once, servers ended with their test."""

import gc
import itertools

import pytest

from support.program import Serve, make_certificates

# The tests parse many large reports, which have no cycles. By default, Python looks for cycles after each 700 new objects.
gc.set_threshold(100_000)

FOLDER_NUMBERS = itertools.count()


@pytest.fixture
def tmp_path(tmp_path_factory):
    """Replaces the fixture of pytest, which lists the folders of all earlier tests to find a free number."""
    return tmp_path_factory.mktemp(f"test{next(FOLDER_NUMBERS)}", numbered=False)


@pytest.fixture(scope="session")
def certs(tmp_path_factory):
    return make_certificates(tmp_path_factory.mktemp("certs"))


@pytest.fixture
def serve(certs, tmp_path):
    """serve(*arguments) starts a server; each ends with the test."""
    started = []

    def start(*arguments, certs=certs, **options):
        server = Serve(certs, tmp_path / f"serve-{len(started)}.log", *arguments, **options)
        started.append(server)
        return server

    yield start
    for server in started:
        server.__exit__()


@pytest.fixture
def policy(tmp_path):
    """policy(text) writes a policy file with the two lines that every one begins with."""

    def write(text, name="policy.yaml"):
        path = tmp_path / name
        path.write_text("apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\n" + text)
        return path

    return write
