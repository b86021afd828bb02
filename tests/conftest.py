"""Applies to every run of pytest below this folder."""

from support import environment


def pytest_sessionstart():
    # pytest has chosen its own colours by now, so it still respects the user's NO_COLOR.
    environment.isolate()
