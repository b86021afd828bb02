""".ci/run and the scripts around it, in a folder in which `make` is a script that does as the test says."""

import json
import os
import re
import shutil
import signal
import subprocess
import unittest

import yaml
from in_folder import PATIENCE_SECONDS, InFolder
from rooms import ROOT

GATE = ["test", "lint", "syntax-13", "e2e", "chart", "package"]


class Run(InFolder):
    def ci(self, *arguments, make="true", fresh_debian="true", minutes=None):
        """Returns the exit code and the result of each stage that ran."""
        script = (ROOT / ".ci/run").read_text()
        self.write(".ci/run", re.sub(r"(?m)^(e2e +main +)\d+", rf"\g<1>{minutes}", script) if minutes else script)
        self.write("bin/make", f"#!/bin/sh\n{make}\n")
        for name in ("scripts/fresh-debian.sh", "tests/workstation/run.sh"):
            self.write(name, f"#!/bin/sh\n{fresh_debian}\n")
        for name in ("setup.sh", "conformance.py"):
            self.write(f"scripts/{name}", "#!/bin/sh\n")
        self.write("build/results.xml", "")
        done = self.call("bash", ".ci/run", *arguments)
        return done.returncode, dict(re.findall(r"(?m)^=== (\S+): (.*) after", done.stdout))

    def test_the_gate_is_the_default(self):
        self.assertEqual((0, dict.fromkeys(GATE, "passed")), self.ci())

    def test_a_stage_that_fails_fails_the_run_and_the_others_go_on(self):
        self.assertEqual((1, {**dict.fromkeys(GATE, "passed"), "lint": "FAILED"}), self.ci(make='[ "$1" != lint ]'))

    def test_the_two_groups_run_at_the_same_time_and_only_the_second_gives_way(self):
        # Each of the two stages ends only after the other one has started.
        meet = 'nice >"$1"; case $1 in e2e | lint) until [ -e e2e ] && [ -e lint ]; do sleep 0.01; done; esac'
        self.assertEqual((0, dict.fromkeys(GATE, "passed")), self.ci(make=meet, minutes=1))
        self.assertEqual([os.nice(0), 19], [int((self.folder / name).read_text()) for name in ("e2e", "lint")])

    def test_failed_tests_end_the_gate_and_the_stage_beside_them(self):
        result = self.ci(make="until [ -s pid ]; do sleep 0.01; done; false", fresh_debian="echo $$ >pid; exec sleep 600")
        self.assertEqual((1, {"test": "FAILED"}), result)
        self.assertRaises(ProcessLookupError, os.kill, int((self.folder / "pid").read_text()), 0)

    def test_the_gate_fails_if_the_second_group_is_killed(self):
        kill_grandparent = "read -r _ _ _ group _ </proc/$PPID/stat; kill -KILL $group"
        self.assertEqual((1, dict.fromkeys(["test", "package", "e2e"], "passed")), self.ci(fresh_debian=kill_grandparent))

    def test_ctrl_c_ends_both_groups(self):
        self.ci("lint", make='[ "$1" = lint ] || { echo $$ >main; exec sleep 600; }', fresh_debian="echo $$ >side; exec sleep 600")
        gate, pid_files = self.start("bash", ".ci/run"), [self.folder / "main", self.folder / "side"]
        self.wait_while_running(gate, lambda: all(file.exists() and file.read_text() for file in pid_files))
        os.killpg(gate.pid, signal.SIGINT)
        self.assertNotEqual(0, gate.wait(PATIENCE_SECONDS))
        for file in pid_files:
            self.assertRaises(ProcessLookupError, os.kill, int(file.read_text()), 0)

    def test_a_stage_that_does_not_finish_fails_the_run(self):
        code, stages = self.ci(make='[ "$1" != e2e ] || exec sleep 600', minutes=0.002)
        self.assertEqual((1, "FAILED, not finished"), (code, stages["e2e"]))

    def test_a_stage_that_cannot_run_says_so_and_fails_only_if_it_was_asked_for(self):
        self.write("bin/unshare", "#!/bin/sh\nexit 1\n")
        real = f'exec "{ROOT}/scripts/fresh-debian.sh" "$@"'
        self.assertEqual((0, {**dict.fromkeys(GATE, "passed"), "syntax-13": "NOT RUN"}), self.ci(fresh_debian=real))
        self.assertEqual((1, {"syntax-13": "NOT RUN"}), self.ci("syntax-13", fresh_debian=real))

    def test_an_unknown_stage_is_a_usage_error(self):
        self.assertEqual((2, {}), self.ci("tests"))

    def test_the_workflows_run_every_stage(self):
        def stages_of(name):
            jobs = yaml.safe_load((ROOT / ".github/workflows" / name).read_text())["jobs"].values()
            return {stage for job in jobs if "with" in job for item in json.loads(job["with"]["stages"]) for stage in item.split()}

        self.assertEqual(set(GATE), stages_of("ci.yml"))
        needs_a_core_to_itself = {"node"}
        self.assertEqual(set(self.ci("all")[1]) - needs_a_core_to_itself, stages_of("ci.yml") | stages_of("nightly.yml"))


