"""Makes the tests independent of the user's Git configuration, colour settings and tools.

tests/conftest.py applies it to every run of pytest. The tests in tests/architecture run their scripts in an empty environment.
"""

import atexit
import os
import shutil
import sys
import tempfile
from pathlib import Path

# The first line of a Python script that stands in for a tool. The kernel ends the interpreter's path at a space, so the line
# names the real interpreter and not the link in the clone's .venv. The options make it start quickly.
PYTHON_SHEBANG = f"#!{os.path.realpath(sys.executable)} -IS"

# Git reads the user's ignore and attributes files even without a configuration file. In a CI container, the clone belongs to
# another user, and so needs safe.directory.
GIT_CONFIG = """\
[core]
    excludesFile = /dev/null
    attributesFile = /dev/null
[safe]
    directory = *
"""
COLOR_VARIABLES = {"NO_COLOR", "FORCE_COLOR", "CLICOLOR", "CLICOLOR_FORCE"}
# Other programs have the same names as these tools. The right ones are installed beside the Python that runs the tests.
PYTHON_TOOLS = ["yq"]


def isolate():
    """Changes the environment of this process, which every program that a test starts inherits."""
    folder = Path(tempfile.mkdtemp(prefix="tempo-admission-tests-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)

    for name in list(os.environ):
        # A Git hook that runs the tests passes variables such as GIT_DIR, which would direct them to the user's repository.
        if name in COLOR_VARIABLES or (name.startswith("GIT_") and not name.startswith("GIT_SSL_")):
            del os.environ[name]
    (folder / "gitconfig").write_text(GIT_CONFIG)
    os.environ.update(GIT_CONFIG_GLOBAL=str(folder / "gitconfig"), GIT_CONFIG_NOSYSTEM="1")

    (folder / "bin").mkdir()
    for name in PYTHON_TOOLS:
        if (tool := Path(sys.executable).with_name(name)).exists():
            (folder / "bin" / name).symlink_to(tool)
    os.environ["PATH"] = f"{folder / 'bin'}{os.pathsep}{os.environ['PATH']}"
