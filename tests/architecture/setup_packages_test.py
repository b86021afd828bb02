"""The set-up provides the packages that are missing, and never removes one."""

import fcntl
import os
import pty
import unittest

from in_folder import PATIENCE_SECONDS
from private_apt import PrivateApt

BOOST = "libboost-dev>=1.81|libboost1.81-dev"


class Conflicts(PrivateApt):
    def setUp(self):
        super().setUp()
        self.require(build=f"compiler {BOOST} prometheus-cpp-dev")
        self.publish("compiler")
        self.publish("libboost1.70-dev")
        self.publish("plotter", Depends="libboost1.70-dev")
        self.publish("other-curl-dev")
        self.publish("curl-dev", Conflicts="other-curl-dev")
        self.publish_headers("1")

    def publish_headers(self, version):
        self.publish("libboost1.81-dev", version, {"usr/include/boost/version.hpp": version}, Conflicts="libboost1.70-dev")
        self.publish("libprometheus-cpp-core7", version)
        self.publish("prometheus-cpp-dev", version, Depends=f"curl-dev, libprometheus-cpp-core7 (= {version})")

    def unpacked(self):
        return sorted(folder.name for folder in self.folder.glob("build/debian/*"))

    def test_a_new_system_installs_the_packages(self):
        self.set_up("build")
        self.assertLessEqual({"compiler", "libboost1.81-dev", "prometheus-cpp-dev"}, self.installed().keys())
        self.assertEqual(([], ""), (self.unpacked(), self.set_up("build")))

    def test_conflicting_headers_are_unpacked_once(self):
        self.apt_get("install", "plotter", "other-curl-dev")
        before = self.installed()
        self.assertIn("libboost1.81-dev conflicts with your installed packages", self.set_up("build"))
        self.assertEqual(before | {"compiler": "1", "libprometheus-cpp-core7": "1"}, self.installed())
        self.assertEqual((["libboost1.81-dev_1", "prometheus-cpp-dev_1"], ""), (self.unpacked(), self.set_up("build")))

    def test_only_the_package_with_a_conflict_is_unpacked_even_if_the_users_package_is_held(self):
        self.apt_get("install", "plotter")
        self.call("apt-mark", "hold", "libboost1.70-dev").check_returncode()
        self.set_up("build")
        self.assertEqual(["libboost1.81-dev_1"], self.unpacked())
        self.assertLessEqual({"plotter", "prometheus-cpp-dev"}, self.installed().keys())

    def test_the_package_behind_the_default_boost_is_unpacked(self):
        self.publish("libboost1.90-dev", Conflicts="libboost1.70-dev")
        self.publish("libboost-dev", "1.90", Depends="libboost1.90-dev")
        self.apt_get("install", "plotter")
        self.set_up("build")
        self.assertEqual((["libboost1.90-dev_1"], ""), (self.unpacked(), self.set_up("build")))

    def test_a_new_version_replaces_the_headers_and_their_library(self):
        self.apt_get("install", "plotter", "other-curl-dev")
        self.set_up("build")
        self.publish_headers("1:2")
        self.call("apt-get", "update").check_returncode()
        self.set_up("build")
        self.assertEqual(["libboost1.81-dev_1_2", "prometheus-cpp-dev_1_2"], self.unpacked())
        self.assertEqual("1:2", (self.folder / "build/debian/libboost1.81-dev_1_2/usr/include/boost/version.hpp").read_text())
        self.assertEqual("1:2", self.installed()["libprometheus-cpp-core7"])

    def test_unpacked_headers_are_removed_when_their_package_is_installed(self):
        self.apt_get("install", "plotter")
        self.set_up("build")
        self.apt_get("install", "libboost1.81-dev")
        self.assertEqual(("", []), (self.set_up("build"), self.unpacked()))

    def test_any_other_conflict_changes_nothing_and_lists_the_packages(self):
        self.require(run="converter")
        self.publish("converter", Conflicts="libboost1.70-dev")
        self.apt_get("install", "plotter")
        before = self.installed()
        output = self.set_up("build", "run", exit_code=1)
        self.assertIn("would remove your packages libboost1.70-dev plotter,", output)
        self.assertIn("environment.yml", output)
        self.assertEqual((before, []), (self.installed(), self.unpacked()))


class Obstacles(PrivateApt):
    def setUp(self):
        super().setUp()
        self.require(run="converter")

    def test_a_broken_source_is_a_warning_unless_a_package_is_needed_from_it(self):
        self.write("system/etc/apt/sources.list.d/retired.list", f"deb file:{self.folder}/retired stable main\n")
        self.assertRegex(self.set_up("run", exit_code=1), r"(?s)retired.*converter.*environment\.yml")
        self.publish("converter")
        self.assertRegex(self.set_up("run"), r"warning: .*\n.*retired")
        self.assertIn("converter", self.installed())

    def test_a_failed_installation_shows_the_cause(self):
        self.publish("converter", files={"DEBIAN/postinst": "#!/bin/sh\necho the disk is full\nexit 1\n"})
        self.assertIn("the disk is full", self.set_up("run", exit_code=1))

    def test_the_set_up_waits_for_each_of_apts_locks(self):
        for package, lock in (("first", "var/lib/apt/lists/lock"), ("second", "var/lib/dpkg/lock-frontend")):
            self.require(run=package)
            self.publish(package)
            with self.subTest(lock):
                with (self.system / lock).open("w") as holder:
                    fcntl.lockf(holder, fcntl.LOCK_EX)
                    process = self.start("scripts/setup.sh", "run")
                    self.wait_while_running(process, lambda: "waiting for" in (self.folder / "errors").read_text())
                self.assertEqual(0, process.wait(PATIENCE_SECONDS))
                self.assertIn(package, self.installed())

    def test_only_a_terminal_shows_apts_progress(self):
        self.publish("converter")
        self.assertNotIn("Unpacking", self.set_up("run"))
        self.apt_get("purge", "converter")
        screen, terminal = pty.openpty()
        with open(screen, "rb", buffering=0) as output:
            process = self.start("scripts/setup.sh", "run", stdout=terminal)
            os.close(terminal)
            shown = b""
            while b"Unpacking converter" not in shown:
                shown += output.read(4096)  # This fails if the set-up has ended without those words.
            self.assertEqual(0, process.wait(PATIENCE_SECONDS))


if __name__ == "__main__":
    unittest.main()
