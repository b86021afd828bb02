""".ci/run and the scripts around it, in a folder in which `make` is a script that does as the test says."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import yaml
from rooms import ROOT

GATE = ["test", "lint", "e2e", "chart", "package"]


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, text):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(0o755)

    def call(self, *command, path=None):
        environment = {"PATH": path or f"{self.folder}/bin:{os.environ['PATH']}"}
        return subprocess.run(command, cwd=self.folder, env=environment, capture_output=True, text=True, timeout=60, check=False)


class Run(InFolder):
    def ci(self, *arguments, make="true", minutes=None):
        """Returns the exit code and the result of each stage that ran."""
        script = (ROOT / ".ci/run").read_text()
        self.write(".ci/run", re.sub(r"(?m)^(e2e +gate +)\d+", rf"\g<1>{minutes}", script) if minutes else script)
        self.write("bin/make", f"#!/bin/sh\n{make}\n")
        for name in ("setup.sh", "fresh-debian.sh", "conformance.py"):
            self.write(f"scripts/{name}", "#!/bin/sh\n")
        self.write("build/results.xml", "")
        done = self.call("bash", ".ci/run", *arguments)
        return done.returncode, dict(re.findall(r"(?m)^=== (\S+): (.*) after", done.stdout))

    def test_the_gate_is_the_default(self):
        self.assertEqual((0, dict.fromkeys(GATE, "passed")), self.ci())

    def test_a_stage_that_fails_fails_the_run_and_the_others_go_on(self):
        self.assertEqual((1, {**dict.fromkeys(GATE, "passed"), "lint": "FAILED"}), self.ci(make='[ "$1" != lint ]'))

    def test_a_stage_that_does_not_finish_fails_the_run(self):
        code, stages = self.ci(make='[ "$1" != e2e ] || exec sleep 600', minutes=0.002)
        self.assertEqual((1, "FAILED, not finished"), (code, stages["e2e"]))

    def test_an_unknown_stage_is_a_usage_error(self):
        self.assertEqual((2, {}), self.ci("tests"))

    def test_the_workflows_run_every_stage(self):
        def stages_of(name):
            jobs = yaml.safe_load((ROOT / ".github/workflows" / name).read_text())["jobs"].values()
            return {stage for job in jobs for item in json.loads(job["with"]["stages"]) for stage in item.split()}

        self.assertEqual(set(GATE), stages_of("ci.yml"))
        needs_micromamba = {"node"}
        self.assertEqual(set(self.ci("all")[1]) - needs_micromamba, stages_of("ci.yml") | stages_of("nightly.yml"))


class NewFiles(InFolder):
    def setUp(self):
        super().setUp()
        self.call("git", "init")
        for name in ("old.py", "added.cpp", "removed.hpp", "page.md"):
            self.write(name, "\n")
        self.write("spared", "old.py\n")
        self.call("git", "add", "--all")

    def test_a_source_is_new_unless_it_is_listed_and_no_commit_is_needed(self):
        (self.folder / "removed.hpp").unlink()
        self.write("untracked.py", "\n")
        self.assertEqual(["added.cpp", "untracked.py"], self.call(ROOT / "scripts/new-files.sh", "spared").stdout.split())

    def test_a_listed_file_that_was_moved_is_named(self):
        self.call("git", "mv", "old.py", "moved.py")
        done = self.call(ROOT / "scripts/new-files.sh", "spared")
        self.assertEqual((1, "", "old.py"), (done.returncode, done.stdout, done.stderr.split()[-1]))


class Setup(InFolder):
    def test_without_apt_it_names_the_libraries_and_the_dockerfile(self):
        for program in ("bash", "cat", "dirname", "head", "sed", "sort"):
            (self.folder / program).symlink_to(shutil.which(program))
        done = self.call(ROOT / "scripts/setup.sh", "build", path=str(self.folder))
        self.assertEqual(1, done.returncode)
        self.assertIn("Dockerfile", done.stderr)
        for library, version in re.findall(r"find_package\((\w+) ([\d.]+)", (ROOT / "cmake/dependencies.cmake").read_text()):
            self.assertIn(f"{library} {version}", done.stderr)


if __name__ == "__main__":
    unittest.main()
