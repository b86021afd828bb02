"""The README's commands on other systems and under sudo, and which builds use unpacked headers."""

import json
import os
import re
import shutil
import signal
import sys
import unittest
from pathlib import Path

from in_folder import PATIENCE_SECONDS, InFolder
from rooms import ROOT


class OtherSystems(InFolder):
    def setUp(self):
        super().setUp()
        (self.folder / "bin").mkdir()
        for program in ("bash", "cat", "dirname", "head", "make", "sed", "sort"):
            (self.folder / "bin" / program).symlink_to(shutil.which(program))

    def make(self, target, system):
        self.write("bin/uname", f"#!/bin/sh\necho {system}\n")
        done = self.call("make", "--silent", "--directory", ROOT, target, path=str(self.folder / "bin"))
        self.assertNotEqual(0, done.returncode)
        return done.stdout + done.stderr

    def test_a_linux_without_apt_gets_the_libraries_the_conda_environment_and_the_dockerfile(self):
        output = self.make("run", "Linux")
        self.assertIn("Dockerfile", output)
        self.assertIn("environment.yml", output)
        for library, version in re.findall(r"find_package\((\w+) ([\d.]+)", (ROOT / "cmake/dependencies.cmake").read_text()):
            self.assertIn(f"{library} {version}", output)

    def test_macos_gets_only_its_section_of_the_manual(self):
        for target in ("run", "test", "install"):
            lines = [line for line in self.make(target, "Darwin").splitlines() if not line.startswith("make: ")]
            self.assertEqual(2, len(lines), lines)
            self.assertIn("docs/install-program.md#macos-and-windows", lines[1])
        self.assertIn("\n## macOS and Windows\n", (ROOT / "docs/install-program.md").read_text())


@unittest.skipUnless(os.geteuid() == 0, "only root can create files in another user's clone")
class Sudo(InFolder):
    OWNER = 4242

    def setUp(self):
        super().setUp()
        for name in ("Makefile", "CMakePresets.json", "scripts/keep-owner.sh", "scripts/jobs.sh"):
            self.write(name, (ROOT / name).read_text())
        self.write("scripts/setup.sh", "#!/bin/sh\nmkdir -p build/debian/headers\n")
        self.write("work.sh", "#!/bin/sh\ntouch program\n")
        self.write("CMakeLists.txt", "cmake_minimum_required(VERSION 3.25)\nproject(small NONE)\n"
                                     "add_custom_target(tempo-admission COMMAND ${PROJECT_SOURCE_DIR}/work.sh)\n"
                                     "install(FILES ${PROJECT_BINARY_DIR}/program DESTINATION bin)\n")
        os.chown(self.folder, self.OWNER, self.OWNER)
        self.command = ["make", "install", f"PREFIX={self.folder}/prefix"]

    def owners_of_build(self):
        return {path.lstat().st_uid for path in (self.folder / "build", *self.folder.glob("build/**/*"))}

    def test_the_build_belongs_to_the_owner_and_the_installed_files_to_root(self):
        self.call(*self.command).check_returncode()
        self.assertEqual(({self.OWNER}, 0), (self.owners_of_build(), (self.folder / "prefix/bin/program").stat().st_uid))

    def test_an_interrupted_build_belongs_to_the_owner(self):
        self.write("work.sh", "#!/bin/sh\ntouch started\nexec sleep 600\n")
        process = self.start(*self.command)
        self.wait_while_running(process, (self.folder / "build/release/started").exists)
        os.killpg(process.pid, signal.SIGINT)
        self.assertNotEqual(0, process.wait(PATIENCE_SECONDS))
        self.assertEqual({self.OWNER}, self.owners_of_build())


@unittest.skipUnless(Path("/etc/debian_version").exists() and shutil.which("g++", path="/usr/bin"), "this needs Debian's compiler")
class UnpackedHeaders(InFolder):
    def setUp(self):
        super().setUp()
        self.write("build/debian/libboost1.99-dev_1.99-1/usr/include/boost/beast.hpp", "")
        self.write("build/debian/libboost1.99-dev_1.99-1/DEBIAN/control",
                   "Package: libboost1.99-dev\nSource: boost1.99 (1.99-1)\nVersion: 1.99-1+b1\nArchitecture: amd64\nMaintainer: a\n")

    def uses_unpacked_headers(self, name, *options, conda_prefix=""):
        """Configures a project that has our dependencies, but need not find them."""
        self.write("CMakeLists.txt", "cmake_minimum_required(VERSION 3.25)\nproject(small CXX)\n"
                                     "macro(find_package)\nendmacro()\nmacro(pkg_check_modules)\nendmacro()\n"
                                     f'include("{ROOT}/cmake/dependencies.cmake")\nadd_library(small small.cpp)\n')
        self.write("small.cpp", "")
        self.call("env", f"CONDA_PREFIX={conda_prefix}", "cmake", "-B", name, "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON",
                  "-DCMAKE_CXX_COMPILER=/usr/bin/g++", *options).check_returncode()
        return "libboost1.99-dev" in (self.folder / name / "compile_commands.json").read_text()

    def test_only_the_native_build_with_debians_compiler_uses_them(self):
        self.assertTrue(self.uses_unpacked_headers("native", conda_prefix="/opt/conda"))
        self.assertFalse(self.uses_unpacked_headers("cross", "-DCMAKE_SYSTEM_NAME=Linux"))
        self.assertFalse(self.uses_unpacked_headers("conda", conda_prefix="/usr"))

    @unittest.skipUnless(Path("/usr/include/tl/expected.hpp").exists(), "the other libraries are not installed from Debian")
    def test_the_sbom_lists_the_unpacked_version(self):
        self.write("scripts/sbom.py", (ROOT / "scripts/sbom.py").read_text())
        # Any program will do that prints a version as its second word.
        self.write("program.cpp", '#include <cstdio>\nint main() { std::puts("program 1"); }\n')
        self.call("/usr/bin/g++", "program.cpp", "-o", "program").check_returncode()
        components = json.loads(self.call(sys.executable, "scripts/sbom.py", "./program").stdout)["components"]
        (boost,) = (component for component in components if "boost" in component["name"])
        self.assertRegex(boost["purl"], r"/libboost1\.99-dev@1\.99-1%2Bb1\?.*&upstream=boost1\.99%401\.99-1$")


if __name__ == "__main__":
    unittest.main()
