"""A plugin of pytest: a test fails if the builds differ in it, even if it ignores the exit code or the exception that says so."""

import collections
import contextlib
import difflib
import os
import time
from fnmatch import fnmatch
from pathlib import Path

import pytest
from fake_api_server import FakeApiServer
from left_out import LEFT_OUT

totals = collections.Counter()
differences = []
mocks = set()
enter_mock, exit_mock = FakeApiServer.__enter__, FakeApiServer.__exit__
FakeApiServer.__enter__ = lambda api: mocks.add(api) or enter_mock(api)
FakeApiServer.__exit__ = lambda api, *_: mocks.discard(api) or exit_mock(api)


def containers(holder, depth):
    """Yields the lists and dictionaries down to this depth."""
    for value in list(holder.values()) if depth and isinstance(holder, dict) else []:
        if isinstance(value, (list, dict)):
            yield value
            yield from containers(value, depth - 1)


@contextlib.contextmanager
def mocks_rewound():
    """Undoes what a build does to the fake API servers, so that the other build meets the same faults and objects."""
    saved = [(live, live.copy()) for api in list(mocks) for live in containers(vars(api), depth=2)]
    yield
    for live, before in saved:
        if live != before:
            live.clear()
            (live.update if isinstance(live, dict) else live.extend)(before)


def compare(kind, call, text_of):
    """Returns `call("NEW")`, whose text must be that of `call("OLD")`."""
    for _ in range(3):
        second = int(time.time())
        with mocks_rewound():
            old = text_of(call("OLD"))
        new = text_of(result := call("NEW"))
        if old == new:
            totals[kind] += 1
            return result
        if second == int(time.time()):  # Otherwise the texts may differ only in the time.
            break
    differences.extend(["the builds differ:", *difflib.unified_diff(old.splitlines(), new.splitlines(), "OLD", "NEW", lineterm="")])
    return result


@pytest.fixture(autouse=True)
def builds_agree(tmp_path):
    outcomes = Path(f"{tmp_path}.outcomes")
    outcomes.touch()
    os.environ.update(TEST_FOLDER=str(tmp_path), OUTCOMES=str(outcomes))
    yield
    del os.environ["TEST_FOLDER"], os.environ["OUTCOMES"]
    lines = outcomes.read_text().splitlines()
    totals.update(line.removeprefix("equal ") for line in lines if line.startswith("equal "))
    found = differences + [line for line in lines if not line.startswith("equal ")]
    differences.clear()
    if found:
        pytest.fail("\n".join(found), pytrace=False)


def pytest_collection_modifyitems(items):
    for item in items:
        for reason, patterns in LEFT_OUT.items():
            if any(fnmatch(item.nodeid.partition("[")[0], f"tests/functional/{pattern}") for pattern in patterns):
                item.add_marker(pytest.mark.skip(reason=reason))


def pytest_terminal_summary(terminalreporter):
    terminalreporter.write_line("equal in both builds: " + ", ".join(f"{count} {kind}" for kind, count in sorted(totals.items())))