class Jobs(InFolder):
    def jobs(self, free_gib, group="0::/"):
        self.write("bin/nproc", "#!/bin/sh\necho 16\n")
        self.write("proc/meminfo", f"MemTotal: 999999999 kB\nMemAvailable:  {free_gib << 20} kB\n")
        self.write("proc/self/cgroup", f"{group}\n")
        return int(self.call(ROOT / "scripts/jobs.sh", self.folder).stdout)

    def test_threads_and_free_memory_bound_the_jobs(self):
        self.assertEqual([1, 3, 16], [self.jobs(gib) for gib in (1, 7, 64)])

    def test_a_warning_appears_only_if_one_compiler_may_not_fit(self):
        self.jobs(64)  # This writes the files of a machine with ample memory, which the limits below then restrict.
        for limit_gib, warns in ((2, True), (3, False)):
            self.write("sys/fs/cgroup/memory.max", f"{limit_gib << 30}\n")
            done = self.call(ROOT / "scripts/jobs.sh", self.folder)
            self.assertEqual(("1\n", warns), (done.stdout, "at least 4 GiB" in done.stderr))

    def test_the_limit_of_an_outer_group_bounds_them(self):
        self.write("sys/fs/cgroup/pod/memory.max", f"{4 << 30}\n")
        self.write("sys/fs/cgroup/pod/build/memory.max", "max\n")
        self.assertEqual(2, self.jobs(64, "0::/pod/build"))

    def test_a_container_with_the_old_groups_sees_its_limit_at_the_top(self):
        self.write("sys/fs/cgroup/memory/memory.limit_in_bytes", f"{6 << 30}\n")
        self.assertEqual(3, self.jobs(64, "5:memory:/docker/abc"))

    def test_a_cpu_quota_bounds_them(self):
        self.write("sys/fs/cgroup/pod/cpu.max", "250000 100000\n")
        self.write("sys/fs/cgroup/pod/build/cpu.max", "max 100000\n")
        self.assertEqual(3, self.jobs(64, "0::/pod/build"))

    def test_a_cpu_quota_of_the_old_groups_bounds_them(self):
        for group, quota in (("", -1), ("build/", 100000)):
            self.write(f"sys/fs/cgroup/cpu/{group}cpu.cfs_quota_us", f"{quota}\n")
            self.write(f"sys/fs/cgroup/cpu/{group}cpu.cfs_period_us", "50000\n")
        self.assertEqual(2, self.jobs(64, "4:cpuset:/other\n3:cpu,cpuacct:/build"))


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


class Commit(InFolder):
    """cmake/write_commit.cmake, which tells `version` the commit."""

    def setUp(self):
        super().setUp()
        # If these sources come from an archive, Git has already replaced the placeholder with their commit.
        script = (ROOT / "cmake/write_commit.cmake").read_text()
        self.write("cmake/write_commit.cmake", re.sub(r'archived "[0-9a-f]+"', 'archived "$Format:%H$"', script))
        self.write(".gitattributes", (ROOT / ".gitattributes").read_text())
        self.call("git", "init")
        self.call("git", "add", "--all")

    def commit(self):
        self.call("git", "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--allow-empty", "--message=a")
        return self.call("git", "rev-parse", "HEAD").stdout[:8]

    def written(self, sources=".", given=""):
        self.call("cmake", f"-DSOURCES={self.folder / sources}", f"-DCOMMIT={given}", "-DOUT=out.cpp", "-P",
                  f"{sources}/cmake/write_commit.cmake").check_returncode()
        return re.search(r'return "(.*)"', (self.folder / "out.cpp").read_text())[1]

    def test_the_source_is_written_only_for_a_new_commit(self):
        self.assertEqual(self.commit(), self.written())
        os.utime(self.folder / "out.cpp", (0, 0))
        self.written()
        self.assertEqual(0, (self.folder / "out.cpp").stat().st_mtime)
        self.assertEqual(self.commit(), self.written())

    def test_an_archive_knows_its_commit(self):
        archived = self.commit()
        self.call("sh", "-c", "git archive --prefix=archive/ HEAD | tar -x")
        self.commit()
        self.assertEqual(archived, self.written("archive"))

    def test_a_copy_in_another_repository_knows_only_what_it_is_told(self):
        self.commit()
        shutil.copytree(self.folder / "cmake", self.folder / "copy/cmake")
        self.assertEqual("", self.written("copy"))
        self.assertEqual("0123abcd", self.written("copy", given="0123abcd" * 5))
        self.assertRaises(subprocess.CalledProcessError, self.written, "copy", given='main"')


if __name__ == "__main__":
    unittest.main()
