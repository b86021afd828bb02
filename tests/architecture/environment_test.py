"""The user's settings and tools do not reach the tests."""

import os
import sys
import unittest

from in_folder import InFolder
from rooms import ROOT

# These tests run under the repository's pytest.ini and conftest.py, and each fails if it sees a setting of the user's.
PROBES = '''
import os, subprocess
from support.environment import PYTHON_SHEBANG

def test_git(tmp_path):
    (tmp_path / "values.yaml").touch()
    identity = ["-c", "user.name=a", "-c", "user.email=a@example.com"]
    for command in ("init", "add values.yaml", "commit --message=a", "tag v1"):
        subprocess.run(["git", *identity, *command.split()], cwd=tmp_path, check=True)
    assert (tmp_path / ".git").is_dir()

def test_colors():
    assert not {"NO_COLOR", "FORCE_COLOR"} & os.environ.keys()

def test_yq():
    assert subprocess.check_output(["yq", "-c", "."], input=b"a: 1") == b'{"a":1}\\n'

def test_stand_in(tmp_path):
    (tmp_path / "tool").write_text(PYTHON_SHEBANG)
    (tmp_path / "tool").chmod(0o755)
    subprocess.run(tmp_path / "tool", check=True)
'''


class Environment(InFolder):
    def test_pytest_ignores_the_users_settings_in_a_path_with_a_space(self):
        for name in ("pytest.ini", "tests/conftest.py", "tests/support/__init__.py", "tests/support/environment.py"):
            self.write(name, (ROOT / name).read_text())
        self.write("tests/test_probes.py", PROBES)
        self.write(".gitconfig", "[tag]\ngpgSign = true\n[gpg]\nprogram = false\n")
        self.write(".config/git/ignore", "*.yaml\n")
        self.write("bin/yq", "#!/bin/sh\nexit 1\n")
        (self.folder / "my tools").symlink_to(sys.prefix)
        python = self.folder / "my tools" / os.path.relpath(sys.executable, sys.prefix)
        done = self.call("env", f"HOME={self.folder}", f"GIT_DIR={self.folder}/repository", "NO_COLOR=1", "FORCE_COLOR=1",
                         python, "-m", "pytest", "tests/test_probes.py")
        self.assertIn("4 passed", done.stdout)


if __name__ == "__main__":
    unittest.main()
