"""The base of the tests that run the repository's scripts in a temporary folder."""

import os
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

PATIENCE_SECONDS = 60  # Only a test that fails waits this long.


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)

    def variables(self, path=None):
        """Returns the whole environment of a script. It has no HOME, so Git reads none of the user's settings."""
        return {"PATH": path or f"{self.folder}/bin:{os.environ['PATH']}", "GIT_CONFIG_NOSYSTEM": "1"}

    def call(self, *command, path=None):
        return subprocess.run(command, cwd=self.folder, env=self.variables(path), capture_output=True, text=True, timeout=600, check=False)

    def start(self, *command, stdout=subprocess.DEVNULL):
        """Starts a command in a process group of its own, in which no signal is ignored. Its standard error goes to the file `errors`."""
        with (self.folder / "errors").open("w") as errors:
            return subprocess.Popen(["env", "--default-signal", *command], cwd=self.folder, env=self.variables(), stdout=stdout,
                                    stderr=errors, start_new_session=True)

    def wait_while_running(self, process, condition):
        """Waits until the condition holds, and fails if the started process ends first."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not condition():
            self.assertTrue(process.poll() is None and time.monotonic() < deadline, (self.folder / "errors").read_text())
            time.sleep(0.01)
