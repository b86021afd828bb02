"""The fixture that most tests of the scan share. A file that needs stored objects defines its own."""

import pytest
from fake_api_server import FakeApiServer


@pytest.fixture
def api(certs, tmp_path):
    with FakeApiServer(certs, tmp_path) as server:
        yield server
